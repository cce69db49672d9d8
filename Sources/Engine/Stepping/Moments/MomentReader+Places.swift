import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import LogPictures
import LogStories
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation
import Text
import Tracing

/// What each place says of itself and of others, in the order in which a person who looks for a fault asks.
extension MomentReader {
  // MARK: Nodes

  func note(_ count: WorkTally.NodeCount) -> String {
    if count.running > 0 { return "\(count.running) running" }
    if count.finished > 0 { return "\(count.finished) handled" }
    return count.failed > 0 ? "\(count.failed) failed" : ""
  }

  /// What a person who looks for a fault wants to know comes first: is it well, what went wrong, who waits for whom.
  private func trouble(at place: Edge.End, in track: LabTrack, _ waits: Waits) -> [Fact] {
    var facts: [Fact] = []
    if case .node(let node) = place {
      let targets = waits.targets(of: node)
      if !targets.isEmpty { facts.append(Fact(.waitsOn, targets.joined(separator: ", "))) }
    }
    let waiters = waits.waiters(for: place)
    if !waiters.isEmpty { facts.append(Fact(.blocks, waiters.joined(separator: ", "))) }
    return facts + track.troubles.latest(at: place, in: branch.trace).map { Fact($0) }
  }

  private func source(of place: Edge.End) -> [Fact] {
    guard let sources = directory.sources else { return [] }
    let guesses = sources.guesses[place].map { [Fact(.guess, $0.joined(separator: "; "))] } ?? []
    return guesses + [Fact(.source, sources[place])]
  }

  /// A node is as well as its best instance.
  func representative(of node: NodeID, in track: LabTrack) -> MachineID {
    deployment.machines(of: node).first { health(of: $0, in: track) == .up } ?? deployment.machine(of: node)
  }

  private func instances(of node: NodeID, in track: LabTrack) -> [Fact] {
    deployment.machines(of: node).compactMap { machine in
      guard let number = deployment.instance(at: machine) else { return nil }
      return Fact(
        "instance \(number)", "\(state(of: machine, in: track)), \(track.tally.inHand[machine.index].running) running")
    }
  }

  func facts(of node: NodeID, in survey: TrackSurvey) -> [Fact] {
    let track = survey.track
    let machine = representative(of: node, in: track)
    let slot = track.execution.simulator.cluster[machine]
    let count = track.tally.nodes[node.index]
    var facts =
      [Fact(.state, state(of: machine, in: track))] + instances(of: node, in: track)
      + trouble(at: .node(node), in: track, survey.waits) + locksAndRows(of: node, in: survey)
    if branch.load != nil, let pressure = track.execution.meter?.pressure(on: .node(node)), let places = pressure.places
    {
      facts += [
        Fact(.places, pressure.busy, " of \(places) held"), Fact(.waiting, pressure.waiting),
        Fact(.refused, pressure.refused),
      ]
    }
    facts += [
      running(count.running, in: slot),
      Fact(.attempts, count.attempts),
      Fact(.finished, count.finished, count.failed > 0 ? ", failed \(count.failed)" : ""),
    ]
    let effects = count.effects.map { "\(deployment.graph[$0.name]) \($0.count)" }
    if !effects.isEmpty { facts.append(Fact(.effects, effects.joined(separator: ", "), count: count.effects[0].count)) }
    if count.openCalls + count.callsFailed > 0 {
      facts.append(Fact(.calls, count.openCalls, " open, \(count.callsFailed) failed"))
    }
    if let state = slot.machine.node, state.waitingUnits + state.unreadSignals > 0 {
      facts.append(Fact(.waits, state.waitingUnits, ", unread signals \(state.unreadSignals)"))
    }
    facts += streamFacts(of: slot) + batches(of: node)
    facts.append(Fact(.inbox, survey.inboxes[machine] ?? 0))
    facts.append(Fact(.disk, slot.pendingWrites.count, " unsynced"))
    facts.append(Fact(.timers, slot.timers.filter { $0.purpose == .work }.count))
    facts += logFacts(of: .journal(node), in: track) + directory.links.facts(of: .node(node))
    if graph[node].busy != .wait { facts.append(Fact("if busy", graph[node].busy.rawValue)) }
    if let engine = graph[node].engine { facts.append(Fact(.engine, engine)) }
    return facts + [Fact(.work, graph[node].work.rawValue)] + source(of: .node(node))
  }

