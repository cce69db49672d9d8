import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
package import ProgressGraph
import Results
import Simulation

/// One place in a run where one fault can strike.
package struct FaultSite: Sendable {
  package struct Offer: Sendable {
    package var fault: Fault
    package var rank: FaultMenu.Rank
    /// Outlasts every deadline, and stands for all shorter lengths too.
    package var isLong = false
    /// Of a long outage, the length of the short fault that is tried at the same place.
    var shortLength: SimDuration?
  }

  package var offer: Offer
  /// How many actions are done before the one in which it strikes; 0 for what strikes as the run begins.
  let action: Int
  /// How many points or messages that fit have come before that action.
  let matched: Int
  /// True where the run is to be made from the start: the fault lies before everything that was seen.
  let isFromStart: Bool
  /// What was observed last before it in its action, which tells what work it strikes.
  var occasion: WorkObservation?
  /// Nil for a fault that strikes no message.
  var message: MessageKind?

  /// True for a place that the run comes to for the first time, and for an instant.
  var isNews: Bool { offer.fault.nth == 1 && (message == nil || offer.rank.variant == 0) }
  /// Pairs are made of the short faults and of the outages from the start.
  package var isPaired: Bool {
    offer.rank.variant == 0 || offer.isLong && offer.fault.point == .at(.start) && isFromStart
  }
}

/// Reads a run, action by action, and tells where it could be broken.
///
/// A value beside the run: a copy goes on with the copy of the run. Every fault is told in the action in which it would
/// strike, so that a run with the fault can go on from a snapshot made just before.
struct FaultWalk: Sendable {
  struct Link: Hashable, Sendable {
    let from: MachineID
    let to: MachineID
  }

  /// A point of a node's work: at all its instances, or at one.
  private struct Place: Hashable, Sendable {
    let point: FaultPoint
    let instance: Int?
  }

  let menu: FaultMenu
  /// The points, messages and appends beyond a limit, since `limitRepetitions` if that was called.
  private(set) var omissions = Omissions()
  /// Occurrences of one point, messages of one link, appends to one log: how many of each are told, from where this
  /// was last set.
  private var limit: Int?
  /// Messages of each link over the whole run, where that is known: the last one has no successor to be overtaken by.
  private var totals: [Link: Int]?
  private var counts: [Place: Int] = [:]
  /// Occurrences before the limit was set.
  private var uncounted: [Place: Int] = [:]
  /// Counted in the order of their first message.
  private var linkNumbers: [Link: Int] = [:]
  private(set) var messages: [Link: Int] = [:]
  private var uncountedMessages: [Link: Int] = [:]
  /// What was told from the start already.
  private var isPartitionTold: Set<Link> = []
  private var isOutageTold: [Bool]
  private var isPoisonTold: [Bool]
  private var isDoublingTold: [Bool]
  /// Faults that wait for their instant.
  private var timed: [(offer: FaultSite.Offer, occasion: WorkObservation?, message: MessageKind?)] = []
  /// Indexed by node: how often it has taken work, sent a message or done an effect. Between two of these, a long
  /// outage leaves the same behind wherever it begins.
  private var activity: [Int]
  /// The activity at which each fault of a node was last prolonged.
  private var prolongedAt: [Prolonged: Int] = [:]
  private struct Prolonged: Hashable, Sendable {
    let kind: FaultKind
    let instance: Int?
  }
  /// When an outage last began, by its kind.
  private var lastOutage: [FaultKind: SimInstant] = [:]
  private struct Appends: Sendable {
    /// The instant after it that a fault can name.
    var last: SimInstant?
    var count = 0
    /// Those before the limit was set.
    var uncounted = 0
  }
  /// By placement: when its log was appended to.
  private var appends: [Appends]
  /// By node: its checkpoints.
  private var checkpoints: [[SimInstant]]
  /// The nodes that have written to their memory since they were last idle.
  private var memoryWriters: [NodeID] = []
  private let placementOfReplica: [Int?]

  /// The appends to one log at which its replicas are crashed, and the checkpoints of one job.
  private static let appendLimit = 4

  init(_ menu: FaultMenu) {
    self.menu = menu
    let deployment = menu.deployment
    isOutageTold = Array(repeating: false, count: deployment.graph.nodes.count)
    isPoisonTold = Array(repeating: false, count: deployment.graph.steps.count)
    isDoublingTold = Array(repeating: false, count: deployment.graph.channels.count)
    activity = Array(repeating: 0, count: deployment.graph.nodes.count)
    checkpoints = Array(repeating: [], count: deployment.graph.nodes.count)
    appends = Array(repeating: Appends(), count: deployment.placements.count)
    var placementOfReplica: [Int?] = Array(repeating: nil, count: deployment.machineCount)
    for (position, placement) in deployment.placements.enumerated() {
      for replica in placement.replicas { placementOfReplica[replica.index] = position }
    }
    self.placementOfReplica = placementOfReplica
  }

