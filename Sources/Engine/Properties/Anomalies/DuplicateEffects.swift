import MachineContract
import Primitives
import ProgressGraph

/// DUP: some effect was applied more than once, compensations included (undoing twice is a duplicate too).
///
/// Counted for each root trigger: two triggers that share a key's value may each apply it once. Another key or
/// another branch does not make another effect (`EffectCatalogue.sharedEffect`).
///
/// One anomaly per effect, with its count. The only predicate that nothing later can take back.
func duplicateEffects(_ evidence: Evidence) -> [Anomaly] {
  let effects = evidence.ledger.effects
  var (anomalies, merged) = repeatsOfSharedEffects(evidence)
  for index in effects.indices where effects[index].count > 1 && !merged.contains(index) {
    let effect = effects[index]
    guard !evidence.catalogue.isResend(effect.step) else { continue }
    var anomaly = Anomaly(
      code: .dup, subject: .effect(effect.identity.name), key: effect.identity.key, count: effect.count,
      step: effect.repeatedAt, unit: effect.repeatedBy, handler: effect.repeatedBy?.handler, root: effect.identity.root)
    if let field = evidence.graph.itemField(evidence.item(of: effect).field) {
      anomaly.key = evidence.catalogue.value(of: field.name, for: effect.identity.lineage)
    }
    anomaly.site = effect.step
    anomaly.isForgotten = effect.isForgotten
    anomaly.nameRepeat(of: evidence.graph[effect.step].verb)
    anomalies.append(anomaly)
  }
  return anomalies + repeatsByOtherSteps(evidence, besides: anomalies)
}

/// - Returns: with the positions of the effects that they count, for look-up.
private func repeatsOfSharedEffects(_ evidence: Evidence) -> (anomalies: [Anomaly], merged: Set<Int>) {
  let (ledger, catalogue) = (evidence.ledger, evidence.catalogue)
  guard catalogue.hasSharedEffects else { return ([], []) }
  var groups: [[Application]] = []
  var positions: [SharedEffect: Int] = [:]
  for application in ledger.applications {
    let effect = ledger.effects[application.effect]
    guard let shared = catalogue.sharedEffect(effect.step, for: effect.identity.lineage, strand: effect.firstStrand)
    else { continue }
    // After a refund, another trigger may charge for the same order.
    if catalogue.sharing[effect.step.index]?.countedName != nil, evidence.isUndone[application.effect] { continue }
    let position = positions[shared] ?? groups.count
    if position == groups.count { groups.append([]) }
    positions[shared] = position
    groups[position].append(application)
  }
  let mixed = groups.filter { group in group.contains { $0.effect != group[0].effect } }
  let anomalies = mixed.map { group in
    let (first, unit) = (ledger.effects[group[0].effect], ledger.works[group[1].work].unit)
    var anomaly = Anomaly(.dup, about: .effect(first.identity.name), in: unit, count: group.count, step: group[1].at)
    anomaly.site = first.step
    guard let name = catalogue.sharing[first.step.index]?.countedName, let field = catalogue.values.fields[name] else {
      if group.contains(where: { ledger.effects[$0.effect].identity.key != first.identity.key }) {
        return anomaly.because(.differentKeys)
      }
      anomaly.key = first.identity.key
      anomaly.isForgotten = group.contains { ledger.effects[$0.effect].isForgotten }
      anomaly.nameRepeat(of: evidence.graph[first.step].verb)
      return anomaly
    }
    anomaly.subject = .effect(name)
    anomaly.key = catalogue.value(of: field, for: first.identity.lineage)
    return anomaly.because(.repeatedForValue)
  }
  return (anomalies, Set(mixed.joined().map(\.effect)))
}

extension Anomaly {
  fileprivate mutating func nameRepeat(of verb: Verb) {
    if verb.output != nil { reason = .sentTwice }
    if verb.callee != nil { reason = .calledTwice }
  }
}
