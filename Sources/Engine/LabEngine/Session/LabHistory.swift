public import Primitives

/// One branch of a session, from the first step to its tip, and the list of all branches.
public struct LabHistory: Equatable, Sendable {
  /// The last step of the branch shown.
  public var tip: Int
  /// The trace of the branch, in order of steps.
  public var events: [TraceEvent]
  /// What the logs committed on this branch, in order of steps.
  public var commits: [LogCommit]
  /// The messages of the branch.
  public var traffic: Traffic
  /// In order of creation, the deleted ones included; the first is the run the session began with.
  public var branches: [BranchSummary]
  /// The position in `branches` of the one shown.
  public var current: Int
  /// By branch and step, each once.
  public var bookmarks: [LabPoint]
  public var canUndo: Bool
  public var canRedo: Bool
  /// What the file has weakened of the logs that run, on every branch alike.
  public var weakened: [WeakenedLog]
  /// True if the run was cut at a bound before it settled.
  public var isCut: Bool
  public var coverage: LabCoverage
  public var watches: [Watch]
  /// Every edge of the graph, in the order of `Graph.edges()`.
  public var edges: [EdgeFacts]
  /// The measures of the whole branch; nil for fewer than a hundred triggers.
  public var load: LoadReport?
  public var activity = Activity()
  /// The messages that were lost, in the order of their ends.
  public var losses: [Passage] = []

  public init(
    tip: Int, events: [TraceEvent], commits: [LogCommit] = [], traffic: Traffic = Traffic(),
    branches: [BranchSummary], current: Int = 0, bookmarks: [LabPoint] = [], canUndo: Bool = false,
    canRedo: Bool = false, weakened: [WeakenedLog] = [], isCut: Bool = false,
    coverage: LabCoverage = LabCoverage(), watches: [Watch] = [], edges: [EdgeFacts] = []
  ) {
    self.tip = tip
    self.events = events
    self.commits = commits
    self.traffic = traffic
    self.branches = branches
    self.current = current
    self.bookmarks = bookmarks
    self.canUndo = canUndo
    self.canRedo = canRedo
    self.weakened = weakened
    self.isCut = isCut
    self.coverage = coverage
    self.watches = watches
    self.edges = edges
  }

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
