public import Primitives

/// What a durable workflow does with the result of an attempt that has already exceeded its `timeout`.
public enum LateResult: String, CaseIterable, Sendable {
  /// The late result is discarded: the retry executes the work again, and only the retry's result counts.
  case ignored
  /// The retry executes the work again, and the first result to arrive from any attempt counts, even a late one.
  case accepted
  /// The retry waits for the attempt in progress instead of repeating it, since one workflow engine runs both sides.
  case joins
}

/// Which component counts a durable workflow's attempts at a step and enforces their timeouts.
public enum AttemptKeeper: String, CaseIterable, Sendable {
  /// The worker process counts attempts. A crash resets the count, and only calls have a timeout.
  case worker
  /// The workflow engine's server counts attempts. A crash uses one up, and every step that does work has a timeout.
  case server
}

extension Call {
  /// How the call treats a result that arrives after its timeout. Outside a durable node, only `reliable` changes this.
  public var lateResult: LateResult { isReliable ? .joins : policy.late }
}

extension Graph {
  /// The timeout, possibly `forever`, that the workflow engine's server enforces on each attempt at a step; else nil.
  public func serverTimeout(of id: StepID) -> SimDuration? {
    let node = self[self[id].handler].node
    guard nodes[node.index].attemptKeeper == .server, self[id].isRecorded, !isInTransaction(id) else { return nil }
    guard activity(around: id) == nil else { return nil }
    // A workflow changes its own state without an activity.
    guard rowStorage(at: id) != .journal else { return nil }
    if case .block(let block) = self[id].verb { return block.policy == nil ? nil : block.timeout }
    if case .call(let call) = self[id].verb { return call.lateResult == .joins ? nil : call.timeout }
    if case .compute(let takes) = self[id].verb, takes != .immediately { return nodes[node.index].stepTimeout }
    return self[id].verb.isEffectOrMessage ? nodes[node.index].stepTimeout : nil
  }

  /// True for an activity whose attempt runs on after a deadline or a replacement. One that waits for a signal is
  /// workflow code, which the engine can stop.
  public func outlivesInterruption(_ id: StepID) -> Bool {
    self[id].verb.isActivity && serverTimeout(of: id) != nil
      && !inlineBlocks(of: id).contains { $0.kind == .body && $0.steps.contains(where: waitsForSignal) }
  }

  private func waitsForSignal(_ id: StepID) -> Bool {
    !self[id].verb.awaitedSignals.isEmpty || inlineBlocks(of: id).contains { $0.steps.contains(where: waitsForSignal) }
  }

  /// How long an attempt works before its effect happens, for a step with a `serverTimeout`. This is the step's
  /// `takes`, or the node's `latency` if the step is the handler's first with such a timeout.
  public func workTime(ofAttemptAt id: StepID) -> DurationRange {
    if case .compute(let takes) = self[id].verb { return takes }
    return stepsWithLatency(in: self[id].handler).contains(id)
      ? self[self[self[id].handler].node].latency : .immediately
  }

  /// The steps that incur the node's `latency` on every attempt: the first step with a `serverTimeout` in each branch.
  /// If there is none, the workflow run incurs the latency before its first step.
  public func stepsWithLatency(in handler: HandlerID) -> [StepID] { firstTimed(in: self[handler].steps) }

  /// The handler's leading `reply`, if the engine's server gives that answer without a worker.
  public func serverReply(of handler: HandlerID) -> NameID? {
    guard self[self[handler].node].attemptKeeper == .server, let first = inliningPlainBlocks(self[handler].steps).first,
      nesting(of: first).allSatisfy({ self[$0].when == nil }), case .reply(let name) = self[first].verb
    else { return nil }
    return name
  }

  private func firstTimed(in steps: [StepID]) -> [StepID] {
    for id in steps where self[id].when == nil {
      if self[id].verb.hasSideEffect || self[id].verb.isActivity, serverTimeout(of: id) != nil { return [id] }
      guard self[id].verb.isGroup else { continue }
      let found = inlineBlocks(of: id).flatMap { firstTimed(in: $0.steps) }
      if !found.isEmpty { return found }
    }
    return []
  }

  /// True for a message that goes through an outbox.
  public func isRelayed(_ id: StepID) -> Bool {
    self[id].verb.output != nil && (isInTransaction(id) || self[self[self[id].handler].node].work == .transactional)
  }

  /// True if the step is a transaction (`tx`) or runs in one.
  public func isInTransaction(_ id: StepID) -> Bool {
    self[id].verb.isTransaction || transaction(around: id) != nil
  }
}
