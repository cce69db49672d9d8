import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph

/// The pattern for an effect that nothing can take back: it comes after all that can fail, and is then never given up.
extension Proposer {
  var irreversibleStepsLast: [Proposal] {
    // A run blames the node that failed or has the effect, but the order is its caller's.
    let callers = nodes.flatMap { graph[$0].handlers }.flatMap(index.callers).map { graph[$0].handler }
    let candidates = eachOnce(steps + callers.withoutRepeats.flatMap(index.steps)).lazy.filter(isIrreversible)
    return Array(candidates.prefix(Self.mostSuspects)).flatMap { step -> [Proposal] in
      let passed = Array(siblings(of: step).filter { $0 > step }.prefix { canMove(step, past: $0) })
      var moves: Proposal = []
      if let target = passed.last(where: { index.changesSomething($0) || index.canRefuse($0) }) {
        var move = Change(.lastStep, subject(of: step), [.move(graph.part(step), behind: graph.part(target))])
        let (earlier, moved) = (labels(of: passed.filter { $0 <= target }), labels(of: [step]))
        move.assumption = Assumption(
          "nothing in \(earlier) needs \(moved) first", ask: "can \(earlier) come before \(moved)?")
        moves = [move]
      }
      let isLastNotice = finality(of: step) == .notice && siblings(of: step).last(where: index.actsOutside) == step
      guard !moves.isEmpty || isLastNotice else { return [] }
      return [moves] + persistence(at: step).map { moves + [$0] }
    }
  }

  /// That of the step's earliest kind of effect: a call that charges and sends a receipt is a payment.
  func finality(of step: StepID) -> Finality {
    let work = index.work(of: [step]).filter { !graph.isCompensation($0) }
    let outside = work.filter(index.isOutsideEffect)
    let effects = outside.isEmpty ? work.filter { graph[$0].verb.isEffectOrMessage } : outside
    let byEffects = effects.map { Finality(ofName: graph[$0].label) }.min() ?? .unknown
    return byEffects == .unknown ? Finality(ofName: graph[step].label) : byEffects
  }

  /// False if `later` may depend on the step: it waits for an answer to it, records it, or is what it pays for.
  func canMove(_ step: StepID, past later: StepID) -> Bool {
    let mayFollowFromStep = index.nested(in: [later]).contains { id in
      [.wait, .signal, .reply, .checkpoint].contains(graph[id].verb.category)
        || graph[id].isTransition && !index.canRefuse(id)
    }
    guard !mayFollowFromStep, !graph[later].verb.endsHandler, !index.canRefuse(step), !isRequired(step, by: later)
    else { return false }
    let own = finality(of: step)
    guard own == .unknown else { return own > .unknown && own > finality(of: later) }
    // Of two effects that nothing is known about, the written order is the only evidence.
    let isRefundable = graph[later].undo != nil && hasOnlyWrittenUndos && finality(of: later) == .payment
    return (isRefundable || !index.changesSomething(later)) && index.canRefuse(later)
  }

  private func isIrreversible(_ step: StepID) -> Bool {
    let isOwnCode = ![.client, .external].contains(graph[graph.node(of: step)].kind)
    guard isOwnCode, index[step].role == .forward, index[step].transaction == nil,
      [.effect, .call].contains(graph[step].verb.category) || graph[step].verb.isActivity
    else { return false }
    let work = index.work(of: [step])
    return work.contains(where: index.isOutsideEffect) && work.allSatisfy { graph[$0].undo == nil }
  }

  private func isRequired(_ step: StepID, by later: StepID) -> Bool {
    func effects(of step: StepID) -> [NameID] { index.work(of: [step]).flatMap { index.effectNames(of: graph[$0]) } }
    return graph.expectations.implies.contains { implication in
      guard implication.isAlways, case .effect(let dependent) = implication.condition,
        case .effect(let required) = implication.consequence
      else { return false }
      return effects(of: later).contains(dependent) && effects(of: step).contains(required)
    }
  }

  /// The ways in which a workflow does not give the step up: it waits for an operator, or retries.
  private func persistence(at step: StepID) -> [Change] {
    let node = graph.node(of: step)
    guard graph[node].work == .durable, graph.canGiveUp(at: step), graph.catchers(of: step).isEmpty,
      graph[step].verb.callee != nil || graph[step].verb.isActivity
    else { return [] }
    // If the earlier steps wait too, their unknown outcomes need no undo.
    let waiting = plansForFailure(node) ? set("exhausted", "pause", on: step, .pause) : pause(of: node)
    return [waiting] + (mayRetryForever(step) ? [set("retry", "forever", on: step, .retry)] : [])
  }
}
