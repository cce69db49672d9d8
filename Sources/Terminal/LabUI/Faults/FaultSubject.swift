import LabGraph
import LogPictures
import ProgressGraph
import Screen
import Stepping

/// Something that can be broken, with its name in a sentence.
struct FaultSubject {
  enum Kind {
    case place(Edge.End)
    case edge(DrawnEdge)
    case message(Flight)
    /// A row of the log's picture.
    case replica(LogStatus, row: Int)
  }
  let kind: Kind
  let name: String
}

extension AppState {
  /// What the fault menu is about: in the logs the replica or the log of the highlighted line, else the selected
  /// message, edge or place.
  var faultSubject: FaultSubject {
    if focus == .log, let subject = highlightedInLog { return subject }
    if let flight = selectedFlight {
      return FaultSubject(kind: .message(flight), name: "the \(graph.words(for: flight))")
    }
    switch selected {
    case .place(let place): return FaultSubject(kind: .place(place), name: name(of: place))
    case .edge(let edge): return FaultSubject(kind: .edge(edge), name: name(of: edge))
    }
  }

  /// A line that is no replica's stands for the channel or node that owns the log.
  private var highlightedInLog: FaultSubject? {
    let (pane, width) = (LogPane(self), (LabLayout(self).inside(.log)?.width ?? self.width) - 1)
    guard let log = pane.log(at: logCursor, width: width) else { return nil }
    let row = pane.replica(at: logCursor, width: width)?.row
    if row == nil, let place = log.place { return FaultSubject(kind: .place(place), name: name(of: place)) }
    // The log of the workflow engine has no place in the design.
    guard let row = row ?? log.picture.rows.indices.first else { return nil }
    return FaultSubject(kind: .replica(log, row: row), name: "\(log.picture.rows[row].name) of \(log.name)")
  }

  // MARK: Messages

  /// Those on the selected edge, or that come to or from the selected place, in the order in which they were sent.
  var messages: [Flight] {
    moment.inFlight.filter { flight in
      let ends = [flight.from, flight.to]
      guard let edge = selectedEdge else { return ends.contains(selection) }
      return edge.hops.contains { ends == [$0.from, $0.to] || ends == [$0.to, $0.from] }
    }
  }

  /// Nil once it has arrived.
  var selectedFlight: Flight? { selectedMessage.flatMap { code in messages.first { $0.code == code } } }

  /// One message further; behind the last one none is selected.
  mutating func selectNextMessage() {
    let messages = messages
    let next = selectedFlight.flatMap { messages.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
    selectedMessage = messages.indices.contains(next) ? messages[next].code : nil
    notice = "\(faultSubject.name): \(keys.keyName(of: .faultMenu)) injects a fault"
  }
}
