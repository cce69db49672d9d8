import Primitives
import ProgressGraph
import Results

/// A trigger with several business keys is several requests, and an effect for one must not hide its loss for another.
extension TriggerJudge {
  /// Its findings are guesses: a handler may also work on two keys for one request.
  func findMissingWorkByKey(acknowledged: [Fact]) {
    let (keyed, keyless) = (facts.filter { $0.businessKey != 0 }, facts.filter { $0.businessKey == 0 })
    let keylessSteps = keyless.filter { $0.kind == .step }
    for fact in keylessSteps {
      // An effect that is counted by another field is no longer marked as applied.
      guard let step = fact.step, fact.flags.contains(.applied) || design[step].countingField != nil else { continue }
      add(.withoutKey(step), .certain, fact)
    }
    // Facts without a key count for every request. One of each sort is enough, which keeps the work linear.
    let keyedSteps = Set(keyed.filter { $0.kind == .step }.map(\.step))
    let sharedSteps = keylessSteps.filter { !keyedSteps.contains($0.step) }.oneOfEachSort
    let sharedAttempts = keyless.filter { $0.kind == .attempt }.oneOfEachSort
    let sharedDeliveries = acknowledged.filter { $0.businessKey == 0 }.oneOfEachSort
    let deliveries = Dictionary(grouping: acknowledged, by: \.businessKey)
    for own in keyed.groups(by: \.businessKey) {
      let attempts = sharedAttempts.filter { attempt in own.contains { $0.handler == attempt.handler } }
      let (request, effects) = part(with: own + attempts + sharedSteps)
      request.findOrphans(effects)
      request.findMissingSteps(effects, acknowledged: deliveries[own[0].businessKey, default: []] + sharedDeliveries)
      request.findSplitGroups(effects)
    }
    findMissingWorkWithoutKey(steps: keylessSteps, acknowledged: acknowledged)
  }

  /// An attempt that lost its work may have lost its only span with the key too.
  private func findMissingWorkWithoutKey(steps: [Fact], acknowledged: [Fact]) {
    func message(_ delivery: Fact) -> UInt64 { mixed(delivery.sender, UInt64(delivery.handler?.raw ?? .max)) }
    // A message that comes again is judged under the key of its other delivery.
    let identified = Set(facts.filter { $0.kind == .delivery && !$0.flags.contains(.anonymous) }.map(message))
    let (request, effects) = part(with: facts.filter { $0.kind == .attempt && $0.flags.contains(.anonymous) } + steps)
    request.findMissingSteps(effects, acknowledged: acknowledged.filter { !identified.contains(message($0)) })
  }

  private func part(with facts: [Fact]) -> (TriggerJudge, StandingEffects) {
    var request = self
    (request.facts, request.doubt) = (facts, .guessed)
    return (request, StandingEffects(facts, design))
  }
}

extension [Fact] {
  fileprivate var oneOfEachSort: [Fact] {
    groups { mixed(UInt64($0.step?.raw ?? $0.handler?.raw ?? .max), $0.result == .succeeded ? 1 : 0) }.map { $0[0] }
  }
}
