import Documents
import GraphFile
import Results

/// The text of a file as the editor has it, or as it is on the disk.
///
/// It converts between the protocol's positions and Headway's, whose lines and columns count from 1 and whose columns
/// count graphemes. CR, LF and CRLF each end a line.
package struct TextDocument: Equatable, Sendable {
  package let uri: String
  /// Nil for a file that is not open.
  package let version: Int?
  /// Without a byte order mark, which an editor does not count.
  package let bytes: [UInt8]

  package init(uri: String, version: Int? = nil, bytes: [UInt8]) {
    (self.uri, self.version) = (uri, version)
    self.bytes = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(bytes.dropFirst(3)) : bytes
  }

  /// Cost: a pass over the text.
  var lines: SourceText { SourceText(file: uri, bytes: Array(String(decoding: bytes, as: UTF8.self).utf8)) }
}

/// A place between two characters. Both numbers count from 0, and `character` counts UTF-16 code units.
package struct Position: Hashable, Sendable {
  let line: Int
  let character: Int

  var json: YamlValue { ["line": .literal(line), "character": .literal(character)] }
}

/// The text between two positions.
package struct TextRange: Hashable, Sendable {
  let start: Position
  let end: Position

  var json: YamlValue { ["start": start.json, "end": end.json] }

  func sharesLine(with other: TextRange) -> Bool { start.line <= other.end.line && other.start.line <= end.line }
}

extension Position {
  init(_ item: Item) throws(JSONError) {
    self.init(line: max(0, try item.integer(at: "line")), character: max(0, try item.integer(at: "character")))
  }
}

extension TextRange {
  init(_ item: Item) throws(JSONError) {
    self.init(start: try Position(item.value(at: "start")), end: try Position(item.value(at: "end")))
  }
}

extension SourceText {
  func range(of span: SourceSpan) -> TextRange {
    TextRange(
      start: position(line: span.line, column: span.column), end: position(line: span.endLine, column: span.endColumn))
  }

  /// The place of the scalar at a position, as the YAML parser counts; the end of the line for one beyond it.
  func place(at position: Position) -> Place {
    var units = 0
    let before = line(position.line + 1).unicodeScalars.prefix { scalar in
      units += UTF16.width(scalar)
      return units <= position.character
    }
    return Place(line: UInt32(clamping: position.line + 1), column: UInt32(clamping: before.count + 1))
  }

  private func position(line number: Int, column: Int) -> Position {
    Position(line: max(0, number - 1), character: line(number).prefix(max(0, column - 1)).utf16.count)
  }
}
