public import Primitives
public import ProgressGraph

/// One call step as coupling sees it.
public struct WiredCall: Equatable, Sendable {
  public var step: StepID
  public var caller: HandlerID
  public var callee: HandlerID
  public var from: NodeID
  public var to: NodeID
  /// False for a one-way call.
  public var isAwaited: Bool
  /// The caller holds its execution until the answer. A durable node does not: it is unloaded and goes on later.
  public var isSynchronous: Bool
  /// An engine has stored the invocation, and repeats it until it is done.
  public var isStored: Bool
  /// False where the caller goes on without an answer, or makes the call only after another failure. Also false
  /// where an engine's server answers, which it does without its worker.
  public var isMandatory: Bool
  /// The caller has answered its own caller before it makes this call.
  public var isAfterReply: Bool
  /// At least 1, with the retries of the blocks around the call; nil if unlimited.
  public var attempts: Int?
  /// The caller replies only after this call returns. A durable caller counts only if its own caller awaits the reply.
  public var isBeforeAnswer: Bool

  /// The caller cannot reply while the callee is down.
  var isNeeded: Bool { isBeforeAnswer && isMandatory }
}

/// How the nodes of a graph hang together: the lists that all metrics are computed from.
///
/// Owner: a `CouplingReport` or `RuleMetrics`, made once for a graph. *Places* are the nodes, then the channels: a
/// topic with a hundred producers and a hundred consumers is two hundred arcs, and not ten thousand.
public struct Wiring: Sendable {
  public let graph: Graph
  public let index: GraphIndex
  public let protections: Protections
  public var guards: RowGuards { protections.guards }
  public let sweeps: Sweeps
  /// Every call, in the order of the file.
  public let calls: [WiredCall]
  private let callsByCaller: [HandlerID: [WiredCall]]
  /// Indexed by channel: the nodes that put records into it, each once, in the order of the file. Those of a table are
  /// the producers of its source, and a queue also has those of its topics. Parking does not count.
  public let producers: [[NodeID]]
  /// Indexed by channel: the nodes that it triggers or that read it, each once, in the order of the file.
  public let consumers: [[NodeID]]
  /// From a node to those whose answer it needs for its own.
  let needs: NodeReach
  /// `Workflow.startNodes`, for lookup.
  let starts: Set<NodeID>

  public init(_ graph: Graph) {
    self.graph = graph
    let index = GraphIndex(graph)
    protections = Protections(index)
    sweeps = Sweeps(index, protections)
    self.index = index
    calls = Self.calls(in: index)
    callsByCaller = Dictionary(grouping: calls, by: \.caller)
    producers = graph.channelIDs.map { index.nodes(of: index.publishers(to: $0)) }
    consumers = graph.channelIDs.map(index.readingNodes)
    needs = NodeReach(graph, arcs: calls.filter(\.isNeeded).map { ($0.caller, $0.callee) })
    starts = Set(graph.workflow.startNodes)
  }

  /// True on the way to the goal: between core nodes, or from where the workflow starts into them.
  public func isDirect(from: NodeID, to: NodeID) -> Bool { index.isCore(to) && isSourceOfPath(from) }

  func isSourceOfPath(_ node: NodeID) -> Bool {
    index.isCore(node) || starts.contains(node) || graph[node].kind == .client
  }

  /// The producers that address the channel itself, and not a topic that feeds it.
  func senders(to channel: ChannelID) -> [NodeID] {
    index.nodes(of: index.publishers(to: channel).filter { graph[$0].verb.output == channel })
  }

  /// The consumers of a channel and of the queues that subscribe to it, each once.
  public func audience(of channel: ChannelID) -> [NodeID] {
    eachOnce(([channel] + index.subscribers(of: channel)).flatMap { consumers[$0.index] })
  }

  func place(of channel: ChannelID) -> Int { graph.nodes.count + channel.index }

  /// Pairs of nodes of which one calls the other, each once, in the order of the first call.
  var callPairs: [CallPair] {
    var positions: [UInt32: Int] = [:]
    var pairs: [CallPair] = []
    for call in calls {
      let key = UInt32(call.from.raw) << 16 | UInt32(call.to.raw)
      let isSynchronous = call.isSynchronous || call.isBeforeAnswer
      if let known = positions[key] {
        if isSynchronous { pairs[known].isSynchronous = true }
        if call.isStored { pairs[known].isStored = true }
      } else {
        positions[key] = pairs.count
        pairs.append(
          CallPair(from: call.from, to: call.to, isSynchronous: isSynchronous, isStored: call.isStored))
      }
    }
    return pairs
  }

