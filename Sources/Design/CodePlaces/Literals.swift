/// Where literals end. Each function returns the offset after the literal, or nil if there is none.
extension Lexer {
  mutating func end(of closing: [UInt8], from start: Int) -> Int? {
    var at = start
    while at + closing.count <= bytes.count, patience > 0 {
      var length = 0
      while length < closing.count, bytes[at + length] == closing[length] { length += 1 }
      if length == closing.count { return at + length }
      patience -= length
      at += 1
    }
    return giveUp(after: at - start)
  }

  private mutating func giveUp(after length: Int) -> Int? {
    patience -= length
    return nil
  }

  // MARK: Quotes

  mutating func stringEnd(from start: Int, depth: Int = 0) -> Int? {
    let quote = bytes[start]
    guard patience > 0, beginsString(at: start) else { return nil }
    let mayTriple = quote != "`" && language != .sql && language != .script && language != .ruby
    let isTriple = mayTriple && !language.hasBareText && bytes[at: start + 1] == quote && bytes[at: start + 2] == quote
    let spansLines = isTriple || stringSpansLines(at: start)
    let escapes = hasEscapes(at: start, isTriple: isTriple)
    let opening = (language == .script ? quote == "`" : quote != "'") && depth < 8 ? language.interpolation : nil
    var at = start + (isTriple ? 3 : 1)
    while at < bytes.count, spansLines || !bytes[at].isBreak {
      let byte = bytes[at]
      if byte == quote {
        if !isTriple { return at + 1 }
        if bytes[at: at + 1] == quote, bytes[at: at + 2] == quote {
          return language == .python ? at + 3 : bytes.skip(from: at) { $0 == quote }
        }
      } else if let opening, bytes.has(opening, at: at), let end = interpolationEnd(from: at + 1, depth: depth) {
        at = end - 1
      } else if byte == "\\", escapes {
        at += bytes.has("\r\n", at: at + 1) ? 2 : 1
      }
      at += 1
    }
    return giveUp(after: at - start)
  }

  private func beginsString(at start: Int) -> Bool {
    let (before, quote) = (bytes[at: start - 1], bytes[start])
    if language == .ini { return false }
    if language == .yaml {
      var at = start - 1
      while bytes[at: at].isBlank { at -= 1 }
      return quote != "`" && (at < 0 || bytes[at].isBreak || bytes[at].isOne(of: ":-[{,"))
    }
    if language == .shell { return before != "\\" }
    if language.hasEnds, before == "$" || (before == "?" && !bytes[at: start - 2].isLetter) { return false }
    if quote == "'", language == .rust || language == .scala {
      // A lifetime, a label or a symbol has no closing quote after its first character.
      let first = bytes[at: start + 1]
      return first == "\\" || first >= 128 || bytes[at: start + 2] == "'"
    }
    // An apostrophe in markup.
    return !(quote == "'" && language == .script && before.isLetter && bytes[at: start + 1].isLetter)
  }

  private func stringSpansLines(at start: Int) -> Bool {
    switch language {
    case .ruby, .elixir, .php, .sql, .shell, .yaml: true
    case .rust: bytes[start] == "\""
    case .script, .go: bytes[start] == "`"
    case .c: isVerbatim(at: start)
    case .python, .lua, .swift, .kotlin, .scala, .hcl, .toml, .json, .ini, .plain: false
    }
  }

  /// True for C#'s `@"…"` and `@$"…"`.
  private func isVerbatim(at start: Int) -> Bool { bytes[at: start - 1] == "@" || bytes.has("@$", at: start - 2) }

  private func hasEscapes(at start: Int, isTriple: Bool) -> Bool {
    switch language {
    case .sql: bytes[at: start - 1].isOne(of: "Ee")
    case .go: bytes[start] != "`"
    case .shell, .yaml, .toml: bytes[start] != "'"
    case .kotlin, .scala: !isTriple
    case .c: !isVerbatim(at: start)
    case .python, .ruby, .elixir, .lua, .script, .rust, .swift, .php, .hcl, .json, .ini, .plain: true
    }
  }

  private mutating func interpolationEnd(from start: Int, depth: Int) -> Int? {
    var (at, open) = (start, 0)
    while at < bytes.count, patience > 0 {
      let byte = bytes[at]
      if byte.isOpener { open += 1 }
      if byte.isCloser { open -= 1 }
      if open == 0 { return at + 1 }
      if byte == "/", let end = literalEnd(from: at, after: bytes[at - 1]) {
        at = end
      } else {
        at = (byte.isOne(of: "\"'`") ? stringEnd(from: at, depth: depth + 1) : nil) ?? at + 1
      }
    }
    return giveUp(after: at - start)
  }

  // MARK: Other delimiters

