/// What the start of a line tells about its statement.
extension Tokens {
  /// True for `[name]` in a file of settings.
  func isSection(at token: Int) -> Bool {
    (language == .toml || language == .ini) && mark(token) == "[" && beginsLine(token)
  }

  /// - Parameter depth: That of the statement before.
  func indentation(at index: Int, after depth: Int) -> Int {
    let indent = max(0, Int(list[index].indent))
    if language == .toml || language == .ini { return isSection(at: index) ? 0 : indent + 1 }
    // A list may stand at the depth of its key.
    if language == .yaml { return 2 * indent + (mark(index) == "-" && !touches(index + 1) ? 1 : 0) }
    // Some styles put `private` at the depth of its class.
    if language == .ruby, isWord(index, in: "private protected public"), beginsLine(index + 1) {
      return max(indent, depth)
    }
    return indent
  }

  /// True if the line that begins with a token belongs to the statement of the line before it.
  func isWrapped(at index: Int, within bracket: Int?) -> Bool {
    let (before, first) = (mark(index - 1), mark(index))
    if language == .yaml || language == .json || language == .plain { return false }
    if before == "\\" { return true }
    if language == .sql { return before != ";" }
    if language == .python || language == .toml { return bracket != nil }
    if language.hasBareText { return false }
    if let bracket, mark(bracket) != "{" {
      return !(language == .go && isWord(bracket - 1, in: "const var type"))
    }
    if before == "," { return language.hasEnds && bracket == nil }
    if before == ";" || before == "{" || first == "}" { return false }
    if first == "{" { return language.hasBraces && before != "}" }
    if before == "=" || before == "." || (before == "+" && mark(index - 2) != "+") { return true }
    if spells("&&", at: index - 2) || spells("||", at: index - 2) { return true }
    if language == .script, spells("=>", at: index - 2) { return true }
    if first == "." || first == "?" || spells("&&", at: index) { return true }
    // The star of a generator method.
    if first == "*", before == "}" { return false }
    return first == "|" || (first.isOne(of: "+-*/:=") && !touches(index + 1))
  }

  /// True for the first word of a Python statement that has a body.
  func beginsCompound(_ index: Int) -> Bool {
    isWord(index, in: "if elif else for while try except finally with def class async")
  }
}
