public import Primitives

/// A named run: how much load, which faults, and what they lead to.
public struct Scenario: Equatable, Sendable {
  public var name: String
  public var summary = ""
  public var load = Load.single
  public var faults: [Fault] = []
  /// Its `choose`: the names of the branches and answers that the run takes. Other decisions are drawn.
  public var branches: [String] = []
  /// The codes that the run shows, sorted; nil where the file declares none.
  public var outcome: [AnomalyCode]?
  /// Its `result` and `effects`.
  public var claims: [Claim] = []

  /// One statement about what happens in the run.
  public enum Claim: Hashable, Sendable {
    case everyResult(RequestResult)
    /// How many requests have each result. A result that is left out has none. Never iterated.
    case results([RequestResult: Int])
    /// How often the effect is applied, for all requests together.
    case effect(NameID, count: Int)
  }

  public init(name: String) { self.name = name }
}

/// Something that goes wrong once, at a point.
public struct Fault: Hashable, Sendable {
  public var kind: FaultKind
  /// When it strikes. A message fault has none: it strikes at the `nth` message.
  public var point: FaultPoint
  /// Which occurrence of the point or message, from 1.
  public var nth: Int
  /// Of a crash, pause, outage or slowness of a node: the one instance that it takes, from 1. Nil for all.
  public var instance: Int?
  /// `jitter: unlucky`: once it has begun, redeliveries and limited retries wait for `Backoff.unluckyWait`.
  public var shortensBackoffs = false
  /// The fault as it stands in the file or on the command line, in flow style.
  public var text: String
  /// The same key by key, which can be compared between two designs; empty for a fault that nobody wrote.
  public var entries: [String: String] = [:]

  public init(kind: FaultKind, point: FaultPoint, nth: Int = 1, text: String) {
    self.kind = kind
    self.point = point
    self.nth = nth
    self.text = text
  }

  /// `entries` say nothing that `text` does not.
  public static func == (left: Fault, right: Fault) -> Bool {
    (left.kind, left.point, left.nth, left.instance, left.text) == (
      right.kind, right.point, right.nth, right.instance, right.text
    ) && left.shortensBackoffs == right.shortensBackoffs
  }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(kind)
    hasher.combine(point)
    hasher.combine(nth)
  }
}

public enum FaultKind: Hashable, Sendable {
  /// `restart` nil: never.
  case crash(FaultTarget, restart: SimDuration?, disk: DiskFate)
  case pause(FaultTarget, for: SimDuration)
  case down(NodeID, for: SimDuration)
  /// Every work unit of the node takes this much longer.
  case slow(NodeID, by: SimDuration, for: SimDuration)
  /// The first trigger to reach this step fails there on every attempt. Never heals.
  case poison(StepID)
  /// The step acts, and reports a timeout. A file writes it as a `drop`, as for the reply of a call.
  case lostResult(StepID)
  case partition(FaultTarget, FaultTarget, oneWay: Bool, for: SimDuration)
  case message(MessageFault, FaultLink)
  case skew(NodeID, by: SimDuration, for: SimDuration)
  /// A rolling restart. `changes` is the step at which the new code differs.
  case deploy(NodeID, grace: SimDuration, changes: StepID?)
  /// One piece of work is overtaken: it waits at the fault's point, or without one as it reaches the target, until
  /// others have done a step so many times. `until` nil: until further work has reached the target.
  ///
  /// With a `length`, it makes a request late instead; see `late`.
  case hold(FaultTarget, until: StepID?, times: Int, length: SimDuration? = nil)
  /// An operator fixes the consumers, and sends the channel's dead letters back to it. At the point `.at(.start)`, when
  /// nothing is parked yet, it stands for a redrive once the run is at rest.
  case redrive(ChannelID)

  /// A hold breaks nothing: it only picks one of the orders that latencies can lead to.
  public var isHold: Bool { if case .hold = self { true } else { false } }
  public var isRedrive: Bool { if case .redrive = self { true } else { false } }
  public var isPoison: Bool { if case .poison = self { true } else { false } }
}

/// What becomes of the writes that a crash finds not yet synced, and of the disk.
public enum DiskFate: String, CaseIterable, Sendable {
  case keep
  case loseUnsynced = "lose_unsynced"
  case wipe
}

public enum MessageFault: Hashable, Sendable {
  case drop, duplicate, reorder
  case delay(by: SimDuration)
}

/// What can crash or pause, and an end of a link.
public enum FaultTarget: Hashable, Sendable {
  case node(NodeID)
  /// A replica, from 1, of the log under a channel.
  case logReplica(ChannelID, Int)
  /// A replica, from 1, of a node's journal.
  case journalReplica(NodeID, Int)
  /// The broker in front of a channel's log: soft state only.
  case channel(ChannelID)
}

/// Where a message fault strikes.
public enum FaultLink: Hashable, Sendable {
  case link(from: FaultTarget, to: FaultTarget)
  case channel(ChannelID)
}

/// When a fault strikes (docs/faults.md#points).
public enum FaultPoint: Hashable, Sendable {
  case at(SimInstant)
  case before(Site)
  /// Done, not yet recorded. Of a wait also, and first, the time while it lasts.
  case during(Site)
  case after(Site)

  public enum Site: Hashable, Sendable {
    /// The whole handler, whichever of the node's handlers runs.
    case work(NodeID)
    case step(StepID)
    /// Only `during`: the checkpoint of a stream job is stored, and its output not yet committed.
    case checkpoint(NodeID)
  }
}

extension FaultKind {
  /// A hold that nothing overtakes, and during which deadlines pass and rows age. The length can be `forever`.
  public static func late(_ target: FaultTarget, by length: SimDuration) -> Self {
    .hold(target, until: nil, times: .max, length: length)
  }
}

extension Scenario.Claim {
  /// The key of the scenario that states it.
  public var key: String { if case .effect = self { "effects" } else { "result" } }

  /// Its value, as a file writes it.
  public func text(in graph: Graph) -> String {
    switch self {
    case .everyResult(let result): return result.rawValue
    case .effect(let name, let count): return "{\(graph[name]): \(count)}"
    case .results(let counts):
      let listed = RequestResult.allCases.compactMap { result in counts[result].map { "\(result.rawValue): \($0)" } }
      return "{\(listed.joined(separator: ", "))}"
    }
  }
}

extension Graph {
  /// A code that an `outcome` of a scenario lists is not a failure. Tolerances are up to the judge.
  public func declares(_ code: AnomalyCode) -> Bool { scenarios.contains { $0.outcome?.contains(code) ?? false } }
}
