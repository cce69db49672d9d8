import GraphDrawing
import LabGraph
import Lessons
import ProgressGraph
public import Screen
import Text

/// Where everything is: a list, and beside it the selected design where there is room for both.
struct GalleryLayout {
  var title: Rect
  /// Inside its border, if it has one.
  var list: Rect
  var listFrame: Rect?
  var previewFrame: Rect?
  var preview: Rect?
  /// Within the preview, below the words.
  var drawing: Rect?
  /// Below the drawing, where both fit.
  var table: (area: Rect, lines: [StyledLine])?
  var keyBar: Rect
  var notice: Rect
  static let wordRows = 5

  private static let fewestDrawingRows = 12
  init(_ state: GalleryState) {
    var rest = Rect(x: 0, y: 0, width: state.width, height: state.height)
    // What a small screen cannot do without is the list.
    (notice, rest) = rest.cut(bottom: rest.height >= 3 ? 1 : 0)
    (keyBar, rest) = rest.cut(bottom: rest.height >= 3 ? 1 : 0)
    (title, rest) = rest.cut(top: rest.height >= 4 ? 1 : 0)
    list = rest
    guard state.width >= 80, state.height >= 16 else { return }
    // From 120 columns on there is room for the titles of the lessons.
    let (left, right) = rest.cut(left: max(state.width >= 120 ? 68 : 38, state.width * 2 / 5))
    let inner = right.inset(by: 1)
    (listFrame, list) = (left, left.inset(by: 1))
    (previewFrame, preview) = (right, inner)
    let below = inner.cut(top: Self.wordRows).1
    drawing = below
    guard let lines = state.selectedFolder?.table?.styledLines(width: inner.width - 2, glyphs: state.glyphs),
      lines.count + Self.fewestDrawingRows <= below.height
    else { return }
    let (area, above) = below.cut(bottom: lines.count)
    table = (area.cut(left: 1).1, lines)
    drawing = above
  }
}

/// The lines of the list: entries, and headings where their shelf or folder changes.
struct GalleryRows {
  /// With the position in `visible` that a line stands for; nil for a heading.
  private(set) var rows: [(position: Int?, line: StyledLine)] = []
  private let cursor: Int?

  init(_ state: GalleryState) {
    let isAnswer = !state.search.isEmpty
    var last: GalleryEntry?
    for (position, index) in state.visible.enumerated() {
      let entry = state.entries[index]
      // Answers stand in the order in which they fit, each with its folder in its name.
      if !isAnswer { rows += Self.headings(from: last, to: entry, state).map { (nil, $0) } }
      var line = StyledLine(isAnswer ? entry.title : entry.name, Style(.plain, bold: position == state.cursor))
      var margin = isAnswer ? "" : "  "
      if case .broken = entry.content {
        line = StyledLine("\(state.glyphs == .unicode ? "✗" : "x") \(entry.name)", Style(.bad))
        margin = ""
      }
      if let standing = entry.standing {
        // In a column of its own: which one comes next is seen at a glance.
        let blanks = String(repeating: " ", count: max(1, 5 - standing.text.count))
        let style = Style(standing == .done ? .good : .accent)
        line.pieces.insert(StyledLine.Piece("\(standing.text)\(blanks)", style), at: 0)
      }
      line.pieces.insert(StyledLine.Piece(margin, .plain), at: 0)
      line.append("  \(entry.summary)", Style(.muted, dim: true))
      rows.append((position, line))
      last = entry
    }
    cursor = rows.firstIndex { $0.position == state.cursor }
  }

  private static func headings(
    from last: GalleryEntry?, to entry: GalleryEntry, _ state: GalleryState
  ) -> [StyledLine] {
    let isNewShelf = last?.shelf != entry.shelf
    var lines: [StyledLine] = []
    if isNewShelf { lines.append(StyledLine(entry.shelf.rawValue, Style(.accent, bold: true))) }
    if isNewShelf || last?.folder != entry.folder, !entry.folder.isEmpty {
      var line = StyledLine(entry.folder, Style(.title, bold: true))
      let folder = state.folders.first { ($0.shelf, $0.name) == (entry.shelf, entry.folder) }
      if let folder { line.append("  \(folder.summary)", Style(.muted)) }
      lines.append(line)
    }
    return lines
  }

  var list: ScrolledList { ScrolledList(rows.map(\.line), cursor: cursor) }

  /// The position in `visible` that lies under a cell.
  func entry(at point: Point, in area: Rect) -> Int? {
    list.line(at: point, in: area).flatMap { rows[$0].position }
  }
}

