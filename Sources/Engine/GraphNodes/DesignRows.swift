public import Primitives
public import ProgressGraph

/// Plain values that are precomputed from the design, for use in every action.
///
/// To get them from the `Graph` takes searches, and copies of values that hold strings and arrays.
public struct DesignRows: Sendable {
  /// Indexed by `StepID`.
  public let steps: [StepRow]
  let retries: [RetryRow]
  /// As `externalOperations` gives them.
  let operations: [StepID]
  /// Indexed by `HandlerID`.
  let handlers: [HandlerRow]
  /// Indexed by `NodeID`.
  public let nodes: [NodeRow]
  /// Boxed, so that a machine reads its settings in place.
  let nodeSettings: [Boxed<Node>]
  /// Indexed by `ChannelID`.
  let channels: [ChannelRow]
  let channelSettings: [Boxed<Channel>]
  /// Indexed like `Deployment.consumers`.
  let consumers: [[ConsumerRow]]
  /// Indexed by `NameID`: true for a key that differs on every attempt.
  let isFresh: [Bool]

  init(_ index: GraphIndex, consumers: [[NodeID]], impliedEffects: [HandlerID: NameID]) {
    let graph = index.graph
    operations = index.externalOperations()
    let locked = Set(graph.stepIDs.compactMap { RowStep.lockedRow(at: $0, in: graph) })
    steps = graph.stepIDs.map { StepRow($0, in: graph, locked: locked) }
    let scanning = Set(graph.steps.filter(\.isScan).map(\.handler))
    retries = graph.stepIDs.map { RetryRow($0, in: graph) }
    handlers = graph.handlerIDs.map { handler in
      let isTimed = graph[graph[handler].node].attemptKeeper == .server && !graph.stepsWithLatency(in: handler).isEmpty
      return HandlerRow(
        impliedEffect: impliedEffects[handler], hasLatencyInSteps: isTimed,
        skipsLock: graph.skipsLock(handler, scans: scanning.contains(handler)),
        hasNamedAnswer: index.callers(of: handler).contains { !graph[$0].verb.arms.isEmpty })
    }
    let untimed = zip(graph.steps, steps).filter { $1.call?.isUntimedReliable == true }
    let untimedCallers = Set(untimed.map { step, _ in graph[step.handler].node })
    nodes = graph.nodeIDs.map { NodeRow($0, in: graph, hasUntimedReliableCalls: untimedCallers.contains($0)) }
    let rereading = graph.handlers.flatMap(\.readers).filter(\.rereadsAll)
    channels = zip(graph.channelIDs, graph.channels).map { id, channel in
      ChannelRow(
        hold: channel.hold, sendMemory: channel.sendMemory, isOrdered: channel.isOrdered,
        isReadAgain: rereading.contains { $0.channel == id })
    }
    nodeSettings = graph.nodes.map { Boxed(wrappedValue: $0) }
    channelSettings = graph.channels.map { Boxed(wrappedValue: $0) }
    self.consumers = zip(graph.channelIDs, consumers).map { channel, nodes in
      nodes.map { ConsumerRow($0, of: channel, in: graph) }
    }
    isFresh = graph.names.indices.map { graph.isFresh(NameID($0)) }
  }
}

public struct StepRow: Sendable {
  /// Nil for a step that is not a call.
  public let call: CallRow?
  /// As `Graph.serverTimeout`.
  public let serverTimeout: SimDuration?
  /// The typical `takes` of a computation, the `delay` of a send, and the limit of a wait. Zero or nil for other steps.
  public let computeTime: SimDuration
  public let sendDelay: SimDuration
  public let waitLimit: SimDuration?
  /// How often one unit or strand can come to a wait or a delayed send; 1 for other steps.
  public let mostExecutions: Int
  let undo: StepID?
  let isRecorded: Bool
  let isWait: Bool
  let isInActivity: Bool
  let isTask: Bool
  /// True with a `within`.
  let hasDeadline: Bool
  let hasArms: Bool
  /// True unless `on_error` is `fail`.
  let catchesErrors: Bool
  let isUnconfirmed: Bool
  /// As `Graph.bufferTimeout`.
  public let bufferTimeout: SimDuration?
  /// The database row that the step reads or writes.
  public let row: RowStep?

