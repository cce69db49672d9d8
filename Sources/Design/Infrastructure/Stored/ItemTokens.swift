import Documents

/// A tree of items as tokens separated by spaces: `@0 { lease @4g 30s }`.
///
/// Unlike YAML, it keeps the span and origin of each item, and needs no escapes inside a JSON string.
///
/// - `@4` sets the span of the items that follow. The suffix `g` marks guesses, and `d` a provider's defaults.
/// - `{ }` encloses keys and values, and `[ ]` a list. `~` is empty, and `?` is unknown.
/// - Any other token is a percent-encoded scalar. It begins with `'` if it was quoted.
struct ItemTokens {
  /// A nested state is at most four levels of a design.
  private static let deepest = 4 * TemplateFiles.deepest

  private let places: [Place]
  private var rest: ArraySlice<Substring>
  private var place = Place.start
  private var origin = Origin.fact

  static func text(of root: Item, span: (Item) -> Int) -> String {
    var tokens: [String] = []
    var lastMark = ""
    func write(_ item: Item) {
      let mark = "@\(span(item))" + (item.origin == .guess ? "g" : item.origin == .providerDefault ? "d" : "")
      if mark != lastMark { tokens.append(mark) }
      lastMark = mark
      switch item.content {
      case .empty: tokens.append("~")
      case .faulty: tokens.append("?")
      case .scalar(let text, let isPlain): tokens.append((isPlain && !text.isEmpty ? "" : "'") + encoded(text))
      case .list(let elements):
        tokens.append("[")
        for element in elements { write(element) }
        tokens.append("]")
      case .map(let pairs):
        tokens.append("{")
        for part in pairs.flatMap({ [$0.key, $0.value] }) { write(part) }
        tokens.append("}")
      }
    }
    write(root)
    return tokens.joined(separator: " ")
  }

  /// Nil if the text is malformed. `places` is indexed by span.
  static func item(in text: String, places: [Place]) -> Item? {
    var reader = ItemTokens(places: places, rest: text.split(separator: " ")[...])
    let root = reader.item(depth: 0)
    return reader.rest.isEmpty ? root : nil
  }

  private mutating func item(depth: Int) -> Item? {
    if let mark = rest.first, mark.first == "@" {
      rest.removeFirst()
      origin = mark.last == "g" ? .guess : mark.last == "d" ? .providerDefault : .fact
      guard let span = Int(mark.dropFirst().dropLast(origin == .fact ? 0 : 1)), places.indices.contains(span)
      else { return nil }
      place = places[span]
    }
    guard depth <= Self.deepest, let token = rest.popFirst() else { return nil }
    var result = Item(content: .empty, place: place, origin: origin)
    switch token {
    case "~": break
    case "?": result.content = .faulty
    case "]", "}": return nil
    case "[":
      guard let elements = items(until: "]", depth: depth) else { return nil }
      result.content = .list(elements)
    case "{":
      guard let parts = items(until: "}", depth: depth), parts.count.isMultiple(of: 2) else { return nil }
      result.content = .map(stride(from: 0, to: parts.count, by: 2).map { Pair(key: parts[$0], value: parts[$0 + 1]) })
    default:
      guard let text = Self.decoded(token.drop { $0 == "'" }) else { return nil }
      result.content = .scalar(text, isPlain: token.first != "'")
    }
    return result
  }

  private mutating func items(until end: Substring, depth: Int) -> [Item]? {
    var items: [Item] = []
    while rest.first != end {
      guard let next = item(depth: depth + 1) else { return nil }
      items.append(next)
    }
    rest.removeFirst()
    return items
  }

  private static func encoded(_ text: String) -> String {
    text.utf8.map { byte in
      let isLiteral = (0x21..<0x7F).contains(byte) && !"@{}[]~?'%\"\\".utf8.contains(byte)
      return isLiteral ? String(Unicode.Scalar(byte)) : "%" + hexadecimal(UInt64(byte), digits: 2)
    }.joined()
  }

  private static func decoded(_ token: Substring) -> String? {
    let pieces = token.split(separator: "%", omittingEmptySubsequences: false)
    var bytes = Array(pieces[0].utf8)
    for piece in pieces.dropFirst() {
      guard let byte = UInt8(piece.prefix(2), radix: 16) else { return nil }
      bytes += [byte] + piece.dropFirst(2).utf8
    }
    return String(validating: bytes, as: UTF8.self)
  }
}
