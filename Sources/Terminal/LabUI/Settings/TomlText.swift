import Primitives

/// The part of TOML that settings need, with the place of everything in it: tables, dotted and quoted keys, strings on
/// one line, whole numbers, booleans and lists. The rest of TOML is passed over: a later version may have a
/// setting that takes it.
struct TomlText {
  enum Value: Equatable, Sendable {
    case text(String)
    case number(Int)
    case flag(Bool)
    case list([Value])
    /// Any other value without quotes: a fraction, a date, or a word such as `True`, which TOML does not have.
    case bare(String)
    /// An inline table, or a string of several lines.
    case unread

    /// A scalar as text.
    var word: String? {
      switch self {
      case .text(let word), .bare(let word): word
      case .number(let number): String(number)
      case .flag(let flag): String(flag)
      case .list, .unread: nil
      }
    }
  }
  struct Entry: Equatable, Sendable {
    /// The table's keys, then its own.
    var path: [String]
    /// Positions in `characters`, of the key and of the value.
    var key: Range<Int>
    var place: Range<Int>
    var value: Value
  }
  /// The first thing that is not understood; nothing behind it is read.
  struct Mistake: Error, Equatable {
    var message: String
    var place: Range<Int>
  }

  let characters: [Character]
  private(set) var entries: [Entry] = []
  /// Where the first table begins: what stands above it is in no table.
  private(set) var firstTable: Int?
  private var position = 0
  private var table: [String] = []
  /// The first entry that a key must differ from: each table of a list has the keys anew.
  private var firstRival = 0
  private var depth = 0

  private static let maximumDepth = 32

  init(_ text: String) throws(Mistake) {
    characters = Array(text)
    if current == "\u{FEFF}" { position += 1 }
    while let next = skipToContent() {
      if next == "[" { try readTable() } else { try readEntry() }
      skipBlanks()
      guard current.map({ $0.isNewline || $0 == "#" }) ?? true else {
        throw mistake("nothing but a comment can follow here")
      }
    }
  }

  // MARK: Lines

  private mutating func readTable() throws(Mistake) {
    firstTable = firstTable ?? position
    position += 1
    let isInList = skip("[")
    if isInList { firstRival = entries.count }
    table = try keys()
    try take("]")
    if isInList { try take("]") }
  }

  private mutating func readEntry() throws(Mistake) {
    let start = position
    let path = table + (try keys())
    let key = start..<trimmedEnd(from: start)
    guard !entries[firstRival...].contains(where: { $0.path == path }) else {
      throw Mistake(message: "`\(path.joined(separator: "."))` stands twice", place: key)
    }
    try take("=")
    skipBlanks()
    let begin = position
    let value = try value()
    entries.append(Entry(path: path, key: key, place: begin..<position, value: value))
  }

  private mutating func keys() throws(Mistake) -> [String] {
    var keys: [String] = []
    repeat {
      if !keys.isEmpty { position += 1 }
      skipBlanks()
      if current == "\"" || current == "'" {
        keys.append(try string())
      } else {
        let start = position
        let isPart = { (character: Character) in
          character.isASCII && (character.isLetter || character.isNumber || "_-".contains(character))
        }
        while let character = current, isPart(character) { position += 1 }
        guard position > start else { throw mistake("expected the name of a setting") }
        keys.append(String(characters[start..<position]))
      }
      skipBlanks()
    } while current == "."
    return keys
  }

  // MARK: Values

