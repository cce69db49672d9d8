public import Primitives

/// One system, validated: nodes that do work, channels that carry triggers, logs under the channels, what must hold,
/// and the runs worth making.
///
/// Every reference is an identifier resolved at load; no text decides anything past this point. Identifiers are
/// positions: `graph[step]` is `graph.steps[step.index]`. Edges are derived, never stored (`edges()`).
public struct Graph: Equatable, Sendable {
  public var name: String
  public var summary = ""
  /// In the order of the file, then call targets that the file does not declare (externals).
  public var nodes: [Node] = []
  /// Declared ones in the order of the file, then those first used by a step or a trigger, then one
  /// `QUEUE.dlq` for each channel that parks.
  public var channels: [Channel] = []
  /// Indexed by `HandlerID`; a node's handlers are contiguous.
  public var handlers: [Handler] = []
  /// Indexed by `StepID`; nested steps follow their parent.
  public var steps: [Step] = []
  /// Indexed by `NameID`; no name twice.
  public var names: [String] = []
  /// The names that stand for the call of a generator, such as `uuid()`. For lookup only; see `isFresh`.
  public var generatedKeys: Set<NameID> = []
  /// Those under `rows`, in the order of the file.
  public var rows: [DeclaredRow] = []
  /// The fields that a `by` declares, in the order of the file.
  public var itemFields: [ItemField] = []
  /// Nil if the file names none. An `isolation` is then PostgreSQL's, and there is no default level.
  public var database: Database?
  @Boxed public var workflow = Workflow()
  /// Boxed, since its many lists would double the cost of copying the graph.
  @Boxed public var expectations = Expectations()
  public var scenarios: [Scenario] = []
  /// One way, between any two machines.
  public var networkLatency = DurationRange.exactly(.milliseconds(1))
  /// When a run that does not settle is judged, counted from the last fault.
  public var horizon = SimDuration.hours(24)
  /// The longest fault that a search tries; nil for no limit.
  public var maxOutage: SimDuration?
  public var budgets: [Budget] = []
  public var waivers: [Waiver] = []
  /// Read out of infrastructure files, so that the promises of a managed platform hold.
  public var isOnPlatform = false
  /// The steps that 0.5.0 journaled, and that are no longer journaled. Only `adopt` reads it.
  public var stepsJournaledByRelease5: [StepID] = []
  /// The same for the computations that took no time in 0.6.0.
  public var stepsUntimedByRelease6: [StepID] = []

  public init(name: String) { self.name = name }

  public subscript(_ node: NodeID) -> Node { @inlinable @inline(__always) _read { yield nodes[node.index] } }
  public subscript(_ channel: ChannelID) -> Channel {
    @inlinable @inline(__always) _read { yield channels[channel.index] }
  }
  public subscript(_ handler: HandlerID) -> Handler {
    @inlinable @inline(__always) _read { yield handlers[handler.index] }
  }
  public subscript(_ step: StepID) -> Step { @inlinable @inline(__always) _read { yield steps[step.index] } }
  public subscript(_ name: NameID) -> String { @inlinable @inline(__always) _read { yield names[name.index] } }

  public var nodeIDs: [NodeID] { nodes.indices.map { NodeID($0) } }
  public var channelIDs: [ChannelID] { channels.indices.map { ChannelID($0) } }
  public var handlerIDs: [HandlerID] { handlers.indices.map { HandlerID($0) } }
  public var stepIDs: [StepID] { steps.indices.map { StepID($0) } }

  /// False for a node whose own timer triggers it: its firings are the roots, and a load adds nothing.
  public func isStartedByLoad(_ node: NodeID) -> Bool {
    node == workflow.start && workflow.loadHandler != nil || !self[node].handlers.contains { self[$0].isFiredByTimer }
  }

  public func node(named name: String) -> NodeID? {
    nodes.firstIndex { $0.name == name }.map { NodeID($0) }
  }
  public func channel(named name: String) -> ChannelID? {
    channels.firstIndex { $0.name == name }.map { ChannelID($0) }
  }
  /// `pay`, or `pay.refund` for a named handler.
  public func title(of id: HandlerID) -> String { self[self[id].node].name + (self[id].name.map { ".\($0)" } ?? "") }
  public func name(of place: Edge.End) -> String {
    switch place {
    case .node(let node): self[node].name
    case .channel(let channel): self[channel].name
    }
  }
}

/// The metric a budget limits, by its name in the file, and its limit.
public struct Budget: Equatable, Sendable {
  public var metric: String
  /// A percentage as a share of one (`0.999`), a plain number as itself.
  public var limit: Double
  public init(metric: String, limit: Double) {
    self.metric = metric
    self.limit = limit
  }
}

/// A finding that the owners of the design accept, and why.
public struct Waiver: Equatable, Sendable {
  public var rule: String
  /// The node, channel or effect it is about; nil for all.
  public var subject: String?
  public var because: String
  /// A date, `YYYY-MM-DD`; the waiver counts through that day.
  public var until: String?
  public init(rule: String, subject: String?, because: String, until: String?) {
    self.rule = rule
    self.subject = subject
    self.because = because
    self.until = until
  }
}

/// The business goal: where it starts, which nodes it needs, and whether an accepted start must finish.
public struct Workflow: Equatable, Sendable {
  /// The node whose start is a root trigger; nil only in a graph without nodes.
  public var start: NodeID?
  /// The handler of `start` that a load triggers; nil if its timers start it.
  public var loadHandler: HandlerID?
  /// True if the file states `start`.
  public var namesStart = false
  /// Sorted by name.
  public var entryPoints: [EntryPoint] = []
  /// The nodes at which a check starts work: those of all entry points, or only a `start` that the file states.
  public var startNodes: [NodeID] = []
  /// In the order of the file.
  public var core: [NodeID] = []
  /// False where the core follows from the calls and the expectations.
  public var namesCore = false
  public var mustComplete = false
  /// The fields that two requests of one entry point never share.
  public var unique: [NameID] = []
  /// The entries of `belongs_to`. They have no cycle.
  public var belongsTo: [Ownership] = []
  /// True when the file has a `workflow` key.
  public var isDeclared = false

  /// Requests that share the field share its owner too.
  public struct Ownership: Equatable, Sendable {
    public let field: NameID
    public let owner: NameID

    public init(_ field: NameID, to owner: NameID) { (self.field, self.owner) = (field, owner) }
  }
}
