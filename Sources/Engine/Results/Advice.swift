public import Primitives
public import ProgressGraph

/// Remedies for the anomalies of a run, found by repeating that run on changed designs.
public struct Advice: Equatable, Codable, Sendable {
  /// The reason why the suggested edits could not remove an anomaly, if that is known for certain.
  public enum Obstacle: Equatable, Codable, Sendable {
    /// No edit helps, because this step fails on every attempt.
    case poison(StepName)
    /// This step succeeded, a later step failed permanently, and this step has no `undo`.
    case noUndo(StepName)
    /// A row stays in this state, and no scan selects it.
    case noSweep(row: String, state: String)
    /// A non-durable caller gave up in an outage of this length, which is too long to bridge with retries.
    case longOutage(SimDuration)
    /// The edits that end it add this failure.
    case harm(FailureID)
    /// The edits that end it get an error of the rule with this code.
    case finding(String)
    /// The edits that end it change the work that is done without a fault.
    case behavior(BehaviorChange)
    /// The search for edits used up its budget of simulator steps before it had tried every remedy.
    case budget
    /// The run cannot be repeated from its faults and seed alone: it needs a particular event order or manual choices.
    case unrepeatable
  }

  /// One suggested edit of the graph file, described for the user.
  public struct Remedy: Equatable, Codable, Sendable {
    /// The remedy's purpose as an imperative, such as "make repeats harmless".
    public var purpose: String
    /// The edit as text: which keys to set to which values, on which node, channel or step.
    public var edit: String

    /// What it is for: an effect, a node, a channel or a call.
    public var subject: String

    /// The YAML anchors through which it changes other parts too.
    public var sharedAnchors: [String] = []

    /// What the team has to run besides, as noun phrases.
    public var newParts: [String] = []

    /// What it makes worse, as a clause.
    public var drawback: String?

    /// What it claims about something that no run can test, such as a provider.
    public var assumption: String?

    /// What the user has to answer with yes before making it; nil if it is safe.
    public var question: String?

    /// The name of the pattern that it belongs to, such as "outbox".
    public var pattern: String?

    /// What it means in the real system: for each edited key, the real setting or the code to write.
    public var inPractice: [String] = []

    public init(purpose: String, edit: String, subject: String) {
      (self.purpose, self.edit, self.subject) = (purpose, edit, subject)
    }
  }

  /// The suggested edits, to be applied together; empty if no edit helped.
  public var remedies: [Remedy]
  /// The anomalies that were to be removed, but that the run still shows with the suggested edits applied.
  public var remaining: [FailureID]
  public var obstacle: Obstacle?

  /// The codes of the findings that this run proves, and that their rules still report after the edits.
  public var remainingFindings: [String] = []
  /// The other failures of its entry that some fault still causes after the edits.
  public var remainingConsequences: [FailureID] = []
  /// False if the edits were tried only under the faults of this run.
  public var coversEveryFault = false
  /// What the edits change besides. None of these rules them out.
  public var behaviorChanges: [BehaviorChange] = []
  /// How many more requests of the run get an error with the edits.
  public var refusals = 0
  /// False if the edits are not the usual remedy for the run's blame.
  public var isUsual = true
  /// The other violations whose runs were repeated with these edits, and no longer show them. As positions in
  /// `SearchReport.violations`.
  public var alsoEnds: [Int] = []

  public init(_ remedies: [Remedy] = [], remaining: [FailureID] = [], obstacle: Obstacle? = nil) {
    (self.remedies, self.remaining, self.obstacle) = (remedies, remaining, obstacle)
  }
}

/// A step, by the names that locate it in the file.
public struct StepName: Hashable, Codable, Sendable {
  /// The step's handler: the node name (`pay`), or `pay.refund` for one of a node's several handlers.
  public let handler: String
  public let label: String

  public init(_ id: StepID, in graph: Graph) {
    (handler, label) = (graph.title(of: graph[id].handler), graph[id].label)
  }
}
