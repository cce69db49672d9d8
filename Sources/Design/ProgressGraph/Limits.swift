public import Primitives

/// A node's admission control: the limits that protect it from overload.
public struct Admission: Hashable, Sendable {
  /// The maximum number of requests that may wait in the node's queue while it is at its concurrency limit.
  public var maxWaiting: Int?
  public var maxWait: SimDuration?
  public var rate: Rate?
}

/// What a full channel does when a new record arrives.
public enum Overflow: String, CaseIterable, Sendable {
  case refuse
  case dropOldest = "drop_oldest"
}

/// A circuit breaker: it opens for `length` when `failures` of the last `window` attempts have failed.
public struct Breaker: Hashable, Sendable {
  /// The failure ratio that opens the breaker, from 0 to 1.
  public var failures = 0.5
  public var window = 20
  public var length = SimDuration.seconds(5)

  public init() {}
}

/// A caller's response cache.
public struct Cache: Hashable, Sendable {
  /// The hit ratio of the cache once it is completely filled.
  public var hits = 0.95
  public var keys = 1_000

  public init() {}
}

/// The random variation of a backoff.
public enum Jitter: Hashable, Sendable {
  /// The backoff varies randomly by up to this fraction of its length, in either direction.
  case share(Double)
  /// The backoff is uniformly random between zero and its full length.
  case full
  /// The backoff is extended by a random time of at most this duration.
  case added(SimDuration)

  public func range(around wait: SimDuration) -> DurationRange {
    if case .added(let most) = self { return .uniform(low: wait, high: wait + most) }
    guard case .share(let share) = self else { return .uniform(low: .microseconds(1), high: wait) }
    guard share > 0 else { return .exactly(wait) }
    let (seconds, rest) = wait.microseconds.quotientAndRemainder(dividingBy: 1_000_000)
    let millionths = Int64((share * 1e6).rounded())
    let spread = SimDuration.microseconds(seconds * millionths + rest * millionths / 1_000_000)
    return .uniform(low: wait - spread, high: wait + spread)
  }
}
