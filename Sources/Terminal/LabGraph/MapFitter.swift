package import GraphDrawing
import Primitives
package import ProgressGraph
import Screen

/// What the map has to show.
package struct MapSubject: Equatable, Sendable {
  /// The place of each line of the story; empty without one.
  package var story: [Edge.End] = []
  /// The places that its lines only mention. They are shown where they fit.
  package var mentioned: [Edge.End] = []
  /// The design's map as the story narrows it; nil without a story.
  package var narrowedMap: Diagram?
  package var edited: [Edge.End] = []
  /// True keeps a cell free around the drawing, for outlines.
  package var needsMargin = false

  package init() {}
}

/// Finds drawings with readable boxes: of the whole design, or else of as much of a story as fits.
struct MapFitter {
  /// With most channels as links.
  let map: Diagram
  /// The boxes that `map` lacks.
  let channels: [Diagram.Box]
  let subject: MapSubject
  /// The arrangement whose order the whole design keeps.
  let original: Arrangement
  let glyphs: GlyphSet
  var space: (width: Int, height: Int)

  /// Up to this many boxes, those of the channels are worth more than the steps of the nodes.
  private static let mostBoxesOfSmallDesign = 14
  /// With its share of the gaps. Arranging more boxes than can fit would only take time.
  private static let cellsOfSmallestBox = 30

  // MARK: The whole design

  /// Nil if the boxes would have no room for their work.
  ///
  /// - Parameter isKept: by box of `map`.
  func whole(keeping isKept: [Bool], allowsFlat: Bool = false) -> DrawnPart? {
    guard hasRoom(for: isKept.count { $0 }) else { return nil }
    let between = map.links.filter { isKept[$0.from] && isKept[$0.to] }.compactMap { $0.channel.map(Edge.End.channel) }
    func candidate(boxing places: [Edge.End]) -> Candidate {
      let folding = Folding(diagram(boxing: places)) { $0 >= isKept.count || isKept[$0] }
      return Candidate(folding: folding, arrangement: Arrangement(folding.shown, after: original))
    }
    let named = subject.story + subject.mentioned
    let told = isKept.contains(false) ? named.filter(between.contains) : named
    let full = candidate(boxing: between + told)
    if let drawn = withSteps(full) { return drawn }
    let small = withWork(full, allowsFlat: allowsFlat)
    if between.isEmpty || small != nil && full.folding.members.count <= Self.mostBoxesOfSmallDesign { return small }
    return withSteps(candidate(boxing: told)) ?? small
  }

  // MARK: A story

  /// Parts that together have every place of the story; one if all fit. The first has the story's end.
  func pages() -> [DrawnPart] {
    var pages: [DrawnPart] = []
    for place in subject.story.reversed() where !pages.contains(where: { $0.shows([place]) }) {
      pages.append(page(with: [place]))
    }
    return pages
  }

  /// A part with the first of these places, and as far as they fit the others, the edits and the nearest lines.
  func page(with wanted: [Edge.End]) -> DrawnPart {
    let story = subject.story
    let full = diagram(boxing: linkedChannels + story + subject.mentioned + subject.edited + wanted)
    let all = (story + subject.edited + wanted).withoutRepeats
    let named = (all + subject.mentioned).withoutRepeats
    if named != all, let drawn = part(with: named, of: full, allowsFlat: false) { return drawn }
    if let drawn = part(with: all, of: full, allowsFlat: true) { return drawn }
    let line = wanted.lazy.compactMap { story.lastIndex(of: $0) }.first ?? story.count
    let nearest = story.indices.sorted { (abs($0 - line), $0) < (abs($1 - line), $1) }.map { story[$0] }
    var kept: [Edge.End] = []
    var best: DrawnPart?
    for place in (wanted + subject.edited + nearest).withoutRepeats {
      let drawn = part(with: all.filter((kept + [place]).contains), of: full, allowsFlat: false)
      if drawn != nil || kept.isEmpty {
        kept.append(place)
        best = drawn
      }
    }
    return best ?? scrolled(Candidate(full, keeping: boxes(of: kept, in: full)))
  }

