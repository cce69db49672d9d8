/// A line of code together with the lines onto which it is wrapped. Its references are indices of statements.
struct Statement: Sendable {
  var tokens: Range<Int>
  /// The indentation, raised where needed so that what stands in brackets is deeper than what opens them.
  var depth: Int
  var isInBrackets: Bool
  /// The nearest earlier statement that is less deep.
  var parent: Int?
  /// The statement before this one at the same depth, under the same parent.
  var sibling: Int?
  /// The statement that this one continues, as `else` continues `if` and `}` continues the line with `{`.
  var continued: Int?
  /// The first statement of the chain of `continued`; this one if it continues nothing.
  var head = 0
  /// The first of the annotations above it; this one if it has none.
  var firstAnnotation = 0
  /// One past the last statement of its block.
  var end = 0
}

/// A file's statements and how they nest, as told by indentation and brackets.
struct Outline: Sendable {
  let code: Tokens
  private(set) var statements: [Statement] = []

  init(_ code: Tokens) {
    self.code = code
    split()
    link()
  }

  /// The index of the statement that has a token.
  func statement(of token: Int) -> Int { statements.boundary { $0.tokens.upperBound > token } }

  /// Some statements with their annotations, their deeper statements and those that continue them. Sorted.
  func blocks(of indices: [Int]) -> [Range<Int>] {
    indices.map { statements[$0].firstAnnotation..<statements[$0].end }.merged()
  }

  func tokens(of range: Range<Int>) -> Range<Int> {
    range.isEmpty
      ? 0..<0 : statements[range.lowerBound].tokens.lowerBound..<statements[range.upperBound - 1].tokens.upperBound
  }

  /// True for `[name]` in a file of settings.
  func isSection(at token: Int) -> Bool {
    (code.language == .toml || code.language == .ini) && code.mark(token) == "[" && code.beginsLine(token)
  }

  private func isAnnotation(_ range: Range<Int>) -> Bool {
    var at = range.lowerBound
    if code.language == .python || code.language == .elixir { return code.mark(at) == "@" }
    guard code.language.hasBraces else { return false }
    if code.list[at].kind == .verbatim { return code.language == .go }
    if code.isWord(at, in: "template") { return code.mark(range.upperBound - 1) == ">" }
    while at < range.upperBound {
      if code.spells("#[", at: at) || (code.mark(at) == "[" && code.language == .c) {
        let open = code.mark(at) == "#" ? at + 1 : at
        guard code.partner(open) > open else { return false }
        at = code.partner(open) + 1
      } else if code.mark(at) == "@" {
        at += 2
        while code.mark(at).isOne(of: ".:") { at += 2 }
        if code.mark(at) == "(" { at = max(at, code.partner(at)) + 1 }
      } else {
        return false
      }
    }
    return true
  }

  // MARK: Statements

  private mutating func split() {
    var open: [(token: Int, depth: Int)] = []
    // The depth of the statement that a bracket opened here belongs to.
    var base = 0
    for index in 0..<code.count {
      let token = code.list[index]
      let closes = token.partner >= 0 && token.partner < index
      if index == 0 || (token.indent >= 0 && !isWrapped(at: index, within: open.last?.token)) {
        base = max(indentation(at: index), open.last.map { $0.depth + (closes ? 0 : 1) } ?? 0)
        if let last = statements.last { statements[statements.count - 1].tokens = last.tokens.lowerBound..<index }
        statements.append(Statement(tokens: index..<code.count, depth: base, isInBrackets: !open.isEmpty))
      }
      if token.partner > index { open.append((index, base)) }
      if closes, let last = open.popLast() { base = last.depth }
    }
  }

  private func indentation(at index: Int) -> Int {
    let indent = max(0, Int(code.list[index].indent))
    if code.language == .toml || code.language == .ini { return isSection(at: index) ? 0 : indent + 1 }
    // A list may stand at the depth of its key.
    if code.language == .yaml { return 2 * indent + (code.mark(index) == "-" && !code.touches(index + 1) ? 1 : 0) }
    // Some styles put `private` at the depth of its class.
    if code.language == .ruby, code.isWord(index, in: "private protected public"), code.beginsLine(index + 1) {
      return max(indent, statements.last?.depth ?? 0)
    }
    return indent
  }

  /// True if the line that begins with a token belongs to the statement of the line before it.
  private func isWrapped(at index: Int, within bracket: Int?) -> Bool {
    let (language, before, first) = (code.language, code.mark(index - 1), code.mark(index))
    if language == .yaml || language == .json || language == .plain { return false }
    if before == "\\" { return true }
    if language == .sql { return before != ";" }
    if language == .python || language == .toml { return bracket != nil }
    if language.hasBareText { return false }
    if let bracket, code.mark(bracket) != "{" {
      return !(language == .go && code.isWord(bracket - 1, in: "const var type"))
    }
    if before == "," { return language.hasEnds && bracket == nil }
    if before == ";" || before == "{" || first == "}" { return false }
    if first == "{" { return language.hasBraces && before != "}" }
    if before == "=" || before == "." || (before == "+" && code.mark(index - 2) != "+") { return true }
    if code.spells("&&", at: index - 2) || code.spells("||", at: index - 2) { return true }
    if language == .script, code.spells("=>", at: index - 2) { return true }
    if first == "." || first == "?" || code.spells("&&", at: index) { return true }
    // The star of a generator method.
    if first == "*", before == "}" { return false }
    return first == "|" || (first.isOne(of: "+-*/:=") && !code.touches(index + 1))
  }

  // MARK: Blocks

  private mutating func link() {
    var chain: [Int] = []
    for index in statements.indices {
      let depth = statements[index].depth
      while let last = chain.last, statements[last].depth >= depth {
        if statements[last].depth == depth { statements[index].sibling = last }
        statements[last].end = index
        chain.removeLast()
      }
      statements[index].parent = chain.last
      let continued = continuedStatement(of: index)
      statements[index].continued = continued
      statements[index].head = continued.map { statements[$0].head } ?? index
      statements[index].firstAnnotation = firstAnnotation(of: index)
      chain.append(index)
    }
    for index in chain { statements[index].end = statements.count }
    for index in statements.indices.reversed() {
      guard let continued = statements[index].continued else { continue }
      statements[continued].end = max(statements[continued].end, statements[index].end)
    }
  }

  private func firstAnnotation(of index: Int) -> Int {
    guard statements[index].continued == nil, let sibling = statements[index].sibling else { return index }
    let head = statements[sibling].head
    return isAnnotation(tokens(of: head..<index)) ? statements[head].firstAnnotation : index
  }

  private func continuedStatement(of index: Int) -> Int? {
    let first = statements[index].tokens.lowerBound
    if code.mark(first).isCloser, code.partner(first) >= 0 { return statement(of: code.partner(first)) }
    let isBracket = code.mark(first).isCloser || (code.mark(first) == "{" && code.language == .shell)
    let isWord = code.isWord(first, in: continuingWords) && code.mark(first + 1) != "="
    return isBracket || isWord || (code.mark(first) == ">" && code.language.hasBraces)
      ? statements[index].sibling : nil
  }

  private var continuingWords: StaticString {
    switch code.language {
    case .python: "else elif except finally"
    case .ruby, .elixir, .lua: "end else elsif elseif when in rescue ensure catch after do"
    case .shell: "then else elif fi do done esac"
    case .sql: "end exception"
    case .c, .script, .go, .rust, .swift, .kotlin, .scala, .php: "else elseif catch finally where"
    case .plain: "end else begin"
    case .hcl, .yaml, .toml, .json, .ini: ""
    }
  }
}
