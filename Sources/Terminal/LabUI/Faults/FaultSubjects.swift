import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Results
import Stepping
import Tracing

/// What each kind of thing can suffer.
extension FaultMenuBuilder {
  mutating func addFaults(of node: NodeID) {
    let name = graph[node].name
    let health = state.moment.nodes[node.index].health
    let gone = health == .crashed ? "\(name) has crashed already" : nil
    let still = gone ?? (health == .up || health == .slow ? nil : "\(name) is \(health.rawValue) already")
    addCrash(.crash, "crash, back after 1s", of: .node(node), refusal: gone)
    addRestart(of: name, isDown: health == .crashed)
    add(kind: "crash or pause one instance") { $0.addInstances(of: node) }
    addPartitions(of: .node(node))
    addHealing(of: .node(node), .node(name))
    addMessageFaults(from: .node(node))
    add(
      .slow, "slow by 500ms for 10s",
      .slow(node, by: .milliseconds(500), for: .seconds(10)), refusal: gone)
    add(
      .clock, "clock jumps ahead by 30s, for 10s",
      .skew(node, by: .seconds(30), for: .seconds(10)), refusal: gone)
    refuse([.unsynced], because: "its database commits at once")
    addOutages(of: .node(node), crashRefusal: gone, pauseRefusal: still)
    add(
      .refuse, "down for 10s: refuses all work", .down(node, for: .seconds(10)),
      refusal: still)
    addPoison(of: node)
    if let journal = graph[node].journal {
      addReplicas(journal.layout, called: "\(name)/journal") { .journalReplica(node, $0) }
    }
    sortByWay()
  }

  /// What runs a table is the job that makes it from its source.
  mutating func addFaults(of channel: ChannelID) {
    let name = graph[channel].name
    let isTable = graph[channel].kind == .table
    let machine = isTable ? "the table's job" : "the broker"
    let gone = state.moment.channels[channel.index].health == .crashed ? "\(name) has crashed already" : nil
    addCrash(.crash, "crash \(machine), back after 1s", of: .channel(channel), refusal: gone)
    addRestart(of: "\(name)/broker", isDown: gone != nil)
    addPartitions(of: .channel(channel))
    addHealing(of: .channel(channel), .channel(name))
    let delivers = sendsLater { $0.from == .channel(channel) && $0.content == .delivery }
    for (way, word, fault) in Self.messageWays {
      add(
        way, "\(word.rawValue) the next record", .message(fault, .channel(channel)),
        refusal: isTable ? "a table is read; it sends nothing" : delivers ? nil : Self.noLaterMessage)
    }
    refuse([.slow, .clock], because: "only for nodes")
    refuse([.unsynced], because: "\(machine) has no disk; replicas of logs can fail to sync")
    add(
      .pause, "pause \(machine) for 5s",
      .pause(.channel(channel), for: .seconds(5)), refusal: gone)
    if let log = graph[channel].log {
      addReplicas(log.layout, called: "\(name)/log") { .logReplica(channel, $0) }
    }
    if !isTable { addRedrive(of: channel) }
    sortByWay()
    addCrashOfLeader(of: channel)
  }

  /// The first line, since a change of leader is what tests a replicated log.
  private mutating func addCrashOfLeader(of channel: ChannelID) {
    guard let leader = state.replicatedLog(of: .channel(channel))?.machines.first(where: \.isOrderer),
      let target = leader.target
    else { return }
    let crash = fault(.crash(target, restart: .seconds(1), disk: .keep))
    let label = "crash the \(leader.role) of its log (\(leader.name)), back after 1s"
    add(preferring: "L", label, detail: crash.text, .fault(crash))
    moveLastLineToTop()
  }

  /// The menu of a dead-letter queue offers the redrive of each channel that parks records in it.
  private mutating func addRedrive(of channel: ChannelID) {
    let queues = graph.deadLettersByChannel()
    let sources = graph.channelIDs.filter { queues[$0.index].contains(channel) }
    for source in queues[channel.index].isEmpty && !sources.isEmpty ? sources : [channel] {
      let name = graph[source].name
      let fault = fault(.redrive(source))
      let isEmpty = state.moment.channels[source.index].deadLetters == 0
      add(
        preferring: "R", "redrive the dead letters of \(name)", detail: fault.text, .fault(fault),
        refusal: queues[source.index].isEmpty
          ? "\(name) has no dead-letter queue" : isEmpty ? "\(name) has no dead letters" : nil)
    }
  }

