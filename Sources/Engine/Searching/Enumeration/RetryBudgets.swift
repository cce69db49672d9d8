import LabEngine
package import Primitives
package import ProgressGraph

/// How long callers and channels keep retrying. The search derives its outage lengths from these budgets.
struct RetryBudgets {
  /// The longest retention of SQS.
  private static let longestRetention = SimDuration.hours(14 * 24)

  let graph: Graph

  /// The longest finite retry or wait: calls with their attempts and backoff, signals with a timeout, and deliveries of
  /// channels that park or drop. Unlimited retries have no budget.
  var longest: SimDuration {
    var longest = SimDuration.zero
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      if let timeout = timeout(of: id), let extra = graph.limitedRetries(of: id) {
        longest = max(longest, budget(of: id, attempt: timeout, extra: extra))
      }
      longest = max(longest, limit(of: step))
    }
    for (id, handler) in zip(graph.handlerIDs, graph.handlers) {
      for channel in handler.channels {
        let reader = graph.reader(id, of: channel)
        guard let deliveries = reader.maxDeliveries else { continue }
        let leases = (graph[channel].lease.finite ?? .zero) * Int64(deliveries)
        longest = max(longest, reader.backoff?.total(ofRetries: deliveries - 1) ?? leases)
      }
    }
    return longest
  }

  /// The longest lease or timeout in the graph, which a pause must outlast to be noticed.
  var longestWait: SimDuration {
    var longest = SimDuration.seconds(1)
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      longest = max(longest, timeout(of: id) ?? .zero)
      longest = max(longest, limit(of: step))
    }
    for node in graph.nodes { longest = max(longest, node.lockLease?.finite ?? .zero) }
    for channel in graph.channels where channel.parksFor == nil {
      longest = max(longest, channel.lease.finite ?? channel.hold.finite ?? .zero)
    }
    return longest
  }

  /// The timeout of a wait, or the `within` of a block or a call; else zero.
  private func limit(of step: Step) -> SimDuration {
    if case .wait(let wait) = step.verb { wait.timeout ?? .zero } else { step.within?.finite ?? .zero }
  }

  /// The timeout of one attempt at an awaited step: zero if it is unlimited, nil for any other step.
  private func timeout(of step: StepID) -> SimDuration? {
    if case .call(let call) = graph[step].verb, call.isAwaited { return call.timeout.finite ?? .zero }
    return graph.serverTimeout(of: step).map { $0.finite ?? .zero } ?? (graph[step].verb.isActivity ? .zero : nil)
  }

  private func budget(of step: StepID, attempt: SimDuration, extra: Int) -> SimDuration {
    attempt * Int64(extra + 1) + graph.backoff(of: step).total(ofRetries: extra)
  }

  /// Sorted. Each length counts once, because a hundred identical readers wait in parallel.
  var deadlines: [SimDuration] {
    let all = (stepDeadlines + ownTimeouts + nodeDeadlines + channelDeadlines + keyWindows + rowAges)
      .compactMap(\.finite).sorted()
    return zip(all, [.zero] + all).filter { $0 != $1 }.map(\.0)
  }

  /// A duration longer than all deadlines in sequence, so that every retry gives up and every key expires.
  var beyondAllDeadlines: SimDuration {
    let sum = min(deadlines.reduce(.seconds(5), +), TypedDuration.longest)
    return .roundest(above: sum + SimDuration(microseconds: sum.microseconds / 4), below: sum * 2)
  }

  /// True if idempotency keys or rows expire, so that a late duplicate is not recognised.
  var forgetsKeys: Bool { !keyWindows.isEmpty }

  private var keyWindows: [SimDuration] {
    let starts = graph.nodes.compactMap { node -> SimDuration? in
      switch node.startMemory {
      case .window(let window), .keyed(let window): window
      case .none, .running: .zero
      case .forever: nil
      }
    }
    let sends = graph.channels.compactMap { if case .window(let window) = $0.sendMemory { window } else { nil } }
    // No queue of a platform holds a message for the 90 days for which Step Functions remembers an execution's name.
    let outlasted = starts.filter { !graph.isOnPlatform || $0 <= Self.longestRetention }
    return graph.nodes.compactMap(\.dedupWindow) + outlasted + sends + graph.rows.compactMap(\.expires)
  }

  private var stepDeadlines: [SimDuration] {
    graph.stepIDs.map(deadline) + graph.steps.compactMap(\.within) + graph.stepIDs.compactMap(graph.bufferTimeout)
  }

  private func deadline(of step: StepID) -> SimDuration {
    switch graph[step].verb {
    case .call(let call):
      budget(of: step, attempt: call.timeout.finite ?? .zero, extra: graph.limitedRetries(of: step) ?? 0)
    case .block(let block):
      budget(of: step, attempt: sumOfDeadlines(in: block.steps), extra: graph.limitedRetries(of: step) ?? 0)
    case .wait(let wait): wait.limit ?? (wait.isFromOutside ? graph.responseTime(at: step) : .zero)
    case .send(let send): send.delay
    case .compute(let takes): takes.typical
    case .read(_, _, let maxAge): maxAge ?? .zero
    case .publish, .write, .effect, .transaction, .checkpoint, .choose, .parallel, .each, .signal, .reply, .fail, .stop:
      .zero
    }
  }

  /// Each attempt at an activity can use up the deadlines of all its steps.
  private func sumOfDeadlines(in steps: [StepID]) -> SimDuration {
    steps.reduce(.zero) { sum, step in
      let nested = graph.inlineBlocks(of: step).filter { $0.kind != .body }.flatMap(\.steps)
      let own = graph[step].within?.finite ?? deadline(of: step).finite ?? .zero
      return min(sum + own + sumOfDeadlines(in: nested), TypedDuration.longest)
    }
  }

  /// A sweep notices an old row at its next firing.
  private var rowAges: [SimDuration] {
    let period = graph.handlers.flatMap(\.triggers).compactMap(\.period).max() ?? .zero
    return graph.steps.compactMap { $0.row?.older }.map { $0 + period }
  }

  private var ownTimeouts: [SimDuration] {
    graph.stepIDs.compactMap { id in
      graph.serverTimeout(of: id)?.finite.map { budget(of: id, attempt: $0, extra: graph.limitedRetries(of: id) ?? 0) }
    }
  }

  private var nodeDeadlines: [SimDuration] {
    graph.nodes.flatMap { node -> [SimDuration] in
      var deadlines = [node.latency.typical, node.maxRuntime, node.transactionTimeout, node.openTransactionLimit]
      deadlines.append(node.lockLease)
      if node.kind == .stream { deadlines.append(node.checkpointInterval) }
      deadlines += node.handlers.flatMap { graph[$0].triggers }.map(\.period)
      return deadlines.compactMap { $0 }
    }
  }

  private var channelDeadlines: [SimDuration] {
    var deadlines = graph.channels.filter(\.hasRetentionDeadline).compactMap(\.retention)
    for (id, handler) in zip(graph.handlerIDs, graph.handlers) {
      for channel in handler.channels {
        let reader = graph.reader(id, of: channel)
        // After two leases, a paused consumer has received all the copies that it can get.
        let deliveries = max(2, reader.limit(at: graph[handler.node])?.deliveries ?? 1)
        let leases = (graph[channel].lease.finite ?? .zero) * Int64(deliveries)
        deadlines += [leases + (reader.backoff?.total(ofRetries: deliveries - 1) ?? .zero), graph[channel].hold]
      }
    }
    return deadlines
  }
}

extension Channel {
  /// True where expiry is part of the design: the retention is short, or an expired record starts other work.
  var hasRetentionDeadline: Bool { retention.map { $0 < Self.longRetention || parksExpired } ?? false }
}

extension Graph {
  /// An outage after which every retry has given up and every record has expired.
  package var outageBeyondAllDeadlines: SimDuration {
    let retention = channels.filter { $0.parksFor == nil }.compactMap(\.retention).max() ?? .zero
    return min(max(RetryBudgets(graph: self).beyondAllDeadlines, retention * 2), TypedDuration.longest)
  }
}
