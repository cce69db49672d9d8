public import Primitives

extension SimDuration {
  /// A lease, a hold or a time-out that never ends. Sums and products of it stay what it is.
  public static let forever = SimDuration(microseconds: .max)

  /// Nil for `forever`.
  public var finite: SimDuration? { self == .forever ? nil : self }
}

/// Extra attempts after the first.
public enum Retry: Hashable, Sendable {
  case times(Int)
  case forever

  public func allowsAnother(after retries: Int) -> Bool {
    if case .times(let extra) = self { retries < extra } else { true }
  }
}

/// How a call can go wrong, as its caller sees it.
public enum ErrorKind: String, CaseIterable, Sendable {
  case refused, failed, timeout
}

/// Extra attempts for each kind of error; each kind is counted by itself.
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

  /// The most extra attempts that errors of all kinds together can lead to.
  public var total: Retry {
    guard case (.times(let first), .times(let second), .times(let third)) = (refused, failed, timeout) else {
      return .forever
    }
    return .times(first + second + third)
  }
}

/// What a durable run does after the last attempt at a step.
public enum Exhaustion: String, CaseIterable, Sendable {
  case fail
  /// It waits for a person.
  case pause
}

/// The waits between attempts.
public struct Backoff: Hashable, Sendable {
  /// At least one. Behind the last, each wait is `factor` times the one before; a list in a file has the factor 1.
  public var waits: [SimDuration]
  /// At least 1.
  public var factor: Double
  /// No wait is longer.
  public var limit: SimDuration
  public var jitter = Jitter.share(0)

  public init(_ waits: [SimDuration], factor: Double = 2, limit: SimDuration = .forever) {
    (self.waits, self.factor, self.limit) = (waits, factor, limit)
  }

  public func wait(afterRetries retries: Int) -> SimDuration {
    let listed = min(max(0, retries), waits.count - 1)
    var wait = Double(waits[listed].microseconds)
    // By squaring: the count may be in the thousands.
    var (base, exponent) = (factor, retries - listed)
    while exponent > 0, wait > 0 {
      if exponent % 2 == 1 { wait *= base }
      (base, exponent) = (base * base, exponent / 2)
    }
    return min(limit, SimDuration(microseconds: Int64(min(wait, 1e17))))
  }

  /// All waits before so many extra attempts.
  public func total(ofRetries retries: Int) -> SimDuration {
    (0..<max(0, retries)).reduce(.zero) { $0 + wait(afterRetries: $1) }
  }
}

/// How a step that failed is tried again, as the file says it.
public struct RetryPolicy: Hashable, Sendable {
  /// Nil where the file is silent: no extra attempt, or for ever in a durable node. With `byKind`, its total.
  public var retry: Retry?
  public var byKind: RetryByKind?
  /// The first wait.
  public var backoff = SimDuration.milliseconds(100)
  /// The waits after the first, where they are listed.
  public var furtherWaits: [SimDuration] = []
  public var factor = 2.0
  /// Nil where the file is silent: 100 times the first wait in a durable node, else `forever`.
  public var maxBackoff: SimDuration?
  public var exhausted = Exhaustion.fail
  public var late = LateResult.ignored
  public var jitter = Jitter.share(0.1)
  /// The share of a retry that each call which succeeds earns.
  public var budget: Double?
  public var breaker: Breaker?

  public init() {}
}

extension Graph {
  /// That of a call, which includes what it takes from its node; for any other step, that of the node.
  public func policy(of step: StepID) -> RetryPolicy {
    if case .call(let call) = self[step].verb { call.policy } else { self[self[self[step].handler].node].policy }
  }

  /// How often a step is tried again: after errors of one kind, or at most.
  public func retry(of step: StepID, after kind: ErrorKind? = nil) -> Retry {
    let policy = policy(of: step)
    if let retry = kind.flatMap({ policy.byKind?[$0] }) ?? policy.retry { return retry }
    if case .call(let call) = self[step].verb, call.isReliable { return .forever }
    return isInDurableNode(step) ? .forever : .times(0)
  }

  /// The most retries of a step that a limit allows; nil where no kind of error has one.
  public func limitedRetries(of step: StepID) -> Int? {
    if case .times(let total) = retry(of: step) { return total }
    return retryLimits(of: step).max()
  }

  /// The limit of each kind of error that has one.
  public func retryLimits(of step: StepID) -> [Int] {
    ErrorKind.allCases.compactMap { if case .times(let count) = retry(of: step, after: $0) { count } else { nil } }
  }

  /// The waits between the attempts at a step. In a run each differs from that by its jitter.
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
