import MachineContract
import Primitives
import ProgressGraph

/// A message between the instances of one node, by which they share one request queue, rate limit and cache.
public struct PeerNotice: Equatable, Sendable {
  enum Content: Equatable {
    case lineWaits(at: Int)
    /// Forwards a request to the instance that holds the shared queue. It comes back if that queue is gone.
    case joins(Arrival, lineAt: Int)
    case cannotJoin(Arrival, lineAt: Int)
    case vacancies(Int)
    case handover([Arrival], from: Int, isLast: Bool)
    case tookToken
    /// Tells the node's other instances that a `cron` timer fired, because each instance runs its own copy.
    case timerFired(TimerFiring)
    case cached(StepID, key: UInt64)
    case restarted
    case cache(StepID, KeySet?)
    /// Another instance took or released a database lock. `released` is the holder of a released lock.
    case locksChanged(released: UInt64?)
    case crashed(instance: Int)
  }

  let content: Content

  /// True for notices that lead to new work. An instance does not receive them while a `down` fault affects it.
  var bringsWork: Bool {
    switch content {
    case .lineWaits, .timerFired: true
    case .joins, .cannotJoin, .vacancies, .handover, .tookToken, .cached, .restarted, .cache, .locksChanged, .crashed:
      false
    }
  }
}

/// The request queue that a node's instances share: one instance holds it, and the others take from its head.
extension NodeMachine {
  var hasLine: Bool { inbox.arrivals.last.map(isMovable) ?? false }

  /// True for a request that any instance of the node can serve, because it is not routed by key.
  func isMovable(_ arrival: Arrival) -> Bool {
    machineCount > 1 && arrival.isRequest && !node.isSerial && affinity(to: arrival.work.root) == nil
  }

  func tellPeers(_ content: PeerNotice.Content, into out: inout LabOutbox) {
    for (other, machine) in deployment.machines(of: id).enumerated() where other != instance {
      out.send(content.message, to: machine)
    }
  }

  /// If this instance has a free slot, asks the other instances for queued requests. It does so through a notice to
  /// itself, because that notice is not delivered while a `down` fault affects the instance.
  func lookForWork(into out: inout LabOutbox) {
    guard peersWithLine != 0, hasRoom else { return }
    // New requests join the first instance's queue, so ask the other instances first: their requests are older.
    for peer in (0..<machineCount).reversed() where peersWithLine & 1 << peer != 0 {
      out.send(PeerNotice.Content.lineWaits(at: peer).message, to: deployment.machines(of: id)[instance])
    }
  }

  func take(_ notice: PeerNotice, from sender: MachineID, into out: inout LabOutbox) {
    switch notice.content {
    case .lineWaits(let peer):
      peersWithLine |= 1 << peer
      let vacancies = capacity - occupancy.busy
      guard vacancies > 0 else { return }
      out.send(PeerNotice.Content.vacancies(vacancies).message, to: deployment.machines(of: id)[peer])
    case .joins(let arrival, let peer):
      guard hasLine else { return out.send(PeerNotice.Content.cannotJoin(arrival, lineAt: peer).message, to: sender) }
      offer(arrival, into: &out)
    case .cannotJoin(let arrival, let peer):
      peersWithLine &= ~(1 << peer)
      offer(arrival, into: &out)
    case .vacancies(let count):
      var work: [Arrival] = []
      while work.count < count, let next = inbox.arrivals.firstIndex(where: isMovable) {
        work.append(inbox.remove(at: next, into: &out))
      }
      out.send(PeerNotice.Content.handover(work, from: instance, isLast: work.count < count).message, to: sender)
    case .handover(let work, let peer, let isLast):
      if isLast { peersWithLine &= ~(1 << peer) }
      for arrival in work { admit(arrival, into: &out) }
    case .tookToken: takeToken(into: &out)
    case .timerFired(let tick): fireInMemory(tick, into: &out)
    case .cached(let step, let key): guards[step].cached?.insert(key)
    case .restarted:
      for step in cachedCalls {
        out.send(PeerNotice.Content.cache(step, guards[step].cached).message, to: sender)
      }
    case .cache(let step, let keys): guards[step].cached = keys
    case .locksChanged(let holder):
      if let holder { out.disarm(.lockLease(holder: holder)) }
      reviewLocks(into: &out)
    case .crashed(let peer):
      unlock(heldBy: peer, into: &out)
      reviewLocks(into: &out)
    }
  }
}

extension PeerNotice.Content {
  var message: NodeMessage { .instant(.peer(PeerNotice(content: self))) }
}
