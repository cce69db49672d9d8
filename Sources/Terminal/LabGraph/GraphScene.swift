package import GraphDrawing
package import ProgressGraph
package import Screen

/// The graph as it is drawn: folded as the look wants it, arranged, and placed for the space there is.
///
/// Owner: `AppState`. Each part is made anew only when what it depends on has changed, because making it costs more
/// than painting it.
package struct GraphScene: Sendable {
  package private(set) var folding: Folding
  /// Nil until there was space for one.
  package private(set) var drawing: Drawing?
  private var arrangement: Arrangement
  /// The one it began with. All others follow it, so that what a look shows does not depend on those before.
  private let first: (extent: GraphLook.Extent, arrangement: Arrangement)
  private let boxOfPlace: [Edge.End: Int]
  private let index: LinkIndex
  private var foldedFor: GraphLook.Extent
  private var drawnFor: DrawingKey?

  private struct DrawingKey: Equatable {
    var width: Int
    var height: Int
    var zoom: Int?
    var room: BoxRoom
    var extent: GraphLook.Extent
    var glyphs: GlyphSet
  }

  package init(_ diagram: Diagram, _ extent: GraphLook.Extent) {
    var boxes: [Edge.End: Int] = [:]
    for (position, box) in diagram.boxes.enumerated() { boxes[box.id] = position }
    boxOfPlace = boxes
    index = LinkIndex(diagram)
    foldedFor = extent
    folding = Self.fold(diagram, extent)
    arrangement = Arrangement(folding.shown)
    first = (extent, arrangement)
  }

  private static func fold(_ diagram: Diagram, _ extent: GraphLook.Extent) -> Folding {
    guard let around = extent.around else { return Folding(diagram, groups: extent.groups) }
    let distances = diagram.distances(from: around.centre)
    return Folding(diagram, groups: extent.groups) { distances[$0].map { $0 <= around.links } ?? false }
  }

  /// - Parameter space: nil while no drawing is visible.
  package mutating func refresh(_ look: GraphLook, in space: Rect?, room: BoxRoom, glyphs: GlyphSet) {
    if look.extent != foldedFor {
      foldedFor = look.extent
      folding = Self.fold(whole, look.extent)
      arrangement =
        look.extent == first.extent ? first.arrangement : Arrangement(folding.shown, after: first.arrangement)
    }
    guard let space else { return }
    let key = DrawingKey(
      width: space.width, height: space.height, zoom: look.zoom, room: room, extent: look.extent, glyphs: glyphs)
    guard key != drawnFor else { return }
    drawnFor = key
    drawing =
      look.zoom.map { arrangement.drawing(zoom: $0, glyphs: glyphs, within: (space.width, space.height), room: room) }
      ?? GraphDrawing.fit(arrangement, width: space.width, height: space.height, glyphs: glyphs, room: room)
  }

  // MARK: From the graph to what is shown, and back

  package var whole: Diagram { folding.whole }

  /// The position of a place among the boxes of the whole graph; nil for a channel that is a link.
  package func position(of place: Edge.End) -> Int? { boxOfPlace[place] }

  /// The box that stands for a place now.
  package func box(of place: Edge.End) -> Int? { boxOfPlace[place].flatMap { folding.boxes[$0] } }

  /// The places that a box stands for.
  package func places(in box: Int) -> [Edge.End] { folding.members[box].map { whole.boxes[$0].id } }

  /// The link on which a message travels, as it is shown.
  package func link(from: Edge.End, to: Edge.End) -> Int? {
    index.link(from: from, to: to).flatMap { folding.links[$0] }
  }

  package func link(of edge: DrawnEdge) -> Int? {
    whole.links.indices.first { DrawnEdge(whole.links[$0], in: whole) == edge }.flatMap { folding.links[$0] }
  }

  /// Of several that are bundled, the first.
  package func edge(of link: Int) -> DrawnEdge? {
    folding.links.firstIndex(of: link).map { DrawnEdge(whole.links[$0], in: whole) }
  }
}
