import LogPictures

/// Pictures of one log as lines: replicas below each other, positions in columns that stay where they are from the
/// first picture to the last.
///
/// Cells are written as `LogPicture.Cell.notation` says.
struct BenchPictureText {
  private let nameWidth: Int
  private let roleWidth: Int
  private let cellWidth: Int
  /// Columns for cells.
  private let columns: Int
  /// The lowest place that any row begins at.
  private let base: UInt64
  /// Whether positions are pairs of a segment and a place in it, which people count from 0.
  private let isSegmented: Bool

  static let legend = [
    "a/1 payload and epoch; columns are positions",
    LogTable.legend,
    "·/1 an entry that no client appended, such as a no-op",
  ]
  private static let indent = 6

  /// - Parameter pictures: all that will be shown.
  init(_ pictures: [LogPicture]) {
    let rows = pictures.flatMap(\.rows)
    let filled = rows.filter { !$0.cells.isEmpty }
    let base = filled.map(\.places.lowerBound).min() ?? 1
    self.base = base
    nameWidth = widest(rows.map(\.name))
    roleWidth = widest(rows.map(\.role))
    cellWidth = widest(filled.flatMap(\.cells).map(\.notation))
    columns = filled.map { Int($0.places.upperBound - base) }.max() ?? 0
    isSegmented = pictures.contains(where: \.isSegmented)
  }

  // MARK: Writing

  func write(_ picture: LogPicture, to text: inout StyledText) {
    writeHeader(to: &text)
    for row in picture.rows { write(row, to: &text) }
    write(picture.facts, to: &text)
  }

  /// Only the rows and facts that are not as they were.
  func write(_ picture: LogPicture, after before: LogPicture, to text: inout StyledText) {
    for row in picture.rows where !before.rows.contains(row) { write(row, to: &text) }
    for row in before.rows where !picture.rows.contains(where: { $0.name == row.name }) {
      text.add(row.name, indent: Self.indent + 2, padded: nameWidth + 2)
      text.line("is gone", .muted)
    }
    if picture.facts != before.facts { write(picture.facts, to: &text) }
  }

  private func writeHeader(to text: inout StyledText) {
    guard columns > 0 else { return }
    text.blanks(Self.indent + nameWidth + roleWidth + 6)
    for column in 0..<columns {
      let place = base + UInt64(column)
      text.add(" \(isSegmented ? place - 1 : place)", padded: cellWidth + 1, .muted)
    }
    text.line()
  }

  private func write(_ row: LogPicture.Row, to text: inout StyledText) {
    text.blanks(Self.indent)
    if !row.isUp {
      text.add(.struck, .bad)
    } else {
      text.add(row.isPaused ? "=" : " ", .warning)
    }
    text.add(row.name, indent: 1, padded: nameWidth + 2, row.isUp ? .strong : .muted)
    text.add(benchWords(row.role, text.style), padded: roleWidth + 2, row.isUp ? .plain : .muted)
    let skipped = row.cells.isEmpty ? 0 : Int(row.places.lowerBound - base)
    text.blanks(skipped * (cellWidth + 1))
    for cell in row.cells {
      text.add(benchWords(cell.notation, text.style), padded: cellWidth + 1, Self.ink(of: cell))
    }
    if !row.facts.isEmpty {
      text.blanks((columns - skipped - row.cells.count) * (cellWidth + 1) + 1)
      text.add(benchWords(row.facts.joined(separator: ", "), text.style))
    }
    text.line()
  }

  private func write(_ facts: [String], to text: inout StyledText) {
    guard !facts.isEmpty else { return }
    text.line(benchWords(facts.joined(separator: ", "), text.style), indent: Self.indent + 2, .accent)
  }

  private static func ink(of cell: LogPicture.Cell) -> Ink {
    switch cell.state {
    case .committed: .good
    case .stored: cell.isDurable ? .plain : .warning
    case .garbage, .hole: .muted
    }
  }
}

/// A protocol's words in the style's characters.
package func benchWords(_ words: String, _ style: TextStyle) -> String {
  // Saved runs match on the old spelling, so only the text for people changes it.
  let words = words.replacing("time-out", with: "timeout")
  guard style.glyphs == .ascii else { return words }
  return words.map { character in
    switch character {
    case "·": "."
    case "→": "->"
    case "–", "—": "-"
    case "…": "..."
    default: String(character)
    }
  }.joined()
}
