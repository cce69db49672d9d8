import MachineContract
import Primitives
import ProgressGraph

/// Decides which steps a handler must still perform when it is allowed to skip some, for example after a `stop`.
///
/// An attempt that stops need not run its later steps. But an effect that remains applied, from any attempt, requires
/// the steps that certainly follow it, until this work or other work on the same row has performed them.
extension Evidence {
  /// Precondition: the design has a step that can skip others. Otherwise `EffectCatalogue.copies` is empty.
  func owesSteps(_ work: WorkRecord) -> Bool {
    if !catalogue.isStream[work.unit.node.index], !lostMessages(of: work).isEmpty { return true }
    return work.effects.contains { effect in
      let step = ledger.effects[effect].step
      guard stands(effect), graph[step].handler == work.unit.handler, catalogue.index[step].role == .forward else {
        return false
      }
      return catalogue.copies[step.index] > 1 && !isDone(step, for: work) || owesSuccessor(of: step, in: work)
    }
  }

  /// True if a step is not done that is certain to run after `start`, and before the `stop` or `fail` step that ended
  /// this work.
  private func owesSuccessor(of start: StepID, in work: WorkRecord) -> Bool {
    let around = catalogue.nestings[start.index]
    for step in catalogue.index.steps(of: work.unit.handler) where step > start {
      let path = catalogue.nestings[step.index].prefix { !around.contains($0) }
      guard let outermost = path.last, isBehind(outermost, around) else { continue }
      let isCertain =
        path.allSatisfy { graph[$0].when == nil || work.begun.contains($0) }
        && path.dropFirst().allSatisfy { graph[$0].verb.runsAllBlocks || graph[$0].verb.isBlock }
        && catalogue.index[step].role == .forward
      let isCutOff = catalogue.catchingBlock(around: step, in: work) != nil
      if catalogue.endsPath(step, of: work), isCertain && !isCutOff || work.begun.contains(step) { break }
      if isCertain, !isDone(step, for: work) { return true }
    }
    return false
  }

  /// True if `step` has the same parent step as one of the steps in `around`, and is in the same branch of it.
  private func isBehind(_ step: StepID, _ around: [StepID]) -> Bool {
    guard let sibling = around.first(where: { graph[$0].parent == graph[step].parent }) else { return false }
    return catalogue.index[sibling].branch == catalogue.index[step].branch
  }

  private func isDone(_ step: StepID, for work: WorkRecord) -> Bool {
    if catalogue.catchingBlock(around: step, in: work) != nil { return true }
    let (isCommon, copies) = (catalogue.rows.guarded.contains(step), catalogue.copies[step.index])
    func counts(_ other: WorkRecord) -> Bool { isCommon || other.unit.root == work.unit.root }
    if case .call(let call) = graph[step].verb {
      let made = ledger.calls.count { record in
        guard graph[record.step].verb.callee == call.handler, counts(ledger.works[record.work]) else { return false }
        if case .failed = record.outcome { return call.onError != .fail }
        return record.outcome == .answered || !call.isAwaited
      }
      let isAnswered = work.rare.decisions.contains { $0.choose == step }
      guard made >= copies, isAnswered else { return made >= copies }
    }
    if graph[step].isTransition || work.rare.recognised.contains(step) || work.rare.outdated.contains(step) {
      return true
    }
    if let channel = graph[step].verb.output {
      let sent = ledger.effects.count { effect in
        graph[effect.step].verb.output == channel && graph[effect.step].verb.event == graph[step].verb.event
          && (isCommon || effect.identity.root == work.unit.root)
      }
      return sent >= copies
    }
    if let name = graph[step].verb.ownEffect {
      return (isCommon ? effects(named: name) : effects(named: name, for: work.unit.root)).count >= copies
    }
    let inner = catalogue.index.steps(of: work.unit.handler).filter { graph[$0].parent == step }
    func areDone(_ steps: [StepID]) -> Bool {
      steps.filter { catalogue.index[$0].role == .forward && (graph[$0].when == nil || work.begun.contains($0)) }
        .prefix { !graph[$0].verb.endsHandler }.allSatisfy { isDone($0, for: work) }
    }
    if graph[step].verb.runsAllBlocks || graph[step].verb.isBlock { return areDone(inner) }
    guard inner.contains(where: { catalogue.index[$0].branch != nil && !catalogue.reach(of: $0).isEmpty }) else {
      return true
    }
    // A branching step is done once all steps of a branch that some work took are done.
    return ledger.works.indices.contains { other in
      counts(ledger.works[other])
        && branches(of: step, takenBy: other).contains { branch in
          areDone(inner.filter { catalogue.index[$0].branch == branch })
        }
    }
  }

  /// The branches of a `choose` or a row read that this work took, numbered as in `StepContext.branch`.
  private func branches(of step: StepID, takenBy work: Int) -> [Int] {
    guard graph[step].readsRow else {
      return ledger.works[work].rare.decisions.filter { $0.choose == step }.map(\.option)
    }
    return (graph[step].row?.branches ?? []).indices.filter {
      ledger.works[work].hasTaken(Branch(at: step, option: $0))
    }
  }
}

extension EffectCatalogue {
  /// How many times the enclosing `each` steps run this step; 1 if a `stop` or `fail` inside them can prevent that.
  func countCopies(of step: StepID) -> Int {
    let groups = nestings[step.index].dropFirst().prefix { graph[$0].verb.runsAllBlocks }
    // Iterations that share one idempotency key apply one effect between them, so they count as one.
    guard let outermost = groups.last, graph[step].verb.key.map(freshKeys.contains) ?? true else { return 1 }
    let copies = graph.mostExecutions(of: step) / graph.mostExecutions(of: outermost)
    guard copies != 1 else { return 1 }
    let canEnd = index.steps(of: graph[step].handler).contains {
      graph[$0].verb.endsHandler && nestings[$0.index].contains(outermost)
    }
    return canEnd ? 1 : copies
  }
}
