package import Primitives
import Results

/// A histogram of durations with 32 buckets per doubling, so that percentiles are accurate to 3%.
package struct Histogram: Sendable {
  private var counts: [Int32] = []
  package private(set) var count = 0
  package private(set) var sum = SimDuration.zero
  private(set) var longest = SimDuration.zero

  package init() {}

  @inline(__always)
  package mutating func add(_ duration: SimDuration) {
    let shift = max(0, 58 - duration.microseconds.leadingZeroBitCount)
    let bucket = 32 * shift + Int(duration.microseconds >> shift)
    if bucket >= counts.count { extend(to: bucket + 1) }
    counts[bucket] += 1
    (count, sum, longest) = (count + 1, sum + duration, max(longest, duration))
  }

  mutating func add(_ other: Histogram) {
    extend(to: other.counts.count)
    for bucket in other.counts.indices { counts[bucket] += other.counts[bucket] }
    (count, sum, longest) = (count + other.count, sum + other.sum, max(longest, other.longest))
  }

  @inline(never)
  private mutating func extend(to buckets: Int) { counts += repeatElement(0, count: max(0, buckets - counts.count)) }

  /// The upper bound of the bucket that contains the percentile.
  package func percentile(_ percent: Int) -> SimDuration {
    var left = (count * percent + 99) / 100
    for (bucket, count) in counts.enumerated() {
      left -= Int(count)
      guard left <= 0 else { continue }
      let shift = max(0, bucket / 32 - 1)
      return min(longest, .microseconds(Int64(bucket - 32 * shift + 1) << shift &- 1))
    }
    return longest
  }

  /// The mean, percentiles and maximum; nil for an empty histogram.
  var summary: LoadReport.Times? {
    guard count > 0 else { return nil }
    return LoadReport.Times(
      mean: .microseconds(sum.microseconds / Int64(count)), p50: percentile(50), p90: percentile(90),
      p99: percentile(99), longest: longest)
  }
}