  /// The story and everything within so many links of its paths, even if that has to be scrolled.
  func surroundings(within links: Int, with wanted: [Edge.End]) -> DrawnPart {
    let places = subject.story + subject.mentioned + subject.edited
    let full = diagram(boxing: linkedChannels + places + wanted)
    let neighbours = full.neighbours()
    var kept = paths(through: boxes(of: places, in: full), in: full)
    for _ in 0..<links {
      // A channel comes with the nodes behind it, so that each link adds a node.
      let near = kept.flatMap { neighbours[$0] }
      let behind = near.filter { if case .channel = full.boxes[$0].id { true } else { false } }
      let wider = (kept + near + behind.flatMap { neighbours[$0] }).withoutRepeats
      kept = wider.count > kept.count ? wider : Array(full.boxes.indices)
    }
    let candidate = Candidate(full, keeping: kept + boxes(of: wanted, in: full))
    return withSteps(candidate) ?? withWork(candidate, allowsFlat: true) ?? scrolled(candidate)
  }

  /// The places with the paths between them, or else with a dotted link for each path.
  private func part(with places: [Edge.End], of full: Diagram, allowsFlat: Bool) -> DrawnPart? {
    let own = boxes(of: places, in: full)
    let joined = paths(through: own, in: full)
    // A box alone would not show where its work comes from.
    let choices = joined.count == 1 ? [joined + full.neighbours()[joined[0]], joined] : [joined]
    for kept in choices where hasRoom(for: kept.count) {
      let candidate = Candidate(full, keeping: kept)
      if let drawn = withSteps(candidate) ?? withWork(candidate) { return drawn }
    }
    var shortened = full
    shortened.addShortcuts(among: own, through: joined.filter { !own.contains($0) })
    return withWork(Candidate(shortened, keeping: own), allowsFlat: allowsFlat)
  }

  private func boxes(of places: [Edge.End], in diagram: Diagram) -> [Int] {
    places.compactMap { place in diagram.boxes.firstIndex { $0.id == place } }
  }

  /// Joins each box to the nearest of those before it.
  private func paths(through boxes: [Int], in diagram: Diagram) -> [Int] {
    var joined: [Int] = []
    for (position, box) in boxes.enumerated() where !joined.contains(box) {
      let paths = boxes[..<position].map { diagram.path(between: $0, and: box) }.filter { !$0.isEmpty }
      joined += paths.map { $0.filter { !joined.contains($0) } }.min { $0.count < $1.count } ?? [box]
    }
    return joined
  }

  // MARK: Drawing

  private var linkedChannels: [Edge.End] { map.links.compactMap { $0.channel.map(Edge.End.channel) } }

  private func hasRoom(for boxes: Int) -> Bool { boxes * Self.cellsOfSmallestBox <= space.width * space.height }

  /// The map with a box for each of these places, and with room for the story's numbers and the edited keys.
  private func diagram(boxing places: [Edge.End]) -> Diagram {
    let boxed = Set(places)
    var diagram = map.adding(channels: channels.filter { boxed.contains($0.id) })
    for box in boxes(of: subject.story, in: diagram) {
      let numbers = StoryPath.numbers(at: [diagram.boxes[box].id], in: subject.story, besides: diagram.boxes[box])
      diagram.boxes[box].numbersWidth = numbers.isEmpty ? 0 : numbers.count + 1
    }
    for box in boxes(of: subject.edited, in: diagram) { diagram.boxes[box].showsKeys = true }
    for box in diagram.boxes.indices { diagram.boxes[box].isOutlined = subject.needsMargin }
    return diagram
  }

  private func withSteps(_ candidate: Candidate) -> DrawnPart? {
    candidate.arrangement.whole(in: space, glyphs: glyphs, lowest: 2).map(candidate.drawn)
  }

  private func withWork(_ candidate: Candidate, allowsFlat: Bool = false) -> DrawnPart? {
    candidate.arrangement.showingWork(in: space, glyphs: glyphs, allowsFlat: allowsFlat).map(candidate.drawn)
  }

  private func scrolled(_ candidate: Candidate) -> DrawnPart {
    candidate.drawn(candidate.arrangement.drawing(zoom: 1, glyphs: glyphs, within: space))
  }
}

private struct Candidate {
  let folding: Folding
  let arrangement: Arrangement

  func drawn(_ drawing: Drawing) -> DrawnPart {
    DrawnPart(part: MapPart(folding), arrangement: arrangement, drawing: drawing)
  }
}

extension Candidate {
  init(_ diagram: Diagram, keeping boxes: [Int]) {
    let members = Set(boxes)
    folding = Folding(diagram) { members.contains($0) }
    arrangement = Arrangement(folding.shown)
  }
}
