import Documents

/// A fault whose names lack the quotes that YAML needs, as in `{crash: pay[eu], after: charge, then book}`. Releases
/// before 0.5.0 stored such texts, and people type them.
enum UnquotedFault {
  /// The texts with quotes that it may stand for. There are several if a side of a partition has a comma.
  static func readings(of text: String) -> [String] {
    guard text.hasPrefix("{"), text.hasSuffix("}"), let colon = text.firstRange(of: ": ") else { return [] }
    let kind = String(text[..<colon.lowerBound].dropFirst())
    guard let keys = StepTables.faults.table(kind)?.keys.map(\.name) else { return [] }
    var entries: [(key: String, parts: [Substring])] = [(kind, [])]
    for part in text[colon.upperBound...].dropLast().split(separator: ", ", omittingEmptySubsequences: false) {
      if let key = keys.first(where: { part.hasPrefix($0 + ": ") }) {
        entries.append((key, [part.dropFirst(key.count + 2)]))
      } else {
        entries[entries.count - 1].parts.append(part)
      }
    }
    let rest = entries.dropFirst().map { YamlValue.Entry(key: $0.key, value: .word($0.parts.joined(separator: ", "))) }
    return targets(entries[0].parts).map { YamlValue.map([.init(key: kind, value: $0)] + rest).text(isJSON: false) }
  }

  private static let mostCommas = 8

  private static func targets(_ parts: [Substring]) -> [YamlValue] {
    let whole = parts.joined(separator: ", ")
    guard whole.hasPrefix("["), whole.hasSuffix("]") else { return [.word(whole)] }
    let pairs = parts.indices.dropFirst().prefix(mostCommas).map { split -> YamlValue in
      let sides = [
        parts[..<split].joined(separator: ", ").dropFirst(), parts[split...].joined(separator: ", ").dropLast(),
      ]
      return .list(sides.map { .word(String($0)) })
    }
    return pairs + [.word(whole)]
  }
}
