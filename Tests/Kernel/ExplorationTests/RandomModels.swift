import Dispatch
import Exploration
import Primitives
import Synchronization

@testable import LogBench

/// A log with a few random budgets and reductions, and now and then a rule left out.
func randomOrder(_ kind: BenchKind, seed: UInt64) -> BenchOrder {
  var generator = SeededGenerator(seed: seed).fork(label: kind.rawValue)
  func draw(_ count: Int) -> Int { Int(generator.next(below: UInt64(count))) }
  var order = BenchOrder(kind)
  order.clients = 1 + draw(2)
  for budget in Budget.allCases where draw(3) == 0 { order.limits[budget] += 1 }
  for name in Reductions.effective where draw(4) == 0 { order.reductions.turnOff(name) }
  let weakenings = kind.knobs.flatMap { knob in
    knob.values.dropFirst().filter { !$0.contains("...") }.map { BenchOrder.Choice(knob.name, $0) }
  }
  if draw(2) == 0 { order.weakened = [weakenings[draw(weakenings.count)]] }
  if draw(3) == 0 { order.lateAnswers = draw(2) }
  return order
}

extension Bench {
  var origin: BenchPath {
    BenchRules(log, limits: order.limits, reductions: order.reductions, lateAnswers: order.lateAnswers).origin()
  }
}

extension Path {
  /// Some random actions further, where a search from the start would not come in the time of a test.
  func walked(_ length: Int, seed: UInt64) -> Path {
    var (path, walk) = (self, RandomWalk(using: SeededGenerator(seed: seed)))
    walk.extend(&path, upTo: taken.count + length)
    return path
  }
}

/// Real threads, so that the tables are raced for.
struct Threads: Crew {
  let jobs = 4

  func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    let results = Mutex([Result?](repeating: nil, count: count))
    DispatchQueue.concurrentPerform(iterations: count) { position in
      let result = body(position)
      results.withLock { $0[position] = result }
    }
    return results.withLock { $0.compactMap { $0 } }
  }
}
