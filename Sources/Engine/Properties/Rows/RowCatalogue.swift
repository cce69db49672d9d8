import Primitives
import ProgressGraph

/// Which steps and effects depend on database rows that several triggers share (docs/rows.md#rows).
struct RowCatalogue: Sendable {
  /// Handlers that may succeed without some of their steps: through a `stop`, a row's branch, or because other work
  /// performs them.
  private(set) var skipping = IdentifierSet<HandlerID>()
  /// The steps under a `found` or `missing` branch on a row that triggers share. Any one trigger runs them for all.
  private(set) var guarded = IdentifierSet<StepID>()
  /// The effects of those steps.
  private(set) var guardedEffects = IdentifierSet<NameID>()
  /// The fields whose equal values mean that two triggers request the same work: those of a declared row, and those
  /// that select a row whose `found` or `missing` branch does more than write that row.
  private var workFields = IdentifierSet<NameID>()
  /// The steps whose key is such a field, or the field by which `once` counts their own effects.
  private(set) var keyedByWork = IdentifierSet<StepID>()
  /// The effects that should be applied once in total, by any one of the triggers, rather than once per trigger.
  private(set) var commonEffects = IdentifierSet<NameID>()
  /// The names of the database rows that all triggers of the load access with the same key.
  private(set) var sharedRows = IdentifierSet<NameID>()

  let flow: RowFlow
  /// True if some row expires or is in memory.
  let canForget: Bool
  /// The stream jobs whose rows go back to a checkpoint, so that a replay can take other branches.
  let rewindingJobs: IdentifierSet<NodeID>

  init(_ index: GraphIndex, shared: [NameID]) {
    let graph = index.graph
    flow = RowFlow(index)
    canForget = graph.rows.contains(where: \.canForget)
    rewindingJobs = IdentifierSet(
      graph.rows.compactMap(\.owner).filter { graph[$0].kind == .stream && graph[$0].state == .rewound })
    for entry in graph.expectations.oncePerValue where shared.contains(entry.field) {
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
    workFields.formUnion(IdentifierSet(graph.nodes.compactMap(index.fieldOfSameWork).filter(shared.contains)))
    guard !workFields.isEmpty || !commonEffects.isEmpty else { return }
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      guard let key = step.verb.identity, shared.contains(key),
        workFields.contains(key) || index.isCounted(id, by: key)
      else { continue }
      keyedByWork.insert(id)
      // An effect with a counting field is common only if the triggers share that field.
      if let name = step.verb.ownEffect, graph.expectations.countingField(of: name) == nil {
        commonEffects.insert(name)
      }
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
    if field == flow.rowField(of: step) { workFields.insert(field) }
    guard let effect else { return }
    guardedEffects.insert(effect)
    commonEffects.insert(effect)
  }
}

extension GraphIndex {
  /// The field by which a node with `busy` takes two starts for the same work; nil if another key tells them apart.
  fileprivate func fieldOfSameWork(at node: Node) -> NameID? {
    guard node.busy != .wait else { return nil }
    let starts = graph.stepIDs.filter { receivers(of: $0).contains(where: node.handlers.contains) }
    let keys = starts.compactMap { graph[$0].verb.identity }.filter { !graph.isFresh($0) }
    return keys.allSatisfy { $0 == node.serial } ? node.serial : nil
  }

  /// True if `once` counts the step's effect by the field. A call or message has to lead to such an effect, and to no
  /// required one that is counted in another way.
  fileprivate func isCounted(_ step: StepID, by field: NameID) -> Bool {
    let expected = graph.expectations
    guard let vertex = vertex(after: step) else { return graph[step].effect.flatMap(expected.countingField) == field }
    let handlers = handlers(below: [vertex])
    let own = [
      graph[step].verb.callee.map { graph[graph[$0].node].name }, graph[step].verb.output.map { graph[$0].name },
    ]
    let effects =
      handlers.flatMap(steps(of:)).compactMap { graph[$0].effect } + own.compactMap { $0.flatMap(name(spelled:)) }
    let others = effects.filter { name in
      // Requests that share the key of a handler share its items.
      let counting = expected.countingField(of: name)
      return counting != field && counting.flatMap(graph.requestField(of:)) != field
    }
    return others.count < effects.count && !others.contains(where: (expected.once + expected.eventually).contains)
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
    return catalogue.rows.keyedByWork.contains(step)
      || key == graph[step].row?.field && catalogue.rows.guarded.contains(step)
  }
}

extension DeclaredRow {
  /// True if a step can find it at `initial` after a committed write.
  var canForget: Bool { isInMemory || expires != nil }
}

extension Graph {
  func expiresByTimer(_ row: Int) -> Bool { rows[row].expires != nil && storage(ofRow: row) != .job }

  func isLastingTransition(_ step: StepID) -> Bool { self[step].isTransition && rowStorage(at: step) != .memory }
}