  /// An edge through a channel has two ways: into the channel, and out of it.
  mutating func addFaults(of edge: DrawnEdge) {
    let ends = edge.hops.flatMap { [$0.from, $0.to] }.map(state.name)
    refuse([.crash, .restart, .slow, .clock, .unsynced], because: "not for edges; select \(ends[0])")
    for hop in edge.hops {
      let (from, to) = (written(hop.from), written(hop.to))
      add(
        .partition, "partition \(from) from \(to) for 10s",
        .partition(end(hop.from), end(hop.to), oneWay: false, for: .seconds(10)))
      add(
        nil, "partition one way, from \(from) to \(to), for 10s",
        .partition(end(hop.from), end(hop.to), oneWay: true, for: .seconds(10)))
    }
    let cut = edge.hops.first { hop in
      state.moment.cuts.contains {
        [$0.from, $0.to] == [hop.from, hop.to] || [$0.to, $0.from] == [hop.from, hop.to]
      }
    }
    let hop = cut ?? edge.hops[0]
    let link = HealScope.link(texts.name(end(hop.from)), texts.name(end(hop.to)))
    add(
      .heal, "heal it", detail: "heal \(link.written), both ways", .heal(link),
      refusal: cut == nil ? "this edge is not partitioned" : nil)
    let calls = edge.hops.filter { hop in
      state.edges.contains { $0.from == hop.from && $0.to == hop.to && $0.isAnswered }
    }
    // What comes out of a channel is what its consumer sees.
    addNextMessages(
      edge.hops.reversed().map { ($0.from, $0.to, "message to \(written($0.to))") }
        + calls.map { ($0.to, $0.from, "reply from \(written($0.to))") })
    sortByWay()
  }

  mutating func addFaults(of flight: Flight) {
    let name = state.graph.words(for: flight)
    let isLast = state.moment.inFlight.last { ($0.from, $0.to) == (flight.from, flight.to) } == flight
    for (way, word, fault) in Self.messageWays {
      let isAlone = way == .reorder && isLast ? "nothing follows it yet" : nil
      let label =
        way == .delay ? "delay it by 5s" : way == .reorder ? "let the next one overtake it" : "\(word.rawValue) it"
      add(
        way, label, detail: "\(word.rawValue) the \(name)",
        .message(fault, flight.code, text: "\(word.rawValue) the \(name)"),
        refusal: isAlone)
    }
    addPartition(flight.from, flight.to)
    refuse(
      [.crash, .restart, .heal, .slow, .clock, .unsynced],
      because: "not for messages; select \(state.name(of: flight.to))")
    sortByWay()
  }

  // MARK: Parts

  mutating func addCrash(
    _ way: FaultWay?, _ label: String, of target: FaultTarget, refusal: String? = nil
  ) {
    add(way, label, .crash(target, restart: .seconds(1), disk: .keep), refusal: refusal)
  }

  /// The faults that nodes and replicas share besides a plain crash.
  mutating func addOutages(
    of target: FaultTarget, crashRefusal: String?, pauseRefusal: String?
  ) {
    add(
      .wipe, "crash and wipe the disk",
      .crash(target, restart: .seconds(1), disk: .wipe), refusal: crashRefusal)
    add(
      .stayDown, "crash permanently",
      .crash(target, restart: nil, disk: .keep), refusal: crashRefusal)
    add(
      .pause, "pause for 5s, then resume", .pause(target, for: .seconds(5)),
      refusal: pauseRefusal)
  }

  mutating func addRestart(of name: String, isDown: Bool) {
    add(
      .restart, "restart now", detail: "heal \(name)", .heal(.machine(name)),
      refusal: isDown ? nil : "it is running")
  }

