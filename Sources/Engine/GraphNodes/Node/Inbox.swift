import MachineContract
import Primitives
import ProgressGraph

/// The triggers that wait at a node instance, with their `max_wait` timers and their load observations.
struct Inbox: Equatable, Sendable {
  /// Oldest first.
  private(set) var arrivals = IndexedList<Arrival>()
  private let maxWait: SimDuration?
  /// Nil in a run that is not measured.
  private let measuredNode: NodeID?
  private var lastTicket: UInt32 = 0

  init(of node: NodeID, in deployment: Deployment) {
    maxWait = deployment.graph[node].admission.maxWait
    measuredNode = deployment.isMeasured ? node : nil
  }

  var count: Int { arrivals.count }
  var isEmpty: Bool { arrivals.isEmpty }

  mutating func add(_ arrival: consuming Arrival, atFront: Bool, into out: inout LabOutbox) {
    arrival.ticket = issueTicket(into: &out)
    reportRecords(of: arrival, sign: 1, into: &out)
    if let maxWait, arrival.isRequest, !arrival.isStored {
      out.arm(.maxWait(ticket: arrival.ticket), after: .exactly(maxWait))
    }
    if atFront { arrivals.prepend(arrival) } else { arrivals.append(consume arrival) }
  }

  mutating func remove(at position: Int, into out: inout LabOutbox) -> Arrival {
    let ticket = arrivals[position].ticket
    if maxWait != nil { out.disarm(.maxWait(ticket: ticket)) }
    closeTicket(ticket, into: &out)
    let arrival = arrivals.remove(at: position)
    reportRecords(of: arrival, sign: -1, into: &out)
    return arrival
  }

  /// A waiting record was delivered again.
  mutating func renewLease(at position: Int, as number: UInt64) {
    let former = arrivals[position].key(.lease)
    arrivals[position].lease?.number = number
    arrivals.reindex(position, in: .lease, formerKey: former)
  }

  @inline(__always)
  private func reportRecords(of arrival: Arrival, sign: Int, into out: inout LabOutbox) {
    guard let measuredNode, let channel = arrival.lease?.channel else { return }
    let count = 1 + (arrival.batch?.rest.count ?? 0)
    out.observe(.recordsQueued(channel, measuredNode, change: sign * count))
  }

  /// Names work that starts to wait, here or for a worker; 0 if neither a timer nor the metrics need a name.
  mutating func issueTicket(into out: inout LabOutbox) -> UInt32 {
    guard measuredNode != nil || maxWait != nil else { return 0 }
    lastTicket &+= 1
    if let measuredNode { out.observe(.joinedLine(measuredNode, ticket: lastTicket)) }
    return lastTicket
  }

  func closeTicket(_ ticket: UInt32, into out: inout LabOutbox) {
    if let measuredNode { out.observe(.leftLine(measuredNode, ticket: ticket)) }
  }
}
