import Primitives
import ProgressGraph

/// The values of the effects under one load (Tests/Engine/OutcomeTests/README.md#the-value-of-an-effect).
struct ValueCatalogue: Sendable {
  /// The field that counts each effect, if it is not its request. For lookup only.
  private(set) var fields: [NameID: NameID] = [:]
  /// The effects in whose field all requests of the load agree, so that they can form a group or undo each other.
  private(set) var agreed = IdentifierSet<NameID>()
  /// The effects that exclude others of any request of the load.
  private(set) var rivalling = IdentifierSet<NameID>()
  /// The effects for which all requests of the load are the same work, which any of them or a sweep may do.
  private(set) var common = IdentifierSet<NameID>()
  /// The effects that must happen for each value of their field, whichever key skips them.
  private(set) var strict = IdentifierSet<NameID>()
  /// Indexed by implication: `Graph.field(of:)`.
  let implicationFields: [NameID?]
  /// The innermost field of the waits for each signal, where they agree. For lookup only.
  private var signalFields: [NameID: NameID] = [:]
  /// The effects whose field the file states.
  private(set) var stated = IdentifierSet<NameID>()
  /// Indexed by step: the steps with `by` around it, outermost first.
  let itemSteps: [[StepID]]
  /// Indexed by step: the level of the innermost of those. A loop decides inside its own turn.
  let levels: [Int?]
  let hasItems: Bool
  /// True if a key or a row can stand for several values of some effect.
  private(set) var canConfuseValues = false

  /// - Parameter shared: the fields that have one value in all requests of the load.
  init(_ index: GraphIndex, shared: [NameID]) {
    let graph = index.graph
    hasItems = !graph.itemFields.isEmpty
    itemSteps = graph.stepIDs.map { graph.itemSteps(around: $0).reversed() }
    levels = zip(graph.steps, itemSteps).map { step, around in
      let own = step.verb.forks ? nil : step.itemField
      return graph.itemField(own ?? around.last.flatMap { graph[$0].itemField })?.level
    }
    implicationFields = graph.expectations.implies.map(graph.field(of:))
    canConfuseValues = hasItems || !shared.isEmpty
    let sharesCoarseKey = !shared.isEmpty && graph.coarseKeys.contains(where: shared.contains)
    for value in graph.expectations.values {
      if value.isOncePerValue || value.source == .item { fields[value.effect] = value.field }
      if value.isStated { stated.insert(value.effect) }
      if value.isStated || value.source == .key && sharesCoarseKey && !shared.contains(value.field) {
        strict.insert(value.effect)
      }
      if value.isOncePerValue, shared.contains(value.field) { common.insert(value.effect) }
    }
    guard canConfuseValues else { return }
    let effects = (graph.expectations.values.map(\.effect) + graph.steps.compactMap(\.rowName)).withoutRepeats
    agreed = IdentifierSet(effects.filter { graph.groupingField(of: $0).map(shared.contains) == true })
    rivalling = IdentifierSet(
      graph.expectations.exclusive.joined().filter {
        agreed.contains($0) || graph.excludingField(of: $0).map(shared.contains) == true
      })
    guard hasItems else { return }
    let scopes = ItemScopes(index)
    let waits = graph.stepIDs.flatMap { step in graph[step].verb.awaitedSignals.map { (name: $0, step: step) } }
    for same in waits.grouped(by: \.name) {
      let innermost = same.map { scopes.innermostField(at: [$0.step])?.name }.withoutRepeats
      if innermost.count == 1 { signalFields[same[0].name] = innermost[0] }
    }
  }

  func field(of term: Expectations.Term, in graph: Graph) -> NameID? {
    switch term {
    case .row(let row, _): graph.rows[row].field
    case .effect(let name): fields[name]
    case .signal(let name): signalFields[name]
    }
  }
}

extension EffectCatalogue {
  /// The value for which work owes the effect. Two pieces of work with equal results owe one effect between them.
  func countedValue(of name: NameID, for lineage: Lineage) -> Lineage {
    guard let field = values.fields[name] else { return Lineage(root: lineage.root, items: lineage.items.positions) }
    return Lineage(
      root: shared.contains(field) ? 1 : lineage.root, items: graph.items(lineage.items.positions, deciding: field))
  }

  /// The value of a field, packed.
  func value(of field: NameID, for lineage: Lineage) -> UInt64 {
    graph.value(of: field, for: lineage, isShared: shared.contains(field)).packed
  }
}
