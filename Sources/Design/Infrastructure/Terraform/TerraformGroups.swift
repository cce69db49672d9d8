import Documents
import GraphFile

/// The Terraform blocks with no instance or with several, so that an overlay can name a block as a whole.
struct TerraformGroups {
  /// The ids of the instances of each block, by its name and by its address, both without instance keys.
  private var members: [String: [String]] = [:]
  /// The names and addresses of the blocks without instances.
  private var absent: [String] = []

  mutating func add(_ id: String, to names: [String]) {
    for name in names { members[name, default: []].append(id) }
  }

  mutating func addAbsent(_ names: [String]) { absent += names }

  /// The overlay with one entry for each instance in place of an entry for a block. An instance's own keys win.
  func spread(_ overlay: Item, over resources: [Resource]) -> Item {
    guard !members.isEmpty || !absent.isEmpty, overlay.pairs != nil else { return overlay }
    return overlay.map(
      pairs: overlay.entries().map { section in
        guard ["nodes", "channels"].contains(section.name), section.value.pairs != nil else { return section }
        let all = section.value.entries().map { ($0, instances(named: $0, in: section.name, resources)) }
        var entries = all.filter { $0.1 == nil }.map(\.0)
        for (entry, names) in all {
          for name in names ?? [] {
            if let own = entries.firstIndex(where: { $0.name == name }) {
              let keys = entries[own].value
              entries[own].value = keys.map(
                pairs: keys.entries() + entry.value.entries().filter { keys[$0.name] == nil })
            } else {
              entries.append(Pair(key: entry.key.word(name), value: entry.value))
            }
          }
        }
        return Pair(key: section.key, value: section.value.map(pairs: entries))
      })
  }

  /// The nodes or channels that an entry of the overlay stands for; nil if it does not name a block.
  private func instances(named entry: Pair, in section: String, _ resources: [Resource]) -> [String]? {
    let name = entry.name.withoutAsyncSuffix
    let suffix = entry.name.dropFirst(name.count)
    let isAbsent = absent.contains { name == $0 || name.hasPrefix($0 + "-") || name.hasPrefix($0 + ".") }
    guard members[name] != nil || isAbsent, entry.value["kind"] ?? entry.value["product"] == nil else { return nil }
    let fitting = resources.filter { $0.kind != .other && $0.kind.isNode == (section == "nodes" || !suffix.isEmpty) }
    guard !fitting.contains(where: { $0.name == name || $0.address == name }) else { return nil }
    let ids = Set(members[name] ?? [])
    let names = fitting.filter { ids.contains($0.id) }.map { $0.name + suffix }
    return names.isEmpty && !isAbsent ? nil : names
  }
}
