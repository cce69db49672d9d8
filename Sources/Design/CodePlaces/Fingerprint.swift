/// FNV-1a with 64 bits, and a final mix. It belongs to the lock's format, and must not change.
struct Digest {
  private var state: UInt64 = 0xCBF2_9CE4_8422_2325

  @inline(__always) mutating func add(_ byte: UInt8) { state = (state ^ UInt64(byte)) &* 0x100_0000_01B3 }

  /// Adds what is not text. No UTF-8 has the byte that precedes it.
  mutating func add(_ sign: Fingerprint.Sign) {
    add(0xFF)
    add(sign.rawValue)
  }

  var text: String {
    let mixed = (state ^ (state >> 32)) &* 0x9E37_79B9_7F4A_7C15
    let digits = String(mixed ^ (mixed >> 29), radix: 16)
    return String(repeating: "0", count: 16 - digits.utf8.count) + digits
  }
}

/// The hash of some statements, without what formatters change. The target's README lists what is left out.
struct Fingerprint {
  /// The values belong to the lock's format.
  enum Sign: UInt8 {
    case token = 1
    case space, line, enter, leave, string, doubled
  }

  private let outline: Outline
  private let code: Tokens
  private let isExcerpt: Bool
  private var digest = Digest()
  /// The depths of the statements that enclose the next one.
  private var depths: [Int] = []
  /// The open brackets, and whether each is left out.
  private var open: [(token: Int, isRedundant: Bool)] = []
  /// True if the last token that was added is no mark.
  private var followsValue = false

  private init(_ outline: Outline, isExcerpt: Bool) {
    self.isExcerpt = isExcerpt
    self.outline = outline
    code = outline.code
  }

  /// - Parameter ranges: Sorted ranges of statements that do not overlap.
  /// - Parameter isExcerpt: True for a cited text. The ends of blocks are missing from its ranges, so nesting is added,
  ///   and more of what wrapping changes is left out.
  static func of(_ ranges: [Range<Int>], in outline: Outline, isExcerpt: Bool) -> String {
    var fingerprint = Fingerprint(outline, isExcerpt: isExcerpt)
    for range in ranges {
      let end = outline.tokens(of: range).upperBound
      for index in range {
        let statement = outline.statements[index]
        let isNested = outline.code.language.keepsNesting && !(statement.isInBrackets && outline.code.language == .yaml)
        if isNested || (isExcerpt && index == range.lowerBound && statement.continued == nil) {
          fingerprint.nest(at: statement.depth)
        }
        for token in statement.tokens { fingerprint.add(token, of: statement, isLast: token == end - 1) }
      }
    }
    return fingerprint.digest.text
  }

  private mutating func nest(at depth: Int) {
    while let last = depths.last, last > depth {
      depths.removeLast()
      digest.add(.leave)
    }
    if depths.last != depth {
      depths.append(depth)
      digest.add(.enter)
    }
    digest.add(.line)
  }

  private mutating func add(_ index: Int, of statement: Statement, isLast: Bool) {
    let token = code.list[index]
    if token.kind == .mark, isLeftOut(index, of: statement, isLast: isLast) { return }
    if isExcerpt, code.language == .python, addJoinedString(index, of: statement) { return }
    // A body on the line of its `if` counts as if it stood below.
    let isOuter = code.language == .python && open.isEmpty && index + 1 < statement.tokens.upperBound
    if isOuter, token.mark == ";" { return digest.add(.line) }
    let beginsBody = isOuter && token.mark == ":" && code.beginsCompound(statement.tokens.lowerBound)
    defer { if beginsBody { nest(at: statement.depth + 1) } }
    if index > statement.tokens.lowerBound {
      if code.language.hasBareText, hasMeaningfulSpace(before: index) { digest.add(.space) }
    } else if code.language.hasEnds, token.kind != .mark, followsValue {
      // Without this, two statements would equal one call with an argument.
      digest.add(.line)
    }
    followsValue = token.kind != .mark
    digest.add(.token)
    switch token.kind {
    case .mark:
      if token.mark.isOne(of: "+-"), code.mark(index - 1) == token.mark, code.touches(index) { digest.add(.doubled) }
      digest.add(token.mark)
    case .word:
      for offset in token.start..<token.end { digest.add(code.bytes[offset]) }
      if returnsNothing(index) { digest.add(.line) }
    case .string: addString(token)
    case .verbatim: addText(token.start..<token.end, unescapesQuotes: false)
    }
  }

  private func hasMeaningfulSpace(before index: Int) -> Bool {
    guard !code.touches(index) else { return false }
    let (before, mark) = (code.mark(index - 1), code.mark(index))
    if code.language == .ini { return before != "=" && mark != "=" }
    guard code.language == .yaml else { return true }
    return !mark.isCloser && (open.isEmpty || !(before.isOne(of: ",[{") || mark == ","))
  }