  init(_ id: StepID, in graph: Graph, locked: Set<[Int]>) {
    let step = graph[id]
    call = if case .call(let call) = step.verb { CallRow(call) } else { nil }
    serverTimeout = graph.serverTimeout(of: id)
    computeTime = if case .compute(let takes) = step.verb { takes.typical } else { .zero }
    sendDelay = if case .send(let send) = step.verb { send.delay } else { .zero }
    waitLimit = if case .wait(let wait) = step.verb { wait.limit } else { nil }
    mostExecutions = waitLimit != nil || sendDelay > .zero ? graph.mostExecutions(of: id, countsStrands: false) : 1
    isUnconfirmed = step.verb.isUnconfirmed
    bufferTimeout = graph.bufferTimeout(of: id)
    isInActivity = graph.activity(around: id) != nil
    isTask = step.isTask
    hasDeadline = step.within != nil
    hasArms = !step.verb.arms.isEmpty
    catchesErrors = step.verb.onError != .fail
    undo = step.undo
    row = RowStep(step, in: graph, locked: locked)
    isRecorded = step.isRecorded
    isWait = if case .wait = step.verb { true } else { false }
  }
}

/// The access of a step to a database row.
public struct RowStep: Sendable {
  public let name: NameID
  public let field: NameID
  @NarrowPosition public private(set) var declared: Int?
  let initial: RowState
  public let storage: RowStorage
  public let isRead: Bool
  /// True with `if: unchanged`.
  public let isConditional: Bool
  /// True if every write locks the row, as in a database. In a row that no `rows`, `isolation` or `lock` concerns, only
  /// conditional writes do.
  let isLockedByWrites: Bool

  fileprivate init?(_ step: Step, in graph: Graph, locked: Set<[Int]>) {
    guard let access = step.row, let name = step.rowName else { return nil }
    (self.name, field, isRead, isConditional) = (name, access.field, step.readsRow, access.isConditional)
    initial = access.declared.map { graph.rows[$0].initial } ?? .missing
    storage = access.declared.map(graph.storage) ?? .database
    let isLocked = access.declared != nil || locked.contains([graph[step.handler].node.index, name.index])
    isLockedByWrites = storage == .database && isLocked
    declared = access.declared
  }

  /// The node and the name of the step's row, if the step has a `lock` or an `isolation`.
  fileprivate static func lockedRow(at id: StepID, in graph: Graph) -> [Int]? {
    guard let name = graph[id].rowName, graph[id].row?.locks == true || graph.isolation(around: id) != nil else {
      return nil
    }
    return [graph[graph[id].handler].node.index, name.index]
  }
}

public struct CallRow: Sendable {
  public let target: NodeID
  public let isAwaited: Bool
  public let isReliable: Bool
  /// True for a call with a retry budget, a circuit breaker or a cache.
  public let isGuarded: Bool
  let isLocal: Bool
  let hasBreaker: Bool
  let joinsEarlierAttempt: Bool
  let acceptsLateResult: Bool
  let handler: HandlerID
  let key: NameID?
  let timeout: SimDuration

  var isUntimedReliable: Bool { isReliable && timeout.finite == nil }

  /// A durable caller repeats a reliable call itself, but only for as long as it waits for the reply.
  func goesThroughEngine(isCallerDurable: Bool, _ rules: ReleaseRules) -> Bool {
    isReliable && (!isCallerDurable || !isAwaited && rules > .release5)
  }

  init(_ call: Call) {
    target = call.target
    isAwaited = call.isAwaited
    isReliable = call.isReliable
    isLocal = call.isLocal
    hasBreaker = call.policy.breaker != nil
    isGuarded = hasBreaker || call.policy.budget != nil || call.cache != nil
    joinsEarlierAttempt = call.lateResult == .joins
    acceptsLateResult = call.lateResult != .ignored
    handler = call.handler
    key = call.key
    timeout = call.timeout
  }
}

/// What follows a failure of a step. The fields are those of `Graph.retry`, `backoff` and `limitedRetries`.
public struct RetryRow: Sendable {
  public let backoff: Backoff
  public let limitedRetries: Int?
  /// Indexed by `ErrorKind.caseIndex`.
  let byKind: [Retry]
  let countsKindsApart: Bool
  let hasBudget: Bool
  let pausesWhenExhausted: Bool

