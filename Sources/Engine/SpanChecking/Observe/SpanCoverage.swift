import Documents
import Observing
import Primitives
import ProgressGraph
import Results

/// How much of the spans was mapped, and how much of the design they reach.
extension SpanReport {
  private static let mostUnmapped = 20

  init(_ tally: Tally) {
    self.init()
    (read, repeated, mapped, ignored) = (tally.spanCount, tally.copyCount, tally.mappedCount, tally.ignoredCount)
    skipped = tally.skippedCount
    (withoutParent, triggers, open) = (tally.orphanCount, tally.triggerCount, tally.openCount)
    microseconds = Int64((tally.time.last - min(tally.time.first, tally.time.last)) / 1_000)
    let frequent = tally.unmapped.sorted {
      ($1.value, $0.key.service, $0.key.name) < ($0.value, $1.key.service, $1.key.name)
    }
    unmapped = frequent.prefix(Self.mostUnmapped).map { label, count in
      let service = label.service == 0 ? "" : "service.name: \(FlowText.scalar(tally.names[label.service])), "
      return Unmapped(selector: "{\(service)name: \(FlowText.scalar(tally.labels[label.name]))}", count: count)
    }
  }
}

extension CoverageReport {
  init(_ analysis: SpanAnalysis) {
    let (graph, tally) = (analysis.design.graph, analysis.tally)
    func part(_ name: String, _ items: [(name: String, isReached: Bool)]) -> Part {
      let reached = Set(items.filter(\.isReached).map(\.name))
      let all = items.map(\.name).withoutRepeats
      return Part(name: name, reached: reached.count, total: all.count, missing: all.filter { !reached.contains($0) })
    }
    let steps = graph.stepIDs.filter { step in
      // No library records the use of a row in a node.
      let isExpected = !graph.usesRowInNode(step) || analysis.design[step].hasSelector
      return graph.canHaveSpan(step) && (isExpected || tally.steps[step.index].isSeen)
    }
    let routes = SignalRoutes(graph)
    var edges = steps.compactMap { step in
      graph.edge(of: graph[step], routes).map {
        ("\(graph.name(of: $0.from)) -> \(graph.name(of: $0.to))", tally.steps[step.index].isSeen)
      }
    }
    for (handler, read) in zip(graph.handlers, tally.channelsRead) {
      edges += handler.channels.map { ("\(graph[$0].name) -> \(graph[handler.node].name)", read.contains($0)) }
    }
    self.init(parts: [
      part("nodes", zip(graph.nodes, tally.nodes).map { ($0.name, $1.isSeen) }), part("edges", edges),
      part("steps", steps.map { (graph.fullName(of: $0), tally.steps[$0.index].isSeen) }),
    ])
  }
}

extension Graph {
  func canHaveSpan(_ step: StepID) -> Bool {
    let verb = self[step].verb
    if case .read(_, nil, _) = verb { return true }
    return verb.ownEffect != nil || verb.output != nil || verb.callee != nil
  }

  /// As faults and the `spans` key name a step: `pay/charge`.
  func fullName(of step: StepID) -> String {
    let handler = self[self[step].handler]
    return [self[handler.node].name, handler.name, self[step].label].compactMap(\.self).joined(separator: "/")
  }
}
