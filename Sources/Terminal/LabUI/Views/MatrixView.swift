import CouplingRuns
import GraphDrawing
import LabGraph
import Screen

/// All outages at once. It shows the page of rows and columns that has the cursor.
struct MatrixView {
  let matrix: OutageMatrix
  let cursor: OutageMatrix.Cursor
  private let glyphs: GlyphSet
  /// A small screen has no headline.
  private let showsSentence: Bool

  init?(_ state: AppState) {
    guard let matrix = state.coupling?.matrix else { return nil }
    self.matrix = matrix
    cursor = state.coupling?.cursor ?? matrix.cursor(near: state.name(of: state.selection))
    glyphs = state.glyphs
    showsSentence = state.size < .narrow
  }

  var headline: StyledLine { StyledLine(matrix.sentence(at: cursor), Style(.title, bold: true)) }

  func draw(into grid: inout Grid, in pane: Rect) {
    let area = pane.cut(left: 1).1
    let isASCII = glyphs == .ascii
    let legend = ([matrix.caption] + matrix.legend(width: area.width, isASCII: isASCII)).map {
      StyledLine($0, Style(.muted))
    }
    let notes = showsSentence ? headline.wrapped(to: area.width, indent: 0, glyphs: glyphs) : legend
    let height = max(1, area.height - 1 - notes.count)
    let first = max(0, min(cursor.row - height / 2, matrix.height - height))
    let rows = first..<min(matrix.height, first + height)
    let page = matrix.pages(width: area.width).first { $0.contains(cursor.column) } ?? 0..<1
    let lines = matrix.lines(rows, page: page, width: area.width, cursor: cursor, isASCII: isASCII).map { pieces in
      StyledLine(pieces: pieces.map { .init($0.text, style(of: $0)) })
    }
    for (line, y) in zip(lines + notes, area.y..<area.maxY) {
      grid.write(line, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
  }

  private func style(of piece: OutageMatrix.Piece) -> Style {
    var style = piece.impact?.style ?? .plain
    style.isReversed = piece.isSelected
    return style
  }
}

extension AppState {
  mutating func moveInMatrix(_ direction: Direction) {
    guard let view = MatrixView(self) else { return }
    var cursor = view.cursor
    switch direction {
    case .up: cursor.row = max(0, cursor.row - 1)
    case .down: cursor.row = min(view.matrix.height - 1, cursor.row + 1)
    case .left: cursor.mark = max(0, cursor.mark - 1)
    case .right: cursor.mark = min(2 * view.matrix.columns - 1, cursor.mark + 1)
    }
    coupling?.cursor = cursor
  }
}
