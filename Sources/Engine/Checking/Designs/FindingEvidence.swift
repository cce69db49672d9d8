import DesignRules
import ProgressGraph
import Results

/// Picks the run of a search that demonstrates a design rule's finding.
struct FindingEvidence {
  /// The names of the nodes that consume each channel, by channel name. For look-up only.
  private var consumers: [String: Set<String>] = [:]
  /// The names of the nodes of an imported design; empty for a graph file. For look-up only.
  private let functions: Set<String>

  init(_ graph: Graph) {
    functions = graph.isOnPlatform ? Set(graph.nodes.map(\.name)) : []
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
    return shown.min { (violations[$0].cause, violations[$0].steps) < (violations[$1].cause, violations[$1].steps) }
  }

  /// True if the finding names consumers of the channel, and the violation is about a different consumer.
  private func isOfAnother(_ violation: ViolationReport, than names: [String]) -> Bool {
    // A table and its stream have one name, so a finding that names a write must not take a run of the stream's reader.
    if let worker = violation.account?.worker, functions.contains(worker), names.contains(where: functions.contains) {
      let isOtherChannel = consumers[names[0]] != nil && consumers[violation.subject] != nil
      return !names.contains(worker) || isOtherChannel && violation.subject != names[0]
    }
    guard let readers = consumers[violation.subject], let worker = violation.account?.worker, readers.contains(worker)
    else { return false }
    return !names.contains(worker) && names.contains(where: readers.contains)
  }
}
