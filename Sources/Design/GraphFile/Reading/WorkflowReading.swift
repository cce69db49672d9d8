import Documents
import Primitives
import ProgressGraph

/// The business goal, with its defaults.
extension GraphAssembly {
  mutating func readWorkflow() {
    let item = root["workflow"]
    graph.workflow.isDeclared = item != nil
    graph.workflow.mustComplete = item?["must_complete"]?.flag ?? false
    startWebhooks()
    readEntryPoints()
    let design = GraphIndex(graph)
    var start = item?["start"].flatMap { node($0) }
    if item?["start"] == nil { start = defaultStart(design) }
    if let item = item?["start"], let named = start, graph[named].kind == .stream {
      findings.error(
        .streamTrigger, at: item, "a stream job can only consume topics, so the load cannot start it",
        hint: "name the node that publishes them")
      start = nil
    }
    graph.workflow.start = start
    graph.workflow.namesStart = item?["start"] != nil
    let entered = graph.workflow.entryPoints.flatMap(design.handlers).map { graph[$0].node }
    graph.workflow.startNodes = graph.startsEverywhere ? eachOnce(entered) : [start].compactMap(\.self)
    addStartTriggers(design)
    graph.workflow.namesCore = item?["core"] != nil
    var seen: Set<NodeID> = []
    for element in item?["core"]?.elements ?? [] {
      guard let id = node(element) else { continue }
      if seen.insert(id).inserted {
        graph.workflow.core.append(id)
      } else {
        findings.error(.duplicateName, at: element, "`\(shortened(graph[id].name))` appears twice in `core`")
      }
    }
  }

  /// A node named by a workflow or a waiver; nil with an error where there is none.
  mutating func node(_ item: Item) -> NodeID? {
    guard let name = item.text else { return nil }
    if let known = nodeIDs[name] { return known }
    findings.unknown(.unknownNode, at: item, "node", named: name, among: graph.nodes.map(\.name))
    return nil
  }

  /// An external with `do` that nobody calls starts by itself: it sends webhooks.
  private mutating func startWebhooks() {
    let design = GraphIndex(graph)
    for (index, node) in graph.nodes.enumerated() where node.kind == .external {
      let item = sources.nodes[index].value
      guard item["do"] != nil, item["trigger"] == nil,
        !node.handlers.contains(where: { !graph[$0].isNested && design.isTriggered($0) })
      else { continue }
      for handler in node.handlers where !graph[handler].isNested { graph.handlers[handler.index].triggers = [.start] }
    }
  }

  /// Rules and implied expectations read these triggers, so they follow the entry points, not the default start.
  private mutating func addStartTriggers(_ design: GraphIndex) {
    guard let start = graph.workflow.start else { return }
    let loaded = handlerForLoad(at: start, design)
    graph.workflow.loadHandler = graph[start].handlers.first { $0 == loaded || graph[$0].triggers.contains(.start) }
    let entered = graph.workflow.entryPoints.map { entry -> HandlerID? in
      if case .handler(let handler) = entry.source { handler } else { nil }
    }
    for case let handler? in graph.startsEverywhere ? entered : [loaded] where !graph[handler].triggers.contains(.start)
    {
      graph.handlers[handler.index].triggers.append(.start)
    }
  }

  private func defaultStart(_ design: GraphIndex) -> NodeID? {
    // Nil where there are stream jobs alone: a load cannot start one.
    let declared = graph.nodes.indices.filter { !graph.nodes[$0].isImplied && graph.nodes[$0].kind != .stream }
    if let client = declared.first(where: { graph.nodes[$0].kind == .client }) { return NodeID(client) }
    let untriggered = declared.first { index in
      let node = graph.nodes[index]
      let starts = node.kind == .external && node.handlers.contains { graph[$0].triggers == [.start] }
      return !isPassive(NodeID(index)) && (starts || needsLoad(NodeID(index), design))
    }
    if let untriggered { return NodeID(untriggered) }
    // Scenarios were written for the first node. Without them, a run should begin at an entry point.
    let entered = graph.workflow.entryPoints.flatMap(design.handlers).map { graph[$0].node.index }
    let entry = root["scenarios"] == nil ? declared.first(where: entered.contains) : nil
    return (entry ?? declared.first).map { NodeID($0) }
  }

  /// The nodes that the goal needs where the file does not say: those reached from the starts over awaited calls, and
  /// over channels that lead to an effect which an expectation names.
  ///
  /// - Parameter wanted: the names that the file's expectations mention.
  mutating func completeCore(wanted: Set<NameID>) {
    guard root["workflow"]?["core"] == nil else { return }
    let starts = graph.workflow.startNodes
    let design = GraphIndex(graph)
    let leads = verticesLeading(to: wanted, design)
    var isReached = Array(repeating: false, count: graph.handlers.count)
    var waiting = starts.flatMap { graph[$0].handlers }
    while let handler = waiting.popLast() {
      guard !isReached[handler.index] else { continue }
      isReached[handler.index] = true
      for step in design.steps(of: handler) {
        if case .call(let call) = graph[step].verb {
          if call.isAwaited { waiting.append(call.handler) }
        } else {
          waiting += design.receivers(of: step).filter { leads.contains($0.index) }
        }
      }
    }
    let clients = Set(starts.filter { graph[$0].kind == .client })
    graph.workflow.core = graph.nodeIDs.filter { id in
      graph[id].handlers.contains { isReached[$0.index] } && !clients.contains(id)
    }
  }

  /// The vertices of the flow from which calls and channels arrive at one of these names.
  private func verticesLeading(to wanted: Set<NameID>, _ design: GraphIndex) -> Set<Int> {
    let bearers = graph.steps.filter { ($0.verb.ownEffect ?? $0.verb.event).map(wanted.contains) ?? false }
    return Set(design.flow().reversed.reached(from: bearers.map(\.handler.index)))
  }
}
