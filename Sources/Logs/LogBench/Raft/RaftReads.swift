public import ClusterModel
public import LogContract
public import LogViews
public import Primitives
public import RaftLog

// Declares the Raft state that the log's tests read. The search caches by these fields, so list every one.

extension RaftLaws {
  public func reads(_ event: Event<Replica>) -> Bool {
    if case .restarted = event { true } else { false }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store.currentTerm)
    view.feed(slot.store.isReplaced)
    guard slot.status == .up else { return view.feed(slot.store.log) }
    slot.machine.feedStanding(into: &view)
  }
}

extension RaftBench {
  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    guard slot.isRunning else { return }
    let server = slot.machine
    server.feedStanding(into: &view)
    view.feed(server.leader)
    view.feed(server.mayStand)
    for match in server.matchIndex { view.feed(match < server.log.lastIndex) }
    view.feed(server.leaseRound)
    view.feed(server.heardRound)
    view.feed(server.isFresh)
  }
}

extension RaftMachine {
  fileprivate func feedStanding(into view: inout Fingerprinter) {
    view.feed(role == .leader)
    view.feed(currentTerm)
    view.feed(commitIndex)
    view.feed(log)
  }
}
