import LabEngine
import Primitives
import ProgressGraph
import Results
public import Stepping
import Tracing

/// One branch of a session, from its first step to its tip, as it is exported.
public struct RunRecord: Sendable {
  public let session: LabSession
  public let seed: UInt64
  let history: LabHistory

  public init(_ session: LabSession, seed: UInt64) {
    self.session = session
    self.seed = seed
    history = session.history
  }

  var graph: Graph { session.graph }

  /// What the run is called: its scenario, or the branch of the lab.
  var name: String { history.branches[history.current].name }

  /// All nodes, then all channels.
  var places: [Edge.End] { graph.nodeIDs.map { .node($0) } + graph.channelIDs.map { .channel($0) } }

  func name(of place: Edge.End) -> String { GraphJSON.name(of: place, in: graph) }
}

/// What a diagram with a lane for each place shows of a run: messages where they end, and what happened at one place.
struct RunLanes {
  enum Line {
    case message(Passage)
    /// Nil: it concerns all.
    case note(Edge.End?, TraceEvent)

    var step: Int {
      switch self {
      case .message(let passage): passage.ended?.number ?? .max
      case .note(_, let event): event.step
      }
    }
  }

  /// Places that take part, in the order of the file.
  let places: [Edge.End]
  /// In the order in which things happened. What a message caused stands behind it.
  let lines: [Line]

  init(_ record: RunRecord) {
    let messages = record.history.traffic.passages.filter(Self.isShown).map { Line.message($0) }
    let notes = record.history.events.filter { Self.isShown($0.kind) || $0.takesAnswer }.map { Line.note($0.place, $0) }
    lines = Self.merged(
      messages.enumerated().sorted { ($0.element.step, $0.offset) < ($1.element.step, $1.offset) }
        .map(\.element), notes)
    var taking: Set<Edge.End> = []
    for line in lines {
      switch line {
      case .message(let passage): taking.formUnion([passage.from, passage.to])
      case .note(let place, _): if let place { taking.insert(place) }
      }
    }
    places = record.places.filter { taking.contains($0) }
  }

  func lane(of place: Edge.End) -> Int {
    guard let lane = places.firstIndex(of: place) else { preconditionFailure("a line of a place without a lane") }
    return lane
  }

  /// Both in order of steps; at equal steps messages first.
  private static func merged(_ messages: [Line], _ notes: [Line]) -> [Line] {
    var lines: [Line] = []
    var next = 0
    for note in notes {
      while next < messages.count, messages[next].step <= note.step {
        lines.append(messages[next])
        next += 1
      }
      lines.append(note)
    }
    return lines + messages[next...]
  }

  /// Confirmations are shown only where their loss matters.
  private static func isShown(_ passage: Passage) -> Bool {
    if case .underWay = passage.fate { return false }
    switch passage.content {
    case .call, .ok, .failed, .record, .delivery, .signal: return true
    case .stored, .ack, .notice: return passage.isLost
    }
  }

  /// Messages and answers have arrows of their own.
  private static func isShown(_ kind: TraceEvent.Kind) -> Bool {
    switch kind {
    case .fault, .recovery, .effect, .anomaly, .failure: true
    case .message, .timer, .log, .note: false
    }
  }
}

extension Passage {
  var isLost: Bool { if case .lost = fate { true } else { false } }

  var isAnswer: Bool {
    switch content {
    case .ok, .failed, .stored, .ack, .notice: true
    case .call, .record, .delivery, .signal: false
    }
  }

  /// Somebody waits for it at its other end.
  var isSynchronous: Bool {
    switch content {
    case .call, .ok, .failed: true
    case .record, .delivery, .signal, .stored, .ack, .notice: false
    }
  }
}
