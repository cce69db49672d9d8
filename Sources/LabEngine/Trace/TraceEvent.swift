public import Primitives
public import ProgressGraph

/// One line of a run's trace: who did what, when, and because of which earlier line.
public struct TraceEvent: Equatable, Codable, Sendable {
  /// What a line is about; decides its mark and colour, never its meaning.
  public enum Kind: String, Codable, Sendable, CaseIterable {
    /// Something was broken on purpose.
    case fault
    /// What was broken works again.
    case recovery
    /// Something happened that counts: a write, an external effect.
    case effect
    /// An effect that is doubled, or work that ended wrong.
    case anomaly
    /// An attempt or a call failed, or timed out.
    case failure
    /// A message, a call, an answer, a record put on a channel or delivered from it.
    case message
    /// A timer fired, a lease ended, a retry is due.
    case timer
    /// The replicas of a log: elections, commits.
    case log
    /// Anything else worth a line.
    case note
  }
  /// Who acted. The name alone does not tell: a node may be called `network`, or like its queue.
  public struct Lane: Hashable, Sendable {
    public let actor: String
    public let place: Edge.End?

    static let network = Lane(actor: "network", place: nil)
  }

  /// The action of the run, counted from 1, in which it happened. Never decreases along a trace.
  public var step: Int
  public var time: SimInstant
  /// `pay`, `orders`, `orders/log/2`, `network`.
  public var actor: String
  /// The node or channel of the file that the actor is or belongs to; nil for the network and the engine.
  public var place: Edge.End?
  /// What happened, without the actor: `calls stock`. No line breaks.
  public var text: String
  public var kind: Kind
  /// The position in the trace of the line that caused this one; always an earlier one.
  public var cause: Int?
  /// The step of the graph that it is about; nil where it is about none.
  public var site: StepID?
  /// The place in the file of that step, or else of who acted. The stories of failures have it, for formats that point
  /// there.
  public var span: SourceSpan?

  public init(
    step: Int, time: SimInstant, actor: String, place: Edge.End? = nil, text: String, kind: Kind, cause: Int? = nil
  ) {
    self.step = step
    self.time = time
    self.actor = actor
    self.place = place
    self.text = text
    self.kind = kind
    self.cause = cause
  }

  init(step: Int, time: SimInstant, in lane: Lane, text: String, kind: Kind, cause: Int? = nil) {
    self.init(step: step, time: time, actor: lane.actor, place: lane.place, text: text, kind: kind, cause: cause)
  }

  public var lane: Lane { Lane(actor: actor, place: place) }
}
