import MachineContract
import Primitives
import ProgressGraph

/// The state with which a node instance limits its request rate and assigns its slots, apart from its request queue.
struct Intake: Equatable, Sendable {
  var lastTicket: UInt32 = 0
  var bucket = TokenBucket()
  /// A bit mask of the node's other instances that have queued requests.
  var peersWithLine: UInt16 = 0
  /// How many units of work occupy a durable node's workers. `runnable` lists those waiting for one, oldest first.
  var working = 0
  var runnable = Deque<Runnable>()

  struct Runnable: Equatable, Sendable {
    let serial: UInt32
    let ticket: UInt32
    let time: DurationRange
  }
}

extension Intake: Fingerprintable {
  /// Adds nothing to the state hash unless a limit is active. Omits queue entry ids and the derivable `working`.
  func feed(into fingerprinter: inout Fingerprinter) {
    if bucket.spent > 0 || peersWithLine != 0 { fingerprinter.feed(bucket.spent << 16 | Int(peersWithLine)) }
    for unit in runnable { fingerprinter.feed(~UInt64(unit.serial)) }
  }
}

/// A node's request queue: admission to its concurrency slots, and load shedding.
extension NodeMachine {
  @inline(__always)
  var occupancy: (busy: Int, waiting: Int) {
    (hasWorkers ? intake.working : units.count - strandCount, inbox.count + intake.runnable.count)
  }

  /// Admits a request or a trigger, unless the node's `max_waiting` or `rate` limit refuses it.
  func offer(_ arrival: __owned Arrival, into out: inout LabOutbox) {
    if intake.peersWithLine != 0, !hasRoom, !hasLine, isMovable(arrival) {
      let peer = intake.peersWithLine.trailingZeroBitCount
      return out.send(PeerNotice.Content.joins(arrival, lineAt: peer).message, to: deployment.machines(of: id)[peer])
    }
    if let limit = node.admission.maxWaiting, occupancy.waiting >= limit,
      hasWorkers ? intake.working == deployment.places(of: id) : !hasRoom || isBlocked(arrival)
    {
      return shed(arrival, into: &out)
    }
    if let rate = node.admission.rate {
      guard intake.bucket.hasToken(at: rate) else { return shed(arrival, into: &out) }
      takeToken(into: &out)
      tellPeers(.tookToken, into: &out)
    }
    admit(arrival, into: &out)
  }

  private func shed(_ arrival: Arrival, into out: inout LabOutbox) {
    out.observe(.shed(arrival.work))
    for waiter in arrival.waiters { reply(to: waiter, .refused, of: arrival.work, into: &out) }
  }

  // MARK: Waiting

  func joinLine(_ arrival: __owned Arrival, atFront: Bool = false, into out: inout LabOutbox) {
    var arrival = arrival
    arrival.ticket = drawTicket(into: &out)
    if let limit = node.admission.maxWait, arrival.isRequest {
      out.arm(.maxWait(ticket: arrival.ticket), after: .exactly(limit))
    }
    if isMovable(arrival) { tellPeers(.lineWaits(at: instance), into: &out) }
    if atFront { inbox.prepend(arrival) } else { inbox.append(arrival) }
  }

  func leaveLine(at position: Int, into out: inout LabOutbox) -> Arrival {
    let arrival = inbox.remove(at: position)
    if node.admission.maxWait != nil { out.disarm(.maxWait(ticket: arrival.ticket)) }
    if deployment.isMeasured { out.observe(.leftLine(id, ticket: arrival.ticket)) }
    return arrival
  }

  func endWait(of ticket: UInt32, into out: inout LabOutbox) {
    guard let position = inbox.firstIndex(where: { $0.ticket == ticket }) else { return }
    shed(leaveLine(at: position, into: &out), into: &out)
  }

  private func drawTicket(into out: inout LabOutbox) -> UInt32 {
    guard deployment.isMeasured || node.admission.maxWait != nil else { return 0 }
    intake.lastTicket &+= 1
    if deployment.isMeasured { out.observe(.joinedLine(id, ticket: intake.lastTicket)) }
    return intake.lastTicket
  }

  // MARK: Rate

  func takeToken(into out: inout LabOutbox) {
    guard let rate = node.admission.rate, let wait = intake.bucket.take(at: rate) else { return }
    out.arm(.refill, after: wait, purpose: .expiry)
  }

  func refill(into out: inout LabOutbox) {
    guard let rate = node.admission.rate, let wait = intake.bucket.refill(at: rate) else { return }
    out.arm(.refill, after: wait, purpose: .expiry)
  }

  // MARK: The workers of a durable node

  /// Starts a timer for a unit of work's processing time. On a durable node, only such time occupies a worker slot.
  func spend(_ time: DurationRange, _ unit: Int, into out: inout LabOutbox) {
    if hasWorkers {
      guard intake.working != deployment.places(of: id) else {
        let ticket = drawTicket(into: &out)
        return intake.runnable.append(Intake.Runnable(serial: units[unit].serial, ticket: ticket, time: time))
      }
      intake.working += 1
    }
    out.arm(.unit(units[unit].serial), after: time)
  }

  /// Cancels the processing time that `spend` started for a unit of work, and frees its worker slot or queue entry.
  func stopSpending(_ unit: Int, into out: inout LabOutbox) {
    let serial = units[unit].serial
    out.disarm(.unit(serial))
    guard let waiting = intake.runnable.firstIndex(where: { $0.serial == serial }) else {
      return releaseWorker(into: &out)
    }
    let ticket = intake.runnable.remove(at: waiting).ticket
    if deployment.isMeasured { out.observe(.leftLine(id, ticket: ticket)) }
  }

  func releaseWorker(into out: inout LabOutbox) {
    guard hasWorkers else { return }
    guard !intake.runnable.isEmpty else {
      intake.working -= 1
      return
    }
    let next = intake.runnable.remove(at: 0)
    if deployment.isMeasured { out.observe(.leftLine(id, ticket: next.ticket)) }
    out.arm(.unit(next.serial), after: next.time)
  }
}
