public import Primitives

/// The handling of a durable node's attempt that exceeds its `timeout`.
public enum LateResult: String, CaseIterable, Sendable {
  /// The retry is new work, and only its own result counts.
  case ignored
  /// The retry is new work, and the first result of any attempt counts.
  case accepted
  /// One engine runs both sides: the callee recognises the retry, which joins the attempt in progress.
  case joins
}

/// The component that counts and times a durable node's attempts.
public enum AttemptKeeper: String, CaseIterable, Sendable {
  /// The process that runs the steps. A crash resets the count, and only calls have a timeout.
  case worker
  /// The engine's server. A crash uses up the attempt in progress, and every step with work has a timeout.
  case server
}

extension Call {
  /// The handling of a result after the timeout. Outside a durable node, only `reliable` changes it.
  public var lateResult: LateResult { isReliable ? .joins : policy.late }
}

extension Graph {
  /// The timeout of each attempt at a step that the engine's server times; it may be `forever`. Nil for other steps.
  public func serverTimeout(of id: StepID) -> SimDuration? {
    let node = self[self[id].handler].node
    guard nodes[node.index].attemptKeeper == .server, self[id].isRecorded, !isInTransaction(id) else { return nil }
    switch self[id].verb {
    case .call(let call): return call.lateResult == .joins ? nil : call.timeout
    case .compute(let takes): return takes == .immediately ? nil : nodes[node.index].stepTimeout
    case .write, .effect, .send, .publish: return nodes[node.index].stepTimeout
    case .read, .transaction, .checkpoint, .wait, .choose, .parallel, .each, .signal, .reply, .fail, .stop: return nil
    }
  }

  /// The working time before an attempt that the engine's server times takes effect: its `takes`, or the node's
  /// `latency` for the first such step of a handler.
  public func workTime(ofAttemptAt id: StepID) -> DurationRange {
    if case .compute(let takes) = self[id].verb { return takes }
    return stepsWithLatency(in: self[id].handler).contains(id)
      ? self[self[self[id].handler].node].latency : .immediately
  }

  /// The steps that incur the node's `latency` on every attempt: the first server-timed step of each branch. If there
  /// is none, the run incurs it before its first step.
  public func stepsWithLatency(in handler: HandlerID) -> [StepID] { firstTimed(in: self[handler].steps) }

  private func firstTimed(in steps: [StepID]) -> [StepID] {
    for id in steps where self[id].when == nil {
      var found: [StepID] = []
      switch self[id].verb {
      case .call, .write, .effect, .send, .publish: if serverTimeout(of: id) != nil { found = [id] }
      case .parallel(let branches, _): found = branches.flatMap(firstTimed)
      case .choose(let choose): found = choose.branches.flatMap { firstTimed(in: $0.steps) }
      case .each(_, let steps, _): found = firstTimed(in: steps)
      case .compute, .read, .transaction, .checkpoint, .wait, .signal, .reply, .fail, .stop: break
      }
      if !found.isEmpty { return found }
    }
    return []
  }

  /// True for a `tx`, and for a step in one.
  public func isInTransaction(_ id: StepID) -> Bool {
    sequence(first: id) { self[$0].parent }.contains { if case .transaction = self[$0].verb { true } else { false } }
  }
}
