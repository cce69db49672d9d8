/// A statement, or a part of one before or after a block. Its references are indices of statements.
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

  /// The outline by lines, in which a member of a literal can be a definition.
  init(_ code: Tokens) {
    self.code = code
    split()
    link()
  }

  /// The outline by brackets, which is the same however the code is wrapped. Nil if the language has none.
  init?(byBrackets code: Tokens) {
    guard let statements = BracketSplitter.statements(of: code) else { return nil }
    self.code = code
    self.statements = statements
    link()
    for index in statements.indices {
      self.statements[index].depth = self.statements[index].parent.map { self.statements[$0].depth + 1 } ?? 0
    }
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

  /// The statements under which some blocks stand, with their annotations and the earlier branches' conditions.
  func heads(enclosing blocks: [Range<Int>]) -> [Range<Int>] {
    var seen: Set<Int> = []
    var heads: [Range<Int>] = []
    var waiting = blocks.compactMap { statements[$0.lowerBound].parent }
    while let index = waiting.popLast() {
      guard seen.insert(index).inserted else { continue }
      let statement = statements[index]
      heads.append(statement.firstAnnotation..<(index + 1))
      if let next = statement.continued ?? statement.parent { waiting.append(next) }
    }
    return heads
  }

  /// The bytes of some statements, of which there is at least one.
  func offsets(of range: Range<Int>) -> Range<Int> {
    let tokens = tokens(of: range)
    return code.list[tokens.lowerBound].start..<code.list[tokens.upperBound - 1].end
  }

  // MARK: Statements

  private mutating func split() {
    var open: [(token: Int, depth: Int)] = []
    // The depth of the statement that a bracket opened here belongs to.
    var base = 0
    for index in 0..<code.count {
      let token = code.list[index]
      let closes = token.partner >= 0 && token.partner < index
      if index == 0 || (token.indent >= 0 && beginsStatement(index, within: open.last?.token)) {
        let indent = code.indentation(at: index, after: statements.last?.depth ?? 0)
        base = max(indent, open.last.map { $0.depth + (closes ? 0 : 1) } ?? 0)
        if let last = statements.last { statements[statements.count - 1].tokens = last.tokens.lowerBound..<index }
        statements.append(Statement(tokens: index..<code.count, depth: base, isInBrackets: !open.isEmpty))
      }
      if token.partner > index { open.append((index, base)) }
      if closes, let last = open.popLast() { base = last.depth }
    }
  }

  private func beginsStatement(_ index: Int, within bracket: Int?) -> Bool {
    !code.isWrapped(at: index, within: bracket)
      && !code.continuesSignature(at: index, from: statements.last?.tokens.lowerBound ?? 0)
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
    return code.isAnnotation(tokens(of: head..<index)) ? statements[head].firstAnnotation : index
  }

  private func continuedStatement(of index: Int) -> Int? {
    let first = statements[index].tokens.lowerBound
    if code.mark(first).isCloser, code.partner(first) >= 0 { return statement(of: code.partner(first)) }
    // In Rust, a body follows the last comma of a `where` clause.
    let mayBeBody = code.language == .shell || (code.language == .rust && code.mark(first - 1) == ",")
    let isBracket = code.mark(first).isCloser || (code.mark(first) == "{" && mayBeBody)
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
