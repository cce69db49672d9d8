import Text

/// Questions in rows, and a column of answers for each choice. Reports, the lab and the gallery share its layout.
package struct FactTable: Equatable, Sendable {
  package struct Cell: Equatable, Sendable {
    package let text: String
    package let ink: Ink

    package init(_ text: String, _ ink: Ink = .plain) {
      self.text = text
      self.ink = ink
    }
  }

  package struct Row: Equatable, Sendable {
    package let label: String
    /// One for each column.
    package let cells: [Cell]

    package init(_ label: String, _ cells: [Cell]) {
      self.label = label
      self.cells = cells
    }
  }

  package struct Position: Equatable, Sendable {
    package var row: Int
    package var column: Int

    package init(row: Int, column: Int) {
      self.row = row
      self.column = column
    }
  }

  /// One line of a cell, a label or a heading, padded to the width of its column.
  package struct Span {
    package let text: String
    package let ink: Ink
    /// Nil for a label or a heading.
    package let position: Position?

    package init(text: String, ink: Ink, position: Position? = nil) {
      self.text = text
      self.ink = ink
      self.position = position
    }
  }

  package let headings: [String]
  package let rows: [Row]

  private static let gap = 2
  private static let narrowestColumn = 14
  private static let narrowestLabel = 12

  package init(headings: [String], rows: [Row]) {
    self.headings = headings
    self.rows = rows
  }

  func keeping(columns: [Int]) -> FactTable {
    FactTable(
      headings: columns.map { headings[$0] }, rows: rows.map { row in Row(row.label, columns.map { row.cells[$0] }) })
  }

  /// The columns in groups that fit side by side.
  package func bands(width: Int) -> [Range<Int>] {
    let most = max(1, (width - Self.narrowestLabel) / (Self.narrowestColumn + Self.gap))
    let count = (headings.count + most - 1) / most
    return (0..<count).map { $0 * headings.count / count..<($0 + 1) * headings.count / count }
  }

  /// The lines of the headings, and then those of each row.
  package func blocks(of band: Range<Int>, width: Int, glyphs: TextStyle.Glyphs) -> [[[Span]]] {
    let all = [Row("", headings.map { Cell($0, .strong) })] + rows
    let texts = all.map { row in ([row.label] + row.cells[band].map(\.text)).map { printable($0, glyphs) } }
    let widths = Self.widths(of: texts, within: width - band.count * Self.gap)
    return all.indices.map { row in
      let lines = zip(texts[row], widths).map(Self.lines)
      return (0..<(lines.map(\.count).max() ?? 0)).map { line in
        lines.indices.map { place in
          let text = line < lines[place].count ? lines[place][line] : ""
          let padding = max(0, widths[place] - displayWidth(text)) + (place < band.count ? Self.gap : 0)
          let column = band.lowerBound + place - 1
          return Span(
            text: text + String(repeating: " ", count: padding), ink: place == 0 ? .accent : all[row].cells[column].ink,
            position: place == 0 || row == 0 ? nil : Position(row: row - 1, column: column))
        }
      }
    }
  }

  /// All bands, one below the other.
  package func lines(width: Int, glyphs: TextStyle.Glyphs) -> [[Span]] {
    Array(bands(width: width).map { blocks(of: $0, width: width, glyphs: glyphs).joined() }.joined(separator: [[]]))
  }

  func write(to text: inout StyledText) {
    for line in lines(width: text.style.width, glyphs: text.style.glyphs) {
      for span in line { text.add(span.text, span.text.allSatisfy(\.isWhitespace) ? .plain : span.ink) }
      text.line()
    }
  }

  var markdownLines: [String] {
    [markdownRow([""] + headings.map(markdown)), "|---|" + headings.map { _ in "---|" }.joined()]
      + rows.map { markdownRow(([$0.label] + $0.cells.map(\.text)).map(markdown)) }
  }

  /// The labels get less than an equal share. The columns share the rest; one that needs less leaves it to the others.
  private static func widths(of texts: [[String]], within total: Int) -> [Int] {
    var widths = texts[0].indices.map { column in widest(texts.map { $0[column] }) }
    widths[0] = min(widths[0], max(narrowestLabel, total / (widths.count + 1)))
    var left = total - widths[0]
    for (done, column) in widths.indices.dropFirst().sorted(by: { widths[$0] < widths[$1] }).enumerated() {
      widths[column] = min(widths[column], left / (widths.count - 1 - done))
      left -= widths[column]
    }
    return widths
  }

  /// A name that is wider than its column breaks after a hyphen or a slash, if it has one.
  private static func lines(of text: String, width: Int) -> [String] {
    let words = text.split(separator: " ").map { word in
      guard displayWidth(word) > width, let end = word.prefix(max(0, width)).lastIndex(where: "-/_".contains) else {
        return String(word)
      }
      return "\(word[...end]) \(word[end...].dropFirst())"
    }
    return wrapped(words.joined(separator: " "), to: width)
  }
}