  /// Nothing in a design without rows or leases.
  private func locksAndRows(of node: NodeID, in survey: TrackSurvey) -> [Fact] {
    let execution = survey.track.execution
    guard deployment.hasRows || graph[node].lockLease != nil,
      case .node(let store) = execution.simulator.cluster[representative(of: node, in: survey.track)].store
    else { return [] }
    guard survey.track.isTraced, branch.trace.count <= RowFacts.longestTrace else {
      return store.locks.isEmpty ? [] : [Fact(.locks, store.locks.count, " held")]
    }
    func value(_ lineage: Lineage) -> String {
      execution.deployment.label(ofLockIn: node, for: lineage)
    }
    let past = branch.trace.prefix { $0.step <= survey.track.step }
    let known = RowFacts(of: node, in: past)
    let running = survey.waits.lineages(at: node, isRunning: true)
    let held =
      graph[node].lockLease == nil
      ? running.map { (value: value($0), holder: graph.label(ofRoot: $0.root)) } : known.leased
    var locks = held.map { "\($0.value) by \($0.holder)" }
    var blocked = survey.waits.lineages(at: node, isRunning: false).filter { lineage in
      held.contains { $0.value == value(lineage) }
    }.map { "\(graph.label(ofRoot: $0.root)) needs \(value($0))" }
    if store.locks.count > held.count {
      locks.append("\(store.locks.count - held.count) of open transactions")
    }
    if !store.locks.isEmpty {
      blocked += known.waitingWrites.map { "\(graph.label(ofRoot: $0.root)) needs the row \($0.row)" }
    }
    return rowFacts(at: node, in: survey.track) + RowFacts.fact(.locks, locks)
      + RowFacts.fact(.blocked, blocked) + RowFacts.fact(.rows, known.written)
  }

  private func batches(of node: NodeID) -> [Fact] {
    let readers = graph[node].handlers.flatMap { handler in
      graph[handler].channels.map { graph.reader(handler, of: $0) }
    }
    let words = readers.filter { $0.batch > 1 }.map { reader in
      "up to \(reader.batch) from \(graph[reader.channel].name)"
        + (reader.window > .zero ? " within \(reader.window.written)" : "")
    }
    return words.isEmpty ? [] : [Fact(.batch, words.joined(separator: "; "))]
  }

  private func running(_ count: Int, in slot: Slot<LabMachine>) -> Fact {
    guard slot.status == .up, let machine = slot.machine.node, case let branches = machine.strandCount,
      branches > 0
    else { return Fact(.running, count) }
    var fact = Fact(.running, count, ", \(branches) branch\(branches == 1 ? "" : "es")")
    fact.formerReading = "\(count), \(counted(branches, "strand"))"
    return fact
  }

  /// What a stream job, or a table's, has made last and what a crash would take back.
  private func streamFacts(of slot: Slot<LabMachine>) -> [Fact] {
    guard let machine = slot.machine.node, machine.isStream else { return [] }
    return [
      machine.checkpoints == 0 ? Fact(.checkpoint, "none yet") : Fact(.checkpoint, Int(machine.checkpoints)),
      slot.isRunning ? Fact(.sinceThen, machine.uncommittedRecords, " processed") : Fact(.sinceThen, "nothing"),
    ]
  }

  // MARK: Channels

  /// Messages that nobody has finished yet.
  private func waiting(in channel: ChannelID, _ track: LabTrack) -> Int? {
    deployment.brokers[channel.index].flatMap(track.backlog)
  }

  /// Records that are hidden from other readers, and for how long a reader may keep one.
  private func holds(of channel: ChannelID, in track: LabTrack) -> [Fact] {
    guard let broker = deployment.brokers[channel.index],
      let machine = track.execution.simulator.cluster[broker].machine.broker
    else { return [] }
    let held = machine.lanes.reduce(0) { $0 + $1.out.count }
    return held == 0 ? [] : [Fact(.held, held, " by readers, each for up to \(graph[channel].hold.written)")]
  }

  func note(of channel: ChannelID, in track: LabTrack) -> String {
    guard let count = waiting(in: channel, track) else { return "" }
    guard count > 0 else { return "empty" }
    guard graph[channel].isOrdered, (2...Self.mostListedPartitions).contains(graph[channel].partitions),
      let broker = deployment.brokers[channel.index],
      let lanes = track.execution.simulator.cluster[broker].machine.broker?.lanes
    else { return "\(count) waiting" }
    var counts = Array(repeating: 0, count: graph[channel].partitions)
    for lane in lanes { counts[lane.partition] += lane.entries.count }
    return "\(count) waiting (\(counts.enumerated().map { "p\($0): \($1)" }.joined(separator: ", ")))"
  }

  private static let mostListedPartitions = 4

