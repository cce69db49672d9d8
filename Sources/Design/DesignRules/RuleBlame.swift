/// The mistake that a failing run is blamed on if a rule's finding is right, so that both share an entry of the report
/// (Sources/Engine/Checking/README.md#blames).
public enum RuleBlame: Sendable {
  /// A setting, wherever the design has it.
  case earlyAck, noDeadLetters, weakLog, replay
  /// The timer of the node that the finding is about.
  case timer
  /// A race for the row of the step that it marks.
  case race
  /// The repeat of that step.
  case repetition
  /// The first lasting step after that one, which does not happen.
  case gap
}
