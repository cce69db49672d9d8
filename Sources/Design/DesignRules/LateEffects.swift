import CouplingAnalysis
import Primitives
import ProgressGraph

/// The part of rule HW403 that finds effects that can happen after their saga has timed out and compensated.
extension Design {
  var lateEffects: [Finding] {
    var reported: Set<StepID> = []
    return graph.handlerIDs.filter { node(of: $0).work == .durable }.flatMap { handler -> [Finding] in
      let steps = index.forwardSteps(of: handler)
      guard steps.contains(where: { graph[$0].undo != nil }) else { return [] }
      // If an `all_or_none` expectation lists effects of the saga, only those effects have to be consistent.
      let names = Set(steps.flatMap { [$0] + effects(askedBy: $0) }.flatMap(namesInGroups))
      let members = Set(graph.expectations.allOrNone.joined().map { graph[$0] }).intersection(names)
      return steps.filter(graph.canAbandonCall).compactMap { call in
        let late = effects(askedBy: call).first { effect in
          (graph[effect].cancelledBy.isEmpty || graph[call].undo == nil && !isCancelled(effect, from: handler))
            && (members.isEmpty || namesInGroups(effect).contains(where: members.contains))
        }
        return late.flatMap { reported.insert($0).inserted ? finding(for: $0, of: call) : nil }
      }
    }
  }

  /// The effects that a call causes in its callee, up to the callee's first wait for a signal. If the callee is an
  /// external system without steps, the calling step stands for the effect.
  private func effects(askedBy step: StepID) -> [StepID] {
    guard let callee = graph[step].verb.callee else { return [] }
    guard !graph[callee].steps.isEmpty else { return [step] }
    let asked = index.forwardSteps(of: callee).prefix { id in
      graph[id].verb.awaitedSignals.isEmpty || graph[id].verb.waitsForOutside
    }
    return asked.filter { graph[$0].effect != nil }
  }

  /// True if a handler that cancels `effect` is triggered by a channel or called by a step of `saga`.
  private func isCancelled(_ effect: StepID, from saga: HandlerID) -> Bool {
    graph[effect].cancelledBy.contains { cancelling in
      let handler = graph[cancelling].handler
      return !graph[handler].channels.isEmpty || index.callers(of: handler).contains { graph[$0].handler == saga }
    }
  }

  private func namesInGroups(_ step: StepID) -> [String] {
    guard let callee = graph[step].verb.callee, graph[callee].steps.isEmpty else { return names(of: step) }
    return [node(of: callee).name, graph[step].label]
  }

  private func finding(for effect: StepID, of call: StepID) -> Finding {
    let (name, saga) = (effectName(of: effect) ?? graph[call].label, node(of: call).name)
    let receiver = graph[call].verb.callee.map { node(of: $0).name } ?? saga
    let cancels =
      effect == call
      ? "give `\(receiver)` `handlers` with steps, and the compensating effect `cancels`"
      : "add `cancels: \(name)` to the step of `\(receiver)` that compensates it"
    let hasUndo = graph[call].undo != nil
    let end = graph.outcome(of: .timeout, at: call) == .failsHandler ? "time out" : "be interrupted"
    return Finding(
      receiver,
      hasUndo
        ? "`\(name)` can happen after its own undo, and is then never compensated"
        : "`\(name)` can happen after `\(saga)` has given up, and is never compensated",
      at: .step(effect), names: [name, saga],
      related: effect == call ? [] : [.init(.step(call), "this call can \(end) and still succeed")], grade: .warning,
      fix: hasUndo
        ? cancels : "give the call an `undo`" + (graph[effect].cancelledBy.isEmpty ? ", and \(cancels)" : ""))
  }
}
