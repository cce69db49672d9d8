public import Primitives

/// What a node is; its characteristic failures follow from it (Tests/Engine/failure-tables.md#kinds-of-nodes).
public enum NodeKind: String, CaseIterable, Sendable {
  case service, function, stream, agent, external, client
}

/// How a node makes its work safe to repeat, from weakest to strongest.
public enum WorkControl: String, CaseIterable, Sendable {
  case none, idempotent, transactional, durable
}

/// When a trigger is acknowledged relative to the work it starts.
public enum Acknowledgement: String, CaseIterable, Sendable {
  case after, before
  /// The record is gone while it is worked on. A failure puts it back, a crash does not.
  case fetch
  /// The record counts as done when its work begins, and the reader's next `commit` makes that final.
  case poll
  /// Of a durable node: the record stays until its run has ended, and comes again if the run fails.
  case end
}

/// How long a durable node remembers the id of a start, so that the same start begins no second run.
public enum StartMemory: Hashable, Sendable {
  case none, running, forever
  /// While the run lasts, and so long after its end.
  case window(SimDuration)
  /// The same for a request with a `key`; `none` for every other start.
  case keyed(SimDuration)
}

/// What a restart of a stream job does to the records that it publishes.
public enum Guarantee: String, CaseIterable, Sendable {
  case exactlyOnce = "exactly_once"
  case atLeastOnce = "at_least_once"
  /// Nobody waits for the broker's confirmation: records may be doubled or lost.
  case none
}

/// What a restart of a stream job does to its writes since the last checkpoint.
public enum StreamState: String, CaseIterable, Sendable {
  case rewound
  /// They took effect at once, and the records that are read again repeat them.
  case kept
}

/// What becomes of the open runs of a durable node that has crashed.
public enum RestartResponse: String, CaseIterable, Sendable {
  case resume
  /// They stay in the journal, and nothing resumes them.
  case abandon
}

/// What happens to a trigger that fails on every attempt.
public enum PoisonPolicy: String, CaseIterable, Sendable {
  case block, park, drop
}

/// A unit of computation: a service, a function, a stream job, an agent, somebody else's service, or a client.
public struct Node: Hashable, Sendable {
  public var name: String
  public var kind: NodeKind
  public var work = WorkControl.none
  /// The journal of a durable node; nil for every other.
  public var journal: LogSpecification?
  public var acknowledgement = Acknowledgement.after
  public var team = "default"
  /// A share of one.
  public var availability: Double
  /// Spent once per attempt, before the first step.
  public var latency = DurationRange.exactly(.milliseconds(10))
  /// Share of work units, 0...1, that fail transiently before their first step.
  public var failureShare: Double = 0
  /// Work units in parallel per instance, at least 1.
  public var concurrency: Int
  /// A durable node keeps to its `concurrency` only where the file states it.
  public var statesConcurrency = false
  public var admission = Admission()
  public var instances = 1
  public var maxRuntime: SimDuration?
  /// False where `maxRuntime` is a default, which says nothing about how long the work takes.
  public var statesRuntime = false
  public var checkpointInterval = SimDuration.seconds(10)
  /// Externals only: the receiver deduplicates by key.
  public var acceptsKeys = false
  /// How long the keys of its effects are remembered, by its own tables and by whoever receives them; nil for ever.
  public var dedupWindow: SimDuration?
  /// The field by which work units are serialised.
  public var serial: NameID?
  /// True for a `serial` without a field: one lock for all its work, which covers a whole `scan`.
  public var hasOneLock = false
  public var busy = BusyPolicy.wait
  /// How long the lock of `serial` lasts at most, whatever becomes of its holder; may be `forever`. Nil where a crash
  /// releases it.
  public var lockLease: SimDuration?
  /// Open durable runs keep the code that they began with.
  public var isPinned = false
  /// Nil where the file is silent and the channel's rule applies.
  public var poisonPolicy: PoisonPolicy?
  /// Positions in `Graph.handlers`; empty only for a node that nothing can trigger.
  public var handlers: [HandlerID] = []
  /// True for a call target that the file does not declare.
  public var isImplied = false
  /// The engine whose defaults it has; only a label.
  public var engine: String?
  /// A provider runs it: searches do not try its own crashes, pauses and outages.
  public var isManaged = false
  /// For its steps that are no calls. Each call has its own.
  public var policy = RetryPolicy()
  public var startMemory = StartMemory.forever
  public var guarantee = Guarantee.exactlyOnce
  /// How long the output of a checkpoint waits for its commit; nil for ever.
  public var transactionTimeout: SimDuration?
  /// Instead of `transactionTimeout` where the offsets are committed with the output: how long output may wait for its
  /// checkpoint before the job restarts. Nothing is lost then.
  public var openTransactionLimit: SimDuration?
  public var state = StreamState.rewound
  public var attemptKeeper = AttemptKeeper.worker
  /// Of its steps that are no calls, where the server times them.
  public var stepTimeout = SimDuration.seconds(1)
  /// Until another instance owns the journal or the checkpoint of one that crashed; may be `forever`.
  public var takeover = SimDuration.seconds(1)
  public var onRestart = RestartResponse.resume