  private var deployment: Deployment { menu.deployment }

  /// From here on only so many more of each kind are told: work that is tried for ever has no end of points.
  mutating func limitRepetitions(to limit: Int, totals: [Link: Int]) {
    self.limit = limit
    self.totals = totals
    omissions = Omissions()
    uncounted = counts
    uncountedMessages = messages
    for placement in appends.indices { appends[placement].uncounted = appends[placement].count }
  }

  // MARK: Reading

  /// - Parameters:
  ///   - run: just after the action whose events it shows.
  /// - Returns: the faults that would strike in that action, and those from the start that only now concern anything.
  mutating func read(_ run: Execution) -> [FaultSite] {
    let cluster = run.simulator.cluster
    let now = run.simulator.now
    var found = Found(action: max(0, run.simulator.steps - 1), isFromStart: run.simulator.steps == 0)
    takeDue(at: now, into: &found)
    if run.simulator.steps == 0 { found.addFromStart(menu.crashesAtFirings()) }
    for event in run.simulator.events {
      switch event {
      case .observed(let machine, .log(.appended)): noteAppend(at: machine, now)
      case .observed(_, .work(.checkpointed(let unit, _))): noteCheckpoint(of: unit.node, now, &found)
      case .observed(let machine, .work(let observation)):
        found.machine = machine
        found.occasion = observation
        note(observation, at: now, &found)
      case .sent(let id):
        if let envelope = cluster[id] { note(envelope, at: now, &found) }
      case .observed, .delivered, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned,
        .writeStarted, .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing,
        .accepting, .severed, .healed:
        break
      }
    }
    if !memoryWriters.isEmpty { noteIdleNodes(in: cluster, at: now, &found) }
    return found.sites + prolong(found.sites)
  }

  /// What was still to come when the run came to rest.
  mutating func finish(_ run: Execution) -> [FaultSite] {
    var found = Found(action: run.simulator.steps, isFromStart: false)
    takeDue(at: .distantFuture, into: &found)
    return found.sites + prolong(found.sites)
  }

  /// The long outages that begin where these short faults do. After the whole action, because that is when they begin.
  private mutating func prolong(_ sites: [FaultSite]) -> [FaultSite] {
    guard limit == nil else { return [] }
    var long: [FaultSite] = []
    for var site in sites where site.offer.rank.variant == 0 {
      let short = site.offer
      guard isWorthProlonging(site), let prolonged = menu.prolonged(short) else { continue }
      for case let offer? in [prolonged, menu.longPause(insteadOf: short), menu.skew(insteadOf: short)] {
        site.offer = offer
        long.append(site)
      }
    }
    return long
  }

  private mutating func isWorthProlonging(_ site: FaultSite) -> Bool {
    let fault = site.offer.fault
    switch (fault.kind, fault.point) {
    case (.message(.delay, _), _): return menu.toleratesByFault || site.message?.carriesWork == true
    // Replicas elect a leader without the one that is away, however long that takes: its first append shows it.
    case (.crash(.logReplica, _, let disk), _), (.crash(.journalReplica, _, let disk), _):
      return disk == .keep && prolongedAt.updateValue(0, forKey: Prolonged(kind: fault.kind, instance: nil)) == nil
    case (.crash, .at): return true
    // Every crash has its pause then.
    case (.pause, _) where menu.forgetsKeys: return false
    case (.crash(.node(let node), _, _), _), (.pause(.node(let node), _), _):
      let key = Prolonged(kind: fault.kind, instance: fault.instance)
      return prolongedAt.updateValue(activity[node.index], forKey: key) != activity[node.index]
    case (.crash, _), (.pause, _), (.down, _), (.slow, _), (.skew, _), (.partition, _), (.message, _), (.poison, _),
      (.lostResult, _), (.deploy, _), (.hold, _), (.redrive, _):
      return false
    }
  }

  private struct Found {
    let action: Int
    let isFromStart: Bool
    var sites: [FaultSite] = []
    var occasion: WorkObservation?
    var machine = MachineID(0)
    /// What has been counted in this action so far, as often as it was.
    var points: [Place] = []
    var links: [Link] = []

    mutating func add(_ offers: [FaultSite.Offer], matched: Int = 0, message: MessageKind? = nil) {
      for offer in offers {
        sites.append(
          FaultSite(
            offer: offer, action: action, matched: matched, isFromStart: isFromStart, occasion: occasion,
            message: message))
      }
    }

    mutating func addFromStart(_ offers: [FaultSite.Offer]) {
      for offer in offers { sites.append(FaultSite(offer: offer, action: 0, matched: 0, isFromStart: true)) }
    }
  }