  private mutating func addMessageFaults(from place: Edge.End) {
    let callers = state.edges.filter { $0.to == place && $0.isAnswered }.map(\.from)
    let outgoing = state.edges.filter { $0.from == place }
    let targets = (outgoing.map(\.to) + callers).withoutRepeats
    let callees = outgoing.filter(\.isAnswered).map(\.to)
    // What is on the wire comes before what will be.
    let sent = state.moment.inFlight.last { $0.from == place }
    let awaited = state.moment.inFlight.last { $0.to == place && $0.isReply && callees.contains($0.from) }
    func addFaults(of flight: Flight?) {
      guard let flight else { return }
      for (way, word, fault) in Self.messageWays where way != .reorder {
        let text = "\(word.rawValue) the \(state.graph.words(for: flight))"
        add(way, text, detail: "it is in flight now", .message(fault, flight.code, text: text))
      }
    }
    addFaults(of: sent)
    guard !targets.isEmpty else {
      return refuse(Self.messageWays.map(\.way), because: "\(state.name(of: place)) sends nothing")
    }
    addNextMessages(
      targets.map { (place, $0, "\(callers.contains($0) ? "reply" : "message") to \(state.name(of: $0))") }
        + callees.map { ($0, place, "reply from \(state.name(of: $0))") })
    addFaults(of: awaited)
  }

  /// Leaves out the links on which the run sends nothing more: their faults would never strike.
  private mutating func addNextMessages(_ links: [(from: Edge.End, to: Edge.End, words: String)]) {
    let open = links.filter { link in sendsLater { $0.from == link.from && $0.to == link.to } }
    if open.isEmpty { refuse(Self.messageWays.map(\.way), because: Self.noLaterMessage) }
    for (way, word, fault) in Self.messageWays {
      for link in open {
        add(
          way, "\(word.rawValue) the next \(link.words)", .message(fault, .link(from: end(link.from), to: end(link.to)))
        )
      }
    }
  }

  private static let noLaterMessage = "this run sends no later message here; step back first"

  /// True also where the run is too long to have kept its messages.
  private func sendsLater(where matches: (Passage) -> Bool) -> Bool {
    let step = state.moment.step
    return state.history.tracedSteps != nil
      || state.history.traffic.passages.contains { $0.sent.number > step && matches($0) }
  }

  private mutating func addInstances(of node: NodeID) {
    guard graph[node].machineCount > 1 else { return }
    // Work goes to the first ones.
    for instance in 1...min(3, graph[node].machineCount) {
      let name = "\(graph[node].name)/\(instance)"
      add(nil, "crash only \(name)", .crash(.node(node), restart: .seconds(1), disk: .keep), instance: instance)
      add(nil, "pause only \(name) for 1m", .pause(.node(node), for: .seconds(60)), instance: instance)
    }
  }

  private mutating func addPoison(of node: NodeID) {
    let name = graph[node].name
    let steps = graph.stepIDs.filter { graph[graph[$0].handler].node == node }
    let open = steps.filter(beginsLater)
    for id in open {
      let handler = graph[graph[id].handler].name.map { $0 + "/" } ?? ""
      let label = handler + graph[id].label
      add(.poison, "poison: the next trigger fails at \(label) each time", .poison(id))
    }
    guard open.isEmpty else { return }
    refuse(
      [.poison], because: steps.isEmpty ? "\(name) has no step of its own" : "\(name) begins no later step in this run")
  }

  /// True also where the run is too long to have kept its attempts.
  private func beginsLater(_ step: StepID) -> Bool {
    guard state.history.tracedSteps == nil, let requests = state.moment.requests else { return true }
    let now = state.moment.step
    let verb = graph[step].verb
    let hasEntries = verb.ownEffect != nil || verb.remoteCallee != nil || verb.output != nil
    return requests.attempts.entries.contains { entry in
      if hasEntries { return entry.step == step && entry.start.step > now }
      guard entry.handler == graph[step].handler, entry.end.step > now else { return false }
      return entry.start.step > now || requests.progress(of: entry.root).marks[step] == .notReached
    }
  }

  private mutating func addReplicas(_ layout: LogLayout, called name: String, _ target: (Int) -> FaultTarget) {
    add(kind: state.showsLogs ? "crash a replica of its log" : nil) { builder in
      for replica in 1...layout.machineCount {
        builder.addCrash(nil, "crash \(layout.names[replica - 1]) of \(name)", of: target(replica))
      }
    }
  }
}
