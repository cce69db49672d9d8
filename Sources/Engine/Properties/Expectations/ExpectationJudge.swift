import MachineContract
import Primitives
import ProgressGraph

/// Evaluates the expectations on the outcome of a run (docs/expectations-reference.md).
///
/// A violation stands unless it has an `Excuse`. Anomalies decide only the expectations that are defined by a code.
/// For the others they are the explanation, and a violation that none explains is reported all the same.
struct ExpectationJudge {
  let outcome: Outcome
  let excuses: Excuses
  /// After the recovery, one for each request, and only if one was parked.
  private let requests: [RequestGroup]
  private var anomalies: [Anomaly]
  /// By root, the anomalies that can explain a missing effect or a split group, and have no excuse.
  private var explanations: [UInt64: [Anomaly]] = [:]

  var evidence: Evidence { _read { yield outcome.evidence } }
  private var catalogue: EffectCatalogue { outcome.evidence.catalogue }

  init(_ outcome: Outcome, anomalies: [Anomaly]) {
    self.outcome = outcome
    self.anomalies = anomalies.inReportOrder
    excuses = Excuses(outcome)
    let results = RequestResults(outcome, excuses, anomalies: anomalies)
    if let firstRest = outcome.evidence.firstRest {
      requests = firstRest.judgement.hasParkedRequest ? results.groups : []
    } else {
      requests = results.groups.merged
    }
    for (position, anomaly) in self.anomalies.enumerated()
    where [.lost, .stuck, .partial, .saga, .parked].contains(anomaly.code) || anomaly.reason == .consequenceMissing {
      if let excuse = excuses.excuse(for: anomaly) {
        self.anomalies[position].isExcused = excuse.kind != .tolerated
      } else {
        explanations[anomaly.root, default: []].append(anomaly)
      }
    }
    guard !evidence.graph.expectations.tolerate.isEmpty else { return }
    for (position, anomaly) in self.anomalies.enumerated() {
      self.anomalies[position].tolerance = excuses.tolerance(of: anomaly)
    }
  }

  /// Has one result per expectation, in the order of `Expectation.all`; last, where the run broke it, that it settles.
  var judgement: Judgement {
    let goesOn = evidence.facts.isEndless && (!evidence.facts.neverHeals || evidence.isRecovered)
    let results = (catalogue.expectations + (goesOn ? [.settles] : [])).map(result)
    return Judgement(
      anomalies: anomalies, failures: outcome.failures, expectations: results, reached: evidence.reached(),
      requests: requests, unlisted: unlistedViolations, effectCounts: evidence.effectCounts)
  }

  func result(of expectation: Expectation) -> ExpectationResult {
    var result = ExpectationResult(expectation: expectation, violatedBy: [])
    switch expectation {
    case .once(let name):
      forbid(outcome.repeats, in: &result)
      require(name, in: &result)
    case .eventually(let name): require(name, in: &result)
    case .atMostOnce: forbid(outcome.repeats, in: &result)
    case .allOrNone: forbid(outcome.splits, in: &result)
    case .wholeHandler: forbid(outcome.halfDone, in: &result)
    case .exclusive: forbid(outcome.conflicts, in: &result)
    case .ridesOut(let position):
      if evidence.facts.ridesOut.contains(position), !evidence.isRecovered { result.violatedBy = unfinishedRequests }
    case .ends(let row):
      forbid(anomalies, in: &result)
      for breach in anomalies where breach.expectation == .inRange(row) {
        guard let history = evidence.history(of: row, under: breach.root, item: breach.lineage.items) else { continue }
        if isOutOfRange(history, evidence.graph) { result.violatedBy.append(.anomaly(breach)) }
      }
    case .ordered, .mustComplete, .maxAge, .freshWrite, .unlocks, .answers, .drains, .never, .settles, .implies,
      .inRange, .forbidden:
      forbid(anomalies, in: &result)
    }
    if result.violatedBy.count > 1 { result.violatedBy.sort(by: ViolationCause.precedes) }
    return result
  }

  private func forbid(_ facts: [Anomaly], in result: inout ExpectationResult) {
    for fact in facts where catalogue.concerns(fact, result.expectation) {
      if let excuse = excuses.excuse(for: fact) {
        result.add(excuse)
      } else if case .allOrNone = result.expectation {
        let causes = causes(of: result.expectation, fact.root)
        result.violatedBy += causes.isEmpty ? [.anomaly(withExpiry(fact))] : causes
      } else {
        result.violatedBy.append(.anomaly(withExpiry(fact)))
      }
    }
  }

