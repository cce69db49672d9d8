import Screen
import Stepping

/// What a channel holds, with a square for each unfinished record.
struct ChannelText {
  let contents: ChannelContents
  let width: Int
  let glyphs: GlyphSet

  /// More squares than this cannot be counted at a glance.
  private static let mostSquares = 5

  /// A row for each partition, else for each that has records, else all in one row.
  func rows(atMost limit: Int) -> [String] {
    let counts = contents.partitions
    let total = contents.count == 0 ? "empty" : records(contents.count, within: width)
    guard counts.count > 1, contents.count > 0 else { return [total] }
    let listed = counts.indices.filter { counts.count <= limit || counts[$0] > 0 }
    let forms: [[String]] = [
      listed.map { "p\($0) " + records(counts[$0], within: width - "p\($0) ".count) },
      [counts.map { records($0, within: Self.mostSquares) }.joined(separator: "|")],
      [counts.map { String($0) }.joined(separator: "|")],
    ]
    return forms.first { $0.count <= limit && $0.allSatisfy { $0.count <= width } } ?? [total]
  }

  private func records(_ count: Int, within room: Int) -> String {
    guard count > 0 else { return glyphs.pick("·", ".") }
    let number = count <= min(room, Self.mostSquares) ? "" : " \(count)"
    return String(repeating: glyphs.stored, count: max(1, min(count, room - number.count, Self.mostSquares))) + number
  }
}
