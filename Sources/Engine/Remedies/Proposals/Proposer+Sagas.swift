import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph

/// Remedies that compensate work: an `undo` for each step, and a receiver that refuses cancelled requests.
extension Proposer {
  /// Proposals to add `undo` steps: first to all steps together, since a saga needs every one, then to each alone.
  var undos: [Proposal] {
    let each = sagaSteps.filter { graph[$0].undo == nil }.map(undos(of:))
    let all = each.compactMap(\.first).joined()
    let possible = all.filter { !$0.isLastResort }
    return [possible, Array(all)].map { $0.isEmpty ? [] : $0 + (cancellations.first ?? []) } + each.joined()
  }

  /// Edits that add `cancels` to existing `undo` handlers, so that a request which arrives after its undo is refused.
  var cancellations: [Proposal] {
    let changes = sagaSteps.flatMap { id -> [Change] in
      guard let callee = graph[id].verb.callee, let undoing = graph[id].undo.flatMap({ graph[$0].verb.callee })
      else { return [] }
      return cancellations(of: callee, in: undoing)
    }.withoutRepeats
    return [changes] + changes.map { [$0] }
  }

  /// A workflow in which no step can refuse needs no undo: it retries each step, and then waits for an operator.
  var forwardRecoveries: [Proposal] {
    let workflows = (nodes + calls.map(\.from)).withoutRepeats.filter { graph[$0].work == .durable }
    return workflows.compactMap { node in
      let own = graph[node].handlers.flatMap(index.steps)
      guard !plansForFailure(node), own.contains(where: graph.canGiveUp(at:)),
        !graph[node].handlers.contains(where: canRefuseBegunWork)
      else { return nil }
      let retries = graph[node].policy.retry == .times(0) ? [set("retry", "3", on: node, .retry)] : []
      return retries + own.flatMap(boundedAttempts) + keys(toRepeat: own) + [pause(of: node)]
    }
  }

  /// False for a check or a claim before the work: to refuse there leaves nothing to take back.
  private func canRefuseBegunWork(in handler: HandlerID) -> Bool {
    let work = graph[handler].steps.drop { !index.changesSomething($0) }
    let beginsWithRowWrite = work.first.map { graph[$0].writesRow } ?? false
    return work.dropFirst(beginsWithRowWrite ? 1 : 0).contains(where: index.canRefuse)
  }

  /// True if the design says what happens when this workflow gives up. A pause would bypass that.
  func plansForFailure(_ node: NodeID) -> Bool {
    let own = graph[node].handlers.flatMap(index.steps)
    return !graph.expectations.compensatedBy.isEmpty
      || own.contains { graph[$0].undo != nil || graph[$0].verb.onError != .fail }
  }

  /// False after an edit has added an undo. Only one that the file has shows what the business can take back.
  var hasOnlyWrittenUndos: Bool { !draft.changes.contains { $0.kind == .undo } }

  /// A timeout and retries for a call that has none.
  private func boundedAttempts(at step: StepID) -> [Change] {
    guard case .call(let call) = graph[step].verb, call.isAwaited else { return [] }
    let retry = graph.retry(of: step) == .times(0) ? [set("retry", "3", on: step, .retry)] : []
    guard call.timeout == .forever, let work = coupling.slowest.answer[call.handler.index] else { return retry }
    return retry + [set("timeout", .duration(max(work.withMargin, .seconds(60))), on: step, .timeouts)]
  }

  /// The steps suspected of causing the defect, plus the other calls of their durable workflows.
  private var sagaSteps: [StepID] {
    let runs = calls.map(\.caller).filter { graph[graph[$0].node].work == .durable }.withoutRepeats
    let siblings = runs.flatMap(index.steps).filter { graph[$0].verb.callee != nil }
    return (steps + calls.map(\.step) + siblings).withoutRepeats.filter { id in
      // Skip a handler's only step: nothing in the handler can fail after it, so only the caller needs an `undo`.
      index.steps(of: graph[id].handler).count > 1 && index[id].role == .forward && index[id].transaction == nil
        && graph[graph.node(of: id)].kind != .client
    }
  }

  /// Proposals to give one step an `undo`. For a call, the callee's unused handlers are tried as the undo first.
  private func undos(of id: StepID) -> [Proposal] {
    guard case .call(let call) = graph[id].verb else {
      return graph[id].effect == nil
        ? [] : [[inventing(set("undo", opposite(of: id), on: id, .undo), at: id, for: [id])]]
    }
    guard let first = effects(of: call.handler).first, !isSharedWork(id, call) else { return [] }
    let idle = graph[call.target].handlers.filter { graph[$0].triggers == [.rpc] && index.callers(of: $0).isEmpty }
    let existing = idle.compactMap { handler in
      graph[handler].name.map {
        [Change(.undo, subject(of: id), [undo(id, by: $0, of: call.target)])]
          + cancellations(of: call.handler, in: handler)
      }
    }
    // If the caller never abandons the call, its `undo` cannot overtake it, so an unnamed handler can stay as it is.
    // But only the callee can write to its database.
    let writes = effects(of: call.handler).contains(where: isWrite)
    guard graph[call.handler].name != nil || graph.canAbandonCall(at: id) || writes else {
      return [[inventing(set("undo", opposite(of: first), on: id, .undo), at: id, for: [first])]]
    }
    return existing + [[newHandler(undoing: id, call)]]
  }

