import ClusterModel
package import GraphNodes
import MachineContract
package import Primitives
import ProgressGraph
import Simulation

/// One request at one step of a run: how far it is, what it waits for, and what keeps it through a crash.
///
/// The past comes from the record of attempts, the present from the machines.
package struct RequestProgress: Equatable, Sendable {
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
    case caller(NodeID, Reaction)
    case nothing
  }

  /// What a caller does if no reply comes.
  package enum Reaction: Sendable { case retries, givesUp, waitsForever }

  package struct Work: Equatable, Sendable {
    package let node: NodeID
    package let handler: HandlerID
    package let held: HeldWork
    package var backing = Backing.nothing
  }

  package let name: String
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

  package init(of root: UInt64, in track: LabTrack, _ attempts: RunAttempts) {
    let deployment = track.execution.deployment
    let graph = deployment.graph
    (name, marks) = (graph.label(ofRoot: root), StepMarks(graph))
    readPast(of: root, in: attempts, through: track.step)
    for node in graph.nodeIDs where !deployment.isTableJob(node) { read(node, for: root, in: track) }
    for channel in graph.channelIDs { read(channel, for: root, in: track) }
    for envelope in track.execution.simulator.cluster.inFlight {
      guard case .node(.request(let request)) = envelope.message, request.root == root else { continue }
      destinations.append(graph[request.handler].node)
    }
    stores = stores.withoutRepeats
    works.sort { [handlers] in handlers.firstIndex(of: $0.handler) ?? .max < handlers.firstIndex(of: $1.handler) ?? .max
    }
    for index in works.indices where works[index].backing == .nothing {
      works[index].backing = caller(of: works[index], in: graph)
    }
    for handler in handlers {
      for position in works.last(where: { $0.handler == handler })?.held.positions ?? [] { mark(position, in: graph) }
    }
  }

  /// Of several attempts of a handler, the latest one that still runs counts, or else the latest.
  private mutating func readPast(of root: UInt64, in record: RunAttempts, through step: Int) {
    func isRunning(_ attempt: Int) -> Bool {
      record.entries[attempt].outcome == .unfinished || record.entries[attempt].end.step > step
    }
    var shown: [HandlerID: Int] = [:]
    for attempt in record.attempts(of: root) where record.entries[attempt].start.step <= step {
      guard let handler = record.entries[attempt].handler else { continue }
      if shown[handler] == nil { handlers.append(handler) }
      if isRunning(attempt) || shown[handler].map(isRunning) != true { shown[handler] = attempt }
    }
    for handler in handlers {
      guard let attempt = shown[handler] else { continue }
      let entry = record.entries[attempt]
      record.steps.mark(&marks, of: entry.resumes ?? attempt, in: handler, through: step, record.deployment.graph)
      let isDurable = record.deployment.graph[entry.node].work == .durable
      if entry.outcome == .crashed, !isRunning(attempt), !isDurable { interrupted.append(handler) }
    }
  }

  private mutating func read(_ node: NodeID, for root: UInt64, in track: LabTrack) {
    let (cluster, deployment) = (track.execution.simulator.cluster, track.execution.deployment)
    guard case .node(let store) = cluster[deployment.machine(of: node)].store else { return }
    var holders = store.leaseHolders
    var held: [HeldWork] = []
    for id in deployment.machines(of: node) {
      let isCrashed = cluster[id].status == .crashed
      if !isCrashed, let machine = cluster[id].machine.node {
        held += machine.work(of: root)
        holders += machine.lockHolders
      }
      for var work in track.crashed.former(id, in: cluster)?.node?.work(of: root) ?? [] where work.isJournaled {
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

  private mutating func read(_ channel: ChannelID, for root: UInt64, in track: LabTrack) {
    let (cluster, deployment) = (track.execution.simulator.cluster, track.execution.deployment)
    guard let id = deployment.brokers[channel.index],
      let broker = (track.crashed.former(id, in: cluster) ?? cluster[id].machine).broker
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
    for caller in works {
      guard let position = caller.held.positions.first(where: { $0.request == work.held.unit.trigger }),
        let step = position.step, case .call(let call) = graph[step].verb
      else { continue }
      if call.timeout.finite == nil, graph.serverTimeout(of: step) == nil { return .caller(caller.node, .waitsForever) }
      let retries = graph.retry(of: step, after: .timeout).allowsAnother(after: position.retries)
      return .caller(caller.node, retries ? .retries : .givesUp)
    }
    let retrying = works.first { caller in
      caller.held.positions.contains { $0.wait == .backoff && $0.step.map { graph[$0].verb.callee } == work.handler }
    }
    return retrying.map { .caller($0.node, .retries) } ?? .nothing
  }

  /// True if a store has the work, or that of a caller above it.
  package func isStored(_ work: Work) -> Bool {
    let chain = sequence(first: work) { work in
      if case .caller(let node, _) = work.backing { works.first { $0.node == node } } else { nil }
    }
    return chain.prefix(works.count).contains { if case .stored = $0.backing { true } else { false } }
  }

  private mutating func mark(_ position: HeldWork.Position, in graph: Graph) {
    guard let step = position.step else { return }
    // A step that is done keeps its mark while it goes to the journal.
    let isBehind = position.wait == .journal || position.wait == nil && position.hasActed
    if !isBehind || marks[step] == .notReached { marks[step] = position.wait == nil ? .current : .waiting }
    for outer in graph.nesting(of: step) where marks[outer] == .notReached { marks[outer] = .current }
  }
}
