public import LogContract
import MachineContract
public import Primitives
import ProgressGraph

/// The broker in front of a channel's log: soft state over a `LogClient`.
///
/// What it must not forget is in the log: messages, acknowledgements, and the deliveries of a channel that `remembers`
/// them. A broker that comes up again reads its log from the start. One machine serves a queue, a topic and the
/// durable-execution engine: a queue is one lane from which anybody takes, a topic one ordered lane for each group and
/// partition, the engine one lane whose entries are invocations.
///
/// Owner: `LabMachine`, which gives it value semantics through `CopyOnWrite`.
public final class BrokerMachine: Cloneable, Equatable, @unchecked Sendable {
  let deployment: Deployment
  public let channel: ChannelID
  /// The channel's settings, which never change.
  @Boxed private(set) var settings: Channel
  let consumers: [NodeID]
  var log: LogClient<BrokerMachine>
  /// The log is being read; nothing is served.
  var isReading = false
  public internal(set) var lanes: Deque<Lane>
  /// Ids of all messages in the log.
  var known = KeySet()
  /// Messages on their way into the log, with who wants to know.
  var storing = IndexedList<PendingPut>()
  /// Indexed like `consumers`.
  var consumerStates: [ConsumerState]
  /// By batch: its records that take room, and one more while it is filled. Follows from the lanes; look-up only.
  var heldInBatch = LookupTable<UInt64, Int>()
  /// Records that have entered the lanes.
  var storedCount = 0
  /// Within one step only: the instance that takes the next delivery from its buffer.
  var prefetching: MachineID?
  var nextLease: UInt64 = 0
  /// Leases whose acknowledgement is in the log: confirmed again when asked again.
  var acknowledgedLeases = KeySet()
  /// The message of each lease that has ended and whose acknowledgement is still accepted.
  var lateLeases = RowVersions()
  /// Spreads records without a key over the partitions.
  var nextPartition = 0
  /// Records until one is stored twice; 0 for never.
  public internal(set) var untilRepeat = 0
  /// Results of completed invocations, for callers that ask again.
  var results = EndedRuns()
  /// The texts of their replies and terminal errors, where a caller may go by them.
  var texts = RowVersions()
  /// Sends that it still recognises, where that is not all or none of `known`.
  var recent = KeySet()
  /// Copies that the queues with `from` have not confirmed, oldest first, and how often they were sent again.
  var forwarding = IndexedList<ChannelMessage>()
  var forwardingRepeats = 0
  /// Subscribers that start at the latest record and have never been up.
  var absent: [NodeID] = []
  /// What it has parked and not taken back, oldest first. Follows from the log.
  var deadLetters = IndexedList<DeadLetter>()
  /// How often each record was redriven, by the id of its first dead letter. Follows from the log.
  var redrives = RowVersions()
  /// The records that a reader can go back to, oldest first. Follows from the log.
  ///
  /// A finished record stays beyond its retention, since real logs delete only whole segments.
  var history: [ChannelMessage] = []
  /// The partition of each record that was stored before its commit, by its id. Follows from the log.
  var uncommittedPartitions = RowVersions()

  var hold: SimDuration { deployment[channel].hold }
  /// Indexed like `consumers`.
  var rows: [ConsumerRow] { deployment.rows.consumers[channel.index] }

  @inline(__always)
  func row(of consumer: NodeID) -> ConsumerRow { rows[consumers.firstIndex(of: consumer) ?? 0] }

  struct ConsumerState: Equatable, Sendable {
    /// Deliveries that it has not finished.
    var busy = 0
    /// For its `rate`.
    var bucket = TokenBucket()
    /// The session of a stream job that began last, and whether that has ended.
    var session: UInt64 = 0
    var hasLapsed = false
    /// An operator has set its batch size to one.
    var takesSingleRecords = false
  }

  struct PendingPut: Equatable, Sendable, Indexed {
    enum Column: Int, CaseIterable { case sentID }

    let message: ChannelMessage
    var senders: SmallList<MachineID>

    func key(_ column: Column) -> UInt64? { message.sentID }
  }

  public init(_ channel: ChannelID, in deployment: Deployment) {
    self.channel = channel
    self.deployment = deployment
    _settings = deployment.rows.channelSettings[channel.index]
    consumers = deployment.consumers[channel.index]
    log = deployment.client(of: .channel(channel), incarnation: 0)
    lanes = Deque(Self.lanes(of: channel, in: deployment))
    consumerStates = Array(repeating: ConsumerState(), count: consumers.count)
  }

