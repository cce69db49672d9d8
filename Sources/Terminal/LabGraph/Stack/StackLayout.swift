import GraphDrawing
import Primitives
package import ProgressGraph
package import Screen

/// The boxes and lines of two designs that share their columns. What does not fit is left out, least important first.
package struct StackLayout: Sendable {
  /// All that a layout depends on besides the designs and their runs, so that playing moves no box.
  package struct Room: Equatable, Sendable {
    let width: Int
    /// For both maps together.
    package let rows: Int
    /// True to leave a row below each box for its responsibility boundary.
    let hasBoundaries: Bool
    let hasOverlay: Bool
    /// A place that must be shown.
    package var pinned: StackedDesign.Name?

    package init(width: Int, rows: Int, hasBoundaries: Bool, hasOverlay: Bool) {
      self.width = width
      self.rows = rows
      self.hasBoundaries = hasBoundaries
      self.hasOverlay = hasOverlay
    }
  }

  /// The raw value is the height of a box. A bare one is a name above its state.
  enum Shape: Int {
    case bare = 2
    case boxed, tall
  }

  package struct Map: Sendable {
    /// By column, then by row.
    package fileprivate(set) var boxes: [(place: Edge.End, area: Rect)] = []
    fileprivate(set) var wires: [(link: Edge, wire: Wire)] = []
    package fileprivate(set) var height = 0
  }

  package let room: Room
  let shape: Shape
  /// One for each design.
  package let maps: [Map]

  private static let mostPlacesTried = 48

  package init(_ designs: [StackedDesign], in room: Room) {
    let tiers = designs.map { design in design.tiers.map { $0.map(design.name) } }
    let ranked = [[room.pinned].compactMap(\.self)] + tiers[0].indices.map { tier in tiers.flatMap { $0[tier] } }
    let all = (ranked.flatMap(\.self) + designs.flatMap { $0.places.map($0.name) }).withoutRepeats
    // Of a large design, the places of the run's trouble are enough.
    let core = ranked.dropLast(all.count > 12 ? 1 : 0).flatMap(\.self).withoutRepeats
    func fitting(_ shape: Shape) -> Draft? {
      all.prefix(Self.mostPlacesTried).reduce(nil) { (draft: Draft?, name) in
        let shown = draft?.names ?? []
        let isAttached = designs.contains { design in
          guard let place = design.place(named: name) else { return false }
          return design.path(to: place).dropFirst().prefix(1).allSatisfy { shown.contains(design.name(of: $0)) }
        }
        guard isAttached || core.contains(name), let larger = Draft(shown + [name], of: designs, shape, room) else {
          return draft
        }
        return core.contains(name) || draft.map(larger.isAsClear) ?? true ? larger : draft
      }
    }
    // Several minor places do not make up for a more important one.
    func coverage(_ draft: Draft?) -> Int { core.prefix { draft?.names.contains($0) == true }.count }
    var draft: Draft?
    if all.count <= Self.mostPlacesTried {
      draft = (room.rows >= 16 ? Draft(all, of: designs, .tall, room) : nil) ?? Draft(all, of: designs, .boxed, room)
    }
    draft = draft ?? fitting(.boxed)
    if coverage(draft) < core.count, let bare = fitting(.bare), coverage(bare) > coverage(draft) { draft = bare }
    draft?.widen(for: designs)
    self.room = room
    shape = draft?.shape ?? .bare
    maps = designs.indices.map { draft?.map(of: $0) ?? Map() }
  }
}

/// A choice of places that fits.
private struct Draft {
  let names: [StackedDesign.Name]
  let shape: StackLayout.Shape
  private let room: StackLayout.Room
  private let grid: StackColumns
  private var routers: [StackRouter] = []
  /// By column.
  private var widths: [Int]
  /// Before each column, and behind the last.
  private var gaps: [Int]

  init?(
    _ names: [StackedDesign.Name], of designs: [StackedDesign], _ shape: StackLayout.Shape, _ room: StackLayout.Room
  ) {
    self.names = names
    self.shape = shape
    self.room = room
    grid = StackColumns(names, of: designs)
    widths = Array(repeating: 0, count: grid.count)
    gaps = [0] + Array(repeating: 2, count: grid.count - 1) + [0]
    for (name, column) in zip(names, grid.columns) {
      widths[column] = max(widths[column], widths(of: name, in: designs).map(\.least).max() ?? 0)
    }
    guard fits else { return nil }
    for side in grid.sides {
      guard let router = StackRouter(side, columns: grid.count) else { return nil }
      routers.append(router)
      for column in gaps.indices {
        let tracks = router.usedTracks(before: column).count
        if tracks > 0 { gaps[column] = max(gaps[column], tracks + 1) }
      }
    }
    guard fits else { return nil }
  }

