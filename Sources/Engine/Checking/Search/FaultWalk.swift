import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Simulation

/// One place in a run where one fault can strike.
struct FaultSite: Sendable {
  struct Offer: Sendable {
    let fault: Fault
    let rank: FaultMenu.Rank
  }

  let offer: Offer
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
  var isNews: Bool { offer.fault.nth == 1 }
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
  /// Occurrences of one point, messages of one link, appends to one log: how many of each are told, from where this
  /// was last set.
  private var limit: Int?
  /// Messages of each link over the whole run, where that is known: the last one has no successor to be overtaken by.
  private var totals: [Link: Int]?
  private var counts: [Place: Int] = [:]
  /// Occurrences before the limit was set.
  private var uncounted: [Place: Int] = [:]
  /// In the order of their first message.
  private(set) var links: [Link] = []
  private(set) var messages: [Link: Int] = [:]
  private var uncountedMessages: [Link: Int] = [:]
  /// What was told from the start already.
  private var isPartitionTold: Set<Link> = []
  private var isOutageTold: [Bool]
  private var isPoisonTold: [Bool]
  private var isDoublingTold: [Bool]
  /// Crashes of replicas that wait for their instant.
  private var timed: [FaultSite.Offer] = []
  private struct Appends: Sendable {
    /// The instant after it that a fault can name.
    var last: SimInstant?
    var count = 0
    /// Those before the limit was set.
    var uncounted = 0
  }
  /// By placement: when its log was appended to.
  private var appends: [Appends]
  /// By node: the checkpoints at which it is crashed.
  private var checkpoints: [[SimInstant]]
  private let placementOfReplica: [Int?]

  /// The appends to one log at which its replicas are crashed, and the checkpoints of one job.
  private static let appendLimit = 4

  init(_ menu: FaultMenu) {
    self.menu = menu
    let deployment = menu.deployment
    isOutageTold = Array(repeating: false, count: deployment.graph.nodes.count)
    isPoisonTold = Array(repeating: false, count: deployment.graph.steps.count)
    isDoublingTold = Array(repeating: false, count: deployment.graph.channels.count)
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
    uncounted = counts
    uncountedMessages = messages
    for placement in appends.indices { appends[placement].uncounted = appends[placement].count }
  }

  /// - Parameter totals: the messages of each link over the whole run.
  mutating func expect(_ totals: [Link: Int]) { self.totals = totals }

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
        note(observation, &found)
      case .sent(let id):
        if let envelope = cluster[id] { note(envelope, &found) }
      case .observed, .delivered, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned,
        .writeStarted, .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing,
        .accepting, .severed, .healed:
        break
      }
    }
    return found.sites
  }

  /// What was still to come when the run came to rest.
  mutating func finish(_ run: Execution) -> [FaultSite] {
    var found = Found(action: run.simulator.steps, isFromStart: false)
    takeDue(at: .distantFuture, into: &found)
    return found.sites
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
    var later: [FaultSite.Offer] = []
    for offer in timed {
      if case .at(let instant) = offer.fault.point, instant > now { later.append(offer) } else { found.add([offer]) }
    }
    timed = later
  }

  // MARK: Work

  private mutating func note(_ observation: WorkObservation, _ found: inout Found) {
    switch observation {
    case .arrived(let unit, _):
      noteInvolvement(of: unit.node, &found)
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
    // A wait has a middle in any node.
    case .waiting(_, let step): note(.during(.step(step)), &found)
    case .ended(_, let step): note(.after(.step(step)), &found)
    case .finished(let unit): note(.after(.work(unit.node)), &found)
    case .checkpointStored(let node): note(.during(.checkpoint(node)), &found)
    case .stored(let trigger):
      guard !isDoublingTold[trigger.channel.index] else { return }
      isDoublingTold[trigger.channel.index] = true
      if let doubled = menu.doubledRecord(in: trigger.channel) { found.addFromStart([doubled]) }
    case .accepted, .attached, .replayed, .chose, .checkpointed, .rewound, .failed, .strandFailed, .aborted, .retrying,
      .compensating, .effect, .deduplicated, .outdated, .read, .called, .answered, .callFailed, .replied,
      .replyIgnored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started, .due, .missed,
      .suspended, .outputAborted, .storedAgain, .passedOver,
      .timedOut, .signalled, .signalTaken:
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
    if let limit, nth - (uncounted[place] ?? 0) > limit { return }
    found.add(
      menu.faults(at: place.point, nth: nth, instance: place.instance),
      matched: nth - found.points.count { $0 == place })
  }

  private mutating func noteInvolvement(of node: NodeID, _ found: inout Found) {
    guard !isOutageTold[node.index] else { return }
    isOutageTold[node.index] = true
    found.addFromStart(menu.outages(of: node))
  }

  /// The crashes strike before what has just been seen, so that their runs are made from the start.
  private mutating func noteCheckpoint(of node: NodeID, _ now: SimInstant, _ found: inout Found) {
    guard checkpoints[node.index].last != now, checkpoints[node.index].count < Self.appendLimit else { return }
    checkpoints[node.index].append(now)
    found.addFromStart(menu.faults(atCheckpointOf: node, now, nth: checkpoints[node.index].count))
  }

  // MARK: Messages

  /// Only messages among nodes and brokers: what a log says to itself is the log's affair.
  private mutating func note(_ envelope: Envelope<LabMachine>, _ found: inout Found) {
    guard envelope.from.index < deployment.firstReplica, envelope.to.index < deployment.firstReplica else { return }
    if let node = deployment.node(at: envelope.to) { noteInvolvement(of: node, &found) }
    let link = Link(from: end(envelope.from), to: end(envelope.to))
    let number = number(of: link)
    count(link, &found)
    if let caller = menu.caller(of: envelope) { count(Link(from: caller, to: link.to), &found) }
    if isPartitionTold.insert(link).inserted, isPartitionTold.insert(Link(from: link.to, to: link.from)).inserted {
      found.addFromStart(menu.partitions(of: link, number: number))
    }
    let nth = messages[link] ?? 1
    if let limit, nth - (uncountedMessages[link] ?? 0) > limit { return }
    let hasSuccessor = if let totals { nth < totals[link] ?? 0 } else { true }
    found.add(
      menu.faults(onMessage: nth, of: link, number: number, hasSuccessor: hasSuccessor),
      matched: nth - found.links.count { $0 == link }, message: envelope.message.kind)
  }

  private mutating func count(_ link: Link, _ found: inout Found) {
    messages[link, default: 0] += 1
    found.links.append(link)
  }

  private mutating func number(of link: Link) -> Int {
    if let known = links.firstIndex(of: link) { return known }
    links.append(link)
    return links.count - 1
  }

  /// A file knows links between nodes, whichever instances use them.
  private func end(_ machine: MachineID) -> MachineID {
    deployment.node(at: machine).map(deployment.machine) ?? machine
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
      timed.append(crash)
    }
    guard nth - appends[placement].uncounted <= limit ?? Self.appendLimit else { return }
    timed += menu.faults(ofPlacement: placement, at: due, nth: nth)
  }
}
