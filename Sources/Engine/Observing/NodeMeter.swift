package import LabEngine
import Primitives

/// What was measured of one node.
package struct NodeMeter {
  /// True if it has spans of its own, and if it has those or is called.
  package var hasSpans = false
  package var isSeen = false
  package var hasQueries = false
  var hasCommits = false
  var hasRequests = false
  /// Of a consumer: it does steps below a delivery, and in traces of their own.
  var hasWorkInDeliveries = false
  var hasStrayWork = false
  /// An instance in which its timer did work, and whether there is another.
  var timerInstance: UInt32?
  package var hasSeveralTimers = false
  /// True if its deliveries have an offset and the field of an `ordered` expectation.
  package var hasOrder = false

  package var attemptCount = 0
  /// The attempts that failed although none of their calls and sends did.
  package var failureCount = 0
  /// The time of successful attempts, without that of their calls and sends.
  package private(set) var latencies = Histogram()
  private var sumOfSquares = 0.0
  /// Lower bounds.
  package var instances = 0
  package var concurrency = 0

  /// True if its library does not pass the context of a message on to the work.
  var losesContext: Bool { hasStrayWork && !hasWorkInDeliveries }

  mutating func add(latency: SimDuration) {
    latencies.add(latency)
    sumOfSquares += Double(latency.microseconds) * Double(latency.microseconds)
  }

  /// The mean and the standard deviation of the latency, in microseconds.
  package var latency: (mean: Double, deviation: Double) {
    let count = Double(max(1, latencies.count))
    let mean = Double(latencies.sum.microseconds) / count
    return (mean, max(0, sumOfSquares / count - mean * mean).squareRoot())
  }
}