  /// Further instances share the last machine.
  public static let mostMachines = 16

  /// True with any form of `serial`.
  public var isSerial: Bool { serial != nil || hasOneLock }

  /// On how many machines its instances run. A journal or a checkpoint has one owner at a time, and clients never fail.
  public var machineCount: Int {
    work == .durable || kind == .stream || kind == .client ? 1 : min(instances, Self.mostMachines)
  }

  public init(name: String, kind: NodeKind = .service) {
    self.name = name
    self.kind = kind
    availability = kind == .external ? 0.995 : 0.999
    concurrency = kind == .function ? 100 : 1
    maxRuntime = kind == .function ? .seconds(15 * 60) : nil
  }
}

/// What starts a handler.
public enum Trigger: Hashable, Sendable {
  /// A request, by method.
  case rpc
  /// A record of a queue, a topic or a table.
  case channel(ChannelID)
  /// A durable timer.
  case every(SimDuration)
  /// A timer in the memory of each instance.
  case cron(SimDuration)
  /// The scenario's load: a client, or the node the workflow starts at.
  case start
  /// The restart of an instance.
  case boot
  /// A row that a `scan` has selected. The loader makes a handler of the steps of each scan.
  case scan

  public var isTimer: Bool {
    switch self {
    case .every, .cron: true
    case .rpc, .channel, .start, .boot, .scan: false
    }
  }

  public var period: SimDuration? {
    switch self {
    case .every(let period), .cron(let period): period
    case .rpc, .channel, .start, .boot, .scan: nil
    }
  }
}

/// The steps that one kind of trigger starts in a node.
public struct Handler: Equatable, Sendable {
  /// The key under `handlers`, or nil for the single handler under `do`.
  public var name: String?
  public var node: NodeID
  public var triggers: [Trigger]
  /// Top level steps, in order. Empty for an external that only answers.
  public var steps: [StepID]
  /// For those of its channels that it reads otherwise than `Reader(of:)` would. Ask `Graph.reader(_:of:)`.
  public var readers: [Reader] = []

  /// True if it has the steps of a `do` with `await: false`, which is read as a local call of this handler.
  public var isBackgroundTask = false

  /// True if the file has it as a step of another handler, so that nothing else can name or start it.
  public var isNested: Bool { isVisit || isBackgroundTask }

  public var isFiredByTimer: Bool { triggers.contains(where: \.isTimer) }

  /// True if it has the steps of a `scan`.
  public var isVisit: Bool { triggers.first == .scan }

  /// True if only a scan or a restart starts it, so that it is off the main path.
  public var isRepair: Bool { !triggers.isEmpty && triggers.allSatisfy { $0 == .scan || $0 == .boot } }

  /// True if an `every` timer starts it, which keeps a firing until its work is done.
  public var hasDurableTimer: Bool { triggers.contains { if case .every = $0 { true } else { false } } }

  /// The channels whose records start it.
  public var channels: [ChannelID] {
    triggers.compactMap { if case .channel(let channel) = $0 { channel } else { nil } }
  }

  /// True where the load or a timer starts it, and no other part of the design has to.
  public var startsItself: Bool { triggers.contains(.start) || isFiredByTimer }

  public init(name: String?, node: NodeID, triggers: [Trigger], steps: [StepID]) {
    self.name = name
    self.node = node
    self.triggers = triggers
    self.steps = steps
  }
}
