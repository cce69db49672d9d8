public import Primitives

/// A moment of a run, given as a delay after the nth occurrence of a named event (`Landmark`).
///
/// A step number or an instant would shift as soon as a later engine or an edited design sends one more message.
public struct Anchor: Equatable, Sendable {
  /// The reference event in the design's names, such as `pay after pay/charge for 1`; nil for the start of the run.
  public var landmark: String?
  /// The occurrence of the reference event, from 1.
  public var nth: Int
  public var delay: SimDuration
  /// The number of further actions after the delay. They refine the moment, but never pass another reference event.
  public var actions: Int
  /// The absolute time to use if the reference event no longer occurs.
  public var instant: SimInstant

  public init(landmark: String?, nth: Int, delay: SimDuration, actions: Int, instant: SimInstant) {
    (self.landmark, self.nth, self.delay, self.actions, self.instant) = (landmark, nth, delay, actions, instant)
  }
}
