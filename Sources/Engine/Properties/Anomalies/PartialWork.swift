import MachineContract
import Primitives
import ProgressGraph

/// PARTIAL: an effect or message of some work remains, and that work still has `OwedSteps`.
///
/// A durable run that aborted is judged as SAGA instead. What an external has half done is its own affair: outside of
/// it there is a reply or none.
func partialWork(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.works.indices.compactMap { position in
    let canSkip = evidence.catalogue.rows.skipping.contains(evidence.ledger.works[position].unit.handler)
    // An attempt that finishes has done all its steps, unless its handler can skip some.
    guard canSkip || !evidence.ledger.works[position].isFinished else { return nil }
    let work = evidence.ledger.works[position]
    let standing = evidence.standingEffects(of: work)
    guard standing > 0, !work.isAborted, evidence.graph[work.unit.node].kind != .external else { return nil }
    // An effect that it has only recognised is then that of the other work, which owes the rest.
    guard !canSkip || work.effects.contains(where: evidence.stands) else { return nil }
    let owed = OwedSteps(after: DoneSteps(by: position, includesOthers: canSkip, evidence)).all
    guard owed.contains(where: { evidence.isLeftUndone($0, by: work) }) else { return nil }
    let last = work.effects.map { evidence.ledger.effects[$0].lastAt }.max() ?? work.lastSeenAt
    let step = max(last, work.failedAt, work.interruptedAt)
    var anomaly = Anomaly(.partial, in: work.unit, count: standing, step: step)
    if work.isFinished { anomaly.reason = .restSkipped }
    anomaly.standing = evidence.names(ofEffects: work.effects.filter(evidence.stands))
    return anomaly
  }
}

extension Evidence {
  /// A call counts only if nothing triggers the work again. Until then, its caller or its record answers for it.
  fileprivate func isLeftUndone(_ step: StepID, by work: WorkRecord) -> Bool {
    guard graph[step].verb.callee != nil else { return true }
    // The attempt that came to a later effect had got past the call.
    if work.isFinished { return hasStandingEffect(work, before: step) }
    let isTimer = ledger.root(work.unit.root)?.timer?.isDurable == false && work.unit.trigger == work.unit.root
    let isAnswered = work.hasAnswered && work.parentCall.map { ledger.calls[$0].outcome == .answered } ?? false
    return (isTimer || isAnswered || ledger.isReleased(message: work.unit.trigger, for: work.unit.node))
      && !isUnfinishedRun(work) && !catalogue.hasRefused(work)
  }

  /// An effect in another branch counts, since an earlier turn or attempt may have left it.
  func hasStandingEffect(_ work: WorkRecord, before step: StepID) -> Bool {
    work.effects.contains { effect in
      guard stands(effect) else { return false }
      let applying = catalogue.step(in: work, applying: ledger.effects[effect])
      return applying < step || catalogue.index.areAlternatives(applying, step)
    }
  }

  /// How many distinct forward effects of this work exist and were not taken back.
  func standingEffects(of work: WorkRecord) -> Int {
    let applied = work.effects.lazy.filter { [self] in catalogue.index[ledger.effects[$0].step].role == .forward }
    let elsewhere = work.rare.recognised.reduce(0) { sum, step in
      let effects = catalogue.recognisedEffects[step.index]
      return sum + effects.count { own in !applied.contains { ledger.effects[$0].step == own } }
    }
    return applied.count { !isUndone[$0] } + elsewhere
  }
}
