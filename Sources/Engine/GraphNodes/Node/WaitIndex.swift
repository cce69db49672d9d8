import Primitives
import ProgressGraph

/// What a graph's handlers wait for, and what they complete: looked up at every signal, made once.
struct WaitIndex: Sendable {
  let routes: SignalRoutes
  /// Indexed by handler: the wait of its own node that bears its name.
  private var inputs: [NameID?]
  /// Indexed by handler: true for one that completes a wait of its own node.
  private var completesOwn: [Bool]
  /// Indexed by handler: the field by which an input from another entry point finds its run.
  private var inputKeys: [NameID?]
  /// Indexed by node: the field that brings a run and such a signal to one instance.
  private var routingKeys: [NameID?]

  init(_ index: GraphIndex, rules: ReleaseRules) {
    let graph = index.graph
    let routes = SignalRoutes(graph)
    inputs = graph.handlers.map { handler in
      handler.name.flatMap(index.name(spelled:)).flatMap { routes.isAwaited($0, at: handler.node) ? $0 : nil }
    }
    completesOwn = inputs.map { $0 != nil }
    for step in graph.steps {
      guard case .signal(let name, _) = step.verb else { continue }
      if routes.isAwaited(name, at: graph[step.handler].node) { completesOwn[step.handler.index] = true }
    }
    self.routes = routes
    inputKeys = Array(repeating: nil, count: graph.handlers.count)
    routingKeys = Array(repeating: nil, count: graph.nodes.count)
    for link in rules > .release5 ? graph.signalLinks : [] { addKeys(of: link, index) }
  }

  private mutating func addKeys(of link: SignalLink, _ index: GraphIndex) {
    let graph = index.graph
    let node = graph[graph[link.wait].handler].node
    routingKeys[node.index] = routingKeys[node.index] ?? link.keys.first
    for step in graph.stepIDs {
      guard let key = graph[step].verb.key, link.keys.contains(key) else { continue }
      for handler in index.receivers(of: step) where graph[handler].node == node {
        inputKeys[handler.index] = inputKeys[handler.index] ?? key
      }
    }
  }

  func key(ofInput handler: HandlerID) -> NameID? { inputKeys[handler.index] }

  func routingKey(of node: NodeID) -> NameID? { routingKeys[node.index] }

  /// The wait that the end of this handler completes.
  func input(of handler: HandlerID) -> NameID? { inputs[handler.index] }

  /// True for a handler that completes a wait of its own node, by a `signal` or by its name. It is no turn of an actor:
  /// the run that waits for it would wait for itself.
  func completesOwnWait(_ handler: HandlerID) -> Bool { completesOwn[handler.index] }
}
