public import Primitives

/// Lookup tables derived from a graph: consumers, publishers, callers, and the context of each step.
///
/// Built in time linear in the size of the graph. Lists are in file order. It is a class so that it is shared, not
/// copied, when a state-space search copies its checker for each state.
public final class GraphIndex: Sendable {
  public let graph: Graph
  /// This lookup table and those below are indexed by channel, handler or step id, like the graph's own arrays.
  private let consumers: [[HandlerID]]
  private let publishers: [[StepID]]
  private let subscribers: [[ChannelID]]
  private let deadLetters: [[ChannelID]]
  private let parkingChannels: [[ChannelID]]
  private let reads: [[StepID]]
  private let callers: [[StepID]]
  private let steps: [[StepID]]
  private let enclosingBlocks: [Block?]
  private let contexts: [StepContext]
  private let core: Set<NodeID>
  private let nodes: [String: NodeID]
  private let channels: [String: ChannelID]
  private let names: [String: NameID]

  public init(_ graph: Graph) {
    func grouped(_ count: Int, by key: (Step) -> (some Identifier)?) -> [[StepID]] {
      var groups: [[StepID]] = Array(repeating: [], count: count)
      for id in graph.stepIDs { if let key = key(graph[id]) { groups[key.index].append(id) } }
      return groups
    }
    // Maps names to ids. The first duplicate wins, so a declared node beats a generated job named after a table.
    func positions<ID: Identifier>(_ names: [String]) -> [String: ID] {
      Dictionary(names.indices.map { (names[$0], ID($0)) }) { first, _ in first }
    }
    var consumers: [[HandlerID]] = Array(repeating: [], count: graph.channels.count)
    for id in graph.handlerIDs {
      for channel in graph[id].channels { consumers[channel.index].append(id) }
    }
    func inverted(_ lists: [[ChannelID]]) -> [[ChannelID]] {
      var inverse: [[ChannelID]] = Array(repeating: [], count: lists.count)
      for (id, list) in zip(graph.channelIDs, lists) {
        for other in list { inverse[other.index].append(id) }
      }
      return inverse
    }
    subscribers = inverted(graph.channels.map(\.subscriptions))
    deadLetters = graph.deadLettersByChannel()
    parkingChannels = inverted(deadLetters)
    self.graph = graph
    self.consumers = consumers
    publishers = grouped(graph.channels.count) { $0.verb.output }
    reads = grouped(graph.channels.count) { $0.verb.table }
    callers = grouped(graph.handlers.count) { $0.verb.callee }
    steps = grouped(graph.handlers.count) { $0.handler }
    var blocks: [Block?] = Array(repeating: nil, count: graph.steps.count)
    for block in eachOnce(graph.steps.compactMap(\.parent)).flatMap(graph.blocks(of:)) {
      for step in block.steps { blocks[step.index] = block }
    }
    enclosingBlocks = blocks
    contexts = StepContext.all(in: graph, blocks: blocks)
    core = Set(graph.workflow.core)
    nodes = positions(graph.nodes.map(\.name))
    channels = positions(graph.channels.map(\.name))
    names = positions(graph.names)
  }

  // MARK: Parts

  public func node(named name: String) -> NodeID? { nodes[name] }
  public func channel(named name: String) -> ChannelID? { channels[name] }
  public func name(spelled text: String) -> NameID? { names[text] }

  /// True for a node that is needed to reach the goal that the design's `workflow` section states.
  public func isCore(_ node: NodeID) -> Bool { core.contains(node) }

  public subscript(_ step: StepID) -> StepContext { contexts[step.index] }

  /// The block that lists the step; nil at the top of a handler.
  public func block(around step: StepID) -> Block? { enclosingBlocks[step.index] }

  /// All steps of a handler, nested ones included.
  public func steps(of handler: HandlerID) -> [StepID] { steps[handler.index] }

  /// The steps that the handler can reach without a failure.
  public func forwardSteps(of handler: HandlerID) -> [StepID] {
    steps(of: handler).filter { self[$0].role == .forward }
  }

  /// The names that an expectation may use for the step's effect; empty for a step without one.
  public func effectNames(of step: Step) -> [NameID] {
    let external = step.verb.callee.flatMap { graph[$0].steps.isEmpty ? graph[graph[$0].node].name : nil }
    let target = external ?? step.verb.output.map { graph[$0].name }
    return [step.effect, step.verb.event, target.flatMap(name(spelled:))].compactMap(\.self)
  }

  // MARK: Neighbours

  /// The handlers that the channel triggers.
  public func consumers(of channel: ChannelID) -> [HandlerID] { consumers[channel.index] }

  /// The nodes that the channel triggers, without duplicates.
  public func consumingNodes(of channel: ChannelID) -> [NodeID] {
    eachOnce(consumers(of: channel).map { graph[$0].node })
  }

