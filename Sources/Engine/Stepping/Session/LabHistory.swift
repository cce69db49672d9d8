public import LabEngine
public import Results
public import Tracing

/// One branch of a session, from the first step to its tip, and the list of all branches.
public struct LabHistory: Equatable, Sendable {
  /// The last step of the branch shown.
  public var tip: Int
  /// The trace of the branch, in order of steps.
  public var events: [TraceEvent]
  /// What the logs committed on this branch, in order of steps.
  public var commits: [LogCommit] = []
  /// The messages of the branch.
  public var traffic = Traffic()
  /// In order of creation, the deleted ones included; the first is the run the session began with.
  public var branches: [BranchSummary]
  /// The position in `branches` of the one shown.
  public var current = 0
  /// By branch and step, each once.
  public var bookmarks: [LabPoint] = []
  public var canUndo = false
  public var canRedo = false
  /// What the file has weakened of the logs that run, on every branch alike.
  public var weakened: [WeakenedLog] = []
  /// True if the run was cut at a bound before it settled.
  public var isCut = false
  /// After this step, `events` has only faults and recoveries, and `traffic` nothing. Nil if all is kept.
  public var tracedSteps: Int?
  public var coverage = LabCoverage()
  public var watches: [Watch] = []
  /// Every edge of the graph, in the order of `Graph.edges()`.
  public var edges: [EdgeFacts] = []
  /// The measures of the whole branch; nil for fewer than a hundred triggers.
  public var load: LoadReport?
  public var activity = Activity()
  /// The messages that were lost, in the order of their ends.
  public var losses: [Passage] = []
  /// The positions of the branches that violate an expectation, and of those that a limit cut short.
  public var failingBranches: [Int] = []
  public var cutBranches: [Int] = []
  /// The spans of the recorded trace that the branch was fitted to; nil for any other branch.
  public var seen: SeenRun?
  public var logStory = LogStory()
  /// False if every log of the design is a default, which its author has not asked about.
  public var namesProtocol = true
  /// Indexed like `branches`: what each has run from the start, or nil for one that leaves another.
  public var plans: [RunPlan?] = []
  /// The positions of the branches that never get to one of their faults.
  public var unstruckBranches: [Int] = []
  /// Where the user can play the model or the person, in order of steps.
  public var decisions: [RunDecision] = []
  /// The positions of the branches that the user has named.
  public var renamedBranches: [Int] = []

  /// Positions of the branches that are not deleted, in order of creation.
  public var listed: [Int] { branches.indices.filter { !branches[$0].isDeleted } }

  /// The listed branches as the rows of a tree: below each one those that left it, the latest first. So a line down to
  /// a branch that left earlier passes to the left of all rows in between, and no two lines cross.
  public var tree: [Int] {
    var order: [Int] = []
    var waiting = Array(listed.filter { visibleOrigin(of: $0) == nil }.reversed())
    while let next = waiting.popLast() {
      order.append(next)
      let children = listed.compactMap { position in visibleOrigin(of: position).map { (position, $0) } }
        .filter { $0.1.branch == next }
      // The last one waiting is the next row.
      waiting += children.sorted { ($0.1.step, $0.0) < ($1.1.step, $1.0) }.map(\.0)
    }
    return order
  }

  /// The same step on the branch that came to it first: what lies before its origin, a branch only shares.
  public func owner(of point: LabPoint) -> LabPoint {
    var point = point
    while let origin = branches[point.branch].origin, point.step < origin.step { point.branch = origin.branch }
    return point
  }

  /// Where a branch left the nearest one that is listed; nil where there is none.
  public func visibleOrigin(of position: Int) -> LabPoint? {
    guard var point = branches[position].origin else { return nil }
    while branches[point.branch].isDeleted {
      guard let next = branches[point.branch].origin else { return nil }
      point = LabPoint(branch: next.branch, step: min(point.step, next.step))
    }
    return point
  }
}
