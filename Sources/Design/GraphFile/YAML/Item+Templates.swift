package import Documents

/// Helpers to read the values of infrastructure templates, and to build design values with the same source location.
extension Item {
  package static let nothing = Item(content: .empty, place: .start)

  /// All scalars in this subtree, in order.
  package var texts: [String] { text.map { [$0] } ?? children.flatMap(\.texts) }
  /// CloudFormation reads YAML 1.1, in which an unquoted `yes` or `on` is true as well.
  package var isOn: Bool { text?.lowercased() == "true" || ["yes", "on"].contains(plainText?.lowercased()) }
  package var isOff: Bool { text?.lowercased() == "false" || ["no", "off"].contains(plainText?.lowercased()) }
  package var isTrueOrFalse: Bool { ["true", "false"].contains(text?.lowercased()) }
  package var wholeNumber: Int? { text.flatMap(Double.init).flatMap { abs($0) < 1e12 ? Int($0) : nil } }

  /// Every value stored under `key` in this tree, at any depth.
  package func everything(named key: String) -> [Item] {
    (self[key].map { [$0] } ?? []) + children.flatMap { $0.everything(named: key) }
  }

  // MARK: New values at the same location

  package func word(_ text: String) -> Item {
    Item(content: .scalar(text, isPlain: true), place: place, origin: origin)
  }
  package func list(_ elements: [Item]) -> Item { Item(content: .list(elements), place: place, origin: origin) }
  package func map(pairs: [Pair]) -> Item { Item(content: .map(pairs), place: place, origin: origin) }

  package func map(_ entries: KeyValuePairs<String, Item?>) -> Item {
    map(pairs: entries.compactMap { name, value in value.map { Pair(key: word(name), value: $0) } })
  }

  package func words(_ entries: KeyValuePairs<String, String?>) -> Item {
    map(pairs: entries.compactMap { name, value in value.map { Pair(key: word(name), value: word($0)) } })
  }

  /// A placeholder for a value that is known only at deploy time.
  package var unknown: Item { Item(content: .faulty, place: place) }
  package var guessed: Item { Item(content: content, place: place, origin: .guess) }
  package var byDefault: Item { Item(content: content, place: place, origin: .providerDefault) }

  package func placed(at other: Item) -> Item { moved { _ in other.place } }

  package func moved(_ move: (Place) -> Place) -> Item {
    var copy = self
    if let pairs { copy.content = .map(pairs.map { Pair(key: $0.key.moved(move), value: $0.value.moved(move)) }) }
    if let elements { copy.content = .list(elements.map { $0.moved(move) }) }
    copy.place = move(place)
    return copy
  }

  /// Sets a key of this map. A nil value has no effect.
  package mutating func set(_ key: String, _ value: Item?) {
    guard let value else { return }
    var pairs = pairs ?? []
    let position = pairs.firstIndex { $0.name == key } ?? pairs.count
    pairs.replaceSubrange(position..<min(position + 1, pairs.count), with: [Pair(key: value.word(key), value: value)])
    content = .map(pairs)
  }

  package func without(_ keys: String...) -> Item { map(pairs: entries().filter { !keys.contains($0.name) }) }

  /// Merges this value into `base`: maps recursively, lists by concatenation. In any other case this value wins.
  package func merged(over base: Item?) -> Item {
    if let own = elements, let others = base?.elements { return list(others + own) }
    guard let own = pairs, let others = base?.pairs else { return self }
    return map(
      pairs: own.map { Pair(key: $0.key, value: $0.value.merged(over: base?[$0.name])) }
        + others.filter { self[$0.name] == nil })
  }
}

extension String {
  package func pieces(_ separators: String) -> [String] { split(whereSeparator: separators.contains).map(String.init) }
  package func removing(suffix: String) -> String { hasSuffix(suffix) ? String(dropLast(suffix.count)) : self }
  package func after(_ mark: String) -> String? { firstRange(of: mark).map { String(self[$0.upperBound...]) } }

  /// This string with each `${NAME}` replaced by `value(NAME)`, unless that is nil.
  package func substituting(_ value: (String) -> String?) -> String {
    guard utf8.contains(UInt8(ascii: "$")) else { return self }
    var (result, rest) = ("", self[...])
    while result.utf8.count <= TextGuard.maximumBytes, let open = rest.firstRange(of: "${"),
      let close = rest[open.upperBound...].firstIndex(of: "}")
    {
      result += rest[..<open.lowerBound]
      result += value(String(rest[open.upperBound..<close])) ?? String(rest[open.lowerBound...close])
      rest = rest[close...].dropFirst()
    }
    return result + rest
  }
}
