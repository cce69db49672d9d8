import Documents
import Primitives
import ProgressGraph

/// Makes a handler of the steps of each `scan` and background task, so that the runtime, the judge and the rules treat
/// them like any other work.
extension GraphAssembly {
  /// Precondition: the other handlers of the node are the last of the graph.
  mutating func addNestedHandlers(of node: Int) {
    for owner in graph.nodes[node].handlers {
      for step in sources.handlers[owner.index].value.mapsInside {
        if let task = step.backgroundTask, let id = addHandler("background task", in: owner, at: task) {
          (graph.handlers[id.index].triggers, graph.handlers[id.index].isBackgroundTask) = ([.rpc], true)
        } else if root["rows"] != nil, let verb = step.pair("scan"), let row = verb.value.validName,
          let steps = step["do"], let id = addHandler("scan \(row)", in: owner, at: Pair(key: verb.key, value: steps))
        {
          graph.handlers[id.index].triggers = [.scan]
        }
      }
    }
  }

  /// The handler that was made for the step with this verb. With an alias, one item stands for several steps.
  mutating func claimHandler(of verb: Pair, in node: NodeID) -> HandlerID? {
    let position = unclaimedHandlers.firstIndex {
      graph[$0].node == node && sources.handlers[$0.index].key.place == verb.key.place
    }
    return position.map { unclaimedHandlers.remove(at: $0) }
  }

  /// The labels that the steps of a nested handler cannot have, so that faults name them like any nested step.
  func labels(around nested: HandlerID) -> [String] {
    guard let owner = outerHandlers[nested] else { return [] }
    return graph.steps.reversed().prefix { graph[$0.handler].node == graph[nested].node }
      .filter { $0.handler == owner || $0.handler != nested && outerHandlers[$0.handler] == owner }.map(\.label)
  }

  private mutating func addHandler(_ name: String, in owner: HandlerID, at pair: Pair) -> HandlerID? {
    let (node, id) = (graph[owner].node.index, HandlerID(graph.handlers.count))
    let names = (1...).lazy.map { name + ($0 > 1 ? "-\($0)" : "") }
    addHandler(names.first { [taken = handlerIDs[node]] in taken[$0] == nil }, of: node, at: pair)
    guard id.index < graph.handlers.count else { return nil }
    unclaimedHandlers.append(id)
    outerHandlers[id] = owner
    return id
  }
}

extension Item {
  /// This map and all that are nested in it, each before its own.
  fileprivate var mapsInside: [Item] { (pairs == nil ? [] : [self]) + children.flatMap(\.mapsInside) }
}
