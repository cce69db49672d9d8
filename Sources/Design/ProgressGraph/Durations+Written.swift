public import Primitives

extension SimDuration {
  /// As a file says it: in the largest unit that leaves no rest. Microseconds are rounded up.
  public var written: String {
    guard self != .forever else { return "forever" }
    let milliseconds = (min(microseconds, .max - 999) + 999) / 1_000
    for (unit, length) in [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000)] as [(String, Int64)]
    where milliseconds != 0 && milliseconds % length == 0 {
      return "\(milliseconds / length)\(unit)"
    }
    return "\(milliseconds)ms"
  }

  /// The same without rounding.
  package var exact: String { self == .forever || microseconds % 1_000 == 0 ? written : "\(microseconds)us" }
}

extension DurationRange {
  /// As a file says it: `10ms`, `10ms..50ms` or `~10ms`.
  package var exact: String {
    switch self {
    case .exactly(let length): length.exact
    case .uniform(let low, let high): "\(low.exact)..\(high.exact)"
    case .exponential(let mean): "~\(mean.exact)"
    }
  }
}

extension ForcedChoices.ResponseTime {
  /// As `--takes` has it.
  public var text: String { "\(step)=\(length.exact)" }
}
