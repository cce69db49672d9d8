import Dispatch
import Exploration
import Foundation
import Primitives
import Synchronization

/// P2: every interleaving of a queue with leases, against SPIN without partial-order reduction on the same model at the
/// same granularity, in distinct states a second of one processor. P5: the same search on two threads against one.
enum Exhaustion {
  private struct Outcome {
    let states: Int
    let transitions: Int
    let depth: Int
    let bytes: Int
  }

  private static let small = LeasedQueue.Bounds()
  /// More than ten million states.
  private static let large = LeasedQueue.Bounds(messages: 3, redeliveries: 3, crashes: 3)

  private static func explore(_ bounds: LeasedQueue.Bounds, crew: any Crew = OneByOne()) throws -> Outcome {
    var explorer = Explorer(LeasedQueueSpace(bounds: bounds), bounds: ExplorationBounds(states: 100_000_000))
    guard explorer.run(crew: crew, visit: { _ in true }) == .exhausted else {
      throw Program.Failure(description: "the queue has more states than expected")
    }
    let done = explorer.progress
    return Outcome(states: done.states, transitions: done.transitions, depth: done.depth, bytes: explorer.bytes)
  }

  static func run(rounds: Int) throws -> Bool {
    print("P2  every interleaving of a leased queue, one thread")
    let ours = try explore(small)
    print("  \(grouped(Double(ours.states))) distinct states, \(grouped(Double(ours.transitions))) transitions")
    let spin = PeerProgram(
      ".build/peers/pan", ["-E", "-m100000", "-w24"], missing: "SPIN or gcc is not installed")
    let comparison = Comparison(
      "distinct states", against: "SPIN", goal: .atLeast(1),
      ours: { .perSecond(Double(ours.states) / (try processorSeconds { _ = try explore(small) })) },
      peer: spin.measured { .perSecond(try rate(of: $0, states: ours.states)) })
    return try comparison.run(rounds: rounds)
  }

  /// What SPIN says of its own speed, once it went through as many states as we did.
  private static func rate(of program: Program, states: Int) throws -> Double {
    let words = try program.output().split { $0 == " " || $0 == "\n" || $0 == "\t" }
    func number(before word: String) throws -> Double {
      guard let place = words.firstIndex(where: { $0 == word }), place > 0, let value = Double(words[place - 1]) else {
        throw Program.Failure(description: "SPIN did not print the count of `\(word)`")
      }
      return value
    }
    let theirs = Int(try number(before: "states,"))
    guard theirs == states else {
      throw Program.Failure(description: "the models differ: \(states) states in Headway, \(theirs) in SPIN")
    }
    return try number(before: "states/second")
  }

  // MARK: Memory

  /// P4: what a search keeps of each state that it has seen: its fingerprint, and how it was reached.
  static func runForSize(rounds: Int) throws -> Bool {
    print("P4  memory per visited state")
    let outcome = try explore(large)
    let bytes = Double(outcome.bytes) / Double(outcome.states)
    let isMissed = bytes > 24
    print(
      "  \(grouped(Double(outcome.states))) states, \(shortened(bytes)) bytes per state; goal ≤ 24 "
        + (isMissed ? "MISSED" : "met"))
    return isMissed
  }

  // MARK: Two threads

  /// Threads of the system, as many as it has processors.
  private struct Threads: Crew {
    let jobs = ProcessInfo.processInfo.activeProcessorCount

    func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
      let results = Mutex([Result?](repeating: nil, count: count))
      DispatchQueue.concurrentPerform(iterations: count) { position in
        let result = body(position)
        results.withLock { $0[position] = result }
      }
      return results.withLock { $0.compactMap { $0 } }
    }
  }

  static func runOnTwo(rounds: Int) throws -> Bool {
    let processors = ProcessInfo.processInfo.activeProcessorCount
    print("P5  the leased queue on \(processors) threads against one, in wall-clock time")
    guard processors > 1 else {
      print("  not measurable: this machine has one processor")
      return true
    }
    let alone = try explore(large)
    print("  \(grouped(Double(alone.states))) distinct states, \(grouped(Double(alone.transitions))) transitions")
    let comparison = Comparison(
      "distinct states", against: "one thread", goal: .atLeast(1.8),
      ours: { .perSecond(Double(alone.states) / (try seconds { try check(explore(large, crew: Threads()), alone) })) },
      peer: .found { .perSecond(Double(alone.states) / (try seconds { try check(explore(large), alone) })) })
    return try comparison.run(rounds: min(rounds, 3))
  }

  private static func check(_ outcome: Outcome, _ expected: Outcome) throws {
    let isSame = (outcome.states, outcome.transitions) == (expected.states, expected.transitions)
    guard isSame, outcome.depth == expected.depth else {
      throw Program.Failure(description: "two searches of the same model gave different results")
    }
  }
}