  /// How far each consumer of a topic has come: `mailer at 6, 3 behind`.
  func consumers(of channel: ChannelID, in track: LabTrack) -> [String] {
    guard let broker = deployment.brokers[channel.index],
      let machine = track.execution.simulator.cluster[broker].machine.broker
    else { return [] }
    return machine.lanes.compactMap { lane in
      guard let group = lane.group else { return nil }
      let partition = graph[channel].partitions > 1 ? "/\(lane.partition)" : ""
      let place = lane.entries.first.map { "at \($0.offset), \(lane.entries.count) behind" } ?? "up to date"
      // The job behind a table reads too, and stands in no file.
      return "\(deployment.graph[group].name)\(partition) \(place)"
    }
  }

  func facts(of channel: ChannelID, in track: LabTrack, _ waits: Waits) -> [Fact] {
    guard graph.logAlone == nil else { return logFacts(of: .channel(channel), in: track) }
    let count = track.tally.channels[channel.index]
    var facts: [Fact] = []
    if let broker = deployment.brokers[channel.index] { facts.append(Fact(.broker, state(of: broker, in: track))) }
    facts += trouble(at: .channel(channel), in: track, waits)
    if let job = deployment.tableJobs[channel.index] {
      facts += streamFacts(of: track.execution.simulator.cluster[deployment.machine(of: job)])
      return facts + directory.links.facts(of: .channel(channel)) + source(of: .channel(channel))
    }
    facts.append(waiting(in: channel, track).map { Fact(.waiting, $0) } ?? Fact(.waiting, "-"))
    facts += holds(of: channel, in: track)
    let consumers = consumers(of: channel, in: track)
    if !consumers.isEmpty { facts.append(Fact(.consumers, consumers.joined(separator: "; "))) }
    facts.append(Fact(.stored, count.stored))
    facts.append(Fact(.delivered, count.delivered, ", lease ended \(count.expired)"))
    facts.append(Fact(.done, count.acknowledged))
    if count.skipped > 0 { facts.append(Fact(.skipped, count.skipped, " after an error")) }
    if count.deleted > 0 { facts.append(Fact(.deleted, count.deleted)) }
    if count.parked + count.dropped > 0 {
      facts.append(Fact(.givenUp, count.parked, " parked, \(count.dropped) dropped"))
    }
    facts += logFacts(of: .channel(channel), in: track) + directory.links.facts(of: .channel(channel))
    if let product = graph[channel].product { facts.append(Fact(.product, product)) }
    return facts + source(of: .channel(channel))
  }

  // MARK: Logs

  private func logFacts(of owner: Deployment.LogOwner, in track: LabTrack) -> [Fact] {
    guard let placement = directory.logOfOwner[owner].map({ deployment.placements[$0] }) else { return [] }
    var facts = [Fact(.log, placement.runs.rawValue)]
    let weakened = placement.specification.weakenedKnobs
    if !weakened.isEmpty { facts.append(Fact(.weakened, weakened.joined(separator: " "))) }
    let layout = placement.specification.layout
    let names = layout.names
    for (position, machine) in placement.replicas.enumerated() {
      let slot = track.execution.simulator.cluster[machine]
      guard let words = slot.replicaWords ?? stateWords(of: slot, in: placement) else { continue }
      var fact = Fact(names[position], slot.isRunning ? words : state(of: machine, in: track))
      fact.role = layout.role(at: position)
      facts.append(fact)
    }
    return facts
  }

  /// The machines of the bench have no status line.
  private func stateWords(of slot: Slot<LabMachine>, in log: Deployment.LogPlacement) -> String? {
    guard graph.logAlone != nil, case .replica(let replica) = slot.machine else { return nil }
    return deployment.narration(of: log).map { $0.state(of: replica) }
      .map { ([$0.role] + $0.details).joined(separator: ", ") }
  }

  // MARK: Machines

  func health(of machine: MachineID, in track: LabTrack) -> PlaceStatus.Health {
    switch track.execution.condition(of: machine) {
    case .crashed: .crashed
    case .paused: .paused
    case .down: .down
    case .slow: .slow
    case .skewed, .cutOff, nil: .up
    }
  }

  private func state(of machine: MachineID, in track: LabTrack) -> String {
    let lives = track.execution.simulator.cluster[machine].incarnation
    let state =
      switch health(of: machine, in: track) {
      case .up: "up"
      case .crashed: "CRASHED"
      case .paused: "PAUSED"
      case .down: "DOWN, refuses all work"
      case .slow: "slow"
      }
    return lives > 0 ? "\(state), restarted \(counted(Int(lives), "time"))" : state
  }
}
