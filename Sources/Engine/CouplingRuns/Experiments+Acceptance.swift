import MachineContract
import Primitives
import ProgressGraph
import Searching
import Text

/// Finds the entries of `rides_out` that hold for any length, because it covers only accepted work.
extension Experiments {
  /// False if every caller waits for all its work, and hears of every error.
  var canOweWork: Bool { !stepsThatHideErrors.isEmpty || baselines.contains { earliestAcceptance(in: $0) != nil } }

  var emptyPromises: [String] {
    guard !graph.expectations.ridesOut.isEmpty else { return [] }
    guard canOweWork else { return ["`rides_out` asks nothing here, since no work is accepted before it is done"] }
    let acceptances = baselines.map(earliestAcceptance)
    let hidden = nodesWithHiddenErrors
    return graph.expectations.ridesOut.compactMap { limit in
      guard case .node(let node) = limit.place, uses(.node(node)), !hidden.contains(node) else { return nil }
      let worksLater = zip(baselines, acceptances).contains { baseline, acceptance in
        baseline.results.works.contains { $0.unit.node == node && $0.finish?.step ?? .max >= acceptance ?? .max }
      }
      let name = clipped(graph[node].name)
      return worksLater ? nil : "`rides_out` asks nothing of `\(name)`, which is done before any work is accepted"
    }
  }

  /// After an error of these, the caller can be told ok although work is missing, or work is stored for later.
  private var stepsThatHideErrors: [StepID] {
    let graph = index.graph
    return graph.stepIDs.filter { id in
      guard graph[id].verb.callee != nil || graph[id].verb.isBlock else { return false }
      return graph.catchers(of: id).contains { catcher in
        graph[catcher].verb.onError == .ignore
          || graph.inlineBlocks(of: catcher).contains { $0.kind == .fallback && !passesErrorOn($0) }
      }
    }
  }

  private func passesErrorOn(_ fallback: Block) -> Bool {
    let graph = index.graph
    let staysLocal = fallback.steps.allSatisfy { step in
      if case .reply = graph[step].verb { return false }
      return index.vertex(after: step) == nil && graph.inlineBlocks(of: step).allSatisfy(\.steps.isEmpty)
    }
    return staysLocal && graph.alwaysFails(fallback.steps)
  }

  /// Those whose outage can make one of `stepsThatHideErrors` fail.
  private var nodesWithHiddenErrors: [NodeID] {
    let steps = stepsThatHideErrors
    let callees = index.handlers(below: steps.compactMap(index.vertex(after:)))
    return index.nodes(of: steps) + callees.map { index.graph[$0].node }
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
