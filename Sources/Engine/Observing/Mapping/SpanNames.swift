import Primitives
import Spans

/// The only texts of spans that a report may print, by their hashes. Each is a pattern that matches the original.
///
/// Beyond a limit all are forgotten, because which of them came first depends on the order of the spans.
package struct SpanNames {
  private static let limit = 20_000
  private static let longest = 60
  private static let separators = Array(" /.:-_".utf8)

  private var texts = LookupTable<UInt64, String>()
  private var scratch: [UInt8] = []

  package subscript(key: UInt32) -> String { texts[UInt64(printable(key))] ?? "*" }

  /// The key under which a text is counted: 0 once the texts are forgotten.
  func printable(_ key: UInt32) -> UInt32 { texts.count > Self.limit ? 0 : key }

  mutating func add(service: SpanText) -> UInt32 {
    let key = service.shortHash
    if texts.count <= Self.limit, texts[UInt64(key)] == nil {
      let start = SpanText(slice: service.bytes.prefix(Self.longest)).string
      texts[UInt64(key)] = service.bytes.count > Self.longest ? start + "*" : start
    }
    return key
  }

  /// Keeps the start of a name, since libraries name spans after statements, prompts and URLs. It ends before a third
  /// word, a second segment of a path, a word with a digit or `@`, or any unusual sign.
  mutating func add(_ name: SpanText) -> UInt32 {
    var (end, wordStart, spaces, slashes) = (0, 0, 0, 0)
    for byte in name.bytes.prefix(Self.longest) {
      if byte == UInt8(ascii: " ") { spaces += 1 }
      if byte == UInt8(ascii: "/") { slashes += 1 }
      // Not every script has spaces between its words.
      if byte >= 0xC0, end >= 12 { break }
      if byte.isLetter {
        end += 1
      } else if Self.separators.contains(byte) {
        end += 1
        wordStart = end
        if spaces > 1 || slashes > 1 || spaces > 0 && byte == UInt8(ascii: ":") { break }
      } else {
        if byte.isDigit { end = wordStart }
        if byte == UInt8(ascii: "@") { end = name.bytes[..<end].lastIndex { " /".utf8.contains($0) } ?? 0 }
        break
      }
    }
    guard end < name.bytes.count else { return add(service: name) }
    var pattern: [UInt8] = []
    swap(&pattern, &scratch)
    defer { scratch = pattern }
    pattern.replaceSubrange(0..., with: name.bytes[..<end])
    pattern.append(UInt8(ascii: "*"))
    return pattern.withUnsafeBufferPointer { add(service: SpanText($0)) }
  }
}
