public import Primitives
public import ProgressGraph

/// Retry analysis: the number and duration of a step's attempts, and their consequences.
extension Graph {
  /// The maximum number of attempts of a call in a normal run; nil if unlimited.
  ///
  /// A workflow engine's default retries exist for outages, so they count as one attempt.
  func ordinaryAttempts(of step: StepID) -> Int? {
    let node = self[self[self[step].handler].node]
    switch policy(of: step).retry {
    case nil: return 1
    case .forever: return node.work == .durable ? 1 : nil
    case .times(let extra):
      return node.work == .durable && node.engine != nil && node.policy.retry == .times(extra) ? 1 : 1 + extra
    }
  }

  /// The total duration of `attempts` attempts at a step, including backoff; nil if unbounded.
  func duration(of step: StepID, attempts: Int, each: SimDuration) -> SimDuration? {
    (each * Int64(attempts) + backoff(of: step).upperBound(ofRetries: attempts - 1)).bounded
  }

  /// True if some kind of error can exhaust the step's attempts.
  public func canExhaustAttempts(at step: StepID) -> Bool {
    ErrorKind.allCases.contains { retry(of: step, after: $0) != .forever }
  }

  /// True if the step can exhaust its attempts and then fails, instead of pausing for an operator.
  public func canGiveUp(at step: StepID) -> Bool { canExhaustAttempts(at: step) && policy(of: step).exhausted == .fail }

  /// True if a timeout of this call can fail its handler while the request is still in flight.
  public func canAbandonCall(at step: StepID) -> Bool {
    guard case .call(let call) = self[step].verb, call.isAwaited, call.timeout != .forever else { return false }
    return retry(of: step, after: .timeout) != .forever && policy(of: step).exhausted == .fail
      && call.failsHandler(after: [.timeout])
  }

  /// True if the channel that the step sends to can store a repeated send as a second record with a new id.
  public func canStoreTwice(_ step: StepID) -> Bool {
    guard let channel = self[step].verb.output else { return false }
    let sender = self[self[self[step].handler].node]
    if sender.kind == .stream { return sender.guarantee != .exactlyOnce }
    switch self[channel].sendMemory {
    case .forever: return false
    // A channel that deduplicates per sender session forgets a send only if the sender restarts; clients never do.
    case .session: return sender.kind != .client
    case .none, .window: return true
    }
  }
}

extension Call {
  /// True if the call's `on_error` lets an error of one of these kinds fail the calling handler.
  public func failsHandler(after kinds: [ErrorKind] = ErrorKind.allCases) -> Bool {
    guard !catches.isEmpty else { return onError == .fail }
    return kinds.contains { kind in
      (kind != .timeout || timeout != .forever) && !catches.contains { $0.error == .kind(kind) }
    }
  }
}

extension Backoff {
  /// An upper bound on the total backoff of `retries` retries. For speed, waits past the 1,000th count as the last.
  public func upperBound(ofRetries retries: Int) -> SimDuration {
    let summed = min(retries, max(1_000, waits.count))
    return total(ofRetries: summed) + wait(afterRetries: retries - 1) * Int64(retries - summed)
  }
}

extension SimDuration {
  /// This duration, or nil if it is `forever` or exceeds a century, which is treated as unbounded.
  var bounded: SimDuration? { self > .hours(100 * 365 * 24) ? nil : self }
}
