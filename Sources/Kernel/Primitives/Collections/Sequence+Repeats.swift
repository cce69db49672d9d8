extension Sequence where Element: Hashable {
  /// The first occurrence of each element, in order.
  public var withoutRepeats: [Element] {
    var seen: Set<Element> = []
    return filter { seen.insert($0).inserted }
  }
}

extension Array {
  /// The elements with equal keys, in the order of each group's first element.
  public func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    let keys = map(key)
    let positions = Dictionary(grouping: indices) { keys[$0] }
    return keys.withoutRepeats.map { (positions[$0] ?? []).map { self[$0] } }
  }
}
