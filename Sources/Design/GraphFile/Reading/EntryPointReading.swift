import Documents
import Primitives
import ProgressGraph

/// Finds where work can enter the design. The result does not depend on the order of the nodes.
extension GraphAssembly {
  mutating func readEntryPoints() {
    let design = GraphIndex(graph)
    var entries = outsideHandlers(design).map { EntryPoint(name: graph.title(of: $0), source: .handler($0)) }
    entries += graph.channelIDs.filter { design.publishers(to: $0).isEmpty }.flatMap { entryPoints(of: $0, design) }
    entries += selfFedChannels(beside: entries, design).flatMap { entryPoints(of: $0, design) }
    if entries.isEmpty {
      let timers = graph.handlerIDs.filter { graph[$0].isFiredByTimer }
      entries = timers.map { EntryPoint(name: graph.title(of: $0), source: .timer($0)) }
    }
    // A channel can have the name of a node.
    var taken: Set<String> = []
    for position in entries.indices {
      while !taken.insert(entries[position].name).inserted { entries[position].name += "/broker" }
    }
    guard hasRoom(entries.count, for: "entry points", at: root) else { return }
    graph.workflow.entryPoints = entries.sorted { $0.name < $1.name }
  }

  /// Warns about each node that never runs, and about each handler of the other nodes that never does.
  mutating func warnAboutUntriggered(_ design: GraphIndex) {
    let started = Set(design.entryHandlers)
    for (id, node) in zip(graph.nodeIDs, graph.nodes) where !node.isImplied {
      let idle = node.handlers.filter { !design.isTriggered($0) && !started.contains($0) }
      if idle.count == node.handlers.count, !graph.workflow.startNodes.contains(id) {
        findings.warning(
          .untriggeredNode, at: sources.nodes[id.index].key, "nothing triggers `\(shortened(node.name))`",
          hint: "call it, or give it a `trigger`")
        continue
      }
      for handler in idle where !completesWait(handler, design) {
        findings.warning(
          .untriggeredNode, at: sources.handlers[handler.index].key,
          "nothing triggers `\(shortened(graph.title(of: handler)))`",
          hint: "call it, or name it after a channel or a timer such as `every 1h`")
      }
    }
  }

  /// The handler that a load would start at this node; nil if its timers start it.
  func handlerForLoad(at node: NodeID, _ design: GraphIndex) -> HandlerID? {
    guard let first = graph[node].handlers.first(where: { !graph[$0].isRepair }) else { return nil }
    let hasTimer = graph[node].handlers.contains { graph[$0].isFiredByTimer }
    return hasTimer ? graph[node].handlers.first { !design.isTriggered($0) } : first
  }

  /// True if no other part of the design triggers the node, and its own timers do not start all its handlers.
  func needsLoad(_ node: NodeID, _ design: GraphIndex) -> Bool {
    let handlers = graph[node].handlers.filter { !graph[$0].isFiredByTimer && !graph[$0].isRepair }
    return !isPassive(node) && !handlers.isEmpty && !handlers.contains(where: design.isTriggered)
  }

  /// True for an external that only answers.
  func isPassive(_ node: NodeID) -> Bool {
    graph[node].kind == .external
      && graph[node].handlers.allSatisfy { graph[$0].steps.isEmpty || graph[$0].isFiredByTimer || graph[$0].isRepair }
  }

  /// Clients and webhooks. Beside a client, any other handler that nobody calls is taken for a mistake.
  private func outsideHandlers(_ design: GraphIndex) -> [HandlerID] {
    let hasClient = graph.nodes.contains { $0.kind == .client }
    return graph.nodeIDs.flatMap { node in
      let isOutside = graph[node].kind == .client || !hasClient && !isPassive(node)
      return graph[node].handlers.filter { handler in
        graph[handler].triggers.contains(.start)
          || isOutside && graph[handler].triggers.contains(.rpc) && !design.isTriggered(handler)
            && !completesWait(handler, design)
      }
    }
  }

  /// The channels that only their own work sends to, such as a retry or a redrive. No other entry point reaches them.
  private func selfFedChannels(beside entries: [EntryPoint], _ design: GraphIndex) -> [ChannelID] {
    let starts =
      entries.flatMap(design.handlers) + graph.handlerIDs.filter { graph[$0].isFiredByTimer || graph[$0].isRepair }
    // Without any, the design starts at its first node.
    guard !starts.isEmpty else { return [] }
    let flow = design.flow()
    var targets = (0..<flow.count).map { Array(flow[$0]) }
    for id in graph.channelIDs { targets[design.vertex(of: id)] += design.deadLetters(of: id).map(design.vertex(of:)) }
    let arcs = Arcs(targets)
    let reached = Set(arcs.reached(from: starts.map(\.index)))
    let component = Components(arcs).number
    return graph.channelIDs.filter { id in
      let vertex = design.vertex(of: id)
      return !reached.contains(vertex)
        && design.publishers(to: id).contains { component[graph[$0].handler.index] == component[vertex] }
    }
  }

  /// For a channel that is consumed: one entry point for each event that its consumers tell apart.
  private func entryPoints(of id: ChannelID, _ design: GraphIndex) -> [EntryPoint] {
    let channel = graph[id]
    let recipients = design.recipients(of: id)
    guard !recipients.isEmpty, channel.subscriptions.isEmpty, design.channels(parkingIn: id).isEmpty else { return [] }
    let events = eachOnce(recipients.flatMap(design.steps(of:)).compactMap { graph[$0].when })
    guard !events.isEmpty else {
      return [EntryPoint(name: channel.name, source: .channel(id, event: nil))]
    }
    return events.map { EntryPoint(name: "\(channel.name).\(graph[$0])", source: .channel(id, event: $0)) }
  }

  private func completesWait(_ handler: HandlerID, _ design: GraphIndex) -> Bool {
    guard let name = graph[handler].name.flatMap({ nameIDs[$0] }) else { return false }
    return graph[graph[handler].node].handlers.flatMap(design.steps(of:)).contains { step in
      graph[step].verb.awaitedSignals.contains(name)
    }
  }
}
