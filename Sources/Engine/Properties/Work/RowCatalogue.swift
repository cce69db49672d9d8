import Primitives
import ProgressGraph

/// The meaning of a design's rows for the triggers that share them (docs/semantics.md#rows).
struct RowCatalogue: Sendable {
  /// Handlers that may succeed without some of their steps: through a `stop`, a row's branch, or because other work
  /// performs them.
  private(set) var skipping = IdentifierSet<HandlerID>()
  /// Steps that any trigger performs for all, because `found` or `missing` on a shared row decides whether they run.
  private(set) var guarded = IdentifierSet<StepID>()
  /// Shared fields that identify a piece of work: those of rows that guard more than their own write, and
  /// those that `once` counts by.
  private(set) var workFields = IdentifierSet<NameID>()
  /// Effects that all triggers together apply once.
  private(set) var commonEffects = IdentifierSet<NameID>()
  /// The names of rows that the triggers share.
  private(set) var sharedRows = IdentifierSet<NameID>()

  init(_ index: GraphIndex, shared: [NameID]) {
    let graph = index.graph
    for entry in graph.expectations.oncePerValue where shared.contains(entry.field) {
      workFields.insert(entry.field)
      commonEffects.insert(entry.effect)
    }
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      if step.verb.isStop { skipping.insert(step.handler) }
      guard let access = step.row, let name = step.rowName else { continue }
      if !access.branches.isEmpty { skipping.insert(step.handler) }
      guard shared.contains(access.field) else { continue }
      sharedRows.insert(name)
      for inner in index.steps(guardedBy: id) {
        guarded.insert(inner)
        let verb = graph[inner].verb
        // A get-or-create protects only the row itself: each trigger still has its own work after it.
        let isWork = verb.ownEffect.map { $0 != name } ?? (verb.callee != nil || verb.output != nil)
        if isWork || verb.endsHandler && graph[inner].parent == id { workFields.insert(access.field) }
      }
    }
    guard !workFields.isEmpty else { return }
    for step in graph.steps where step.verb.identity.map(workFields.contains) == true {
      if let name = step.verb.ownEffect { commonEffects.insert(name) }
    }
    // Other work may apply a common effect instead of work that was interrupted.
    for step in graph.steps where step.verb.ownEffect.map(commonEffects.contains) == true {
      skipping.insert(step.handler)
    }
  }
}

extension Evidence {
  /// The effects of this name that count for a root trigger: its own, or for a common effect those of all triggers.
  func effects(named name: NameID, for root: UInt64) -> [Int] {
    catalogue.rows.commonEffects.contains(name) ? effects(named: name) : effects(named: name, under: root)
  }

  /// The effects of this name, under any root trigger.
  func effects(named name: NameID) -> [Int] { effectsByName[name] ?? [] }

  /// True for a step whose key is meant to make a second trigger do nothing.
  func isKeyedByWork(_ step: StepID) -> Bool {
    guard let key = graph[step].verb.identity else { return false }
    return catalogue.rows.workFields.contains(key)
      || key == graph[step].row?.field && catalogue.rows.guarded.contains(step)
  }
}
