import MachineContract
import Primitives
import ProgressGraph

/// What became of one root trigger: what the outside saw of it, and whether what it stands for got done.
public struct RootOutcome: Equatable, Sendable {
  /// What whoever started it knows at the end.
  public enum Answer: String, CaseIterable, Sendable {
    /// The trigger was taken: its call was answered, or its message is stored.
    case accepted
    /// The last attempt ended with an error.
    case failed
    /// The last attempt ended without an answer.
    case timedOut = "timed_out"
    /// Nothing yet: it still waits, or died waiting.
    case unanswered
  }

  public var root: UInt64
  public var answer: Answer
  /// The event by which the outside knew; nil while unanswered.
  public var answeredAt: Int?
  /// The event with which the last effect that the graph expects of it was there; nil while one is missing or was taken
  /// back.
  public var completedAt: Int?
}

extension WorkJudge {
  /// The outcome of every root that the outside started, in the order in which they started.
  public func rootOutcomes(facts: RunFacts = RunFacts()) -> [RootOutcome] {
    let evidence = Evidence(ledger: ledger, catalogue: catalogue, facts: facts)
    return evidence.ledger.roots.filter { $0.startedAt >= 0 }.map { root in
      let (answer, event) = evidence.answer(to: root)
      return RootOutcome(
        root: root.root, answer: answer, answeredAt: event, completedAt: evidence.completion(of: root))
    }
  }
}

extension Evidence {
  func answer(to root: RootRecord) -> (RootOutcome.Answer, EventStep?) {
    guard let work = root.work.map({ ledger.works[$0] }) else { return (.unanswered, nil) }
    if let told = toldFailed(root) {
      let hasTimedOut = work.calls.contains { ledger.calls[$0].outcome == .failed(.timedOut) }
      return (hasTimedOut ? .timedOut : .failed, told)
    }
    if work.isDisplaced { return (.accepted, work.lastSeenAt) }
    return work.isFinished ? (.accepted, work.finishedAt) : (.unanswered, nil)
  }

  /// Everything that must happen once or eventually; where a graph names nothing, all its work.
  fileprivate func completion(of root: RootRecord) -> EventStep? {
    let names = graph.expectations.once + graph.expectations.eventually
    guard !names.isEmpty else {
      let works = ledger.works.indices.filter { ledger.works[$0].unit.root == root.root }
      guard works.allSatisfy(owesNothing), !isOwed(root.root) else { return nil }
      return works.map { max(ledger.works[$0].finishedAt, lastEffect(of: $0)) }.max()
    }
    var last: EventStep = never
    for name in names {
      let standing = effects(named: name, under: root.root).filter { !isUndone[$0] }
      guard let first = standing.map({ ledger.effects[$0].firstAt }).min() else { return nil }
      last = max(last, first)
    }
    return last
  }

  /// True for work that came to its end, and for a caller that gave up on work which is done nevertheless: all of its
  /// own effects stand, and each of its calls reached somebody.
  private func owesNothing(_ index: Int) -> Bool {
    let work = ledger.works[index]
    if work.isFinished || work.isDisplaced && !hasLeftEffect(index) { return true }
    guard !work.isAborted, !catalogue.isSingleEffect(work.unit.handler), !catalogue.hasRefused(work) else {
      return false
    }
    return !OwedSteps(after: DoneSteps(by: index, self)).hasEffectOrMessage
      && catalogue.index.forwardSteps(of: work.unit.handler).allSatisfy { step in
        guard case .call = graph[step].verb, !isPassedBy(step, work) else { return true }
        return work.calls.contains { ledger.calls[$0].step == step && !ledger.calls[$0].callees.isEmpty }
      }
  }

  /// True for a step in a branch that the work did not take.
  func isPassedBy(_ step: StepID, _ work: WorkRecord) -> Bool {
    catalogue.decisions[step.index].contains { place in
      let taken = work.rare.decisions.filter { $0.choose == place.choose }
      return !taken.isEmpty && !taken.contains { $0.option == place.option }
    }
  }

  /// True while a record of this root has a consumer that has not done its work: it waits, is parked or lost.
  private func isOwed(_ root: UInt64) -> Bool {
    ledger.stored.contains { record in
      record.root == root
        && waitingConsumers(of: record).contains { consumer in
          let work = ledger.work(of: record, at: graph[consumer].node, handler: consumer)
          return !(work?.isFinished ?? false)
        }
    }
  }

  private func lastEffect(of work: Int) -> EventStep {
    ledger.works[work].effects.map { ledger.effects[$0].lastAt }.max() ?? never
  }
}