  init(_ step: StepID, in graph: Graph) {
    backoff = graph.backoff(of: step)
    limitedRetries = graph.limitedRetries(of: step)
    byKind = ErrorKind.allCases.map { graph.retry(of: step, after: $0) }
    countsKindsApart = graph.policy(of: step).byKind != nil
    hasBudget = if case .call(let call) = graph[step].verb { call.policy.budget != nil } else { false }
    pausesWhenExhausted = graph.policy(of: step).exhausted == .pause
  }
}

struct HandlerRow: Sendable {
  /// What a call to an external without steps counts as.
  let impliedEffect: NameID?
  /// True if the attempts that a workflow server times spend the node's latency.
  let hasLatencyInSteps: Bool
  /// True for a handler that does not take the lock of `serial`.
  let skipsLock: Bool
  /// True if a caller branches on its reply.
  let hasNamedAnswer: Bool
}

public struct NodeRow: Sendable {
  /// The node's typical latency.
  public let latency: SimDuration
  let startHandler: HandlerID?
  let bootHandler: HandlerID?
  /// True with a scan or an `on boot` handler.
  let repairsWork: Bool
  /// The most units that one instance works on at once.
  let concurrency: Int
  let machineCount: Int
  let holdsNoThread: Bool
  public let kind: NodeKind
  /// True with a `max_waiting`, a `max_wait` or a `rate`.
  public let hasAdmissionLimit: Bool
  let acknowledgement: Acknowledgement
  /// True for a single instance that pulls records, and whose slots other triggers use too.
  let pullsBesideOtherWork: Bool
  let hasUntimedReliableCalls: Bool
  let isJobWithRows: Bool
  /// True for a stream job with a row that expires.
  let hasWindows: Bool
  let rate: Rate?

  init(_ id: NodeID, in graph: Graph, hasUntimedReliableCalls: Bool) {
    self.hasUntimedReliableCalls = hasUntimedReliableCalls
    (kind, acknowledgement, rate) = (graph[id].kind, graph[id].acknowledgement, graph[id].admission.rate)
    hasAdmissionLimit = graph[id].admission.maxWaiting != nil || graph[id].admission.maxWait != nil || rate != nil
    isJobWithRows = kind == .stream && !graph.rows(in: id).isEmpty
    hasWindows = !graph.windows(of: id).isEmpty
    latency = graph[id].latency.typical
    startHandler = graph.startHandler(of: id)
    bootHandler = graph[id].handlers.first { graph[$0].triggers.contains(.boot) }
    repairsWork = bootHandler != nil || graph[id].handlers.contains { graph[$0].isVisit }
    machineCount = graph[id].machineCount
    holdsNoThread = graph[id].holdsNoThread
    let readers = graph[id].handlers.flatMap { graph[$0].readers }
    concurrency = readers.compactMap(\.concurrency).reduce(graph[id].concurrency, max)
    let sharesSlots = machineCount == 1 && !holdsNoThread && graph[id].handlers.flatMap { graph[$0].triggers }.count > 1
    pullsBesideOtherWork = sharesSlots && readers.contains(where: \.pulls)
  }
}

struct ChannelRow: Sendable {
  let hold: SimDuration
  let sendMemory: SendMemory
  let isOrdered: Bool
  /// True if some reader goes back to the first record whenever it reconnects.
  let isReadAgain: Bool
}

/// A node as the consumer of one channel.
public final class ConsumerRow: Sendable {
  public let reader: Reader
  /// The deliveries after which a record is dropped or parked; nil for no limit.
  public let deliveryLimit: Int?
  let fateAtLimit: PoisonPolicy
  /// Nil for the target of an invocation, whose call names the handler.
  let handler: HandlerID?
  /// How many deliveries all instances hold at once, and how many of them they work on.
  let capacity: Int
  let places: Int
  /// As `Graph.isConnected`.
  let isConnected: Bool
  public let hasBackoff: Bool
  /// True if the channel is ordered, and the node has several workers, of which one has to own each group.
  let hasOwners: Bool

