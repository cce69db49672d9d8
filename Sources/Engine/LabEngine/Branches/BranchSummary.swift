public import Primitives
public import Results

/// A step at which a log called more of itself committed than ever before.
public struct LogCommit: Equatable, Sendable {
  public var step: Int
  /// The position of the log in `LabMoment.logs`.
  public var log: Int

  public init(step: Int, log: Int) {
    self.step = step
    self.log = log
  }
}

/// A branch in the list of branches. Nothing removes a branch: a deleted one is left out of lists until it is shown.
public struct BranchSummary: Equatable, Sendable {
  /// What a branch is remembered by: a fault, a recovery, an anomaly, a failure.
  public struct Mark: Equatable, Sendable {
    public var step: Int
    public var kind: TraceEvent.Kind
    public init(step: Int, kind: TraceEvent.Kind) {
      self.step = step
      self.kind = kind
    }
  }

  public var name: String
  /// The step of another branch that it left; nil for a run from the start.
  public var origin: LabPoint?
  public var tip: Int
  /// What makes it differ from where it comes from.
  public var summary: String
  /// The codes of the anomalies at its end, sorted.
  public var codes: [String]
  /// In order of steps, from the first one on: those before the origin are those of the branch it left.
  public var marks: [Mark]
  public var isDeleted: Bool
  /// What other versions made of it, where that was something else; the oldest first.
  public var earlier: [RunOutcome] = []
  /// `clean`, or its anomalies, as in `DUP charge`.
  public var outcome = ""
  /// When each step was, from step 0.
  public var instants: [SimInstant] = []

  public init(
    name: String, origin: LabPoint? = nil, tip: Int, summary: String = "", codes: [String] = [], marks: [Mark] = [],
    isDeleted: Bool = false
  ) {
    self.name = name
    self.origin = origin
    self.tip = tip
    self.summary = summary
    self.codes = codes
    self.marks = marks
    self.isDeleted = isDeleted
  }
}
