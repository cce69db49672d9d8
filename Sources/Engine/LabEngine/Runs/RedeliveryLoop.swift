import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Simulation

/// Recognises a record that is redelivered forever, each time with the same consequences.
///
/// A poison message with a lease of 45 s comes back 1,920 times before the horizon, and each round may call a hundred
/// services. A round lasts from one delivery of the record to the next. Rounds are equal if they have the same
/// observations at the same relative times and steps, and leave the same schedule and pending work behind.
///
/// Equal rounds alone do not show that the loop goes on: a counter that no observation reports could reach its limit.
/// So a round counts only if it leaves no backlog and touches nothing with such a counter
/// (Sources/Kernel/README.md#endless-redelivery-is-skipped).
struct RedeliveryLoop: Sendable {
  typealias Mark = Simulator<LabMachine>.Mark

  /// A summary of one round.
  fileprivate struct Round: Sendable {
    let start: Mark
    var signature = Fingerprinter()
    /// False once the round has touched something that can behave differently in a later one.
    var isRepeatable = true
    /// Calls and deliveries that have not begun their work, attempts that have not ended, and unacknowledged records.
    /// Each is a change since the start of the round. They spare a growing backlog the cost of being hashed.
    var backlog = (requests: 0, attempts: 0, records: 0)
  }

  private let deployment: Deployment
  /// The record whose deliveries delimit the rounds, and the number of its last one.
  private var record: (trigger: StoredTrigger, delivery: Int)?
  /// Nil until the step of the first delivery has ended.
  private var round: Round?
  private var lastSignature: UInt64?
  private var equalRounds = 0
  /// True from a delivery of `record` until `endRound`.
  private(set) var isRoundOver = false

  /// More than the attempts that the checker takes for new work (`WorkJudge.hasNewWork`). A channel with fewer
  /// partitions has used each of them after this many rounds.
  fileprivate static let roundsNeeded = 9

  init(_ deployment: Deployment) { self.deployment = deployment }

  /// True while the current round may still be repeatable.
  var isRecording: Bool { @inline(__always) get { round?.isRepeatable == true } }

  /// Adds an observation to the current round. Precondition: `isRecording`.
  mutating func add(_ observation: WorkObservation, at step: RunStep) {
    round?.add(observation, at: step, in: deployment)
  }

  /// - Parameter delivery: the number of this delivery, from 2.
  mutating func noteRedelivery(_ delivery: Int, of trigger: StoredTrigger) {
    guard deployment.redeliversForever(trigger) else { return }
    if trigger != record?.trigger {
      // Follow another record only once it is clearly ahead: two loops would otherwise take turns.
      guard delivery > (record?.delivery ?? -1) + 2 else { return }
      (round, lastSignature) = (nil, nil)
    }
    (record, isRoundOver) = ((trigger, delivery), true)
  }

  /// Ends a round and begins the next. Call it between two steps.
  ///
  /// - Returns: the start of the round, if all further ones until `limit` will be like it.
  mutating func endRound(in simulator: Simulator<LabMachine>, until limit: SimInstant) -> Mark? {
    defer { (round, isRoundOver) = (Round(start: simulator.mark), false) }
    guard var round, round.isRepeatable, round.backlog == (0, 0, 0),
      let schedule = simulator.nextRound(after: round.start, until: limit)
    else {
      lastSignature = nil
      return nil
    }
    round.signature.feed(schedule)
    for machine in simulator.cluster.machineIDs.prefix(deployment.firstReplica) {
      simulator.cluster[machine].machine.node?.feedPendingWork(into: &round.signature)
      simulator.cluster[machine].machine.broker?.feedPendingWork(into: &round.signature)
    }
    round.signature.feed(Int((limit - .start).microseconds))
    equalRounds = round.signature.value == lastSignature ? equalRounds + 1 : 1
    lastSignature = round.signature.value
    return equalRounds >= Self.roundsNeeded ? round.start : nil
  }
}

extension RedeliveryLoop.Round {
  @inline(__always)
  mutating func add(_ observation: WorkObservation, at step: RunStep, in deployment: Deployment) {
    signature.feed(step.number - start.steps)
    signature.feed(Int((step.time - start.instant).microseconds))
    isRepeatable = summarize(observation, in: deployment)
  }

