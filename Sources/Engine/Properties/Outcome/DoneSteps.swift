import MachineContract
import Primitives
import ProgressGraph

/// The steps that a piece of work has done in all its attempts, or one of its items has.
struct DoneSteps {
  let evidence: Evidence
  /// The record of the work as `item` sees it.
  private(set) var work: WorkRecord
  private var item: ItemPath?
  private let position: Int
  private let includesOthers: Bool

  private var ledger: WorkLedger { _read { yield evidence.ledger } }
  private var catalogue: EffectCatalogue { evidence.catalogue }
  private var graph: Graph { _read { yield evidence.graph } }

  /// - Parameters:
  ///   - position: in `WorkLedger.works`.
  ///   - includesOthers: whether a step is also done if other work did it, such as a sweep or another request.
  init(by position: Int, includesOthers: Bool = false, _ evidence: Evidence) {
    self.evidence = evidence
    self.position = position
    self.includesOthers = includesOthers
    work = evidence.ledger.works[position]
  }

  /// Those of each item or turn that the work has entered at the step; without any, these.
  func items(of step: StepID) -> [DoneSteps] {
    let entered = evidence.items(of: step, inside: item ?? work.unit.items.positions, in: position).map { item in
      var part = self
      (part.work, part.item) = (evidence.record(of: position, item: item), item)
      return part
    }
    return entered.isEmpty ? [self] : entered
  }

  /// True for a forward effect, message or call that was not done for this many strands.
  func lacks(_ step: StepID, copies: Int) -> Bool {
    let verb = graph[step].verb
    guard catalogue.index[step].role == .forward, verb.isEffectOrMessage || verb.callee != nil,
      !graph[step].isTransition, !work.rare.outdated.contains(step)
    else { return false }
    // Unfinished work lacks an effect that it has undone, even if a retry has found its key.
    let mayHaveUndone = !work.isFinished && catalogue.undos[step.index] != nil
    if mayHaveUndone, effects(at: step).contains(where: { evidence.isUndone[$0] }) { return true }
    guard !work.rare.recognised.contains(step) else { return false }
    // With a key it is one effect, whichever strands do it.
    let needed = verb.key.map(catalogue.freshKeys.contains) ?? true ? copies : 1
    guard case .call(let call) = verb else { return !hasEffects(needed, at: step) }
    return !(call.cache != nil && work.begun.contains(step)) && !hasCalls(needed, like: call, at: step)
  }

  /// True if a forward effect of the step, or of one inside it, remains.
  func hasLeftEffect(in step: StepID) -> Bool {
    ([step] + graph.steps(in: step)).contains { inner in
      work.begun.contains(inner) && catalogue.index[inner].role == .forward
        && effects(at: inner).contains(where: evidence.stands)
    }
  }

  /// True if other work has decided at the step and finished, and this work has left nothing in its own branch.
  func isDecidedByOthers(_ step: StepID) -> Bool {
    includesOthers && !hasLeftEffect(in: step)
      && ledger.works.indices.contains {
        ledger.works[$0].isFinished && ledger.works[$0].begun.contains(step) && canStandIn($0, at: step)
      }
  }

  /// Steps in different branches can share one record.
  private func effects(at step: StepID) -> [Int] {
    guard graph[step].verb.isEffectOrMessage else { return [] }
    return work.effects.filter { effect in
      let identity = ledger.effects[effect].identity
      return identity.ordinal == catalogue.ordinals[step.index] && item.map(identity.items.agrees) != false
        && isEffect(effect, of: step)
    }
  }

  private func isEffect(_ effect: Int, of step: StepID) -> Bool {
    let (verb, applied) = (graph[step].verb, graph[ledger.effects[effect].step].verb)
    return (verb.ownEffect, verb.output, verb.event) == (applied.ownEffect, applied.output, applied.event)
  }

  private func hasEffects(_ needed: Int, at step: StepID) -> Bool {
    let own = effects(at: step).count
    guard own < needed else { return true }
    if let item {
      // Values do not tell steps apart, so the same effect at another step of this work would pass for this one.
      let hasTwin = work.effects.contains {
        isEffect($0, of: step) && ledger.effects[$0].identity.ordinal != catalogue.ordinals[step.index]
      }
      let lineage = Lineage(root: work.unit.root, items: item)
      return own == 0 && !hasTwin && catalogue.names[step.index].contains { evidence.isApplied($0, for: lineage) }
    }
    // The messages of several jobs, such as the votes of a count, can be alike.
    let isOutputOfJob = graph[step].verb.output != nil && catalogue.isStream[work.unit.node.index]
    guard includesOthers, !isOutputOfJob else { return false }
    let isCommon =
      catalogue.rows.guarded.contains(step) || graph[step].effect.map(catalogue.rows.commonEffects.contains) == true
    let all = isCommon ? Array(ledger.effects.indices) : ledger.root(work.unit.root).map { Array($0.effects) } ?? []
    return own + all.count { isEffect($0, of: step) && !work.effects.contains($0) } >= needed
  }

  private func hasCalls(_ needed: Int, like call: Call, at step: StepID) -> Bool {
    func isMade(_ record: CallRecord) -> Bool {
      record.hasFailed ? call.onError != .fail : record.outcome == .answered || !call.isAwaited
    }
    let records = evidence.calls(of: work).filter { ledger.calls[$0].step == step }
    // A poisoned call fails before it is made, and so has no record.
    let wasPoisoned = records.isEmpty && work.hasCaughtError(in: step)
    let own = wasPoisoned ? 1 : records.count { isMade(ledger.calls[$0]) }
    guard own < needed, includesOthers else { return own >= needed }
    let others = ledger.calls.count {
      graph[$0.step].verb.callee == call.handler && isMade($0) && canStandIn($0.work, at: step)
    }
    return own + others >= needed
  }

  private func canStandIn(_ other: Int, at step: StepID) -> Bool {
    other != position && (ledger.works[other].unit.root == work.unit.root || catalogue.rows.guarded.contains(step))
  }
}
