public import BookKeeperLog
public import ClusterModel
public import LogContract
public import LogViews
public import Primitives

// Declares the BookKeeper state that the log's tests read. The search caches by these fields, so list every one.

extension BookKeeperLaws {
  /// Whether the invariants depend on an event. Most actions only move messages, which no invariant mentions.
  public func reads(_ event: Event<Replica>) -> Bool {
    switch event {
    case .observed, .writeCompleted, .crashed, .restarted: true
    case .delivered(let envelope):
      envelope.to == group.metadataStore || group.position(ofBookie: envelope.to) != nil
    case .sent, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted,
      .writeAbandoned, .paused, .resumed, .refusing, .accepting, .severed, .healed:
      false
    }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store)
    guard slot.status == .up else { return }
    if case .bookie = slot.machine { view.feed(slot.machine) }
    guard case .broker(let broker) = slot.machine, let writer = broker.writer else { return }
    view.feed(UInt64(writer.ledger))
    view.feed(writer.isChanging)
  }
}

extension BookKeeperBench {
  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    if case .bookie = slot.machine { return }
    view.feed(slot)
    // Hash the order of an ensemble's bookies too: the ensemble's fingerprint omits it, but replacements depend on it.
    for ensemble in ensembles(in: slot) { for bookie in ensemble.bookies { view.feed(bookie) } }
  }

  private func ensembles(in slot: SlotView<M>) -> [Ensemble] {
    if case .metadata(let contents) = slot.store { return contents.ledgers.flatMap(\.fragments).map(\.ensemble) }
    guard case .broker(let broker) = slot.machine else { return [] }
    if case .recovering(let recovery) = broker.role { return [recovery.ensemble] }
    return broker.writer.map { [$0.ensemble] } ?? []
  }
}
