public import ClusterModel
public import LogContract
public import LogViews
import MachineContract
public import Primitives
public import VirtualLog

// What the bench reads of the machines of a virtual log. Whoever reads another field has to add it here.

extension VirtualLogLaws {
  /// What is only sent, delivered to no effect, or timed changes nothing that the laws of the state look at; what a
  /// delivery changes starts a write or is announced.
  public func reads(_ event: Event<Replica>) -> Bool {
    switch event {
    case .writeStarted, .writeCompleted, .writeAbandoned, .crashed, .restarted, .observed, .delivered: true
    case .sent, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .paused, .resumed,
      .refusing, .accepting, .severed, .healed:
      false
    }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store)
    guard slot.status == .up else { return }
    guard slot.machine.logServer != nil || slot.machine.appServer != nil else { return view.feed(slot.machine) }
    view.feed(slot.machine.logServer?.memory)
    view.feed(slot.machine.logServer?.ordered ?? [])
    guard let server = slot.machine.appServer else { return }
    view.feed(server.chain)
    view.feed(server.reads.map(\.request))
    if case .installing(let next) = server.change?.step { view.feed(next) }
  }
}

extension VirtualLogBench {
  /// A class for each learner: its reads, and their answers.
  public func classes(of envelope: Envelope<Replica>) -> UInt64 {
    let message = envelope.message[as: M.Message.self]
    if case .read = message { return 1 << (group.appServers.firstIndex(of: envelope.from) ?? 64) }
    if case .entries = message { return 1 << (group.appServers.firstIndex(of: envelope.to) ?? 64) }
    return 0
  }
}
