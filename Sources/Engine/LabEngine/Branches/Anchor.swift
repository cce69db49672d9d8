public import Primitives

/// A moment of a run, told by what happened: so long after the nth time of a landmark.
///
/// A step number or an instant is another moment as soon as a later engine or a changed design sends one message more.
public struct Anchor: Equatable, Sendable {
  /// In the names of the design: `pay after pay/charge for 1` (`Landmark`); nil for the start of the run.
  public var landmark: String?
  /// From 1.
  public var nth: Int
  public var delay: SimDuration
  /// How many more actions were done once the delay was over. They only refine: no other landmark is ever passed.
  public var actions: Int
  /// Decides where the landmark does not happen any more.
  public var instant: SimInstant

  public init(landmark: String?, nth: Int, delay: SimDuration, actions: Int, instant: SimInstant) {
    (self.landmark, self.nth, self.delay, self.actions, self.instant) = (landmark, nth, delay, actions, instant)
  }
}
