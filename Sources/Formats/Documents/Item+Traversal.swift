/// Passes over every value of a document. They are in this optimized module because each draft of a design takes them.
extension Item {
  /// This tree without the byte ranges and styles of its collections. Nil if it needs more than that to be read: it has
  /// a tag, an anchor, an alias, a merge key, a repeated key, or a key that is not a scalar.
  package var plainTree: Item? {
    guard notation == nil, !isAlias else { return nil }
    switch content {
    case .empty, .faulty, .scalar: return self
    case .list(var elements):
      for position in elements.indices {
        guard let element = elements[position].plainTree else { return nil }
        elements[position] = element
      }
      return Item(content: .list(elements), place: place)
    case .map(var pairs):
      var names = Set<String>(minimumCapacity: pairs.count)
      for position in pairs.indices {
        guard let name = pairs[position].key.plainTree?.text, name != "<<", names.insert(name).inserted,
          let value = pairs[position].value.plainTree
        else { return nil }
        pairs[position].value = value
      }
      return Item(content: .map(pairs), place: place)
    }
  }

  /// The keys at any depth, and the scalars under `namingKeys`. Leaves out each `skipped` key and its value.
  package func names(alsoUnder namingKeys: Set<String>, skipping skipped: String) -> Set<String> {
    var names: Set<String> = []
    func collect(in item: Item) {
      for element in item.elements ?? [] { collect(in: element) }
      for pair in item.pairs ?? [] where pair.name != skipped {
        names.insert(pair.name)
        if let name = pair.value.typed ?? pair.value.text, namingKeys.contains(pair.name) { names.insert(name) }
        collect(in: pair.value)
      }
    }
    collect(in: self)
    return names
  }

  /// True if a map at any depth has this key.
  package func hasKey(_ name: String) -> Bool {
    switch content {
    case .empty, .faulty, .scalar: false
    case .list(let elements): elements.contains { $0.hasKey(name) }
    case .map(let pairs): pairs.contains { $0.name == name || $0.value.hasKey(name) }
    }
  }

  /// This value with the canonical spellings of `known`. Nil if the two were typed differently, or if a scalar is in
  /// `excluded`.
  package func respelled(like known: Item, excluding excluded: Set<String>) -> Item? {
    switch (content, known.content) {
    case (.empty, .empty): return self
    case (.scalar(let text, let isPlain), .scalar(let canonical, let wasPlain)):
      guard text == known.typed ?? canonical, isPlain == wasPlain, !excluded.contains(text) else { return nil }
      return known.typed == nil ? self : Item(content: known.content, place: place, typed: text, origin: origin)
    case (.list(var elements), .list(let others)) where elements.count == others.count:
      for position in elements.indices {
        guard let element = elements[position].respelled(like: others[position], excluding: excluded) else {
          return nil
        }
        elements[position] = element
      }
      return Item(content: .list(elements), place: place, origin: origin)
    case (.map(var pairs), .map(let others)) where pairs.count == others.count:
      for position in pairs.indices {
        guard pairs[position].name == others[position].name,
          let value = pairs[position].value.respelled(like: others[position].value, excluding: excluded)
        else { return nil }
        pairs[position].value = value
      }
      return Item(content: .map(pairs), place: place, origin: origin)
    case (.empty, _), (.faulty, _), (.scalar, _), (.list, _), (.map, _): return nil
    }
  }

  /// The values of a map. Precondition: its keys are distinct.
  package var valuesByKey: [String: Item] {
    Dictionary(uniqueKeysWithValues: (pairs ?? []).map { ($0.name, $0.value) })
  }

  /// Changes each value of a map, given its key. Any other item stays as it is.
  package func mapValues(_ change: (String, Item) -> Item) -> Item {
    guard let pairs else { return self }
    let changed = pairs.map { Pair(key: $0.key, value: change($0.name, $0.value)) }
    return Item(content: .map(changed), place: place, origin: origin)
  }

  package func mapChildren(_ change: (Item) -> Item) -> Item {
    guard let elements else { return mapValues { change($1) } }
    return Item(content: .list(elements.map(change)), place: place, origin: origin)
  }

  /// This map, with missing keys taken from `defaults`.
  package func over(_ defaults: Item?) -> Item {
    guard let further = defaults?.pairs else { return self }
    return Item(content: .map((pairs ?? []) + further.filter { self[$0.name] == nil }), place: place)
  }
}
