import Primitives
import ProgressGraph
package import Results
import Simulation

/// The state with which a run skips the identical rounds of an endless redelivery.
struct LoopSkipper: Sendable {
  var loop: RedeliveryLoop
  /// The run before a skip that omitted timers beyond the horizon, in case the horizon moves past the first of them.
  fileprivate var fallback: Boxed<(run: Execution, firstOmitted: SimInstant)>?
}

extension Execution {
  /// Like `finish`, but skips identical rounds.
  ///
  /// The run ends at the same step and instant, with the same anomalies. Its `stateHash` and the counts of repeated
  /// effects differ, so this is for runs that no report describes.
  package mutating func finishSkippingLoops(pace: () -> Pace = { .goOn }) {
    skipLoops()
    finish(pace: pace)
    let mustRepeat = hasSkippedTooMuch && !isStopped
    guard let fallback = loops.take()?.wrappedValue.fallback, mustRepeat else { return }
    self = fallback.wrappedValue.run
    finish(pace: pace)
  }

  /// Skips identical rounds from here on. The caller has to check `hasSkippedTooMuch` at the end.
  package mutating func skipLoops() {
    // A meter and cohorts count every observation.
    if !load.isMeasured, cohorts == nil { loops = Boxed(wrappedValue: LoopSkipper(loop: RedeliveryLoop(deployment))) }
  }

  /// True if the horizon has moved past a timer that a skipped round would have set.
  package var hasSkippedTooMuch: Bool {
    loops?.wrappedValue.fallback.map { limit >= $0.wrappedValue.firstOmitted } ?? false
  }

  @inline(never)
  mutating func endRound() {
    let (limit, steadyEnd) = (limit, horizon.takeSteadyEnd())
    guard let start = loops?.wrappedValue.loop.endRound(in: simulator, until: limit), unstruck.isEmpty else { return }
    let bySteps = (min(stepLimit, patience.lastStep) - simulator.steps) / (simulator.steps - start.steps)
    let byTime = (min(limit, steadyEnd) - simulator.now).microseconds / (simulator.now - start.instant).microseconds
    // The last rounds are executed, so that the run ends, or its horizon moves, at the same point of a round.
    let rounds = min(bySteps, Int(byTime)) - 2
    guard rounds > 0 else { return }
    var fallback = loops.take()?.wrappedValue.fallback
    if fallback == nil, let due = simulator.firstTimer(setAfter: start, beyond: limit) {
      fallback = Boxed(wrappedValue: (self, due))
    }
    simulator.skip(rounds: rounds, after: start, until: limit)
    skippedRounds += rounds
    loops = Boxed(wrappedValue: LoopSkipper(loop: RedeliveryLoop(deployment), fallback: fallback))
  }
}
