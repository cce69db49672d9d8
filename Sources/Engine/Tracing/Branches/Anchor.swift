import LabEngine
public import Primitives

/// A position in a run, given as a delay after the nth occurrence of a named event (`Landmark`).
///
/// Step numbers and times would shift as soon as a newer Headway or an edited design sends one more message.
public struct Anchor: Equatable, Sendable {
  /// The event from which the position is measured, such as `pay after pay/charge for 1`; nil for the run's start.
  public var landmark: String?
  /// Which occurrence of the reference event (`landmark`) is meant, counted from 1.
  public var nth: Int
  public var delay: SimDuration
  /// How many simulator actions to advance after `delay` has passed, stopping before the next named event.
  public var actions: Int
  /// The simulated time to fall back on if the reference event (`landmark`) no longer occurs in the run.
  public var instant: SimInstant

  public init(landmark: String?, nth: Int, delay: SimDuration, actions: Int, instant: SimInstant) {
    (self.landmark, self.nth, self.delay, self.actions, self.instant) = (landmark, nth, delay, actions, instant)
  }
}
