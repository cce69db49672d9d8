import MachineContract
package import Primitives

/// When the rows of a run reached an `older` or their `expires`, and so which delays of a request can differ.
package struct RowTimeline: Sendable {
  /// Each aging, and the last write before it. `position` is how many events the run had by then.
  private var changes: [(time: SimInstant, position: Int)] = []
  private var lastWrite: SimInstant?
  /// A row that a timer renews ages again and again, which shows nothing new.
  private var agings: [RowUpdate] = []

  /// People read the delays in reports, and a file has no unit below a millisecond.
  private static let units: [SimDuration] = [.hours(24), .hours(1), .seconds(60), .seconds(1), .milliseconds(1)]

  /// How many events the run had when a row first aged.
  package var firstAging: Int? { changes.first?.position }

  mutating func note(_ update: RowUpdate, at position: Int, time: SimInstant) {
    guard update.isExpiry || update.age > .zero else {
      // Before any aging, reversals already put a request on either side of a write.
      if !changes.isEmpty { lastWrite = time }
      return
    }
    guard !agings.contains(update) else { return }
    agings.append(update)
    if let write = lastWrite.take() { changes.append((write, position)) }
    changes.append((time, position))
  }

  /// One delay between each two that bring an access of the request up to a change.
  ///
  /// - Parameter position: the last event of the run that counts.
  package func delays(at place: LateRequests.Place, through position: Int) -> [SimDuration] {
    let times = changes.prefix { $0.position <= position }.map(\.time)
    let limits = times.flatMap { time in place.accesses.map { time - $0 } }.filter { $0 > .zero }.sorted()
    return zip(limits, limits.dropFirst()).compactMap(Self.roundDelay)
  }

  /// The roundest delay in the middle half of a range. Nil for a range that is only the latency between two steps.
  private static func roundDelay(from low: SimDuration, to high: SimDuration) -> SimDuration? {
    let width = (high - low).microseconds
    guard width >= min(SimDuration.seconds(1).microseconds, high.microseconds / 100) else { return nil }
    let middle = low.microseconds + width / 2
    let rounded = units.map { $0 * ((middle + $0.microseconds / 2) / $0.microseconds) }
    return rounded.first { abs($0.microseconds - middle) <= width / 4 }
  }
}
