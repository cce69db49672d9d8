import Primitives
import ProgressGraph

/// The field that counts an effect if the file states none (docs/judge.md#for-which-value-an-effect-is-owed).
extension GraphAssembly {
  mutating func addCountingFields(_ design: GraphIndex) {
    guard graph.hasRows || !graph.itemFields.isEmpty else { return }
    let scopes = graph.itemFields.isEmpty ? nil : ItemScopes(design)
    let flow = graph.rows.isEmpty ? nil : RowFlow(design)
    let guards = fieldsOfGuards(design)
    for name in graph.expectations.once + graph.expectations.atMostOnce
    where graph.expectations.countingField(of: name) == nil {
      let ofItem = scopes.flatMap { itemField(counting: name, $0, design) }
      let field = ofItem ?? guards[name] ?? flow.flatMap { rowField(counting: name, $0, design) }
      if let field { graph.expectations.oncePerValue.append(.init(name, by: field)) }
    }
  }

  /// The innermost field around the effect, unless one item has several of it.
  private func itemField(counting name: NameID, _ scopes: ItemScopes, _ design: GraphIndex) -> NameID? {
    let steps = graph.stepIDs.filter { design.effectNames(of: graph[$0]).contains(name) }
    guard let field = scopes.innermostField(at: steps)?.name else { return nil }
    let isListedTwice = steps.grouped { graph[$0].handler }.contains { design.occurrences(of: $0).contains(1) }
    let isDeeper = steps.contains { scopes.innermostField(at: [$0])?.name != field }
    let hasPlainFanOut = graph.stepIDs.contains {
      graph[$0].verb.forks && graph[$0].itemField == nil && scopes.mayHave(field, at: $0)
    }
    return isListedTwice || isDeeper || hasPlainFanOut ? nil : field
  }

  /// For each `once` effect that its handler skips if its own row exists, the field of that row. For lookup only.
  private func fieldsOfGuards(_ design: GraphIndex) -> [NameID: NameID] {
    var fields: [NameID: NameID] = [:]
    for (id, step) in zip(graph.stepIDs, graph.steps) where step.readsRow {
      for inner in design.steps(deduplicatedBy: id)
      where graph.mostExecutions(of: inner) == 1 && design[inner].role == .forward && graph[inner].row == nil {
        guard let name = graph[inner].verb.ownEffect, graph.expectations.once.contains(name) else { continue }
        if fields[name] == nil { fields[name] = step.row?.field }
      }
    }
    return fields
  }

  /// The field of the declared row that the effect follows, since any trigger or scan may apply it for that row.
  private func rowField(counting name: NameID, _ flow: RowFlow, _ design: GraphIndex) -> NameID? {
    let steps = graph.stepIDs.filter { graph[$0].effect == name }
    // A handler that always does it twice means two effects.
    let certain = steps.filter { design[$0].isCertain && design[$0].event == nil }.map { graph[$0].handler }
    return certain.withoutRepeats.count == certain.count ? steps.lazy.compactMap(flow.countingField).first : nil
  }
}