  /// The nodes that the channel triggers or that `read` it as a table, without duplicates.
  public func readingNodes(of channel: ChannelID) -> [NodeID] {
    eachOnce(consumingNodes(of: channel) + nodes(of: reads[channel.index]))
  }

  /// The queues that receive a copy of each record of the topic.
  public func subscribers(of topic: ChannelID) -> [ChannelID] { subscribers[topic.index] }

  /// The handlers that receive the channel's records, directly or through a subscribing queue.
  public func recipients(of channel: ChannelID) -> [HandlerID] {
    consumers(of: channel) + subscribers(of: channel).flatMap(consumers(of:))
  }

  /// The dead-letter channels of the channel and its readers, without duplicates.
  public func deadLetters(of channel: ChannelID) -> [ChannelID] { deadLetters[channel.index] }

  /// The channels whose failed records are dead-lettered into this one.
  public func channels(parkingIn channel: ChannelID) -> [ChannelID] { parkingChannels[channel.index] }

  /// The steps that send or publish to the channel, or to a topic that it subscribes to. For a table, these are the
  /// publishers to the channel that it is built from.
  public func publishers(to channel: ChannelID) -> [StepID] {
    let origin = graph[channel].source ?? channel
    let topics = graph[origin].subscriptions
    return topics.isEmpty ? publishers[origin.index] : eachOnce(([origin] + topics).flatMap { publishers[$0.index] })
  }

  /// The output channel of each of the handler's `send` and `publish` steps.
  public func outputs(of handler: HandlerID) -> [ChannelID] { steps(of: handler).compactMap { graph[$0].verb.output } }

  public func callers(of handler: HandlerID) -> [StepID] { callers[handler.index] }

  /// The handlers that a step starts, by a call or by a record.
  public func receivers(of step: StepID) -> [HandlerID] {
    graph[step].verb.callee.map { [$0] } ?? graph[step].verb.output.map(recipients(of:)) ?? []
  }

  /// The nodes that these steps belong to, without duplicates.
  public func nodes(of steps: [StepID]) -> [NodeID] { eachOnce(steps.map { graph[graph[$0].handler].node }) }

  /// True if anything can start the handler. A dead-letter queue counts as fed by the channels that it serves.
  public func isTriggered(_ handler: HandlerID) -> Bool {
    graph[handler].triggers.contains { trigger in
      switch trigger {
      case .rpc: !callers(of: handler).isEmpty
      case .channel(let channel):
        !publishers(to: channel).isEmpty
          || ([channel] + graph[channel].subscriptions).contains { !channels(parkingIn: $0).isEmpty }
      case .every, .cron, .start, .boot, .scan: true
      }
    }
  }

  // MARK: Paths and cycles

  /// The calls, messages and scans of the steps for which `counts` is true. Its `Components` are the cycles.
  ///
  /// Vertices are the handlers, then the channels, so a topic with 100 publishers and 100 consumers needs 200 arcs
  /// instead of 10,000.
  public func flow(through counts: (StepID) -> Bool = { _ in true }) -> Arcs {
    var pairs = graph.stepIDs.filter(counts).compactMap { id in
      (vertex(after: id) ?? graph[id].row?.visit?.index).map { (graph[id].handler.index, $0) }
    }
    for channel in graph.channelIDs {
      let next = consumers(of: channel).map(\.index) + subscribers(of: channel).map(vertex(of:))
      pairs += next.map { (vertex(of: channel), $0) }
    }
    return Arcs(vertices: graph.handlers.count + graph.channels.count, pairs)
  }

  /// The handlers among these vertices of `flow`, and all that they lead to.
  public func handlers(below vertices: [Int], in flow: Arcs? = nil) -> [HandlerID] {
    (flow ?? self.flow()).reached(from: vertices).filter { $0 < graph.handlers.count }.map { HandlerID($0) }
  }

  /// Arcs from each channel to the tables, subscribing queues and dead-letter queues that get its records directly.
  public func forwarding() -> Arcs {
    let origins = graph.channelIDs.map { id in
      (graph[id].source.map { [$0] } ?? []) + graph[id].subscriptions + channels(parkingIn: id)
    }
    return Arcs(origins.map { $0.map(\.index) }).reversed
  }

  public func vertex(of channel: ChannelID) -> Int { graph.handlers.count + channel.index }

  /// The vertex, in the graph that `flow` returns, that a step calls or sends to; nil if the step does neither.
  public func vertex(after step: StepID) -> Int? {
    graph[step].verb.callee?.index ?? graph[step].verb.output.map(vertex(of:))
  }
}

/// The identifiers in ascending order, without duplicates.
public func eachOnce<ID: Identifier>(_ identifiers: [ID]) -> [ID] { Set(identifiers).sorted() }
