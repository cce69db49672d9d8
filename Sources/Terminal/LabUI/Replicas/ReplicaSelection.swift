import GraphDrawing
import LabGraph
import LogStories
package import Primitives
import ProgressGraph
import Stepping

/// The machine or the message that the keys act on in the Replicas view.
extension AppState {
  /// Nil in the other views.
  var shownLog: LogStatus? { view == .replicas ? ReplicasView(self)?.log : nil }

  /// Nil if the place has no log, or only an ideal one.
  func replicatedLog(of place: Edge.End) -> LogStatus? {
    moment.logs.first { $0.place == place && $0.machines.contains { $0.target != nil } }
  }

  /// True if the map has a queue or topic selected, whose replicas Enter then opens.
  var opensLog: Bool {
    guard view == .run, split == nil, case .place(.channel(let channel)) = selected else { return false }
    return replicatedLog(of: .channel(channel)) != nil
  }

  /// Until the user chooses one, it is the machine that orders.
  func selectedMachine(of log: LogStatus) -> LogStatus.Machine? {
    let machines = log.machines.byPart
    return machines.first { $0.id == selectedReplica } ?? machines.first(where: \.isOrderer) ?? machines.first
  }

  /// Nil once it has arrived.
  func selectedMessage(of log: LogStatus) -> ReplicaMessage? {
    selectedMessage.flatMap { code in log.messages.first { $0.code == code } }
  }

  /// Left and right select a machine; up and down show another log.
  func requestsInReplicas(_ direction: Direction) -> [PaneRequest] {
    guard let log = shownLog else { return [] }
    let distance = direction == .left || direction == .up ? -1 : 1
    func next<Element>(after position: Int?, in all: [Element]) -> Element {
      all[((position ?? 0) + distance + all.count) % all.count]
    }
    let (owners, machines) = (moment.logs.compactMap(\.place), log.machines.byPart)
    if direction == .left || direction == .right {
      let present = selectedMachine(of: log)
      return [.selectReplica(next(after: machines.firstIndex { $0.id == present?.id }, in: machines).id)]
    }
    return owners.isEmpty ? [] : [.select(.place(next(after: log.place.flatMap(owners.firstIndex), in: owners)))]
  }

  package mutating func select(replica: MachineID?) { (selectedReplica, selectedMessage) = (replica, nil) }

  /// A leader that is about to crash stays selected, so that the next keys can restart it.
  mutating func pinReplica() {
    if let log = shownLog { selectedReplica = selectedMachine(of: log)?.id }
  }

  /// The steps at which the log on the screen decides something.
  var logSteps: [Int] {
    shownLog.map { log in history.logStory.moments.filter { $0.log == log.position }.map(\.step) } ?? []
  }
}

extension [LogStatus.Machine] {
  /// As the lanes have them, in the direction in which an entry travels.
  var byPart: [LogStatus.Machine] { LogPart.allCases.flatMap { part in filter { $0.part == part } } }
}

extension LogStatus {
  var ordersPointers: Bool { runs == LogProtocol.objectLog.rawValue }

  /// `"heartbeat" from S1 to S2`.
  func words(for message: ReplicaMessage) -> String {
    let machines = machines
    let ends = [message.from, message.to].map { id in machines.first { $0.id == id }?.name ?? "the client" }
    return "\"\(message.label.text)\" from \(ends[0]) to \(ends[1])"
  }
}
