/// Where unfinished work ended. Runs with the same anomaly and different endings need different edits.
public struct Ending: Hashable, Codable, Sendable {
  /// Nil if no node had the work, or it is not known which.
  public let node: String?
  /// False if its caller got an error or no answer.
  public let isAccepted: Bool

  package init(node: String?, isAccepted: Bool) {
    self.node = node
    self.isAccepted = isAccepted
  }
}

/// The moment right after a node has made a lasting change.
public struct CrashWindow: Hashable, Codable, Sendable {
  public let node: String
  /// An effect, a channel, a callee, a row or `ROW=STATE`. Unlike a step's label, it survives added steps.
  public let change: String

  public init(node: String, change: String) {
    self.node = node
    self.change = change
  }
}

/// One way in which a failure arises (docs/commands.md#baselines).
///
/// Baselines store it, so it has no line, instant or count of messages: harmless edits change those.
public struct FailureWay: Hashable, Codable, Sendable {
  /// The mildest come first.
  public enum Kind: String, CaseIterable, Codable, Sendable {
    /// Every run of its load without faults, or only some branches.
    case always, noFault
    case race, crash, lostMessage, duplicate, outage, delay, poison
    /// Which fault stands for others in a race, or among symmetric parts, is an accident.
    case anyFault
  }

  public var kind: Kind
  public var cause: Cause
  /// Its `Mechanism` and `Ending`; empty if it has neither.
  public var variant: String
  /// The nodes and channels that the fault hits, sorted. Without a fault, `WayWitness.load`.
  public var places: [String]
  /// Set if this way stands only for a short crash there. A baseline lists the windows that do not fail.
  public var window: CrashWindow?

  package init(_ kind: Kind, cause: Cause, variant: String, places: [String]) {
    self.kind = kind
    self.cause = cause
    self.variant = variant
    self.places = places
  }

  public var needsFault: Bool { cause > .race }
}

/// The mildest run of one load in which a failure arises in one way.
public struct WayWitness: Equatable, Codable, Sendable {
  public var way: FailureWay
  /// Its entry points, `same FIELD` for each field that its requests share, and `branch NODE/NAME` for each branch
  /// that fails without a fault, unless all do.
  public var load: [String]
  public let run: RunSpecification
  public let steps: Int
  /// For a crash, all windows of its node, whether or not they fail.
  public var windowsOfNode: [CrashWindow] = []

  package init(_ way: FailureWay, load: [String], run: RunSpecification, steps: Int) {
    self.way = way
    self.load = load
    self.run = run
    self.steps = steps
  }
}

/// How a known failure has become worse.
public struct Worsening: Equatable, Codable, Sendable {
  /// Nil if no single fault or race led to it.
  public let was: FailureWay?
  public let now: FailureWay
  /// False if `now` is a further way, and no milder than `was`.
  public let isMilder: Bool

  package init(was: FailureWay?, now: FailureWay, isMilder: Bool) {
    self.was = was
    self.now = now
    self.isMilder = isMilder
  }
}
