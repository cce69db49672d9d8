public import LogContract
public import Primitives
public import Quorums

/// All of them only keep an idle group alive, or repeat what may be lost, so a run settles while they are armed.
public enum KafkaTimer: Equatable, Sendable {
  /// At a broker: tell the controller that it is alive; while it starts, register again.
  case heartbeat
  /// At a follower: nothing was heard of the leader for long, so the last fetch or its answer is lost.
  case fetch
  /// At a leader: fetches that wait are answered though there are no records, because the high watermark is news.
  case fetchWait
  /// At a leader: look who lags.
  case lag
  /// At a leader: its change of the in-sync set is not confirmed, and may be lost.
  case alterPartition
  /// At a broker: write down the high watermark.
  case checkpoint
  /// At the controller: nothing was heard of this broker for long.
  case session(MachineID)
  /// At the controller: ask the replicas again, or decide by the answers that are there.
  case recovery
}

/// What the outside asks of a machine directly. The answers are observations.
public enum KafkaOperation: LogOperation {
  case append(request: UInt64, Payload)
  /// Everything from a client's position on.
  case read(request: UInt64, from: UInt64)
  /// At a broker: a controlled shutdown.
  case shutDown
  /// At the controller: these shall be the replicas, in order of preference.
  case reassign([MachineID])
  /// At the controller: this replica shall lead, though it is not known to be complete.
  case electUnclean(MachineID)
}

/// What a leader knows of another replica.
public struct KafkaFollower: Equatable, Sendable, Fingerprintable {
  /// Its LEO by its last fetch; nil while it has not fetched in this epoch.
  public var endOffset: UInt64?
  /// Of its last record then.
  public var lastEpoch: UInt64 = 0
  /// The uptime in which it last fetched.
  public var brokerEpoch: UInt64 = 0
  /// Its last fetch waits for news.
  public var isParked = false
  /// The high watermark that it has by the last answer.
  public var toldHighWatermark: UInt64 = 0

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(endOffset)
    fingerprinter.feed(lastEpoch)
    fingerprinter.feed(brokerEpoch)
    fingerprinter.feed(isParked)
    fingerprinter.feed(toldHighWatermark)
  }
}

/// What only a leader has. Nothing of it survives the loss of leadership.
public struct KafkaLeadership: Equatable, Sendable {
  /// LESO: the LEO at the start of this leader epoch.
  public var epochStart: UInt64
  /// By position in the group; the own element is unused.
  public var followers: [KafkaFollower]
  /// The in-sync set together with what is proposed instead.
  public var maximalISR: ServerSet
  /// The change that is not confirmed yet.
  public var pendingChange: KafkaAlterPartition?
  /// The LEO when it was last looked who lags.
  var lagMark: UInt64
  /// Sorted by offset.
  var appends = Deque<KafkaPendingAppend>()
  /// In the order in which they were asked for.
  var reads: [KafkaPendingRead] = []

  mutating func waitForCommit(_ append: KafkaPendingAppend) {
    guard !appends.contains(append) else { return }
    appends.insert(append, at: appends.firstIndex { $0.offset > append.offset } ?? appends.count)
  }

  /// Removes the oldest unanswered append, if its offset is below `end`.
  mutating func takeAppend(before end: UInt64) -> KafkaPendingAppend? {
    appends.isEmpty || appends[0].offset >= end ? nil : appends.removeFirst()
  }
}

/// An append that a leader took and has not answered.
struct KafkaPendingAppend: Equatable, Sendable, Fingerprintable {
  var offset: UInt64
  var request: UInt64
  /// Nil when the outside asked.
  var client: MachineID?

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(offset)
    fingerprinter.feed(request)
    fingerprinter.feed(client)
  }
}

/// A read that a leader took and has not answered.
struct KafkaPendingRead: Equatable, Sendable, Fingerprintable {
  var id: KafkaReadID
  /// Where the client wants to read from, in the client's positions.
  var position: UInt64
  /// Who was in the maximal in-sync set and has not fetched since the read was asked for.
  var awaited: ServerSet

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(position)
    fingerprinter.feed(awaited)
  }
}

extension KafkaLeadership: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(epochStart)
    fingerprinter.feed(byMachine: followers)
    fingerprinter.feed(maximalISR)
    fingerprinter.feed(pendingChange)
    fingerprinter.feed(lagMark)
    fingerprinter.feed(appends.count)
    for append in appends { fingerprinter.feed(append) }
    fingerprinter.feed(reads)
  }
}

extension KafkaTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .heartbeat: fingerprinter.feed(1 as UInt64)
    case .fetch: fingerprinter.feed(2 as UInt64)
    case .fetchWait: fingerprinter.feed(3 as UInt64)
    case .lag: fingerprinter.feed(4 as UInt64)
    case .alterPartition: fingerprinter.feed(5 as UInt64)
    case .checkpoint: fingerprinter.feed(6 as UInt64)
    case .session(let broker):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(broker)
    case .recovery: fingerprinter.feed(8 as UInt64)
    }
  }
}

extension KafkaOperation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .append(let request, let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(payload)
    case .read(let request, let position):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(position)
    case .shutDown: fingerprinter.feed(3 as UInt64)
    case .reassign(let replicas):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(replicas)
    case .electUnclean(let broker):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(broker)
    }
  }
}