  init(_ id: NodeID, of channel: ChannelID, in graph: Graph) {
    let node = graph[id]
    reader = graph.reader(id, of: channel)
    deliveryLimit = reader.limit(at: node)?.deliveries
    fateAtLimit = reader.limit(at: node)?.then ?? .block
    isConnected = graph.isConnected(reader)
    hasBackoff = reader.backoff != nil
    handler = node.handlers.first { graph[$0].triggers.contains(.channel(channel)) }
    let isUnlimited = node.holdsNoThread && reader.concurrency == nil
    places = isUnlimited ? .max : (reader.concurrency ?? node.concurrency) * node.instances
    hasOwners = graph[channel].isOrdered && places > 1 && node.kind != .stream && !node.holdsNoThread
    // A consumer can only join, refuse or replace if it looks at the next record while it works.
    let lookahead = max(reader.polls ? 0 : reader.prefetch, node.busy == .wait ? 0 : 1)
    // A job with rows gets the first record of every partition: any may be the oldest, or overtake the others.
    let heads = node.kind == .stream && !graph.rows(in: id).isEmpty ? graph[channel].partitions : 0
    capacity = isUnlimited ? .max : max(heads, places + lookahead * node.instances)
  }
}

extension Graph {
  /// A lock by a field is taken by each visit of a scan, so the selection can be stale. One lock for the node is taken
  /// by the handler that scans.
  fileprivate func skipsLock(_ handler: HandlerID, scans: Bool) -> Bool {
    if self[handler].isBackgroundTask || self[handler].triggers.contains(.boot) { return true }
    guard self[self[handler].node].hasOneLock else { return scans }
    return scan(of: handler).map { !skipsLock(self[$0].handler, scans: true) } ?? false
  }
}

extension Node {
  /// A person does not queue behind another, and a suspended durable run holds no thread.
  fileprivate var holdsNoThread: Bool { kind == .client || work == .durable }
}

extension Deployment {
  @inlinable
  public subscript(step: StepID) -> StepRow { @inline(__always) get { rows.steps[step.index] } }
  public subscript(retriesOf step: StepID) -> RetryRow { @inline(__always) get { rows.retries[step.index] } }
  subscript(channel: ChannelID) -> ChannelRow { @inline(__always) get { rows.channels[channel.index] } }
  @inlinable
  public subscript(node: NodeID) -> NodeRow { @inline(__always) get { rows.nodes[node.index] } }

  public func consumer(_ node: NodeID, of channel: ChannelID) -> ConsumerRow {
    guard let position = consumers[channel.index].firstIndex(of: node) else { return compile(node, of: channel) }
    return rows.consumers[channel.index][position]
  }

  func reader(_ handler: HandlerID, of channel: ChannelID) -> Reader {
    let row = consumer(graph[handler].node, of: channel)
    return row.handler == handler ? row.reader : graph.reader(handler, of: channel)
  }

  /// True if the node tells this queue when it is full, since the broker sees only the slots of its own records.
  func reportsRoom(_ node: NodeID, to channel: ChannelID) -> Bool {
    guard self[node].pullsBesideOtherWork, rules > .release5, channel != engine else { return false }
    let reader = consumer(node, of: channel).reader
    return reader.pulls && reader.prefetch == 0 && graph[channel].kind == .queue && graph[channel].counts != .calls
  }

  /// The engine delivers to any node, so its consumers have no rows.
  @inline(never)
  private func compile(_ node: NodeID, of channel: ChannelID) -> ConsumerRow {
    ConsumerRow(node, of: channel, in: graph)
  }
}

extension GraphIndex {
  /// Indexed by step: the step that stands for its operation at an external without steps, which scopes keys by that.
  ///
  /// Two calls in a row are two operations, such as a charge and a refund. Calls that exclude each other are one.
  fileprivate func externalOperations() -> [StepID] {
    struct Route: Hashable {
      let caller: HandlerID
      let callee: HandlerID?
      let isCompensation: Bool
    }
    var operations = Array(graph.stepIDs)
    let calls = operations.filter { step in graph[step].verb.callee.map { graph[$0].steps.isEmpty } ?? false }
    let byRoute = calls.grouped {
      Route(caller: graph[$0].handler, callee: graph[$0].verb.callee, isCompensation: self[$0].role == .compensating)
    }
    for steps in byRoute {
      for alternatives in Array(zip(steps, occurrences(of: steps))).grouped(by: \.1) {
        for (step, _) in alternatives { operations[step.index] = alternatives[0].0 }
      }
    }
    return operations
  }
}
