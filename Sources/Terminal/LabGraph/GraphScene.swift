package import GraphDrawing
import Primitives
package import ProgressGraph
package import Screen

/// The graph as it is drawn: folded as the look wants it, arranged, and placed for the space there is.
///
/// Owner: `AppState`. Each part is made anew only when what it depends on has changed, because making it costs more
/// than painting it. The drawing depends on the design, the space, the look and the story alone.
package struct GraphScene: Sendable {
  /// The design's map, with most channels as links. Edges and groups refer to it, whatever is shown.
  package let whole: Diagram
  private var shown: MapPart
  /// True if the design does not fit, so that a story decides what is shown.
  package private(set) var followsStory = false
  /// Nil for a list, and until there was space for one.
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
  /// The boxes that `whole` lacks.
  private let channels: [Diagram.Box]
  /// The readable drawings: one of the design or its story, several for a story that does not fit, or none.
  private var pages: [DrawnPart] = []
  /// The places for which one of them was chosen.
  private var pagedFor: [Edge.End]?
  private var foldedFor: GraphLook.Extent
  private var drawnFor: DrawingKey?

  private struct DrawingKey: Equatable {
    var width: Int
    var height: Int
    var zoom: Int?
    var extent: GraphLook.Extent
    var glyphs: GlyphSet
    var subject: MapSubject
    var linksAroundStory: Int
  }

  package init(_ diagram: Diagram, of graph: Graph, _ extent: GraphLook.Extent, teams: [Folding.Group] = []) {
    var boxes: [Edge.End: Int] = [:]
    for (position, box) in diagram.boxes.enumerated() { boxes[box.id] = position }
    boxOfPlace = boxes
    whole = diagram
    channels = graph.channelIDs.filter { boxes[.channel($0)] == nil }.map { Diagram.Box($0, in: graph) }
    self.teams = teams.sorted { $0.members.count > $1.members.count }
    foldedFor = extent
    let folding = Self.fold(diagram, extent)
    shown = MapPart(folding)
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
  ///   - wanted: the places to show even if only a part of the story fits, the most important first.
  package mutating func refresh(
    _ look: GraphLook, in space: Rect?, spareRows: Int, about subject: MapSubject, showing wanted: [Edge.End],
    glyphs: GlyphSet
  ) {
    if look.extent != foldedFor {
      foldedFor = look.extent
      let folding = Self.fold(whole, look.extent)
      let isFirst = look.extent == first.extent
      chosen = (folding, isFirst ? first.arrangement : Arrangement(folding.shown, after: first.arrangement))
      reset()
    }
    // A list has room for the whole design, and its own rows for channels.
    if look.isList, !pages.isEmpty { reset() }
    guard let space, !look.isList else { return }
    let key = DrawingKey(
      width: space.width, height: space.height, zoom: look.zoom, extent: look.extent, glyphs: glyphs, subject: subject,
      linksAroundStory: look.linksAroundStory)
    guard key != drawnFor || followsStory && wanted != pagedFor else { return }
    let margin = subject.needsMargin ? 2 : 0
    // An explicit zoom shows all steps.
    let map = look.zoom == nil ? subject.narrowedMap ?? whole : whole
    let fitter = MapFitter(
      map: map, channels: channels, subject: subject, original: first.arrangement, glyphs: glyphs,
      space: (max(0, space.width - margin), max(0, space.height - margin)))
    if key != drawnFor {
      reset()
      drawnFor = key
      findPages(look, fitter, spareRows: spareRows)
    }
    guard !pages.isEmpty else { return drawSmall(zoom: look.zoom, in: space, fitter, spareRows: spareRows) }
    pagedFor = wanted
    let page =
      pages.first { !followsStory || $0.shows(wanted) }
      ?? (look.linksAroundStory > 0
        ? fitter.surroundings(within: look.linksAroundStory, with: wanted) : fitter.page(with: wanted))
    shown = page.part
    drawing = look.zoom.map { page.arrangement.drawing(zoom: $0, glyphs: glyphs, within: fitter.space) } ?? page.drawing
  }

  private mutating func reset() {
    shown = MapPart(chosen.folding)
    drawing = nil
    drawnFor = nil
    pages = []
    foldedTeams = []
    isCramped = false
    followsStory = false
  }

  private mutating func findPages(_ look: GraphLook, _ fitter: MapFitter, spareRows: Int) {
    // What the user has folded or narrowed by key stays so.
    let isUntouched = look.extent.around == nil && look.extent.groups == first.extent.groups
    if look.extent.groups.isEmpty, !isUntouched || !fitter.map.hidesManyLinks {
      let isKept = chosen.folding.boxes.map { $0 != nil }
      var lower = fitter
      lower.space.height -= spareRows
      let page =
        (spareRows > 0 ? lower.whole(keeping: isKept) : nil) ?? fitter.whole(keeping: isKept)
        ?? (fitter.subject.story.isEmpty ? fitter.whole(keeping: isKept, allowsFlat: true) : nil)
      pages = page.map { [$0] } ?? []
    }
    followsStory = pages.isEmpty && isUntouched && !fitter.subject.story.isEmpty
    guard followsStory else { return }
    pages = look.linksAroundStory > 0 ? [fitter.surroundings(within: look.linksAroundStory, with: [])] : fitter.pages()
  }

  /// Gives up the boxes of channels, then the work in boxes, then the nodes of teams, and at last scrolls.
  private mutating func drawSmall(zoom: Int?, in space: Rect, _ fitter: MapFitter, spareRows: Int) {
    let size = (width: space.width, height: space.height)
    let glyphs = fitter.glyphs
    if zoom == nil {
      let preferred = (width: fitter.space.width, height: fitter.space.height - spareRows)
      let smaller = preferred == size ? nil : chosen.arrangement.whole(in: preferred, glyphs: glyphs)
      drawing = smaller ?? chosen.arrangement.whole(in: size, glyphs: glyphs)
      guard drawing == nil else { return }
      isCramped = space.height < Self.leastRowsToScroll && fitter.subject.story.isEmpty
      if !isCramped, foldTeams(toFit: size, glyphs: glyphs) { return }
    }
    drawing = chosen.arrangement.drawing(zoom: zoom ?? 1, glyphs: glyphs, within: size)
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
      shown = MapPart(folded)
      foldedTeams = Array(teams.prefix(count))
      drawing = fitted
      return true
    }
    return false
  }

  // MARK: From the graph to what is shown, and back

  package var folding: Folding { shown.folding }

  /// The position of a place among the boxes of the whole graph; nil for a channel that is a link.
  package func position(of place: Edge.End) -> Int? { boxOfPlace[place] }

  /// The box that stands for a place now.
  package func box(of place: Edge.End) -> Int? { shown.box(of: place) }

  /// The places that a box stands for.
  package func places(in box: Int) -> [Edge.End] { folding.members[box].map { folding.whole.boxes[$0].id } }

  /// The link on which a message travels, as it is shown.
  package func link(from: Edge.End, to: Edge.End) -> Int? { shown.link(from: from, to: to) }

  /// True if a message runs against the design's links, shown or not.
  func isReply(from: Edge.End, to: Edge.End) -> Bool {
    !shown.hasLink(from: from, to: to) && shown.hasLink(from: to, to: from)
  }

  /// The links that show an edge: two if its channel has a box.
  package func links(of edge: DrawnEdge) -> [Int] { shown.links(of: edge) }

  /// Of several that share the link, the first.
  package func edge(of link: Int) -> DrawnEdge? {
    guard let position = folding.links.firstIndex(of: link) else { return nil }
    let own = DrawnEdge(folding.whole.links[position], in: folding.whole)
    return whole.links.lazy.map { DrawnEdge($0, in: whole) }.first { edge in
      edge == own || edge.channel != nil && edge.hops.contains { $0 == (own.from, own.to) }
    }
  }
}
