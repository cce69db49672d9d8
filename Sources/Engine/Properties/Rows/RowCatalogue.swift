import Primitives
import ProgressGraph

/// Which steps and effects depend on database rows that several triggers share (docs/rows.md#rows).
struct RowCatalogue: Sendable {
  /// Handlers that may succeed without some of their steps: through a `stop`, a row's branch, or because other work
  /// performs them.
  private(set) var skipping = IdentifierSet<HandlerID>()
  /// The steps that follow a row which the requests share. Any one request runs them for all.
  private(set) var guarded = IdentifierSet<StepID>()
  /// The steps whose key the requests share because they ask for the same work.
  private(set) var keyedByWork = IdentifierSet<StepID>()
  /// The effects that any one of the requests may apply for all: `ValueCatalogue.common`, and those of such steps.
  private(set) var commonEffects: IdentifierSet<NameID>

  let flow: RowFlow
  /// The handlers that timers fire or lead to.
  let timedHandlers: IdentifierSet<HandlerID>
  /// Indexed by handler: its steps with a row.
  let rowSteps: [[StepID]]
  /// True if some row expires or is in memory.
  let canForget: Bool
  /// The stream jobs whose rows go back to a checkpoint, so that a replay can take other branches.
  let rewindingJobs: IdentifierSet<NodeID>

  init(_ index: GraphIndex, values: ValueCatalogue, shared: [NameID]) {
    let graph = index.graph
    flow = RowFlow(index)
    timedHandlers = IdentifierSet(flow.handlers(from: graph.handlerIDs.filter { graph[$0].isFiredByTimer }))
    rowSteps = graph.handlerIDs.map { index.steps(of: $0).filter { graph[$0].row != nil } }
    canForget = graph.rows.contains(where: \.canForget)
    rewindingJobs = IdentifierSet(
      graph.rows.compactMap(\.owner).filter { graph[$0].kind == .stream && graph[$0].state == .rewound })
    commonEffects = values.common
    // A load that shares an ordering key alone asks only whether the effects with another field survive it.
    let workFields = shared.isEmpty ? [] : index.workFields + graph.coarseKeys
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      let canSkip = step.verb.isStop || step.verb.isUnconfirmed || step.row?.branches.isEmpty == false
      if canSkip || flow.followsRow(step.handler) { skipping.insert(step.handler) }
      if flow.fields(followedBy: step.handler).contains(where: shared.contains),
        step.effect.map(values.common.contains) ?? (graph.mostExecutions(of: id) == 1)
      {
        guarded.insert(id)
      }
      if let access = step.row, access.declared == nil, shared.contains(access.field) {
        guarded.formUnion(IdentifierSet(index.steps(guardedBy: id)))
      }
      guard let key = step.verb.identity, shared.contains(key), workFields.contains(key) || index.isCounted(id, by: key)
      else { continue }
      keyedByWork.insert(id)
      // An effect with a counting field is common only if the requests share that field.
      if let name = step.verb.ownEffect, values.fields[name] == nil { commonEffects.insert(name) }
    }
    // A handler may skip a common effect, because the work of another request can apply it instead.
    for step in graph.steps where step.verb.ownEffect.map(commonEffects.contains) == true {
      skipping.insert(step.handler)
    }
  }
}

extension GraphIndex {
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
