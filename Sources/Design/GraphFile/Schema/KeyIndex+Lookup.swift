package import Documents

extension KeyIndex {
  /// The manual's entry for the key at the end of a path, in Markdown. Nil for a name, and for an unknown key.
  ///
  /// - Parameter path: the keys from the top of a file, with list entries named by their position.
  package static func entry(at path: [String], in root: Item) -> String? {
    guard let (key, table) = key(at: path[...], in: root, .table(Tables.graph)) else {
      return nil
    }
    let usual = key.isRequired ? "Required." : key.defaultValue.map { "Default: \($0)." }
    let paragraphs = [
      ["`\(key.name)` in \(table.noun)"], [key.summary, key.details], ["Value: \(key.shape.notation).", usual],
    ]
    return withoutLinks(paragraphs.map { $0.compactMap(\.self).joined(separator: " ") }.joined(separator: "\n\n"))
  }

  private static func key(at path: ArraySlice<String>, in item: Item, _ shape: Shape?)
    -> (Table.Key, Table)?
  {
    guard let name = path.first, let child = item.position(of: name).map({ item.children[$0] }) else { return nil }
    switch shape {
    case nil, .scalar: return nil
    case .list(let inner, _, _), .names(_, let inner, _): return key(at: path.dropFirst(), in: child, inner)
    case .table(let table):
      guard let found = table.key(name) else { return nil }
      return path.count == 1 ? (found, table) : key(at: path.dropFirst(), in: child, found.shape)
    case .variants(let variants):
      return key(at: path, in: item, Respelling.table(of: item, among: variants).map(Shape.table))
    case .mixed(_, let list, let map): return key(at: path, in: item, item.pairs == nil ? list : map)
    case .step: return key(at: path, in: item, .variants(StepTables.steps))
    case .steps: return key(at: path, in: item, .list(.step))
    }
  }
}