  public init(copying other: BrokerMachine) {
    deployment = other.deployment
    channel = other.channel
    _settings = other._settings
    consumers = other.consumers
    log = other.log
    isReading = other.isReading
    lanes = other.lanes
    known = other.known
    storing = other.storing
    consumerStates = other.consumerStates
    heldInBatch = other.heldInBatch
    storedCount = other.storedCount
    prefetching = other.prefetching
    nextLease = other.nextLease
    acknowledgedLeases = other.acknowledgedLeases
    lateLeases = other.lateLeases
    nextPartition = other.nextPartition
    untilRepeat = other.untilRepeat
    results = other.results
    texts = other.texts
    recent = other.recent
    forwarding = other.forwarding
    forwardingRepeats = other.forwardingRepeats
    absent = other.absent
    deadLetters = other.deadLetters
    redrives = other.redrives
    history = other.history
    uncommittedPartitions = other.uncommittedPartitions
  }

  public static func == (left: BrokerMachine, right: BrokerMachine) -> Bool {
    left.deployment == right.deployment && left.channel == right.channel && left.log == right.log
      && left.isReading == right.isReading && left.lanes == right.lanes && left.known == right.known
      && left.storing == right.storing && left.consumerStates == right.consumerStates
      && left.heldInBatch == right.heldInBatch
      && left.storedCount == right.storedCount && left.prefetching == right.prefetching
      && left.nextLease == right.nextLease && left.acknowledgedLeases == right.acknowledgedLeases
      && left.lateLeases == right.lateLeases && left.nextPartition == right.nextPartition
      && left.untilRepeat == right.untilRepeat && left.results == right.results && left.texts == right.texts
      && left.recent == right.recent && left.forwarding == right.forwarding
      && left.forwardingRepeats == right.forwardingRepeats && left.absent == right.absent
      && left.deadLetters == right.deadLetters && left.redrives == right.redrives && left.history == right.history
      && left.uncommittedPartitions == right.uncommittedPartitions
  }

  private static func lanes(of channel: ChannelID, in deployment: Deployment) -> [Lane] {
    guard deployment.graph[channel].kind == .topic else { return [Lane(group: nil, partition: 0)] }
    return deployment.consumers[channel.index].flatMap { group in
      (0..<deployment.graph[channel].partitions).map { Lane(group: group, partition: $0) }
    }
  }

  /// True once it has read its log and this message was not in it: it is never delivered, whoever was told "stored".
  public func lacks(_ message: UInt64) -> Bool { !isReading && !known.contains(message) }
}

extension BrokerMachine: LogUser {
  public typealias Host = LabMachine
  public typealias Payload = Record
  public static func wrap(_ message: LogMessage<Record>) -> LabMessage { .node(.log(message)) }
  public static func group(_ records: [Record]) -> Record { .group(records) }

  public static var logRetryTimer: LabTimer { .broker(.log) }
}

extension BrokerMachine: Fingerprintable {
  /// Takes one step, and reports the backlog in a measured run.
  @inline(__always)
  func measuring(into out: inout LabOutbox, _ step: (BrokerMachine, inout LabOutbox) -> Void) {
    step(self, &out)
    if deployment.isMeasured, !isReading { out.report(.backlog(channel, backlog)) }
  }

  func restart(_ incarnation: UInt32, into out: inout LabOutbox) {
    log = deployment.client(of: .channel(channel), incarnation: incarnation)
    nextLease = UInt64(incarnation) << 32
    isReading = true
    log.readAll(into: &out)
  }

  func invoke(_ operation: NodeOperation, into out: inout LabOutbox) {
    switch operation {
    case .storeTwice(let nth): untilRepeat = nth
    case .startLate(let subscriber, let delay):
      absent.append(subscriber)
      out.armDurably(.firstStart(subscriber), after: .exactly(delay))
    case .trigger(let root): storeFromOutside(root: root, into: &out)
    case .recover(.fix): untilRepeat = 0
    case .recover(.redrive(let consumer)): redrive(to: consumer, singly: false, into: &out)
    case .recover(.redriveSingly(let consumer)): redrive(to: consumer, singly: true, into: &out)
    case .recover(.redriveSome(let consumer, let messages, let singly)):
      redrive(to: consumer, only: Set(messages), singly: singly, into: &out)
    case .recover(.resume): resumeInvocations(into: &out)
    case .tick, .poison, .loseResult, .signal, .change, .shutDown, .owner, .recover, .log:
      preconditionFailure("another machine's operation at a broker")
    }
  }

