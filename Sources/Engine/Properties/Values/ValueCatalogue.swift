import Primitives
import ProgressGraph

/// Says for which value each effect is owed (docs/judge.md#for-which-value-an-effect-is-owed).
struct ValueCatalogue: Sendable {
  /// The field that counts each effect, if it is not its trigger. For lookup only.
  private(set) var fields: [NameID: NameID] = [:]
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

  /// - Parameter names: indexed by step, those of its own effect.
  init(_ index: GraphIndex, names: [[NameID]]) {
    let graph = index.graph
    hasItems = !graph.itemFields.isEmpty
    itemSteps = graph.stepIDs.map { graph.itemSteps(around: $0).reversed() }
    levels = zip(graph.steps, itemSteps).map { step, around in
      let own = step.verb.forks ? nil : step.itemField
      return graph.itemField(own ?? around.last.flatMap { graph[$0].itemField })?.level
    }
    if hasItems {
      let scopes = ItemScopes(index)
      func innermostFields(of names: (StepID) -> [NameID]) -> [NameID: NameID] {
        var found: [NameID: NameID] = [:]
        let uses = graph.stepIDs.flatMap { step in names(step).map { (name: $0, step: step) } }
        for same in uses.grouped(by: \.name) {
          let innermost = same.map { scopes.innermostField(at: [$0.step])?.name }.withoutRepeats
          if innermost.count == 1 { found[same[0].name] = innermost[0] }
        }
        return found
      }
      fields = innermostFields { names[$0.index] }
      signalFields = innermostFields { graph[$0].verb.awaitedSignals }
    }
    let counted = graph.expectations.oncePerValue
    for entry in counted.reversed() { fields[entry.effect] = entry.field }
    stated = IdentifierSet(counted.filter(\.isStated).map(\.effect))
    canConfuseValues = hasItems || !counted.isEmpty && graph.contendedFields.count > 1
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
