import Primitives
import ProgressGraph

/// Which nodes and channels of an imported design can influence each other in a run.
///
/// Vertices are the nodes, then the channels. The client `outside` has no arcs: its entry points are independent.
struct Dependencies: Sendable {
  static let client = "outside"

  /// True if a section ends at its channels, and leaves out other senders and receivers.
  let isLocal: Bool
  let vertices: [Int]
  private let index: GraphIndex
  /// From each vertex to those whose behaviour a fault at it can change.
  private let affects: Arcs
  /// From each vertex to those that must run for it to behave as in the whole design.
  private let needs: Arcs
  /// The nodes that have an effect or a branch of each name. For lookup only.
  private let producers: [String: [NodeID]]

  /// - Parameter isExpected: whether the overlay's `expect` mentions a name.
  init(_ index: GraphIndex, isExpected: (String) -> Bool, isLocal: Bool) {
    let graph = index.graph
    let steps = graph.steps.filter { graph[graph[$0.handler].node].name != Self.client }
    var producers: [String: [NodeID]] = [:]
    for step in steps {
      for name in graph.names(producedBy: step) { producers[name, default: []].append(graph[step.handler].node) }
    }
    var links = Links(graph: graph)
    links.addCalls(of: steps, withCallers: !isLocal)
    links.addChannels(index, isLocal: isLocal)
    for group in isLocal ? [] : graph.namesJudgedTogether(isExpected: isExpected) {
      links.join(group.flatMap { producers[graph[$0]] ?? [] })
    }
    let count = graph.nodes.count + graph.channels.count
    (self.index, self.isLocal, self.producers) = (index, isLocal, producers)
    vertices = (0..<count).filter { $0 >= graph.nodes.count || graph.nodes[$0].name != Self.client }
    (affects, needs) = (Arcs(vertices: count, links.affects), Arcs(vertices: count, links.needs))
  }

  func producers(of name: String) -> [NodeID] { producers[name] ?? [] }
  func node(_ vertex: Int) -> NodeID? { vertex < graph.nodes.count ? NodeID(vertex) : nil }
  func channel(_ vertex: Int) -> ChannelID? { node(vertex) == nil ? ChannelID(vertex - graph.nodes.count) : nil }
  func name(of vertex: Int) -> String { channel(vertex).map { graph[$0].name } ?? graph.nodes[vertex].name }

  /// The sorted vertices that have to run to show what the faults of this one do.
  func section(of vertex: Int) -> [Int] {
    // A broker that is down also holds up its senders.
    let senders = channel(vertex).map { index.nodes(of: index.publishers(to: $0)) } ?? []
    let struck = [vertex] + senders.filter { !isLocal && graph[$0].name != Self.client }.map(\.index)
    // A channel without readers, such as a shared dead-letter queue, does not need its other senders.
    let affected = affects.reached(from: struck).filter { $0 == vertex || !isSink($0) }
    return needs.reached(from: affected)
  }

  private var graph: Graph { index.graph }

  private func isSink(_ vertex: Int) -> Bool { channel(vertex).map { index.recipients(of: $0).isEmpty } ?? false }
}

/// The arcs of `Dependencies`, while they are collected.
private struct Links {
  let graph: Graph
  var affects: [(from: Int, to: Int)] = []
  var needs: [(from: Int, to: Int)] = []

  /// Keeps these nodes together in every section.
  mutating func join(_ nodes: [NodeID]) {
    for (one, other) in zip(nodes, nodes.dropFirst()) {
      flow(from: one.index, to: other.index)
      flow(from: other.index, to: one.index)
    }
  }

  mutating func addCalls(of steps: [Step], withCallers: Bool) {
    var parties: [NameID: NodeID] = [:]
    for step in steps {
      let node = graph[step.handler].node
      for name in step.signalNames {
        if let other = parties.updateValue(node, forKey: name) { join([node, other]) }
      }
      guard case .call(let call) = step.verb else { continue }
      if withCallers {
        join([node, call.target])
      } else {
        needs.append((node.index, call.target.index))
        affects.append((call.target.index, node.index))
      }
    }
  }

  mutating func addChannels(_ index: GraphIndex, isLocal: Bool) {
    for id in graph.channelIDs {
      let (own, readers) = (vertex(id), index.consumingNodes(of: id))
      for reader in readers { flow(from: own, to: reader.index) }
      if graph[id].kind == .queue { join(readers) }
      for topic in graph[id].subscriptions { flow(from: vertex(topic), to: own) }
      guard !isLocal else { continue }
      for sender in index.nodes(of: index.publishers(to: id)) where graph[sender].name != Dependencies.client {
        flow(from: sender.index, to: own)
      }
      for letters in index.deadLetters(of: id) {
        for source in [own] + readers.map(\.index) { flow(from: source, to: vertex(letters)) }
      }
    }
  }

  private mutating func flow(from source: Int, to target: Int) {
    affects.append((source, target))
    needs.append((target, source))
  }

  private func vertex(_ channel: ChannelID) -> Int { graph.nodes.count + channel.index }
}

extension Step {
  /// The signals that the step sends or waits for.
  var signalNames: [NameID] { if case .signal(let name, _) = verb { [name] } else { verb.awaitedSignals } }
}

extension Graph {
  /// The names by which an expectation can refer to this step.
  fileprivate func names(producedBy step: Step) -> [String] {
    if case .choose(let choose) = step.verb { return choose.branches.map(\.name) }
    let answers = step.verb.arms.map { self[$0.name] }
    if case .call(let call) = step.verb, self[call.handler].steps.isEmpty { return [self[call.target].name] + answers }
    guard answers.isEmpty else { return answers }
    let channel = step.verb.output.map { self[$0].name }
    return [step.verb.ownEffect, step.verb.event].compactMap { $0.map { self[$0] } } + [channel].compactMap(\.self)
  }

  /// Groups of names whose producers one expectation compares, even if no message passes between them.
  fileprivate func namesJudgedTogether(isExpected: (String) -> Bool) -> [[NameID]] {
    // Two nodes can apply one effect twice between them. Writes with a key join their nodes only if `expect` names
    // them: a table that all functions share would otherwise make one section of the whole design.
    let repeatable = Set(
      steps.compactMap { step -> NameID? in
        if case .write(_, _?, _) = step.verb { nil } else { step.verb.ownEffect }
      })
    let single = (expectations.once + expectations.atMostOnce).filter {
      repeatable.contains($0) || isExpected(self[$0])
    }
    return (single + expectations.oncePerValue.map(\.effect)).map { [$0] } + expectations.allOrNone
      + expectations.exclusive + expectations.compensatedBy.map { [$0.effect, $0.undoneBy] }
  }
}
