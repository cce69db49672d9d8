import Primitives
import ProgressGraph
import Results

/// A trigger with several business keys is several requests, and an effect for one must not hide its loss for another.
extension TriggerJudge {
  /// Its findings are guesses: a handler may also work on two keys for one request.
  func findMissingWorkByKey(acknowledged: [Fact]) {
    guard let key = facts.first(where: { $0.businessKey != 0 })?.businessKey,
      facts.contains(where: { $0.businessKey != 0 && $0.businessKey != key })
    else { return }
    let (keyed, keyless) = (facts.filter { $0.businessKey != 0 }, facts.filter { $0.businessKey == 0 })
    for fact in keyless where fact.flags.contains(.applied) {
      if let step = fact.step { add(.inBatch(step), .certain, fact) }
    }
    // Facts without a key count for every request. One of each sort is enough, which keeps the work linear.
    let keyedSteps = Set(keyed.filter { $0.kind == .step }.map(\.step))
    let sharedSteps = keyless.filter { $0.kind == .step && !keyedSteps.contains($0.step) }.oneOfEachSort
    let sharedAttempts = keyless.filter { $0.kind == .attempt }.oneOfEachSort
    let sharedDeliveries = acknowledged.filter { $0.businessKey == 0 }.oneOfEachSort
    let deliveries = Dictionary(grouping: acknowledged, by: \.businessKey)
    for own in keyed.groups(by: \.businessKey) {
      let attempts = sharedAttempts.filter { attempt in own.contains { $0.handler == attempt.handler } }
      var request = self
      (request.facts, request.doubt) = (own + attempts + sharedSteps, .guessed)
      let effects = StandingEffects(request.facts, design)
      request.findOrphans(effects)
      request.findMissingSteps(effects, acknowledged: deliveries[own[0].businessKey, default: []] + sharedDeliveries)
      request.findSplitGroups(effects)
    }
  }
}

extension [Fact] {
  fileprivate var oneOfEachSort: [Fact] {
    groups { mixed(UInt64($0.step?.raw ?? $0.handler?.raw ?? .max), $0.result == .succeeded ? 1 : 0) }.map { $0[0] }
  }
}
