import ClusterModel
package import GraphNodes
import MachineContract
import Primitives
package import ProgressGraph
import Results

/// Measures a run under load. It only observes, and is not part of the run's state or hash.
///
/// Owner: the `Execution`. It keeps counters for each node and channel, and a start time for each trigger, call and
/// record in progress; nothing for those that have ended.
package struct LoadMeter: Sendable {
  package let deployment: Deployment
  let load: Load
  package private(set) var phases: LoadPhases
  /// The latency meters: one per entry of `expect.answers`, then those of the start node, clients and called nodes.
  package private(set) var answers: [AnswerMeter]
  /// The meter of each node, indexed by `NodeID`. `channels` and `calls` are indexed by `ChannelID` and `StepID`.
  package private(set) var nodes: [NodeMeter]
  package private(set) var channels: [ChannelMeter]
  private(set) var calls: [CallMeter]
  package private(set) var triggers = 0
  /// The last step that affected work. `judgedFromSteps` has the step at which each `answers` check begins.
  private(set) var now = RunStep(0, at: .start)
  private(set) var judgedFromSteps: [Int?]
  /// For a closed-loop load: one entry per user whose request has ended, with the pause before that user's next one.
  var idleUsers: [SimDuration] = []

  /// For each node, the indices in `answers` of the meters that measure the node's latency.
  private let answersOfNode: [SmallList<Int>]
  /// A copy of an open-loop load's arrival times, so that a trigger counts as started even if its node is down.
  private var arrivals: Arrivals
  private var nextArrival: SimInstant?
  private var lastFault: SimInstant
  /// The triggers that have started and not ended, by trigger id, each with its start time and its machine.
  private var openTriggers = SerialTable<(since: SimInstant, machine: MachineID?)>()
  /// The calls in progress. All attempts of a call count towards the report period in which its first one started.
  private var openCalls = LookupTable<UInt64, (since: SimInstant, period: Int)>()
  /// Of the channels with a `drains` limit, by `recordKey`.
  private var handedRecords = LookupTable<UInt64, HandedRecord>()
  private var backingOff = LookupTable<UInt64, Int>()
  /// The call that last started or ended an attempt. A circuit breaker or retry event in that step belongs to it.
  private var lastCall: (key: UInt64, period: Int) = (0, 0)

  package var graph: Graph { _read { yield deployment.graph } }

  init(_ deployment: Deployment, load: Load, faults: [Fault], lastFault: SimInstant, seed: UInt64) {
    let graph = deployment.graph
    (self.deployment, self.load, self.lastFault) = (deployment, load, lastFault)
    phases = LoadPhases(of: load, faults: faults, lastFault: lastFault)
    let expected = graph.expectations.answers
    let others =
      [graph.workflow.start].compactMap(\.self) + graph.nodeIDs.filter { graph[$0].kind == .client }
      + graph.steps.compactMap { if case .call(let call) = $0.verb, call.isAwaited { call.target } else { nil } }
    var seen = Set(expected.map(\.node))
    let targets = expected + others.filter { seen.insert($0).inserted }.map(Expectations.Answers.init)
    answers = targets.map { AnswerMeter($0, under: load) }
    answersOfNode = targets.indices.reduce(into: graph.nodes.map { _ in [] }) { $0[targets[$1].node.index].append($1) }
    judgedFromSteps = expected.map { _ in nil }
    nodes = graph.nodes.map { NodeMeter(instances: $0.machineCount, under: load) }
    channels = graph.channelIDs.map { channel in
      let limit = graph.expectations.drains.first { $0.channel == channel }?.within
      return ChannelMeter(drains: limit, isTopic: graph[channel].kind == .topic, under: load)
    }
    calls = Array(repeating: CallMeter(), count: graph.steps.count)
    arrivals = Arrivals(of: load, seed: seed)
    if graph.workflow.start.map(graph.isStartedByLoad) == true { nextArrival = arrivals.next() }
  }

  func countsTriggers(of node: NodeID) -> Bool { node == graph.workflow.start || graph[node].kind == .client }

  /// Measures an action that has observations, and returns whether there are `idleUsers`.
  @inline(__always)
  fileprivate mutating func observe(_ record: ActionRecord<LabMachine>, at step: RunStep, lastFault: SimInstant) -> Bool
  {
    advance(to: step, lastFault: lastFault)
    var (work, load) = (0, 0)
    while true {
      if load < record.outbox.load.count, record.outbox.load[load].workBefore == work {
        observe(record.outbox.load[load].observation, at: record.outbox.load[load].machine)
        load &+= 1
      } else if work < record.outbox.work.count {
        observe(record.outbox.work[work].observation, at: record.outbox.work[work].machine)
        work &+= 1
      } else {
        return !idleUsers.isEmpty
      }
    }
  }

  // MARK: Time

  /// Advances the meter's time. Must be called before the step's observations.
  @inline(__always)
  mutating func advance(to step: RunStep, lastFault: SimInstant) {
    now = step
    if let nextArrival, nextArrival <= step.time { startTriggers(until: step.time) }
    if lastFault > self.lastFault { noteFault(until: lastFault) }
  }

  @inline(never)
  private mutating func noteFault(until lastFault: SimInstant) {
    self.lastFault = lastFault
    phases.disturb(from: now.time, until: lastFault)
    for position in answers.indices { answers[position].judgeAnew() }
    for position in channels.indices { channels[position].judgeAnew() }
    judgedFromSteps = judgedFromSteps.map { _ in nil }
  }

  mutating func startTriggers(until end: SimInstant) {
    while let instant = nextArrival, instant <= end, let start = graph.workflow.start {
      startTrigger(RootNumber.load(triggers + 1).root, of: start, at: instant)
      nextArrival = arrivals.next()
    }
  }

  // MARK: Work

  /// Updates the meters from an observation. Must not depend on `isDetail` observations, which a fault search omits.
  @inline(__always)
  private mutating func observe(_ observation: WorkObservation, at machine: MachineID) {
    guard !observation.isDetail else { return }
    if case .called(let unit, let step, let request, let attempt) = observation {
      startCall(step, key: request ^ unit.root, attempt: attempt)
    } else if case .answered(let unit, let step, let request) = observation {
      endCall(step, key: request ^ unit.root, nil)
    } else if case .callFailed(let unit, let step, let request, let failure) = observation {
      endCall(step, key: request ^ unit.root, failure)
    } else if case .retrying(_, let step, _) = observation, !graph[step].verb.isBlock {
      backingOff[lastCall.key] = lastCall.period
    } else if case .finished(let unit) = observation {
      nodes[unit.node.index].ended += 1
      endTrigger(of: unit, nil)
    } else if case .failed(let unit, _, let failure) = observation {
      nodes[unit.node.index].ended += 1
      endTrigger(of: unit, failure)
    } else if case .secondStart(let unit, _) = observation, graph[unit.node].busy != .replace {
      endTrigger(of: unit, graph[unit.node].busy == .refuse ? .busy : nil)
    } else if case .started(let node, let root) = observation {
      if load.isClosed { startTrigger(root, of: node, at: now.time) }
      moveTrigger(root, to: machine)
    } else if case .arrived(let unit, _) = observation {
      if unit.trigger == unit.root { moveTrigger(unit.root, to: machine) }
      if !handedRecords.isEmpty { beginWork(of: unit) }
    } else if case .due(let firing) = observation, countsTriggers(of: firing.node), openTriggers[firing.root] == nil {
      startTrigger(firing.root, of: firing.node, at: now.time)
    } else if case .acknowledged(let record) = observation {
      channels[record.channel.index].ended += 1
    }
  }

  @inline(never)
  private mutating func startTrigger(_ root: UInt64, of node: NodeID, at instant: SimInstant) {
    if case .load = RootNumber(root) { triggers += 1 }
    openTriggers.set((instant, nil), forKey: root)
    start(at: node, instant)
  }

  @inline(never)
  private mutating func moveTrigger(_ root: UInt64, to machine: MachineID) {
    if let trigger = openTriggers[root], trigger.machine != machine {
      openTriggers.set((trigger.since, machine), forKey: root)
    }
  }

  @inline(__always)
  private mutating func endTrigger(of unit: WorkUnit, _ failure: FailureReason?) {
    if unit.trigger == unit.root { endTrigger(unit.root, of: unit.node, failure) }
  }

  @inline(never)
  private mutating func endTrigger(_ root: UInt64, of node: NodeID, _ failure: FailureReason?) {
    guard let trigger = openTriggers.removeValue(forKey: root) else { return }
    end(at: node, failure, since: trigger.since)
    guard load.isClosed, case .load = RootNumber(root) else { return }
    // Add a pause, or a user who is refused at once would loop without simulated time advancing.
    idleUsers.append(trigger.since == now.time ? .milliseconds(1) : .zero)
  }

  @inline(never)
  private mutating func startCall(_ step: StepID, key: UInt64, attempt: Int) {
    guard let call = deployment[step].call else { return }
    // Resubmitting a `reliable` call to the workflow engine is not a new attempt, so do not count it again.
    if call.isReliable, openCalls[key] != nil { return }
    lastCall = (key, (attempt > 1 ? backingOff.removeValue(forKey: key) : nil) ?? phases.period(of: now.time))
    calls[step.index].add(meant: attempt == 1 ? 1 : 0, sent: 1, in: lastCall.period)
    guard call.isAwaited else { return }
    openCalls[key] = (now.time, lastCall.period)
    start(at: call.target, now.time)
  }

  @inline(never)
  private mutating func endCall(_ step: StepID, key: UInt64, _ failure: FailureReason?) {
    guard let call = deployment[step].call, let (since, period) = openCalls.removeValue(forKey: key)
    else {
      return
    }
    lastCall = (key, period)
    calls[step.index].waited = calls[step.index].waited + (now.time - since)
    end(at: call.target, failure, since: since)
  }

  private mutating func start(at node: NodeID, _ instant: SimInstant) {
    for position in answersOfNode[node.index] {
      answers[position].start(at: instant, in: phases)
      guard position < judgedFromSteps.count, answers[position].judged.started > 0 else { continue }
      judgedFromSteps[position] = judgedFromSteps[position] ?? now.number
    }
  }

  private mutating func end(at node: NodeID, _ failure: FailureReason?, since: SimInstant) {
    for position in answersOfNode[node.index] {
      answers[position].end(failure, startedAt: since, at: now.time, in: phases)
    }
  }

  // MARK: Delivered records

  private func recordKey(_ message: UInt64, at consumer: NodeID) -> UInt64 { message ^ (UInt64(consumer.index) << 48) }

  @inline(never)
  private mutating func handOut(_ message: UInt64, of channel: ChannelID, to consumer: NodeID) {
    guard channels[channel.index].limit != nil else { return }
    let key = recordKey(message, at: consumer)
    // A record that a busy consumer refuses is offered again, and the backlog looks empty each time.
    let start = handedRecords[key]?.backlogStart ?? channels[channel.index].backlogStart(at: now.time)
    handedRecords[key] = HandedRecord(channel: channel, handedAt: now.time, backlogStart: start)
  }

  @inline(never)
  private mutating func beginWork(of unit: WorkUnit) {
    guard let record = handedRecords.removeValue(forKey: recordKey(unit.trigger, at: unit.node)) else { return }
    channels[record.channel.index].beginWork(on: record, at: now, afterwards: phases.afterwards)
  }

  // MARK: Lines and limits

  @inline(__always)
  private mutating func observe(_ observation: LoadObservation, at machine: MachineID) {
    switch observation {
    case .occupancy(let node, let busy, let waiting):
      nodes[node.index].set(instance(machine, of: node), busy: busy, waiting: waiting, at: now.time)
    case .joinedLine(let node, let ticket):
      nodes[node.index].join(instance(machine, of: node), ticket: ticket, at: now.time)
    case .leftLine(let node, let ticket):
      nodes[node.index].leave(instance(machine, of: node), ticket: ticket, at: now.time)
    case .servedInVain(let node): nodes[node.index].inVain += 1
    case .backlog(let channel, let backlog):
      channels[channel.index].set(backlog, at: now, afterwards: phases.afterwards)
    case .recordsQueued(let channel, let node, let change):
      channels[channel.index].updateQueued(at: now, afterwards: phases.afterwards) { [now] in
        $0.add(change, at: machine, of: node, now: now.time)
      }
    case .handedOut(let channel, let node, let message): handOut(message, of: channel, to: node)
    case .shed(let unit):
      nodes[unit.node.index].refusals.add(at: now.time)
      endTrigger(of: unit, .refused)
    case .overflowed(let channel, _): channels[channel.index].refusals.add(at: now.time)
    case .shortCircuited(let step):
      calls[step.index].shortCircuited += 1
      calls[step.index].add(meant: 0, sent: -1, in: lastCall.period)
    case .cacheHit(let step, _): calls[step.index].cached += 1
    case .breakerOpened, .breakerClosed: break
    }
  }

  mutating func noteCrash(of machine: MachineID, _ node: NodeID) {
    nodes[node.index].crash(instance(machine, of: node), at: now.time)
    for position in channels.indices where channels[position].isQueued(at: machine) {
      channels[position].updateQueued(at: now, afterwards: phases.afterwards) { [now] in
        $0.crash(machine, now: now.time)
      }
    }
    for root in openTriggers.keys where openTriggers[root]?.machine == machine {
      endTrigger(root, of: node, .failed)
    }
  }

  @inline(__always)
  private func instance(_ machine: MachineID, of node: NodeID) -> Int {
    machine.raw == node.raw ? 0 : deployment.machines(of: node).firstIndex(of: machine) ?? 0
  }
}

extension Boxed<LoadMeter> {
  /// Out of line, so that a run without a meter does not pay for its stack frame.
  @inline(never)
  mutating func observe(_ record: ActionRecord<LabMachine>, at step: RunStep, lastFault: SimInstant) -> Bool {
    wrappedValue.observe(record, at: step, lastFault: lastFault)
  }
}
