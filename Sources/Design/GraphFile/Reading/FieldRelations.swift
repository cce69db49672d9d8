import Documents
import Primitives
import ProgressGraph

/// Reads what the file says about the fields of its requests: `unique` and `belongs_to`.
extension GraphAssembly {
  mutating func readFieldRelations() {
    graph.workflow.unique = requestFields(root["workflow"]?["unique"]?.elements ?? [])
    let pairs = root["workflow"]?["belongs_to"]?.pairs ?? []
    // A field may only link two others.
    let links = pairs.filter { pair in pairs.contains { $0.ownerItems.contains { $0.text == pair.name } } }
    let linking = links.compactMap { $0.key.validName == nil ? nil : intern($0.name, at: $0.key) }
    for pair in pairs {
      guard let field = requestFields([pair.key], also: linking).first else { continue }
      for item in pair.ownerItems {
        guard let owner = requestFields([item], also: linking).first else { continue }
        if graph.fields(sharedWith: [owner]).contains(field) {
          findings.error(
            .conflictingKeys, at: item, "`\(shortened(pair.name))` would belong to itself",
            hint: "use one name for fields that always go together")
        } else {
          graph.workflow.belongsTo.append(.init(field, to: owner))
        }
      }
    }
    let unique = graph.workflow.unique
    graph.workflow.unique += graph.workflow.belongsTo.map(\.field).withoutRepeats.filter {
      !unique.contains($0) && graph.fields(sharedWith: [$0]).contains(where: unique.contains)
    }
  }
}

extension Pair {
  fileprivate var ownerItems: [Item] { value.elements ?? [value] }
}
