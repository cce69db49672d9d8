import Reporting
import Screen

extension FactTable {
  func styledLines(width: Int, glyphs: GlyphSet) -> [StyledLine] {
    lines(width: width, glyphs: glyphs.ofText).map { StyledLine($0) }
  }
}

extension GlyphSet {
  var ofText: TextStyle.Glyphs { self == .unicode ? .unicode : .ascii }
}

extension StyledLine {
  init(_ spans: [FactTable.Span], cursor: FactTable.Position? = nil) {
    self.init(
      pieces: spans.map { Piece($0.text, cursor != nil && $0.position == cursor ? Style(reversed: true) : $0.style) })
  }
}

extension FactTable.Span {
  fileprivate var style: Style {
    switch ink {
    case .plain: .plain
    case .strong: Style(.title, bold: true)
    case .muted: Style(.muted)
    case .good: Style(.good)
    case .bad: Style(.bad)
    case .warning: Style(.warning)
    case .accent: Style(.accent)
    }
  }
}
