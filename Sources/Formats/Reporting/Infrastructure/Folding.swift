import Primitives
import Text

extension Array {
  /// The elements with equal keys, in the order of each group's first element.
  func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    let keys = map(key)
    let positions = Dictionary(grouping: indices) { keys[$0] }
    return keys.withoutRepeats.map { (positions[$0] ?? []).map { self[$0] } }
  }
}

extension String {
  /// What two sentences from the same pattern have in common: their words, without quoted names, remarks in
  /// parentheses, figures and units.
  var pattern: String {
    var (isQuoted, depth, kept) = (false, 0, "")
    for character in self {
      if character == "`" { isQuoted.toggle() }
      if !isQuoted, character == "(" { depth += 1 }
      kept.append(!isQuoted && depth == 0 && character.isLetter ? character : " ")
      if !isQuoted, character == ")" { depth = Swift.max(0, depth - 1) }
    }
    return kept.split(separator: " ").filter { $0.count > 3 }.joined(separator: " ")
  }

  /// The first name in backticks.
  var firstQuoted: String? {
    let pieces = split(separator: "`", maxSplits: 2, omittingEmptySubsequences: false)
    return pieces.count == 3 ? clipped(String(pieces[1])) : nil
  }
}

/// A name at a line, in a list of the places that one entry of a report stands for.
struct NamedPlace: Hashable {
  var file: String
  var line: Int?
  var name: String?

  /// One text for each file: `main.tf: jobs, mail (line 3), audit (line 40)`.
  static func lists(of places: [NamedPlace]) -> [String] {
    places.withoutRepeats.grouped(by: \.file).map { inFile in
      let lines = inFile.grouped(by: \.line).map { inLine in
        let names = inLine.compactMap(\.name).joined(separator: ", ")
        guard let line = inLine[0].line else { return names }
        return names.isEmpty ? "line \(line)" : "\(names) (line \(line))"
      }
      return "\(inFile[0].file): \(lines.joined(separator: ", "))"
    }
  }
}
