public import Primitives
public import ProgressGraph

/// Retry analysis: the number and duration of a step's attempts, and their consequences.
extension Graph {
  /// The maximum number of attempts that a call or a block makes by its own `retry` in a normal run; nil if unlimited.
  ///
  /// A workflow engine's default retries exist for outages, so they count as one attempt.
  func ordinaryAttempts(of step: StepID) -> Int? {
    let limit = attemptLimit(of: step)
    guard let deadline = shortestDeadline(of: step).finite else { return limit }
    // Attempts that fail at once are the most that fit before the deadline.
    let waits = backoff(of: step)
    var elapsed = SimDuration.zero
    for attempts in 1..<min(limit ?? .max, Self.mostCountedAttempts) {
      elapsed = elapsed + waits.wait(afterRetries: attempts - 1)
      if elapsed >= deadline { return attempts }
    }
    return limit ?? Self.mostCountedAttempts
  }

  /// Bounds the time to count the attempts before a deadline.
  private static let mostCountedAttempts = 10_000

  /// The step's `ordinaryAttempts`, multiplied by those of the blocks around it.
  func totalAttempts(of step: StepID) -> Int? {
    bodies(around: step).reduce(ordinaryAttempts(of: step)) { product, block in
      guard let product, let attempts = ordinaryAttempts(of: block) else { return nil }
      return Int(min(Double(product) * Double(attempts), 1e12))
    }
  }

  /// The step itself if it has retries, or else the innermost block around it that has some.
  public func retryOwner(of step: StepID) -> StepID? {
    scopes(of: step).first { retry(of: $0) != .times(0) }
  }

  private func attemptLimit(of step: StepID) -> Int? {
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
