public import Primitives
public import ProgressGraph

/// How often and for how long a step is tried, and what comes of that.
extension Graph {
  /// How often a call is tried at most in an ordinary run; nil for ever.
  ///
  /// What an engine adds by itself is there for outages, and counts as one attempt.
  func ordinaryAttempts(of step: StepID) -> Int? {
    let node = self[self[self[step].handler].node]
    switch policy(of: step).retry {
    case nil: return 1
    case .forever: return node.work == .durable ? 1 : nil
    case .times(let extra):
      return node.work == .durable && node.engine != nil && node.policy.retry == .times(extra) ? 1 : 1 + extra
    }
  }

  /// How long so many attempts at a step take, with the waits between them; nil for ever.
  func duration(of step: StepID, attempts: Int, each: SimDuration) -> SimDuration? {
    (each * Int64(attempts) + backoff(of: step).upperBound(ofRetries: attempts - 1)).bounded
  }

  /// True where some kind of error uses up the attempts at a step.
  public func canExhaustAttempts(at step: StepID) -> Bool {
    ErrorKind.allCases.contains { retry(of: step, after: $0) != .forever }
  }

  /// True where the step then fails, instead of waiting for a person.
  public func canGiveUp(at step: StepID) -> Bool { canExhaustAttempts(at: step) && policy(of: step).exhausted == .fail }

  /// True for a call that can fail its handler with a timeout, while the request may still be on its way.
  public func canAbandonCall(at step: StepID) -> Bool {
    guard case .call(let call) = self[step].verb, call.isAwaited, call.timeout != .forever else { return false }
    return retry(of: step, after: .timeout) != .forever && policy(of: step).exhausted == .fail
      && call.failsHandler(after: [.timeout])
  }

  /// True for a message whose channel can take a repetition for a second record, with a new id.
  public func canStoreTwice(_ step: StepID) -> Bool {
    guard let channel = self[step].verb.output else { return false }
    let sender = self[self[self[step].handler].node]
    if sender.kind == .stream { return sender.guarantee != .exactlyOnce }
    switch self[channel].sendMemory {
    case .forever: return false
    // A client never restarts.
    case .session: return sender.kind != .client
    case .none, .window: return true
    }
  }

  /// True for a step that runs again at every replay: it, or a step around it, says `recorded: false`.
  public func isOutsideJournal(_ step: StepID) -> Bool {
    sequence(first: step) { self[$0].parent }.contains { !self[$0].isRecorded }
  }
}

extension Call {
  /// True where `on_error` lets one of these errors fail the handler.
  public func failsHandler(after kinds: [ErrorKind] = ErrorKind.allCases) -> Bool {
    guard !catches.isEmpty else { return onError == .fail }
    return kinds.contains { kind in
      (kind != .timeout || timeout != .forever) && !catches.contains { $0.error == .kind(kind) }
    }
  }

  /// The steps of `on_error` for each entry of its map, or all of them as one; one error leads to one of these.
  public var fallbacks: [(error: Catch.Error?, steps: [StepID])] {
    guard case .steps(let steps) = onError else { return [] }
    return catches.isEmpty ? [(nil, steps)] : catches.map { ($0.error, Array(steps[$0.steps])) }
  }
}

extension Backoff {
  /// As `total(ofRetries:)`, at a cost that no file can raise: beyond a thousand, each wait counts as the last one.
  public func upperBound(ofRetries retries: Int) -> SimDuration {
    let summed = min(retries, max(1_000, waits.count))
    return total(ofRetries: summed) + wait(afterRetries: retries - 1) * Int64(retries - summed)
  }
}

extension SimDuration {
  /// Nil for `forever`, and for a sum of more than a century, which nobody can tell from it.
  var bounded: SimDuration? { self > .hours(100 * 365 * 24) ? nil : self }
}
