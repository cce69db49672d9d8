import Primitives
import ProgressGraph

/// Fits a load of the file to an outage.
extension Load {
  /// The rate of requests that all come within this time says nothing about lasting traffic.
  private static let longestBurst = SimDuration.seconds(1)

  var length: SimDuration { end - .start }

  var isBurst: Bool { !isMeasured || length <= Self.longestBurst }

  /// The time until its middle, and until its busiest part.
  var laterPhases: [SimDuration] { [.microseconds(end.microseconds / 2), timeUntilPart(busiestPart ?? 0)] }

  /// The time until its rate is highest.
  var timeUntilPeak: SimDuration {
    busiestPart.map { timeUntilPart(parts[$0].from < parts[$0].to ? $0 + 1 : $0) } ?? .zero
  }

  /// The same rates for a shorter time. How many requests a closed load makes is not known beforehand.
  func shortened(toAbout requests: Int) -> Load {
    guard count > requests, !isClosed else { return self }
    guard shape != nil else { return Load(count: requests, every: every, same: same) }
    let shorter = parts.map { part in
      var part = part
      part.length = .milliseconds(max(1, part.length.microseconds / 1_000 * Int64(requests) / Int64(count)))
      return part
    }
    return Load(.open(shorter), same: same)
  }

  /// The rate at which the load goes on: its last one, or its mean if it ends in silence or a burst.
  ///
  /// - Parameter requests: how many it makes. Precondition: the load is no burst.
  func lastingRate(requests: Int) -> Rate {
    if let last = parts.last, last.to.perHour > 0, last.length > Self.longestBurst { return last.to }
    return Rate(perHour: max(1, Int(Int64(requests) * 3_600_000_000 / length.microseconds)))
  }

  /// The same load, followed by more requests until `total`, in whole seconds. Only an open one needs the `rate`.
  func prolonged(to total: SimDuration, at rate: Rate) -> Load {
    guard total > length else { return self }
    let total = SimDuration.seconds((total.microseconds - 1) / 1_000_000 + 1)
    switch shape {
    case nil: return Load(count: Int((total.microseconds - 1) / every.microseconds + 1), every: every, same: same)
    case .closed(let users, let think, _): return Load(.closed(users: users, think: think, length: total), same: same)
    case .open(var parts):
      var added = Part(rate, for: total - length, isPoisson: parts.last?.isPoisson == true)
      if let last = parts.last, last.from == rate, last.to == rate {
        added.length = added.length + parts.removeLast().length
      }
      return Load(.open(parts + [added]), same: same)
    }
  }

  private var busiestPart: Int? { parts.indices.max { parts[$0].to < parts[$1].to } }

  private func timeUntilPart(_ position: Int) -> SimDuration { parts.prefix(position).map(\.length).reduce(.zero, +) }
}
