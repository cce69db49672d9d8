/// What follows the name in a definition.
enum Body {
  /// A field or a variable without a value, or a forward declaration of a type.
  case absent
  /// A function that is only declared, as in an interface.
  case signature
  /// A type or a value after a colon. They look alike.
  case member
  /// An assigned value that is not written as a function.
  case value
  /// The code of a function or a type.
  case code

  /// The most tokens and brackets that are read after a name, so that one huge line takes linear time.
  private static let reach = 128

  /// - Parameter name: The last token of the name.
  init(after name: Int, in outline: Outline) {
    let code = outline.code
    let index = outline.statement(of: name)
    let end = outline.tokens(of: index..<outline.statements[index].end).upperBound
    if code.language == .python, code.isWord(name - 1, in: "def class") {
      self = Self.isStub(name..<end, in: code) ? .signature : .code
    } else if code.language == .python || (code.language.hasBraces && code.language != .hcl) {
      // In a type, an arrow belongs to the type of a function.
      let head = outline.statements[index].parent ?? index
      let start = outline.statements[head].tokens.lowerBound
      let isInType = (start..<(start + 3)).contains { code.isWord($0, in: "interface type") && code.isWord($0 + 1) }
      self = Self.read((name + 1)..<end, in: code, hasArrowTypes: isInType || code.mark(end - 1) == ";")
    } else {
      self = .code
    }
  }

  private static func read(_ range: Range<Int>, in code: Tokens, hasArrowTypes: Bool) -> Body {
    var (at, angles) = (range.lowerBound, 0)
    var body = code.mark(at) == ":" ? Body.member : .absent
    for _ in 0..<reach where at < range.upperBound {
      let mark = code.mark(at)
      if mark == ";" || mark.isCloser { break }
      let isArrow = code.spells("=>", at: at)
      if isArrow || code.spells("->", at: at) {
        let isType = code.language == .script ? hasArrowTypes : !(isArrow && code.language == .c)
        if angles == 0, body == .value || !isType { return .code }
        at += 1
      } else if mark == "<" || mark == ">" {
        angles = max(0, angles + (mark == "<" ? 1 : -1))
      } else if angles == 0 {
        if code.isWord(at, in: "function func lambda"), body == .member || body == .value { return .code }
        if mark == "{", beginsCode(at, in: code) { return .code }
        // In C++, `= 0` declares an abstract function.
        if mark == "=", body == .signature { return code.language == .c ? .signature : .code }
        if mark == "=" { body = .value }
        if mark == "(", body == .absent || (body == .member && code.mark(at - 1) == ":") {
          body = body == .absent || code.spells("=>", at: code.partner(at) + 1) ? .signature : .member
        }
      }
      at = max(at, code.partner(at)) + 1
    }
    return body
  }

  /// False for the brace of a type or a literal in TypeScript, and for that of C#'s `{ get; }`.
  private static func beginsCode(_ brace: Int, in code: Tokens) -> Bool {
    if code.language == .c { return !(code.isWord(brace + 1, in: "get set") && code.mark(brace + 2) == ";") }
    guard code.language == .script || code.language == .python else { return true }
    return !code.mark(brace - 1).isOne(of: ":|&=") && !code.spells("=>", at: brace - 2)
  }

  /// True if Python's body is only a docstring, `...`, `pass` or `raise NotImplementedError`.
  private static func isStub(_ range: Range<Int>, in code: Tokens) -> Bool {
    var at = range.lowerBound
    for _ in 0..<reach where at < range.upperBound && code.mark(at) != ":" { at = max(at, code.partner(at)) + 1 }
    let rest = range.upperBound - at - 1
    return rest <= 0 || (rest == 1 && code.isWord(at + 1, in: "pass")) || (rest == 3 && code.spells("...", at: at + 1))
      || (code.isWord(at + 1, in: "raise") && code.isWord(at + 2, in: "NotImplementedError"))
  }
}
