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
  /// True while a checkpoint is restored or checked, before the search goes on from it.
  public var isResuming = false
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
