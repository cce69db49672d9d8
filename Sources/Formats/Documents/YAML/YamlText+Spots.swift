/// Finds keys and values by their text or position, for edits that do not know their paths in advance.
extension YamlText {
  /// A key, or a value of any form.
  package struct Spot: Sendable {
    /// Of a key, it ends with that key.
    package var path: [String]
    package let isKey: Bool
    /// Nil for a list or a map.
    package let text: String?
    fileprivate let place: Place
  }

  /// In the order of the text. What an alias stands for is listed only at its anchor.
  package var spots: [Spot] {
    var spots: [Spot] = []
    func visit(_ item: Item, at path: [String]) {
      guard !item.isAlias else { return }
      spots.append(Spot(path: path, isKey: false, text: item.text, place: item.place))
      for (position, element) in (item.elements ?? []).enumerated() { visit(element, at: path + [String(position)]) }
      for pair in item.pairs ?? [] {
        spots.append(Spot(path: path + [pair.name], isKey: true, text: pair.name, place: pair.key.place))
        visit(pair.value, at: path + [pair.name])
      }
    }
    visit(root, at: [])
    return spots
  }

  /// The innermost key or value that begins at each of these positions, or else last before it.
  package func spots(at places: [Place]) -> [Spot] {
    let all = spots
    return places.compactMap { place in all.last { $0.place <= place } }
  }
}
