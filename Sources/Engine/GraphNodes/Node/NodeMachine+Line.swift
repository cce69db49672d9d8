import MachineContract
import Primitives
import ProgressGraph

/// A node's request queue: admission to its concurrency slots, and load shedding.
extension NodeMachine {
  @inline(__always)
  var occupancy: (busy: Int, waiting: Int) {
    (workers.isLimited ? workers.busy : units.slotCount, inbox.count + workers.waiting)
  }

  /// Admits a request or a trigger, unless the node's `max_waiting` or `rate` limit refuses it.
  @inline(__always)
  func offer(_ arrival: consuming Arrival, into out: inout LabOutbox) {
    if hasServer, !isWorkerReady { return store(start: consume arrival, into: &out) }
    let isUnlimited = peersWithLine == 0 && !deployment[id].hasAdmissionLimit
    if isUnlimited || passesLimits(arrival, into: &out) { admit(consume arrival, into: &out) }
  }

  /// Returns false after shedding the arrival or passing it to another instance. Otherwise takes a rate token.
  @inline(never)
  private func passesLimits(_ arrival: Arrival, into out: inout LabOutbox) -> Bool {
    if peersWithLine != 0, !hasRoom, !hasLine, isMovable(arrival) {
      let peer = peersWithLine.trailingZeroBitCount
      out.send(PeerNotice.Content.joins(arrival, lineAt: peer).message, to: deployment.machines(of: id)[peer])
      return false
    }
    if let limit = node.admission.maxWaiting, occupancy.waiting >= limit,
      workers.isLimited ? workers.isFull : !hasRoom || isBlocked(arrival)
    {
      shed(arrival, into: &out)
      return false
    }
    guard let rate = node.admission.rate else { return true }
    guard bucket.hasToken(at: rate) else {
      shed(arrival, into: &out)
      return false
    }
    takeToken(into: &out)
    tellPeers(.tookToken, into: &out)
    return true
  }

  private func shed(_ arrival: Arrival, into out: inout LabOutbox) {
    out.observe(.shed(arrival.work))
    for waiter in arrival.waiters { reply(to: waiter, .refused, of: arrival.work, into: &out) }
  }

  // MARK: Waiting

  func joinLine(_ arrival: consuming Arrival, atFront: Bool = false, into out: inout LabOutbox) {
    let isMovable = isMovable(arrival)
    inbox.add(consume arrival, atFront: atFront, into: &out)
    if isMovable { tellPeers(.lineWaits(at: instance), into: &out) }
  }

  func endWait(of ticket: UInt32, into out: inout LabOutbox) {
    guard let position = inbox.arrivals.firstIndex(where: { $0.ticket == ticket }) else { return }
    shed(inbox.remove(at: position, into: &out), into: &out)
  }

  // MARK: Rate

  func takeToken(into out: inout LabOutbox) {
    guard let rate = node.admission.rate, let wait = bucket.take(at: rate) else { return }
    out.arm(.refill, after: wait, purpose: .expiry)
  }

  func refill(into out: inout LabOutbox) {
    guard let rate = node.admission.rate, let wait = bucket.refill(at: rate) else { return }
    out.arm(.refill, after: wait, purpose: .expiry)
  }

  // MARK: The workers of a durable node

  /// Starts a timer for a unit of work's processing time. On a durable node, only such time occupies a worker slot.
  func spend(_ time: DurationRange, _ unit: UnitHandle, into out: inout LabOutbox) {
    if workers.acquire() { return out.arm(.unit(units[unit].serial), after: time) }
    workers.enqueue(WorkerPool.Job(serial: units[unit].serial, ticket: inbox.issueTicket(into: &out), time: time))
  }

  /// Cancels the processing time that `spend` started for a unit of work, and frees its worker slot or queue entry.
  func stopSpending(_ unit: UnitHandle, into out: inout LabOutbox) {
    let serial = units[unit].serial
    out.disarm(.unit(serial))
    guard let job = workers.cancel(serial) else { return releaseWorker(into: &out) }
    inbox.closeTicket(job.ticket, into: &out)
  }

  func releaseWorker(into out: inout LabOutbox) {
    guard let next = workers.release() else { return }
    inbox.closeTicket(next.ticket, into: &out)
    out.arm(.unit(next.serial), after: next.time)
  }
}
