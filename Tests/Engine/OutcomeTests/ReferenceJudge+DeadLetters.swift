import MachineContract
import Primitives
import ProgressGraph

/// Whether the consumer of a dead letter has taken over (Tests/Engine/OutcomeTests/README.md#a-takeover), in designs
/// without declared rows.
extension ReferenceJudge {
  func state(ofDeadLetter key: Key) -> Gap.State {
    if isRejected(key) { return .skipped }
    let source = graph[key.handler].channels[0]
    guard let queue = graph.reader(key.handler, of: source).deadLetters,
      let consumer = design.consumers(of: queue).first
    else { return .parked }
    let work = table[Key(root: key.root, handler: consumer)]
    let offered = design.steps(of: consumer).compactMap { graph[$0].verb.ownEffect }
    if work.isFinished, offered.isEmpty { return .lost }

    let applied = table.effects.filter { $0.unit.root == key.root && $0.unit.handler == consumer }.map(\.name)
    let done = work.isFinished || isRecovered ? applied : offered
    let parked = graph.stepIDs.filter { leads(key, to: $0) }.compactMap { graph[$0].verb.ownEffect }
    let hasGivenUp = done.contains { name in
      let excludesParked = graph.expectations.exclusive.contains {
        $0.contains(name) && $0.contains(where: parked.contains)
      }
      let compensates = graph.expectations.compensatedBy.contains { $0.undoneBy == name && parked.contains($0.effect) }
      return compensates || !parked.contains(name) && excludesParked
    }
    let isComplete = parked.allSatisfy {
      happened($0, key.root) || done.contains($0) || graph.expectations.optional.contains($0)
    }
    let earlier = table.effects.filter { $0.unit.root == key.root && leads(key, to: $0.step) }.map(\.name)
    let hasAdded = done.contains { parked.contains($0) && !earlier.contains($0) }
    let hasFinished = isComplete && (parked.allSatisfy(offered.contains) || hasAdded)
    return hasGivenUp || hasFinished ? .forwarded : .parked
  }

  /// True for a step of a consumer of dead letters that has got none.
  func awaitsDeadLetter(_ step: StepID, _ root: UInt64) -> Bool {
    let handler = graph[step].handler
    return graph[handler].channels.contains { graph[$0].parksFor != nil }
      && table[Key(root: root, handler: handler)].records.isEmpty
  }
}
