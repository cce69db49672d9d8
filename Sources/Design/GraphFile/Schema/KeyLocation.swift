import Documents
import Primitives

/// A map of a graph file in which a key is valid. The help for a misplaced key names these.
struct KeyLocation: Sendable {
  let key: Table.Key
  /// What `path` starts from, such as "a step"; nil for the top of the file.
  private let owner: String?
  /// The keys from the owner down to the map. A key that holds a list is followed by `listMark`.
  private let path: [String]
  /// The entry that selects the owner's variant, such as `call: …`.
  private let selector: String?

  /// The locations of a key, nearest to the top of the file first.
  static func all(of name: String) -> [KeyLocation] { byName[name] ?? [] }

  /// The keys of all maps.
  static let names = byName.keys.sorted()

  /// Says where to write the pair, as in "in `expect: {rides_out: 2m}`". Nil without locations.
  static func phrase(for pair: Pair, at locations: [KeyLocation]) -> String? {
    guard let name = locations.first?.key.name else { return nil }
    let entry = "\(name): \(EverydayWords.written(pair.value) ?? "…")"
    // One variant of a step or a fault is enough as an example.
    let phrases = locations.grouped { $0.owner ?? $0.path.joined(separator: "/") }.map { $0[0].phrase(for: entry) }
    return phrases.prefix(3).joined(separator: ", or ")
  }

  /// True if the value is one of the key's own words, which makes it almost certain that this key is meant.
  func hasWord(_ value: Item) -> Bool {
    guard let text = value.text, case .scalar(let forms) = key.shape else { return false }
    return forms.contains { form in
      if case .word = form { (try? form.canonical(text)) != nil } else { false }
    }
  }

  private func phrase(for entry: String) -> String {
    if owner == nil, path.isEmpty { return "at the top of the file" }
    var nested = "{\(entry)}"
    for name in path.reversed() { nested = name == Self.listMark ? "[\(nested)]" : "{\(name): \(nested)}" }
    let entries = nested.dropFirst().dropLast()
    guard let owner else { return "in `\(entries)`" }
    return "in \(owner), as in `{\(selector.map { $0 + ", " } ?? "")\(entries)}`"
  }

  // MARK: Walking the schema

  private static let listMark = "-"
  /// These occur at several paths, so their locations start from themselves.
  private static let owners = [StepTables.steps, StepTables.faults, LogTables.protocols]

  private static let byName: [String: [KeyLocation]] = {
    var locations = keys(in: .table(Tables.graph), at: []).sorted { $0.path.count < $1.path.count }
      .map { KeyLocation(key: $0.key, owner: nil, path: $0.path, selector: nil) }
    for variants in owners {
      for (name, table) in variants.tables {
        let selector: (key: String, value: String) =
          if case .value(let key) = variants.discriminator { (key, name) } else { (name, "…") }
        locations += keys(in: .table(table), at: []).map { key, path in
          let entry = (path.first ?? key.name) == selector.key ? nil : "\(selector.key): \(selector.value)"
          return KeyLocation(key: key, owner: variants.noun, path: path, selector: entry)
        }
      }
    }
    return Dictionary(grouping: locations, by: \.key.name)
  }()

  private static func keys(in shape: Shape?, at path: [String]) -> [(key: Table.Key, path: [String])] {
    switch shape {
    case nil, .scalar, .step, .steps: return []
    case .list(let element, _, _): return keys(in: element, at: path + [listMark])
    case .names(_, let value, _): return keys(in: value, at: path + [path.last == "trigger" ? "CHANNEL" : "NAME"])
    case .mixed(_, let list, let map): return keys(in: map ?? list, at: path)
    case .table(let table):
      return table.keys.flatMap { [(key: $0, path: path)] + keys(in: $0.shape, at: path + [$0.name]) }
    case .variants(let variants):
      if owners.contains(where: { $0.noun == variants.noun }) { return [] }
      return variants.tables.flatMap { keys(in: .table($0.table), at: path) }
    }
  }
}
