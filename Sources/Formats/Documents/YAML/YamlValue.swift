/// A value to write as YAML (`text`) or as JSON (`JSONWriter`). Unlike an `Item`, it has no position.
package enum YamlValue: Hashable, Sendable {
  package struct Entry: Hashable, Sendable {
    package let key: String
    package let value: YamlValue

    package init(key: String, value: YamlValue) { (self.key, self.value) = (key, value) }

    func text(isJSON: Bool) -> String { "\(YamlValue.key(key).text(isJSON: isJSON)): \(value.text(isJSON: isJSON))" }
  }

  case word(String)
  case list([YamlValue])
  case map([Entry])
  /// Text that is already valid single-line YAML, and is written unchanged.
  case verbatim(String)

  package init(_ item: Item) {
    switch item.content {
    case .empty, .faulty: self = .verbatim("~")
    case .scalar(let text, _): self = .word(text)
    case .list(let elements): self = .list(elements.map { YamlValue($0) })
    case .map(let pairs): self = .map(pairs.map { Entry(key: $0.name, value: YamlValue($0.value)) })
    }
  }

  /// The item that parsing it would give, without a position.
  package var item: Item {
    let content: Item.Content =
      switch self {
      case .word(let text), .verbatim(let text): .scalar(text, isPlain: true)
      case .list(let elements): .list(elements.map(\.item))
      case .map(let entries): .map(entries.map { Pair(key: YamlValue.word($0.key).item, value: $0.value.item) })
      }
    return Item(content: content, place: .start)
  }

  /// A number or a Boolean, which JSON writes without quotes.
  package static func literal(_ value: some CustomStringConvertible) -> YamlValue { .verbatim(value.description) }

  /// A text that every YAML reader takes for a string: `no`, `1e3` and `2027-01-31` are quoted.
  package static func string(_ text: String) -> YamlValue {
    let beginsWord = text.first.map { $0.isLetter || $0 == "_" } ?? false
    return beginsWord && !keywords.contains(text.lowercased()) ? .word(text) : .verbatim(quotedJSON(text))
  }

  /// The same for a key, except that `on` stays bare, as in the waivers that people write.
  static func key(_ text: String) -> YamlValue { text == "on" ? .word(text) : string(text) }

  private static let keywords = ["true", "false", "yes", "no", "on", "off", "y", "n", "null"]

  /// The number of settings in this value, counted as the leaf entries of its maps; at least one.
  package var size: Int {
    switch self {
    case .word, .verbatim: 1
    case .list(let elements): max(1, elements.reduce(0) { if case .map = $1 { $0 + $1.size } else { $0 } })
    case .map(let entries): max(1, entries.reduce(0) { $0 + $1.value.size })
    }
  }

  /// The value as one line of YAML (flow style) or JSON, which is valid wherever a value may appear.
  package func text(isJSON: Bool) -> String {
    switch self {
    case .verbatim(let text): return text
    case .word(let word):
      return isJSON && Int(word) == nil && word != "true" && word != "false" ? quotedJSON(word) : FlowText.scalar(word)
    case .list(let elements): return "[" + elements.map { $0.text(isJSON: isJSON) }.joined(separator: ", ") + "]"
    case .map(let entries): return "{" + entries.map { $0.text(isJSON: isJSON) }.joined(separator: ", ") + "}"
    }
  }
}

extension YamlValue: ExpressibleByStringLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
  package init(stringLiteral text: String) { self = .word(text) }

  package init(arrayLiteral elements: YamlValue...) { self = .list(elements) }

  package init(dictionaryLiteral entries: (String, YamlValue)...) {
    self = .map(entries.map { Entry(key: $0.0, value: $0.1) })
  }
}
