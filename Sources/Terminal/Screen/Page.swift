/// A text to be read: its lines stay as they were written where there is room, else each paragraph is broken anew.
public struct Page: Sendable {
  /// Lines that may be joined.
  private var paragraphs: [[StyledLine]] = []

  public init() {}

  public var isEmpty: Bool { paragraphs.isEmpty }

  /// The widest line as it was written.
  func width(glyphs: GlyphSet) -> Int {
    paragraphs.joined().map { TextWidth.of($0.text, glyphs: glyphs) }.max() ?? 0
  }

  /// Adds lines behind an empty one. What is indented, or begins with a dash, is a paragraph of its own.
  public mutating func add(_ lines: [StyledLine]) {
    if !paragraphs.isEmpty, !lines.isEmpty { paragraphs.append([StyledLine()]) }
    for (position, line) in lines.enumerated() {
      let isAlone = line.text.isEmpty || line.text.hasPrefix(" ") || line.text.hasPrefix("- ")
      if position > 0, !isAlone, paragraphs.last?.last?.text.isEmpty == false {
        paragraphs[paragraphs.count - 1].append(line)
      } else {
        paragraphs.append([line])
      }
    }
  }

  /// Adds lines with columns in them, which are never joined.
  public mutating func add(rows: [StyledLine]) { paragraphs += rows.map { [$0] } }

  public func rows(in width: Int, glyphs: GlyphSet) -> [StyledLine] {
    paragraphs.flatMap { lines in
      if lines.allSatisfy({ TextWidth.of($0.text, glyphs: glyphs) <= width }) { return lines }
      let blank = StyledLine.Piece(" ", .plain)
      let joined = StyledLine(pieces: Array(lines.map(\.pieces).joined(separator: [blank])))
      let indent = joined.text.prefix { $0 == " " }.count + (joined.text.hasPrefix("- ") ? 2 : 0)
      return joined.wrapped(to: width, indent: indent, glyphs: glyphs)
    }
  }
}
