package import GraphDrawing
import Primitives
package import ProgressGraph
package import Screen

/// The graph as it is drawn: folded as the look wants it, arranged, and placed for the space there is.
///
/// Owner: `AppState`. Each part is made anew only when what it depends on has changed, because making it costs more
/// than painting it. The drawing depends on the design, the space, the zoom and the folding alone.
package struct GraphScene: Sendable {
  package private(set) var folding: Folding
  /// Nil until there was space for one.
  package private(set) var drawing: Drawing?
  /// True if the graph does not fit, and the space is too low to scroll through it.
  package private(set) var isCramped = false
  /// The teams that are folded because the graph would not fit otherwise.
  package private(set) var foldedTeams: [Folding.Group] = []
  /// As the look asks for it, before any team is folded to fit.
  private var chosen: (folding: Folding, arrangement: Arrangement)
  /// The largest first.
  private let teams: [Folding.Group]
  /// The one it began with. All others follow it, so that what a look shows does not depend on those before.
  private let first: (extent: GraphLook.Extent, arrangement: Arrangement)
  private let boxOfPlace: [Edge.End: Int]
  /// For a dead-letter queue without a box: the first box that has it as a badge.
  private let hostOfQueue: [Edge.End: Int]
  private let index: LinkIndex
  private var foldedFor: GraphLook.Extent
  private var drawnFor: DrawingKey?

  private struct DrawingKey: Equatable {
    var width: Int
    var height: Int
    var zoom: Int?
    var extent: GraphLook.Extent
    var glyphs: GlyphSet
  }

  package init(_ diagram: Diagram, _ extent: GraphLook.Extent, teams: [Folding.Group] = []) {
    var boxes: [Edge.End: Int] = [:]
    for (position, box) in diagram.boxes.enumerated() { boxes[box.id] = position }
    boxOfPlace = boxes
    let badges = diagram.boxes.enumerated().flatMap { box in
      box.element.deadLetters.map { (Edge.End.channel($0), box.offset) }
    }
    hostOfQueue = Dictionary(badges, uniquingKeysWith: min)
    self.teams = teams.sorted { $0.members.count > $1.members.count }
    index = LinkIndex(diagram)
    foldedFor = extent
    folding = Self.fold(diagram, extent)
    chosen = (folding, Arrangement(folding.shown))
    first = (extent, chosen.arrangement)
  }

  private static func fold(_ diagram: Diagram, _ extent: GraphLook.Extent) -> Folding {
    guard let around = extent.around else { return Folding(diagram, groups: extent.groups) }
    let distances = diagram.distances(from: around.centre)
    return Folding(diagram, groups: extent.groups) { distances[$0].map { $0 <= around.links } ?? false }
  }

  /// - Parameters:
  ///   - space: nil while no drawing is visible.
  ///   - spareRows: of that space, those to use only if nothing fits without them.
  package mutating func refresh(_ look: GraphLook, in space: Rect?, spareRows: Int = 0, glyphs: GlyphSet) {
    if look.extent != foldedFor {
      (foldedFor, drawnFor) = (look.extent, nil)
      (folding, foldedTeams) = (Self.fold(whole, look.extent), [])
      let isFirst = look.extent == first.extent
      chosen = (folding, isFirst ? first.arrangement : Arrangement(folding.shown, after: first.arrangement))
    }
    guard let space else { return }
    let key = DrawingKey(width: space.width, height: space.height, zoom: look.zoom, extent: look.extent, glyphs: glyphs)
    guard key != drawnFor else { return }
    drawnFor = key
    (folding, foldedTeams, isCramped) = (chosen.folding, [], false)
    let size = (width: space.width, height: space.height)
    if look.zoom == nil {
      let lower =
        spareRows > 0 ? chosen.arrangement.whole(in: (size.width, size.height - spareRows), glyphs: glyphs) : nil
      drawing = lower ?? chosen.arrangement.whole(in: size, glyphs: glyphs)
      guard drawing == nil else { return }
      isCramped = space.height < Self.leastRowsToScroll
      if !isCramped, foldTeams(toFit: size, glyphs: glyphs) { return }
    }
    drawing = chosen.arrangement.drawing(zoom: look.zoom ?? 1, glyphs: glyphs, within: size)
  }

  private static let leastRowsToScroll = 15

  /// Folds more and more teams, the largest first, until the graph fits. False, with nothing folded, if it never does.
  private mutating func foldTeams(toFit size: (width: Int, height: Int), glyphs: GlyphSet) -> Bool {
    guard foldedFor == GraphLook.Extent() else { return false }
    var count = 0
    while count < teams.count {
      count = min(teams.count, count + 1 + count / 3)
      let folded = Folding(whole, groups: Array(teams.prefix(count)))
      guard folded.shown.boxes.count * 20 <= size.width * size.height,
        let fitted = Arrangement(folded.shown, after: first.arrangement).whole(in: size, glyphs: glyphs)
      else { continue }
      (folding, foldedTeams, drawing) = (folded, Array(teams.prefix(count)), fitted)
      return true
    }
    return false
  }

  // MARK: From the graph to what is shown, and back

  package var whole: Diagram { folding.whole }

  /// The position of a place among the boxes of the whole graph; nil for a channel that is a link.
  package func position(of place: Edge.End) -> Int? { boxOfPlace[place] }

  /// The box that stands for a place now.
  package func box(of place: Edge.End) -> Int? {
    (boxOfPlace[place] ?? hostOfQueue[place]).flatMap { folding.boxes[$0] }
  }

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
