/// Splits code into statements that do not depend on how it is wrapped. Only a block of statements divides one: into
/// its head up to the `{`, the statements within, and the rest from the `}` on.
struct BracketSplitter {
  /// The statement that is being read.
  private struct Current {
    var start = 0
    var depth = 0
    /// The indentation of its first line; `.max` if it begins within a line.
    var indent = Int.max
  }

  private struct Bracket {
    let token: Int
    /// The first token of its statements; nil if it is no block.
    let body: Int?
    let owner: Current
  }

  /// Stands for the indentation of a body on the line of its head, so that no later line becomes a part of it.
  private static let inline = 1 << 16
  /// The most tokens that are read to tell what a brace is, so that the time stays linear.
  private static let reach = 128

  private let code: Tokens
  private var open: [Bracket] = []
  private var current = Current()
  /// The first semicolon after the last brace that needed to know it.
  private var semicolon = 0

  /// Nil for a language whose statements are told by lines alone.
  static func statements(of code: Tokens) -> [Statement]? {
    let language = code.language
    guard language.hasBraces || language.hasEnds || language == .python || language == .json, language != .scala
    else { return nil }
    var splitter = BracketSplitter(code: code)
    return splitter.run()
  }

  private init(code: Tokens) { self.code = code }

  private mutating func run() -> [Statement] {
    var statements: [Statement] = []
    for index in 0..<code.count {
      let partner = code.partner(index)
      let closed = partner >= 0 && partner < index ? open.popLast() : nil
      if let next = closed.map({ $0.body == nil ? nil : $0.owner }) ?? statement(beginningAt: index) {
        current = next
        if let last = statements.last { statements[statements.count - 1].tokens = last.tokens.lowerBound..<index }
        statements.append(Statement(tokens: index..<code.count, depth: next.depth, isInBrackets: !open.isEmpty))
      }
      guard partner > index else { continue }
      let body = partner > index + 1 && isBlock(index) ? bodyStart(after: index) : nil
      open.append(Bracket(token: index, body: body, owner: current))
    }
    return statements
  }

  // MARK: Statements

  private func statement(beginningAt index: Int) -> Current? {
    guard let body = open.last.map(\.body) ?? 0, index >= body else { return nil }
    let followsHead = index == body || endsLabel(index - 1)
    guard followsHead || endsStatement(index - 1) || beginsOwnLine(index) else { return nil }
    guard code.beginsLine(index) else {
      return Current(start: index, depth: followsHead ? current.depth + Self.inline : current.depth)
    }
    let indent = code.indentation(at: index, after: current.depth)
    return Current(start: index, depth: (open.last.map { $0.owner.depth + 1 } ?? 0) + indent, indent: indent)
  }

  private func endsStatement(_ index: Int) -> Bool {
    if code.language == .json { return code.mark(index) == "," }
    // Without semicolons, JavaScript has one at the start of some lines. In Go, `if` and `for` have them in the head.
    return code.mark(index) == ";" && !code.language.hasEnds && !code.beginsLine(index)
      && (code.language != .go || !code.isWord(current.start, in: "if for switch"))
  }

  /// True for the colon of `case a:`, of `public:` and of Python's `if a:`.
  private func endsLabel(_ index: Int) -> Bool {
    guard code.mark(index) == ":", !code.mark(index + 1).isOne(of: ":="), code.mark(index - 1) != ":" else {
      return false
    }
    if code.language == .python { return code.beginsCompound(current.start) }
    guard code.language.hasBraces, code.mark(index + 1) != "{" else { return false }
    return code.isWord(current.start, in: "case")
      || (index == current.start + 1 && code.isWord(current.start, in: "default public protected private"))
  }

  private func beginsOwnLine(_ index: Int) -> Bool {
    guard code.beginsLine(index), code.language != .json, !code.isWrapped(at: index, within: nil) else { return false }
    guard code.language.hasBraces else { return !code.spells("&.", at: index) }
    if code.mark(current.start) == "#" { return true }
    if code.continuesSignature(at: index, from: current.start) { return false }
    // In Rust, a comma ends an arm of `match`.
    let isListed = code.mark(index - 1) == "," && code.language != .rust
    return !isListed && code.mark(index) != ">" && code.list[index].indent <= current.indent
  }

  // MARK: Blocks

  /// True if a bracket holds statements. In doubt it holds a value, since more is watched then.
  private mutating func isBlock(_ index: Int) -> Bool {
    let (language, before) = (code.language, code.mark(index - 1))
    if language == .json { return code.mark(index) == "{" || code.mark(index + 1).isOpener }
    guard code.mark(index) == "{" else { return language == .go && code.isWord(index - 1, in: "const var type") }
    switch language {
    case .swift, .kotlin, .php: return true
    case .script: return isScriptBlock(index)
    case .hcl: return code.isWord(index - 1) || code.isString(index - 1)
    case .go:
      if before == ":" || before == "{" || before == "," { return index == current.start }
      return (before == ")" || !code.touches(index)) && code.mark(code.partner(index) - 1) != ","
    case .rust:
      let isField = code.isWord(index + 1) && code.mark(index + 2).isOne(of: ",:}") && !code.spells("::", at: index + 2)
      return !isField && !before.isOne(of: ":!") && !code.isString(index + 1) && code.mark(index + 1) != "."
    case .c:
      while semicolon < code.count, semicolon < index || code.mark(semicolon) != ";" { semicolon += 1 }
      return semicolon < code.partner(index) && !before.isOne(of: "=([,")
    case .python, .ruby, .elixir, .lua, .scala, .shell, .sql, .yaml, .toml, .json, .ini, .plain: return false
    }
  }

  /// Tells a body from an object, a pattern, a type and a value in markup, by what stands before it.
  private func isScriptBlock(_ index: Int) -> Bool {
    let before = code.mark(index - 1)
    if index == current.start || before == ")" || code.spells("=>", at: index - 2) { return true }
    if code.isWord(index - 1, in: "else try catch finally do static") { return true }
    if before == ":" { return code.isWord(current.start, in: "case default") && open.last?.body != nil }
    if before.isOne(of: ",<|&?=") || code.isWord(index - 1, in: "extends is as satisfies keyof") { return false }
    // A return type or the head of a class may stand between.
    var at = index - 1
    for _ in 0..<Self.reach where at >= current.start {
      let mark = code.mark(at)
      if code.isWord(at, in: "class interface namespace module global") { return true }
      if mark == ":", code.mark(at - 1) == ")" { return code.mark(at + 1) != "<" }
      if mark.isOpener || mark == "/" { break }
      at = (mark.isCloser && code.partner(at) >= 0 ? code.partner(at) : at) - 1
    }
    return false
  }

  /// A closure's parameters, up to Swift's `in` or Kotlin's `->`, belong to the head.
  private func bodyStart(after brace: Int) -> Int {
    guard code.language == .swift || code.language == .kotlin else { return brace + 1 }
    var at = brace + 1
    for _ in 0..<Self.reach where at < code.partner(brace) {
      if code.mark(at).isOne(of: "{;=") || code.isWord(at, in: "for") { break }
      if code.beginsLine(at), code.language == .kotlin || at > brace + 1 { break }
      if code.language == .swift ? code.isWord(at, in: "in") : code.spells("->", at: at - 1) { return at + 1 }
      at = max(at, code.partner(at)) + 1
    }
    return brace + 1
  }
}
