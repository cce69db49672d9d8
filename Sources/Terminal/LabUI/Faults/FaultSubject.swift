import LabGraph
import LogPictures
import Primitives
import ProgressGraph
import Screen
import Stepping

/// Something that can be broken, with its name in a sentence.
struct FaultSubject {
  enum Kind {
    case place(Edge.End)
    case edge(DrawnEdge)
    case message(Flight)
    case replica(LogStatus, LogStatus.Machine)
    case logMessage(LogStatus, ReplicaMessage)
  }
  let kind: Kind
  let name: String
}

extension AppState {
  /// What the fault menu is about: in the logs the replica or the log of the highlighted line, else the selected
  /// message, edge or place.
  var faultSubject: FaultSubject {
    if focus == .log, let subject = highlightedInLog { return subject }
    if let log = shownLog {
      if let message = selectedMessage(of: log) {
        return FaultSubject(kind: .logMessage(log, message), name: log.words(for: message))
      }
      if let machine = selectedMachine(of: log), machine.target != nil { return subject(machine, of: log) }
    }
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
    guard let log = pane.log(at: panes.log.line, width: width) else { return nil }
    let row = pane.replica(at: panes.log.line, width: width)?.row
    if row == nil, graph.logAlone == nil, let place = log.place {
      return FaultSubject(kind: .place(place), name: name(of: place))
    }
    // The log of the workflow engine has no place in the design.
    let id = log.picture.rows.dropFirst(row ?? 0).first?.machine
    return (log.machines.first { $0.id == id } ?? log.machines.first).map { subject($0, of: log) }
  }

  private func subject(_ machine: LogStatus.Machine, of log: LogStatus) -> FaultSubject {
    FaultSubject(kind: .replica(log, machine), name: "\(machine.name) of \(log.name)")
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

  /// The codes of those in flight: in the Replicas view at its log, else at the selection.
  var selectableMessages: [String] { shownLog?.messages.compactMap(\.code) ?? messages.map(\.code) }

  /// One message further; behind the last one none is selected.
  mutating func selectNextMessage() {
    let codes = selectableMessages
    selectedMessage = codes.dropFirst(selectedMessage.flatMap(codes.firstIndex).map { $0 + 1 } ?? 0).first
    notice = "\(faultSubject.name): \(keys.keyName(of: .faultMenu)) injects a fault"
  }
}
