/// Parses keywords, flags and numbers as users type them in files, options and prompts.
///
/// An unambiguous spelling is accepted. One with two common readings is rejected with a message that shows both.
public enum Spelling {
  /// The reason a text is not a valid value.
  public enum Problem: Error, Equatable, Sendable {
    /// The text is not of the expected type at all, such as a word for a number. The caller names the expected type.
    case otherType
    case missingUnit
    case malformed(String)
    case outOfRange(String)

    /// An explanation for the user; nil if naming the expected type is enough.
    public var cause: String? {
      switch self {
      case .otherType, .missingUnit: nil
      case .malformed(let cause), .outOfRange(let cause): cause
      }
    }
  }

  /// The text without leading and trailing white space of any kind.
  public static func trimmed(_ text: some StringProtocol) -> String {
    guard let last = text.lastIndex(where: { !$0.isWhitespace }) else { return "" }
    return String(text[...last].drop(while: \.isWhitespace))
  }

  /// The entry of `words` that matches a text, ignoring case and treating `-` and `_` as equal.
  public static func word(_ text: String, among words: [String]) -> String? {
    if words.contains(text) { return text }
    func folded(_ word: String) -> [Character] { word.lowercased().map { $0 == "-" ? "_" : $0 } }
    let typed = folded(trimmed(text))
    return words.first { folded($0) == typed }
  }

  /// The entry of `values` that matches a text. Any Boolean word, such as `yes` or `off`, matches `true` or `false`.
  public static func value(_ text: String, among values: [String]) -> String? {
    word(text, among: values) ?? flag(text).flatMap { word(String($0), among: values) }
  }

  public static let trueWords = ["true", "yes", "on"]
  public static let falseWords = ["false", "no", "off"]

  public static func flag(_ text: String) -> Bool? { word(text, among: trueWords + falseWords).map(trueWords.contains) }

  /// Normalizes a non-negative number to digits with at most one point: `0,5` and `.5` are `0.5`, `1 000` is `1000`.
  public static func decimal(_ text: some StringProtocol) throws(Problem) -> String {
    let number = trimmed(text).trimmingPrefix("+")
    guard number.contains(where: isDigit), number.allSatisfy(isPartOfNumber) else { throw .otherType }
    var groups = number.split(omittingEmptySubsequences: false) { !isDigit($0) }
    var marks = Array(number.filter { !isDigit($0) })
    if marks == [","], areThousands(groups) { throw ambiguity(of: number, groups) }
    var fraction = ""
    if let mark = marks.last, ".,".contains(mark), !marks.dropLast().contains(mark) {
      fraction = "." + groups.removeLast()
      marks.removeLast()
    }
    guard fraction != ".", marks.isEmpty || areThousands(groups) && marks.allSatisfy({ $0 == marks[0] }) else {
      throw .malformed("this is not a number")
    }
    return (groups == [""] ? "0" : groups.joined()) + fraction
  }

  /// The digits of a non-negative integer: `3.0`, as spreadsheets write it, is `3`.
  public static func wholeNumber(_ text: some StringProtocol) throws(Problem) -> String {
    let parts = try decimal(text).split(separator: ".")
    if parts.count == 2, areThousands(parts) { throw ambiguity(of: trimmed(text), parts) }
    guard parts.dropFirst().joined().allSatisfy({ $0 == "0" }) else { throw .otherType }
    return String(parts[0])
  }

  static func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }

  static func isPartOfNumber(_ character: Character) -> Bool {
    isDigit(character) || character.isWhitespace || ".,_".contains(character)
  }

  private static func areThousands(_ groups: [Substring]) -> Bool {
    (1...3).contains(groups[0].count) && groups[0].first != "0" && groups.dropFirst().allSatisfy { $0.count == 3 }
  }

  private static func ambiguity(of number: some StringProtocol, _ groups: [Substring]) -> Problem {
    let fraction = groups[1].lastIndex { $0 != "0" }.map { ".\(groups[1][...$0])" } ?? ""
    return .malformed(
      "`\(number)` is ambiguous: write `\(groups.joined())` if the separator marks thousands, "
        + "`\(groups[0])\(fraction)` if it marks decimals")
  }
}
