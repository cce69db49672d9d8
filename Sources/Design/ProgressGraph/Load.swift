public import Primitives

/// The root triggers of a run: so many, so far apart, the first one at time zero; or as its `shape` says.
public struct Load: Hashable, Sendable {
  public enum Shape: Hashable, Sendable {
    /// Triggers start whether or not earlier ones have ended, one part after the other.
    case open([Part])
    /// Each user starts again when the last trigger has ended and `think` is over.
    case closed(users: Int, think: DurationRange, length: SimDuration)
  }

  /// A rate, or a ramp from one to another.
  public struct Part: Hashable, Sendable {
    public var from: Rate
    public var to: Rate
    public var length: SimDuration
    public var isPoisson: Bool

    public init(_ from: Rate, to: Rate? = nil, for length: SimDuration, isPoisson: Bool) {
      (self.from, self.to, self.length, self.isPoisson) = (from, to ?? from, length, isPoisson)
    }

    /// How many triggers it has, on average.
    public var count: Double { Double(from.perHour + to.perHour) * Double(length.microseconds) / 7.2e9 }
  }

  /// Of an open shape the average; of a closed one the most that its users could start.
  public var count: Int
  /// Zero where there is a shape.
  public var every: SimDuration
  /// Fields that have one value for all triggers, such as the customer of many orders; of every other field each
  /// trigger has a value of its own. In the order of the file.
  public var same: [NameID]
  public private(set) var shape: Shape?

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
    // Sessions know their branches by the load, so one that whole microseconds can express has only that form.
    if let rate = evenRate, rate.perHour > 0, 3_600_000_000 % rate.perHour == 0 {
      (self.shape, every) = (nil, rate.time(for: 1))
    }
  }

  /// Empty for a closed load, and for one without a shape.
  public var parts: [Part] { if case .open(let parts) = shape { parts } else { [] } }

  public var isClosed: Bool { shape != nil && parts.isEmpty }

  /// True where all triggers are equally far apart.
  public var isEven: Bool { shape == nil || evenRate != nil }

  /// True for more triggers than a search of faults ever uses: such a run is measured, and judged by its measures.
  public var isMeasured: Bool { count > 2 || !isEven }

  /// No trigger starts later.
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

/// So many in a unit of time.
public struct Rate: Hashable, Comparable, Sendable {
  public var perHour: Int

  public init(perHour: Int) { self.perHour = perHour }

  public var perSecond: Double { Double(perHour) / 3_600 }

  /// As a file says it: `50/s`.
  public var written: String {
    perHour % 3_600 == 0 ? "\(perHour / 3_600)/s" : perHour % 60 == 0 ? "\(perHour / 60)/m" : "\(perHour)/h"
  }

  /// Precondition: the rate is not zero.
  public func time(for count: Int) -> SimDuration { .microseconds(Int64(count) * 3_600_000_000 / Int64(perHour)) }

  public static func < (left: Rate, right: Rate) -> Bool { left.perHour < right.perHour }
}
