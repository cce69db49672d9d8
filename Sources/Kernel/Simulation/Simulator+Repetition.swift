import ClusterModel
import MachineContract
public import Primitives

/// Support for skipping the identical rounds of an endless loop. The caller recognises the loop by its observations;
/// the simulator confirms that nothing is scheduled that could end it.
extension Simulator {
  /// A point of a run.
  public struct Mark: Sendable {
    public let instant: SimInstant
    public let steps: Int
    fileprivate let sequence: UInt64
    fileprivate let choiceCount: Int
  }

  public var mark: Mark { Mark(instant: now, steps: steps, sequence: sequence, choiceCount: choiceCount) }

  /// A fingerprint of what is due in the next round, relative to now; nil if that round may differ from the last.
  ///
  /// It may differ after a random draw, even one without a visible effect: the next could win a race against a timeout.
  /// It may also differ while a fault or its recovery is pending, and if a timer from before the round is due by
  /// `limit`. Cost: proportional to the schedule and the number of logs.
  /// - Parameter start: the beginning of the round that ends now.
  public func nextRound(after start: Mark, until limit: SimInstant) -> UInt64? {
    guard choiceCount == start.choiceCount, lastRandomTimer < start.steps, !timing.network.isRandom,
      !timing.disk.isRandom, start.instant > endOfFaults, now > start.instant, outstanding == 0,
      !injector.watchesWork, !injector.watchesMessages, holds.isEmpty, decisions.isEmpty
    else { return nil }
    var fingerprinter = Fingerprinter()
    let end = now + (now - start.instant)
    // Disarmed timers count too: they decide how far the clocks of quiet logs advance.
    for due in work.inOrder where due.turn.instant <= limit {
      if isPending(due.content), due.turn.sequence < start.sequence || due.turn.instant > end { return nil }
      fingerprinter.feed(Int((due.turn.instant - now).microseconds))
    }
    for clock in background.clocks {
      guard clock.isQuiet else { return nil }
      if let first = clock.first { fingerprinter.feed(Int((first.instant - now).microseconds)) }
    }
    return fingerprinter.value
  }

  /// When the first timer is due that the last round has set beyond `limit`. A skip omits those of its rounds.
  public func firstTimer(setAfter start: Mark, beyond limit: SimInstant) -> SimInstant? {
    work.inOrder.first { $0.turn.instant > limit && $0.turn.sequence >= start.sequence }?.turn.instant
  }

  /// Moves time and the step count on as if the last round had been repeated. The machines' counters stay behind.
  ///
  /// Precondition: `nextRound` is not nil, and the rounds end before `limit`.
  public mutating func skip(rounds: Int, after start: Mark, until limit: SimInstant) {
    let distance = (now - start.instant) * Int64(rounds)
    work.move { $0.turn.instant <= limit ? $0.turn.instant + distance : $0.turn.instant }
    background.move { $0.turn.instant + distance }
    steps += (steps - start.steps) * rounds
    now = now + distance
  }

  /// False for a timer that was disarmed, which stays in the schedule until it is due.
  private func isPending(_ content: Content) -> Bool {
    guard case .fire(let id) = content else { return true }
    return cluster.isArmed(id)
  }
}

extension DurationRange {
  var isRandom: Bool {
    switch self {
    case .exactly: false
    case .uniform(let low, let high): low < high
    case .exponential: true
    }
  }
}