  private func returnsNothing(_ index: Int) -> Bool {
    code.language.hasOptionalSemicolons && (code.beginsLine(index + 1) || code.mark(index + 1).isOne(of: ";}"))
      && code.isWord(index, in: "return yield break continue")
  }

  // MARK: Punctuation

  private mutating func isLeftOut(_ index: Int, of statement: Statement, isLast: Bool) -> Bool {
    let token = code.list[index]
    if token.partner > index {
      let isRedundant = token.mark == "(" && (isRedundant(index, of: statement) || wrapsPython(index, of: statement))
      open.append((index, isRedundant))
      return isRedundant
    }
    if token.partner >= 0 {
      // In an excerpt, the ends of some brackets are not seen.
      while let last = open.last, last.token > token.partner { open.removeLast() }
      return open.last?.token == token.partner && open.removeLast().isRedundant
    }
    if isExcerpt, code.language == .script, isAddedToWrappedType(index) { return true }
    if code.language.hasBareText { return code.language == .yaml && token.mark == "," && isTrailingComma(index) }
    if token.mark == "," { return isTrailingComma(index) || (isLast && statement.isInBrackets) }
    if token.mark == "\\" { return code.beginsLine(index + 1) && code.language != .c }
    guard token.mark == ";" else { return false }
    if code.language == .python || code.language.hasEnds {
      return code.beginsLine(index + 1) || index + 1 == statement.tokens.upperBound
    }
    let doBlock = code.partner(code.partner(index - 1) - 2)
    if isExcerpt, code.language == .script, code.isWord(doBlock - 1, in: "do") { return true }
    // The semicolons in the head of a loop count, and so does one that is the whole body of `if` or a loop.
    return code.language.hasOptionalSemicolons && code.mark(open.last?.token ?? -1) != "("
      && !(code.mark(index - 1) == ")" && code.isWord(code.partner(index - 1) - 1, in: "if for while"))
      && !code.isWord(index - 1, in: "else")
  }

  /// True for the bar before a union's first member, and the comma after the last type parameter.
  private func isAddedToWrappedType(_ index: Int) -> Bool {
    if code.mark(index) == "," { return code.mark(index + 1) == ">" }
    return code.mark(index) == "|"
      && (code.mark(index - 1).isOne(of: "=:(<[,?") || code.spells("=>", at: index - 2)
        || code.isWord(index - 1, in: "as satisfies extends"))
  }

  private func isTrailingComma(_ index: Int) -> Bool {
    let opener = code.partner(index + 1)
    guard opener >= 0, opener < index - 1, code.mark(index - 1) != "," else { return false }
    guard code.language == .python || code.language == .rust else { return true }
    // The comma of `(a,)` and `table[a,]` makes a tuple.
    let isApplied =
      code.mark(opener - 1).isOne(of: code.language == .rust ? ")]>!" : ")]") && !code.beginsLine(opener)
      || (code.isWord(opener - 1) && !code.beginsLine(opener)
        && !code.isWord(opener - 1, in: "return yield in if elif else and or not is for assert while case"))
    let mayBeTuple = code.mark(opener) == "(" ? !isApplied : code.mark(opener) == "[" && isApplied
    return !mayBeTuple || hasComma(after: opener, before: index)
  }

  private func hasComma(after opener: Int, before end: Int) -> Bool {
    var at = opener + 1
    while at < end, code.mark(at) != "," { at = max(at, code.partner(at)) + 1 }
    return at < end
  }

  /// True for parentheses around a whole value, argument or condition.
  private func isRedundant(_ index: Int, of statement: Statement) -> Bool {
    let (language, close, start) = (code.language, code.partner(index), statement.tokens.lowerBound)
    // In PHP and Ruby, `or` binds less tightly than an assignment.
    guard language == .python || (language.hasBraces && language != .php), close > index + 1 else { return false }
    if language == .script, close == index + 2, code.spells("=>", at: close + 1) { return true }
    if language == .python, index == start { return code.mark(close + 1) == "=" && code.mark(close + 2) != "=" }
    if language == .python, code.isWord(index - 1, in: "for") { return code.isWord(close + 1, in: "in") }
    guard index > start, language == .python || code.mark(index + 1) != "{" else { return false }
    let (before, after) = (code.mark(index - 1), code.mark(close + 1))
    let isTop = language == .python && open.isEmpty
    let endsStatement =
      !code.has(close + 1) || after == ";" || (isTop && after == ":")
      || (code.beginsLine(close + 1) && outline.statements[outline.statement(of: close)].tokens.upperBound == close + 1)
    guard endsStatement || after == "," || after.isCloser else { return false }
    let isAssigned = before == "=" && !(code.touches(index - 1) && code.mark(index - 2).isOne(of: "=!<>"))
    let isLoop = isTop && code.isWord(index - 1, in: "in") && code.isWord(start, in: "for async")
    if isTop, endsStatement, isAssigned || isLoop || code.isWord(index - 1, in: "return import with") { return true }
    let beginsValue =
      isAssigned || before.isOne(of: "([,") || (before == ":" && code.mark(index - 2) != ":")
      || code.spells("=>", at: index - 2) || code.isWord(index - 1, in: "return throw")
      || (isTop && index == start + 1 && code.isWord(start, in: "if elif while assert raise yield"))
    return beginsValue && !hasComma(after: index, before: close)
  }

