import LabEngine
import Primitives
public import ProgressGraph

/// What a design says of one of its edges, as the inspector lists it: how long somebody waits there, how often it is
/// tried again, who is given what how many times.
public struct EdgeFacts: Equatable, Sendable {
  public var edge: Edge
  /// The same at every step of every run.
  public var facts: [Fact]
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
      guard let causes = steps[edge] else { return EdgeFacts(edge: edge, facts: facts(of: edge)) }
      // Several steps on one edge may each have rules of their own.
      return EdgeFacts(
        edge: edge,
        facts: causes.flatMap { step in (causes.count > 1 ? [Fact("step", graph[step].label)] : []) + facts(of: step) })
    }
  }

  // MARK: Edges that steps make

  private func facts(of step: StepID) -> [Fact] {
    var facts: [Fact] = []
    switch graph[step].verb {
    case .call(let call): facts = self.facts(of: call, at: step)
    case .send(let send):
      facts = key(send.key) + (send.delay > .zero ? [Fact("delay", send.delay.written)] : [])
    case .publish(let publish):
      facts = (publish.event.map { [Fact("event", graph[$0])] } ?? []) + key(publish.key)
    case .read(_, _, let age): facts = age.map { [Fact("max age", $0.written)] } ?? []
    case .signal(let name, _): facts = [Fact("signal", graph[name])]
    case .compute, .write, .effect, .transaction, .block, .checkpoint, .wait, .choose, .parallel, .each, .reply, .fail,
      .stop:
      break
    }
    return facts + source { $0[step] }
  }

  private func facts(of call: Call, at step: StepID) -> [Fact] {
    let (retry, backoff) = (graph.retry(of: step), fact(graph.backoff(of: step)))
    let retries =
      switch retry {
      case .times(0): [Fact("retries", "none")]
      case .times(let count): [Fact("retries", "\(count)"), backoff]
      case .forever: [Fact("retries", "forever"), backoff]
      }
    guard call.isAwaited else {
      return [Fact("timeout", "none: the reply is not awaited")] + (call.isReliable ? retries : []) + key(call.key)
    }
    var facts = [Fact("timeout", call.timeout.finite?.written ?? "none")] + retries + key(call.key)
    if let activity = graph.activity(around: step) { facts.append(Fact("activity", graph[activity].label)) }
    if let within = graph[step].within { facts.append(Fact("within", within.written)) }
    let answers = call.answers.map { graph[$0.name] }
    return facts + (answers.isEmpty ? [] : [Fact("branches on", answers.joined(separator: ", "))])
  }

  private func fact(_ backoff: Backoff) -> Fact {
    let growth =
      backoff.factor == 1 ? [] : [backoff.factor == 2 ? "doubled each time" : "times \(backoff.factor) each time"]
    let waits = backoff.waits.prefix(4).map(\.written) + (backoff.waits.count > 4 ? ["..."] : [])
    return Fact(
      "backoff",
      (waits + growth + (backoff.limit.finite.map { ["at most \($0.written)"] } ?? [])).joined(separator: ", "))
  }

  private func key(_ name: NameID?) -> [Fact] { name.map { [Fact("key", graph[$0])] } ?? [] }

  private func source(_ place: (PlaceSources) -> String) -> [Fact] { sources.map { [Fact("source", place($0))] } ?? [] }

  // MARK: Edges that channels make

  private func facts(of edge: Edge) -> [Fact] {
    guard case .channel(let id) = edge.from else { return [] }
    let channel = graph[id]
    let deliveries = Fact("deliveries", channel.maxDeliveries.map { "at most \($0)" } ?? "unlimited")
    switch edge.to {
    case .channel(let next) where graph[next].source == id:
      return [Fact("commits", "every \(graph[next].commitInterval.written)")] + source { $0[.channel(next)] }
    case .channel(let next) where graph[next].subscriptions.contains(id):
      return [Fact("copies", "every record")] + source { $0[.channel(next)] }
    case .channel: return [deliveries, Fact("then", "dead-lettered")] + source { $0[edge.from] }
    case .node(let node): return facts(of: graph.reader(node, of: id), at: node) + source { $0.trigger(of: node) }
    }
  }

  private func facts(of reader: Reader, at node: NodeID) -> [Fact] {
    let channel = graph[reader.channel]
    let delivery =
      switch graph[node].acknowledgement {
      case .before: "at most once: acknowledged before the work"
      case .fetch: "removed when it is fetched"
      case .poll: "committed during or after the work"
      case .after, .end: "at least once"
      }
    let limit = reader.limit(at: graph[node]).map {
      "at most \($0.deliveries)\($0.then == .drop ? ", then dropped" : "")"
    }
    var facts = [
      Fact("delivery", delivery), Fact("deliveries", limit ?? "unlimited"), Fact("lease", channel.lease.written),
    ]
    if channel.maxHold != nil { facts.append(Fact("max hold", channel.hold.written)) }
    if let backoff = reader.backoff { facts.append(fact(backoff)) }
    if reader.batch > 1 { facts.append(Fact("batch", "\(reader.batch), partial: \(reader.partial.rawValue)")) }
    if case .every(let interval) = reader.commit { facts.append(Fact("commit", "every \(interval.written)")) }
    return facts + key(channel.key)
  }
}