/// Draws the gallery into a grid of its size. A pure function: the same state gives the same cells.
public func view(_ state: GalleryState, into grid: inout Grid) {
  grid.fill(grid.bounds, with: .blank)
  let layout = GalleryLayout(state)
  let glyphs = state.glyphs
  let isSmall = grid.width < 30
  var title = StyledLine(isSmall ? "headway" : " headway", Style(.title, bold: true))
  let kinds = state.hasLessons ? "lessons and designs" : "designs"
  title.append("  \(state.visible.count) of \(state.entries.count) \(kinds)", Style(.muted))
  if layout.title.height > 0 { grid.write(title, at: Point(x: 0, y: 0), limit: grid.width, glyphs: glyphs) }
  if let frame = layout.listFrame {
    let title = StyledLine(state.hasLessons ? "Lessons and designs" : "Designs", Style(.title, bold: true))
    _ = Frame(title: title, isFocused: true).draw(into: &grid, in: frame, glyphs: glyphs)
  }
  if state.visible.isEmpty {
    let text = state.entries.isEmpty ? "there are no designs here" : "nothing matches \"\(state.search)\""
    let start = Point(x: layout.list.x, y: layout.list.y)
    grid.write(text, at: start, style: Style(.muted), limit: layout.list.width, glyphs: glyphs)
  } else {
    GalleryRows(state).list.draw(into: &grid, in: layout.list, glyphs: glyphs)
  }
  drawPreview(of: state, layout, into: &grid)
  KeyBar(state.hints).draw(into: &grid, in: layout.keyBar, glyphs: glyphs)
  drawNotice(of: state, in: layout.notice, into: &grid)
  if let help = state.help { help.draw(into: &grid, glyphs: glyphs) }
}

private func drawPreview(of state: GalleryState, _ layout: GalleryLayout, into grid: inout Grid) {
  guard let frame = layout.previewFrame, let area = layout.preview else { return }
  let entry = state.selected.map { state.entries[$0] }
  let title = StyledLine(entry?.title ?? "", Style(.title, bold: true))
  _ = Frame(title: title).draw(into: &grid, in: frame, glyphs: state.glyphs)
  guard let entry else { return }
  let isBroken = if case .broken = entry.content { true } else { false }
  let width = area.width - 2
  var lines = wrapped(entry.summary, to: width).prefix(isBroken ? area.height : 3)
    .map { StyledLine($0, isBroken ? Style(.bad) : Style(.plain)) }
  if entry.graph != nil { lines.append(StyledLine(entry.concepts.joined(separator: ", "), Style(.accent))) }
  for (row, line) in lines.prefix(area.height).enumerated() {
    grid.write(line, at: Point(x: area.x + 1, y: area.y + row), limit: width, glyphs: state.glyphs)
  }
  if let (area, lines) = layout.table { ScrolledList(lines).draw(into: &grid, in: area, glyphs: state.glyphs) }
  guard let drawing = state.drawing?.drawing, let space = layout.drawing else { return }
  let canvas = GraphCanvas(drawing: drawing, area: space, pan: Point(x: 0, y: 0))
  drawing.paint(into: &grid, viewport: canvas.viewport, scroll: canvas.scroll, faces: faces(of: drawing, entry.graph))
}

/// What each box is and how its work is controlled: nothing runs here yet.
private func faces(of drawing: Drawing, _ graph: Graph?) -> [Face] {
  drawing.diagram.boxes.map { box in
    guard let graph else { return Face() }
    switch box.id {
    case .node(let node):
      return Face(lines: [graph[node].kind.rawValue] + (graph[node].work == .none ? [] : [graph[node].work.rawValue]))
    case .channel(let channel): return Face(lines: [graph[channel].kind.rawValue])
    }
  }
}

/// The last row: the search while it is typed, else the last message, else the whole summary of the selection.
private func drawNotice(of state: GalleryState, in area: Rect, into grid: inout Grid) {
  guard area.height > 0 else { return }
  let x = area.width > 20 ? 1 : 0
  var line = StyledLine(state.notice, Style(.warning))
  if let prompt = state.prompt {
    line = PromptLine(prompt: prompt, matches: 0, glyphs: state.glyphs).line(limit: area.maxX - x)
  } else if state.isSearching {
    line = StyledLine("/\(state.search)", Style(.plain, bold: true))
    line.append(" ", Style(reversed: true))
  } else if state.notice.isEmpty {
    line = StyledLine(state.selected.map { state.entries[$0].summary } ?? "", Style(.muted))
  }
  grid.write(line, at: Point(x: x, y: area.y), limit: area.maxX - x, glyphs: state.glyphs)
}
