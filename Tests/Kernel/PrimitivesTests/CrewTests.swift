import Dispatch
import Primitives
import Synchronization
import Testing

struct CrewTests {
  /// Rehearses the last step first, so that each rehearsal but one begins from a wrong state.
  private struct Backwards: Crew {
    let jobs = 2

    func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
      (0..<count).reversed().map(body).reversed()
    }
  }

  @Test func `rehearsals change nothing, and one thread makes none`() {
    func sums(by crew: any Crew) -> (sums: [Int], steps: Int) {
      let steps = Atomic(0)
      var sums = [0]
      crew.rehearsing(20, on: &sums) { sums, position in
        steps.add(1, ordering: .relaxed)
        sums.append(sums[sums.count - 1] + position)
      }
      return (sums, steps.load(ordering: .relaxed))
    }
    let (alone, rehearsed) = (sums(by: OneByOne()), sums(by: Backwards()))
    #expect(alone.sums.last == 190 && alone.steps == 20)
    #expect(rehearsed.sums == alone.sums && rehearsed.steps == 40)
  }

  @Test func `threads that ask for one key compute it once`() {
    let cache = SharedCache<Int, Int?>()
    let computed = Atomic(0)
    let wrong = Atomic(0)
    DispatchQueue.concurrentPerform(iterations: 1_000) { position in
      let key = position % 10
      let value = cache.value(for: key) {
        computed.add(1, ordering: .relaxed)
        return key == 0 ? nil : key
      }
      if value ?? 0 != key { wrong.add(1, ordering: .relaxed) }
    }
    let counts = [computed.load(ordering: .relaxed), wrong.load(ordering: .relaxed)]
    #expect(counts == [10, 0])
  }

  @Test func `a full cache forgets its results`() {
    let cache = SharedCache<Int, String>(capacity: 2)
    for key in 0..<3 { _ = cache.value(for: key) { "first" } }
    #expect([2, 0].map { cache.value(for: $0) { "second" } } == ["first", "second"])
  }
}
