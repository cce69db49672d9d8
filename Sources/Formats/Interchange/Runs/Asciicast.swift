import Documents
import Reporting
public import Screen

/// Records terminal frames in asciinema's format (asciicast, version 2). Each event holds only the changed cells.
public struct Asciicast {
  private let palette: Palette
  private var text: String
  private var shown: Grid?
  private var last = 0

  /// How long the last frame stays, for players that loop.
  private static let closingMilliseconds = 2_000

  public init(width: Int, height: Int, title: String, palette: Palette) {
    self.palette = palette
    text = #"{"version": 2, "width": \#(width), "height": \#(height), "title": \#(quotedJSON(title)), "#
    text += #""env": {"TERM": "xterm-256color"}}"# + "\n"
  }

  public mutating func add(_ frame: Grid, atMilliseconds time: Int) {
    var output = shown == nil ? "\u{1B}[?25l\u{1B}[2J" : ""
    var style: Style?
    for y in 0..<frame.height {
      var cursor: Int?
      for x in 0..<frame.width where frame[x, y] != shown?[x, y] && frame[x, y] != .continuation {
        let cell = frame[x, y]
        if cursor != x { output += "\u{1B}[\(y + 1);\(x + 1)H" }
        if style != cell.style { output += rendition(of: cell.style) }
        output.unicodeScalars.append(cell.glyph)
        (cursor, style) = (x + TextWidth.of(cell.glyph), cell.style)
      }
    }
    (shown, last) = (frame, time)
    if !output.isEmpty { text += event(output, at: time) }
  }

  public var bytes: [UInt8] {
    let ending = "\u{1B}[0m\u{1B}[\(shown?.height ?? 1);1H\u{1B}[?25h"
    return Array((text + event(ending, at: last + Self.closingMilliseconds)).utf8)
  }

  private func event(_ output: String, at milliseconds: Int) -> String {
    "[\(Double(milliseconds) / 1_000), \"o\", \(quotedJSON(output))]\n"
  }

  private func rendition(of style: Style) -> String {
    let flags = [
      (style.isBold, ";1"), (style.isDim && palette.dims, ";2"), (style.isUnderlined, ";4"), (style.isReversed, ";7"),
    ]
    let ink = palette[style.role]
    let colours = (ink.foreground.map { ";38;5;\($0)" } ?? "") + (ink.background.map { ";48;5;\($0)" } ?? "")
    return "\u{1B}[0\(flags.filter(\.0).map(\.1).joined())\(colours)m"
  }
}
