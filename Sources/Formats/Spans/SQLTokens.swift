/// Splits SQL of any common dialect into tokens. Literals and comments never become names.
struct SQLTokens {
  struct Token {
    enum Kind {
      /// A keyword or a name; a quoted name; a literal, parameter or variable; any other character.
      case word, quoted, value, sign
      /// The end of a statement, or of the text.
      case end
    }

    var kind: Kind
    var text = SpanText.empty

    var isName: Bool { kind == .word || kind == .quoted }

    /// - Parameter keyword: in lowercase.
    func isWord(_ keyword: StaticString) -> Bool { kind == .word && text.isWord(keyword) }
    func isWord(among keywords: [StaticString]) -> Bool { kind == .word && keywords.contains(where: text.isWord) }
    func isSign(_ sign: StaticString) -> Bool { kind == .sign && text == sign }
  }

  private var rest: SpanText
  private(set) var current = Token(kind: .end)
  /// True once the end of a literal was in doubt. The text after it is dropped.
  private(set) var isLost = false

  init(_ text: SpanText) {
    rest = text
    advance()
  }

  var isAtEndOfText: Bool { current.kind == .end && rest.isEmpty }

  /// Returns the current token and goes to the next, but not beyond the end of a statement.
  mutating func take() -> Token {
    defer { if current.kind != .end { advance() } }
    return current
  }

  @inline(never)
  mutating func advance() {
    skipSpaceAndComments()
    guard let first = rest.bytes.first else {
      current = Token(kind: .end)
      return
    }
    switch Unicode.Scalar(first) {
    case ";": cut(.end, 1)
    case "'": skipLiteral()
    case "\"", "`": cutName(before: first)
    case "[": cutName(before: UInt8(ascii: "]"))
    case "$": skipDollar()
    case "?", "@", ":", "%", "0"..."9": cut(.value, endOfWord(from: 1))
    default: if Self.isInWord(first) { cut(.word, endOfWord(from: 1)) } else { cut(.sign, 1) }
    }
  }

  private static func isInWord(_ byte: UInt8) -> Bool {
    byte.isLetter || byte &- 48 < 10 || byte == UInt8(ascii: "_") || byte >= 0x80
  }

  private func endOfWord(from start: Int) -> Int {
    rest.bytes[start...].firstIndex { !Self.isInWord($0) } ?? rest.count
  }

  private mutating func cut(_ kind: Token.Kind, _ length: Int) {
    (current, rest) = (Token(kind: kind, text: rest.prefix(length)), rest.suffix(from: length))
  }

  private mutating func skipSpaceAndComments() {
    while true {
      rest = rest.suffix(from: rest.bytes.firstIndex { $0 > 32 } ?? rest.count)
      if rest.hasPrefix("--") || rest.hasPrefix("# ") {
        rest = rest.suffix(from: rest.prefix(before: "\n").count)
      } else if rest.hasPrefix("/*") {
        rest = rest.suffix(from: rest.suffix(from: 2).index(of: "*/").map { $0 + 4 } ?? rest.count)
      } else {
        return
      }
    }
  }

  private mutating func cutName(before closer: UInt8) {
    guard let end = rest.bytes[1...].firstIndex(of: closer), rest.bytes[end - 1] != UInt8(ascii: "\\") else {
      return giveUp()
    }
    (current, rest) = (Token(kind: .quoted, text: rest.prefix(end).suffix(from: 1)), rest.suffix(from: end + 1))
  }

  /// Whether a backslash escapes a quote depends on the dialect and its settings.
  private mutating func skipLiteral() {
    guard let end = rest.bytes[1...].firstIndex(of: UInt8(ascii: "'")), rest.bytes[end - 1] != UInt8(ascii: "\\") else {
      return giveUp()
    }
    cut(.value, end + 1)
  }

  /// A parameter such as `$1`, or PostgreSQL's `$tag$ text $tag$`.
  private mutating func skipDollar() {
    let end = endOfWord(from: 1)
    guard rest.suffix(from: end).hasPrefix("$") else { return cut(.value, end) }
    let tag = rest.prefix(end + 1).bytes
    guard tag.count <= 64,
      let close = (tag.count..<rest.count).first(where: { rest.bytes[$0...].starts(with: tag) })
    else { return giveUp() }
    cut(.value, close + tag.count)
  }

  /// Without a semicolon, no further statement can hide in the rest.
  private mutating func giveUp() {
    isLost = rest.bytes.dropLast().contains(UInt8(ascii: ";"))
    cut(.value, rest.count)
  }
}
