import GraphDrawing
import LabGraph
import ProgressGraph
public import Screen

/// Where everything is: a list, and beside or below it the selected design where there is room for both.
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
  /// What the preview says above its drawing.
  var words: [StyledLine] = []

  private static let fewestDrawingRows = 12
  init(_ state: GalleryState) {
    var rest = Rect(x: 0, y: 0, width: state.width, height: state.height)
    // What a small screen cannot do without is the list.
    (notice, rest) = rest.cut(bottom: rest.height >= 3 ? 1 : 0)
    (keyBar, rest) = rest.cut(bottom: rest.height >= 3 ? 1 : 0)
    (title, rest) = rest.cut(top: rest.height >= 4 ? 1 : 0)
    list = rest
    let frame: Rect
    if state.isAtDoor {
      let rows = GalleryRows(state, width: rest.width).rows.count + 1
      guard state.selected != nil, state.width >= 60, rest.height - rows >= 4 else { return }
      (list, frame) = rest.cut(top: rows)
    } else {
      guard state.width >= 80, state.height >= 16 else { return }
      // From 120 columns on there is room for the titles of the lessons.
      let hasTitles = state.width >= 120 && state.section == .lessons
      // Examples have long headings and wide maps, so a narrow screen has the preview below them.
      let isStacked = state.width < 120 && state.height >= 24 && state.section == .examples
      let (first, second) =
        isStacked ? rest.cut(top: rest.height / 2) : rest.cut(left: hasTitles ? 68 : max(38, state.width * 2 / 5))
      listFrame = first
      list = first.inset(by: 1)
      frame = second
    }
    let inner = frame.inset(by: 1)
    previewFrame = frame
    preview = inner
    words = Self.words(of: state).flatMap { $0.wrapped(to: inner.width - 2, indent: 0, glyphs: state.glyphs) }
    let below = inner.cut(top: min(inner.height, words.count)).1
    guard below.height >= 3 else { return }
    drawing = below
    guard let lines = state.selectedFolder?.table?.styledLines(width: inner.width - 2, glyphs: state.glyphs),
      lines.count + Self.fewestDrawingRows <= below.height
    else { return }
    let (area, above) = below.cut(bottom: lines.count)
    table = (area.cut(left: 1).1, lines)
    drawing = above
  }

  private static func words(of state: GalleryState) -> [StyledLine] {
    guard let entry = state.selected.map({ state.entries[$0] }) else { return [] }
    let summary = StyledLine(entry.summary, Style(entry.isBroken ? .bad : .plain))
    let concepts = StyledLine(state.isAtDoor ? "" : entry.concepts.joined(separator: ", "), Style(.accent))
    return [summary, concepts].filter { !$0.text.isEmpty }
  }
}

/// Draws the gallery into a grid of its size. A pure function: the same state gives the same cells.
public func view(_ state: GalleryState, into grid: inout Grid) {
  grid.fill(grid.bounds, with: .blank)
  let layout = GalleryLayout(state)
  let glyphs = state.glyphs
  let listName = state.search.isEmpty ? state.section?.shelves[0].rawValue : nil
  let topic = listName ?? "\(state.visible.count) of \(state.entries.count) match"
  var title = StyledLine(grid.width < 30 ? "Headway" : " Headway", Style(.title, bold: true))
  let slogan = grid.width < 48 ? "a lab for system designs" : FrontDoor.slogan
  title.append(": " + (state.isAtDoor || layout.listFrame != nil ? slogan : topic), Style(.title))
  if layout.title.height > 0 { grid.write(title, at: Point(x: 0, y: 0), limit: grid.width, glyphs: glyphs) }
  if let frame = layout.listFrame {
    let title = StyledLine(" \(topic) ", Style(.title, bold: true))
    _ = Frame(title: title, isFocused: true).draw(into: &grid, in: frame, glyphs: glyphs)
  }
  if state.visible.isEmpty, !state.isAtDoor {
    let text = state.entries.isEmpty ? "there are no designs here" : "nothing matches \"\(state.search)\""
    let start = Point(x: layout.list.x, y: layout.list.y)
    grid.write(text, at: start, style: Style(.muted), limit: layout.list.width, glyphs: glyphs)
  } else {
    GalleryRows(state, width: layout.list.width).list.draw(into: &grid, in: layout.list, glyphs: glyphs)
  }
  drawPreview(of: state, layout, into: &grid)
  KeyBar(state.hints).draw(into: &grid, in: layout.keyBar, glyphs: glyphs)
  drawNotice(of: state, layout, into: &grid)
  if let help = state.help { help.draw(into: &grid, glyphs: glyphs) }
}

private func drawPreview(of state: GalleryState, _ layout: GalleryLayout, into grid: inout Grid) {
  guard let frame = layout.previewFrame, let area = layout.preview else { return }
  let entry = state.selected.map { state.entries[$0] }
  let name = [entry?.title, entry?.shortName].compactMap(\.self).first { $0.count + 6 <= frame.width }
  let title = StyledLine(name.map { " \($0) " } ?? "", Style(.title, bold: true))
  _ = Frame(title: title).draw(into: &grid, in: frame, glyphs: state.glyphs)
  guard let entry else { return }
  let width = area.width - 2
  for (row, line) in layout.words.prefix(area.height).enumerated() {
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
    // Small boxes are only as wide as their names.
    guard let graph, drawing.zoom > 1 else { return Face() }
    switch box.id {
    case .node(let node):
      return Face(lines: [graph[node].kind.rawValue] + (graph[node].work == .none ? [] : [graph[node].work.rawValue]))
    case .channel(let channel): return Face(lines: [graph[channel].kind.rawValue])
    }
  }
}

/// The last row: the search while it is typed, else the last message, else a summary that no preview shows.
private func drawNotice(of state: GalleryState, _ layout: GalleryLayout, into grid: inout Grid) {
  let area = layout.notice
  guard area.height > 0 else { return }
  let x = area.width > 20 ? 1 : 0
  var line = StyledLine(state.notice, Style(.warning))
  if let prompt = state.prompt {
    line = PromptLine(prompt: prompt, matches: 0, glyphs: state.glyphs).line(limit: area.maxX - x)
  } else if state.isSearching {
    line = StyledLine("/\(state.search)", Style(.plain, bold: true))
    line.append(" ", Style(reversed: true))
  } else if state.notice.isEmpty, layout.preview == nil, !state.isAtDoor {
    line = StyledLine(state.selected.map { state.entries[$0].summary } ?? "", Style(.muted))
  }
  grid.write(line, at: Point(x: x, y: area.y), limit: area.maxX - x, glyphs: state.glyphs)
}
