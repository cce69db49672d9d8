public import ClusterModel
public import LogContract
public import LogViews
public import Primitives
public import VirtualLog

// Declares the virtual log state that the log's tests read. The search caches by these fields, so list every one.

extension VirtualLogLaws {
  /// Whether the invariants depend on an event. Sends, timers and deliveries without effect change nothing that the
  /// invariants check, and any change made by a delivery starts a write or is observed.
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
  /// Classifies messages for the search: one bit per app server, set for that server's log reads and their replies.
  public func classes(of envelope: Envelope<Replica>) -> UInt64 {
    learner(of: envelope).flatMap(group.appServers.firstIndex).map { 1 << $0 } ?? 0
  }
}