  /// True if the call has an effect that happens once for a field which several requests share, such as a gift card.
  /// Its key would outlast an undo, and so refuse every later request.
  private func isSharedWork(_ id: StepID, _ call: Call) -> Bool {
    guard let key = graph[id].verb.identity else { return false }
    return effects(of: call.handler).compactMap(countingField).contains {
      $0 != key && graph.itemField($0) == nil && !graph.workflow.unique.contains($0)
    }
  }

  private func newHandler(undoing id: StepID, _ call: Call) -> Change {
    let (node, effects) = (graph[call.target], effects(of: call.handler))
    let taken = node.handlers.compactMap { graph[$0].name }
    let name = taken.count > 1 || taken == ["cancel"] ? "cancel_\(graph[call.handler].name ?? "")" : "cancel"
    var operations = effects.flatMap { keying($0, by: field(of: $0)) } + [undo(id, by: name, of: call.target)]
    if taken.isEmpty {
      operations += index.callers(of: call.handler).map { .set(graph.part($0), "call", .string(node.name + ".run")) }
      operations.append(.nameHandler(of: node.name, "run"))
    }
    let steps = effects.reversed().map { opposite(of: $0, cancels: true) }.withoutRepeats
    operations.append(.set(.path(["nodes", node.name, "handlers"]), name, .list(steps)))
    // The calls have a new label, by which scenarios may name them.
    if taken.isEmpty, !graph.scenarios.isEmpty {
      operations += draft.references(to: node.name, renamedTo: node.name + ".run", after: operations)
    }
    return inventing(Change(.undo, subject(of: id), operations), at: id, for: effects)
  }

  /// Adds what a new compensation claims of these effects, unless the design names one for them.
  private func inventing(_ undo: Change, at step: StepID, for effects: [StepID]) -> Change {
    let invented = effects.filter { compensation(of: $0) == nil }
    guard !invented.isEmpty else { return undo }
    var change = undo.costing(.newPart)
    change.assumption = Assumption(
      "\(labels(of: invented)) can be taken back", ask: "can \(labels(of: invented)) be taken back?")
    let outside = invented.filter(index.isOutsideEffect)
    if !outside.isEmpty {
      change.burden = outside.contains { finality(of: $0) == .notice } ? .lastResort : .newCapability
    }
    // Where nothing can refuse, the work can be finished. To undo it would take back credits that were paid for.
    let isSagaAsWritten = plansForFailure(graph.node(of: step)) && hasOnlyWrittenUndos
    if !canRefuseBegunWork(in: graph[step].handler), !isSagaAsWritten { change.burden = .lastResort }
    return change
  }

  /// Edits that add `cancels` to `undoing`'s steps, each paired with an effect by `compensated_by` or else by order.
  private func cancellations(of handler: HandlerID, in undoing: HandlerID) -> [Change] {
    guard graph[handler].node == graph[undoing].node, handler != undoing else { return [] }
    var free = effects(of: undoing).filter { graph[$0].cancels == nil }
    return effects(of: handler).filter { graph[$0].cancelledBy.isEmpty }.compactMap { effect in
      let declared = compensation(of: effect)
      guard let position = free.firstIndex(where: { declared == nil || name(of: $0) == declared }) else { return nil }
      let (step, field) = (free.remove(at: position), field(of: effect))
      let cancels = Change.Operation.set(graph.part(step), "cancels", .string(name(of: effect)))
      return Change(.cancels, name(of: effect), keying(effect, by: field) + keying(step, by: field) + [cancels])
    }
  }

  // MARK: Parts of a proposal

  private func undo(_ id: StepID, by handler: String, of node: NodeID) -> Change.Operation {
    .set(graph.part(id), "undo", ["call": .string("\(graph[node].name).\(handler)"), "key": .string(field(of: id))])
  }

  /// The YAML of a new step that compensates the given `write` or `effect` step.
  private func opposite(of id: StepID, cancels: Bool = false) -> YamlValue {
    PatternParts.compensation(
      isWrite(id) ? "write" : "effect", compensation(of: id) ?? "undo_" + name(of: id), key: .string(field(of: id)),
      cancels: cancels ? name(of: id) : nil)
  }

  private func keying(_ id: StepID, by field: String) -> [Change.Operation] {
    graph[id].verb.key.map { graph[$0] } == field ? [] : [.set(graph.part(id), "key", .string(field))]
  }

  private func field(of id: StepID) -> String {
    let stableKey = graph[id].verb.key.flatMap { graph.isFresh($0) ? nil : $0 }
    return (stableKey ?? graph.itemField(neededKey(at: id))?.name).map { graph[$0] } ?? identity
  }

  private func effects(of handler: HandlerID) -> [StepID] {
    index.forwardSteps(of: handler).filter { graph[$0].effect != nil }
  }

  private func name(of effect: StepID) -> String { graph[effect].verb.ownEffect.map { graph[$0] } ?? "" }

  private func compensation(of effect: StepID) -> String? {
    graph.expectations.compensatedBy.first { $0.effect == graph[effect].verb.ownEffect }.map { graph[$0.undoneBy] }
  }
}
