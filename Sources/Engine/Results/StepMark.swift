/// What has become of a step of one piece of work. The map, the Progress pane and `run` all show this.
public enum StepMark: String, CaseIterable, Codable, Sendable {
  /// Done, and in a journal or before a checkpoint, so that the work skips it after a crash.
  case saved
  case done
  /// A write or a message whose transaction or checkpoint is still to come.
  case uncommitted = "in memory only"
  case current = "running"
  case waiting, failed
  /// Compensated, or rolled back with its transaction.
  case undone
  case notReached = "not reached"

  public var isDone: Bool { self == .done || self == .saved }
}
