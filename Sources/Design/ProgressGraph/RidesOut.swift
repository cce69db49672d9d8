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

  /// The length of a crash, pause, outage or partition of the place; nil for any other fault.
  public func outage(by fault: FaultKind) -> SimDuration? {
    switch fault {
    case .crash(_, _, .wipe), .slow, .skew, .deploy, .message, .poison, .hold, .redrive: nil
    case .crash(let target, let restart, _): includes(target.place) ? restart ?? .forever : nil
    case .pause(let target, let length): includes(target.place) ? length : nil
    case .down(let node, let length): includes(.node(node)) ? length : nil
    case .partition(let left, let right, _, let length): includes(left.place) || includes(right.place) ? length : nil
    }
  }

  /// True if the run's faults are all such outages. Their lengths add up, because one may follow the other.
  public func applies(to faults: [FaultKind]) -> Bool {
    let outages = faults.filter { !$0.isHold }.map { outage(by: $0) ?? .forever }
    return !outages.isEmpty && outages.reduce(.zero, +) <= length
  }
}

extension FaultTarget {
  /// The node or channel that it belongs to.
  public var place: Edge.End {
    switch self {
    case .node(let node), .journalReplica(let node, _): .node(node)
    case .channel(let channel), .logReplica(let channel, _): .channel(channel)
    }
  }
}
