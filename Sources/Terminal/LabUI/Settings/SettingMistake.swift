/// What is wrong with a setting, and where it stands.
public struct SettingMistake: Error, Equatable, Sendable {
  public var message: String
  public var hint = ""
  /// Nil for what stands in no file.
  public var place: Place?
  /// A warning is told, and stops nothing.
  public private(set) var isWarning = false

  public struct Place: Equatable, Sendable {
    public var file: String
    /// From 1, as the column, which counts characters.
    public var line: Int
    public var column: Int
    var length: Int
    var source: String

    /// - Parameter range: positions in the characters of the file, within one line at its beginning.
    init(_ range: Range<Int>, of characters: [Character], file: String) {
      self.file = file
      let start = min(range.lowerBound, characters.count)
      line = 1 + characters[..<start].count(where: \.isNewline)
      let lineStart = characters[..<start].lastIndex(where: \.isNewline).map { $0 + 1 } ?? 0
      column = start - lineStart + 1
      source = String(characters[lineStart...].prefix { !$0.isNewline })
      length = max(1, min(range.count, source.count - column + 1))
    }
  }

  public init(message: String, hint: String = "", place: Place? = nil) {
    self.message = message
    self.hint = hint
    self.place = place
  }

  /// The same as a warning, for what a later version may know: one file serves all versions that a team has.
  public var ignored: SettingMistake {
    var warning = self
    warning.message += " in this version; it is ignored"
    warning.isWarning = true
    return warning
  }

  /// In the convention of compilers: the place, the line, and carets below what is wrong.
  public var text: String {
    var lines = ["\(isWarning ? "warning" : "error"): \(message)"]
    if let place {
      let gutter = String(repeating: " ", count: String(place.line).count)
      // A tab in front must stay one, or the carets point beside it.
      let indent = place.source.prefix(place.column - 1).map { $0 == "\t" ? "\t" : " " }.joined()
      lines += [
        "\(gutter) --> \(place.file):\(place.line):\(place.column)", "\(gutter)  |", " \(place.line) | \(place.source)",
        "\(gutter)  | \(indent)\(String(repeating: "^", count: place.length))",
      ]
    }
    if !hint.isEmpty { lines.append("  = help: \(hint)") }
    return lines.joined(separator: "\n")
  }
}
