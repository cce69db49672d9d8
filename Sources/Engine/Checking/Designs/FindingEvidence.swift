import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Picks the run of a search that demonstrates a design rule's finding.
struct FindingEvidence {
  /// The names of the nodes that consume each channel, by channel name. For look-up only.
  private var consumers: [String: Set<String>] = [:]
  /// The names of the nodes of an imported design; empty for a graph file. For look-up only.
  private let functions: Set<String>
  private let graph: Graph

  init(_ graph: Graph) {
    self.graph = graph
    functions = graph.isOnPlatform ? Set(graph.nodes.map(\.name)) : []
    for handler in graph.handlers {
      for channel in handler.channels { consumers[graph[channel].name, default: []].insert(graph[handler.node].name) }
    }
  }

  /// The index of the mildest violation that demonstrates the finding. Ties go to the first, for determinism.
  func mildest(for finding: Diagnostic, among violations: [ViolationReport]) -> Int? {
    var codes = RuleBook.guide(to: finding.code)?.anomalies ?? [AnomalyCode(rawValue: finding.code)].compactMap { $0 }
    // A status whose message is lost shows as a row that never moves on.
    if RuleBook.guide(to: finding.code)?.cause == .splitWork { codes += [.stuck, .state] }
    let names = [finding.subject] + finding.names
    let shown = violations.indices.filter { position in
      let violation = violations[position]
      return codes.contains(violation.code) && names.contains(violation.subject) && !isOfAnother(violation, than: names)
        && hasCause(of: finding, in: violation)
    }
    return shown.min { (violations[$0].cause, violations[$0].steps) < (violations[$1].cause, violations[$1].steps) }
  }

  /// True if the anomaly came about in the way that the rule describes.
  private func hasCause(of finding: Diagnostic, in violation: ViolationReport) -> Bool {
    guard let faults = violation.faults.withoutHolds.bound(in: graph)?.map(\.kind) else { return false }
    let reason = violation.account?.reason
    // Neither a path without the effect nor a missed `rides_out` is a rule's cause.
    guard reason != .skipped, reason != .notRiddenOut else { return false }
    switch RuleBook.guide(to: finding.code)?.cause {
    case .failure, nil:
      guard violation.mechanism != .lostOffset else { return false }
      // A log that loses a record is HW105, whatever its consumer does.
      return reason != .recordGone && reason != .journalLost || !faults.contains(where: \.crashesLog)
    case .logLoss:
      return faults.contains { $0.logTargets.contains { graph.owner(of: $0) == finding.subject } }
    case .splitWork:
      // Poison and outages leave work stuck in any design.
      if [.stuck, .state].contains(violation.code), !faults.allSatisfy({ $0.keyword == .crash }) { return false }
      return !faults.isEmpty && reason != .recordGone
        && (violation.account?.worker ?? finding.subject) == finding.subject
    case .repetition, .forgottenKey:
      return violation.mechanism != .race && (reason != .repeatedForValue || !faults.isEmpty)
    case .race:
      return reason == .staleWrite || violation.faults.contains(where: \.isHold)
        || reason == .repeatedForValue && faults.allSatisfy { $0.keyword.has(.prolongsWork) }
    case .slowWork: return faults.allSatisfy { $0.keyword.has(.prolongsWork) }
    // The triggers of a search are too few to tell a returning batch from the redelivery of one record.
    case .batchFailure: return false
    case .sharedKey: return reason == .keyShared || reason == .runShared
    case .reordering: return reason != .parkedBehind
    case .lag: return reason == .staleRead && faults.isEmpty
    }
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

extension Graph {
  /// The name of the node or channel that a target belongs to.
  func owner(of target: FaultTarget) -> String {
    switch target {
    case .node(let node), .journalReplica(let node, _): self[node].name
    case .channel(let channel), .logReplica(let channel, _): self[channel].name
    }
  }
}

extension FaultKind {
  /// The replicas that the fault hits. A broker counts if it loses writes, as one does that holds its own log.
  fileprivate var logTargets: [FaultTarget] {
    if case .crash(.channel, _, let disk) = self, disk != .keep { return targets }
    return keyword.has(.unreachable) ? targets.filter(\.isReplica) : []
  }

  fileprivate var crashesLog: Bool { if case .crash = self { !logTargets.isEmpty } else { false } }
}
