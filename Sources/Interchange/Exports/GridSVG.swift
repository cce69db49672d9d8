public import Screen

/// A grid of cells as a picture in vectors, legible on light and on dark pages.
///
/// Lines, corners and arrow heads are drawn and not written: fonts leave gaps between them. Everything else is text,
/// each run of it held to the width of its cells whatever the font.
public struct GridSVG {
  static let cellWidth = 9
  static let cellHeight = 18

  private let grid: Grid
  private let title: String
  private let description: String

  /// - Parameters:
  ///   - title: what a screen reader says of the picture.
  ///   - description: what the picture shows, in words.
  public init(_ grid: Grid, title: String, description: String) {
    self.grid = grid
    self.title = title
    self.description = description
  }

  public var bytes: [UInt8] { bytes(adding: []) }

  func bytes(adding elements: [String]) -> [UInt8] {
    SVGPage(width: grid.width * Self.cellWidth, height: grid.height * Self.cellHeight, title: title)
      .bytes(describedAs: description, grounds() + GridStrokes(grid).elements() + texts() + elements)
  }

  // MARK: Text

  /// Cells of one row that are one text: same style, no line among them, blanks only singly.
  private struct Run {
    var x: Int
    var end: Int
    var text: String.UnicodeScalarView
    var style: Style
  }

  private func runs(inRow y: Int) -> [Run] {
    var runs: [Run] = []
    var open: Run?
    for x in 0..<grid.width {
      let cell = grid[x, y]
      if cell == .continuation {
        open?.end = x + 1
        continue
      }
      let isBlank = cell.glyph == " "
      if !isBlank, GridStrokes.isDrawn(cell.glyph) || open.map({ $0.style != cell.style || $0.end < x - 1 }) ?? false {
        if let run = open { runs.append(run) }
        open = nil
      }
      guard !isBlank, !GridStrokes.isDrawn(cell.glyph) else { continue }
      if open == nil { open = Run(x: x, end: x, text: "".unicodeScalars, style: cell.style) }
      if let end = open?.end, end < x { open?.text.append(" ") }
      open?.text.append(cell.glyph)
      open?.end = x + 1
    }
    return runs + [open].compactMap(\.self)
  }

  private func texts() -> [String] {
    (0..<grid.height).flatMap { y in
      runs(inRow: y).map { run in
        let width = (run.end - run.x) * Self.cellWidth
        let (x, base) = (run.x * Self.cellWidth, y * Self.cellHeight + 13)
        return "<text class=\"\(SVGColours.classes(of: run.style))\" x=\"\(x)\" y=\"\(base)\" textLength=\"\(width)\" "
          + "lengthAdjust=\"spacingAndGlyphs\">\(XML.escaped(String(run.text)))</text>"
      }
    }
  }

  /// Behind what is reversed.
  private func grounds() -> [String] {
    (0..<grid.height).flatMap { y in
      runs(inRow: y).filter(\.style.isReversed).map { run in
        let (x, top) = (run.x * Self.cellWidth, y * Self.cellHeight)
        let width = (run.end - run.x) * Self.cellWidth
        return "<rect class=\"\(SVGColours.name(of: run.style.role))\" x=\"\(x)\" y=\"\(top)\" width=\"\(width)\" "
          + "height=\"\(Self.cellHeight)\"/>"
      }
    }
  }
}

/// What every picture has round its content: a title and words for those who cannot see it, colours, paper.
struct SVGPage {
  private static let margin = 12

  /// Of the content.
  var width: Int
  var height: Int
  var title: String

  func bytes(describedAs description: String, _ elements: [String]) -> [UInt8] {
    let (width, height) = (width + 2 * Self.margin, height + 2 * Self.margin)
    let head = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(width)\" height=\"\(height)\" "
        + "viewBox=\"0 0 \(width) \(height)\" role=\"img\" aria-labelledby=\"title description\">",
      "<title id=\"title\">\(XML.escaped(title))</title>",
      "<desc id=\"description\">\(XML.escaped(description))</desc>",
      "<style>", SVGColours.sheet, "</style>",
      "<rect class=\"paper\" width=\"100%\" height=\"100%\" rx=\"6\"/>",
      "<g transform=\"translate(\(Self.margin) \(Self.margin))\" aria-hidden=\"true\">",
    ]
    return Array(((head + elements).joined(separator: "\n") + "\n</g>\n</svg>\n").utf8)
  }
}

/// Texts of ours within XML.
enum XML {
  /// What XML cannot hold at all becomes the replacement character.
  static func escaped(_ text: String) -> String {
    text.unicodeScalars.map { scalar -> String in
      switch scalar {
      case "&": "&amp;"
      case "<": "&lt;"
      case ">": "&gt;"
      case "\"": "&quot;"
      case "\n", "\t": String(Character(scalar))
      default: isForbidden(scalar) ? "\u{FFFD}" : String(Character(scalar))
      }
    }.joined()
  }

  private static func isForbidden(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0..<0x20, 0x7F...0x9F, 0xFFFE, 0xFFFF: true
    default: false
    }
  }
}
