/// Writes items in flow style, one canonical way: what a report prints can be read again.
package enum FlowText {
  package static func text(of item: Item) -> String { YamlValue(item).text(isJSON: false) }

  /// Quotes a text if it cannot be a plain scalar in a flow collection.
  package static func scalar(_ text: String) -> String {
    let isPlain =
      !text.isEmpty && text != "~" && text != "null" && text != "Null" && text != "NULL"
      && text.utf8.allSatisfy { byte in
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
          UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "_"), UInt8(ascii: "."), UInt8(ascii: "/"),
          UInt8(ascii: "-"), UInt8(ascii: ">"), UInt8(ascii: " "), UInt8(ascii: "%"), UInt8(ascii: "~"), 0x80...0xFF:
          true
        default: false
        }
      }
      && !(text.utf8.first.map { "->%~ ".utf8.contains($0) } ?? true) && text.utf8.last != 0x20
    if isPlain { return text }
    // Single quotes have no escapes, and fold line breaks.
    if text.utf8.contains(where: { $0 < 0x20 }) { return quotedJSON(text) }
    return "'" + text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "''") + "'"
  }
}
