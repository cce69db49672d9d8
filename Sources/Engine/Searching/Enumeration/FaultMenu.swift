import ClusterModel
package import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
import ProgressGraph

/// What can be done to a graph at one place of a run, as the search tries it (docs/pass.md): which faults,
/// and how long they last. Made once per graph.
package final class FaultMenu: Sendable {
  /// Where a fault stands in the list of a graph's faults: an order that depends on the file alone, whatever run a
  /// fault was found in. Of two faults that lead to the same thing in as many steps, the first one is told.
  package struct Rank: Hashable, Comparable, Codable, Sendable {
    enum Kind: UInt64, Sendable {
      case crash, checkpointCrash, replicaCrash, pause, outage, partition, message, poison, slow, skew, longPause, hold
      case counterpart, lostResult
    }
    private let word: UInt64
    /// 0 for the short faults, which come first; then the lengths of a long outage.
    package var variant = 0
    /// The first variant with unlucky backoffs, which rank behind all lengths.
    static let unluckyVariants = 1 << 20

    init(_ kind: Kind, _ subject: Int, _ place: Int = 0, nth: Int = 1) {
      word = kind.rawValue << 60 | UInt64(subject) << 44 | UInt64(place) << 28 | UInt64(min(nth, 1 << 28 - 1))
    }

    /// That of a fault of another kind at the same point.
    func with(_ kind: Kind, variant: Int) -> Rank {
      Rank(word: word & ~(15 << 60) | kind.rawValue << 60, variant: variant)
    }

    private init(word: UInt64, variant: Int) { (self.word, self.variant) = (word, variant) }

    package static func < (left: Rank, right: Rank) -> Bool { (left.variant, left.word) < (right.variant, right.word) }
  }

  package let deployment: Deployment
  package let texts: FaultText
  /// Half as long again as the longest wait, so that somebody notices.
  let pause: SimDuration
  /// Longer than anybody waits for a message.
  let delay: SimDuration
  /// Shorter than the longest retry budget.
  let shortOutage: SimDuration
  package let longOutage: SimDuration
  /// As that of `RetryBudgets`. `max_outage` does not limit it.
  let beyondAllDeadlines: SimDuration
  let forgetsKeys: Bool
  let hasJitteredLimit: Bool
  /// True if a tolerance has `under`, so that no kind of fault may stand for another.
  let toleratesByFault: Bool
  /// Indexed by node: whose own faults are tried. Clients are outside, and a managed node is its provider's affair.
  let isWorker: [Bool]
  private let hasPlatform: Bool
  /// Indexed by step: how many points of its node stand before its own.
  private let pointsBefore: [Int]
  /// Indexed by machine; nil for what is no replica of a protocol, and for the engine's.
  private let targets: [FaultTarget?]

  package init(_ deployment: Deployment) {
    self.deployment = deployment
    let graph = deployment.graph
    hasPlatform = graph.isOnPlatform || graph.nodes.contains(where: \.isManaged)
    texts = FaultText(graph: graph)
    let budgets = RetryBudgets(graph: graph)
    let limit = sayable(graph.maxOutage ?? TypedDuration.longest)
    pause = min(limit, sayable(SimDuration(microseconds: budgets.longestWait.microseconds / 2 * 3)))
    delay = min(limit, sayable(budgets.longestWait + .seconds(1)))
    shortOutage = min(limit, sayable(SimDuration(microseconds: max(budgets.longest, .seconds(1)).microseconds / 2)))
    beyondAllDeadlines = budgets.beyondAllDeadlines
    longOutage = min(limit, beyondAllDeadlines)
    forgetsKeys = budgets.forgetsKeys
    toleratesByFault = graph.expectations.toleratesByFault
    hasJitteredLimit = graph.hasJitteredLimit
    isWorker = graph.nodeIDs.map { node in
      graph[node].kind != .client && !graph[node].handlers.isEmpty && !deployment.isTableJob(node)
        && !graph[node].isManaged
    }
    var seen = Array(repeating: 0, count: graph.nodes.count)
    pointsBefore = graph.steps.map { step in
      let node = graph[step.handler].node.index
      seen[node] += 1
      return 3 * (seen[node] - 1) + 1
    }
    var targets: [FaultTarget?] = Array(repeating: nil, count: deployment.machineCount)
    for placement in deployment.placements where !placement.isIdeal {
      for (position, replica) in placement.replicas.enumerated() {
        switch placement.owner {
        case .channel(let channel) where channel == deployment.engine: continue
        case .channel(let channel): targets[replica.index] = .logReplica(channel, position + 1)
        case .journal(let node): targets[replica.index] = .journalReplica(node, position + 1)
        case .table: preconditionFailure("snapshots lie in a log that never fails")
        }
      }
    }
    self.targets = targets
  }

  private var graph: Graph { _read { yield deployment.graph } }

  // MARK: At a point of a node's work

  /// A crash, and before work and steps, and in a wait, also a pause.
  ///
  /// - Parameter instance: the one to break, which has come to the point for the `nth` time; nil for all.
  func faults(at point: FaultPoint, nth: Int, instance: Int? = nil) -> [FaultSite.Offer] {
    let (site, place, hasPause): (FaultPoint.Site, Int, Bool) =
      switch point {
      case .before(let site): (site, 0, true)
      case .during(let site): (site, 1, isWait(site))
      case .after(let site): (site, 2, false)
      case .at: preconditionFailure("an instant is no point of a node's work")
      }
    let node = node(of: site)
    guard canStop(node) else { return [] }
    let longest = graph.longestStop(of: node)
    let rank =
      switch site {
      case .work: place == 0 ? 0 : 3 * graph.steps.count + 1
      case .checkpoint: 3 * graph.steps.count + 3
      case .step(let step): pointsBefore[step.index] + place
      }
    var restart = SimDuration.seconds(1)
    if case .checkpoint = site {
      // Without a time-out, the crashes around each checkpoint show all that this one would.
      guard let timeout = graph[node].transactionTimeout, graph[node].guarantee == .exactlyOnce else { return [] }
      restart = min(longOutage, sayable(timeout * 2))
    }
    let order = nth + (instance ?? 0) << 22
    let crash = FaultKind.crash(.node(node), restart: min(restart, longest), disk: .keep)
    var offers = [offer(crash, point, nth, .init(.crash, node.index, rank, nth: order), instance: instance)]
    if hasPause || toleratesByFault {
      let pause = withinRuntime(min(pause, longest), of: node)
      offers.append(
        offer(
          .pause(.node(node), for: pause), point, nth, .init(.pause, node.index, rank, nth: order), instance: instance))
    }
    return offers + reroutings(at: point, nth: nth, instance: instance, rank: offers[0].rank)
  }

  /// Takes an instance out of the load balancer once it has written to its memory, so that later work goes to another.
  private func reroutings(at point: FaultPoint, nth: Int, instance: Int?, rank: Rank) -> [FaultSite.Offer] {
    guard instance != nil, case .after(.step(let step)) = point, graph[step].writesRow,
      graph.rowStorage(at: step) == .memory
    else { return [] }
    let node = node(of: .step(step))
    guard graph[node].machineCount > 1 else { return [] }
    return [min(longOutage, FaultCondition.longestShortFault), longOutage].withoutRepeats.enumerated().map {
      offer(.down(node, for: $1), point, nth, rank.with(.outage, variant: $0), instance: instance)
    }
  }

  /// A restart between two pieces of work, which loses nothing but memory. A provider does that to a managed node too.
  func idleRestart(of node: NodeID, at instant: SimInstant, nth: Int) -> FaultSite.Offer {
    let rank = Rank(.crash, node.index, 3 * graph.steps.count + 4, nth: nth)
    return offer(.crash(.node(node), restart: .zero, disk: .keep), .at(instant), 1, rank)
  }

  /// A crash just before a buffered message leaves. Its handler may have answered by then, and no step lies there.
  func crashes(withBufferOf step: StepID, filledAt instant: SimInstant, nth: Int) -> [FaultSite.Offer] {
    let node = node(of: .step(step))
    guard canStop(node) else { return [] }
    let crash = FaultKind.crash(.node(node), restart: briefCrash(of: node), disk: .keep)
    let last = previous(instant + NodeMachine.linger + .microseconds(-1))
    return [offer(crash, .at(last), 1, .init(.crash, node.index, pointsBefore[step.index] + 1, nth: 1 << 21 + nth))]
  }

  /// The step acts and reports an error, where something reacts to that. Otherwise a crash after it does the same.
  func lostResults(of step: StepID, nth: Int) -> [FaultSite.Offer] {
    let node = graph[self.node(of: .step(step))]
    guard graph.canLoseResult(step), !graph.isOnPlatform else { return [] }
    let isRetried = graph.retry(of: step, after: .timeout).allowsAnother(after: 0)
    // A durable run repeats the step after a crash, too.
    let isOwnRetry = isRetried && (node.work != .durable || node.isManaged || toleratesByFault)
    let hasUndo = graph.steps[...step.index].contains { $0.handler == graph[step].handler && $0.undo != nil }
    let isHandled = graph.activity(around: step) != nil || !graph.catchers(of: step).isEmpty || hasUndo && !isRetried
    guard isOwnRetry || isHandled else { return [] }
    return [offer(.lostResult(step), .at(.start), nth, .init(.lostResult, step.index, nth: nth))]
  }

  private func canStop(_ node: NodeID) -> Bool { isWorker[node.index] || mustRideOut(.node(node)) }

  private func briefCrash(of node: NodeID) -> SimDuration { min(.seconds(1), graph.longestStop(of: node)) }

  /// A platform ends a function at its `max_runtime`, which a crash shows: it never wakes up days later.
  private func withinRuntime(_ duration: SimDuration, of node: NodeID) -> SimDuration {
    let isKilled = hasPlatform && graph[node].kind == .function && duration >= graph[node].maxRuntime ?? .forever
    return isKilled ? belowRuntime(duration, of: node) : duration
  }

  /// Shortened so that an attempt which is held up for this long is not killed.
  func belowRuntime(_ duration: SimDuration, of node: NodeID) -> SimDuration {
    guard let limit = graph[node].maxRuntime else { return duration }
    // The rest is for its work.
    return min(duration, sayable(SimDuration(microseconds: limit.microseconds / 10 * 9)))
  }

  /// The same for a long outage, where the design comes from a platform's files. A `managed` node alone caps nothing.
  func onPlatform(_ duration: SimDuration, of node: NodeID) -> SimDuration {
    graph.isOnPlatform ? withinRuntime(duration, of: node) : duration
  }

  private func isWait(_ site: FaultPoint.Site) -> Bool {
    guard case .step(let step) = site, case .wait = graph[step].verb else { return false }
    return true
  }

  /// Nodes as the timers that trigger them go off first: a crash then makes them miss one.
  func crashesAtFirings() -> [FaultSite.Offer] {
    TimerSchedule(graph, load: .single).firings.filter { canStop($0.firing.node) }.enumerated()
      .flatMap { number, due in
        let node = due.firing.node
        let instant = SimInstant.start + sayable(due.instant - .start)
        let crash = offer(
          .crash(.node(node), restart: briefCrash(of: node), disk: .keep), .at(instant), 1,
          .init(.crash, node.index, 3 * graph.steps.count + 2, nth: number + 1))
        return [crash] + outages(besideCrashAtFiring: crash, of: node)
      }
  }

  private func node(of site: FaultPoint.Site) -> NodeID {
    switch site {
    case .work(let node), .checkpoint(let node): node
    case .step(let step): graph[graph[step].handler].node
    }
  }

  /// Crashes of a stream job or table around a checkpoint: with everything since the last one still to lose, and with
  /// the news of it still on its way. No step lies there.
  func faults(atCheckpointOf node: NodeID, _ instant: SimInstant, nth: Int) -> [FaultSite.Offer] {
    guard graph.longestStop(of: node) > .zero else { return [] }
    let table = deployment.tableJobs.firstIndex(of: node).map { FaultTarget.channel(ChannelID($0)) }
    return [instant + .milliseconds(-1), instant].enumerated().map { position, moment in
      let sayable = SimInstant.start + sayable(moment - .start)
      return offer(
        .crash(table ?? .node(node), restart: briefCrash(of: node), disk: .keep), .at(max(.start, sayable)), 1,
        .init(.checkpointCrash, node.index, position, nth: nth))
    }
  }

  // MARK: At an append to a log

  /// Crashes of the replicas, with and without what is not synced.
  func faults(ofPlacement position: Int, at instant: SimInstant, nth: Int) -> [FaultSite.Offer] {
    var offers: [FaultSite.Offer] = []
    for (number, replica) in deployment.placements[position].replicas.enumerated() {
      guard let target = targets[replica.index] else { continue }
      for (fate, disk) in [DiskFate.keep, .loseUnsynced].enumerated() {
        offers.append(
          offer(
            .crash(target, restart: .seconds(1), disk: disk), .at(instant), 1,
            .init(.replicaCrash, graph.channels.count + position, 2 * number + fate, nth: nth)))
      }
    }
    return offers
  }

  /// The first whole millisecond after an instant: what began then is still being written.
  func next(_ instant: SimInstant) -> SimInstant {
    .start + sayable(instant - .start + SimDuration(microseconds: 1))
  }

  /// The crash of the broker of a channel, as its log is first written.
  func brokerCrash(of channel: ChannelID, at instant: SimInstant) -> FaultSite.Offer? {
    guard channel != deployment.engine, graph[channel].kind != .table else { return nil }
    return offer(
      .crash(.channel(channel), restart: .seconds(1), disk: .keep), .at(instant), 1,
      .init(.replicaCrash, channel.index))
  }

  /// Crashes of a process that is broker and log, once it has confirmed a record: the sender will not repeat it.
  func serverCrashes(of channel: ChannelID, at instant: SimInstant) -> [FaultSite.Offer] {
    guard graph[channel].isOneProcess, graph[channel].log?.syncInterval != nil,
      let placement = deployment.placements.firstIndex(where: { $0.owner == .channel(channel) })
    else { return [] }
    return faults(ofPlacement: placement, at: instant, nth: 0)
  }

  /// The last instant that a file can name and that is not after this one.
  func previous(_ instant: SimInstant) -> SimInstant { next(instant) + .milliseconds(-1) }

  // MARK: To a message

  func faults(onMessage nth: Int, of link: FaultWalk.Link, number: Int, hasSuccessor: Bool) -> [FaultSite.Offer] {
    let place = FaultLink.link(from: end(link.from), to: end(link.to))
    let ends = hasPlatform ? graph.nodeIDs.filter { [link.from, link.to].contains(deployment.machine(of: $0)) } : []
    var kinds: [MessageFault] = [.drop, .duplicate, .delay(by: ends.reduce(delay, withinRuntime))]
    // A managed workflow invokes a function once for each attempt.
    let isInvocation =
      ends.contains { graph[$0].isManaged && graph[$0].work == .durable }
      && ends.contains { graph[$0].kind == .function }
    if isInvocation || [link.from, link.to].contains(where: { deduplicates(end($0)) }) {
      kinds.removeAll { $0 == .duplicate }
    }
    if hasSuccessor { kinds.append(.reorder) }
    return kinds.enumerated().map { position, kind in
      offer(.message(kind, place), .at(.start), nth, .init(.message, number, 4 * nth + position))
    }
  }

  /// A platform's deduplicating FIFO queues store and hand out a message once. A lease that ends still delivers it
  /// again.
  private func deduplicates(_ target: FaultTarget) -> Bool {
    guard graph.isOnPlatform, case .channel(let channel) = target else { return false }
    return graph[channel].kind == .queue && graph[channel].isFifo && graph[channel].sendMemory != .none
  }

  /// Where the engine makes a request on a node's behalf: to a file that is a message from that node
  /// (`FaultPlanner`), so that it counts on the node's link, too.
  func caller(of envelope: Envelope<LabMachine>) -> MachineID? {
    guard let engine = deployment.engine, envelope.from == deployment.broker(of: engine),
      case .node(.request(let request)) = envelope.message
    else { return nil }
    return deployment.machine(of: graph[graph[request.step].handler].node)
  }

  // MARK: From the start

  func outages(of node: NodeID) -> [FaultSite.Offer] {
    guard isWorker[node.index] else { return [] }
    // Down from the very start would mean that it never had a position.
    let start = SimInstant.start + (graph.topicsReadFromLatest(by: node).isEmpty ? .zero : .milliseconds(1))
    let short = offer(.down(node, for: shortOutage), .at(start), 1, .init(.outage, node.index))
    let all = [short] + (prolonged(short).map { [$0] } ?? [])
    guard graph[node].machineCount > 1 else { return all }
    return all + [offer(.down(node, for: longOutage), .at(start), 1, .init(.outage, node.index, 2), instance: 1)]
  }

  func partitions(of link: FaultWalk.Link, number: Int) -> [FaultSite.Offer] {
    guard canCut(link) else { return [] }
    let cut = FaultKind.partition(end(link.from), end(link.to), oneWay: false, for: shortOutage)
    let short = offer(cut, .at(.start), 1, .init(.partition, number))
    return [short] + (prolonged(short).map { [$0] } ?? [])
  }

  /// The store of a platform's starts is part of the state machine, and never cut off.
  func canCut(_ link: FaultWalk.Link) -> Bool {
    !graph.isOnPlatform || ![link.from, link.to].contains(deployment.engine.map(deployment.broker))
  }

  func poisons(of step: StepID) -> [FaultSite.Offer] {
    let node = graph[graph[step].handler].node
    guard isWorker[node.index] || graph[node].isManaged else { return [] }
    // Of a state machine only what it calls can fail: a `Catch` on another task is a branch of the design.
    if graph.isOnPlatform, graph[node].isManaged {
      guard case .call = graph[step].verb else { return [] }
    }
    guard !graph[step].verb.isTransaction, !graph[step].verb.isBlock, !graph[step].verb.endsHandler else { return [] }
    guard !graph[step].verb.startsTask else { return [] }
    // Only a bad record behind a good one brings that back with it.
    let isBatched = graph[graph[step].handler].readers.contains { $0.batch > 1 && ($0.partial == .all || $0.polls) }
    // A stream job goes back to its checkpoint, which may lie before the first of two triggers.
    let isReplayed = graph[node].kind == .stream && graph.usualLoad.count > 1
    return (isBatched || isReplayed ? [1, 2] : [1]).map {
      offer(.poison(step), .at(.start), $0, .init(.poison, step.index, nth: $0))
    }
  }

  /// A producer that stores its message twice.
  func doubledRecord(in channel: ChannelID) -> FaultSite.Offer? {
    guard channel != deployment.engine, graph[channel].kind != .table, !deduplicates(.channel(channel)),
      !graph.hasOnlyTransactionalWriters(channel)
    else {
      return nil
    }
    return offer(
      .message(.duplicate, .channel(channel)), .at(.start), 1, .init(.message, 1 << 15 + channel.index))
  }

  // MARK: What a file can say

  func offer(_ kind: FaultKind, _ point: FaultPoint, _ nth: Int, _ rank: Rank, instance: Int? = nil)
    -> FaultSite.Offer
  {
    var fault = Fault(kind: kind, point: point, nth: nth, text: "")
    fault.instance = instance
    fault.text = texts.text(of: fault)
    return FaultSite.Offer(fault: fault, rank: rank)
  }

  func link(_ from: FaultTarget, _ to: FaultTarget) -> FaultWalk.Link {
    FaultWalk.Link(from: machine(at: from), to: machine(at: to))
  }

  private func machine(at end: FaultTarget) -> MachineID {
    switch end {
    case .node(let node): deployment.machine(of: node)
    case .channel(let channel): deployment.broker(of: channel)
    case .logReplica, .journalReplica: preconditionFailure("the search breaks links of nodes and brokers")
    }
  }

  func end(_ machine: MachineID) -> FaultTarget {
    let node = NodeID(raw: machine.raw)
    if machine.index < graph.nodes.count, !deployment.isTableJob(node) { return .node(node) }
    guard let channel = deployment.brokers.firstIndex(of: machine) else {
      preconditionFailure("links join nodes and brokers")
    }
    return .channel(ChannelID(channel))
  }
}

/// The next whole millisecond: a file says nothing finer, and what the search finds is run again from its text.
private func sayable(_ length: SimDuration) -> SimDuration {
  .milliseconds(length.microseconds / 1_000 + (length.microseconds % 1_000 == 0 ? 0 : 1))
}
