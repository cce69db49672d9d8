package import GraphDrawing
public import Primitives
public import ProgressGraph

/// An edge of the drawn graph. It joins two nodes or channels, possibly via a channel that has no box of its own.
public struct DrawnEdge: Hashable, Sendable {
  public var from: Edge.End
  public var to: Edge.End
  public var kind: Edge.Kind
  public var isOneWay: Bool
  public var channel: ChannelID?

  /// The hops that a message takes along this edge, in order: two if a channel lies between the edge's ends.
  public var hops: [(from: Edge.End, to: Edge.End)] {
    guard let channel else { return [(from, to)] }
    return [(from, .channel(channel)), (.channel(channel), to)]
  }
}

extension DrawnEdge {
  package init(_ link: Diagram.Link, in diagram: Diagram) {
    from = diagram.boxes[link.from].id
    to = diagram.boxes[link.to].id
    kind = link.kind
    isOneWay = link.isOneWay
    channel = link.channel
  }
}
