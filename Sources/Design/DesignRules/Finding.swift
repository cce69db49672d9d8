public import Primitives
import ProgressGraph

/// One place where a design makes a rule's mistake.
public struct Finding: Equatable, Sendable {
  /// The node or channel that the finding is about: what a waiver names under `on`.
  public var subject: String
  /// Other names that a waiver may use, and whose anomalies show the finding: effects, a caller.
  public var names: [String]
  public var message: String
  public var place: Place
  /// Other places that belong to the same mistake, in the order in which they are to be read.
  public var related: [Related]
  /// Nil where the rule's own grade holds.
  public var grade: Grade?
  /// Nil where the rule's own remedy helps.
  public var fix: String?

  public struct Related: Equatable, Sendable {
    public var place: Place
    public var message: String

    public init(_ place: Place, _ message: String) {
      self.place = place
      self.message = message
    }
  }

  public init(
    _ subject: String, _ message: String, at place: Place, names: [String] = [], related: [Related] = [],
    grade: Grade? = nil, fix: String? = nil
  ) {
    self.subject = subject
    self.names = names
    self.message = message
    self.place = place
    self.related = related
    self.grade = grade
    self.fix = fix
  }
}

/// A part of a graph as a rule points at it. Rules know no text: whoever has the file finds line and column.
public enum Place: Hashable, Sendable {
  /// The node's name, or the value of one of its keys.
  case node(NodeID, key: String? = nil)
  /// The channel's name, or the value of one of its keys.
  case channel(ChannelID, key: String? = nil)
  /// The key that introduces the handler: its name, or `do`.
  case handler(HandlerID)
  /// The step with its object, or the value of one of its keys.
  case step(StepID, key: String? = nil)
  /// A value by its path from the top of the file, such as `["logs", "quick", "acks"]`.
  case path([String])
}
