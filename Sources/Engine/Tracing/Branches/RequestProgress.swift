import ClusterModel
package import GraphNodes
import LabEngine
import MachineContract
package import Primitives
import ProgressGraph
import Results
import Simulation

/// One request at one step of a run: how far it is, what it waits for, and what keeps it through a crash.
///
/// The past comes from the record of attempts, the present from the machines.
package struct RequestProgress: Sendable {
  /// A place that keeps unfinished work when a node crashes.
  package enum Store: Hashable, Sendable {
    case journal(NodeID)
    case outbox(NodeID)
    case schedule(NodeID)
    case channel(ChannelID)
    case engine
  }

  /// What is left of a piece of work if its node crashes.
  package enum Backing: Equatable, Sendable {
    case stored(Store)
    case caller(NodeID)
    case nothing
  }

  package struct Work: Equatable, Sendable {
    package let node: NodeID
    package let handler: HandlerID
    package let held: HeldWork
    package var backing = Backing.nothing
  }

  package let name: String
  /// Of each handler, those of its latest work.
  package private(set) var marks: StepMarks
  /// In the order in which their handlers began, so a caller comes before its callee.
  package private(set) var works: [Work] = []
  package private(set) var stores: [Store] = []
  /// The nodes that a call of the request is on its way to.
  package private(set) var destinations: [NodeID] = []
  /// The handlers that have begun, in order, and those of them whose work a crash has cut off.
  package private(set) var handlers: [HandlerID] = []
  package private(set) var interrupted: [HandlerID] = []
  /// The names of the requests that hold locks at each node, this one or others. For lookup only.
  package private(set) var lockHolders: [NodeID: [String]] = [:]

  private let record: RunAttempts
  private let step: Int
  /// By `workID`, the attempt that stands for that work. For lookup only.
  private var attemptOfWork: [UInt64: Int] = [:]

  package init(of root: UInt64, in track: LabTrack, _ attempts: RunAttempts) {
    self.init(of: root, in: track.execution, crashed: track.crashed, attempts)
  }

  init(of root: UInt64, in run: Execution, crashed: CrashedMachines, _ attempts: RunAttempts) {
    record = attempts
    step = run.simulator.steps
    let deployment = run.deployment
    let graph = deployment.graph
    (name, marks) = (graph.label(ofRoot: root), StepMarks(graph))
    let shown = readPast(of: root)
    for node in graph.nodeIDs where !deployment.isTableJob(node) { read(node, for: root, in: run, crashed) }
    for channel in graph.channelIDs { read(channel, for: root, in: run, crashed) }
    for envelope in run.simulator.cluster.inFlight {
      guard case .node(.request(let request)) = envelope.message, request.root == root else { continue }
      destinations.append(graph[request.handler].node)
    }
    stores = stores.withoutRepeats
    works.sort { [handlers] in handlers.firstIndex(of: $0.handler) ?? .max < handlers.firstIndex(of: $1.handler) ?? .max
    }
    for index in works.indices where works[index].backing == .nothing {
      works[index].backing = caller(of: works[index], in: graph)
    }
    for (handler, attempt) in zip(handlers, shown) {
      let own = marks(ofAttempt: attempt, in: handler)
      for step in graph.allSteps(of: handler) { marks[step] = own[step] }
    }
  }

  /// Nil for work that has not begun.
  func marks(of work: WorkUnit) -> StepMarks? {
    attemptOfWork[work.workID].map { marks(ofAttempt: $0, in: work.handler) }
  }

  /// An attempt that takes another branch does not take back the effects of an earlier one.
  private func markEarlierEffects(before attempt: Int, in handler: HandlerID, _ marks: inout StepMarks) {
    let graph = record.deployment.graph
    let skipped = graph.allSteps(of: handler).filter { step in
      let isChosen = graph.nesting(of: step).contains {
        graph[$0].verb.isDecision || $0 != step && !graph[$0].verb.arms.isEmpty
      }
      return marks[step] == .notReached && (isChosen || !isRunning(attempt))
    }
    guard !skipped.isEmpty else { return }
    for earlier in record.attempts(of: record.entries[attempt].root)
    where earlier < attempt && record.entries[earlier].handler == handler {
      var former = StepMarks(graph)
      record.steps.mark(&former, of: earlier, in: handler, through: step, graph)
      let done = skipped.filter { former[$0] == .done }
      markWritesBeforeCheckpoint(of: earlier, &former)
      for step in done { marks[step] = former[step] }
    }
  }

  private func marks(ofAttempt attempt: Int, in handler: HandlerID) -> StepMarks {
    let graph = record.deployment.graph
    let entry = record.entries[attempt]
    var marks = StepMarks(graph)
    record.steps.mark(&marks, of: entry.resumes ?? attempt, in: handler, through: step, graph)
    markEarlierEffects(before: attempt, in: handler, &marks)
    markWritesBeforeCheckpoint(of: attempt, &marks)
    guard let held = works.last(where: { $0.held.unit.workID == entry.work })?.held else { return marks }
    if !held.isFinished, isRunning(attempt) { marks.markUncommitted(among: graph.allSteps(of: handler), graph) }
    for position in held.positions { mark(position, in: &marks, graph) }
    // The branches of a fan-out share one mark, which is not saved before the last of them is.
    for step in graph.allSteps(of: handler) where marks[step] == .saved {
      for outer in graph.nesting(of: step).dropFirst() where !marks[outer].isDone {
        if case .each = graph[outer].verb { marks[step] = .done }
      }
    }
    return marks
  }

  private func markWritesBeforeCheckpoint(of attempt: Int, _ marks: inout StepMarks) {
    let graph = record.deployment.graph
    let entry = record.entries[attempt]
    guard graph[entry.node].kind == .stream else { return }
    let hasCrashed = entry.crash.map { $0.step <= step } ?? false
    for write in writesBeforeCheckpoint(of: attempt) where marks[write] == .done {
      // Output that a checkpoint has stored still leaves after the crash.
      marks[write] = hasCrashed && graph[write].verb.output == nil ? .undone : .uncommitted
    }
  }

  /// A stream job applies its writes only at its next checkpoint.
  private func writesBeforeCheckpoint(of attempt: Int) -> [StepID] {
    let end = record.entries[attempt].end.step
    return record.entries[attempt...].prefix { $0.start.step <= end }.filter {
      $0.parent == attempt && ($0.outcome == .discarded || $0.appliedAt ?? 0 > step)
    }.compactMap(\.step)
  }

  private func isRunning(_ attempt: Int) -> Bool {
    record.entries[attempt].outcome == .unfinished || record.entries[attempt].end.step > step
  }

  /// Of several attempts, the latest one that still runs counts, or else the latest.
  ///
  /// - Returns: that attempt for each of `handlers`.
  private mutating func readPast(of root: UInt64) -> [Int] {
    var shown: [HandlerID: Int] = [:]
    for attempt in record.attempts(of: root) where record.entries[attempt].start.step <= step {
      guard let handler = record.entries[attempt].handler else { continue }
      if shown[handler] == nil { handlers.append(handler) }
      let work = record.entries[attempt].work
      if isRunning(attempt) || shown[handler].map(isRunning) != true { shown[handler] = attempt }
      if isRunning(attempt) || attemptOfWork[work].map(isRunning) != true { attemptOfWork[work] = attempt }
    }
    let attempts = handlers.compactMap { shown[$0] }
    interrupted = attempts.filter { !isRunning($0) }.map { record.entries[$0] }.filter {
      $0.outcome == .crashed && record.deployment.graph[$0.node].work != .durable
    }.compactMap(\.handler)
    return attempts
  }

  private mutating func read(_ node: NodeID, for root: UInt64, in run: Execution, _ crashed: CrashedMachines) {
    let (cluster, deployment) = (run.simulator.cluster, run.deployment)
    guard case .node(let store) = cluster[deployment.machine(of: node)].store else { return }
    var holders = store.leaseHolders
    var held: [HeldWork] = []
    for id in deployment.machines(of: node) {
      let isCrashed = cluster[id].status == .crashed
      if !isCrashed, let machine = cluster[id].machine.node {
        held += machine.work(of: root)
        holders += machine.lockHolders
      }
      for var work in crashed.former(id, in: cluster)?.node?.work(of: root) ?? [] where work.isJournaled {
        work.suspend(until: isCrashed ? .restart : .journal)
        held.append(work)
      }
    }
    if !holders.isEmpty { lockHolders[node] = holders.withoutRepeats.map(deployment.graph.label(ofRoot:)) }
    let isScheduled = store.dueTicks.contains { $0.root == root }
    if held.contains(where: \.isJournaled) { stores.append(.journal(node)) }
    if isScheduled { stores.append(.schedule(node)) }
    if store.outbox.contains(where: { $0.root == root }) { stores.append(.outbox(node)) }
    works += held.map { work in
      let store: Store? =
        work.isJournaled ? .journal(node) : isScheduled && work.unit.trigger == root ? .schedule(node) : nil
      return Work(node: node, handler: work.unit.handler, held: work, backing: store.map { .stored($0) } ?? .nothing)
    }
  }

  private mutating func read(_ channel: ChannelID, for root: UInt64, in run: Execution, _ crashed: CrashedMachines) {
    let (cluster, deployment) = (run.simulator.cluster, run.deployment)
    guard let id = deployment.brokers[channel.index],
      let broker = (crashed.former(id, in: cluster) ?? cluster[id].machine).broker
    else { return }
    let store: Store = channel == deployment.engine ? .engine : .channel(channel)
    for record in broker.records(of: root) {
      let consumers = works.indices.filter {
        works[$0].held.unit.trigger == record.id && works[$0].node == record.group ?? works[$0].node
      }
      guard !consumers.contains(where: { works[$0].held.isAcknowledging }) else { continue }
      stores.append(store)
      for index in consumers where works[index].backing == .nothing { works[index].backing = .stored(store) }
    }
  }

  private func caller(of work: Work, in graph: Graph) -> Backing {
    let waiting = works.first { $0.held.positions.contains { $0.request == work.held.unit.trigger } }
    let retrying = works.first { caller in
      caller.held.positions.contains { $0.wait == .backoff && $0.step.map { graph[$0].verb.callee } == work.handler }
    }
    return (waiting ?? retrying).map { .caller($0.node) } ?? .nothing
  }

  /// True if a store has the work, or that of a caller above it.
  package func isStored(_ work: Work) -> Bool {
    let chain = sequence(first: work) { work in
      if case .caller(let node) = work.backing { works.first { $0.node == node } } else { nil }
    }
    return chain.prefix(works.count).contains { if case .stored = $0.backing { true } else { false } }
  }

  private func mark(_ position: HeldWork.Position, in marks: inout StepMarks, _ graph: Graph) {
    guard let step = position.step else { return }
    // A step that is done keeps its mark while it goes to the journal.
    let isBehind = position.wait == .journal || position.wait == nil && position.hasActed
    if !isBehind || marks[step] == .notReached { marks[step] = position.wait == nil ? .current : .waiting }
    for outer in graph.nesting(of: step) where marks[outer] == .notReached { marks[outer] = .current }
  }
}
