import LogPictures
import Screen
import Stepping

/// Spells out the abbreviations that a log's picture uses.
struct LogLegend {
  let log: LogStatus
  let glyphs: GlyphSet

  private static let facts: [(short: String, long: String)] = [
    ("isr", "in-sync replicas"), ("elr", "eligible leader replicas"), ("LEO", "log end offset"),
    ("hw", "high watermark"), ("lac", "last add confirmed"), ("lap", "last add pushed"),
  ]
  /// Letters that are followed by a number.
  private static let counters: [(short: String, long: String)] = [
    ("t", "term"), ("e", "leader epoch"), ("b", "broker epoch"), ("p", "partition epoch"), ("L", "ledger"),
  ]

  /// Explains what is visible: the table of entries, the boxes above the lanes, or both.
  func lines(width: Int, hasTable: Bool, hasBoxes: Bool) -> [StyledLine] {
    let picture = log.picture
    let facts = hasTable ? picture.facts + picture.rows.flatMap(\.facts) : []
    let words = (picture.rows.map(\.role) + facts).flatMap { $0.split(separator: " ") }
    var entries = Self.facts.filter { words.contains($0.short[...]) }
    entries += Self.counters.compactMap { counter in
      let word = words.first { $0.hasPrefix(counter.short) && Int($0.dropFirst()) != nil }
      // Other protocols number their machines with the same letters.
      let isKnown = counter.short == "t" || log.runs == (counter.short == "L" ? "bookkeeper" : "kafka")
      return isKnown ? word.map { (String($0), counter.long) } : nil
    }
    if hasBoxes {
      entries += [(glyphs.pick("■", "#"), "committed"), (glyphs.pick("□", "o"), "stored"), ("~", "not synced")]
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
