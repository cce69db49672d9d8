public import Primitives

extension SimDuration {
  /// An infinite lease or timeout. Sums and products saturate at this value.
  public static let forever = SimDuration(microseconds: .max)

  /// This duration, or nil for `forever`.
  public var finite: SimDuration? { self == .forever ? nil : self }
}

/// A retry limit: the number of extra attempts allowed after the first.
public enum Retry: Hashable, Sendable {
  case times(Int)
  case forever

  public func allowsAnother(after retries: Int) -> Bool {
    if case .times(let extra) = self { retries < extra } else { true }
  }
}

/// The ways in which a call can fail, as seen by its caller.
public enum ErrorKind: String, CaseIterable, Sendable {
  case refused, failed, timeout
}

/// Retry limits by error kind; each kind is counted separately.
public struct RetryByKind: Hashable, Sendable {
  public var refused: Retry
  public var failed: Retry
  public var timeout: Retry

  public init(refused: Retry = .times(0), failed: Retry = .times(0), timeout: Retry = .times(0)) {
    (self.refused, self.failed, self.timeout) = (refused, failed, timeout)
  }

  public subscript(kind: ErrorKind) -> Retry {
    switch kind {
    case .refused: refused
    case .failed: failed
    case .timeout: timeout
    }
  }

  /// The maximum number of retries over all error kinds.
  public var total: Retry {
    guard case (.times(let first), .times(let second), .times(let third)) = (refused, failed, timeout) else {
      return .forever
    }
    return .times(first + second + third)
  }
}

/// What a durable workflow run does after the last allowed attempt at a step has failed.
public enum Exhaustion: String, CaseIterable, Sendable {
  case fail
  /// The workflow run is suspended until an operator resumes it.
  case pause
}

/// The waits between attempts.
public struct Backoff: Hashable, Sendable {
  /// The first waits between attempts; never empty. Each later wait is `factor` times the last (1 for a YAML list).
  public var waits: [SimDuration]
  /// The factor by which each wait after the listed ones exceeds the previous wait; at least 1.
  public var factor: Double
  /// The longest that any wait between two attempts may be.
  public var limit: SimDuration
  public var jitter = Jitter.share(0)

  public init(_ waits: [SimDuration], factor: Double = 2, limit: SimDuration = .forever) {
    (self.waits, self.factor, self.limit) = (waits, factor, limit)
  }

  public func wait(afterRetries retries: Int) -> SimDuration {
    let listed = min(max(0, retries), waits.count - 1)
    var wait = Double(waits[listed].microseconds)
    // Exponentiate by squaring, because the number of retries may be in the thousands.
    var (base, exponent) = (factor, retries - listed)
    while exponent > 0, wait > 0 {
      if exponent % 2 == 1 { wait *= base }
      (base, exponent) = (base * base, exponent / 2)
    }
    return min(limit, SimDuration(microseconds: Int64(min(wait, 1e17))))
  }

  /// The sum of the waits before the first `retries` retries.
  public func total(ofRetries retries: Int) -> SimDuration {
    (0..<max(0, retries)).reduce(.zero) { $0 + wait(afterRetries: $1) }
  }
}

/// The retry settings of a step, as written in the file.
public struct RetryPolicy: Hashable, Sendable {
  /// The retry limit, or the sum of `byKind`. Nil if unset, which means no retries (unlimited in a durable node).
  public var retry: Retry?
  public var byKind: RetryByKind?
  /// The wait before the first retry.
  public var backoff = SimDuration.milliseconds(100)
  /// The waits before the second and later retries, if the file lists them.
  public var furtherWaits: [SimDuration] = []
  public var factor = 2.0
  /// The longest wait between retries. Nil if unset: 100 times the first wait in a durable node, else no limit.
  public var maxBackoff: SimDuration?
  public var exhausted = Exhaustion.fail
  public var late = LateResult.ignored
  public var jitter = Jitter.share(0.1)
  /// The retry budget: the fraction of a retry that each successful call earns.
  public var budget: Double?
  public var breaker: Breaker?

  public init() {}
}

extension Graph {
  /// The retry policy of a call or a block, including inherited settings. Any other step has that of its node, unless
  /// an activity repeats it.
  public func policy(of step: StepID) -> RetryPolicy {
    if case .call(let call) = self[step].verb { return call.policy }
    if case .block(let block) = self[step].verb { return block.policy ?? RetryPolicy() }
    return inheritsRetries(step) ? self[self[self[step].handler].node].policy : RetryPolicy()
  }

  private func inheritsRetries(_ step: StepID) -> Bool {
    if case .fail(_, isRetryable: true) = self[step].verb { return false }
    return !self[step].verb.isBlock && activity(around: step) == nil
  }

  /// The retry limit of a step for one error kind, or in total if `kind` is nil.
  public func retry(of step: StepID, after kind: ErrorKind? = nil) -> Retry {
    let policy = policy(of: step)
    if let retry = kind.flatMap({ policy.byKind?[$0] }) ?? policy.retry { return retry }
    if case .call(let call) = self[step].verb, call.isReliable { return .forever }
    return isInDurableNode(step) && inheritsRetries(step) ? .forever : .times(0)
  }

  /// The step's total retry limit if finite, else the largest finite limit of an error kind; nil if there is none.
  public func limitedRetries(of step: StepID) -> Int? {
    if case .times(let total) = retry(of: step) { return total }
    return retryLimits(of: step).max()
  }

  /// The step's retry limit for each error kind, leaving out the kinds with unlimited retries.
  public func retryLimits(of step: StepID) -> [Int] {
    ErrorKind.allCases.compactMap { if case .times(let count) = retry(of: step, after: $0) { count } else { nil } }
  }

  /// The backoff between the attempts at a step. A run varies each wait by its jitter.
  public func backoff(of step: StepID) -> Backoff {
    let policy = policy(of: step)
    let isCapped = isInDurableNode(step) && policy.furtherWaits.isEmpty
    let limit = policy.maxBackoff ?? (isCapped ? policy.backoff * 100 : .forever)
    var backoff = Backoff([policy.backoff] + policy.furtherWaits, factor: policy.factor, limit: limit)
    backoff.jitter = policy.jitter
    return backoff
  }

  private func isInDurableNode(_ step: StepID) -> Bool { self[self[self[step].handler].node].work == .durable }
}
