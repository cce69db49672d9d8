import CLibYAML

/// The wrapper around libyaml, and the only code that uses it. It expands no alias and interprets no tag.
///
/// Before libyaml sees a text, `*` and `?` are replaced by private-use characters, so that it neither follows an alias
/// nor accepts a collection as a key. Either could make its work more than linear. In another tool's file, the `?`
/// before a long key stays.
package struct YamlParser {
  package enum Failure: Error {
    /// A syntax error, with libyaml's message.
    case syntax(String, context: String?, Place)
    case secondDocument(Place)
    case tooDeep(Place)
  }

  package static let maximumDepth = 100

  private static let aliasMark: Unicode.Scalar = "\u{E000}"
  private static let questionMark: Unicode.Scalar = "\u{E001}"
  /// The private-use character that hides a decimal comma, as in `0,5s`, from libyaml (see `DecimalCommas`).
  private static let commaMark: Unicode.Scalar = "\u{E002}"

  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private let bytes: [UInt8]
  private let isForeign: Bool
  /// The latest position that libyaml reported, zero-based, with its offset in `bytes`. It only moves forward.
  private var cursor = (line: 0, column: 0, offset: 0)
  /// False until a value is parsed that is more than an anchor or a tag.
  private var hasContent = false

  /// Parses a text; nil if it has no document or an empty one. Precondition: it is valid UTF-8.
  ///
  /// - Parameter isForeign: false for a graph file, in which `{timeout: 0,5s}` is one pair and `Null` can be a name.
  package static func document(in bytes: [UInt8], isForeign: Bool) throws(Failure) -> Item? {
    if let json = JSONReader.yamlDocument(in: bytes) { return json }
    let text = disarmed(isForeign ? bytes : DecimalCommas.replaced(in: bytes, by: commaMark), keepsKeyMarks: isForeign)
    let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    let input = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: text.count + 1)
    yaml_parser_initialize(parser)
    defer {
      yaml_parser_delete(parser)
      parser.deallocate()
      input.deallocate()
    }
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(parser, input.baseAddress, input.initialize(fromContentsOf: text))
    var reader = YamlParser(parser: parser, bytes: bytes, isForeign: isForeign)
    return try reader.document()
  }

  private mutating func document() throws(Failure) -> Item? {
    guard try next().type == YAML_STREAM_START_EVENT, try next().type == YAML_DOCUMENT_START_EVENT,
      let root = try item(depth: 0), try next().type == YAML_DOCUMENT_END_EVENT
    else { return nil }
    let last = try next()
    guard last.type == YAML_STREAM_END_EVENT else { throw .secondDocument(last.place) }
    return hasContent ? root : nil
  }

  /// Parses the next value; nil at the end of a collection.
  private mutating func item(depth: Int) throws(Failure) -> Item? {
    guard var item = try next().item else { return nil }
    guard depth <= Self.maximumDepth else { throw .tooDeep(item.place) }
    let start = item.range.lowerBound
    var end = cursor.offset
    switch item.content {
    case .empty, .faulty, .scalar:
      // Trim trailing whitespace from the value's range, because libyaml includes line breaks after a block scalar.
      while end > start, bytes[end - 1] == 0x20 || bytes[end - 1] == 0x0A || bytes[end - 1] == 0x0D { end -= 1 }
    case .list(var elements):
      while let element = try self.item(depth: depth + 1) { elements.append(resolvingNull(element)) }
      item.content = .list(elements)
      end = item.isFlow ? cursor.offset : elements.last?.range.upperBound ?? end
    case .map(var pairs):
      while let key = try self.item(depth: depth + 1), let value = try self.item(depth: depth + 1) {
        pairs.append(Pair(key: key, value: resolvingNull(value)))
      }
      item.content = .map(pairs)
      // A one-pair map inside a flow list, as in `[a: 1]`, has no braces, so it ends with its value.
      let hasBraces = item.isFlow && pairs.first?.key.range.lowerBound != start
      end = hasBraces ? cursor.offset : pairs.last?.value.range.upperBound ?? end
    }
    item.range = start..<end
    return item
  }

  /// For values only: as a key, `Null` is a condition operator of IAM policies.
  private func resolvingNull(_ value: Item) -> Item {
    guard isForeign, value.plainText == "Null" || value.plainText == "NULL" else { return value }
    guard value.tag == nil || value.tag == "tag:yaml.org,2002:null" else { return value }
    var null = value
    null.content = .empty
    return null
  }

  /// The next libyaml parser event, with the value that it begins, if any. Moves `cursor` to the end of the event.
  private mutating func next() throws(Failure) -> (type: yaml_event_type_t, place: Place, item: Item?) {
    var event = yaml_event_t()
    guard yaml_parser_parse(parser, &event) == 1 else {
      let problem = parser.pointee.problem.map { String(cString: $0) } ?? "this is not YAML"
      throw .syntax(
        problem, context: parser.pointee.context.map { String(cString: $0) }, Place(parser.pointee.problem_mark))
    }
    defer { yaml_event_delete(&event) }
    var item = Self.item(begunBy: event)
    let range = advance(to: event.start_mark)..<advance(to: event.end_mark)
    item?.range = range
    let scalar = event.data.scalar
    let isBlank = event.type == YAML_SCALAR_EVENT && scalar.length == 0 && scalar.style == YAML_PLAIN_SCALAR_STYLE
    if item != nil, !isBlank { hasContent = true }
    return (event.type, Place(event.start_mark), item)
  }

  /// Moves `cursor` to `mark` and returns its byte offset. libyaml's own index counts in a modified copy of the text.
  private mutating func advance(to mark: yaml_mark_t) -> Int {
    var (line, column, offset) = cursor
    let count = bytes.count
    while offset < count, line < mark.line || line == mark.line && column < mark.column {
      let byte = bytes[offset]
      offset += byte < 0x80 ? 1 : (~byte).leadingZeroBitCount
      column += 1
      if byte == 0x0A || byte == 0x0D && (offset == count || bytes[offset] != 0x0A) { (line, column) = (line + 1, 0) }
    }
    cursor = (line, column, offset)
    return offset
  }

  private static func item(begunBy event: yaml_event_t) -> Item? {
    func item(
      _ content: Item.Content, _ tag: UnsafePointer<UInt8>?, _ anchor: UnsafePointer<UInt8>?, isFlow: Bool = false
    ) -> Item {
      var item = Item(content: content, place: Place(event.start_mark))
      item.isFlow = isFlow
      if tag != nil || anchor != nil {
        item.notation = Item.Notation(tag: tag.map { String(cString: $0) }, anchor: anchor.map { String(cString: $0) })
      }
      return item
    }
    let data = event.data
    if event.type == YAML_SEQUENCE_START_EVENT {
      let start = data.sequence_start
      return item(.list([]), start.tag, start.anchor, isFlow: start.style == YAML_FLOW_SEQUENCE_STYLE)
    }
    if event.type == YAML_MAPPING_START_EVENT {
      let start = data.mapping_start
      return item(.map([]), start.tag, start.anchor, isFlow: start.style == YAML_FLOW_MAPPING_STYLE)
    }
    guard event.type == YAML_SCALAR_EVENT else { return nil }
    let text = String(decoding: UnsafeBufferPointer(start: data.scalar.value, count: data.scalar.length), as: UTF8.self)
    let isPlain = data.scalar.style == YAML_PLAIN_SCALAR_STYLE
    let isNull = isPlain && (text.isEmpty || text == "~" || text == "null")
    var scalar = item(isNull ? .empty : .scalar(rearmed(text), isPlain: isPlain), data.scalar.tag, data.scalar.anchor)
    scalar.isAlias = isPlain && text.unicodeScalars.first == aliasMark
    return scalar
  }

  private static func disarmed(_ bytes: [UInt8], keepsKeyMarks: Bool) -> [UInt8] {
    guard bytes.contains(0x2A) || bytes.contains(0x3F) else { return bytes }
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count + 64)
    for (offset, byte) in bytes.enumerated() {
      switch byte {
      case 0x2A: result += aliasMark.utf8
      case 0x3F where keepsKeyMarks && marksKey(at: offset, in: bytes): result.append(byte)
      case 0x3F: result += questionMark.utf8
      default: result.append(byte)
      }
    }
    return result
  }

  /// True for the `?` of `? key` at the start of a line or a list entry, which PyYAML writes for a long key.
  private static func marksKey(at offset: Int, in bytes: [UInt8]) -> Bool {
    guard offset + 2 < bytes.count, bytes[offset + 1] == 0x20, !"[{?".utf8.contains(bytes[offset + 2]) else {
      return false
    }
    let previous = bytes[..<offset].last { $0 != 0x20 && $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: ":") }
    let isSeparate = offset == 0 || bytes[offset - 1] <= 0x20
    return isSeparate && (previous == nil || previous == 0x0A || previous == 0x0D)
  }

  /// Restores each `*` and `?` that was replaced by a private-use character to hide it from libyaml.
  private static func rearmed(_ text: String) -> String {
    guard text.utf8.contains(0xEE) else { return text }
    var view = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      switch scalar {
      case aliasMark: view.append("*")
      case questionMark: view.append("?")
      case commaMark: view.append(",")
      default: view.append(scalar)
      }
    }
    return String(view)
  }
}

extension Place {
  fileprivate init(_ mark: yaml_mark_t) {
    self.init(line: UInt32(clamping: mark.line + 1), column: UInt32(clamping: mark.column + 1))
  }
}
