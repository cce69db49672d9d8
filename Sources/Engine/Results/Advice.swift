public import Primitives
public import ProgressGraph

/// Remedies for the anomalies of a run, found by repeating that run on changed designs.
public struct Advice: Equatable, Codable, Sendable {
  /// The anomalies of one code about one subject. It uses names, so that it can be compared between designs.
  public struct Symptom: Hashable, Codable, Sendable {
    public var code: AnomalyCode
    public var subject: String

    public init(_ code: AnomalyCode, _ subject: String) { (self.code, self.subject) = (code, subject) }
  }

  /// The reason why a symptom remains, if it is known for certain.
  public enum Obstacle: Equatable, Codable, Sendable {
    /// The step fails on every attempt.
    case poison(StepName)
    /// The step succeeded, a later one failed permanently, and nothing undoes it.
    case noUndo(StepName)
    /// A non-durable caller gave up in an outage of this length, which is too long to bridge with retries.
    case longOutage(SimDuration)
    /// The step budget ran out before every remedy was tried.
    case budget
    /// Faults and seed alone do not reproduce the run: it needs a particular interleaving, or manual choices.
    case unrepeatable
  }

  /// One edit of the file, in words.
  public struct Remedy: Equatable, Codable, Sendable {
    /// The remedy's purpose as an imperative, such as "make repeats harmless".
    public var purpose: String
    /// The keys with their values and locations.
    public var edit: String

    public init(purpose: String, edit: String) { (self.purpose, self.edit) = (purpose, edit) }
  }

  /// The remedies, to be applied together; empty if nothing helped.
  public var remedies: [Remedy]
  /// The targeted symptoms that the run still shows with the remedies applied.
  public var remaining: [Symptom]
  public var obstacle: Obstacle?

  public init(_ remedies: [Remedy] = [], remaining: [Symptom] = [], obstacle: Obstacle? = nil) {
    (self.remedies, self.remaining, self.obstacle) = (remedies, remaining, obstacle)
  }
}

/// A step, by the names that locate it in the file.
public struct StepName: Hashable, Codable, Sendable {
  /// `pay`, or `pay.refund` for one of several handlers.
  public let handler: String
  public let label: String

  public init(_ id: StepID, in graph: Graph) {
    let handler = graph[graph[id].handler]
    (self.handler, label) = (graph[handler.node].name + (handler.name.map { ".\($0)" } ?? ""), graph[id].label)
  }
}
