import Primitives
import ProgressGraph

/// Which steps and effects depend on database rows that several triggers share (docs/semantics.md#rows).
struct RowCatalogue: Sendable {
  /// Handlers that may succeed without some of their steps: through a `stop`, a row's branch, or because other work
  /// performs them.
  private(set) var skipping = IdentifierSet<HandlerID>()
  /// The steps under a `found` or `missing` branch on a row that triggers share. Any one trigger runs them for all.
  private(set) var guarded = IdentifierSet<StepID>()
  /// The effects of those steps.
  private(set) var guardedEffects = IdentifierSet<NameID>()
  /// The fields whose equal values mean that two triggers request the same work: those that `once` counts by, and those
  /// that select a row whose `found` or `missing` branch does more than write that row.
  private(set) var workFields = IdentifierSet<NameID>()
  /// The effects that should be applied once in total, by any one of the triggers, rather than once per trigger.
  private(set) var commonEffects = IdentifierSet<NameID>()
  /// The names of the database rows that all triggers of the load access with the same key.
  private(set) var sharedRows = IdentifierSet<NameID>()

  let flow: RowFlow

  init(_ index: GraphIndex, shared: [NameID]) {
    let graph = index.graph
    flow = RowFlow(index)
    for entry in graph.expectations.oncePerValue where shared.contains(entry.field) {
      workFields.insert(entry.field)
      commonEffects.insert(entry.effect)
    }
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      if step.verb.isStop || step.verb.isUnconfirmed { skipping.insert(step.handler) }
      if flow.followsRow(step.handler) { addWork(at: id, in: graph, shared: shared) }
      guard let access = step.row, let name = step.rowName else { continue }
      if !access.branches.isEmpty { skipping.insert(step.handler) }
      guard shared.contains(access.field) else { continue }
      sharedRows.insert(name)
      for inner in index.steps(guardedBy: id) where access.declared == nil {
        guarded.insert(inner)
        let verb = graph[inner].verb
        if let effect = verb.ownEffect { guardedEffects.insert(effect) }
        // A branch that only creates the row (get-or-create) does not make two triggers' later work the same work.
        let isWork = verb.ownEffect.map { $0 != name } ?? (verb.callee != nil || verb.output != nil)
        if isWork || verb.endsHandler && graph[inner].parent == id { workFields.insert(access.field) }
      }
    }
    guard !workFields.isEmpty else { return }
    for step in graph.steps where step.verb.identity.map(workFields.contains) == true {
      if let name = step.verb.ownEffect { commonEffects.insert(name) }
    }
    // A handler with a once-in-total effect may skip it, because another trigger's work can apply it instead.
    for step in graph.steps where step.verb.ownEffect.map(commonEffects.contains) == true {
      skipping.insert(step.handler)
    }
  }

  /// A step around a declared row is work for the row, which any trigger or scan may do.
  private mutating func addWork(at step: StepID, in graph: Graph, shared: [NameID]) {
    skipping.insert(graph[step].handler)
    let effect = graph[step].effect
    guard let field = effect.flatMap(graph.expectations.countingField) ?? flow.countingField(of: step),
      shared.contains(field)
    else { return }
    guarded.insert(step)
    workFields.insert(field)
    guard let effect else { return }
    guardedEffects.insert(effect)
    commonEffects.insert(effect)
  }
}

extension Evidence {
  /// The applied effects of this name that count for a trigger: its own, or anyone's if expected once in total.
  func effects(named name: NameID, for root: UInt64) -> [Int] {
    catalogue.rows.commonEffects.contains(name) ? effects(named: name) : effects(named: name, under: root)
  }

  /// The indices of all applied effects with this name, whichever trigger caused them.
  func effects(named name: NameID) -> [Int] { effectsByName[name] ?? [] }

  /// True for a step whose idempotency key is shared between triggers on purpose, so that only the first applies it.
  func isKeyedByWork(_ step: StepID) -> Bool {
    guard let key = graph[step].verb.identity else { return false }
    return catalogue.rows.workFields.contains(key)
      || key == graph[step].row?.field && catalogue.rows.guarded.contains(step)
  }
}
