/// Writes JSON byte by byte: keys in the order in which they are written, two blanks per level, short lists of words
/// on one line. The same calls give the same bytes on every machine.
///
/// Owner: the function that prints one document. Calls nest as the document does; a writer that is asked for text with
/// an object still open traps.
package struct JSONWriter {
  private var bytes: [UInt8] = []
  /// True to write no whitespace.
  private var isCompact = false
  private var depth = 0
  /// True right after an opening bracket, when neither comma nor line break is due before the closing one.
  private var isFresh = true

  private static let pieceSize = 64 << 10

  package init() {}

  /// The document, ending in a line break.
  package consuming func finish() -> [UInt8] {
    precondition(depth == 0, "a document ends with every bracket closed")
    bytes.append(UInt8(ascii: "\n"))
    return bytes
  }

  /// A whole value, without a final line break. Unless it is compact, each element has a line of its own.
  package static func bytes(of value: YamlValue, isCompact: Bool) -> [UInt8] {
    var writer = JSONWriter()
    writer.isCompact = isCompact
    writer.write(value)
    return writer.bytes
  }

  // MARK: Structure

  package mutating func object(_ body: (inout JSONWriter) -> Void) { nested("{", "}", body) }

  package mutating func object(_ key: String, _ body: (inout JSONWriter) -> Void) {
    self.key(key)
    object(body)
  }

  /// A list of objects, one block each.
  package mutating func list<Element>(
    _ key: String, _ elements: [Element], _ body: (inout JSONWriter, Element) -> Void
  ) {
    self.key(key)
    list(elements, body)
  }

  /// The same as a whole document.
  package mutating func list<Element>(_ elements: [Element], _ body: (inout JSONWriter, Element) -> Void) {
    lines(elements) { writer, element in writer.object { body(&$0, element) } }
  }

  package mutating func numbers(_ key: String, _ numbers: [Int?]) {
    self.key(key)
    row(numbers) { $0.raw($1.map(String.init) ?? "null") }
  }

  /// A list of strings, on one line.
  package mutating func words(_ key: String, _ words: [String]) {
    self.key(key)
    row(words) { $0.string($1) }
  }

  /// A list of lists of strings, each on one line.
  package mutating func rows(_ key: String, _ rows: [[String]]) {
    self.key(key)
    lines(rows) { $0.row($1) { $0.string($1) } }
  }

  /// A list of strings, one on each line: for lists of thousands.
  package mutating func column(_ key: String, _ words: [String]) {
    self.key(key)
    lines(words) { $0.string($1) }
  }

  /// The same for lists of millions: `sink` takes the document so far, piece by piece, and `finish` has the rest.
  package mutating func column(_ key: String, _ words: some Sequence<String>, spillingTo sink: ([UInt8]) -> Void) {
    self.key(key)
    lines(words) { writer, word in
      writer.string(word)
      guard writer.bytes.count >= Self.pieceSize else { return }
      sink(writer.bytes)
      writer.bytes.removeAll(keepingCapacity: true)
    }
  }

  // MARK: Fields

  package mutating func field(_ key: String, _ value: String) {
    self.key(key)
    string(value)
  }

  package mutating func field(_ key: String, _ value: Int) { field(key, raw: String(value)) }

  package mutating func field(_ key: String, _ value: UInt64) { field(key, raw: String(value)) }

  package mutating func field(_ key: String, _ value: Bool) { field(key, raw: String(value)) }

  /// The shortest text that reads back as the same number; JSON has no word for the infinite, so that becomes `null`.
  package mutating func field(_ key: String, _ value: Double) {
    field(key, raw: value.isFinite ? value.description : "null")
  }

  package mutating func null(_ key: String) { field(key, raw: "null") }

  package mutating func field(_ key: String, _ value: String?) {
    if let value { field(key, value) } else { null(key) }
  }

  package mutating func field(_ key: String, _ value: Int?) {
    if let value { field(key, value) } else { null(key) }
  }

  package mutating func field(_ key: String, _ value: Double?) {
    if let value { field(key, value) } else { null(key) }
  }

  /// Sixteen hexadecimal digits: a state hash does not fit a number that every reader of JSON keeps exact.
  package mutating func field(hash key: String, _ value: UInt64) { field(key, hexadecimal(value)) }

  // MARK: Bytes

  private mutating func field(_ key: String, raw text: String) {
    self.key(key)
    raw(text)
  }

  private mutating func write(_ value: YamlValue) {
    switch value {
    case .word(let text): string(text)
    case .verbatim(let text): raw(text)
    case .list(let elements): lines(elements) { $0.write($1) }
    case .map(let entries):
      object { writer in
        for entry in entries {
          writer.key(entry.key)
          writer.write(entry.value)
        }
      }
    }
  }

  /// A list with each element on a line of its own.
  private mutating func lines<Element>(_ elements: some Sequence<Element>, _ body: (inout JSONWriter, Element) -> Void)
  {
    nested("[", "]") { writer in
      for element in elements {
        writer.separate()
        body(&writer, element)
      }
    }
  }

  private mutating func nested(_ open: Unicode.Scalar, _ close: Unicode.Scalar, _ body: (inout JSONWriter) -> Void) {
    raw(open)
    depth += 1
    isFresh = true
    body(&self)
    depth -= 1
    if !isFresh { breakLine() }
    isFresh = false
    raw(close)
  }

  private mutating func row<Element>(_ elements: [Element], _ body: (inout JSONWriter, Element) -> Void) {
    raw("[")
    for (position, element) in elements.enumerated() {
      if position > 0 { raw(", ") }
      body(&self, element)
    }
    raw("]")
  }

  private mutating func key(_ key: String) {
    separate()
    string(key)
    raw(isCompact ? ":" : ": ")
  }

  private mutating func separate() {
    if !isFresh { raw(",") }
    isFresh = false
    breakLine()
  }

  private mutating func breakLine() {
    if isCompact { return }
    raw("\n")
    for _ in 0..<depth { raw("  ") }
  }

  private mutating func raw(_ scalar: Unicode.Scalar) { bytes.append(UInt8(ascii: scalar)) }

  private mutating func raw(_ text: String) { bytes.append(contentsOf: text.utf8) }

  private mutating func string(_ value: String) {
    raw("\"" as Unicode.Scalar)
    var value = value
    value.withUTF8 { text in
      // Plain ASCII is copied in runs, which is many times faster in an unoptimized build.
      var (start, end) = (0, 0)
      while start < text.count {
        let isPlain = Self.isPlain(text[start])
        while end < text.count, Self.isPlain(text[end]) == isPlain { end += 1 }
        let run = UnsafeBufferPointer(rebasing: text[start..<end])
        if isPlain { bytes.append(contentsOf: run) } else { escape(String(decoding: run, as: UTF8.self)) }
        start = end
      }
    }
    raw("\"" as Unicode.Scalar)
  }

  private static func isPlain(_ byte: UInt8) -> Bool { byte >= 0x20 && byte < 0x7F && byte != 0x22 && byte != 0x5C }

  private mutating func escape(_ value: String) {
    for scalar in value.unicodeScalars {
      switch scalar {
      case "\"": raw("\\\"")
      case "\\": raw("\\\\")
      case "\n": raw("\\n")
      case "\r": raw("\\r")
      case "\t": raw("\\t")
      default:
        if scalar.mustBeEscaped {
          raw("\\u" + hexadecimal(UInt64(scalar.value), digits: 4))
        } else {
          UTF8.encode(scalar) { bytes.append($0) }
        }
      }
    }
  }
}

extension Unicode.Scalar {
  /// C0 because JSON says so; DEL and C1 because terminals act on them; the two separators because JavaScript does.
  fileprivate var mustBeEscaped: Bool {
    switch value {
    case 0x00...0x1F, 0x7F...0x9F, 0x2028, 0x2029: true
    default: false
    }
  }
}

/// A text as a string of JSON, in its quotes.
package func quotedJSON(_ text: String) -> String {
  String(decoding: JSONWriter.bytes(of: .word(text), isCompact: true), as: UTF8.self)
}

/// Lower-case hexadecimal, padded with zeros.
package func hexadecimal(_ value: UInt64, digits: Int = 16) -> String {
  let text = String(value, radix: 16)
  return String(repeating: "0", count: max(0, digits - text.utf8.count)) + text
}