  static func restart(previous: BrokerMachine) -> BrokerMachine {
    let broker = BrokerMachine(previous.channel, in: previous.deployment)
    // That is a fact about the subscribers.
    broker.absent = previous.absent
    // A coordinator stores the generation of each group.
    for consumer in broker.consumers.indices where previous.deployment.rules > .release5 {
      broker.consumerStates[consumer].session = previous.consumerStates[consumer].session
    }
    return broker
  }

  func receive(
    _ message: LabMessage, from sender: MachineID, into out: inout LabOutbox
  ) {
    guard case .node(let message) = message else { misrouted() }
    if case .log(let message) = message {
      if let outcome = log.receive(message, from: sender, into: &out) { take(outcome, into: &out) }
      return
    }
    // Whoever is not answered asks again.
    guard !isReading else { return }
    switch message {
    case .put(let message): store(message, for: sender, into: &out)
    case .subscribe(_, let session): consumerRestarted(node(at: sender), session, into: &out)
    case .acknowledge(_, let lease): acknowledge(lease, for: sender, into: &out)
    case .processed(_, let lease): processed(lease, into: &out)
    case .instant(.done(let lease)):
      prefetching = sender
      processed(lease, into: &out)
      prefetching = nil
    case .gaveUp(_, let lease, let wasRefused): release(lease, by: node(at: sender), wasRefused: wasRefused, into: &out)
    case .stored(let message):
      parked(message, into: &out)
      forwarded(message, into: &out)
    case .instant(.liveness(let liveness, let lease, let isDue)): take(liveness, of: lease, isDue: isDue, into: &out)
    case .instant(.unreceived(let lease)):
      for (lane, entry) in batch(lease) { lanes[lane].entries[entry].lease.isUnreceived = true }
    case .instant(.closed(let working, let waiting, isOrderly: true)):
      consumerShutDown(node(at: sender), returning: working + waiting, into: &out)
    case .instant(.closed(let working, let waiting, isOrderly: false)):
      connectionClosed(of: node(at: sender), working: working, waiting: waiting, into: &out)
    case .instant(.full(let lease)): release(lease, by: node(at: sender), wasRefused: true, into: &out)
    case .instant(.available):
      instanceReturned(of: node(at: sender), into: &out)
      revokeUntaken(of: node(at: sender), into: &out)
      serve(into: &out)
    case .instant(.committed(let lease)):
      if let (lane, entry) = leased(lease) { lanes[lane].entries[entry].lease.isCommitted = true }
    case .instant(.agedOut(let message)): expire(parked: message, into: &out)
    case .instant(.redrive(let stage, let letter)): take(stage, of: letter, from: sender, into: &out)
    case .reply(let reply): complete(reply, into: &out)
    case .request, .deliver, .acknowledged, .leaseOver, .signal, .subscribed, .instant(.probe), .instant(.overdue),
      .instant(.offer), .instant(.result), .instant(.peer), .instant(.prefetched), .instant(.disconnect),
      .instant(.database):
      preconditionFailure("a broker is no consumer")
    case .log:
      break
    }
  }

  func fire(_ timer: BrokerTimer, into out: inout LabOutbox) {
    switch timer {
    case .lease(let number): leaseTimerFired(number, into: &out)
    case .visible(let message): delayEnded(message, into: &out)
    case .parking(let parked): parkAgain(parked, into: &out)
    case .retention(let lane, let offset): expire(lane, offset, into: &out)
    case .rewindableRetention(let group, let message): expire(message, for: group, into: &out)
    case .age(let lane, let message): ageOut(message, of: lane, into: &out)
    case .window(let lane):
      closeBatch(lane, into: &out)
      serve(into: &out)
    case .dedup(let message): recent.expire(message)
    case .refill(let consumer): refill(consumer, into: &out)
    case .forwarding: forwardAgain(into: &out)
    case .firstStart(let subscriber): absent.removeAll { $0 == subscriber }
    case .log: log.retry(into: &out)
    }
  }

  func node(at machine: MachineID) -> NodeID {
    guard let node = deployment.node(at: machine) else { preconditionFailure("only nodes consume") }
    return node
  }
}

// MARK: - Storing

extension BrokerMachine {
  private func take(_ outcome: LogClient<BrokerMachine>.Outcome, into out: inout LabOutbox) {
    switch outcome {
    case .entries(let records):
      isReading = false
      for record in records { replay(record, into: &out) }
      for lane in lanes.indices {
        for entry in lanes[lane].entries.indices {
          keep(lane, entry, into: &out)
          hide(lane, entry, into: &out)
          resumeDelivery(lane, entry, into: &out)
        }
      }
      for consumer in consumers { reconnect(consumer, into: &out) }
      serve(into: &out)
    case .appended(let record, _):
      appended(record, into: &out)
      dropOverflow(into: &out)
    }
  }

