import MachineContract
import Primitives
import ProgressGraph
import Searching
import Text

/// Finds the entries of `rides_out` that hold for any length, because it covers only accepted work.
extension Experiments {
  var emptyPromises: [String] {
    // After a handled error, the caller can be told ok although work is missing.
    let handlesErrors = graph.steps.contains {
      if case .call(let call) = $0.verb { call.onError != .fail } else { false }
    }
    guard !handlesErrors, !graph.expectations.ridesOut.isEmpty else { return [] }
    let acceptances = baselines.map(earliestAcceptance)
    if acceptances.allSatisfy({ $0 == nil }) {
      return ["`rides_out` asks nothing here, since no work is accepted before it is done"]
    }
    return graph.expectations.ridesOut.compactMap { limit in
      guard case .node(let node) = limit.place, uses(.node(node)) else { return nil }
      let worksLater = zip(baselines, acceptances).contains { baseline, acceptance in
        baseline.results.works.contains { $0.unit.node == node && $0.finish?.step ?? .max >= acceptance ?? .max }
      }
      let name = clipped(graph[node].name)
      return worksLater ? nil : "`rides_out` asks nothing of `\(name)`, which is done before any work is accepted"
    }
  }

  /// The first action from which the design may owe work; nil if its caller waits for all of it.
  private func earliestAcceptance(in baseline: Baseline) -> Int? {
    let graph = index.graph
    let stored = baseline.results.works.filter { !$0.isRequest || graph[$0.unit.node].work == .durable }
    let handedOn = baseline.run.entries.compactMap { entry -> Int? in
      guard case .began(let unit, let step) = entry.observation else { return nil }
      if case .reply = graph[step].verb { return nil }
      if let answer = baseline.results[unit]?.answer, answer.step <= entry.step { return answer.step }
      return graph[step].verb.output == nil ? nil : entry.step
    }
    return (stored.compactMap(\.arrival?.step) + handedOn).min()
  }
}
