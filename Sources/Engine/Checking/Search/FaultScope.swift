import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties

/// What the search of one section of a design tries.
struct FaultScope: Sendable {
  /// The names of the nodes and channels that get faults. For lookup only.
  let targets: Set<String>
  /// The load of the whole design, with the section's ids.
  let load: Load
  /// The simulator actions of one way above which later ways use `FaultHistory`.
  let mostRepeated: Int

  /// A link belongs to its nodes other than the client, or else to its queues: the section of a topic is the largest.
  func contains(_ fault: Fault, in deployment: Deployment) -> Bool {
    let graph = deployment.graph
    let ends = fault.kind.ends(in: graph)
    let workers = ends.filter { $0.node.map { $0 != graph.workflow.start } ?? false }
    let queues = ends.filter { if case .channel(let channel) = $0 { graph[channel].kind == .queue } else { false } }
    return ([workers, queues].first { !$0.isEmpty } ?? ends).contains { end in
      switch end {
      case .node(let node), .journalReplica(let node, _): targets.contains(graph[node].name)
      case .channel(let channel), .logReplica(let channel, _):
        // The channel of the workflow engine is in no file, and so is no section's target.
        targets.contains(graph[channel].name) || channel == deployment.engine
      }
    }
  }
}

/// The faults that earlier ways through a design have tried, and those of them that had an outcome of their own.
///
/// A state machine has a way for each branch, and most faults of a later way are those of the first: a delay that a
/// retry absorbs, or one of many outages that fail the same state. One fault of each outcome is repeated.
struct FaultHistory: Sendable {
  /// Identifies a fault by the work that it hits, since another way reaches that work at another instant.
  struct Key: Hashable, Sendable {
    private let kind: FaultKind
    private let point: FaultPoint?
    private let numbers: [Int?]
    private let message: MessageKind?
    private let work: [UInt64]

    init(_ site: FaultSite) {
      let fault = site.offer.fault
      (kind, message) = (fault.kind, site.message)
      point = if case .at = fault.point { nil } else { fault.point }
      numbers = [fault.nth, fault.instance, site.occasion?.step?.index]
      work = site.occasion?.work.map { [$0.root, $0.path] } ?? []
    }
  }

  private var tried: Set<Key> = []
  private var distinctive: Set<Key> = []
  /// The outcomes of the runs of the present way.
  private var outcomes: Set<UInt64> = []

  /// Begins a way, and returns those of its sites that have to be tried.
  mutating func select(_ sites: [FaultSite], calm: Execution) -> [FaultSite] {
    let graph = calm.deployment.graph
    outcomes = [Self.outcome(of: calm, calm.judgement)]
    func workers(_ site: FaultSite) -> [NodeID] {
      site.offer.fault.kind.ends(in: graph).compactMap(\.node).filter { !graph[$0].isManaged }
    }
    // A function that this way calls from another state has other retries and catches, for all of its faults.
    let fresh = Set(sites.filter { !tried.contains(Key($0)) }.flatMap(workers))
    defer { tried.formUnion(sites.map(Key.init)) }
    return sites.filter { site in
      !tried.contains(Key(site)) || distinctive.contains(Key(site)) || workers(site).contains(where: fresh.contains)
    }
  }

  mutating func record(_ found: [UInt64], of site: FaultSite) {
    for outcome in found where outcomes.insert(outcome).inserted { distinctive.insert(Key(site)) }
  }

  /// A hash of what a run has done: its effects, the steps that it began, its anomalies and its failures.
  static func outcome(of run: Execution, _ judgement: Judgement) -> UInt64 {
    var coverage = SearchCoverage(run.deployment.graph)
    coverage.take(run.judge, struckBy: [])
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(run.judge.appliedEffects)
    for isBegun in coverage.steps { fingerprinter.feed(isBegun) }
    fingerprinter.feed(judgement.failures.count)
    for anomaly in judgement.anomalies {
      fingerprinter.feed(name: anomaly.code.rawValue)
      fingerprinter.feed(anomaly.handler?.index ?? -1)
      fingerprinter.feed(anomaly.isExcused)
    }
    return fingerprinter.value
  }
}

extension FaultKind {
  /// The node or channel that the fault hits, or the two ends of its link.
  fileprivate func ends(in graph: Graph) -> [FaultTarget] {
    switch self {
    case .crash(let target, _, _), .pause(let target, _), .hold(let target, _, _): [target]
    case .down(let node, _), .slow(let node, _, _), .skew(let node, _, _), .deploy(let node, _, _): [.node(node)]
    case .poison(let step): [.node(graph[graph[step].handler].node)]
    case .partition(let left, let right, _, _), .message(_, .link(let left, let right)): [left, right]
    case .message(_, .channel(let channel)): [.channel(channel)]
    }
  }
}
