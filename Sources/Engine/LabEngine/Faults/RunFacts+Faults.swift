import Primitives
package import ProgressGraph
package import Properties

/// What the judge is told about the faults of a run.
extension RunFacts {
  /// - Parameter missing: the ids of the messages and invocations that no log holds any more.
  package init(of faults: [Fault], in graph: Graph, missing: Set<UInt64>) {
    // Poison fails one trigger, and keeps no other work waiting.
    var outage = SimDuration.zero
    for fault in faults where !fault.kind.isPoison {
      let wait = fault.kind.duration + fault.kind.addedDelay
      if wait > outage { outage = max(outage, min(wait, fault.takeover(in: graph))) }
    }
    self.init(
      neverHeals: faults.contains(where: \.kind.isPoison) || outage == .forever, outage: outage, missing: missing)
    isFaultless = faults.allSatisfy { $0.kind.keyword.has(.breaksNothing) }
    let limits = graph.expectations.ridesOut
    ridesOut = limits.indices.filter { limits[$0].applies(to: faults.map(\.kind)) }
    conditions = graph.toleratedConditions(of: faults)
  }
}

extension Fault {
  /// The time until other instances do the work of its target. They never relieve a slow instance.
  fileprivate func takeover(in graph: Graph) -> SimDuration {
    guard instance != nil || kind.keyword == .deploy, case .node(let id) = kind.targets.first else { return .forever }
    let node = graph[id]
    if kind.keyword == .deploy { return node.machineCount > 1 ? .zero : .forever }
    guard node.instances > 1, kind.keyword.has(.unreachable) else { return .forever }
    return kind.keyword == .crash && node.machineCount == 1 ? node.takeover : .zero
  }
}

extension Graph {
  /// The conditions of a run with these faults that some tolerance names. Runs that differ in them are judged apart,
  /// so a search must not take one for the other.
  package func toleratedConditions(of faults: [Fault]) -> [FaultCondition] {
    guard expectations.toleratesByFault else { return [] }
    return toleratedConditions(among: FaultCondition.all(of: faults.map(\.kind)))
  }

  func toleratedConditions(among all: [FaultCondition]) -> [FaultCondition] {
    all.filter { condition in expectations.tolerate.contains { $0.under.contains(condition) } }
  }
}
