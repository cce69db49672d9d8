import Text

/// How text may look where it goes: the caller knows the terminal, this layer does not.
public struct TextStyle: Equatable, Sendable {
  public enum Glyphs: Sendable {
    case unicode
    /// For a locale without UTF-8: nothing but ASCII is printed.
    case ascii
  }
  public var isColoured: Bool
  public var glyphs: Glyphs
  /// Columns to wrap at, at least 40.
  public var width: Int

  public init(isColoured: Bool, glyphs: Glyphs, width: Int) {
    self.isColoured = isColoured
    self.glyphs = glyphs
    self.width = max(40, width)
  }

  /// For files and pipes. The width is fixed, so that equal commands give equal bytes.
  public static let plain = TextStyle(isColoured: false, glyphs: .unicode, width: 100)
}

/// What a stretch of text stands for; colour is never its only signal.
///
/// The raw value is the parameter list of the terminal's SGR sequence.
package enum Ink: String, Sendable {
  case plain = ""
  case strong = "1"
  case muted = "2"
  case good = "32"
  case bad = "1;31"
  case warning = "33"
  case accent = "36"
}

/// Signs that have an ASCII form.
package enum Sign {
  case because, struck, healed, happened, wrong, failed, ticked, gap, separator

  package func text(_ glyphs: TextStyle.Glyphs) -> String {
    let isASCII = glyphs == .ascii
    switch self {
    case .because: return isASCII ? "<-" : "←"
    case .struck: return isASCII ? "X" : "✗"
    case .healed: return isASCII ? "^" : "↑"
    case .happened: return isASCII ? "*" : "●"
    case .wrong: return "!"
    case .failed: return isASCII ? "-" : "–"
    case .ticked: return isASCII ? "." : "·"
    case .gap: return isASCII ? ":" : "⋮"
    case .separator: return isASCII ? "-" : "·"
    }
  }
}

/// Text that grows stretch by stretch, in one style. Whatever could act on a terminal is made harmless on the way in.
package struct StyledText {
  package let style: TextStyle
  package private(set) var text = ""

  package init(style: TextStyle) { self.style = style }

  package var bytes: [UInt8] { Array(text.utf8) }

  package mutating func add(_ stretch: String, indent: Int = 0, _ ink: Ink = .plain) {
    blanks(indent)
    let safe = printable(stretch, style.glyphs)
    if style.isColoured, ink != .plain, !safe.isEmpty {
      text += "\u{1B}[\(ink.rawValue)m\(safe)\u{1B}[0m"
    } else {
      text += safe
    }
  }

  package mutating func add(_ sign: Sign, indent: Int = 0, _ ink: Ink = .plain) {
    add(sign.text(style.glyphs), indent: indent, ink)
  }

  /// Adds the stretch and blanks up to this many columns.
  package mutating func add(_ stretch: String, indent: Int = 0, padded width: Int, _ ink: Ink = .plain) {
    add(stretch, indent: indent, ink)
    blanks(width - displayWidth(printable(stretch, style.glyphs)))
  }

  package mutating func add(_ stretch: String, rightAligned width: Int, _ ink: Ink = .plain) {
    blanks(width - displayWidth(printable(stretch, style.glyphs)))
    add(stretch, ink)
  }

  package mutating func blanks(_ count: Int) { text += String(repeating: " ", count: max(0, count)) }

  /// Ends the line; blanks at its end, which columns leave behind, go.
  package mutating func line(_ stretch: String = "", indent: Int = 0, _ ink: Ink = .plain) {
    add(stretch, indent: indent, ink)
    while text.utf8.last == UInt8(ascii: " ") { text.removeLast() }
    text += "\n"
  }

  /// A line of a table, with each cell padded to the width of its column.
  package mutating func line(cells: [String], padded widths: [Int], _ ink: Ink = .plain) {
    for (cell, width) in zip(cells, widths) { add(cell, padded: width, ink) }
    line()
  }

  /// A paragraph, wrapped; its later lines start at `indent` too.
  package mutating func paragraph(_ words: String, indent: Int = 0, _ ink: Ink = .plain) {
    blanks(indent)
    hanging(words, indent: indent, ink)
  }

  /// Wrapped text that starts on the current line; its later lines start at `indent`.
  package mutating func hanging(_ words: String, indent: Int, _ ink: Ink = .plain) {
    for (position, row) in wrapped(printable(words, style.glyphs), to: style.width - indent).enumerated() {
      line(row, indent: position > 0 ? indent : 0, ink)
    }
  }

  /// A title line: `checkout · scenario calm · seed 1`.
  package mutating func title(_ name: String, _ details: [String]) {
    add(name, .strong)
    for detail in details {
      add(" ")
      add(.separator, .muted)
      add(" \(detail)")
    }
    line()
  }
}

/// The display width of the widest text; 0 if there is none.
package func widest(_ texts: some Sequence<String>) -> Int { texts.map { displayWidth($0) }.max() ?? 0 }
