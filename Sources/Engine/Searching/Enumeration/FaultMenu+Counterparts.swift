import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// The faults that the search usually leaves out, because a fault of another kind does the same: a broker that forgets
/// a delivery repeats it, as a duplicate does. They are tried where `under` or `rides_out` tells the two kinds apart.
extension FaultMenu {
  /// The counterparts that begin just before a message arrives.
  func counterparts(
    at instant: SimInstant, beforeMessage nth: Int, _ message: MessageKind, of link: FaultWalk.Link, number: Int
  ) -> [FaultSite.Offer] {
    let kinds =
      brokerFaults(around: message, of: link) + (toleratesByFault ? linkFaults(around: message, of: link) : [])
    return kinds.enumerated().map { position, kind in
      counterpart(kind, .at(instant), Rank(.counterpart, number, position, nth: nth))
    }
  }

  /// A node that is down misses a firing too, and one that is paused is late for it.
  func outages(besideCrashAtFiring crash: FaultSite.Offer, of node: NodeID) -> [FaultSite.Offer] {
    guard toleratesByFault, isWorker[node.index] else { return [] }
    let pause = FaultKind.pause(.node(node), for: onPlatform(longOutage, of: node))
    return [
      counterpart(.down(node, for: longOutage), crash.fault.point, crash.rank.with(.outage, variant: 1)),
      counterpart(pause, crash.fault.point, crash.rank.with(.pause, variant: 1)),
    ]
  }

  private func counterpart(_ kind: FaultKind, _ point: FaultPoint, _ rank: Rank) -> FaultSite.Offer {
    var offer = offer(kind, point, 1, rank)
    offer.rank.variant = 1
    offer.isLong = kind.isFiniteOutage && kind.duration == longOutage
    return offer
  }

  private func brokerFaults(around message: MessageKind, of link: FaultWalk.Link) -> [FaultKind] {
    let graph = deployment.graph
    let broker = end(message == .delivery ? link.from : link.to)
    guard [.record, .delivery, .ack].contains(message), case .channel(let channel) = broker,
      channel != deployment.engine, graph[channel].kind != .table
    else { return [] }
    let crash = FaultKind.crash(broker, restart: min(.seconds(1), longOutage), disk: .keep)
    if toleratesByFault { return [crash, crash.lasting(longOutage), .pause(broker, for: longOutage)] }
    guard let length = graph.expectations.outageToRideOut(at: broker.place) else { return [] }
    // `outages` has the crashes before a record or an acknowledgement arrives.
    return (message == .delivery ? [crash] : []) + (message == .ack ? [] : [.pause(broker, for: length)])
  }

  private func linkFaults(around message: MessageKind, of link: FaultWalk.Link) -> [FaultKind] {
    guard message.carriesWork else { return [] }
    let (sender, receiver) = (end(link.from), end(link.to))
    var kinds: [FaultKind] = []
    if canCut(link) { kinds.append(.partition(receiver, sender, oneWay: true, for: longOutage)) }
    // The caller's timeout fires early, as if the reply were late.
    if message == .request, let caller = sender.node, isWorker[caller.index], !deployment.graph.isOnPlatform {
      kinds.append(.skew(caller, by: delay, for: .seconds(10)))
    }
    return kinds
  }
}
