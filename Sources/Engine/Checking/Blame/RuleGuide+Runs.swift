import DesignRules
import ProgressGraph
import Results

extension ViolationReport {
  /// True if the finding is about a group of effects, and this run breaks that group as its rule describes.
  func splitsGroup(of finding: Diagnostic) -> Bool {
    guard code == .saga, failure.members.allSatisfy(finding.names.contains), let rule = RuleBook.guide(to: finding.code)
    else { return false }
    return rule.anomalies.contains(.saga) && rule.describes(self)
  }
}

/// What the `cause` and `blame` of a rule mean for the entries of a report.
extension RuleGuide {
  /// What a run would need to show a finding; nil for a rule about structure.
  var predictedCause: Cause? {
    guard let cause else { return nil }
    if blame == .timer { return .longOutage }
    if blame == .noDeadLetters || cause == .logLoss { return .poisonOrLostDisk }
    return cause == .race ? .race : .shortFault
  }

  /// True if a run has the rule's cause, so that the rule may head it although it predicts another blame.
  func describes(_ violation: ViolationReport) -> Bool {
    guard let kind = violation.blame?.id.kind else { return false }
    // These rules are about one setting, which the run has shown not to matter.
    if [.earlyAck, .noDeadLetters, .weakLog, .timer].contains(blame) { return false }
    let isRepeat = [.repetition, .replay, .expiry, .path, .other].contains(kind)
    return switch cause {
    case .repetition: isRepeat
    case .forgottenKey: isRepeat && violation.mechanism == .forgottenKey
    case .race: [.race, .repetition].contains(kind)
    case .splitWork: [.gap, .unconfirmed, .repetition, .other].contains(kind)
    case .failure: [.gap, .other].contains(kind) || kind == .path && anomalies.contains(.saga)
    case nil: [.path, .other].contains(kind)
    // `FindingEvidence` has matched the run's own reason or faults.
    case .slowWork, .logLoss, .batchFailure, .sharedKey, .reordering, .lag: true
    }
  }
}
