import ClusterModel
import Exploration
import MachineContract
import Primitives

/// How far a search on the bench has come.
public struct BenchProgress: Equatable, Sendable {
  /// Distinct states, or schedules.
  public var done: Int
  /// Schedules to do; nil where nobody knows.
  public var total: Int?
  /// Steps from one state to another, seen or not; steps of all schedules.
  public var transitions: Int
  public var depth: Int
  /// States that wait to be gone on from.
  public var queued: Int
  /// True while a checkpoint is checked, before the search goes on from it.
  public var isAuditing = false
}

/// What a search, or a run, on the bench found.
public struct BenchFinding: Equatable, Sendable {
  public enum Verdict: String, Equatable, Sendable {
    case pass, fail, beyond, inconclusive
  }

  public var verdict: Verdict
  /// Steps taken, by all searches and schedules together.
  public var transitions: Int
  /// 0 where nobody counted.
  public var distinctStates: Int
  /// The longest shortest path, or the longest schedule.
  public var depth: Int
  /// Whether everything asked for was looked at.
  public var isComplete: Bool
  public var violation: BenchViolation?
  /// The identifiers of all laws that were seen broken, sorted: more than one only where a search was told to go on.
  public var brokenLaws: [String]
  /// Schedules in which an append was acknowledged: none at all is a search that shows nothing.
  public var acknowledging: Int
  /// Schedules that were gone through to their end.
  public var schedules = 0
  /// What an exhaustive search that is not complete can be gone on from.
  public var checkpoint: [UInt8]?
}

/// A law broken on a path.
public struct BenchViolation: Equatable, Sendable {
  public var law: LawViolation
  public var isWithinTolerance: Bool
  /// Of the schedule that broke it; nil for a path of an exhaustive search.
  public var seed: UInt64?
  public var steps: [BenchStep]
}

/// Goes through everything that can happen to a log within its budgets, breadth first.
struct BenchSearch<Log: BenchedLog> {
  let rules: BenchRules<Log>
  /// Distinct states at which it gives up.
  let stateBound: Int
  /// True: it goes on after a violation, to see every law that can be broken. A path ends where one was.
  var seesEverything = false
  var trustsCheckpoint = false

  private static var statesPerQuestion: Int { 1 << 10 }

  /// - Parameters:
  ///   - checkpoint: of a search of the same log within the same budgets.
  ///   - goesOn: asked every thousand states; false ends the search without a verdict.
  /// - Returns: nil where the checkpoint is none of such a search.
  func run(from checkpoint: [UInt8]?, crew: any Crew, goesOn: (BenchProgress) -> Bool) -> BenchFinding? {
    let (cluster, memory) = rules.start()
    var explorer = Explorer(rules, from: cluster, memory, bounds: ExplorationBounds(states: stateBound))
    var within: Int?
    var beyond: Int?
    var laws: [String] = []
    var acknowledging = 0
    if let checkpoint {
      // The explorer's comes first; then these two, as its words.
      guard checkpoint.count > 16, explorer.resume(from: Array(checkpoint.dropLast(16))) else { return nil }
      let words = Self.words(checkpoint.suffix(16))
      acknowledging = Int(truncatingIfNeeded: words[0])
      beyond = words[1] == 0 ? nil : Int(truncatingIfNeeded: words[1] - 1)
      guard words[0] <= explorer.stateCount, trustsCheckpoint || audit(explorer, beyond: beyond, goesOn: goesOn)
      else { return nil }
    }
    let end = explorer.run(crew: crew) { visit in
      // A state is judged even where the search stops at it: whoever goes on does not visit it again.
      let wantsMore =
        visit.number % Self.statesPerQuestion != 0 || visit.number == 0
        || goesOn(
          BenchProgress(
            done: visit.number, total: nil, transitions: visit.transitions, depth: visit.depth, queued: visit.queued))
      if visit.memory.common.hasAcknowledged { acknowledging += 1 }
      guard !visit.memory.broken.isEmpty else { return wantsMore }
      for violation in visit.memory.broken where !laws.contains(violation.id) { laws.append(violation.id) }
      guard rules.isWithinTolerance(visit.memory) else {
        if beyond == nil { beyond = visit.number }
        return wantsMore
      }
      if within == nil { within = visit.number }
      return seesEverything && wantsMore
    }
    let isDone = end == .exhausted
    let state = within ?? beyond
    let violation = state.map { self.violation(explorer.path(to: $0), isWithinTolerance: within != nil) }
    let verdict: BenchFinding.Verdict =
      within != nil ? .fail : !isDone ? .inconclusive : beyond != nil ? .beyond : .pass
    return BenchFinding(
      verdict: verdict, transitions: explorer.transitions, distinctStates: explorer.stateCount,
      depth: explorer.depth, isComplete: isDone, violation: violation, brokenLaws: laws.sorted(),
      acknowledging: acknowledging,
      checkpoint: verdict == .inconclusive
        ? explorer.checkpoint() + Self.bytes([UInt64(acknowledging), beyond.map { UInt64($0) + 1 } ?? 0]) : nil)
  }

  /// Whether the present rules reach the states of a checkpoint, and judge them as it says: no law is broken within
  /// the tolerance, and `beyond` is the first state that breaks one beyond it.
  private func audit(_ explorer: Explorer<BenchRules<Log>>, beyond: Int?, goesOn: (BenchProgress) -> Bool) -> Bool {
    var progress = BenchProgress(done: 0, total: nil, transitions: 0, depth: 0, queued: 0, isAuditing: true)
    var firstBroken: Int?
    let isSound = explorer.audit { number, memory in
      if progress.done % Self.statesPerQuestion == 0, !goesOn(progress) { return false }
      progress.done += 1
      if memory.broken.isEmpty { return true }
      firstBroken = min(number, firstBroken ?? number)
      return !rules.isWithinTolerance(memory)
    }
    return isSound && firstBroken == beyond
  }

  private static func bytes(_ words: [UInt64]) -> [UInt8] {
    words.flatMap { word in withUnsafeBytes(of: word.littleEndian) { Array($0) } }
  }

  private static func words(_ bytes: ArraySlice<UInt8>) -> [UInt64] {
    let bytes = Array(bytes)
    return stride(from: 0, to: bytes.count, by: 8).map { first in
      bytes[first..<first + 8].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
  }

  private func violation(_ path: [Action<Log.M>], isWithinTolerance: Bool) -> BenchViolation {
    var teller = BenchTeller(rules)
    for action in path {
      guard let choice = teller.choices.firstIndex(of: action), teller.take(choice) else {
        preconditionFailure("a path leads over states that it was found in")
      }
    }
    guard let law = teller.memory.broken.first else { preconditionFailure("the path ends where a law is broken") }
    return BenchViolation(law: law, isWithinTolerance: isWithinTolerance, seed: nil, steps: teller.steps)
  }
}
