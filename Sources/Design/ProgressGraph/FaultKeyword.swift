public import Primitives

/// The key that a file writes a fault with. This file describes each fault, and other code derives its answers here.
public enum FaultKeyword: String, CaseIterable, Codable, Sendable {
  case crash, pause, down, slow, skew, deploy, partition, drop, duplicate, delay, reorder, poison, hold, redrive

  /// What the keyword's value names.
  public enum Target: Sendable {
    /// A node, a broker or a replica.
    case machine
    case node, step, channel
    /// Two ends, in one direction or both.
    case pair
    /// The messages from one end to another, or those of a channel.
    case messages
  }

  /// The injection points that a fault accepts.
  public enum Points: Sendable {
    case required
    /// Without one, it begins with the run.
    case optional
    /// It strikes the `nth` message or trigger.
    case counted
    case beforeOrAfter, instant
  }

  public struct Traits: OptionSet, Sendable {
    public let rawValue: UInt8
    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// It can strike one instance of a node.
    public static let takesInstance = Traits(rawValue: 1 << 0)
    /// Work or messages wait for as long as it lasts, so it can be a `long_outage`.
    public static let outage = Traits(rawValue: 1 << 1)
    /// Its target cannot be reached, so `rides_out` applies.
    public static let unreachable = Traits(rawValue: 1 << 2)
    /// It can make an attempt take longer without ending it.
    public static let prolongsWork = Traits(rawValue: 1 << 3)
    /// It only picks an order of events, or stands for an operator.
    public static let breaksNothing = Traits(rawValue: 1 << 4)
  }

  private var row: (target: Target, points: Points, rarity: Int, traits: Traits) {
    switch self {
    case .crash: (.machine, .required, 2, [.takesInstance, .outage, .unreachable])
    case .pause: (.machine, .required, 1, [.takesInstance, .outage, .unreachable, .prolongsWork])
    case .down: (.node, .optional, 2, [.takesInstance, .outage, .unreachable, .prolongsWork])
    case .slow: (.node, .optional, 1, [.takesInstance, .outage, .prolongsWork])
    case .skew: (.node, .optional, 3, [.prolongsWork])
    case .deploy: (.node, .required, 2, [])
    case .partition: (.pair, .optional, 3, [.outage, .unreachable, .prolongsWork])
    case .drop: (.messages, .counted, 0, [])
    case .duplicate: (.messages, .counted, 3, [])
    case .delay: (.messages, .counted, 1, [.outage, .prolongsWork])
    case .reorder: (.messages, .counted, 3, [])
    case .poison: (.step, .counted, 2, [])
    case .hold: (.machine, .beforeOrAfter, 1, [.breaksNothing, .prolongsWork])
    case .redrive: (.channel, .instant, 2, [.breaksNothing])
    }
  }

  public var target: Target { row.target }
  public var points: Points { row.points }
  /// From 0 for an everyday event to 3. It ranks the faults that explain a recorded trace equally well.
  public var rarity: Int { row.rarity }
  public func has(_ trait: Traits) -> Bool { row.traits.contains(trait) }
}

extension FaultKind {
  public var keyword: FaultKeyword {
    switch self {
    case .crash: .crash
    case .pause: .pause
    case .down: .down
    case .slow: .slow
    case .skew: .skew
    case .deploy: .deploy
    case .partition: .partition
    case .message(.drop, _), .lostResult: .drop
    case .message(.duplicate, _): .duplicate
    case .message(.delay, _): .delay
    case .message(.reorder, _): .reorder
    case .poison: .poison
    case .hold: .hold
    case .redrive: .redrive
    }
  }

  // MARK: Targets

  /// The machine or channel that it names, or the two ends of its link. Empty for a fault that names a step.
  public var targets: [FaultTarget] {
    switch self {
    case .crash(let target, _, _), .pause(let target, _), .hold(let target, _, _, _): [target]
    case .down(let node, _), .slow(let node, _, _), .skew(let node, _, _), .deploy(let node, _, _): [.node(node)]
    case .partition(let left, let right, _, _), .message(_, .link(let left, let right)): [left, right]
    case .message(_, .channel(let channel)), .redrive(let channel): [.channel(channel)]
    case .poison, .lostResult: []
    }
  }

  /// The step that it names in place of a machine.
  public var step: StepID? {
    if case .poison(let step) = self { return step }
    return if case .lostResult(let step) = self { step } else { nil }
  }

