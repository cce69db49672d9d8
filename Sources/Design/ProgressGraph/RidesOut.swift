public import Primitives

/// One entry of `rides_out`: accepted work is done after an outage of up to this length.
public struct RidesOut: Hashable, Sendable {
  /// Nil for every node and channel.
  public let place: Edge.End?
  public let length: SimDuration

  public init(_ place: Edge.End?, length: SimDuration) {
    self.place = place
    self.length = length
  }

  public func includes(_ other: Edge.End) -> Bool { place ?? other == other }

  /// True for a crash, pause, outage or partition of the place, of any length.
  public func concerns(_ fault: FaultKind) -> Bool {
    fault.keyword.has(.unreachable) && !fault.wipesDisk && fault.targets.contains { includes($0.place) }
  }

  /// True if the run's faults are all such outages. Their lengths add up, because one may follow the other.
  public func applies(to faults: [FaultKind]) -> Bool {
    let outages = faults.filter { !$0.isHold }.map { concerns($0) ? $0.duration : .forever }
    return !outages.isEmpty && outages.reduce(.zero, +) <= length
  }
}

extension FaultTarget {
  public var isReplica: Bool {
    switch self {
    case .logReplica, .journalReplica: true
    case .node, .channel: false
    }
  }

  /// The node or channel that it belongs to.
  public var place: Edge.End {
    switch self {
    case .node(let node), .journalReplica(let node, _): .node(node)
    case .channel(let channel), .logReplica(let channel, _): .channel(channel)
    }
  }
}

extension Expectations {
  /// The longest `rides_out` that covers the place; nil if none does.
  public func outageToRideOut(at place: Edge.End) -> SimDuration? {
    ridesOut.filter { $0.includes(place) }.map(\.length).max()
  }
}

extension Graph {
  /// The longest crash or pause of the node that a check tries. A managed node gets only those that `rides_out` covers.
  public func longestStop(of node: NodeID) -> SimDuration {
    self[node].isManaged ? expectations.outageToRideOut(at: .node(node)) ?? .zero : .forever
  }
}
