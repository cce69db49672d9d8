import Documents
import GraphFile

/// Parses HCL's native syntax (github.com/hashicorp/hcl, hclsyntax/spec.md). This file has the blocks and the tokens.
struct HCLParser {
  struct Mistake: Error {
    var code = DiagnosticCode.malformedYaml
    var place: Place
    var message: String
  }

  let bytes: [UInt8]
  /// The last location that was asked for. Counting on from it keeps a long line linear.
  private var counted: (index: Int, place: Place)
  var index = 0
  /// False inside of brackets and interpolations, where a line break is a blank.
  var endsAtLineBreak = true
  private var depth = 0
  /// The start of a `/*` comment that runs to the end of the file.
  private var openComment: Place?

  /// `lineOffset` is added to the line of each location.
  init(_ source: SourceText, lineOffset: Int) {
    bytes = source.bytes.withLineFeeds
    counted = (0, Place(line: UInt32(lineOffset + 1), column: 1))
  }

  mutating func file() throws(Mistake) -> HCLBlock {
    var file = HCLBlock(place: here)
    try body(of: &file, until: "\0")
    if let openComment { throw Mistake(place: openComment, message: "the `*/` that ends this comment is missing") }
    return file
  }

  private mutating func body(of block: inout HCLBlock, until end: Unicode.Scalar) throws(Mistake) {
    while try hasMore(before: end, since: block.place) {
      let place = here
      var words: [String] = []
      while let word = next == "\"" ? try quoted().literalText : name() {
        words.append(word)
        skipBlanks()
      }
      if words.count == 1, take("=") {
        let start = index
        let value = try expression()
        block.attributes.append(HCLBlock.Attribute(name: words[0], place: place, value: value, extent: start..<index))
      } else if let type = words.first, take("{") {
        var inner = HCLBlock(type: type, labels: Array(words.dropFirst()), place: place)
        try nested(endsAtLineBreak: true) { parser throws(Mistake) in try parser.body(of: &inner, until: "}") }
        block.blocks.append(inner)
      } else {
        throw Mistake(place: place, message: "an attribute or a block of Terraform was expected here")
      }
    }
  }

  /// Parses something one level deeper, which bounds the recursion.
  mutating func nested<Result>(
    endsAtLineBreak ends: Bool, _ parse: (inout HCLParser) throws(Mistake) -> Result
  ) throws(Mistake) -> Result {
    guard depth < TemplateFiles.deepest else {
      throw Mistake(code: .tooDeep, place: here, message: "this is nested too deeply")
    }
    let outer = endsAtLineBreak
    (depth, endsAtLineBreak) = (depth + 1, ends)
    defer { (depth, endsAtLineBreak) = (depth - 1, outer) }
    return try parse(&self)
  }

  /// Moves to the next entry of a body or collection; false after taking its closing bracket.
  mutating func hasMore(before end: Unicode.Scalar, since start: Place) throws(Mistake) -> Bool {
    skipBlanks(andLines: true)
    if take(",") { skipBlanks(andLines: true) }
    if next == end {
      index = min(index + 1, bytes.count)
      return false
    }
    guard index < bytes.count else { throw Mistake(place: start, message: "the `\(end)` that ends this is missing") }
    return true
  }

  // MARK: Tokens

  var next: Unicode.Scalar { peek(0) }

  func peek(_ distance: Int) -> Unicode.Scalar {
    index + distance < bytes.count ? Unicode.Scalar(bytes[index + distance]) : "\0"
  }

  var here: Place {
    mutating get {
      while counted.index < min(index, bytes.count) {
        let byte = bytes[counted.index]
        if byte == 0x0A { counted.place = Place(line: counted.place.line + 1, column: 0) }
        if byte & 0xC0 != 0x80 { counted.place.column += 1 }
        counted.index += 1
      }
      return counted.place
    }
  }

  mutating func name() -> String? {
    let start = index
    guard !isDigit(next), next != "-" else { return nil }
    while continuesName(next) { index += 1 }
    return index > start ? text(from: start) : nil
  }

  func isDigit(_ scalar: Unicode.Scalar) -> Bool { scalar.value >= 0x30 && scalar.value <= 0x39 }

  private func continuesName(_ scalar: Unicode.Scalar) -> Bool {
    let lower = scalar.value | 0x20
    return lower >= 0x61 && lower <= 0x7A || scalar.value >= 0x80 || scalar == "_" || scalar == "-" || isDigit(scalar)
  }

  mutating func skipBlanks(andLines: Bool = false) {
    while index < bytes.count {
      let byte = bytes[index]
      if byte == 0x20 || byte == 0x09 || byte == 0x0D || byte == 0x0A && (andLines || !endsAtLineBreak) {
        index += 1
      } else if byte == 0x23 || byte == 0x2F && peek(1) == "/" {
        while index < bytes.count, bytes[index] != 0x0A { index += 1 }
      } else if byte == 0x2F, peek(1) == "*" {
        let start = here
        index += 2
        while index < bytes.count, !sees("*/") { index += 1 }
        if !take("*/") { openComment = start }
      } else {
        return
      }
    }
  }

  func sees(_ mark: String) -> Bool {
    var position = index
    for byte in mark.utf8 {
      guard position < bytes.count, bytes[position] == byte else { return false }
      position += 1
    }
    return true
  }

  mutating func take(_ mark: String) -> Bool {
    guard sees(mark) else { return false }
    index += mark.utf8.count
    return true
  }

  mutating func take(keyword: String) -> Bool {
    skipBlanks()
    return !continuesName(peek(keyword.utf8.count)) && take(keyword)
  }

  mutating func expect(_ mark: String) throws(Mistake) {
    skipBlanks()
    guard take(mark) else { throw Mistake(place: here, message: "`\(mark)` was expected here") }
  }

  func text(from start: Int) -> String { String(decoding: bytes[start..<index], as: UTF8.self) }
}
