import Documents

/// An edit of a valid graph file, in canonical spelling. Only the parts that the edit changed are respelled.
///
/// A part is an entry of a map of names, such as a node, or else a top-level value. Its shape depends on no other part.
struct EditedDocument {
  /// As `Respelling` would make it.
  let whole: Item
  /// The same with a placeholder for each unchanged part, which the schema check then skips.
  let changes: Item

  /// - Parameter known: the canonical document before the edit.
  init(_ document: Item, editOf known: Item) {
    let spelling = Respelling(of: document)
    // A scalar is read differently once it names something, or no longer does.
    let changedNames = spelling.names.symmetricDifference(Respelling(of: known).names)
    func respelled(_ part: Item, _ shape: Shape?) -> Self {
      let canonical = spelling.item(part, shape)
      return Self(whole: canonical, changes: canonical)
    }
    self.init(document, editOf: known, changedNames) { section, former in
      let shape = Tables.graph.key(section.name)?.shape
      guard case .names(_, let entryShape, _) = shape, let former else { return respelled(section.value, shape) }
      return Self(section.value, editOf: former, changedNames) { entry, _ in respelled(entry.value, entryShape) }
    }
  }

  private init(whole: Item, changes: Item) { (self.whole, self.changes) = (whole, changes) }

  /// - Parameter read: reads a changed value of the map, given its former value.
  private init(_ map: Item, editOf known: Item, _ changedNames: Set<String>, read: (Pair, Item?) -> Self) {
    guard let pairs = map.pairs else {
      self.init(whole: map, changes: map)
      return
    }
    let former = known.valuesByKey
    var (whole, changes) = (pairs, pairs)
    for position in pairs.indices {
      let (pair, before) = (pairs[position], former[pairs[position].name])
      let unchanged = before.flatMap { pair.value.respelled(like: $0, excluding: changedNames) }
      let part = unchanged.map { Self(whole: $0, changes: $0.unknown) } ?? read(pair, before)
      (whole[position].value, changes[position].value) = (part.whole, part.changes)
    }
    self.init(
      whole: Item(content: .map(whole), place: map.place), changes: Item(content: .map(changes), place: map.place))
  }
}
