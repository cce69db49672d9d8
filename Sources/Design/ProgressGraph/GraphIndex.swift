public import Primitives

/// What a graph implies and does not store: who consumes, who publishes, who calls, and where each step stands.
///
/// Made in time linear in the size of the graph. Lists are in the order of the file. A class, because a search copies
/// the checker that holds it with every state.
public final class GraphIndex: Sendable {
  public let graph: Graph
  /// Each table is indexed like the graph's own array of what it is asked about.
  private let consumers: [[HandlerID]]
  private let publishers: [[StepID]]
  private let subscribers: [[ChannelID]]
  private let deadLetters: [[ChannelID]]
  private let parkingChannels: [[ChannelID]]
  private let reads: [[StepID]]
  private let callers: [[StepID]]
  private let steps: [[StepID]]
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
    // A deployment adds the job of a table under the table's name: the file's own node of that name comes first.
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
    contexts = StepContext.all(in: graph)
    core = Set(graph.workflow.core)
    nodes = positions(graph.nodes.map(\.name))
    channels = positions(graph.channels.map(\.name))
    names = positions(graph.names)
  }

  // MARK: Parts

  public func node(named name: String) -> NodeID? { nodes[name] }
  public func channel(named name: String) -> ChannelID? { channels[name] }
  public func name(spelled text: String) -> NameID? { names[text] }

  /// True for a node that the workflow's goal needs.
  public func isCore(_ node: NodeID) -> Bool { core.contains(node) }

  public subscript(_ step: StepID) -> StepContext { contexts[step.index] }

  /// All steps of a handler, nested ones included.
  public func steps(of handler: HandlerID) -> [StepID] { steps[handler.index] }

  /// What a run of the handler may come to when nothing goes wrong.
  public func forwardSteps(of handler: HandlerID) -> [StepID] {
    steps(of: handler).filter { self[$0].role == .forward }
  }

  // MARK: Neighbours

  /// The handlers that the channel triggers.
  public func consumers(of channel: ChannelID) -> [HandlerID] { consumers[channel.index] }

  /// The nodes of those handlers, each once.
  public func consumingNodes(of channel: ChannelID) -> [NodeID] {
    eachOnce(consumers(of: channel).map { graph[$0].node })
  }

  /// The nodes that depend on the channel's records, each once: those that it triggers, or that `read` it as a table.
  public func readingNodes(of channel: ChannelID) -> [NodeID] {
    eachOnce(consumingNodes(of: channel) + nodes(of: reads[channel.index]))
  }

  /// The queues that take a copy of each record of the topic.
  public func subscribers(of topic: ChannelID) -> [ChannelID] { subscribers[topic.index] }

  /// The handlers that get the channel's records: from itself, or from a queue that subscribes to it.
  public func recipients(of channel: ChannelID) -> [HandlerID] {
    consumers(of: channel) + subscribers(of: channel).flatMap(consumers(of:))
  }

  /// Where the channel or one of its readers parks records, each once.
  public func deadLetters(of channel: ChannelID) -> [ChannelID] { deadLetters[channel.index] }

  /// The channels whose records are parked in this one.
  public func channels(parkingIn channel: ChannelID) -> [ChannelID] { parkingChannels[channel.index] }

  /// The steps that send or publish to the channel, or to a topic that it subscribes to. Those of a table are those of
  /// its source.
  public func publishers(to channel: ChannelID) -> [StepID] {
    let origin = graph[channel].source ?? channel
    let topics = graph[origin].subscriptions
    return topics.isEmpty ? publishers[origin.index] : eachOnce(([origin] + topics).flatMap { publishers[$0.index] })
  }

  /// The channel of each step by which the handler sends or publishes.
  public func outputs(of handler: HandlerID) -> [ChannelID] { steps(of: handler).compactMap { graph[$0].verb.output } }

  public func callers(of handler: HandlerID) -> [StepID] { callers[handler.index] }

  /// The handlers that a step starts, by a call or by a record.
  public func receivers(of step: StepID) -> [HandlerID] {
    graph[step].verb.callee.map { [$0] } ?? graph[step].verb.output.map(recipients(of:)) ?? []
  }

  /// The nodes that these steps belong to, each once.
  public func nodes(of steps: [StepID]) -> [NodeID] { eachOnce(steps.map { graph[graph[$0].handler].node }) }

  /// True when something can start the handler. A dead-letter queue is written by the channels that park in it.
  public func isTriggered(_ handler: HandlerID) -> Bool {
    graph[handler].triggers.contains { trigger in
      switch trigger {
      case .rpc: !callers(of: handler).isEmpty
      case .channel(let channel):
        !publishers(to: channel).isEmpty
          || ([channel] + graph[channel].subscriptions).contains { !channels(parkingIn: $0).isEmpty }
      case .every, .cron, .start: true
      }
    }
  }

  // MARK: Paths and cycles

  /// How work is handed on by the steps that count; its `Components` tell the cycles.
  ///
  /// Vertices are the handlers, then the channels: a topic with a hundred publishers and a hundred consumers is two
  /// hundred arcs, and not ten thousand.
  public func flow(through counts: (StepID) -> Bool = { _ in true }) -> Arcs {
    var pairs = graph.stepIDs.filter(counts).compactMap { id in vertex(after: id).map { (graph[id].handler.index, $0) }
    }
    for channel in graph.channelIDs {
      let next = consumers(of: channel).map(\.index) + subscribers(of: channel).map(vertex(of:))
      pairs += next.map { (vertex(of: channel), $0) }
    }
    return Arcs(vertices: graph.handlers.count + graph.channels.count, pairs)
  }

  /// From each channel to those that get its records without a step: tables, subscribing queues and dead letters.
  public func forwarding() -> Arcs {
    let origins = graph.channelIDs.map { id in
      (graph[id].source.map { [$0] } ?? []) + graph[id].subscriptions + channels(parkingIn: id)
    }
    return Arcs(origins.map { $0.map(\.index) }).reversed
  }

  public func vertex(of channel: ChannelID) -> Int { graph.handlers.count + channel.index }

  /// Where a step leads in the flow; nil for one that hands nothing on.
  public func vertex(after step: StepID) -> Int? {
    graph[step].verb.callee?.index ?? graph[step].verb.output.map(vertex(of:))
  }
}

/// In ascending order, each once.
public func eachOnce<ID: Identifier>(_ identifiers: [ID]) -> [ID] { Set(identifiers).sorted() }
