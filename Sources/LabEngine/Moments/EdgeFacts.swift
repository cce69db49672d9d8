import GraphFile
import Primitives
public import ProgressGraph

/// What a design says of one of its edges, as the inspector lists it: how long somebody waits there, how often it is
/// tried again, who is given what how many times.
public struct EdgeFacts: Equatable, Sendable {
  public var edge: Edge
  /// The same at every step of every run.
  public var facts: [Fact]

  public init(_ edge: Edge, _ facts: [Fact]) { (self.edge, self.facts) = (edge, facts) }
}

extension LabMoment {
  /// What is on its way along an edge, and what this step lost there.
  public func traffic(on edge: Edge) -> Fact {
    func counted(_ flights: [Flight], _ isReply: Bool) -> String? {
      let ends = isReply ? (edge.to, edge.from) : (edge.from, edge.to)
      let count = flights.count { ($0.from, $0.to) == ends && $0.isReply == isReply }
      let (one, many) = isReply ? ("reply", "replies") : ("message", "messages")
      return count == 0 ? nil : "\(count) \(count == 1 ? one : many)"
    }
    let parts = [
      counted(inFlight, false), counted(inFlight, true),
      counted(lost, false).map { "\($0) lost" }, counted(lost, true).map { "\($0) lost" },
    ].compactMap { $0 }
    return Fact("on its way", parts.isEmpty ? "nothing" : parts.joined(separator: ", "))
  }
}

/// Gathers the facts of all edges in one pass over the steps: a large graph has thousands of both.
struct EdgeReader {
  let graph: Graph
  /// Nil where nobody knows the file.
  let sources: PlaceSources?

  func edges() -> [EdgeFacts] {
    let routes = SignalRoutes(graph)
    var steps: [Edge: [StepID]] = [:]
    for step in graph.stepIDs {
      if let edge = graph.edge(of: graph[step], routes) { steps[edge, default: []].append(step) }
    }
    return graph.edges().map { edge in
      guard let causes = steps[edge] else { return EdgeFacts(edge, facts(of: edge)) }
      // Several steps on one edge may each have rules of their own.
      return EdgeFacts(
        edge, causes.flatMap { step in (causes.count > 1 ? [Fact("step", graph[step].label)] : []) + facts(of: step) })
    }
  }

  // MARK: Edges that steps make

  private func facts(of step: StepID) -> [Fact] {
    var facts: [Fact] = []
    switch graph[step].verb {
    case .call(let call): facts = self.facts(of: call, in: graph[graph[graph[step].handler].node])
    case .send(let send):
      facts = key(send.key) + (send.delay > .zero ? [Fact("delay", send.delay.written)] : [])
    case .publish(let publish):
      facts = (publish.event.map { [Fact("event", graph[$0])] } ?? []) + key(publish.key)
    case .read(_, _, let age): facts = age.map { [Fact("max age", $0.written)] } ?? []
    case .signal(let name, _): facts = [Fact("signal", graph[name])]
    case .compute, .write, .effect, .transaction, .checkpoint, .wait, .choose, .parallel, .each, .reply, .fail: break
    }
    return facts + source { $0[step] }
  }

  private func facts(of call: Call, in caller: Node) -> [Fact] {
    let retry = call.retry ?? (caller.work == .durable || call.isReliable ? .forever : .times(0))
    let backoff = Fact("back-off", "\(call.backoff.written), doubled each time")
    let retries =
      switch retry {
      case .times(0): [Fact("retries", "none")]
      case .times(let count): [Fact("retries", "\(count)"), backoff]
      case .forever: [Fact("retries", "for ever"), backoff]
      }
    guard call.isAwaited else {
      return [Fact("time-out", "none: nobody waits for the reply")] + (call.isReliable ? retries : []) + key(call.key)
    }
    return [Fact("time-out", call.timeout.written)] + retries + key(call.key)
  }

  private func key(_ name: NameID?) -> [Fact] { name.map { [Fact("key", graph[$0])] } ?? [] }

  private func source(_ place: (PlaceSources) -> String) -> [Fact] { sources.map { [Fact("source", place($0))] } ?? [] }

  // MARK: Edges that channels make

  private func facts(of edge: Edge) -> [Fact] {
    guard case .channel(let id) = edge.from else { return [] }
    let channel = graph[id]
    let deliveries = Fact("deliveries", channel.maxDeliveries.map { "at most \($0)" } ?? "until it is done")
    switch edge.to {
    case .channel(let next) where graph[next].source == id:
      return [Fact("commits", "every \(graph[next].commitInterval.written)")] + source { $0[.channel(next)] }
    case .channel: return [deliveries, Fact("then", "parked")] + source { $0[edge.from] }
    case .node(let node):
      let isEarly = graph[node].acknowledgement == .before
      return [
        Fact("delivery", isEarly ? "at most once: confirmed before the work" : "at least once"), deliveries,
        Fact("lease", channel.lease.written),
      ] + key(channel.key) + source { $0.trigger(of: node) }
    }
  }
}