  private mutating func takeDue(at now: SimInstant, into found: inout Found) {
    guard !timed.isEmpty else { return }
    timed.removeAll { offer, occasion, message in
      if case .at(let instant) = offer.fault.point, instant > now { return false }
      found.occasion = occasion
      found.add([offer], message: message)
      return true
    }
    found.occasion = nil
  }

  // MARK: Work

  private mutating func note(_ observation: WorkObservation, at now: SimInstant, _ found: inout Found) {
    switch observation {
    case .arrived(let unit, _):
      noteInvolvement(of: unit.node, &found)
      activity[unit.node.index] += 1
      note(.before(.work(unit.node)), &found)
    case .began(_, let step):
      if !isPoisonTold[step.index] {
        isPoisonTold[step.index] = true
        found.addFromStart(menu.poisons(of: step))
      }
      note(.before(.step(step)), &found)
    case .performed(let unit, let step):
      // Without a record, done and recorded are one state.
      let isHalf = deployment.graph[unit.node].work == .durable
      note(.during(.step(step)), isTold: isHalf, &found)
      if deployment[step].bufferTimeout != nil, limit == nil {
        let nth = counts[Place(point: .during(.step(step)), instance: nil)] ?? 1
        timed += menu.crashes(withBufferOf: step, filledAt: now, nth: nth).map { ($0, observation, nil) }
      }
    // A wait has a middle in any node.
    case .waiting(let unit, let step):
      activity[unit.node.index] += 1
      note(.during(.step(step)), &found)
      let nth = counts[Place(point: .during(.step(step)), instance: nil)] ?? 1
      if limit == nil { found.add(menu.skew(inWait: step, nth: nth), matched: nth - 1) }
    case .effect(let effect): activity[effect.unit.node.index] += 1
    case .row(let event):

      if event.outcome == .wrote || event.outcome == .staged { activity[event.unit.node.index] += 1 }
      if event.outcome == .wrote, deployment[event.step].row?.storage == .memory,
        !memoryWriters.contains(event.unit.node)
      {
        memoryWriters.append(event.unit.node)
      }
    case .ended(_, let step): note(.after(.step(step)), &found)
    case .finished(let unit): note(.after(.work(unit.node)), &found)
    case .checkpointStored(let node):
      activity[node.index] += 1
      note(.during(.checkpoint(node)), &found)
    case .stored(let trigger):
      guard !isDoublingTold[trigger.channel.index] else { return }
      isDoublingTold[trigger.channel.index] = true
      timed += menu.serverCrashes(of: trigger.channel, at: menu.next(now)).map { ($0, nil, nil) }
      if let doubled = menu.doubledRecord(in: trigger.channel) { found.addFromStart([doubled]) }
    case .accepted, .attached, .replayed, .chose, .checkpointed, .rewound, .failed, .strandFailed, .aborted, .retrying,
      .compensating, .deduplicated, .outdated, .read, .called, .answered, .callFailed, .replied,
      .replyIgnored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started, .due, .missed,
      .suspended, .outputAborted, .storedAgain, .passedOver, .client,
      .timedOut, .signalled, .signalTaken, .rowUpdated, .lock, .recovery, .control, .secondStart:
      break
    }
  }

  /// - Parameter isTold: false for what counts as an occurrence of the point, and is no place for a fault.
  private mutating func note(_ point: FaultPoint, isTold: Bool = true, _ found: inout Found) {
    note(Place(point: point, instance: nil), isTold: isTold, &found)
    if let instance = deployment.instance(at: found.machine) {
      note(Place(point: point, instance: instance), isTold: isTold, &found)
    }
  }

  private mutating func note(_ place: Place, isTold: Bool, _ found: inout Found) {
    found.points.append(place)
    counts[place, default: 0] += 1
    let nth = counts[place] ?? 1
    guard isTold else { return }
    if let limit, nth - (uncounted[place] ?? 0) > limit { return omissions.add(.laterRepetition) }
    var offers = menu.faults(at: place.point, nth: nth, instance: place.instance)
    if case .before(.step(let step)) = place.point, place.instance == nil {
      offers += menu.lostResults(of: step, nth: nth)
    }
    found.add(offers, matched: nth - found.points.count { $0 == place })
  }

  private mutating func noteInvolvement(of node: NodeID, _ found: inout Found) {
    guard !isOutageTold[node.index] else { return }
    isOutageTold[node.index] = true
    found.addFromStart(menu.outages(of: node))
  }

