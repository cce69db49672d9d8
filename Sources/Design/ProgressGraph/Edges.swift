public import Primitives

/// How one node triggers another, derived from steps and triggers.
public struct Edge: Hashable, Sendable {
  public enum Kind: String, Sendable {
    case rpc, queue, topic, schedule
  }
  /// One end of an edge: channels are drawn as places of their own.
  public enum End: Hashable, Sendable {
    case node(NodeID)
    case channel(ChannelID)
  }
  public var from: End
  public var to: End
  public var kind: Kind
  /// True for a call nobody waits for.
  public var isOneWay: Bool

  public init(from: End, to: End, kind: Kind, isOneWay: Bool = false) {
    self.from = from
    self.to = to
    self.kind = kind
    self.isOneWay = isOneWay
  }
}

extension Graph {
  /// The node or channel that has the name of this place of another graph.
  public func counterpart(of place: Edge.End, in other: Graph) -> Edge.End? {
    switch place {
    case .node(let id): node(named: other[id].name).map { .node($0) }
    case .channel(let id): channel(named: other[id].name).map { .channel($0) }
    }
  }

  /// Every edge once, in the order of the steps and triggers that imply it.
  public func edges() -> [Edge] {
    let routes = SignalRoutes(self)
    var edges = handlers.flatMap { handler in
      handler.channels.map { Edge(from: .channel($0), to: .node(handler.node), kind: kind(of: $0)) }
    }
    edges += steps.compactMap { edge(of: $0, routes) }
    for (id, deadLetters) in zip(channelIDs, deadLettersByChannel()) {
      edges += deadLetters.map { Edge(from: .channel(id), to: .channel($0), kind: .queue) }
      edges += self[id].subscriptions.map { Edge(from: .channel($0), to: .channel(id), kind: .topic) }
      if let source = self[id].source { edges.append(Edge(from: .channel(source), to: .channel(id), kind: .topic)) }
    }
    return edges.withoutRepeats
  }

  /// The edge that a step implies; nil for one that has to do with its own node alone.
  public func edge(of step: Step, _ routes: SignalRoutes) -> Edge? {
    let node = self[step.handler].node
    if case .call(let call) = step.verb, !call.isLocal {
      return Edge(from: .node(node), to: .node(call.target), kind: .rpc, isOneWay: !call.isAwaited)
    }
    if let channel = step.verb.output { return Edge(from: .node(node), to: .channel(channel), kind: kind(of: channel)) }
    if let table = step.verb.table { return Edge(from: .channel(table), to: .node(node), kind: .topic) }
    guard case .signal(let name, _) = step.verb, let target = routes.target(of: name, from: node), target != node else {
      return nil
    }
    return Edge(from: .node(node), to: .node(target), kind: .rpc, isOneWay: true)
  }

  /// How long the client repeats the step's message in the background; nil unless that goes into a buffer.
  public func bufferTimeout(of step: StepID) -> SimDuration? {
    guard self[step].verb.isUnconfirmed, self[self[self[step].handler].node].kind != .stream else { return nil }
    return self[step].verb.output.flatMap { self[$0].producerTimeout }
  }

  /// Indexed by channel: where it or one of its readers parks records, each once.
  public func deadLettersByChannel() -> [[ChannelID]] {
    var all = channels.map { [$0.deadLetters] }
    for reader in handlers.lazy.flatMap(\.readers) { all[reader.channel.index].append(reader.deadLetters) }
    return all.map { eachOnce($0.compactMap(\.self)) }
  }

  private func kind(of channel: ChannelID) -> Edge.Kind {
    self[channel].kind == .queue ? .queue : .topic
  }
}