  /// Reads Rust's `r#"…"#` and C++'s `R"tag(…)tag"`.
  mutating func rawStringEnd(from start: Int, afterPrefix: Int) -> Int? {
    if language == .rust, bytes[afterPrefix - 1] == "r" {
      let quote = bytes.skip(from: afterPrefix) { $0 == "#" }
      return bytes[at: quote] == "\"" ? end(of: [34] + bytes[afterPrefix..<quote], from: quote + 1) : nil
    }
    guard language == .c, bytes.has("R\"", at: start) else { return nil }
    let open = bytes.skip(from: start + 2) { $0.isLetter }
    return bytes[at: open] == "(" ? end(of: [41] + bytes[(start + 2)..<open] + [34], from: open) : nil
  }

  /// Reads a regular expression, a sigil, or a string with delimiters other than quotes.
  /// - Parameter mark: The byte before it, within a string, where no tokens tell what precedes it.
  mutating func literalEnd(from start: Int, after mark: UInt8? = nil) -> Int? {
    let (byte, next, third) = (bytes[start], bytes[at: start + 1], bytes[at: start + 2])
    if byte == "/", language == .script || language == .ruby {
      guard mark?.isOne(of: "(,") ?? expectsValue(at: start), next != ">" else { return nil }
      return delimitedEnd(from: start, isPattern: true)
    }
    if byte == "%", language == .ruby {
      if next.isOne(of: "qQwWiIrx"), third.isOne(of: "([{<|/!") { return delimitedEnd(from: start + 2) }
      return next.isOpener && expectsValue(at: start) ? delimitedEnd(from: start + 1) : nil
    }
    if byte == "~", language == .elixir, next.isLetter, third.isOne(of: "([{<|/") {
      return delimitedEnd(from: start + 2)
    }
    if byte == "#", language == .swift, bytes[at: start - 1] != "#" {
      let quote = bytes.skip(from: start) { $0 == "#" }
      let quotes = [UInt8](repeating: 34, count: bytes.has("\"\"\"", at: quote) ? 3 : 1)
      return bytes[at: quote] == "\"" ? end(of: quotes + bytes[start..<quote], from: quote + 1) : nil
    }
    if byte == "$", language == .sql, !next.isDigit {
      let last = bytes.skip(from: start + 1) { $0.isLetter }
      return bytes[at: last] == "$" ? end(of: Array(bytes[start...last]), from: last + 1) : nil
    }
    return byte == "[" && next == "[" && language == .lua ? end(of: [93, 93], from: start) : nil
  }

  private func expectsValue(at start: Int) -> Bool {
    guard let last = tokens.last else { return true }
    if last.kind == .mark { return last.mark.isOne(of: "(,=:[!&|?{;~>") }
    guard last.kind == .word else { return false }
    if language == .ruby { return last.end < start && !bytes[at: start + 1].isOne(of: " =") }
    return last.end - last.start == 6 && bytes.has("return", at: last.start)
  }

  private mutating func delimitedEnd(from start: Int, isPattern: Bool = false) -> Int? {
    let opening = bytes[start]
    let closing = opening == "(" ? opening + 1 : opening.isOne(of: "[{<") ? opening + 2 : opening
    var (at, open, isInClass) = (start + 1, 1, false)
    while at < bytes.count, !(isPattern && bytes[at].isBreak) {
      let byte = bytes[at]
      if byte == "\\" {
        at += 1
      } else if isPattern, byte == "[" || byte == "]" {
        isInClass = byte == "["
      } else if !isInClass, byte == closing || byte == opening {
        open += byte == closing ? -1 : 1
        if open == 0 { return at + 1 }
      }
      at += 1
    }
    return giveUp(after: at - start)
  }

  // MARK: Here documents

  /// The word of `<<~SQL`, `<<'EOF'` or `<<<SQL`.
  func hereDocumentWord(at start: Int) -> Range<Int>? {
    guard language == .ruby || language == .shell || language == .hcl || language == .php,
      bytes.has(language == .php ? "<<<" : "<<", at: start), bytes[at: start - 1] != "<"
    else { return nil }
    var at = start + (language == .php ? 3 : 2)
    if bytes[at: at].isOne(of: "~-") { at += 1 }
    if language == .shell, bytes[at: at] == " " { at += 1 }
    if bytes[at: at].isOne(of: "'\"") { at += 1 }
    let end = bytes.skip(from: at) { $0.isLetter }
    return end > at && (bytes[at].isCapital || !bytes[at - 1].isOne(of: "< ")) ? at..<end : nil
  }

  mutating func hereDocumentEnd(from start: Int, word: Range<Int>) -> Int? {
    guard patience > 0 else { return nil }
    var line = bytes.nextLine(from: start)
    while line < bytes.count {
      let text = bytes.skip(from: line) { $0.isBlank }
      let end = bytes.skip(from: text) { $0.isLetter }
      let isAlone = language == .php || end == bytes.count || bytes[end].isBreak
      if isAlone, bytes[text..<end] == bytes[word] { return end }
      line = bytes.nextLine(from: end)
    }
    return giveUp(after: line - start)
  }
}
