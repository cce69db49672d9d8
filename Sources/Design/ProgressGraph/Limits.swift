public import Primitives

/// How a node protects itself from more requests than it can serve.
public struct Admission: Hashable, Sendable {
  /// Requests that may wait for a place.
  public var maxWaiting: Int?
  public var maxWait: SimDuration?
  public var rate: Rate?
}

/// What a full channel does with one more record.
public enum Overflow: String, CaseIterable, Sendable {
  case refuse
  case dropOldest = "drop_oldest"
}

/// A circuit breaker: it opens for `length` when `failures` of the last `window` attempts have failed.
public struct Breaker: Hashable, Sendable {
  /// A share of one.
  public var failures = 0.5
  public var window = 20
  public var length = SimDuration.seconds(5)

  public init() {}
}

/// A caller's memory of answers.
public struct Cache: Hashable, Sendable {
  /// The share of calls that it answers when it is full.
  public var hits = 0.95
  public var keys = 1_000

  public init() {}
}

/// How far a back-off varies.
public enum Jitter: Hashable, Sendable {
  /// Up and down, by this share of one.
  case share(Double)
  /// Anything from nothing to the whole.
  case full
  /// Up only, by at most this long.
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
