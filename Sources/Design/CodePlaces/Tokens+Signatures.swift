/// What stands before the name of a definition.
extension Tokens {
  /// The most tokens and brackets that are read from the start of a statement, so that the time stays linear.
  private static let reach = 128

  /// True if the line that begins at `index` goes on with a signature whose name has not come yet.
  /// - Parameter start: The first token of the statement before that line.
  func continuesSignature(at index: Int, from start: Int) -> Bool {
    guard language.hasBraces, language != .go, language != .hcl, !mark(index - 1).isOne(of: ";{}") else { return false }
    let hasTypes = language == .c || (language == .rust && isWord(start, in: "impl"))
    guard let end = hasTypes ? typedNameEnd(from: start) : modifiedWordEnd(from: start), index < end else {
      return false
    }
    // An annotation above a definition is a statement of its own, so that findings go to the definition.
    return !isAnnotation(start..<index) || list[index].indent > list[start].indent
  }

  /// True if some tokens are only annotations. There is at least one token.
  func isAnnotation(_ range: Range<Int>) -> Bool {
    var at = range.lowerBound
    if language == .python || language == .elixir { return mark(at) == "@" }
    guard language.hasBraces else { return false }
    if list[at].kind == .verbatim { return language == .go }
    if isWord(at, in: "template") { return mark(range.upperBound - 1) == ">" }
    while at < range.upperBound {
      guard let end = annotationEnd(from: at) else { return false }
      at = end
    }
    return true
  }

  private func annotationEnd(from start: Int) -> Int? {
    if spells("#[", at: start) || (mark(start) == "[" && language == .c) {
      let open = mark(start) == "#" ? start + 1 : start
      return partner(open) > open ? partner(open) + 1 : nil
    }
    guard mark(start) == "@" else { return nil }
    var at = start + 2
    while mark(at).isOne(of: ".:") { at += 2 }
    return mark(at) == "(" ? max(at, partner(at)) + 1 : at
  }

  private func isModifier(_ index: Int) -> Bool {
    isWord(index, in: "public protected private internal fileprivate pub export static abstract final open override")
      || isWord(index, in: "virtual sealed partial readonly async suspend inline unsafe extern mutating nonisolated")
      || isWord(index, in: "function func fun fn def __attribute__ __declspec")
  }

  /// One past the word that follows some annotations and modifiers.
  private func modifiedWordEnd(from start: Int) -> Int? {
    var at = start
    for _ in 0..<Self.reach {
      if let end = annotationEnd(from: at) {
        at = end
      } else if isModifier(at) {
        at = isWord(at, in: "pub") && mark(at + 1) == "(" ? max(at + 1, partner(at + 1)) + 1 : at + 1
      } else {
        return isWord(at) ? at + 1 : nil
      }
    }
    return nil
  }

  /// One past the name that follows some annotations, modifiers and types, or nil if no declaration begins here.
  private func typedNameEnd(from start: Int) -> Int? {
    if isWord(start, in: "else do try finally return throw break continue case import package") { return nil }
    var (at, angles) = (start, 0)
    for _ in 0..<Self.reach where at < count {
      let mark = mark(at)
      // A tuple type, or the arguments of an attribute.
      let isGroup = mark == "(" && (angles > 0 || at == start || isModifier(at - 1))
      if let end = annotationEnd(from: at) {
        at = end
      } else if isGroup {
        at = max(at, partner(at)) + 1
      } else if spells("::", at: at) || (angles > 0 && spells("->", at: at)) {
        at += 2
      } else if mark == "<" || (mark == ">" && angles > 0) {
        angles += mark == "<" ? 1 : -1
        at += 1
      } else if angles > 0 {
        if mark.isOne(of: "{};)") { return nil }
        at += 1
      } else if mark.isOne(of: "({=;,") || isWord(at, in: "where") {
        return at
      } else {
        guard isWord(at) || mark.isOne(of: ".?*&~'$") || isWord(at - 1, in: "extern") else { return nil }
        at += 1
      }
    }
    return nil
  }
}
