public import Primitives

/// The waits of an unlucky request: after any number of retries, at most one request in 1,000 has waited less.
///
/// The lower end of each wait would not do. For full jitter it is zero, so no number of retries would outlast any
/// outage, although many waits average out.
extension Backoff {
  private static let unluckyShare = 0.001
  private static let mostSummedWaits = 16

  public func unluckyWait(afterRetries retries: Int) -> SimDuration {
    let (low, width) = spread(afterRetries: retries)
    guard retries < Self.mostSummedWaits else {
      // In a long series of equal waits, each adds more than a third of its width to the bound.
      let isLevel = (1...5).allSatisfy { spread(afterRetries: retries - $0).width == width }
      return low + .microseconds(isLevel ? Int64(width / 3) : 0)
    }
    let widths = (0...retries).map { spread(afterRetries: $0).width }
    let added = Self.unluckySum(of: widths) - Self.unluckySum(of: widths.dropLast())
    return low + .microseconds(Int64(max(0, min(width, added))))
  }

  /// The width is in microseconds.
  private func spread(afterRetries retries: Int) -> (low: SimDuration, width: Double) {
    let usual = wait(afterRetries: retries)
    guard case .uniform(let low, let high) = jitter.range(around: usual), low < high else { return (usual, 0) }
    return (low, Double((high - low).microseconds))
  }

  /// A sum that uniform draws from zero to these widths stay below with a probability of at most `unluckyShare`.
  ///
  /// For any k of them, that probability is at most sum^k / (k! * the product of their widths): the volume of a
  /// simplex, divided by that of their box.
  private static func unluckySum(of widths: [Double]) -> Double {
    let divisors = widths.filter { $0 > 0 }.sorted(by: >).enumerated().map { Double($0 + 1) * $1 }
    var low = 0.0
    var high = widths.reduce(0, +)
    for _ in 0..<20 {
      let sum = (low + high) / 2
      var probability = 1.0
      for divisor in divisors where probability > unluckyShare { probability *= sum / divisor }
      if probability > unluckyShare { high = sum } else { low = sum }
    }
    return low
  }
}

extension Graph {
  /// True if jitter decides how soon some step or reader runs out of attempts.
  public var hasJitteredLimit: Bool { limitingJitters.contains { $0 != .share(0) } }

  /// The jitter of each step whose retries can run out, and that of all redeliveries.
  public var limitingJitters: [Jitter] {
    stepIDs.filter(canUseUpRetries).map { policy(of: $0).jitter } + channels.compactMap(\.backoff?.jitter)
      + handlers.flatMap(\.readers).compactMap(\.backoff?.jitter)
  }

  public func canUseUpRetries(of step: StepID) -> Bool {
    let policy = policy(of: step)
    return limitedRetries(of: step) ?? 0 > 0 || policy.budget != nil || policy.breaker != nil
  }
}
