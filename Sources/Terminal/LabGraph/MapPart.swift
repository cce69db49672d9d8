import GraphDrawing
import ProgressGraph

/// The boxes and links that are shown, with the lookups from places and messages to them.
struct MapPart: Sendable {
  /// Its whole diagram begins with the boxes of the design's map, and may have more for channels.
  let folding: Folding
  private let index: LinkIndex
  /// A dead-letter queue without a box has the first one on which it is a badge. For lookup only.
  private var boxOfPlace: [Edge.End: Int] = [:]

  init(_ folding: Folding) {
    self.folding = folding
    index = LinkIndex(folding.whole)
    for (box, shown) in zip(folding.whole.boxes, folding.boxes).reversed() where shown != nil {
      for queue in box.deadLetters { boxOfPlace[.channel(queue)] = shown }
    }
    for (box, shown) in zip(folding.whole.boxes, folding.boxes) { boxOfPlace[box.id] = shown }
  }

  func box(of place: Edge.End) -> Int? { boxOfPlace[place] }

  func link(from: Edge.End, to: Edge.End) -> Int? { index.link(from: from, to: to).flatMap { folding.links[$0] } }

  func hasLink(from: Edge.End, to: Edge.End) -> Bool { index.link(from: from, to: to) != nil }

  /// Two if the edge's channel has a box.
  func links(of edge: DrawnEdge) -> [Int] {
    let whole = folding.whole
    guard let own = whole.links.firstIndex(where: { DrawnEdge($0, in: whole) == edge }) else {
      return edge.hops.compactMap { link(from: $0.from, to: $0.to) }
    }
    return folding.links[own].map { [$0] } ?? []
  }
}

/// A part of the map with its drawing.
struct DrawnPart: Sendable {
  let part: MapPart
  let arrangement: Arrangement
  let drawing: Drawing

  func shows(_ places: [Edge.End]) -> Bool {
    places.allSatisfy { place in drawing.diagram.boxes.contains { $0.id == place } }
  }
}
