import Primitives

/// The spellings that a graph file may use for values, as regular expressions for the JSON Schema.
///
/// An editor must not flag anything that Headway accepts. Range checks and ambiguous numbers are left to Headway.
enum SpellingPatterns {
  static let number = #"\+?\.?[0-9]+([.,_\s][0-9]+)*"#
  static let flag = anyCase(Spelling.trueWords + Spelling.falseWords)
  static let percentage = #"\#(number)\s*%"#
  static let duration = #"(\#(number)\s*\#(unit)\s*)+"#
  static let latency = #"(~|(\#(duration)|\#(number)\s*)(\.\.\.?|-|–))?\s*\#(duration)"#
  static let rate = #"\#(number)\s*(/|\#(anyCase(["per"])))\s*\#(unit)"#
  static let load = #"~?\s*((\#(rate)|\#(number))\s*(\.\.\.?|-|–)\s*~?)?\#(rate)\s+\#(anyCase(["for"]))\s+\#(duration)"#
  static let timer = #"\#(anyCase(["every", "cron"]))\s+\#(duration)"#

  private static let unit = anyCase(TypedDuration.units.flatMap(\.names))

  /// A case-insensitive pattern for the words, spelled out because JSON Schema has no flag for it.
  static func anyCase(_ words: [String]) -> String {
    func either(_ character: Character) -> String {
      if "-_".contains(character) { return "[-_]" }
      return character.isCased ? "[\(character.lowercased())\(character.uppercased())]" : String(character)
    }
    return "(" + words.map { $0.map(either).joined() }.joined(separator: "|") + ")"
  }
}