  private var rowHeight: Int { shape.rawValue + (room.hasBoundaries ? 1 : 0) }
  private var spareWidth: Int { room.width - (widths + gaps).reduce(0, +) }

  private var spareRows: Int {
    let rows = grid.sides.map { $0.rows * rowHeight } + routers.map(\.usedLanes.count)
    return room.rows - rows.reduce(0, +)
  }

  private var fits: Bool { spareWidth >= 0 && spareRows >= 0 }

  /// A minor place is not worth another dotted line, the last free rows, or the width that others need for their texts.
  func isAsClear(as smaller: Draft) -> Bool {
    let dotted = [self, smaller].map { $0.grid.sides.flatMap(\.links).count { $0.kind == .schedule } }
    return dotted[0] <= dotted[1] && (grid.count == smaller.grid.count || spareWidth >= 3 * grid.count)
      && spareRows >= min(4, smaller.spareRows)
  }

  private func widths(of name: StackedDesign.Name, in designs: [StackedDesign]) -> [(least: Int, wished: Int)] {
    designs.compactMap { design in
      design.place(named: name).map { StackFace.widths(of: $0, in: design, hasOverlay: room.hasOverlay) }
    }
  }

  /// Gives the spare width to the texts of the most important boxes, and what is left to the lines.
  mutating func widen(for designs: [StackedDesign]) {
    for (name, column) in zip(names, grid.columns) {
      let missing = (widths(of: name, in: designs).map(\.wished).max() ?? 0) - widths[column]
      if missing > 0, missing <= spareWidth || name.isChannel { widths[column] += min(missing, spareWidth) }
    }
    let extra = min(6, spareWidth / max(1, grid.count - 1))
    for column in 1..<grid.count { gaps[column] += extra }
    gaps[0] += spareWidth / 2
  }

  func map(of position: Int) -> StackLayout.Map {
    let side = grid.sides[position]
    let router = routers[position]
    let lanes = router.usedLanes
    let pitch = StackRouter.pitch
    func left(_ column: Int) -> Int { (widths.prefix(column) + gaps.prefix(column + 1)).reduce(0, +) }
    func top(_ row: Int) -> Int { row * rowHeight + lanes.count { $0 < row * pitch.y } }
    func x(_ track: Int) -> Int {
      let column = track / pitch.x
      let used = router.usedTracks(before: column)
      let slack = column == 0 ? 0 : (gaps[column] - used.count) / 2
      return left(column) - 1 - slack - used.count { $0 >= track }
    }
    func y(_ lane: Int) -> Int {
      guard let rank = lanes.firstIndex(of: lane) else { return top(lane / pitch.y) + (shape == .bare ? 0 : 1) }
      return (lane / pitch.y + 1) * rowHeight + rank
    }
    func area(_ place: Edge.End) -> Rect {
      let slot = side.slots[place] ?? Point(x: 0, y: 0)
      return Rect(x: left(slot.x), y: top(slot.y), width: widths[slot.x], height: shape.rawValue)
    }
    var map = StackLayout.Map(height: top(side.rows))
    map.boxes = side.places.map { (place: $0, area: area($0)) }.sorted {
      ($0.area.x, $0.area.y) < ($1.area.x, $1.area.y)
    }
    for (link, path) in zip(side.links, router.paths) {
      // Without a border, the line begins under the name, which is painted over it.
      var points = [Point(x: shape == .bare ? area(link.from).x + 1 : area(link.from).maxX, y: y(path[0].y))]
      for (index, cell) in path.enumerated().dropLast() {
        let wasVertical = index > 0 && path[index - 1].x == cell.x
        if wasVertical != (path[index + 1].x == cell.x) { points.append(Point(x: x(cell.x), y: y(cell.y))) }
      }
      points.append(Point(x: area(link.to).x - 1, y: y(path[path.count - 1].y)))
      map.wires.append((link, Wire(through: points, kind: link.kind, isOneWay: link.isOneWay)))
    }
    return map
  }
}