  /// True for the other parentheses that Python's formatters add to wrap a line.
  private func wrapsPython(_ index: Int, of statement: Statement) -> Bool {
    let (start, next) = (statement.tokens.lowerBound, code.partner(index) + 1)
    guard isExcerpt, code.language == .python, open.isEmpty, next > index + 2 else { return false }
    if code.mark(next) == "=" { return code.mark(index - 1) == "=" && code.mark(next + 1) != "=" }
    let endsValue = next == statement.tokens.upperBound || code.mark(next) == ":" || code.isWord(next, in: "as")
    return endsValue && (index == start || (index == start + 1 && code.isWord(start, in: "except del yield")))
  }

  // MARK: Strings

  /// Adds a Python string as an f-string that continues the string before it, since formatters join strings that fit on
  /// a line. Returns false for a token that is neither a string nor a prefix that is left out.
  private mutating func addJoinedString(_ index: Int, of statement: Statement) -> Bool {
    func isPrefix(_ at: Int, in words: StaticString) -> Bool {
      code.isWord(at, in: words) && code.isString(at + 1) && code.touches(at + 1)
    }
    let first = isPrefix(index - 1, in: "f b") ? index - 1 : index
    let before = code.mark(first - 1) == "\\" ? first - 2 : first - 1
    let continues = before >= statement.tokens.lowerBound && code.isString(before)
    guard code.isString(index) else { return isPrefix(index, in: continues ? "f b" : "f") }
    if !continues {
      digest.add(.token)
      digest.add(.string)
      digest.add(0)
    }
    addText(contents(of: code.list[index]), unescapesQuotes: true, doublesBraces: !isPrefix(index - 1, in: "f"))
    return true
  }

  private func contents(of string: Token) -> Range<Int> {
    let width = string.end - string.start >= 6 && code.bytes[string.start + 1] == code.bytes[string.start] ? 3 : 1
    return (string.start + width)..<(string.end - width)
  }

  private mutating func addString(_ token: Token) {
    let (bytes, language) = (code.bytes, code.language)
    let (quote, text) = (bytes[token.start], contents(of: token))
    let isAlike = quote != "`" && (language == .python || language == .script || language == .lua)
    // In these, only one kind of quote has escapes or interpolation.
    let mayBeAlike = language == .ruby || language == .php || language == .yaml || language == .toml
    let isPlain =
      mayBeAlike && quote != "`"
      && !text.contains { bytes[$0].isOne(of: "\\$") || (bytes[$0] == "#" && bytes[$0 + 1].isOne(of: "{@")) }
    digest.add(.string)
    digest.add(isAlike || isPlain ? 0 : quote)
    addText(text, unescapesQuotes: isAlike)
  }

  /// Adds text with uniform line ends, and without the indentation that its later lines have in common.
  private mutating func addText(_ range: Range<Int>, unescapesQuotes: Bool, doublesBraces: Bool = false) {
    let bytes = code.bytes
    var margin = Int.max
    for offset in range where bytes[offset].isBreak {
      let text = bytes.skip(from: offset + 1) { $0.isBlank }
      if !bytes[at: text].isBreak { margin = min(margin, text - offset - 1) }
    }
    var at = range.lowerBound
    while at < range.upperBound {
      if bytes[at].isBreak {
        digest.add(10)
        let line = bytes.nextLine(from: at)
        at = line + min(margin, bytes.skip(from: line) { $0.isBlank } - line)
        continue
      }
      if unescapesQuotes, bytes[at] == "\\", bytes[at: at + 1].isOne(of: "'\"\\") {
        if bytes[at + 1] == "\\" { digest.add(bytes[at]) }
        at += 1
      }
      if doublesBraces, bytes[at].isOne(of: "{}") { digest.add(bytes[at]) }
      digest.add(bytes[at])
      at += 1
    }
  }
}
