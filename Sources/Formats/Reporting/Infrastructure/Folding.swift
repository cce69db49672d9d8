import Primitives
import Text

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

  /// One text for each file: `main.tf:3 jobs, mail`, or `main.tf: jobs, mail (line 3), audit (lines 40, 52)`.
  static func lists(of places: [NamedPlace]) -> [String] {
    places.withoutRepeats.grouped(by: \.file).sorted { $0[0].file < $1[0].file }.map { inFile in
      let file = inFile[0].file
      let lines = inFile.grouped(by: \.line).sorted { $0[0].line ?? 0 < $1[0].line ?? 0 }.map { inLine in
        (number: inLine[0].line, names: inLine.compactMap(\.name).joined(separator: ", "))
      }
      if lines.count == 1, let number = lines[0].number {
        return "\(file):\(number)" + (lines[0].names.isEmpty ? "" : " \(lines[0].names)")
      }
      let parts = lines.grouped(by: \.names).map { same in
        let (names, numbers) = (same[0].names, same.compactMap(\.number).map(String.init))
        let words = "\(numbers.count == 1 ? "line" : "lines") \(numbers.joined(separator: ", "))"
        return numbers.isEmpty ? names : names.isEmpty ? words : "\(names) (\(words))"
      }
      return "\(file): \(parts.joined(separator: ", "))"
    }
  }
}
