import CouplingRuns
import GraphDrawing
import LabGraph
import ProgressGraph
import Screen
import Text

/// All outages at once, as a ranked list or as the full matrix. It shows the page that has the cursor.
struct MatrixView {
  let matrix: OutageMatrix
  let cursor: OutageMatrix.Cursor
  /// Nil while the full matrix is shown.
  private let list: (ranking: OutageRanking, selected: Int)?
  private let glyphs: GlyphSet
  /// A small screen has no headline.
  private let showsSentence: Bool

  init?(_ state: AppState) {
    guard let matrix = state.coupling?.matrix else { return nil }
    self.matrix = matrix
    let moved = state.coupling?.cursor
    let near = moved ?? matrix.cursor(near: state.name(of: state.selection))
    if state.coupling?.showsFullMatrix == false, let ranking = state.coupling?.ranking, !ranking.entries.isEmpty {
      let isChosen = moved != nil || state.graph.canBeDown(state.selection)
      let selected = ranking.entries.firstIndex { isChosen && $0.cells[0].row == near.row } ?? 0
      let cells = ranking.entries[selected].cells
      cursor = cells.first { $0.column == moved?.column } ?? cells[0]
      list = (ranking, selected)
    } else {
      cursor = near
      list = nil
    }
    glyphs = state.glyphs
    showsSentence = state.size < .narrow
  }

  var headline: StyledLine { StyledLine(matrix.sentence(at: cursor), Style(.title, bold: true)) }

  func draw(into grid: inout Grid, in pane: Rect) {
    let area = pane.cut(left: 1).1
    let lines = list.map { listLines($0.ranking, selected: $0.selected, in: area) } ?? matrixLines(in: area)
    for (line, y) in zip(lines, area.y..<area.maxY) {
      grid.write(line, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
  }

  /// In the list, up and down select an outage, and left and right one of the nodes that suffer from it.
  func cursor(moved direction: Direction) -> OutageMatrix.Cursor {
    let isVertical = direction == .up || direction == .down
    func step(_ index: Int, of count: Int) -> Int {
      max(0, min(count - 1, index + (direction == .up || direction == .left ? -1 : 1)))
    }
    if let (ranking, selected) = list {
      if isVertical { return ranking.entries[step(selected, of: ranking.entries.count)].cells[0] }
      let cells = ranking.entries[selected].cells
      return cells[step(cells.firstIndex(of: cursor) ?? 0, of: cells.count)]
    }
    var moved = cursor
    if isVertical {
      moved.row = step(cursor.row, of: matrix.height)
    } else {
      moved.mark = step(cursor.mark, of: 2 * matrix.columns)
    }
    return moved
  }

  private func listLines(_ ranking: OutageRanking, selected: Int, in area: Rect) -> [StyledLine] {
    let entries = ranking.entries
    let help = "Left and right name each node that suffers."
    let notes = (showsSentence ? headline : StyledLine(help, Style(.muted)))
      .wrapped(to: area.width, indent: 0, glyphs: glyphs)
    let width = min(max(8, area.width / 3), entries.map { displayWidth($0.name) }.max() ?? 0)
    let rows = window(around: selected, of: entries.count, height: area.height - 1 - notes.count).map { index in
      let entry = entries[index]
      let name = clipped(entry.name, to: width)
      var style = Style.plain
      style.isReversed = index == selected
      var line = StyledLine(entry.impact.glyph(isASCII: glyphs == .ascii) + " ", entry.impact.style)
      line.append(name, style)
      line.append(String(repeating: " ", count: max(0, width - displayWidth(name)) + 2) + entry.words)
      return line
    }
    return [StyledLine(ranking.caption, Style(.muted))] + rows + notes
  }

  private func window(around row: Int, of count: Int, height: Int) -> Range<Int> {
    let height = max(1, height)
    let first = max(0, min(row - height / 2, count - height))
    return first..<min(count, first + height)
  }

  private func matrixLines(in area: Rect) -> [StyledLine] {
    let isASCII = glyphs == .ascii
    let legend = ([matrix.caption] + matrix.legend(width: area.width, isASCII: isASCII)).map {
      StyledLine($0, Style(.muted))
    }
    let notes = showsSentence ? headline.wrapped(to: area.width, indent: 0, glyphs: glyphs) : legend
    let rows = window(around: cursor.row, of: matrix.height, height: area.height - 1 - notes.count)
    let page = matrix.pages(width: area.width).first { $0.contains(cursor.column) } ?? 0..<1
    let lines = matrix.lines(rows, page: page, width: area.width, cursor: cursor, isASCII: isASCII).map { pieces in
      StyledLine(pieces: pieces.map { .init($0.text, style(of: $0)) })
    }
    return lines + notes
  }

  private func style(of piece: OutageMatrix.Piece) -> Style {
    var style = piece.impact?.style ?? .plain
    style.isReversed = piece.isSelected
    return style
  }
}
