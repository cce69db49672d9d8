/// A word, a whole string literal or one byte of punctuation.
struct Token: Sendable {
  enum Kind: UInt8, Sendable {
    case word, mark, string
    /// Text that is taken as it stands, such as a here document or a regular expression.
    case verbatim
  }

  var start: Int
  var end: Int
  /// The index of the matching bracket, or -1.
  var partner = -1
  /// The indentation in columns if the token is the first of its line, or else -1.
  var indent: Int32
  var kind: Kind
  /// The byte of a mark; 0 for other tokens.
  var mark: UInt8
}

/// A file's code without comments. Questions about an index outside the list have a negative answer.
struct Tokens: Sendable {
  let language: Language
  let bytes: [UInt8]
  private(set) var list: [Token]

  init(language: Language, bytes: [UInt8]) {
    self.language = language
    self.bytes = bytes
    var lexer = Lexer(language: language, bytes: bytes)
    list = lexer.run()
    pairBrackets()
    if language == .python || language == .elixir { dropDocumentation() }
  }

  var count: Int { list.count }

  @inline(__always) func has(_ index: Int) -> Bool { index >= 0 && index < list.count }
  @inline(__always) func mark(_ index: Int) -> UInt8 { has(index) ? list[index].mark : 0 }
  @inline(__always) func partner(_ index: Int) -> Int { has(index) ? list[index].partner : -1 }
  @inline(__always) func isWord(_ index: Int) -> Bool { has(index) && list[index].kind == .word }
  @inline(__always) func isString(_ index: Int) -> Bool { has(index) && list[index].kind == .string }
  /// True also for the end of the file.
  @inline(__always) func beginsLine(_ index: Int) -> Bool { !has(index) || list[index].indent >= 0 }

  /// True if nothing stands between the token and the one before it.
  func touches(_ index: Int) -> Bool { has(index) && index > 0 && list[index - 1].end == list[index].start }

  /// True if the text of the file continues with `text` from this mark on.
  func spells(_ text: StaticString, at index: Int) -> Bool {
    mark(index) == text.utf8Start[0] && bytes.has(text, at: list[index].start)
  }

  /// True if the token is one of some words that are separated by spaces. SQL ignores their case.
  func isWord(_ index: Int, in words: StaticString) -> Bool {
    guard isWord(index) else { return false }
    let (start, length) = (list[index].start, list[index].end - list[index].start)
    let fold: UInt8 = language == .sql ? 32 : 0
    var matched = 0
    for offset in 0..<words.utf8CodeUnitCount {
      let byte = words.utf8Start[offset]
      if byte == " " {
        if matched == length { return true }
        matched = 0
      } else if matched >= 0 {
        matched = matched < length && bytes[start + matched] | fold == byte ? matched + 1 : -1
      }
    }
    return matched == length
  }

  /// A bracket without a partner stays an ordinary mark. Up to three of them are passed over to find a partner.
  private mutating func pairBrackets() {
    var open: [Int] = []
    for index in list.indices {
      let mark = list[index].mark
      if language.hasBareText, language != .shell, mark == "(" || mark == ")" { continue }
      if mark.isOpener { open.append(index) }
      guard mark.isCloser else { continue }
      let wanted = mark == ")" ? mark - 1 : mark - 2
      let reach = mark == "}" ? 4 : 1
      guard let found = open.suffix(reach).lastIndex(where: { list[$0].mark == wanted }) else { continue }
      list[index].partner = open[found]
      list[open[found]].partner = index
      open.removeLast(open.count - found)
    }
  }

  /// Drops Python's statements that are only a string, and Elixir's `@doc`.
  private mutating func dropDocumentation() {
    var kept: [Token] = []
    kept.reserveCapacity(count)
    var index = 0
    while index < count {
      if let length = documentationLength(at: index) {
        index += length
        continue
      }
      // Within Python's brackets, a string on a line of its own is a value.
      let last = language == .python ? max(index, list[index].partner) : index
      while index <= last {
        kept.append(list[index])
        kept[kept.count - 1].partner = -1
        index += 1
      }
    }
    list = kept
    pairBrackets()
  }

  private func documentationLength(at index: Int) -> Int? {
    guard beginsLine(index), mark(index - 1) != "\\" else { return nil }
    var string = index
    if language == .elixir {
      guard mark(index) == "@", isWord(index + 1, in: "doc moduledoc typedoc") else { return nil }
      string += mark(index + 2) == "~" ? 4 : 2
    } else if isWord(index, in: "r R u U"), touches(index + 1) {
      string += 1
    }
    return isString(string) && beginsLine(string + 1) ? string + 1 - index : nil
  }
}
