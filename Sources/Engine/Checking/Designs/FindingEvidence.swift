import DesignRules
import ProgressGraph
import Results

/// Picks the run of a search that demonstrates a design rule's finding.
struct FindingEvidence {
  /// The names of the nodes that consume each channel, by channel name. For look-up only.
  private var consumers: [String: Set<String>] = [:]

  init(_ graph: Graph) {
    for handler in graph.handlers {
      for channel in handler.channels { consumers[graph[channel].name, default: []].insert(graph[handler.node].name) }
    }
  }

  /// The index of the shortest violation that demonstrates the finding. Ties go to the first, for determinism.
  func shortest(for finding: Diagnostic, among violations: [ViolationReport]) -> Int? {
    let codes = RuleBook.guide(to: finding.code)?.anomalies ?? [AnomalyCode(rawValue: finding.code)].compactMap { $0 }
    let names = [finding.subject] + finding.names
    let shown = violations.indices.filter { position in
      let violation = violations[position]
      return codes.contains(violation.code) && names.contains(violation.subject) && !isOfAnother(violation, than: names)
    }
    return shown.min { violations[$0].steps < violations[$1].steps }
  }

  /// True if the finding names consumers of the channel, and the violation is about a different consumer.
  private func isOfAnother(_ violation: ViolationReport, than names: [String]) -> Bool {
    guard let readers = consumers[violation.subject], let worker = violation.account?.worker, readers.contains(worker)
    else { return false }
    return !names.contains(worker) && names.contains(where: readers.contains)
  }
}
