/// Splits a file into tokens and drops its comments. A string or comment that never ends is read as code.
struct Lexer {
  let language: Language
  let bytes: [UInt8]
  private(set) var tokens: [Token] = []
  /// How many more bytes may be read in searches for an end that is missing. Once it is spent, the rest of the file
  /// has only words and marks. This keeps the time linear, and hides nothing.
  var patience: Int
  private var offset: Int
  /// The indentation for the next token, or -1 if its line has a token already.
  private var indent = 0
  /// The column to which the lines of a YAML block scalar are compared.
  private var keyColumn = 0
  private var lineStart = 0
  /// The closing words of the here documents that begin after this line.
  private var awaited: [Range<Int>] = []
  /// Before this offset no `#` begins a comment, since it may belong to an f-string whose end is in doubt.
  private var doubtEnd = 0

  init(language: Language, bytes: [UInt8]) {
    self.language = language
    self.bytes = bytes
    patience = 8 * bytes.count + 4096
    offset = bytes.byteOrderMarkLength
  }

  mutating func run() -> [Token] {
    tokens.reserveCapacity(bytes.count / 5)
    beginLine()
    while offset < bytes.count {
      let byte = bytes[offset]
      if byte.isBreak {
        endLine()
      } else if byte.isSpace {
        offset += 1
      } else if byte.isLetter || (byte == "$" && language == .script) {
        readWord()
      } else if patience <= 0 || language == .plain || !readSpecial() {
        add(.mark, until: offset + 1)
      }
    }
    return tokens
  }

  private mutating func add(_ kind: Token.Kind, until end: Int) {
    let mark = kind == .mark ? bytes[offset] : 0
    if language == .yaml {
      let followsDash = kind != .mark && offset == lineStart + keyColumn + 2 && bytes.has("- ", at: offset - 2)
      if indent >= 0 || followsDash { keyColumn = offset - lineStart }
    }
    tokens.append(Token(start: offset, end: end, indent: Int32(clamping: indent), kind: kind, mark: mark))
    indent = -1
    offset = end
  }

  private mutating func beginLine() {
    indent = 0
    lineStart = offset
    while offset < bytes.count, bytes[offset].isBlank {
      indent += bytes[offset] == "\t" ? 8 - indent % 8 : 1
      offset += 1
    }
  }

  private mutating func endLine() {
    if language == .yaml, indent < 0, endsWithScalarHeader { addBody(until: blockScalarEnd(deeperThan: keyColumn)) }
    for word in awaited { addBody(until: hereDocumentEnd(from: offset, word: word)) }
    if !awaited.isEmpty { awaited = [] }
    // In PHP, the statement goes on after the closing word.
    guard bytes[at: offset].isBreak else { return }
    offset = bytes.nextLine(from: offset)
    beginLine()
  }

  /// The token includes the line break before it, so that all its lines lose the same indentation.
  private mutating func addBody(until end: Int?) {
    if let end, end > offset { add(.verbatim, until: end) }
  }

  private var endsWithScalarHeader: Bool {
    guard let last = tokens.last else { return false }
    var at = last.end - 1
    while at > last.end - 3, bytes[at: at].isDigit || bytes[at: at].isOne(of: "+-") { at -= 1 }
    return bytes[at: at].isOne(of: "|>") && bytes[at: at - 1].isBlank
  }

  private func blockScalarEnd(deeperThan column: Int) -> Int {
    var end = offset
    var line = bytes.nextLine(from: offset)
    while line < bytes.count {
      let text = bytes.skip(from: line) { $0.isBlank }
      if text < bytes.count, !bytes[text].isBreak {
        if text - line <= column { break }
        end = bytes.lineEnd(from: text)
      }
      line = bytes.nextLine(from: text)
    }
    return end
  }

  private mutating func readWord() {
    let takesDollar = language == .script
    var end = bytes.skip(from: offset + 1) { $0.isLetter || ($0 == "$" && takesDollar) }
    if language.hasEnds, bytes[at: end].isOne(of: "?!"), bytes[at: end + 1] != "=" { end += 1 }
    if end - offset <= 2, patience > 0, let end = rawStringEnd(from: offset, afterPrefix: end) {
      return add(.verbatim, until: end)
    }
    add(.word, until: end)
  }

  /// Reads a comment or a literal, if one begins here.
  private mutating func readSpecial() -> Bool {
    let byte = bytes[offset]
    if byte.isOpener && language != .lua || byte.isCloser || byte == "." || byte == "," { return false }
    if let end = commentEnd() {
      // Compiler directives and optimizer hints are written as comments.
      let isHint = language == .sql && (bytes.has("/*+", at: offset) || bytes.has("/*!", at: offset))
      if isHint || bytes.has("//go:", at: offset) { add(.verbatim, until: end) } else { offset = end }
    } else if byte == "\"" || byte == "'" || byte == "`" {
      guard let end = quotedEnd() else { return false }
      add(.string, until: end)
    } else if let end = literalEnd(from: offset) {
      add(.verbatim, until: end)
    } else {
      if byte == "<", let word = hereDocumentWord(at: offset) { awaited.append(word) }
      return false
    }
    return true
  }

  /// An f-string with unbalanced braces is read as an ordinary string, and the rest of its line is kept.
  private mutating func quotedEnd() -> Int? {
    guard isFormatted(at: offset) else { return stringEnd(from: offset) }
    let formatted = formattedEnd(from: offset)
    let end = formatted ?? stringEnd(from: offset)
    let last = end ?? offset
    // A doubled brace may have been meant as a field, as in `f"{{d["#"]}}"`.
    let isInDoubt = formatted == nil || (bytes[at: last] == "#" && (offset..<last).contains { bytes.has("{{", at: $0) })
    if isInDoubt, last >= doubtEnd { doubtEnd = bytes.lineEnd(from: last) }
    return end
  }

  private mutating func commentEnd() -> Int? {
    let (before, byte, next) = (bytes[at: offset - 1], bytes[offset], bytes[at: offset + 1])
    if byte == "/" {
      if next == "*", language.hasSlashComments || language == .sql { return end(of: [42, 47], from: offset + 2) }
      // `://` is part of an address in markup.
      return next == "/" && language.hasSlashComments && before != ":" ? bytes.lineEnd(from: offset) : nil
    }
    if byte == "-", next == "-", language == .sql || language == .lua {
      if language == .lua, bytes.has("[[", at: offset + 2) { return end(of: [93, 93], from: offset) }
      return bytes.lineEnd(from: offset)
    }
    if language == .ruby, offset == lineStart, bytes.has("=begin", at: offset) {
      return end(of: Array("\n=end".utf8), from: offset)
    }
    return (byte == "#" && hashBeginsComment) || (byte == ";" && language == .ini && indent >= 0)
      ? bytes.lineEnd(from: offset) : nil
  }

  private var hashBeginsComment: Bool {
    let (before, next) = (bytes[at: offset - 1], bytes[at: offset + 1])
    return switch language {
    case .python: offset >= doubtEnd
    case .toml, .hcl: true
    case .ruby, .elixir: next != "{" && !before.isOne(of: "?$\\")
    case .php: next != "["
    case .yaml, .shell: (indent >= 0 || before.isBlank) && !(offset == 0 && next == "!")
    case .ini: indent >= 0
    case .lua, .sql, .c, .script, .go, .rust, .swift, .kotlin, .scala, .json, .plain: false
    }
  }
}
