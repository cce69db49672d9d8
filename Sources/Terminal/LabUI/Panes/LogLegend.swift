import LogPictures
import LogStories
import Screen
import Stepping

/// Spells out the abbreviations that a log's picture uses.
struct LogLegend {
  let log: LogStatus
  let glyphs: GlyphSet

  private static let facts: [(short: String, long: String)] = [
    ("ISR", "in-sync replicas"), ("LAC", "last add confirmed"),
  ]

  /// The help lists them too: on a map, the same squares mean something else.
  static func entryMarks(_ glyphs: GlyphSet) -> [(short: String, long: String)] {
    [(glyphs.pick("■", "#"), "committed"), (glyphs.pick("□", "o"), "not committed"), ("~", "not synced")]
  }

  /// Explains what is visible: the table of entries, the boxes above the lanes, or both.
  func lines(width: Int, hasTable: Bool, hasBoxes: Bool) -> [StyledLine] {
    let picture = log.picture
    let facts = hasTable ? picture.facts + picture.rows.flatMap(\.facts) : []
    let words = ((hasTable ? picture.rows.map(\.role) : []) + facts).flatMap { $0.split(separator: " ") }
    var entries = Self.facts.filter { words.contains($0.short[...]) }
    if let term = words.first(where: { $0.hasPrefix("t") && Int($0.dropFirst()) != nil }) {
      entries.append((String(term), "term"))
    }
    if hasBoxes {
      entries += Self.entryMarks(glyphs)
      if log.ordersPointers { entries.append((glyphs.pick("↗", "^"), "pointer")) }
      entries += [(MessageLabel.Plane.data, "data"), (.control, "control")].map { (String($0.stroke(glyphs)), $1) }
    }
    var lines: [StyledLine] = []
    for (short, long) in entries {
      let used = lines.last.map { TextWidth.of($0.text, glyphs: glyphs) } ?? width
      if used + short.count + long.count + 3 > width { lines.append(StyledLine()) }
      lines[lines.count - 1].append(short, Style(.accent))
      lines[lines.count - 1].append(" \(long)  ", Style(.muted))
    }
    return lines
  }
}

extension AppState {
  /// The marks that the help explains while the main pane shows replicas; nil in the other views.
  var logMarkLegend: [Menu.Item]? {
    guard view == .replicas else { return nil }
    let others: [(short: String, long: String)] = [
      (glyphs.pick("✗", "x"), "lost"), (glyphs.pick("★", "*"), "orders entries"), ("/", "cut off"),
      (String(MessageLabel.Plane.data.stroke(glyphs)), "data"),
      (String(MessageLabel.Plane.control.stroke(glyphs)), "control"), ("f", "fault"), ("h", "fault healed"),
    ]
    return (LogLegend.entryMarks(glyphs) + others).map { mark, meaning in
      .heading(TextWidth.padded(mark, to: 5, glyphs: glyphs) + meaning, Style(.accent))
    }
  }
}
