public import LabEngine
public import Primitives
public import ProgressGraph
public import Results
public import Tracing

/// What there is to see of a run at one step.
///
/// Owner: the session that made it; screens only read. Everything in it follows from the branch and the step alone, so
/// that stepping forward and back shows the same again.
public struct LabMoment: Equatable, Sendable {
  public var step: Int
  public var time: SimInstant
  /// Indexed by `NodeID`.
  public var nodes: [PlaceStatus]
  /// Indexed by `ChannelID`.
  public var channels: [PlaceStatus]
  /// Every log: those of channels, then of tables, then journals.
  public var logs: [LogStatus] = []
  /// In the order in which they were sent.
  public var inFlight: [Flight] = []
  /// Those that this step lost.
  public var lost: [Flight] = []
  /// Those that can be seen by now, violations first.
  public var anomalies: [PlacedAnomaly] = []
  public var activeFaults: [ActiveFault] = []
  /// The faults so far, also those that have ended.
  public var faults: [FaultMark] = []
  /// Pairs of places of which the first cannot reach the second.
  public var cuts: [Cut] = []
  /// Expectations first, in the order of the file, then the anomalies seen so far.
  public var properties: [PropertyStatus] = []
  /// How far each trigger has come.
  public var progress: [WorkflowReport] { workflows.value }
  var workflows = OnDemand<[WorkflowReport]>(known: [])
  package var requests: MomentRequests?
  /// Each declared row, for the value that was written last. Empty in a run that is too long to be scanned.
  public var rows: [RowPicture] { rows(for: []) }
  var rowPictures = OnDemand<[RowPictures]>(known: [])

  /// - Parameter keys: by row, the value of its field to show it for. Without one, it is the value that changed last.
  package func rows(for keys: [String?]) -> [RowPicture] {
    rowPictures.value.enumerated().map { $1.picture(for: keys.dropFirst($0).first ?? nil) }
  }

  /// The writes and effects that have skipped a repeat, and done none. Empty in a run that is too long to be scanned.
  package var stepsDoneOnce: [StepID] { skippedRepeats.value }
  var skippedRepeats = OnDemand<[StepID]>(known: [])
  /// Equal exactly if the states of the run are.
  public var stateHash: UInt64 { fingerprint.value }
  var fingerprint = OnDemand<UInt64>(known: 0)

  public subscript(_ place: Edge.End) -> PlaceStatus {
    switch place {
    case .node(let node): nodes[node.index]
    case .channel(let channel): channels[channel.index]
    }
  }
}

/// A node or a channel at a moment.
public struct PlaceStatus: Equatable, Sendable {
  public enum Health: String, CaseIterable, Sendable {
    case up, crashed, paused, down, slow
  }
  public var health: Health
  /// A few words for the box in the drawing: `2 running`, `q:3`.
  public var note: String
  /// Nil where the load is not charted.
  public var pressure: Pressure?
  /// Of a node the attempts that run, of a channel the records that wait.
  public var inHand = 0
  /// Of a channel, the records that it has parked and not taken back.
  public var deadLetters = 0
  /// Nil without a broker, and while it reads its log after a restart.
  var contents: OnDemand<ChannelContents>?
  /// Attempts of a node that ended well.
  public var finished = 0
  /// Messages of work that are on their way to a node.
  public var inbox = 0
  public var hasRestarted = false
  /// Of a node with several.
  public var instances: [Health] = []
  /// True where infrastructure files leave something of it to a guess.
  public var isGuessed = false
  /// What the inspector lists, in order.
  public var facts: [Fact] {
    get { lines.value }
    set { lines.value = newValue }
  }
  private var lines: OnDemand<[Fact]>

  public init(health: Health = .up, note: String = "", facts: [Fact] = []) {
    self.init(health: health, note: note, lines: OnDemand(known: facts))
  }

  init(health: Health, note: String, lines: OnDemand<[Fact]>) {
    (self.health, self.note, self.lines) = (health, note, lines)
  }

  public static func == (left: PlaceStatus, right: PlaceStatus) -> Bool {
    left.health == right.health && left.note == right.note && left.pressure == right.pressure
      && left.lines == right.lines
  }

  public subscript(key: Fact.Key) -> Fact? { facts.first { $0.key == key } }
}

/// A way on which everything is lost.
public struct Cut: Equatable, Sendable {
  public var from: Edge.End
  public var to: Edge.End
}

/// A message on its way along an edge of the graph.
public struct Flight: Equatable, Sendable {
  public var from: Edge.End
  public var to: Edge.End
  /// True for an answer: it travels against the edge that carried the request.
  public var isReply: Bool
  public var isDuplicate: Bool
  /// How interventions name this message: the same as long as it is on its way, and no other message's.
  public var code: String
  public var journey = Journey(sent: 0)

  public init(from: Edge.End, to: Edge.End, isReply: Bool = false, isDuplicate: Bool = false, code: String = "") {
    self.code = code
    self.from = from
    self.to = to
    self.isReply = isReply
    self.isDuplicate = isDuplicate
  }
}

/// An expectation or an anomaly at a moment.
public struct PropertyStatus: Equatable, Sendable {
  public enum Verdict: Sendable {
    /// Nothing speaks against it so far; at the end of the run: it holds.
    case holds
    case violated
    /// Only the end of the run decides it.
    case open
    /// The run has ended without putting it to the test.
    case notJudged
    /// An anomaly that violates no expectation.
    case observed
  }
  public var name: String
  public var verdict: Verdict
  /// Why, in a few words; may be empty.
  public var detail: String
  /// The step that violated it.
  public var step: Int?

  public init(_ name: String, _ verdict: Verdict, detail: String = "", step: Int? = nil) {
    self.name = name
    self.verdict = verdict
    self.detail = detail
    self.step = step
  }

  /// How it stands at a step, since when, and why.
  public func standing(at now: Int) -> String {
    let place = step.map { " at step \($0)" } ?? ""
    let detail = detail.isEmpty ? "" : ": \(detail)"
    return switch verdict {
    case .holds: "holds after \(now) steps\(detail)"
    case .open: "undecided after \(now) steps\(detail)"
    case .notJudged: "not tested\(detail)"
    case .violated: "broken\(place)\(detail)"
    case .observed: "seen\(place)\(detail)"
    }
  }
}
