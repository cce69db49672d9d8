import MachineContract
public import Primitives
import Quorums

/// A broker with its replica of the partition: a leader, a follower, or neither.
///
/// Invariants: `highWatermark <= log.endOffset`; it leads exactly where `leadership` is there, and only while it runs.
public struct KafkaBroker: Equatable, Sendable {
  public enum Status: UInt8, Equatable, Sendable {
    /// Not registered yet in this uptime.
    case starting
    case running
    /// Asked the controller to be let go.
    case stopping
    /// Let go. Inert until its process starts again.
    case stopped
  }

  typealias Out = Outbox<KafkaMachine>

  public let id: MachineID
  public let group: KafkaGroup
  public let configuration: KafkaConfiguration

  public internal(set) var status: Status
  /// Of this start; 0 once it is registered, when nobody asks any more.
  var incarnation: UInt32 = 0
  /// From the clean-shutdown file; nil once it is registered.
  var cleanShutdown: UInt64?
  var directory = KafkaDirectoryID.first
  /// Of this uptime; 0 before the registration.
  public internal(set) var brokerEpoch: UInt64 = 0
  /// Metadata as this broker has it.
  public internal(set) var image = KafkaImage()

  public internal(set) var log = KafkaRecords()
  /// Up to where the own log is committed, exclusive, as far as is known here. A follower's may go back.
  public internal(set) var highWatermark: UInt64 = 0
  /// As last given to the disk.
  var checkpointed: UInt64 = 0
  /// Up to where the log is on the disk, exclusive. Followed only where a disk is waited for (`fsync`).
  public internal(set) var durableEnd: UInt64 = 0
  /// Nil for everybody but a leader.
  public internal(set) var leadership: KafkaLeadership?

  init(
    _ id: MachineID, _ group: KafkaGroup, _ configuration: KafkaConfiguration, settledWith image: KafkaImage
  ) {
    self.id = id
    self.group = group
    self.configuration = configuration
    self.image = image
    status = .running
    brokerEpoch = image.brokers[position].epoch
    guard image.partition.leader == id else { return }
    let followers = group.positions.map { position in
      let isFollower = image.partition.isr.contains(position) && group.broker(at: position) != id
      return isFollower
        ? KafkaFollower(endOffset: 0, brokerEpoch: image.brokers[position].epoch, isParked: true) : KafkaFollower()
    }
    leadership = KafkaLeadership(
      epochStart: 0, followers: followers, maximalISR: image.partition.isr, pendingChange: nil, lagMark: 0)
  }

  /// Nothing but the log, its checkpoint, the directory id and the clean-shutdown file is known.
  init(restarting previous: Self, from store: KafkaBrokerStore) {
    id = previous.id
    group = previous.group
    configuration = previous.configuration
    status = .starting
    log = store.log
    highWatermark = min(store.highWatermark, log.endOffset)
    checkpointed = store.highWatermark
    if configuration.fsync { durableEnd = log.endOffset }
    cleanShutdown = store.cleanShutdown
    directory = store.directory
  }

  var position: Int {
    guard let position = group.position(of: id) else { preconditionFailure("a broker belongs to its group") }
    return position
  }

  mutating func step(_ input: Input<KafkaMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): onStart(incarnation, into: &out)
    case .message(let message, let sender):
      guard status != .stopped else { return }
      onMessage(message, from: sender, into: &out)
    case .timer(let timer):
      guard status != .stopped else { return }
      onTimer(timer, into: &out)
    case .persisted(let write): onPersisted(write, into: &out)
    case .chosen: preconditionFailure("a broker leaves nothing open")
    case .invoke(let operation):
      guard status != .stopped else { return }
      onOperation(operation, into: &out)
    }
  }
}

// MARK: Dispatch