  /// Any other crash also fails the work in progress, which can hide the loss of memory. These runs are made from the
  /// start, because a planned fault prolongs a hold that waits for the run to rest.
  private mutating func noteIdleNodes(in cluster: Cluster<LabMachine>, at now: SimInstant, _ found: inout Found) {
    let idle = memoryWriters.filter { deployment.machines(of: $0).allSatisfy { cluster[$0].machine.isIdle } }
    memoryWriters.removeAll(where: idle.contains)
    guard limit == nil else { return omissions.add(.laterRepetition, count: idle.count) }
    found.addFromStart(idle.map { menu.idleRestart(of: $0, at: menu.next(now), nth: activity[$0.index]) })
  }

  /// The crashes strike before what has just been seen, so that their runs are made from the start.
  private mutating func noteCheckpoint(of node: NodeID, _ now: SimInstant, _ found: inout Found) {
    guard checkpoints[node.index].last != now else { return }
    checkpoints[node.index].append(now)
    guard checkpoints[node.index].count <= Self.appendLimit else { return omissions.add(.laterAppend) }
    found.addFromStart(menu.faults(atCheckpointOf: node, now, nth: checkpoints[node.index].count))
  }

  // MARK: Messages

  /// Only messages among nodes and brokers: what a log says to itself is the log's affair.
  private mutating func note(_ envelope: Envelope<LabMachine>, at now: SimInstant, _ found: inout Found) {
    if let node = deployment.node(at: envelope.from) { activity[node.index] += 1 }
    guard envelope.from.index < deployment.firstReplica, envelope.to.index < deployment.firstReplica else { return }
    if let node = deployment.node(at: envelope.to) { noteInvolvement(of: node, &found) }
    // A file knows links between nodes, whichever instances use them.
    let link = Link(from: deployment.firstInstance(of: envelope.from), to: deployment.firstInstance(of: envelope.to))
    let number = number(of: link)
    count(link, &found)
    if let caller = menu.caller(of: envelope) { count(Link(from: caller, to: link.to), &found) }
    let isFirst =
      isPartitionTold.insert(link).inserted && isPartitionTold.insert(Link(from: link.to, to: link.from)).inserted
    if isFirst { found.addFromStart(menu.partitions(of: link, number: number)) }
    let nth = messages[link] ?? 1
    if limit == nil { noteOutages(before: envelope.message.kind, of: link, isFirst: isFirst, at: now, &found) }
    if let limit, nth - (uncountedMessages[link] ?? 0) > limit { return omissions.add(.laterRepetition) }
    let hasSuccessor = if let totals { nth < totals[link] ?? 0 } else { true }
    found.add(
      menu.faults(onMessage: nth, of: link, number: number, hasSuccessor: hasSuccessor),
      matched: nth - found.links.count { $0 == link }, message: envelope.message.kind)
  }

  private mutating func noteOutages(
    before kind: MessageKind, of link: Link, isFirst: Bool, at now: SimInstant, _ found: inout Found
  ) {
    // Over a faster network the message may arrive before the next instant that a file can name.
    let isInTime =
      if case .exactly(let latency) = deployment.graph.networkLatency { latency >= .milliseconds(1) } else { false }
    let instant = isInTime ? menu.next(now) : menu.previous(now)
    let (nth, number) = (messages[link] ?? 1, number(of: link))
    let all =
      menu.outages(at: instant, beforeMessage: nth, kind, of: link, number: number, isFirst: isFirst)
      + menu.counterparts(at: instant, beforeMessage: nth, kind, of: link, number: number)
    let offers = all.filter { lastOutage.updateValue(instant, forKey: $0.fault.kind) != instant }
    if isInTime { timed += offers.map { ($0, found.occasion, kind) } } else { found.addFromStart(offers) }
  }

  private mutating func count(_ link: Link, _ found: inout Found) {
    messages[link, default: 0] += 1
    found.links.append(link)
  }

  private mutating func number(of link: Link) -> Int {
    if let known = linkNumbers[link] { return known }
    let number = linkNumbers.count
    linkNumbers[link] = number
    return number
  }

  // MARK: Logs

  /// Replicas append the same entry one after the other; the instants are told, each once.
  private mutating func noteAppend(at machine: MachineID, _ now: SimInstant) {
    let due = menu.next(now)
    guard let placement = placementOfReplica[machine.index], appends[placement].last != due else { return }
    appends[placement].last = due
    appends[placement].count += 1
    let nth = appends[placement].count
    if nth == 1, case .channel(let channel) = deployment.placements[placement].owner,
      let crash = menu.brokerCrash(of: channel, at: due)
    {
      timed.append((crash, nil, nil))
    }
    guard nth - appends[placement].uncounted <= limit ?? Self.appendLimit else {
      if !deployment.placements[placement].isIdeal { omissions.add(.laterAppend) }
      return
    }
    timed += menu.faults(ofPlacement: placement, at: due, nth: nth).map { ($0, nil, nil) }
  }
}
