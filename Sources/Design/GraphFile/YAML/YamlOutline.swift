/// Where each value of a graph file stands among its bytes, for whoever changes the text.
package struct YamlOutline: Sendable {
  package enum Content: Sendable {
    case empty
    case scalar(String)
    case list([YamlOutline])
    case map([(key: YamlOutline, value: YamlOutline)])
  }

  /// Of an alias: that of its anchor, with the places that it has there.
  package private(set) var content: Content
  /// Without the blanks and comments behind it.
  package private(set) var range: Range<Int>
  package let isFlow: Bool
  package private(set) var isAlias = false

  /// Nil for a text that is no YAML document. Precondition: valid UTF-8 without a byte order mark.
  package static func of(_ bytes: [UInt8]) -> YamlOutline? {
    let text = TextGuard.disarmed(DecimalCommas.replaced(in: bytes, by: TextGuard.commaMark))
    guard let root = try? YamlParser.document(in: text) else { return nil }
    var anchors: [String: YamlOutline] = [:]
    return YamlOutline(root, in: SourceText(file: "", bytes: bytes), &anchors)
  }

  /// A text as a scalar in a flow collection, in quotes where it needs them.
  package static func written(_ text: String) -> String { FlowText.scalar(text) }

  private init(_ node: YamlNode, in source: SourceText, _ anchors: inout [String: YamlOutline]) {
    let start = source.byteOffset(of: node.place)
    var end = source.byteOffset(of: node.end)
    var target: YamlOutline?
    switch node.content {
    case .scalar(let text, let isPlain):
      content = isPlain && ["", "~", "null"].contains(text) ? .empty : .scalar(TextGuard.rearmed(text))
      if isPlain, text.unicodeScalars.first == TextGuard.aliasMark {
        target = anchors[String(text.unicodeScalars.dropFirst())]
      }
      // A block scalar ends behind its line breaks.
      while end > start, [0x20, 0x0A, 0x0D].contains(source.bytes[end - 1]) { end -= 1 }
    case .sequence(let nodes):
      let elements = nodes.map { YamlOutline($0, in: source, &anchors) }
      content = .list(elements)
      if let last = elements.last, !node.isFlow { end = last.range.upperBound }
    case .mapping(let entries):
      let pairs = entries.map {
        (key: YamlOutline($0.key, in: source, &anchors), value: YamlOutline($0.value, in: source, &anchors))
      }
      content = .map(pairs)
      // One pair in a flow list needs no braces.
      let hasBraces = node.isFlow && pairs.first?.key.range.lowerBound != start
      if let last = pairs.last, !hasBraces { end = last.value.range.upperBound }
    }
    (range, isFlow) = (start..<max(start, end), target?.isFlow ?? node.isFlow)
    if let target { (content, isAlias) = (target.content, true) }
    if let anchor = node.anchor { anchors[anchor] = self }
  }
}
