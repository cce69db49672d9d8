import CouplingRuns
import Remedies
import Reporting
import Screen
import Text

/// A decision card over the screen, with a cursor on one cell.
struct CardPane: Sendable {
  let words: CardTable
  private let table: FactTable
  private let remark: String
  var cursor: FactTable.Position

  private static let widest = 150

  init(_ card: DecisionCard) {
    words = CardTable(card)
    table = words.table
    remark = words.remark
    cursor = FactTable.Position(
      row: CardTable.Question.allCases.firstIndex(of: .answer) ?? 0, column: card.connection.kind == .call ? 1 : 0)
  }

  mutating func move(rows: Int = 0, columns: Int = 0) {
    cursor.row = min(max(0, cursor.row + rows), table.rows.count - 1)
    cursor.column = min(max(0, cursor.column + columns), table.headings.count - 1)
  }

  func draw(into grid: inout Grid, glyphs: GlyphSet) {
    let layout = layout(in: grid.bounds, glyphs: glyphs)
    grid.fill(layout.box, with: .blank)
    let title = StyledLine(" \(words.title) ", Style(.title, bold: true))
    let inner = Frame(title: title, isFocused: true).draw(into: &grid, in: layout.box, glyphs: glyphs)
    for (line, y) in zip(layout.lines, inner.y..<inner.maxY) {
      grid.write(
        StyledLine(line, cursor: cursor), at: Point(x: inner.x + 1, y: y), limit: inner.width - 2, glyphs: glyphs)
    }
    guard !inner.isEmpty else { return }
    if layout.hasMoreAbove { grid[inner.maxX, inner.y] = Cell(glyphs.upArrow, Style(.accent, bold: true)) }
    if layout.lines.count > inner.height {
      grid[inner.maxX, inner.maxY - 1] = Cell(glyphs.downArrow, Style(.accent, bold: true))
    }
  }

  func cell(at point: Point, in screen: Rect, glyphs: GlyphSet) -> FactTable.Position? {
    let layout = layout(in: screen, glyphs: glyphs)
    let inner = layout.box.inset(by: 1)
    guard inner.contains(point) else { return nil }
    var end = inner.x + 1
    return layout.lines.dropFirst(point.y - inner.y).first?.first { span in
      end += TextWidth.of(span.text, glyphs: glyphs)
      return point.x < end
    }?.position
  }

  /// The headings stay, and rows scroll out until that of the cursor fits. A narrow screen has fewer columns.
  private func layout(in screen: Rect, glyphs: GlyphSet) -> (box: Rect, lines: [[FactTable.Span]], hasMoreAbove: Bool) {
    let space = screen.cut(bottom: 2).1
    let width = min(space.width, Self.widest)
    let band = table.bands(width: width - 4).first { $0.contains(cursor.column) } ?? table.headings.indices
    let blocks = table.blocks(of: band, width: width - 4, glyphs: glyphs.ofText)
    var rows = Array(blocks.dropFirst())
    // The first row is that of the edits.
    if !remark.isEmpty { rows[0] += wrapped(remark, to: width - 4).map { [FactTable.Span(text: $0, ink: .plain)] } }
    let room = space.height - 2 - blocks[0].count
    let first = (0...cursor.row).first { rows[$0...cursor.row].joined().count <= room } ?? cursor.row
    let isRoomy = rows.joined().count + rows.count <= room
    let lines = Array(([blocks[0]] + rows[first...]).joined(separator: isRoomy ? [[]] : []))
    let height = first > 0 ? space.height : min(space.height, lines.count + 2)
    return (Rect(x: (space.width - width) / 2, y: space.maxY - height, width: width, height: height), lines, first > 0)
  }
}
