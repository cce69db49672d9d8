import MachineContract
import Primitives
package import ProgressGraph
import Properties
package import Results

/// Measures the latency and outcome of a client's triggers, or of the calls to a node, grouped by start time.
package struct AnswerMeter: Sendable {
  package struct Tally: Sendable {
    package var outcomes = LoadReport.Outcomes()
    var latency = Histogram()

    var report: LoadReport.Service { LoadReport.Service(outcomes: outcomes, latency: latency.summary) }

    fileprivate mutating func end(after time: SimDuration, _ failure: FailureReason?, within limit: SimDuration) {
      outcomes.end(failure, isLate: time > limit)
      if failure == nil { latency.add(time) }
    }
  }

  package let target: Expectations.Answers
  private(set) var periods: [Tally] = []
  package private(set) var judged = LoadReport.Outcomes()
  /// Counts of the requests that ended before the first fault and before the first change of the load.
  private(set) var undisturbed = LoadReport.Outcomes()
  private(set) var started: Series
  private(set) var inTime: Series

  init(_ target: Expectations.Answers, under load: Load) {
    self.target = target
    (started, inTime) = (Series(for: load), Series(for: load))
  }

  /// The sum of all periods.
  package var whole: Tally {
    periods.reduce(into: Tally()) { whole, period in
      whole.outcomes.add(period.outcomes)
      whole.latency.add(period.latency)
    }
  }

  @inline(__always)
  mutating func start(at now: SimInstant, in phases: LoadPhases) {
    let period = phases.period(of: now)
    while periods.count <= period { periods.append(Tally()) }
    periods[period].outcomes.started += 1
    if phases.judges(now, after: target.recovers) { judged.started += 1 }
    started.add(at: now)
  }

  mutating func end(_ failure: FailureReason?, startedAt start: SimInstant, at now: SimInstant, in phases: LoadPhases) {
    // A deliberate error from a `fail` step is still a response, so it does not count as a failure here.
    let (failure, isLate) = (failure?.isTerminal == true ? nil : failure, now - start > target.within)
    periods[phases.period(of: start)].end(after: now - start, failure, within: target.within)
    if phases.judges(start, after: target.recovers) { judged.end(failure, isLate: isLate) }
    if phases.period(of: now) == 0 { undisturbed.end(failure, isLate: isLate) }
    if failure == nil, !isLate { inTime.add(at: start) }
  }

  /// Clears the counts that are checked against the target, because only requests after the last fault count.
  mutating func judgeAnew() { judged = LoadReport.Outcomes() }

  /// The time of recovery: from then on, enough requests were answered in time, both at once and overall.
  func servedFrom(notBefore earliest: SimInstant, until end: SimInstant) -> SimInstant? {
    func isServed(_ span: Range<SimInstant>) -> Bool {
      started.sum(in: span) > 0 && inTime.sum(in: span) + 1e-6 >= target.share * started.sum(in: span)
    }
    let slot = SimDuration.microseconds(started.slotLength)
    // Ignore the last five time buckets, because meeting the target in so few may be chance. Stop at the last request:
    // the run can go on for days after it, and its buckets are milliseconds long.
    return sequence(first: earliest) { $0 + slot }.prefix { $0 + slot * 5 < end && started.sum(in: $0..<end) > 0 }
      .first { isServed($0..<$0 + slot) && isServed($0..<end) }
  }
}

extension LoadReport.Outcomes {
  fileprivate mutating func add(_ other: Self) {
    (started, inTime, late) = (started + other.started, inTime + other.inTime, late + other.late)
    (refused, timedOut, failed) = (refused + other.refused, timedOut + other.timedOut, failed + other.failed)
  }

  fileprivate mutating func end(_ failure: FailureReason?, isLate: Bool) {
    switch failure {
    case nil, .terminal, .cancelled, .replaced: if isLate { late += 1 } else { inTime += 1 }
    case .refused, .busy: refused += 1
    case .timedOut: timedOut += 1
    case .failed, .poisoned, .killed, .mismatched, .conflict: failed += 1
    }
  }
}