  func require(_ name: NameID, in result: inout ExpectationResult) {
    let isOnce = result.expectation == .once(name)
    for row in outcome.rows {
      let violations = result.violatedBy.count
      let hasCopy = row.remaining.contains(name)
      if !hasCopy, row.applied.contains(name), let undone = evidence.effects(named: name, for: row.root).last {
        let effect = evidence.ledger.effects[undone]
        result.add(Excuse(kind: .compensated, handler: evidence.graph[effect.step].handler, step: effect.lastAt))
      } else if !hasCopy || isOnce && catalogue.copied.contains(name) {
        let gaps = excuses.gaps(before: name, under: row.root)
        if row.owed.contains(name) && !hasCopy || !gaps.isEmpty {
          judge(gaps, before: name, in: row, item: .none, &result)
        }
      }
      for (item, gaps) in excuses.gapsOfItems(before: name, under: row.root) where result.violatedBy.count == violations
      {
        judge(gaps, before: name, in: row, item: item, &result)
      }
    }
  }

  /// Adds the excuses for a missing effect, or the causes of its violation.
  private func judge(
    _ gaps: [Gap], before name: NameID, in row: Outcome.Row, item: ItemPath, _ result: inout ExpectationResult
  ) {
    let isOnce = result.expectation == .once(name)
    let found = gaps.map { excuses.excuse(for: $0, before: name, in: row, isOnce: isOnce) }
    let unexcused = found.firstIndex(of: nil).map { gaps[$0] }
    if !gaps.isEmpty, unexcused == nil {
      for case let excuse? in found { result.add(excuse) }
    } else if let excuse = excuses.excuse(forMissing: name, under: row.root, item: item, at: unexcused) {
      result.add(excuse)
    } else {
      var causes = causes(of: result.expectation, row.root)
      // After the recovery, work that the design rejects is parked, with a gap that is skipped.
      let isParked = unexcused?.state == .parked || unexcused?.state == .skipped && evidence.isRecovered
      if isParked, causes.isEmpty || !evidence.isRecovered {
        causes += explanations[row.root, default: []].filter { $0.code == .parked }.map { .anomaly($0) }
      }
      result.violatedBy += causes.isEmpty ? [.failure(failure(at: unexcused, under: row.root))] : causes
    }
  }

  /// No excuse and no tolerance applies to these: the file has asked for this work in spite of the outage.
  private var unfinishedRequests: [ViolationCause] {
    requests.filter { $0.outcome.isOwed || hasParkedWork($0) }.map { group in
      let result = group.outcome.isOwed ? group.outcome.result : .parked
      let node = group.outcome.holder.map { evidence.graph[$0].node } ?? evidence.graph.startNode(ofRoot: group.root)
      return .failure(
        CleanFailure(
          root: group.root, step: group.step, reason: .notRiddenOut, subject: node, result: result,
          expiredRow: group.expiredRow))
    }
  }

  /// True if all effects happened, but the work never finished and a person has to look at its dead letter.
  private func hasParkedWork(_ group: RequestGroup) -> Bool {
    guard group.outcome.isAccepted, group.outcome.circumstance == .strayDeadLetter else { return false }
    return evidence.gaps[group.root].contains { $0.state == .parked }
  }

  // MARK: Explanations

  /// The facts of `Outcome` do not have it yet.
  private func withExpiry(_ fact: Anomaly) -> Anomaly { ExpiryCauses(evidence: evidence).added(to: fact) }

  private func causes(of expectation: Expectation, _ root: UInt64) -> [ViolationCause] {
    explanations[root, default: []].filter { catalogue.concerns($0, expectation) }.map { .anomaly($0) }
  }

  /// The cause of a missing effect that no anomaly explains.
  private func failure(at gap: Gap?, under root: UInt64) -> CleanFailure {
    let start = evidence.graph.startNode(ofRoot: root)
    if let told = excuses.failures[root] {
      return CleanFailure(root: root, step: told.step, reason: told.reason, subject: start)
    }
    let reason: AnomalyReason =
      switch gap?.state {
      case .skipped: .skipped
      case .handled where gap?.forgottenRow != nil: .skipped
      case .ignored, .handled: .swallowed
      case .told, .unanswered, .gaveUp, .displaced: .abandoned
      case .lost, .stuck, .parked, .forwarded, .expired, .cancelled, .superseded, nil: .omitted
      }
    let node = gap.map { evidence.graph[$0.handler].node } ?? evidence.ledger.root(root)?.node
    return CleanFailure(
      root: root, step: gap?.step ?? 0, reason: reason, abandonedBy: node, subject: node ?? start,
      expiredRow: gap.flatMap { ExpiryCauses(evidence: evidence).row(behind: $0, under: root) })
  }
}
