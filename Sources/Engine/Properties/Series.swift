package import Primitives
package import ProgressGraph

/// A time series of sums in a bounded number of time buckets. Adjacent buckets merge when the run outgrows them.
package struct Series: Equatable, Codable, Sendable {
  /// The number of time buckets into which the load's duration is divided at first.
  static let slots = 120

  /// The width of a bucket, in microseconds.
  package private(set) var slotLength: Int64
  private(set) var sums: [Int64] = []
  /// The time, in microseconds, after which values are ignored, so that long retries do not coarsen the buckets.
  private let limit: Int64

  package init(for load: Load) {
    let length = load.duration ?? .zero
    slotLength = max(1_000, (length.microseconds - 1) / Int64(Self.slots) + 1)
    limit = min(load.duration.map { $0 * 4 } ?? .forever, .hours(100 * 365 * 24)).microseconds
  }

  @inline(__always)
  package mutating func add(at instant: SimInstant) {
    if instant.microseconds < limit, case let slot = slot(of: instant.microseconds) { sums[slot] += 1 }
  }

  /// Adds a value that stays constant over an interval, weighted by time.
  @inline(__always)
  package mutating func add(_ level: Int, from start: SimInstant, to end: SimInstant) {
    var (time, end) = (start.microseconds, min(limit, end.microseconds))
    while time < end, level > 0 {
      let slot = slot(of: time)
      let next = min(end, Int64(slot + 1) * slotLength)
      sums[slot] = (.microseconds(sums[slot]) + SimDuration.microseconds(next - time) * Int64(level)).microseconds
      time = next
    }
  }

  /// The sum over a time span. A partly covered bucket counts proportionally.
  package func sum(in span: Range<SimInstant>) -> Double {
    let (start, end) = (span.lowerBound.microseconds, span.upperBound.microseconds)
    var (sum, slot) = (0.0, start / slotLength)
    while slot < sums.count, slot * slotLength < end {
      let overlap = min(end, (slot + 1) * slotLength) - max(start, slot * slotLength)
      sum += Double(sums[Int(slot)]) * Double(overlap) / Double(slotLength)
      slot += 1
    }
    return sum
  }

  @inline(__always)
  private mutating func slot(of time: Int64) -> Int {
    let slot = Int(time / slotLength)
    return slot < sums.count ? slot : addSlot(for: time)
  }

  @inline(never)
  private mutating func addSlot(for time: Int64) -> Int {
    while time / slotLength >= 2 * Self.slots {
      sums = stride(from: 0, to: sums.count, by: 2).map { first in
        sums[first...].prefix(2).reduce(SimDuration.zero) { $0 + .microseconds($1) }.microseconds
      }
      slotLength *= 2
    }
    let slot = Int(time / slotLength)
    if slot >= sums.count { sums += repeatElement(0, count: slot + 1 - sums.count) }
    return slot
  }
}

/// A value that is constant between changes, such as a queue length.
package struct Gauge: Sendable {
  package private(set) var level = 0
  package private(set) var most = 0
  /// The gauge's value integrated over time, up to the last change of that value.
  package private(set) var integral = SimDuration.zero
  package private(set) var series: Series
  private var since = SimInstant.start

  package init(for load: Load) { series = Series(for: load) }

  @inline(__always)
  package mutating func set(_ level: Int, at now: SimInstant) {
    if self.level != 0, now != since { integrate(until: now) }
    (self.level, most, since) = (level, max(most, level), now)
  }

  @inline(never)
  private mutating func integrate(until now: SimInstant) {
    series.add(level, from: since, to: now)
    integral = integral + (now - since) * Int64(level)
  }

  package func closed(at now: SimInstant) -> Gauge {
    var gauge = self
    gauge.set(level, at: now)
    return gauge
  }
}

extension Load {
  /// True for a load so large that the terminal UI shows charts, and navigates by time instead of by step.
  package var isCharted: Bool { count >= 100 }

  /// The load's duration; nil for a burst, which ends long before its work does.
  package var duration: SimDuration? { end >= .start + .seconds(1) ? end - .start : nil }
}
