import Documents
public import GraphFile
import Primitives
import ProgressGraph

/// Splits a design at its channels into small designs that run independently.
///
/// A section is a node plus the nodes that it calls, signals, waits for or shares a queue with. A section keeps those
/// nodes' channels; a stand-in client, `outside`, replaces other senders. A node with several callers is in several
/// sections.
public struct DesignSections: Sendable {
  private let sources: SourceMap
  private let index: GraphIndex
  /// For each section (an independently runnable part of the design), its node names, starting with its root node.
  public private(set) var members: [[String]] = []

  /// Splits a design into sections. Fails for a design that was not read from infrastructure files.
  public init?(_ decoded: Decoded) {
    guard decoded.platform != nil, let graph = decoded.graph else { return nil }
    (sources, index) = (decoded.sources, GraphIndex(graph))
    let needs = needs
    let started = graph.handlerIDs.filter { handler in
      !isOutside(handler)
        && (graph[handler].triggers != [.rpc] || index.callers(of: handler).contains { isOutside(graph[$0].handler) })
    }
    var covered: Set<Int> = []
    for node in started.map({ graph[$0].node.index }) where !covered.contains(node) {
      let section = [node] + needs.reached(from: [node]).sorted().filter { $0 != node }
      covered.formUnion(section)
      members.append(section.map { graph.nodes[$0].name })
    }
  }

  public var count: Int { members.count }

  /// One section as a design of its own, built on demand. Its source locations are those of the whole design.
  public subscript(position: Int) -> Decoded {
    let root = sources.root
    let nodes = root.entries("nodes").filter { members[position].contains($0.name) }
    let handlers = nodes.compactMap { index.node(named: $0.name) }.flatMap { graph[$0].handlers }
    let used = channels(of: handlers)
    var section = root.without("scenarios", "expect", "allow")
    let steps = root.map(["parallel": root.list(waysIn(to: handlers).map { root.list([$0]) })])
    let outside = root.map(["outside": root.map(["kind": root.word("client"), "do": root.list([steps])])])
    section.set("nodes", root.map(pairs: outside.entries() + nodes))
    section.set("channels", root.map(pairs: root.entries("channels").filter { used.contains($0.name) }))
    var decoded = GraphReader.assemble(section, Findings(source: sources.source))
    decoded.graph?.isOnPlatform = true
    return decoded
  }

  private var graph: Graph { index.graph }

  private func isOutside(_ handler: HandlerID) -> Bool { graph[graph[handler].node].name == "outside" }

  /// Edges from each node to the nodes that its behaviour depends on.
  private var needs: Arcs {
    var arcs = Array(repeating: [Int](), count: graph.nodes.count)
    func join(_ one: NodeID, _ other: NodeID) {
      arcs[one.index].append(other.index)
      arcs[other.index].append(one.index)
    }
    var parties: [NameID: NodeID] = [:]
    for step in graph.steps where !isOutside(step.handler) {
      let node = graph[step.handler].node
      if case .call(let call) = step.verb { arcs[node.index].append(call.target.index) }
      if let name = signal(of: step), let other = parties.updateValue(node, forKey: name) { join(node, other) }
    }
    for queue in graph.channelIDs where graph[queue].kind == .queue {
      let readers = index.consumingNodes(of: queue)
      for (one, other) in zip(readers, readers.dropFirst()) { join(one, other) }
    }
    return Arcs(arcs)
  }

  private func signal(of step: Step) -> NameID? {
    if case .signal(let name, _) = step.verb { return name }
    guard case .wait(let wait) = step.verb, case .signal(let name) = wait.subject else { return nil }
    return name
  }

  /// The channels that the handlers read or write, plus their topics and dead-letter channels, transitively.
  private func channels(of handlers: [HandlerID]) -> Set<String> {
    var (open, names) = (handlers.flatMap { graph[$0].channels + index.outputs(of: $0) }, Set<String>())
    while let id = open.popLast() {
      if names.insert(graph[id].name).inserted { open += graph[id].subscriptions + index.deadLetters(of: id) }
    }
    return names
  }

  private func waysIn(to handlers: [HandlerID]) -> [Item] {
    let signals = handlers.flatMap(index.steps).compactMap { signal(of: graph[$0]) }
    let direct = graph.handlerIDs.filter(isOutside).flatMap(index.steps).filter { step in
      guard case .call(let call) = graph[step].verb else {
        return signal(of: graph[step]).map(signals.contains) == true
      }
      return handlers.contains(call.handler)
    }
    let written = handlers.flatMap(index.outputs)
    let unfed = handlers.flatMap { graph[$0].channels }.map { graph[$0].subscriptions + [$0] }.filter { sources in
      let writers = sources.flatMap(index.publishers).map { graph[$0].handler }
      return !sources.contains(where: written.contains) || !writers.allSatisfy(handlers.contains)
    }
    let messages = eachOnce(unfed.map { $0[0] }).map {
      sources.root.words([graph[$0].kind == .queue ? "send" : "publish": graph[$0].name])
    }
    return sources.root.steps(direct.map { sources.steps[$0.index] } + messages).children
  }
}
