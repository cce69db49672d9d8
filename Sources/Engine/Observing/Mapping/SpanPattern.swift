import GraphFile
import Primitives
import Spans

/// One condition of a selector or a field, ready to be matched against spans.
struct SpanPattern {
  private static let wildcard = UInt8(ascii: "*")

  let attribute: AttributeName
  /// Zipkin has the names of spans in lower case.
  private let ignoresCase: Bool
  /// For a field, each is cut in two at the place of the value.
  private let alternatives: [(before: [UInt8], after: [UInt8])]

  init(_ condition: SpanMapping.Condition, field: String? = nil) {
    attribute = AttributeName(condition.attribute)
    ignoresCase = condition.attribute == "name"
    alternatives = condition.patterns.map { pattern in
      guard let field, let mark = pattern.firstRange(of: "{\(field)}") else { return (Array(pattern.utf8), []) }
      return (Array(pattern[..<mark.lowerBound].utf8), Array(pattern[mark.upperBound...].utf8))
    }
  }

  private init(wholeOf name: String) {
    (attribute, ignoresCase, alternatives) = (AttributeName(name), false, [([], [])])
  }

  /// The attributes that carry a field which `spans.fields` does not name.
  static func usualSources(of field: String) -> [Self] {
    let dotted = String(field.map { $0 == "_" ? "." : $0 })
    return [field, dotted, "app." + field, "app." + dotted].withoutRepeats.map(Self.init(wholeOf:))
  }

  func matches(_ span: RecordedSpan) -> Bool {
    guard let text = span.value(of: attribute)?.bytes else { return false }
    return alternatives.contains { matches($0.before, text[...]) }
  }

  /// The hash of a field's value. Within a pattern, the value is at most one segment of a path.
  func value(in span: RecordedSpan) -> UInt64? {
    guard let whole = span.value(of: attribute), !whole.isEmpty else { return nil }
    let text = whole.bytes
    for (before, after) in alternatives {
      if before.isEmpty, after.isEmpty { return whole.hash }
      // The search tries every place for the value, which is too slow for a payload.
      guard text.count <= 512 else { continue }
      for start in text.indices where matches(before, text[..<start]) {
        var end = text[start...].firstIndex(of: UInt8(ascii: "/")) ?? text.endIndex
        while end > start, !matches(after, text[end...]) { end -= 1 }
        if end > start { return SpanText(slice: text[start..<end]).hash }
      }
    }
    return nil
  }

  private func matches(_ pattern: [UInt8], _ text: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    var (next, position) = (0, text.startIndex)
    var fallback: (next: Int, position: Int)?
    while position < text.endIndex {
      if next < pattern.count, pattern[next] == Self.wildcard {
        next += 1
        fallback = (next, position + 1)
      } else if next < pattern.count,
        pattern[next] == text[position] || ignoresCase && pattern[next].lowercased == text[position].lowercased
      {
        (next, position) = (next + 1, position + 1)
      } else if let resumed = fallback {
        (next, position) = resumed
        fallback = (next, position + 1)
      } else {
        return false
      }
    }
    return pattern[next...].allSatisfy { $0 == Self.wildcard }
  }
}
