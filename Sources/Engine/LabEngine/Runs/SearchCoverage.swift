import GraphNodes
import Primitives
package import ProgressGraph
package import Properties
package import Results

/// How much of a design the runs of a search have been through.
package struct SearchCoverage: Equatable, Codable, Sendable {
  package private(set) var nodes: [Bool]
  package private(set) var steps: [Bool]
  /// The steps that a run without faults has reached.
  private var calmSteps: [Bool]
  private var halfPoints: [Bool]
  package private(set) var channels: [Bool]
  private var kinds = Array(repeating: false, count: SearchedFault.all.count)

  package init(_ graph: Graph) {
    nodes = Array(repeating: false, count: graph.nodes.count)
    steps = Array(repeating: false, count: graph.steps.count)
    (calmSteps, halfPoints) = (steps, steps)
    channels = Array(repeating: false, count: graph.channels.count)
  }

  package mutating func take(_ judge: WorkJudge, struckBy faults: [Fault]) {
    judge.markReached(nodes: &nodes, steps: &steps, channels: &channels)
    if faults.allSatisfy(\.kind.isHold) { judge.markReached(nodes: &nodes, steps: &calmSteps, channels: &channels) }
    for fault in faults {
      if let position = SearchedFault(fault).position { kinds[position] = true }
      if case .during(.step(let step)) = fault.point { halfPoints[step.index] = true }
    }
  }

  package mutating func merge(_ other: SearchCoverage) {
    Self.merge(&nodes, other.nodes)
    Self.merge(&steps, other.steps)
    Self.merge(&calmSteps, other.calmSteps)
    Self.merge(&halfPoints, other.halfPoints)
    Self.merge(&channels, other.channels)
    Self.merge(&kinds, other.kinds)
  }

  /// Takes in the search of a section, whose nodes and channels have the names that they have in the whole.
  package mutating func merge(_ other: SearchCoverage, of section: Graph, into whole: Graph) {
    func steps(of node: NodeID, in graph: Graph) -> [Int] {
      let handlers = graph[node].handlers
      return graph.steps.indices.filter { handlers.contains(graph.steps[$0].handler) }
    }
    for own in section.nodeIDs where other.nodes[own.index] {
      guard let node = whole.nodeIDs.first(where: { whole[$0].name == section[own].name }) else { continue }
      nodes[node.index] = true
      guard whole[node].kind != .client else {
        // The sections have the ways in between them.
        for step in steps(of: node, in: whole) { (self.steps[step], calmSteps[step]) = (true, true) }
        continue
      }
      for (from, to) in zip(steps(of: own, in: section), steps(of: node, in: whole)) {
        if other.steps[from] { self.steps[to] = true }
        if other.calmSteps[from] { calmSteps[to] = true }
        if other.halfPoints[from] { halfPoints[to] = true }
      }
    }
    let reached = Set(section.channelIDs.filter { other.channels[$0.index] }.map { section[$0].name })
    Self.merge(&channels, whole.channels.map { reached.contains($0.name) })
    Self.merge(&kinds, other.kinds)
  }

  private static func merge(_ mine: inout [Bool], _ others: [Bool]) {
    for position in mine.indices where others[position] { mine[position] = true }
  }

  /// - Parameter graph: as deployed; what only the deployment added is left out.
  package func report(_ graph: Graph) -> CoverageReport {
    let texts = FaultText(graph: graph)
    func isReached(_ end: Edge.End) -> Bool {
      switch end {
      case .node(let node): nodes[node.index]
      // A table is as full as the topic that it is made from.
      case .channel(let channel): channels[(graph[channel].source ?? channel).index]
      }
    }
    let workers = graph.nodeIDs.filter { !graph[$0].handlers.isEmpty }
    let edges = graph.edges()
    let executable = graph.stepIDs.filter { !graph[$0].isPlainBlock }
    let halves = executable.filter { graph[graph[graph[$0].handler].node].work == .durable }
    let injected = kinds.indices.filter { kinds[$0] }.map { SearchedFault.all[$0] }
    var report = CoverageReport(parts: [
      .init(name: "nodes", workers) { nodes[$0.index] ? nil : graph[$0].name },
      .init(name: "edges", edges) {
        isReached($0.from) && isReached($0.to) ? nil : "\(graph.name(of: $0.from)) -> \(graph.name(of: $0.to))"
      },
      .init(name: "steps", executable) { steps[$0.index] ? nil : texts.path(of: $0) },
      .init(name: "halfPoints", halves) { halfPoints[$0.index] ? nil : texts.path(of: $0) },
      .init(name: "faultKinds", SearchedFault.all) { injected.contains($0) ? nil : $0.name },
    ])
    report.injected = injected.filter { !$0.isOfReplica }.map(\.keyword)
    report.afterFault = executable.filter { step in
      steps[step.index] && !calmSteps[step.index] && !graph[step].verb.endsHandler
        && graph[graph[graph[step].handler].node].kind != .client
    }.map(texts.path)
    return report
  }
}

extension CoverageReport.Part {
  /// - Parameter missing: the name of what was not reached; nil for what was.
  fileprivate init<Element>(name: String, _ all: [Element], missing: (Element) -> String?) {
    let missed = all.compactMap(missing)
    self.init(name: name, reached: all.count - missed.count, total: all.count, missing: missed)
  }
}

extension Execution {
  /// What the run has been through; a fault that never struck counts for nothing.
  package var coverage: SearchCoverage {
    var coverage = SearchCoverage(deployment.graph)
    let missed = unstruck
    coverage.take(judge, struckBy: faults.filter { !missed.contains($0) })
    return coverage
  }
}