  func calls(by caller: HandlerID) -> [WiredCall] { callsByCaller[caller] ?? [] }

  /// True if the handler fails while one of its callees is down, and its reader then skips the record.
  public func skipsDuringOutage(_ handler: HandlerID, reading channel: ChannelID) -> Bool {
    graph.reader(handler, of: channel).skipsFailures
      && calls(by: handler).contains { $0.isMandatory && graph.givesUpDuringOutage(at: $0.step) }
  }

  /// The nodes that take triggers from outside: what a client or a foreign system addresses, and what a timer fires.
  var entries: [NodeID] {
    let isOutside = graph.nodes.map { $0.kind == .client || $0.kind == .external }
    let started = graph.handlers.filter(\.startsItself).map(\.node) + graph.workflow.startNodes
    let called = calls.filter { isOutside[$0.from.index] }.map(\.to)
    let fed = graph.channelIDs.filter { producers[$0.index].contains { isOutside[$0.index] } }
    return eachOnce((started + called).filter { !isOutside[$0.index] } + fed.flatMap { consumers[$0.index] })
  }

  /// The nodes that a node calls, or that get its records, each once.
  func targets(of node: NodeID) -> [NodeID] {
    let fed = graph.channelIDs.filter { producers[$0.index].contains(node) }
    return eachOnce(graph[node].handlers.flatMap(calls(by:)).map(\.to) + fed.flatMap { consumers[$0.index] })
  }

  /// Over places: these calls, and all channels but dead-letter queues, because nothing flows there in health.
  func paths(over calls: [WiredCall]) -> Arcs {
    var pairs = calls.map { ($0.from.index, $0.to.index) }
    for channel in graph.channelIDs where graph[channel].parksFor == nil {
      let feeds = graph[channel].source.map { [$0] } ?? graph[channel].subscriptions
      let origins = feeds.map(place(of:)) + senders(to: channel).map(\.index)
      pairs += origins.map { ($0, place(of: channel)) }
      pairs += consumers[channel.index].map { (place(of: channel), $0.index) }
    }
    return Arcs(vertices: graph.nodes.count + graph.channels.count, pairs)
  }

  private static func calls(in index: GraphIndex) -> [WiredCall] {
    let graph = index.graph
    var isAwaited = graph.handlers.map { $0.triggers.contains(.start) }
    for case .call(let call) in graph.steps.map(\.verb) where call.isAwaited { isAwaited[call.handler.index] = true }
    return graph.stepIDs.compactMap { id in
      guard case .call(let call) = graph[id].verb else { return nil }
      let from = graph[graph[id].handler].node
      let isDurable = graph[from].work == .durable
      return WiredCall(
        step: id, caller: graph[id].handler, callee: call.handler, from: from, to: call.target,
        isAwaited: call.isAwaited, isSynchronous: call.isAwaited && !isDurable,
        isStored: call.isReliable || graph[from].resumesRuns,
        isMandatory: isMandatory(call, at: id, in: index), isAfterReply: index[id].isAfterReply,
        attempts: graph.totalAttempts(of: id),
        isBeforeAnswer: call.isAwaited && !index[id].isAfterReply && (!isDurable || isAwaited[graph[id].handler.index]))
    }
  }

  private static func isMandatory(_ call: Call, at step: StepID, in index: GraphIndex) -> Bool {
    let graph = index.graph
    guard call.isAwaited, index[step].role == .forward, !graph.isLeftBehind(step) else { return false }
    guard graph.serverReply(of: call.handler) == nil else { return false }
    // A call that never gives up does not reach its `on_error`.
    return graph.lacksFallback(at: step, for: [.refused, .timeout]) || !graph.givesUpDuringOutage(at: step)
      || graph.fallsBackToFailure(at: step)
  }
}

/// Two nodes of which one calls the other, in however many steps.
struct CallPair: Equatable {
  var from: NodeID
  var to: NodeID
  var isSynchronous: Bool
  var isStored: Bool
}
