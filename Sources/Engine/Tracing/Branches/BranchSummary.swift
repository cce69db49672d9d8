import LabEngine
public import Primitives
public import Results

/// A step of a run at which a replicated log committed further than ever before.
public struct LogCommit: Equatable, Sendable {
  public var step: Int
  /// Which replicated log committed, as an index into `LabMoment.logs`.
  public var log: Int
}

/// One entry in an interactive session's list of branches (alternative timelines). Deleting only hides an entry.
public struct BranchSummary: Equatable, Sendable {
  /// A notable event on a run's timeline: a fault, a recovery, an anomaly or a failure.
  public struct Mark: Equatable, Sendable {
    public var step: Int
    public var kind: TraceEvent.Kind
  }

  public var name: String
  /// The parent timeline and the step at which this branch forked from it; nil for a branch without a parent.
  public var origin: LabPoint?
  public var tip: Int
  /// A description of how this branch (an alternative timeline of the run) differs from the one it forked from.
  public var summary = ""
  /// The codes of the anomalies present at the last step of this timeline, sorted.
  public var codes: [String] = []
  /// This timeline's notable events in step order, including those that it shares with its parent before `origin`.
  public var marks: [Mark] = []
  public var isDeleted = false
  /// The outcomes that this timeline had under other Headway versions, if they differed; oldest first.
  public var earlier: [RunOutcome] = []
  /// This timeline's outcome as text: `clean`, or its anomalies, as in `DUP charge`.
  public var outcome = ""
  /// The simulated time of each step of this timeline, from step 0.
  public var instants: [SimInstant] = []
}