  private mutating func value() throws(Mistake) -> Value {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.maximumDepth else { throw mistake("nested deeper than \(Self.maximumDepth) levels") }
    for quotes in ["\"\"\"", "'''"] where skip(quotes) { return try longString(upTo: quotes) }
    switch current {
    case "\"", "'": return .text(try string())
    case "[": return .list(try list())
    case "{": return try inlineTable()
    case let start?:
      // A date may have a space before its time.
      let ends = { (next: Character) in start.isNumber ? next.isNewline : next.isWhitespace }
      let word = Spelling.trimmed(String(characters[position...].prefix { !ends($0) && !",]}#=".contains($0) }))
      guard !word.isEmpty else { throw mistake("expected text in quotes, a whole number, `true`, `false` or a list") }
      position += word.count
      let number = start == "_" || word.hasSuffix("_") ? nil : Int(word.filter { $0 != "_" })
      return number.map(Value.number) ?? Bool(word).map(Value.flag) ?? .bare(word)
    case nil: throw mistake("a value is missing")
    }
  }

  private mutating func list() throws(Mistake) -> [Value] {
    position += 1
    var values: [Value] = []
    while let next = skipToContent(), next != "]" {
      values.append(try value())
      guard skipToContent() == "," else { break }
      position += 1
    }
    try take("]")
    return values
  }

  private mutating func inlineTable() throws(Mistake) -> Value {
    position += 1
    while let next = skipToContent(), next != "}" {
      _ = try keys()
      try take("=")
      skipBlanks()
      _ = try value()
      guard skipToContent() != nil, skip(",") else { break }
    }
    try take("}")
    return .unread
  }

  private mutating func longString(upTo quotes: String) throws(Mistake) -> Value {
    let opening = position - quotes.count..<position
    while !skip(quotes) {
      guard let character = current else { throw Mistake(message: "this text has no end", place: opening) }
      position += character == "\\" && quotes.first == "\"" ? 2 : 1
    }
    while current == quotes.first { position += 1 }
    return .unread
  }

  private mutating func string() throws(Mistake) -> String {
    let quote = characters[position]
    let start = position
    position += 1
    var text = ""
    while let character = current, !character.isNewline {
      position += 1
      if character == quote { return text }
      text.append(character == "\\" && quote == "\"" ? try escaped() : character)
    }
    throw Mistake(message: "this text has no end on its line", place: start..<position)
  }

  private mutating func escaped() throws(Mistake) -> Character {
    let simple: [Character: Character] = [
      "b": "\u{8}", "t": "\t", "n": "\n", "f": "\u{C}", "r": "\r", "\"": "\"", "\\": "\\",
    ]
    guard let kind = current else { throw mistake("this text has no end") }
    position += 1
    if let character = simple[kind] { return character }
    let digits = String(characters[position...].prefix(kind == "u" ? 4 : kind == "U" ? 8 : 0))
    guard !digits.isEmpty, let scalar = UInt32(digits, radix: 16).flatMap(Unicode.Scalar.init) else {
      throw Mistake(message: "`\\\(kind)` stands for nothing", place: position - 2..<position)
    }
    position += digits.count
    return Character(scalar)
  }

  // MARK: Characters

  private var current: Character? { position < characters.count ? characters[position] : nil }

  private mutating func take(_ wanted: Character) throws(Mistake) {
    guard current == wanted else { throw mistake("expected `\(wanted)`") }
    position += 1
  }

  /// Goes past a text where it comes next.
  private mutating func skip(_ text: String) -> Bool {
    guard characters.dropFirst(position).starts(with: text) else { return false }
    position += text.count
    return true
  }

  private mutating func skipBlanks() {
    while let character = current, character.isWhitespace, !character.isNewline { position += 1 }
  }

  /// Goes on to what is neither blank nor comment; nil at the end.
  private mutating func skipToContent() -> Character? {
    while let character = current {
      if character == "#" {
        while let character = current, !character.isNewline { position += 1 }
      } else if character.isWhitespace {
        position += 1
      } else {
        return character
      }
    }
    return nil
  }

  private func trimmedEnd(from start: Int) -> Int {
    start + characters[start..<position].reversed().drop { $0 == " " || $0 == "\t" }.count
  }

  private func mistake(_ message: String) -> Mistake { Mistake(message: message, place: position..<position + 1) }
}