  private func appended(_ record: Record, into out: inout LabOutbox) {
    switch record {
    case .message(let message) where message.isUncommitted:
      confirm(message, into: &out)
      if let record = register(uncommitted: message, into: &out) { enqueue(record, into: &out) }
    case .message(let message):
      if message.id != message.sentID { out.disarm(.dedup(message.sentID)) }
      announce(message, into: &out)
      if message.id != message.sentID { out.observe(.storedAgain(trigger(message, consumer: nil))) }
      confirm(message, into: &out)
      enqueue(message, into: &out)
      if untilRepeat > 0 {
        untilRepeat -= 1
        if untilRepeat == 0 { log.append(.repeated(message), into: &out) }
      }
    case .repeated(let message): enqueue(message, into: &out)
    case .group(let records): for record in records { appended(record, into: &out) }
    case .acknowledged(let message, let consumer, _, _):
      acknowledged(message, by: consumer, into: &out)
      return serve(consumer, into: &out)
    case .delivery: return
    case .retired(let message, let consumer, _): retired(message, by: consumer, into: &out)
    case .redriven(let message, let consumer): redriven(message, for: consumer, into: &out)
    case .runStarted, .stepDone, .waiting, .signalled, .compensating, .runEnded, .snapshot:
      preconditionFailure("another log's record in a channel")
    }
    serve(into: &out)
  }

  @inline(__always)
  private func confirm(_ message: ChannelMessage, into out: inout LabOutbox) {
    guard let position = storing.firstIndex(where: { $0.message.id == message.id }) else { return }
    for sender in storing.remove(at: position).senders { out.send(.stored(message: message.sentID), to: sender) }
  }

  /// Reads one record of the log again. What is announced twice is counted once by its id.
  private func replay(_ record: Record, into out: inout LabOutbox) {
    switch record {
    case .message(let message) where message.isUncommitted:
      if let record = register(uncommitted: message, into: &out) { enqueue(record) }
    case .message(let message):
      // A repeated append left a second copy.
      guard !known.contains(message.id) else { return }
      announce(message, into: &out)
      enqueue(message)
    case .group(let records): for record in records { replay(record, into: &out) }
    case .repeated(let message):
      enqueue(message)
    case .acknowledged(let message, let consumer, let failure, let text):
      guard let entry = removeEntry(message, of: consumer, into: &out) else { return }
      out.observe(.acknowledged(trigger(entry.message, consumer: consumer)))
      if entry.message.invocation != nil { results.insert(message, failure) }
      if let text { texts.set(RowVersion(row: message, version: UInt64(text.index))) }
    case .delivery(let note): restore(note)
    case .retired(let message, let consumer, let retirement):
      guard let entry = removeEntry(message, of: consumer, into: &out) else { return }
      announce(retirement, of: entry.message, by: consumer, into: &out)
    case .redriven(let message, let consumer): restoreDeadLetter(message, for: consumer, into: &out)
    case .runStarted, .stepDone, .waiting, .signalled, .compensating, .runEnded, .snapshot:
      preconditionFailure("another log's record in a channel")
    }
  }

  private func removeEntry(_ message: UInt64, of consumer: NodeID, into out: inout LabOutbox)
    -> LaneEntry?
  {
    guard let found = entry(.message, message, of: consumer) else { return nil }
    out.disarm(retentionTimer(of: lanes[found.lane].entries[found.entry], in: found.lane))
    return lanes[found.lane].entries.remove(at: found.entry)
  }

  private func announce(_ message: ChannelMessage, into out: inout LabOutbox) {
    known.insert(message.id)
    remember(message, into: &out)
    forward(message, into: &out)
    if let effect = message.effect { out.observe(.effect(effect)) }
    out.observe(.stored(trigger(message, consumer: target(of: message))))
  }

  private func enqueue(_ message: ChannelMessage, into out: inout LabOutbox) {
    for lane in enqueue(message) {
      let last = lanes[lane].entries.count - 1
      keep(lane, last, into: &out)
      hide(lane, last, into: &out)
      if let group = lanes[lane].group, absent.contains(group) {
        retire(lane, last, by: group, as: .passedOver, into: &out)
      }
    }
  }