  /// Its `targets`, or the node of its `step`.
  public func ends(in graph: Graph) -> [FaultTarget] {
    guard let step else { return targets }
    return [.node(graph[graph[step].handler].node)]
  }

  /// The same fault at other parts of the design.
  public func mapped(node: (NodeID) -> NodeID, channel: (ChannelID) -> ChannelID, step: (StepID) -> StepID) -> Self {
    func moved(_ target: FaultTarget) -> FaultTarget {
      switch target {
      case .node(let id): .node(node(id))
      case .channel(let id): .channel(channel(id))
      case .logReplica(let id, let number): .logReplica(channel(id), number)
      case .journalReplica(let id, let number): .journalReplica(node(id), number)
      }
    }
    return switch self {
    case .crash(let target, let restart, let disk): .crash(moved(target), restart: restart, disk: disk)
    case .pause(let target, let length): .pause(moved(target), for: length)
    case .down(let id, let length): .down(node(id), for: length)
    case .slow(let id, let delay, let length): .slow(node(id), by: delay, for: length)
    case .skew(let id, let distance, let length): .skew(node(id), by: distance, for: length)
    case .deploy(let id, let grace, let changes): .deploy(node(id), grace: grace, changes: changes.map(step))
    case .partition(let left, let right, let isOneWay, let length):
      .partition(moved(left), moved(right), oneWay: isOneWay, for: length)
    case .message(let fault, .link(let from, let to)): .message(fault, .link(from: moved(from), to: moved(to)))
    case .message(let fault, .channel(let id)): .message(fault, .channel(channel(id)))
    case .poison(let id): .poison(step(id))
    case .lostResult(let id): .lostResult(step(id))
    case .hold(let target, let until, let times, let length):
      .hold(moved(target), until: until.map(step), times: times, length: length)
    case .redrive(let id): .redrive(channel(id))
    }
  }

  public var wipesDisk: Bool { if case .crash(_, _, .wipe) = self { true } else { false } }

  // MARK: Time

  private var timing: (duration: SimDuration, addedDelay: SimDuration) {
    switch self {
    case .crash(_, let restart, _): (restart ?? .forever, .zero)
    case .pause(_, let length), .down(_, let length), .partition(_, _, _, let length), .message(.delay(let length), _):
      (length, .zero)
    case .slow(_, let amount, let length), .skew(_, let amount, let length): (length, amount)
    case .deploy(_, let grace, _): (grace + .seconds(1), .zero)
    case .poison: (.forever, .zero)
    case .message(.drop, _), .message(.duplicate, _), .message(.reorder, _), .lostResult, .hold, .redrive:
      (.zero, .zero)
    }
  }

  /// How long it is in effect; for a deploy, at one instance. Zero for a single event.
  public var duration: SimDuration { timing.duration }
  /// What it adds meanwhile to each work unit, or to a clock.
  public var addedDelay: SimDuration { timing.addedDelay }
  public var heals: Bool { duration != .forever }

  /// True for an outage with an end, which a search can move with `lasting`.
  public var isFiniteOutage: Bool { keyword.has(.outage) && heals }

  /// The same outage with another `duration`. Any other fault stays as it is.
  public func lasting(_ length: SimDuration) -> Self {
    switch self {
    case .crash(let target, _, let disk): .crash(target, restart: length, disk: disk)
    case .pause(let target, _): .pause(target, for: length)
    case .down(let node, _): .down(node, for: length)
    case .slow(let node, let delay, _): .slow(node, by: delay, for: length)
    case .partition(let left, let right, let isOneWay, _): .partition(left, right, oneWay: isOneWay, for: length)
    case .message(.delay, let link): .message(.delay(by: length), link)
    case .message, .skew, .deploy, .poison, .lostResult, .hold, .redrive: self
    }
  }
}

extension Graph {
  /// True for an effect or a commit whose result comes over a network, so that it can act and still report an error.
  public func canLoseResult(_ step: StepID) -> Bool {
    let node = self[self[self[step].handler].node]
    if case .effect = self[step].verb { return true }
    guard node.kind != .stream, transaction(around: step) == nil else { return false }
    guard case .write = self[step].verb else { return self[step].verb.isTransaction }
    return node.work != .transactional && rowStorage(at: step) ?? .database == .database
  }
}
