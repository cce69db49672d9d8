public import Primitives
public import ProgressGraph

/// A run breaks a default that a list of the file has replaced (Tests/Engine/OutcomeTests/README.md#replaced-defaults).
/// It is only a warning.
public struct UnlistedViolation: Hashable, Sendable {
  public enum Subject: Hashable, Sendable {
    /// An effect happens twice.
    case repeated(NameID)
    /// An effect is missing, which the default of `once` requires, or else that of `eventually`.
    case missing(NameID, isOnce: Bool)
    /// Two branches of this decision have left effects.
    case decision(StepID)
  }

  public let subject: Subject
  public let code: AnomalyCode
}

extension ExpectationJudge {
  var unlistedViolations: [UnlistedViolation] {
    let replaced = evidence.graph.expectations.replaced
    var found: [UnlistedViolation] = []
    for name in replaced.once + replaced.atMostOnce
    where !result(of: .atMostOnce(name)).holds || isRepeatedForValue(name) {
      found.append(UnlistedViolation(subject: .repeated(name), code: .dup))
    }
    for name in replaced.once + replaced.eventually {
      let isOnce = replaced.once.contains(name)
      var result = ExpectationResult(expectation: isOnce ? .once(name) : .eventually(name), violatedBy: [])
      require(name, in: &result)
      found += result.violatedBy.prefix(1).map {
        UnlistedViolation(subject: .missing(name, isOnce: isOnce), code: $0.code)
      }
    }
    for conflict in outcome.conflicts {
      guard let decision = conflict.site, let options = conflict.branches, excuses.excuse(for: conflict) == nil,
        options.count(where: { replaced.exclusive.contains(Branch(at: decision, option: $0)) }) > 1
      else { continue }
      found.append(UnlistedViolation(subject: .decision(decision), code: .diverge))
    }
    return found.withoutRepeats
  }

  /// A run has no anomaly for this, since only a list asks for the effect once across requests.
  private func isRepeatedForValue(_ name: NameID) -> Bool {
    guard evidence.catalogue.values.common.contains(name) else { return false }
    let remaining = evidence.effects(named: name).filter { !evidence.isUndone[$0] }.map { evidence.ledger.effects[$0] }
    guard let first = remaining.first, remaining.contains(where: { $0.identity.root != first.identity.root }) else {
      return false
    }
    let unit = evidence.ledger.works[first.works[0]].unit
    return excuses.excuse(for: Anomaly(.dup, about: .effect(name), in: unit, step: first.lastAt)) == nil
  }
}
