import MachineContract
import Primitives
import ProgressGraph
import Results

/// The expectations that anomaly codes define (Tests/Engine/OutcomeTests/README.md#codes), and the implied group of a
/// handler.
///
/// These take the anomalies of the product as facts. Only what they break, excuses and tolerances are judged again.
extension ReferenceJudge {
  struct Finding {
    var anomaly: AnomalyReport
    var root: UInt64
    /// As in JSON reports.
    var reason: String?
  }

  /// Nil for an expectation that no code defines.
  func violations(of expectation: String, among findings: [Finding]) -> [Violation]? {
    let words = expectation.split(separator: " ").map(String.init)
    func violations(_ codes: AnomalyCode?..., where matches: (Finding) -> Bool = { _ in true }) -> [Violation] {
      findings.filter { codes.contains($0.anomaly.code) && matches($0) }
        .map { Violation(reason: "\($0.anomaly.code.rawValue) \($0.anomaly.subject)", excuse: excuse($0)) }
    }
    func isLock(_ finding: Finding) -> Bool { finding.reason == "lockHeld" }
    switch words[0] {
    case "never": return violations(AnomalyCode(rawValue: words[1]))
    case "must_complete":
      return violations(.lost, .stuck) {
        graph.workflow.core.isEmpty || table.entries.contains(work($0)) || design.isCore(graph[work($0).handler].node)
      }
    case "max_age": return violations(.stale) { $0.anomaly.subject == words[1] }
    case "answers", "drains": return violations(.overload)
    case "settles": return violations(.stuck)
    case "unlocks": return violations(.stuck) { isLock($0) && node(work($0)).name == words[1] }
    case "all_or_none":
      return violations(.partial, .saga) { finding in
        let key = work(finding)
        let isOwn = group(finding)?.compactMap(step).allSatisfy { graph[$0].handler == key.handler } ?? true
        let isAborted = tables.contains { $0[key].isAborted }
        guard node(key).name == words[1] else { return false }
        guard finding.anomaly.code == .saga else { return true }
        return isAborted && isOwn && group(finding).map { hasLeftMember(of: $0, key) } ?? true
      }
    case "ordered":
      return violations(.ooo) { finding in
        let callers = sequence(first: work(finding).handler) { design.callers(of: $0).first.map { graph[$0].handler } }
        return finding.anomaly.subject == words[1] || callers.contains { graph[graph[$0].node].name == words[1] }
          || callers.contains { graph[$0].channels.contains { graph[$0].name == words[1] } }
      }
    default: return nil
    }
  }

  /// True if the run that gave up has itself left a member outside its fallbacks. A replaced run can be whole.
  private func hasLeftMember(of group: [NameID], _ key: Key) -> Bool {
    if table[key].isFinished, !tables.contains(where: { $0[key].hasEffectSinceFinish }) { return false }
    if table[key].isDisplaced, result(of: key.root) == .done { return false }
    return parts.flatMap { $0.remaining(key.root) }.contains {
      group.contains($0.name) && design[$0.step].role == .forward
    }
  }

  private func work(_ finding: Finding) -> Key {
    let node = design.node(named: finding.anomaly.account?.worker ?? finding.anomaly.subject)
    return Key(root: finding.root, handler: graph[node ?? NodeID(0)].handlers[0])
  }

  /// The listed group that a SAGA is about.
  private func group(_ finding: Finding) -> [NameID]? {
    graph.expectations.allOrNone.first { finding.anomaly.code == .saga && title($0) == finding.anomaly.subject }
  }

  private func excuse(_ finding: Finding) -> Excuse? {
    if let group = group(finding) {
      guard let violation = halfDone(group, finding.root) else { return .tolerated }
      return violation.excuse
    }
    let code = finding.anomaly.code
    let key = work(finding)
    let subject = design.name(spelled: finding.anomaly.subject)
    if let excuse = tolerance([code], subject, key.handler) { return excuse }
    if [.dup, .ooo, .stale, .overload].contains(code) { return nil }
    let isBlocked = code == .lost || code == .stuck
    let steps = isBlocked ? graph.stepIDs.filter { leads(key, to: $0) } : design.steps(of: key.handler)
    let own = steps.filter { graph[$0].verb.ownEffect != nil && isOwed($0, key.root) }
    let done = remaining(key.root).filter { leads(key, to: $0.step) }
    let lacking = own.filter { step in !done.contains { $0.step == step } }
    for steps in [isBlocked ? [] : done.map(\.step), lacking.isEmpty ? own : lacking] where !steps.isEmpty {
      if steps.allSatisfy({ tolerance([code], graph[$0].verb.ownEffect, nil) != nil }) { return .tolerated }
    }
    switch code {
    case .parked: return !isLong(key.root) ? nil : isRejected(key) ? .gaveUp : isRecovered ? nil : .parked
    case .stuck where finding.reason == "lockHeld" && (table[key].isFinished || !table[key].isJournaled):
      return outage == .forever && !isRecovered ? .waiting : nil
    case .stuck: return longFaultExcuse(Gap(state: .stuck, holder: key))
    case .lost: return works(of: key.root).contains(where: hasExpired) ? .expired : timer(key.root)
    case .partial, .saga:
      return groupExcuse(lacking: lacking.isEmpty ? own : lacking, done: done, key.root)
        ?? tolerance(code, ofHalfDone: key)
    default: return nil
    }
  }
}
