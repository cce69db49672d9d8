import LogContract
import MachineContract
public import Primitives
import Quorums

/// The active controller of a KRaft quorum, with the metadata log of that quorum as its disk.
///
/// It decides who is counted on, who leads, and who is in sync. It never sees a record or, but for unclean recovery, an
/// offset. The quorum under it is one database: what it commits is committed within the step, survives every crash, and
/// is told to nobody before.
public struct KafkaController: Equatable, Sendable {
  public let group: KafkaGroup
  public let configuration: KafkaConfiguration

  // In the metadata log as well.
  public internal(set) var image: KafkaImage
  /// By position: the start that each broker's registration is for.
  var incarnations: [KafkaIncarnation]

  /// The unclean recovery that goes on; volatile.
  public internal(set) var recovery: KafkaRecovery?

  init(_ group: KafkaGroup, _ configuration: KafkaConfiguration, settledWith image: KafkaImage) {
    self.group = group
    self.configuration = configuration
    self.image = image
    incarnations = Array(repeating: KafkaIncarnation(0), count: group.brokerCount)
  }

  init(restarting previous: Self, from store: KafkaControllerStore) {
    group = previous.group
    configuration = previous.configuration
    image = store.image
    incarnations = store.incarnations
  }

  public var store: KafkaControllerStore { KafkaControllerStore(image: image, incarnations: incarnations) }

  mutating func step(
    _ input: Input<KafkaMachine>, into out: inout Outbox<KafkaMachine>
  ) {
    switch input {
    case .start: onStart(into: &out)
    case .message(let message, let sender):
      guard let position = group.position(of: sender) else { return }
      onMessage(message, from: position, into: &out)
    case .timer(let timer): onTimer(timer, into: &out)
    case .persisted: preconditionFailure("a controller commits within its steps")
    case .chosen: preconditionFailure("a controller leaves nothing open")
    case .invoke(let operation): onOperation(operation, into: &out)
    }
  }
}

// MARK: Dispatch

extension KafkaController {
  /// Nothing is known of when brokers were last heard of, so each has a whole session from now on.
  private mutating func onStart(into out: inout Outbox<KafkaMachine>) {
    for position in group.positions where !image.brokers[position].isFenced { armSession(position, into: &out) }
    considerRecovery(into: &out)
  }

  private mutating func onMessage(
    _ message: KafkaMessage, from position: Int, into out: inout Outbox<KafkaMachine>
  ) {
    switch message {
    case .register(let incarnation, let previousEpoch, let directory):
      onRegister(
        KafkaIncarnation(incarnation), previousEpoch: previousEpoch, directory: directory, from: position, into: &out)
    case .heartbeat(let heartbeat): onHeartbeat(heartbeat, from: position, into: &out)
    case .alterPartition(let change): onAlterPartition(change, from: position, into: &out)
    case .logInfo(let info): onLogInfo(info, from: position, into: &out)
    // Only brokers and clients are told these.
    case .fetch, .fetchReply, .registered, .metadata, .mayShutDown, .askLogInfo, .client: break
    }
  }

  private mutating func onTimer(_ timer: KafkaTimer, into out: inout Outbox<KafkaMachine>) {
    switch timer {
    case .session(let broker):
      guard let position = group.position(of: broker) else { return }
      onSessionEnd(of: position, into: &out)
    case .recovery: onRecoveryTimer(into: &out)
    // Only brokers arm these.
    case .heartbeat, .fetch, .fetchWait, .lag, .alterPartition, .checkpoint: break
    }
  }

  private mutating func onOperation(
    _ operation: KafkaOperation, into out: inout Outbox<KafkaMachine>
  ) {
    switch operation {
    case .reassign(let replicas): onReassign(to: replicas, into: &out)
    case .electUnclean(let broker): onElectUnclean(broker, into: &out)
    // Only brokers do these.
    case .append, .read, .shutDown: break
    }
  }

  // MARK: The metadata log

  /// Commits newer metadata as one batch of records, and tells those for whom it changes something.
  ///
  /// - Parameter registered: who hears of its registration instead.
  mutating func commit(
    _ proposed: KafkaImage, registering registered: Int? = nil, into out: inout Outbox<KafkaMachine>
  ) {
    let before = image
    var newer = proposed
    if newer.partition != before.partition { newer.partition.partitionEpoch = before.partition.partitionEpoch + 1 }
    if newer.partition.leader != before.partition.leader {
      newer.partition.leaderEpoch = before.partition.leaderEpoch + 1
    }
    guard newer != before else { return }
    newer.offset = before.offset + 1
    for position in group.positions where newer.brokers[position] != before.brokers[position] {
      newer.brokers[position].changedAt = newer.offset
    }
    image = newer
    out.commit(.metadata(store))
    for position in group.positions {
      if position == registered {
        out.send(.registered(incarnation: incarnations[position].number, image), to: group.broker(at: position))
      } else if changes(for: position, before) {
        out.send(.metadata(image), to: group.broker(at: position))
      }
    }
    considerRecovery(into: &out)
  }

  /// Whether a broker with this older image would do anything on hearing of the newest. Others hear of it with their
  /// next heartbeat.
  public func changes(for position: Int, _ older: KafkaImage) -> Bool {
    let (before, now) = (older.partition, image.partition)
    let broker = group.broker(at: position)
    return now.leader == broker || now.leaderEpoch != before.leaderEpoch
      || now.replicas.contains(broker) != before.replicas.contains(broker)
      || image.brokers[position] != older.brokers[position]
  }
}

extension KafkaController: Fingerprintable {
  /// The group and the configuration are left out: they are constant over a run.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(image)
    fingerprinter.feed(byMachine: incarnations)
    fingerprinter.feed(recovery)
  }
}