extension KafkaBroker {
  private mutating func onMessage(_ message: KafkaMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .fetch(let fetch): onFetch(fetch, from: sender, into: &out)
    case .fetchReply(let reply): onFetchReply(reply, from: sender, into: &out)
    case .registered(let incarnation, let image): onRegistered(incarnation, image, into: &out)
    case .metadata(let image): onMetadata(image, into: &out)
    case .mayShutDown(let brokerEpoch): onMayShutDown(brokerEpoch, into: &out)
    case .askLogInfo(let partitionEpoch): onAskLogInfo(partitionEpoch, into: &out)
    case .client(let message): onClient(message, from: sender, into: &out)
    // Only the controller is told these.
    case .register, .heartbeat, .alterPartition, .logInfo: break
    }
  }

  private mutating func onTimer(_ timer: KafkaTimer, into out: inout Out) {
    switch timer {
    case .heartbeat: onHeartbeatTimer(into: &out)
    case .fetch: sendFetch(confirming: nil, into: &out)
    case .fetchWait: onFetchWaitTimer(into: &out)
    case .lag: onLagTimer(into: &out)
    case .alterPartition: sendPendingChange(into: &out)
    case .checkpoint: onCheckpointTimer(into: &out)
    // Only the controller arms these.
    case .session, .recovery: break
    }
  }

  private mutating func onOperation(_ operation: KafkaOperation, into out: inout Out) {
    switch operation {
    case .append(let request, let payload): onAppend(request, payload, from: nil, into: &out)
    case .read(let request, let position): onRead(request, from: position, by: nil, into: &out)
    case .shutDown: onShutDown(into: &out)
    // Only the controller does these.
    case .reassign, .electUnclean: break
    }
  }

  private mutating func onPersisted(_ write: KafkaWrite, into out: inout Out) {
    switch write {
    case .records(let offset, let records): onRecordsPersisted(from: offset, records, into: &out)
    case .cleanShutdown: onCleanShutdownPersisted(into: &out)
    case .highWatermark: break
    case .metadata: preconditionFailure("a broker keeps no metadata log")
    }
  }

  // MARK: The log

  /// Whether the disk has another high watermark than memory.
  public var needsCheckpoint: Bool { highWatermark != checkpointed }

  /// Replaces everything from an offset on, in memory and on the disk.
  mutating func write(_ records: [KafkaRecord], at offset: UInt64, into out: inout Out) {
    let deletes = offset < log.endOffset
    guard deletes || !records.isEmpty else { return }
    if deletes {
      log.truncate(to: offset)
      highWatermark = min(highWatermark, offset)
      durableEnd = min(durableEnd, offset)
      out.observe(.truncated(from: offset + 1))
    }
    for record in records { log.append(record) }
    announceAppended(from: offset, into: &out)
    out.persist(.records(from: offset, records))
  }

  @inline(__always)
  func announceAppended(from first: UInt64, into out: inout Out) {
    guard out.detail == .all else { return }
    for offset in first..<max(first, log.endOffset) {
      let record = log[offset]
      let entry = record.payload.fingerprint
      out.observe(.appended(index: offset + 1, epoch: record.leaderEpoch, entry: entry))
    }
  }

  /// Takes on a high watermark, and lets whoever consumes here read up to it.
  mutating func moveHighWatermark(to end: UInt64, into out: inout Out) {
    let before = highWatermark
    guard end != before else { return }
    highWatermark = end
    guard out.detail == .all else { return }
    for offset in min(before, end)..<end {
      let record = log[offset]
      let entry = record.payload.fingerprint
      out.observe(.committed(index: offset + 1, epoch: record.leaderEpoch, entry: entry))
      if leadership != nil || configuration.followerReads { out.observe(.read(index: offset + 1, entry: entry)) }
    }
  }

  /// Where the end of the log counts from: with `fsync`, once it is on the disk.
  var ownEnd: UInt64 { configuration.fsync ? durableEnd : log.endOffset }

  /// Records up to the end of this write are durable, unless the log was cut below since. Writes complete in order, so
  /// where the last record is still the same one, so is everything before it on the disk.
  private mutating func onRecordsPersisted(
    from offset: UInt64, _ records: [KafkaRecord], into out: inout Out
  ) {
    let end = offset + UInt64(records.count)
    guard configuration.fsync, let last = records.last, end <= log.endOffset, end > durableEnd,
      log[end - 1].leaderEpoch == last.leaderEpoch
    else { return }
    durableEnd = end
    if leadership != nil { tendLeadership(into: &out) }
  }
}

extension KafkaBroker: Fingerprintable {
  /// The group and the configuration are left out: they are constant over a run.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(UInt64(status.rawValue))
    fingerprinter.feed(UInt64(incarnation))
    fingerprinter.feed(cleanShutdown)
    fingerprinter.feed(directory)
    fingerprinter.feed(brokerEpoch)
    fingerprinter.feed(image)
    fingerprinter.feed(log)
    fingerprinter.feed(highWatermark)
    fingerprinter.feed(checkpointed)
    fingerprinter.feed(durableEnd)
    fingerprinter.feed(leadership)
  }
}