  /// Returns the lanes that got it.
  ///
  /// - Parameter consumer: the one group of a topic that gets it; nil for all.
  @discardableResult
  func enqueue(_ message: ChannelMessage, for consumer: NodeID? = nil) -> SmallList<Int> {
    let partition = partition(of: message)
    if message.isUncommitted { uncommittedPartitions.set(RowVersion(row: message.id, version: UInt64(partition))) }
    let audience = audience(of: message)
    var receiving = SmallList<Int>()
    for lane in lanes(of: consumer) where lanes[lane].partition == (order(of: lane) == .partition ? partition : 0) {
      if let audience, let group = lanes[lane].group, row(of: group).reader.isolation != audience { continue }
      lanes[lane].append(message, number: storedCount)
      receiving.append(lane)
    }
    storedCount += 1
    if consumer == nil, deployment[channel].isReadAgain { history.append(message) }
    return receiving
  }

  private func partition(of message: ChannelMessage) -> Int {
    let count = settings.partitions
    guard let key = message.key else {
      if !uncommittedPartitions.isEmpty, let first = uncommittedPartitions[message.id] { return Int(first) }
      defer { nextPartition = (nextPartition + 1) % count }
      return nextPartition
    }
    return Int(key.fingerprint % UInt64(count))
  }

  @inline(__always)
  func trigger(_ message: ChannelMessage, consumer: NodeID?) -> StoredTrigger {
    StoredTrigger(
      channel: channel, message: message.id, root: message.root, path: message.path, consumer: consumer)
  }

  /// The position of the first entry that has this key and fits.
  ///
  /// - Parameter consumer: whose entry it can only be, where that is known: a topic has lanes for each of hundreds.
  @inline(__always)
  func entry(
    _ column: LaneEntry.Column, _ key: UInt64, of consumer: NodeID? = nil,
    where fits: (LaneEntry) -> Bool = { _ in true }
  ) -> (lane: Int, entry: Int)? {
    for lane in lanes(of: consumer) where !lanes[lane].entries.isEmpty {
      if let entry = lanes[lane].entries.firstIndex(column, key, where: fits) { return (lane, entry) }
    }
    return nil
  }

  /// The lanes that a consumer may be served from; all of them for nil.
  @inline(__always)
  func lanes(of consumer: NodeID?) -> Range<Int> {
    guard let consumer, settings.kind == .topic, let position = consumers.firstIndex(of: consumer) else {
      return lanes.indices
    }
    let partitions = lanes.count / consumers.count
    return position * partitions..<(position + 1) * partitions
  }

  /// Left out: `nextLease`, which only names the leases to come, what follows from the log, and what decides nothing
  /// with these settings.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(channel)
    fingerprinter.feed(log)
    fingerprinter.feed(isReading)
    fingerprinter.feed(lanes.count)
    for lane in lanes.indices { lanes[lane].feed(into: &fingerprinter) }
    fingerprinter.feed(known)
    fingerprinter.feed(storing.count)
    for put in storing {
      fingerprinter.feed(put.message)
      fingerprinter.feed(Array(put.senders))
    }
    for state in consumerStates { fingerprinter.feed(state.busy | state.bucket.spent << 32) }
    for state in consumerStates { fingerprinter.feed(state.hasLapsed) }
    for state in consumerStates { fingerprinter.feed(state.session) }
    for position in consumers.indices where consumerStates[position].takesSingleRecords { fingerprinter.feed(position) }
    fingerprinter.feed(acknowledgedLeases)
    if settings.acceptsLateAcks { fingerprinter.feed(lateLeases) }
    fingerprinter.feed(nextPartition)
    fingerprinter.feed(untilRepeat)
    fingerprinter.feed(results)
    if deployment.catchesByName || texts != RowVersions() { fingerprinter.feed(texts) }
    // Within a session it follows from the log, as `deadLetters` and `redrives` always do.
    if case .window = deployment[channel].sendMemory { fingerprinter.feed(recent) }
    if !forwarding.isEmpty || !absent.isEmpty {
      fingerprinter.feed(forwarding)
      fingerprinter.feed(forwardingRepeats)
      fingerprinter.feed(absent)
    }
    guard
      settings.counts != .all || settings.onCrash != .lease || settings.acceptsLateAcks || settings.onShutdown != .kill
        || rows.contains(where: { $0.hasBackoff || $0.isConnected || $0.reader.onError != nil })
        || consumers.contains(where: {
          deployment.graph[$0].instances > 1 || deployment[$0].acknowledgement == .fetch
        })
    else { return }
    for lane in lanes.indices {
      for entry in lanes[lane].entries { fingerprinter.feed(entry.lease.end?.rawValue) }
    }
  }
}
