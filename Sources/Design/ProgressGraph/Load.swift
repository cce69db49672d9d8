public import Primitives

/// The workload of a run: `count` triggers (initial requests) `every` apart from time zero, or as given by `shape`.
public struct Load: Hashable, Sendable {
  public enum Shape: Hashable, Sendable {
    /// Open-loop load: requests start whether or not earlier ones have ended. The phases (`Part`) run in sequence.
    case open([Part])
    /// Closed-loop load: each user sends a request, waits for it to end, pauses for `think`, and repeats.
    case closed(users: Int, think: DurationRange, length: SimDuration)
  }

  /// One phase of an open-loop load: a constant request rate, or a ramp between two rates.
  public struct Part: Hashable, Sendable {
    public var from: Rate
    public var to: Rate
    public var length: SimDuration
    public var isPoisson: Bool

    public init(_ from: Rate, to: Rate? = nil, for length: SimDuration, isPoisson: Bool) {
      (self.from, self.to, self.length, self.isPoisson) = (from, to ?? from, length, isPoisson)
    }

    /// The expected number of requests in this phase of the load.
    public var count: Double { Double(from.perHour + to.perHour) * Double(length.microseconds) / 7.2e9 }
  }

  /// The number of requests: the mean for an open-loop load, or the most that a closed loop's users could start.
  public var count: Int
  /// The interval between the load's requests; zero if `shape` determines their timing.
  public var every: SimDuration
  /// The fields that have the same value in all requests of the load, such as the customer of many orders, in file
  /// order. Every other field has a distinct value in each request.
  public var same: [NameID]
  public private(set) var shape: Shape?
  /// The entry points that take the requests in turn, as positions in `Workflow.entryPoints`. If empty, the workflow's
  /// start takes them all.
  public private(set) var starts: [Int] = []

  public static let single = Load(count: 1, every: .zero)
  public static let mostTriggers = 1_000_000

  public init(count: Int, every: SimDuration, same: [NameID] = []) {
    (self.count, self.every, self.same) = (count, every, same)
  }

  public init(_ shape: Shape, same: [NameID] = []) {
    (self.shape, self.same, every) = (shape, same, .zero)
    switch shape {
    case .open(let parts):
      count = Int(min(1e12, parts.reduce(0) { $0 + ($1.isPoisson ? $1.count : $1.count.rounded(.down)) }))
    case .closed(let users, let think, let length):
      let rounds = length.microseconds / max(1, think.typical.microseconds) + 1
      count = Int(min(Double(Self.mostTriggers), Double(users) * Double(rounds)))
    }
    // Store a constant rate as an interval if that is exact: sessions find runs by load, so it must be canonical.
    if let rate = evenRate, rate.perHour > 0, 3_600_000_000 % rate.perHour == 0 {
      (self.shape, every) = (nil, rate.time(for: 1))
    }
  }

  /// The phases of an open-loop load; empty for a closed-loop load or one without a `shape`.
  public var parts: [Part] { if case .open(let parts) = shape { parts } else { [] } }

  public var isClosed: Bool { shape != nil && parts.isEmpty }

  /// True if the load's requests are evenly spaced in time.
  public var isEven: Bool { shape == nil || evenRate != nil }

  /// True if the load is uneven or has more than two requests. A run under such a load is evaluated by its metrics.
  /// One with `starts` never is.
  public var isMeasured: Bool { starts.isEmpty && (count > 2 || !isEven) }

  /// The time between the requests of a usual load.
  public static let usualDistance = SimDuration.milliseconds(1)

  /// True if its requests share a field and come right after each other, so that another distance can matter.
  public var canBeSpaced: Bool { count > 1 && !same.isEmpty && every == Self.usualDistance }
  public var isSpaced: Bool { count > 1 && every > Self.usualDistance }

  /// This load with at least one request for each of these entry points; nil if it is uneven or too large for that.
  public func starting(at starts: [Int]) -> Load? {
    guard !starts.isEmpty else { return self }
    var load = self
    load.starts = starts
    load.count = max(count, starts.count)
    return shape == nil && load.count <= RootNumber.mostEntries ? load : nil
  }

  /// An upper bound on the start time of any request of the load.
  public var end: SimInstant {
    switch shape {
    case nil: .start + every * Int64(count)
    case .open(let parts): parts.reduce(.start) { $0 + $1.length }
    case .closed(_, _, let length): .start + length
    }
  }

  public var lastPartStart: SimInstant { parts.dropLast().reduce(.start) { $0 + $1.length } }

  private var evenRate: Rate? {
    parts.count == 1 && !parts[0].isPoisson && parts[0].from == parts[0].to ? parts[0].from : nil
  }
}

/// A number of events per unit of time.
public struct Rate: Hashable, Comparable, Sendable {
  public var perHour: Int

  public init(perHour: Int) { self.perHour = perHour }

  public var perSecond: Double { Double(perHour) / 3_600 }

  /// The rate in graph file syntax: `50/s`.
  public var written: String {
    perHour % 3_600 == 0 ? "\(perHour / 3_600)/s" : perHour % 60 == 0 ? "\(perHour / 60)/m" : "\(perHour)/h"
  }

  /// The time that `count` events take at this rate. Precondition: the rate is not zero.
  public func time(for count: Int) -> SimDuration { .microseconds(Int64(count) * 3_600_000_000 / Int64(perHour)) }

  public static func < (left: Rate, right: Rate) -> Bool { left.perHour < right.perHour }
}
