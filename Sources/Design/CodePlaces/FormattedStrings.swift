/// Python's f-strings and t-strings, whose fields hold code that may have the string's own quote.
extension Lexer {
  /// The deepest nesting of fields that is read, so that the stack stays small.
  private static let deepestField = 16

  /// True if the quote at this offset begins such a string.
  func isFormatted(at quote: Int) -> Bool {
    guard language == .python, bytes[quote] != "`" else { return false }
    let (last, first) = (bytes[at: quote - 1], bytes[at: quote - 2])
    guard first.isLetter else { return last.isOne(of: "fFtT") }
    return !bytes[at: quote - 3].isLetter
      && ((first.isOne(of: "rR") && last.isOne(of: "fFtT")) || (first.isOne(of: "fFtT") && last.isOne(of: "rR")))
  }

  /// The offset after the string, or nil if it has no end or its braces are not balanced.
  mutating func formattedEnd(from start: Int) -> Int? {
    var at = start
    if skipFormatted(&at, depth: 0) { return at }
    patience -= at - start
    return nil
  }

  // Each of these moves `at` past what it reads, and returns false if that is malformed.

  private mutating func skipFormatted(_ at: inout Int, depth: Int) -> Bool {
    let quote = bytes[at]
    let isTriple = bytes[at: at + 1] == quote && bytes[at: at + 2] == quote
    let width = isTriple ? 3 : 1
    at += width
    while at < bytes.count, isTriple || !bytes[at].isBreak {
      let (byte, next) = (bytes[at], bytes[at: at + 1])
      if byte == quote, !isTriple || (next == quote && bytes[at: at + 2] == quote) {
        at += width
        return true
      }
      if byte == "\\", !next.isOne(of: "{}") {
        at += bytes.has("\r\n", at: at + 1) ? 3 : 2
      } else if !byte.isOne(of: "{}") {
        at += 1
      } else if next == byte {
        at += 2
      } else if byte == "}" || !skipField(&at, depth: depth + 1) {
        return false
      }
    }
    return false
  }

  private mutating func skipField(_ at: inout Int, depth: Int) -> Bool {
    guard depth <= Self.deepestField else { return false }
    var open = 0
    at += 1
    while at < bytes.count {
      let byte = bytes[at]
      if open == 0, byte == ":" || byte.isCloser { return !byte.isOne(of: ")]") && skipFormat(&at, depth: depth) }
      if byte == "#" {
        at = bytes.lineEnd(from: at)
      } else if !byte.isOne(of: "\"'") {
        open += byte.isOpener ? 1 : byte.isCloser ? -1 : 0
        at += 1
      } else if isFormatted(at: at) {
        guard skipFormatted(&at, depth: depth) else { return false }
      } else {
        guard let end = stringEnd(from: at) else { return false }
        at = end
      }
    }
    return false
  }

  /// Reads the format after a field's code, such as `:#x}`, in which only braces have a meaning.
  private mutating func skipFormat(_ at: inout Int, depth: Int) -> Bool {
    while at < bytes.count {
      if bytes[at] == "{" {
        guard skipField(&at, depth: depth + 1) else { return false }
      } else {
        at += 1
        if bytes[at - 1] == "}" { return true }
      }
    }
    return false
  }
}
