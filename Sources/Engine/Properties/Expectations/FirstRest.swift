public import MachineContract
public import Primitives
import ProgressGraph

/// What a run showed when it first came to rest, before its recovery
/// (Tests/Engine/OutcomeTests/README.md#the-recovery).
public struct FirstRest: Sendable {
  let judgement: Judgement
  /// The triggers whose retries a fault outlasted. A redrive erases the evidence of that. For lookup only.
  let outlasted: Set<UInt64>
  let step: EventStep
}

/// Work that a fallback has handed to an operator's queue, and the event that started it.
public struct Rerun: Equatable, Sendable {
  public let work: WorkUnit
  public let event: NameID?
}

/// How an anomaly relates to the recovery of its run.
public enum RecoveryRole: String, Codable, Sendable {
  /// It had an excuse at the first rest, and the recovery did not remove it.
  case survived
  /// It was not there at the first rest.
  case appeared
}

extension WorkJudge {
  /// - Parameter judgement: the settled verdict under these facts.
  public func firstRest(_ judgement: Judgement, facts: RunFacts, step: Int) -> FirstRest {
    let isOutlasted = Evidence(ledger: ledger, catalogue: catalogue, facts: facts).outlastedRoots()
    return FirstRest(judgement: judgement, outlasted: Set(ledger.roots.map(\.root).filter(isOutlasted)), step: step)
  }

  /// What an operator has to start again, oldest first.
  public func reruns(facts: RunFacts) -> [Rerun] {
    guard catalogue.hasOperatorQueue else { return [] }
    return Evidence(ledger: ledger, catalogue: catalogue, facts: facts).gaps.reruns
  }
}

extension Judgement {
  /// True if anything is parked, or an expectation rests on an excuse that only a recovery can confirm.
  public var needsRecovery: Bool {
    hasParkedRequest || anomalies.contains { $0.code == .parked }
      || expectations.contains { $0.excuses.contains(where: \.kind.isProvisional) }
  }

  var hasParkedRequest: Bool { requests.contains { $0.outcome.result == .parked } }

  /// True if the recovery has shown a violation that the first rest did not.
  public var isBrokenByRecovery: Bool { expectations.contains { $0.violatedBy.contains(where: \.followsRecovery) } }

  /// This verdict of the first rest, with the violations that the verdict after the recovery adds.
  func followed(by last: Judgement) -> Judgement {
    var whole = self
    whole.reached += last.reached.filter { !reached.contains($0) }
    whole.unlisted += last.unlisted.filter { !unlisted.contains($0) }
    var added: [Anomaly] = []
    let known = Set(anomalies.map(\.identity))
    for result in last.expectations where !result.holds {
      if !whole.expectations.contains(where: { $0.expectation == result.expectation }) {
        whole.expectations.append(ExpectationResult(expectation: result.expectation, violatedBy: []))
      }
      guard let position = whole.expectations.firstIndex(where: { $0.expectation == result.expectation }) else {
        continue
      }
      let earlier = Set(whole.expectations[position].violatedBy.map(\.kind))
      let causes = result.violatedBy.filter { !earlier.contains($0.kind) }.map { $0.afterRecovery(known: known) }
      guard !causes.isEmpty else { continue }
      added += causes.compactMap(\.anomaly)
      whole.expectations[position].violatedBy += causes
      whole.expectations[position].removeProvisionalExcuses()
    }
    whole.noteRecovery(ofRequests: last.requests)
    guard !added.isEmpty else { return whole }
    var replaced: Set<Anomaly.Identity> = []
    added = added.filter { replaced.insert($0.identity).inserted }
    whole.anomalies = (anomalies.filter { !replaced.contains($0.identity) } + added).inReportOrder
    return whole
  }

  /// - Parameter later: each request by itself, after the recovery.
  private mutating func noteRecovery(ofRequests later: [RequestGroup]) {
    guard !later.isEmpty else { return }
    let outcomes = Dictionary(uniqueKeysWithValues: later.map { ($0.root, $0.outcome) })
    let causes = expectations.flatMap(\.violatedBy).filter(\.followsRecovery)
    let broken = Set(causes.compactMap { $0.anomaly?.root ?? $0.failure?.root })
    requests =
      requests.flatMap { group -> [RequestGroup] in
        guard group.outcome.result == .parked else { return [group] }
        return ([group.root] + group.otherRoots).map { root in
          var outcome = group.outcome
          outcome.recovery = outcomes[root].map { group.outcome.recovery(to: $0, isBroken: broken.contains(root)) }
          return RequestGroup(outcome: outcome, root: root, step: group.step)
        }
      }.merged
  }
}

extension RequestOutcome {
  fileprivate func recovery(to later: RequestOutcome, isBroken: Bool) -> Recovery {
    let isCompensated = later.result == .undone && later.undone.count > undone.count
    let isRejected = later.isDeclined && later.result != .parked
    let hasEnded = later.result == .done || isCompensated || isRejected
    return Recovery(result: later.result, breaksExpectation: isBroken, hasWorked: hasEnded && !isBroken)
  }
}

extension Anomaly {
  fileprivate struct Kind: Hashable {
    let code: AnomalyCode
    let subject: AnomalySubject
  }

  fileprivate struct Identity: Hashable {
    let kind: Kind
    let key: UInt64
  }

  fileprivate var identity: Identity { Identity(kind: Kind(code: code, subject: subject), key: key) }
}

extension ViolationCause {
  /// Nil for a missing effect that no anomaly explains.
  fileprivate var kind: Anomaly.Kind? { anomaly?.identity.kind }

  package var followsRecovery: Bool { anomaly?.recovery != nil || failure?.followsRecovery == true }

  /// - Parameter known: the anomalies of the first rest.
  fileprivate func afterRecovery(known: Set<Anomaly.Identity>) -> ViolationCause {
    switch self {
    case .anomaly(var anomaly):
      anomaly.recovery = known.contains(anomaly.identity) ? .survived : .appeared
      return .anomaly(anomaly)
    case .failure(var failure):
      failure.followsRecovery = true
      return .failure(failure)
    }
  }
}
