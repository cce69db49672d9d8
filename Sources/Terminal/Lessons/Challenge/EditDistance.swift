import Documents

/// The score of a design: how many keys were written, changed or removed. Layout and comments are free.
enum EditDistance {
  static func between(_ old: Item, _ new: Item) -> Int {
    ["nodes", "channels", "logs", "rows"].reduce(0) { $0 + distance(old[$1], new[$1]) }
  }

  static func distance(_ old: Item?, _ new: Item?) -> Int {
    guard let new else { return old == nil ? 0 : 1 }
    guard let old else { return size(of: new) }
    if old.pairs != nil, new.pairs != nil {
      return new.entries().reduce(0) { $0 + distance(old[$1.name], $1.value) }
        + old.entries().count { new[$0.name] == nil }
    }
    guard let before = old.elements, let after = new.elements else {
      return old.text != nil && old.text == new.text ? 0 : size(of: new)
    }
    let steps = distance(unwrapping(before), unwrapping(after))
    return after.allSatisfy { $0.text != nil } ? min(1, steps) : steps
  }

  /// The cheapest way to insert, remove and change elements.
  private static func distance(_ old: [Item], _ new: [Item]) -> Int {
    var row = Array(0...old.count)
    for element in new {
      // A step that only moves is not written anew.
      let insertion = old.contains { distance($0, element) == 0 } ? 1 : size(of: element)
      var next = [row[0] + insertion]
      for (position, former) in old.enumerated() {
        next.append(min(row[position + 1] + insertion, next[position] + 1, row[position] + distance(former, element)))
      }
      row = next
    }
    return row[old.count]
  }

  /// Puts the steps of a `tx` after it, and their number in their place, so that wrapping steps in one is one edit.
  private static func unwrapping(_ steps: [Item]) -> [Item] {
    steps.flatMap { step in
      guard let inner = step["tx"]?.elements else { return [step] }
      let count = Item(content: .scalar("\(inner.count)", isPlain: true), place: step.place)
      let pairs = step.entries().map { $0.name == "tx" ? Pair(key: $0.key, value: count) : $0 }
      return [Item(content: .map(pairs), place: step.place)] + inner
    }
  }

  /// A list of words is the value of one key.
  private static func size(of item: Item) -> Int {
    if item.elements?.allSatisfy({ $0.text != nil }) == true { return 1 }
    return max(1, (item.elements.map(unwrapping) ?? item.children).reduce(0) { $0 + size(of: $1) })
  }
}
