import Documents
import Primitives
import ProgressGraph

/// Warns about keys that can have no effect in this design, since their author has probably meant something else.
extension GraphAssembly {
  /// Keys that are idle for one reason.
  private struct Idle {
    let keys: [String]
    let reason: String
    let hint: String

    init?(_ keys: [String], if isIdle: Bool, because reason: String, hint: String) {
      guard isIdle else { return nil }
      (self.keys, self.reason, self.hint) = (keys, reason, hint)
    }
  }

  private static let waitKeys = ["backoff", "factor", "max_backoff", "jitter", "retry_budget"]

  mutating func warnAboutIdleKeys(_ design: GraphIndex) {
    for id in graph.nodeIDs { warn(about: idleKeys(of: id, design), in: sources.nodes[id.index].value) }
    for id in graph.channelIDs where graph[id].isDeclared {
      warn(about: idleKeys(of: id, design), in: sources.channels[id.index].value)
    }
    for handler in graph.handlerIDs {
      for channel in graph[handler].channels {
        warn(about: idleKeys(of: graph.reader(handler, of: channel)), in: readerKeys(of: handler, channel))
      }
    }
    let events = events(reaching: design)
    // With an alias, one item stands for several steps, and its key may matter in one of them.
    for steps in graph.stepIDs.grouped(by: { sources.steps[$0.index].place }) {
      let idle = steps.map { idleKeys(of: $0, events: events[graph[$0].handler.index]) }
      let shared = idle[0].filter { one in idle.allSatisfy { $0.contains { $0?.keys == one?.keys } } }
      warn(about: shared, in: sources.steps[steps[0].index])
    }
  }

  /// Indexed by handler: the events that its channels can hold; all of the design, if it has no channel.
  private func events(reaching design: GraphIndex) -> [Set<NameID>] {
    var written = graph.channelIDs.map { Set(design.publishers(to: $0).compactMap { graph[$0].verb.event }) }
    for case .channel(let channel, let event?) in graph.workflow.entryPoints.map(\.source) {
      written[channel.index].insert(event)
    }
    let (all, feeds) = (Set(written.joined()), design.forwarding().reversed)
    return graph.handlers.map { handler in
      guard !handler.channels.isEmpty else { return all }
      return Set(feeds.reached(from: handler.channels.map(\.index)).flatMap { written[$0] })
    }
  }

  private mutating func warn(about idle: [Idle?], in item: Item) {
    for case let idle? in idle {
      for pair in idle.keys.compactMap(item.pair) {
        findings.warning(.idleKey, at: pair.key, "`\(pair.name)` has no effect: \(idle.reason)", hint: idle.hint)
      }
    }
  }

  private func idleKeys(of id: NodeID, _ design: GraphIndex) -> [Idle?] {
    let node = graph[id]
    let (name, steps) = ("`\(shortened(node.name))`", node.handlers.flatMap(design.steps(of:)))
    let callsNobody = !steps.contains { if case .call(let call) = graph[$0].verb { !call.isLocal } else { false } }
    let limit =
      node.work == .durable
      ? "to limit its own steps, write `attempts: server`, or `within` on a block"
      : node.kind == .external
        ? "put it on the calls of \(name)" : "did you mean `max_runtime`, the limit for its own work?"
    return [
      Idle(
        ["timeout"], if: callsNobody && node.attemptKeeper == .worker,
        because: "it is the default for the calls of \(name), which makes none", hint: limit),
      Idle(
        ["breaker"], if: callsNobody, because: "\(name) makes no call", hint: "put it on the calls of \(name)"),
      Idle(
        Self.waitKeys, if: steps.allSatisfy { graph.retry(of: $0) == .times(0) },
        because: "\(name) retries no step", hint: "add `retry: N`; for redeliveries, set `backoff` on the channel"),
      Idle(
        ["ack", "skip_poison"], if: node.handlers.allSatisfy { graph[$0].channels.isEmpty },
        because: "\(name) reads no channel", hint: "move it to the consumer; to answer a call early, use `reply`"),
      Idle(
        ["early"], if: steps.allSatisfy { graph[$0].verb.awaitedSignals.isEmpty },
        because: "\(name) waits for no signal", hint: "move it to the node with the `wait`"),
      Idle(
        ["concurrency"], if: node.kind == .client, because: "a client has no limit",
        hint: "give a scenario a `load` to send several requests"),
    ]
  }

  private func idleKeys(of id: ChannelID, _ design: GraphIndex) -> [Idle?] {
    let channel = graph[id]
    let readers = design.recipients(of: id).map { graph.reader($0, of: id) }
    let name = "`\(shortened(channel.name))`"
    return [
      Idle(
        ["factor", "max_backoff", "jitter"], if: channel.backoff == nil && readers.allSatisfy { $0.backoff == nil },
        because: "\(name) has no `backoff`", hint: "add one, such as `backoff: 10s`"),
      Idle(
        ["keeps_age"], if: design.deadLetters(of: id).isEmpty, because: "\(name) has no dead-letter queue",
        hint: "add `dlq: true`"),
      Idle(
        ["overflow"], if: channel.maxWaiting == nil, because: "\(name) is never full", hint: "add `max_waiting: N`"),
    ]
  }

  private func idleKeys(of reader: Reader) -> [Idle?] {
    [
      Idle(
        ["window", "partial"], if: reader.batch == 1, because: "this reader takes single records",
        hint: "add `batch: N`"),
      Idle(
        ["jitter"], if: reader.backoff == nil, because: "this reader has no `backoff`",
        hint: "add one, such as `backoff: 10s`"),
    ]
  }

  private func idleKeys(of id: StepID, events: Set<NameID>) -> [Idle?] {
    let step = graph[id]
    let event = step.when.flatMap { events.contains($0) ? nil : shortened(graph[$0]) }
    let unheard = Idle(
      ["when"], if: event != nil, because: "nothing brings the event `\(event ?? "")` here, so this step never runs",
      hint: "give the `send` or `publish` that `event`; to test a row, use `read` with `is`")
    guard case .call(let call) = step.verb, !call.isLocal else { return [unheard] }
    return [
      unheard,
      Idle(
        Self.waitKeys, if: graph.retry(of: id) == .times(0), because: "this call is not retried", hint: "add `retry: N`"
      ),
      Idle(
        ["timeout"], if: !call.isAwaited && !call.isReliable, because: "nobody waits for this call",
        hint: "leave out `await: false` or `timeout`"),
    ]
  }
}
