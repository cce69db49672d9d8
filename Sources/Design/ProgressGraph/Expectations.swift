public import Primitives

/// The anomaly codes of docs/glossary.md#anomaly-codes, in the order in which they are printed.
public enum AnomalyCode: String, CaseIterable, Comparable, Sendable {
  case diverge = "DIVERGE"
  case dup = "DUP"
  case lost = "LOST"
  case ooo = "OOO"
  case orphan = "ORPHAN"
  case overload = "OVERLOAD"
  case parked = "PARKED"
  case partial = "PARTIAL"
  case saga = "SAGA"
  case stale = "STALE"
  case state = "STATE"
  case stuck = "STUCK"

  public static func < (left: AnomalyCode, right: AnomalyCode) -> Bool { left.rawValue < right.rawValue }
}

/// What must hold (docs/graph-file.md#expectations). Defaults that follow from the graph are already filled in.
public struct Expectations: Equatable, Sendable {
  /// Effects that happen exactly once per trigger.
  public var once: [NameID] = []
  /// The effects that belong to the value of a field, whichever expectation names them.
  public var values: [EffectValue] = []
  /// Effects that happen at most once: listed, off the main path, or a compensation.
  public var atMostOnce: [NameID] = []
  /// Those of them that the file lists. A request is done without them.
  public var optional: [NameID] = []
  /// Groups whose members agree at the end. Declared ones only; the default, the effects of one handler, is judged
  /// per work unit as PARTIAL.
  public var allOrNone: [[NameID]] = []
  public var compensatedBy: [Compensation] = []
  /// Effects that must happen.
  public var eventually: [NameID] = []
  public var ordered: [Ordering] = []
  /// Pairs of names, or of branches, that never both happen.
  public var exclusive: [[NameID]] = []
  public var ends: [Ending] = []
  public var implies: [Implication] = []
  public var answers: [Answers] = []
  public var drains: [Drains] = []
  public var ridesOut: [RidesOut] = []
  public var never: [AnomalyCode] = []
  /// The effects under `never`.
  public var forbidden: [NameID] = []
  public var tolerate: [Tolerance] = []
  public var replaced = ReplacedDefaults()
  /// True when the file has an `expect` key.
  public var isDeclared = false
  /// True where `once` has the effects of the main path, and the file does not list it.
  public var impliesOnce = false
  /// True where `eventually` follows from `must_complete`, and the file does not list it.
  public var impliesEventually = false
  /// True where `exclusive` has the branches of each `choose`, and the file does not list it.
  public var impliesExclusive = false
  /// False after `all_or_none: []`: the effects of a handler need not agree.
  public var impliesGroups = true

  /// True where something is expected that only a run under load can break.
  public var concernsLoad: Bool { !answers.isEmpty || !drains.isEmpty }

  /// True if a tolerance depends on the faults of a run.
  public var toleratesByFault: Bool { tolerate.contains { !$0.under.isEmpty } }

  /// How callers are to be served: the triggers of a client, or each attempt to call another node.
  public struct Answers: Hashable, Sendable {
    public var node: NodeID
    /// A share of one.
    public var share = 0.99
    public var within = SimDuration.forever
    /// How long the system may take to recover, after the last fault and the last change of the load.
    public var recovers = SimDuration.seconds(30)

    public init(of node: NodeID) { self.node = node }

    public func isMet(by inTime: Int, of all: Int) -> Bool { Double(inTime) + 1e-6 >= share * Double(all) }
  }

  /// How long a channel may go without a moment at which nothing waits.
  public struct Drains: Hashable, Sendable {
    public var channel: ChannelID
    public var within: SimDuration

    public init(_ channel: ChannelID, within: SimDuration) { (self.channel, self.within) = (channel, within) }
  }

  /// The defaults that the file's lists have replaced. A run that breaks only these gets a warning.
  public struct ReplacedDefaults: Equatable, Sendable {
    public var once: [NameID] = []
    public var atMostOnce: [NameID] = []
    public var eventually: [NameID] = []
    /// The branches that exclude the others of their step.
    public var exclusive: [Branch] = []
  }

  public struct Compensation: Equatable, Sendable {
    public var effect: NameID
    public var undoneBy: NameID
    public init(effect: NameID, undoneBy: NameID) {
      self.effect = effect
      self.undoneBy = undoneBy
    }
  }

  /// What is done for one value of a field keeps the order of its triggers: at the consumers of a channel, or at a
  /// node.
  public struct Ordering: Hashable, Sendable {
    public var place: Edge.End
    public var field: NameID

    public init(place: Edge.End, field: NameID) {
      self.place = place
      self.field = field
    }
  }

  public struct Tolerance: Hashable, Sendable {
    /// Nil for all.
    public var anomaly: AnomalyCode?
    /// The effect, node or channel; nil for all.
    public var subject: NameID?
    /// Empty for every run.
    public var under: [FaultCondition]
    public var because: String
    public init(anomaly: AnomalyCode?, subject: NameID?, under: [FaultCondition] = [], because: String) {
      self.anomaly = anomaly
      self.subject = subject
      self.under = under
      self.because = because
    }

    public func covers(_ code: AnomalyCode) -> Bool { anomaly ?? code == code }

    public func applies(under conditions: [FaultCondition]) -> Bool {
      under.isEmpty || under.contains(where: conditions.contains)
    }
  }
}

extension Graph {
  /// The branches of a `choose`, a call or a wait, as `exclusive` names them. The last one of a wait is its `else`.
  public func exclusiveBranches(of step: StepID) -> [Block] {
    guard self[step].verb.isDecision || !self[step].verb.arms.isEmpty else { return [] }
    let isWaitWithArms = !self[step].verb.arms.isEmpty && self[step].verb.callee == nil
    return inlineBlocks(of: step).filter { $0.kind == .alternative || isWaitWithArms }
  }

  /// The entries of `compensated_by` that follow from `cancels`, in the order of the steps.
  public var cancellations: [Expectations.Compensation] {
    steps.compactMap { step in
      guard let effect = step.cancels, let undoing = step.verb.ownEffect else { return nil }
      return Expectations.Compensation(effect: effect, undoneBy: undoing)
    }
  }
}
