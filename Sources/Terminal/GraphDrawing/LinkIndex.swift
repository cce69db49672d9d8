public import ProgressGraph

/// Finds the link on which a message between two places travels.
public struct LinkIndex: Sendable {
  private struct Hop: Hashable {
    var from: Edge.End
    var to: Edge.End
  }
  private var links: [Hop: Int] = [:]

  public init(_ diagram: Diagram) {
    for (index, link) in diagram.links.enumerated() where link.isEdge {
      let (from, to) = (diagram.boxes[link.from].id, diagram.boxes[link.to].id)
      // A channel without a box lies on the links through it; of several the first carries what is common to all.
      let hops =
        link.channel.map { [Hop(from: from, to: .channel($0)), Hop(from: .channel($0), to: to)] }
        ?? [Hop(from: from, to: to)]
      for hop in hops where links[hop] == nil { links[hop] = index }
    }
  }

  /// Nil for places between which nothing is declared.
  public func link(from: Edge.End, to: Edge.End) -> Int? { links[Hop(from: from, to: to)] }
}
