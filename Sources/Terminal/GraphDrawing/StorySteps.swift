public import Primitives

/// The steps and rows of a design that one story is about.
public struct StorySteps: Equatable, Sendable {
  /// By line of the story: the step at which it happens; nil for a line such as a crash or a redelivery.
  public var lines: [StepID?] = []
  /// The last step that a node has reached before each of its lines without a step.
  public var before: [StepID] = []
  /// Those that the story's requests reach, in the order of the run.
  public var taken: [StepID] = []
  /// The declared rows that those use, as positions in `Graph.rows`. The rows of the lines come first.
  public var rows: [Int] = []
  /// By declared row: the value of its field for the request that the story ends with, if that is known.
  public var rowKeys: [String?] = []

  public init() {}
}
