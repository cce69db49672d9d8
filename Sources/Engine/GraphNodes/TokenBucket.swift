import Primitives
import ProgressGraph

/// A token bucket for a `rate` limit, with one second's worth of tokens. A timer refills it, as nodes have no clock.
struct TokenBucket: Equatable, Sendable {
  private(set) var spent = 0

  func hasToken(at rate: Rate) -> Bool { spent * 3_600 < rate.perHour }

  /// Takes a token. If the bucket was full, returns the delay after which the caller must refill it; else nil.
  mutating func take(at rate: Rate) -> DurationRange? {
    spent += 1
    return spent == 1 ? .exactly(rate.time(for: rate.refill)) : nil
  }

  /// Adds one refill's tokens. Returns the delay until the next refill; nil once the bucket is full.
  mutating func refill(at rate: Rate) -> DurationRange? {
    spent = max(0, spent - rate.refill)
    return spent > 0 ? .exactly(rate.time(for: rate.refill)) : nil
  }
}

extension Rate {
  /// The tokens added per refill: about a millisecond's worth, so that rounding the interval to 1 µs loses little.
  fileprivate var refill: Int { perHour / 3_600_000 + 1 }
}