  /// Adds an observation without its ids, which are new in each round. Returns false if it rules out skipping.
  @inline(__always)
  private mutating func summarize(_ observation: WorkObservation, in deployment: Deployment) -> Bool {
    func feed(_ kind: Int, _ unit: WorkUnit, _ step: StepID? = nil, _ detail: Int = 0) {
      signature.feed(kind | unit.handler.index << 8 | (step?.index ?? -1) << 24)
      signature.feed(detail)
      signature.feed(unit.root ^ unit.path)
    }
    func feed(_ kind: Int, _ record: StoredTrigger, _ detail: Int = 0) {
      signature.feed(kind | record.channel.index << 8 | (record.consumer?.index ?? -1) << 24)
      signature.feed(detail)
      signature.feed(record.root ^ record.path)
    }
    switch observation {
    case .arrived(let unit, _):
      feed(0, unit)
      backlog.requests -= 1
      backlog.attempts += 1
      return !deployment[unit.node].hasAdmissionLimit && deployment[unit.node].kind != .stream
    case .began(let unit, let step): feed(1, unit, step)
    case .performed(let unit, let step): feed(2, unit, step)
    case .ended(let unit, let step): feed(3, unit, step)
    case .finished(let unit):
      feed(4, unit)
      backlog.attempts -= 1
    case .failed(let unit, let step, let reason):
      feed(5, unit, step, Int(reason.rawValue))
      backlog.attempts -= 1
    case .strandFailed(let unit, let step, let reason): feed(6, unit, step, Int(reason.rawValue))
    case .retrying(let unit, let step, let attempt): feed(7, unit, step, attempt)
    case .effect(let effect): feed(8, effect.unit, effect.step)
    case .deduplicated(let unit, let step): feed(9, unit, step)
    case .outdated(let unit, let step): feed(10, unit, step)
    case .called(let unit, let step, _, let attempt):
      feed(11, unit, step, attempt)
      backlog.requests += 1
      return deployment[step].call.map { !$0.isGuarded && !$0.isReliable } ?? false
    case .answered(let unit, let step, _): feed(12, unit, step)
    case .callFailed(let unit, let step, _, let reason): feed(13, unit, step, Int(reason.rawValue))
    case .replied(let unit, let reason): feed(14, unit, nil, reason.map { Int($0.rawValue) } ?? -1)
    case .replyIgnored(let node, _): signature.feed(15 | node.index << 8)
    case .stored(let record):
      feed(16, record)
      return addRecord(to: record.channel, in: deployment)
    case .delivered(let record, let delivery):
      feed(17, record, deployment.redeliversForever(record) ? 0 : delivery)
      backlog.requests += 1
    case .leaseExpired(let record): feed(18, record)
    case .acknowledged(let record):
      feed(19, record)
      backlog.records -= 1
    case .control(let unit, let step, let event):
      guard let detail = event.repeatableDetail else { return false }
      feed(20, unit, step, detail)
    // These come with a journal, a wait, a decision, a checkpoint or a new finding.
    case .accepted, .attached, .replayed, .chose, .checkpointed, .checkpointStored, .outputAborted, .rewound, .aborted,
      .suspended, .compensating, .waiting, .timedOut, .signalled, .signalTaken, .read, .row, .rowUpdated, .lock,
      .storedAgain, .secondStart,
      .parked, .passedOver, .client, .dropped, .expired, .started, .due, .missed, .recovery:
      return false
    }
    return true
  }

  /// Counts the acknowledgements that a new record needs. Returns false if its channel can fill up, or has partitions
  /// that the rounds so far may not have reached.
  private mutating func addRecord(to id: ChannelID, in deployment: Deployment) -> Bool {
    let consumers = deployment.consumers[id.index].count
    backlog.records += deployment.graph[id].kind == .topic ? consumers : min(1, consumers)
    return deployment.graph[id].maxWaiting == nil && deployment.graph[id].partitions < RedeliveryLoop.roundsNeeded
  }
}

extension ControlEvent {
  /// A number for the event; nil if it comes with a deadline, a wait or other work.
  fileprivate var repeatableDetail: Int? {
    switch self {
    case .branched(let position): (position ?? -1) << 2
    case .blockFailed(let step, let reason): (step.index << 8 | Int(reason.rawValue)) << 2 | 1
    case .caught(let reason): Int(reason.rawValue) << 2 | 2
    case .deadlinePassed, .interrupted, .restarted, .resultLost: nil
    }
  }
}

extension Deployment {
  /// True if nothing depends on the number of the record's deliveries.
  fileprivate func redeliversForever(_ record: StoredTrigger) -> Bool {
    guard let node = record.consumer, record.channel != engine else { return false }
    let row = consumer(node, of: record.channel)
    return row.deliveryLimit == nil && !row.hasBackoff
  }
}
