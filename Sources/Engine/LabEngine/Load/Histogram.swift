import Primitives
import Results

/// Durations in buckets of which 32 make a doubling, so that a percentile is right to 3%.
struct Histogram: Sendable {
  private var counts: [Int32] = []
  private(set) var count = 0
  private(set) var sum = SimDuration.zero
  private(set) var longest = SimDuration.zero

  mutating func add(_ duration: SimDuration) {
    let shift = max(0, 58 - duration.microseconds.leadingZeroBitCount)
    let bucket = 32 * shift + Int(duration.microseconds >> shift)
    if bucket >= counts.count { counts += repeatElement(0, count: bucket + 1 - counts.count) }
    counts[bucket] += 1
    (count, sum, longest) = (count + 1, sum + duration, max(longest, duration))
  }

  /// The upper end of the bucket in which it lies.
  func percentile(_ percent: Int) -> SimDuration {
    var left = (count * percent + 99) / 100
    for (bucket, count) in counts.enumerated() {
      left -= Int(count)
      guard left <= 0 else { continue }
      let shift = max(0, bucket / 32 - 1)
      return min(longest, .microseconds(Int64(bucket - 32 * shift + 1) << shift &- 1))
    }
    return longest
  }

  /// Nil where it is empty.
  var summary: LoadReport.Times? {
    guard count > 0 else { return nil }
    return LoadReport.Times(
      mean: .microseconds(sum.microseconds / Int64(count)), p50: percentile(50), p90: percentile(90),
      p99: percentile(99), longest: longest)
  }
}
