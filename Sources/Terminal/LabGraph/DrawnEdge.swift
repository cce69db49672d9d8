package import GraphDrawing
public import Primitives
public import ProgressGraph

/// An edge as people see it: between two places, and through a channel where the drawing has no box for that.
public struct DrawnEdge: Hashable, Sendable {
  public var from: Edge.End
  public var to: Edge.End
  public var kind: Edge.Kind
  public var isOneWay: Bool
  public var channel: ChannelID?

  /// The pairs of places between which its messages travel, in their order: two where a channel lies between.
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
