public import ClusterModel
public import LogContract
public import LogViews
public import MultiPaxosLog
public import Primitives

// Declares the MultiPaxos state that the log's tests read. The search caches by these fields, so list every one.

extension MultiPaxosLaws {
  public func reads(_ event: Event<Replica>) -> Bool {
    if case .restarted = event { true } else { false }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store)
    guard slot.status == .up else { return }
    if case .safekeeper = slot.machine { view.feed(slot.machine) }
    guard case .compute(let compute) = slot.machine else { return }
    view.feed(compute.phase == .elected)
    view.feed(compute.isServing)
    view.feed(compute.term)
    view.feed(compute.membership)
    view.feed(compute.termStartLsn)
    view.feed(compute.image?.lsn)
    view.feed(compute.image?.payloads ?? [])
  }
}
