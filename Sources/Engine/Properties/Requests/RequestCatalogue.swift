import Primitives
import ProgressGraph

/// What the graph says about the results of requests, before anything runs.
struct RequestCatalogue: Sendable {
  /// Messages that have a consumer. They only trigger work, so they do not count as its effects.
  private(set) var carriers = IdentifierSet<NameID>()
  /// The effects that the file lists as required, in a group, or with a compensation.
  private(set) var listed = IdentifierSet<NameID>()
  /// The timers whose firings are requests. The others only look for the work of other requests, or have none.
  private(set) var timers = IdentifierSet<HandlerID>()
  /// The effects that scenarios count.
  private(set) var counted: [NameID] = []
  /// The arcs of the steps that need no decision or failure.
  let certainFlow: Arcs
  /// For the names that several such steps have, those steps. For lookup only.
  let sameNamed: [NameID: [StepID]]

  init(_ index: GraphIndex, names: [[NameID]], flow: EffectFlow) {
    let graph = index.graph
    let expected = graph.expectations
    for step in graph.stepIDs where graph[step].verb.output != nil && !index.receivers(of: step).isEmpty {
      carriers.formUnion(IdentifierSet(names[step.index]))
    }
    listed = IdentifierSet(expected.once + expected.allOrNone.joined() + expected.compensatedBy.map(\.effect))
    if !expected.impliesEventually { listed.formUnion(IdentifierSet(expected.eventually)) }
    for handler in graph.handlerIDs where graph[handler].isFiredByTimer {
      let isPolling = index.steps(of: handler).contains { graph[$0].readsRow || graph[$0].isScan }
      if !isPolling, !flow.effects(of: handler, event: nil).isEmpty { timers.insert(handler) }
    }
    for case .effect(let name, _) in graph.scenarios.flatMap(\.claims) where !counted.contains(name) {
      counted.append(name)
    }
    certainFlow = index.flow { index[$0].isCertain && !graph[$0].isScan }
    let certain = graph.stepIDs.filter { index[$0].isCertain && index[$0].event == nil && !names[$0.index].isEmpty }
    sameNamed = Dictionary(grouping: certain) { names[$0.index][0] }.filter { $0.value.count > 1 }
  }
}
