import GraphNodes
package import Primitives
package import ProgressGraph
package import Properties

/// How long callers and channels keep trying: what tells an outage that heals from one that does not.
package struct RetryBudgets {
  let graph: Graph

  package init(graph: Graph) {
    self.graph = graph
  }

  /// The longest finite time that anybody keeps trying or waits for an answer: calls with their attempts and waits,
  /// signals with a time-out, and deliveries of channels that park or drop. What tries for ever has no budget.
  package var longest: SimDuration {
    var longest = SimDuration.zero
    for (id, step) in zip(graph.stepIDs, graph.steps) {
      if case .call(let call) = step.verb, call.isAwaited, let extra = graph.limitedRetries(of: id) {
        longest = max(longest, budget(of: id, attempt: call.timeout.finite ?? .zero, extra: extra))
      }
      if case .wait(let wait) = step.verb, let timeout = wait.timeout { longest = max(longest, timeout) }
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

  /// The longest lease or time-out in the graph: what a pause must outlast to be noticed.
  package var longestWait: SimDuration {
    var longest = SimDuration.seconds(1)
    for step in graph.steps {
      if case .call(let call) = step.verb, call.isAwaited { longest = max(longest, call.timeout.finite ?? .zero) }
      if case .wait(let wait) = step.verb, let timeout = wait.timeout { longest = max(longest, timeout) }
    }
    for channel in graph.channels where channel.parksFor == nil {
      longest = max(longest, channel.lease.finite ?? channel.hold.finite ?? .zero)
    }
    return longest
  }

  private func budget(of step: StepID, attempt: SimDuration, extra: Int) -> SimDuration {
    attempt * Int64(extra + 1) + graph.backoff(of: step).total(ofRetries: extra)
  }

  /// What the judge is told of a run's faults, and of what its logs no longer hold.
  package func facts(of faults: [Fault], missing: Set<UInt64>) -> RunFacts {
    RunFacts(
      neverHeals: neverHeals(faults), outlastsCallers: faults.contains { !isSurvived($0) && outlastsCallers($0) },
      missing: missing)
  }

  /// True under poison, and under an outage that outlasts every budget
  /// (docs/semantics.md#when-an-anomaly-fails-a-check).
  func neverHeals(_ faults: [Fault]) -> Bool {
    let longest = longest
    return faults.filter { !isSurvived($0) }.contains { fault in
      switch fault.kind {
      case .poison: true
      case .crash(_, let restart, _): restart == nil
      case .pause(_, let length), .down(_, let length), .partition(_, _, _, let length): length > longest
      case .slow, .message, .skew: false
      }
    }
  }

  /// The other instances go on.
  private func isSurvived(_ fault: Fault) -> Bool {
    switch fault.kind {
    case .crash(.node(let node), _, _), .pause(.node(let node), _), .down(let node, _):
      fault.instance != nil && graph[node].instances > 1
    case .crash, .pause, .slow, .poison, .partition, .message, .skew: false
    }
  }

  // MARK: The caller's own budget

  /// True for an outage longer than the start of the workflow keeps trying to get through to what it hits.
  ///
  /// A node that is down refuses at once, so that only the waits between attempts count; a paused or cut-off one lets
  /// every attempt run into its time-out.
  private func outlastsCallers(_ fault: Fault) -> Bool {
    switch fault.kind {
    case .down(let node, let length): outlasts(length, [node], isRefusing: true)
    case .pause(.node(let node), let length): outlasts(length, [node], isRefusing: false)
    case .partition(.node(let left), .node(let right), _, let length):
      outlasts(length, [left, right], isRefusing: false)
    case .pause, .partition, .crash, .slow, .poison, .message, .skew: false
    }
  }

  private func outlasts(_ length: SimDuration, _ nodes: [NodeID], isRefusing: Bool) -> Bool {
    guard let start = graph.workflow.start else { return false }
    return nodes.contains { node in
      var known: [NodeID: SimDuration?] = [:]
      guard let budget = patience(of: start, with: node, isRefusing: isRefusing, &known) else { return false }
      return length > budget
    }
  }

  /// How long `node` keeps trying when `target` does no work; nil where it does not call it, or only for ever.
  ///
  /// - Parameter known: answers so far: the ways through a graph multiply with every hop. A node that is being asked
  ///   counts as one that does not call: a circle adds nothing to it.
  private func patience(
    of node: NodeID, with target: NodeID, isRefusing: Bool, _ known: inout [NodeID: SimDuration?]
  ) -> SimDuration? {
    if let answer = known[node] { return answer }
    known[node] = .some(nil)
    var longest: SimDuration?
    for (id, step) in zip(graph.stepIDs, graph.steps) where graph[step.handler].node == node {
      guard case .call(let call) = step.verb, call.isAwaited else { continue }
      // A call that is tried for ever tells nobody of a failure: it is the other calls that run out of patience.
      let kind: ErrorKind? = call.target != target ? nil : isRefusing ? .refused : .timeout
      guard case .times(let extra) = graph.retry(of: id, after: kind) else { continue }
      let budget: SimDuration
      if call.target == target {
        budget = self.budget(of: id, attempt: isRefusing ? .zero : call.timeout, extra: extra)
      } else if let below = patience(of: call.target, with: target, isRefusing: isRefusing, &known) {
        budget = self.budget(of: call, at: id, extra: extra, below: below)
      } else {
        continue
      }
      longest = max(longest ?? .zero, budget)
    }
    known[node] = .some(longest)
    return longest
  }

  /// How long a call keeps trying whose target itself gives up after `below`.
  private func budget(of call: Call, at id: StepID, extra: Int, below: SimDuration) -> SimDuration {
    switch graph[call.target].work {
    case .none, .idempotent, .transactional: budget(of: id, attempt: min(below, call.timeout), extra: extra)
    // Attempts join the run in hand, and its terminal error is not tried again.
    case .durable: min(below, budget(of: id, attempt: call.timeout, extra: extra))
    }
  }
}
