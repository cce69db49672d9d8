/// The progress of a search that tests one replicated log alone (`headway log`).
public struct BenchProgress: Equatable, Sendable {
  /// The number of distinct states explored, or of random schedules run.
  public var done: Int
  /// The number of schedules to run; nil if the total is unknown.
  public var total: Int?
  /// The number of steps taken: by a search, including steps to visited states, or by all random schedules together.
  public var transitions: Int
  public var depth: Int
  /// The number of states whose successors are not explored yet, or of random schedules left to run.
  public var queued: Int
  /// True while a checkpoint is being restored or verified, before the search resumes.
  public var isResuming = false
}

/// The result of a search or a run that tests one replicated log alone (`headway log`).
public struct BenchFinding: Equatable, Sendable {
  public enum Verdict: String, Equatable, Sendable {
    case pass, fail, beyond, inconclusive
  }

  public var verdict: Verdict
  /// Steps taken, by all searches and schedules together.
  public var transitions: Int
  /// The number of distinct states; 0 if they were not counted.
  public var distinctStates: Int
  /// The greatest distance of any state from the start, or the length of the longest schedule.
  public var depth: Int
  /// Whether the search explored all states, or ran all random schedules, that it was asked to.
  public var isComplete: Bool
  public var violation: BenchViolation?
  /// The ids of all violated invariants, sorted. More than one only if the search continues past violations.
  public var brokenLaws: [String]
  /// The number of random schedules in which an append was acknowledged. If there are none, a pass proves nothing.
  public var acknowledging: Int
  /// The number of random schedules that ran to their end.
  public var schedules = 0
  /// The checkpoint from which an incomplete exhaustive search can resume.
  public var checkpoint: [UInt8]?
}

/// An invariant violation and the path that leads to it.
public struct BenchViolation: Equatable, Sendable {
  public var law: LawViolation
  public var isWithinTolerance: Bool
  /// The random seed of the failing schedule; nil for a path from an exhaustive search.
  public var seed: UInt64?
  public var steps: [BenchStep]
}
