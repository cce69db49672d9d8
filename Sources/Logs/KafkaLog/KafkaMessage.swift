public import LogContract
public import Primitives
public import Quorums

/// Everything that brokers, their controller and clients send to each other. The sender is told by the envelope.
public enum KafkaMessage: Equatable, Sendable {
  // Between brokers.
  case fetch(KafkaFetch)
  case fetchReply(KafkaFetchReply)

  // From a broker to the controller.
  case register(incarnation: UInt32, previousEpoch: UInt64?, directory: KafkaDirectoryID = .first)
  case heartbeat(KafkaHeartbeat)
  case alterPartition(KafkaAlterPartition)
  case logInfo(KafkaLogInfo)

  // From the controller to a broker.
  /// The registration is in the image.
  case registered(incarnation: UInt32, KafkaImage)
  case metadata(KafkaImage)
  case mayShutDown(brokerEpoch: UInt64)
  case askLogInfo(partitionEpoch: UInt64)

  case client(LogMessage<Payload>)
}

/// A follower asks for what follows its log; with this it also tells how far its log goes.
public struct KafkaFetch: Equatable, Sendable {
  public var brokerEpoch: UInt64
  public var leaderEpoch: UInt64
  /// The follower's LEO.
  public var offset: UInt64
  /// Of the follower's last record; 0 while it has none.
  public var lastEpoch: UInt64
  /// The read that this fetch confirms the leader for.
  public var confirms: KafkaReadID?
}

/// What a leader answers: at once where it has news, and else when it has.
public struct KafkaFetchReply: Equatable, Sendable {
  public var leaderEpoch: UInt64
  /// Of the fetch that is answered.
  public var offset: UInt64
  /// Of the fetch that is answered.
  public var lastEpoch: UInt64
  public var records: [KafkaRecord]
  public var highWatermark: UInt64
  /// The follower's log is not the leader's: where the leader's last common epoch, or one before it, ends.
  public var diverging: KafkaEpochEnd?
  /// A read that waits for every in-sync replica to fetch once more.
  public var confirm: KafkaReadID?
}

/// A read by whoever asked for it; nil for the outside.
public struct KafkaReadID: Equatable, Sendable, Fingerprintable {
  public var client: MachineID?
  public var request: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(client)
    fingerprinter.feed(request)
  }
}

/// A broker is alive, and wants to be counted on unless it wants to shut down.
public struct KafkaHeartbeat: Equatable, Sendable {
  public var brokerEpoch: UInt64
  public var metadataOffset: UInt64
  public var wantsShutdown: Bool
}

/// A leader wants another in-sync set (KIP-497).
public struct KafkaAlterPartition: Equatable, Sendable, Fingerprintable {
  public var leaderEpoch: UInt64
  public var partitionEpoch: UInt64
  /// What the leader knows of the brokers that it adds is as of here.
  public var metadataOffset: UInt64
  public var isr: ServerSet
  /// By position: the epoch in which the leader itself, or a replica that is added, last fetched; 0 for others.
  public var brokerEpochs: [UInt64]

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(leaderEpoch)
    fingerprinter.feed(partitionEpoch)
    fingerprinter.feed(metadataOffset)
    fingerprinter.feed(isr)
    fingerprinter.feed(byMachine: brokerEpochs)
  }
}

/// How far a replica's log goes, for unclean recovery (KIP-966, `GetReplicaLogInfo`).
public struct KafkaLogInfo: Equatable, Sendable, Fingerprintable {
  /// Of the question.
  public var partitionEpoch: UInt64
  public var brokerEpoch: UInt64
  public var lastEpoch: UInt64
  public var endOffset: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(partitionEpoch)
    fingerprinter.feed(brokerEpoch)
    fingerprinter.feed(lastEpoch)
    fingerprinter.feed(endOffset)
  }
}

extension KafkaFetch: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(brokerEpoch)
    fingerprinter.feed(leaderEpoch)
    fingerprinter.feed(offset)
    fingerprinter.feed(lastEpoch)
    fingerprinter.feed(confirms)
  }
}

extension KafkaFetchReply: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(leaderEpoch)
    fingerprinter.feed(offset)
    fingerprinter.feed(lastEpoch)
    fingerprinter.feed(records)
    fingerprinter.feed(highWatermark)
    fingerprinter.feed(diverging)
    fingerprinter.feed(confirm)
  }
}

extension KafkaHeartbeat: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(brokerEpoch)
    fingerprinter.feed(metadataOffset)
    fingerprinter.feed(wantsShutdown)
  }
}

extension KafkaMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .fetch(let fetch): feed(1, fetch, into: &fingerprinter)
    case .fetchReply(let reply): feed(2, reply, into: &fingerprinter)
    case .register(let incarnation, let previousEpoch, let directory):
      feed(3, previousEpoch, into: &fingerprinter)
      fingerprinter.feed(UInt64(incarnation))
      fingerprinter.feed(directory)
    case .heartbeat(let heartbeat): feed(4, heartbeat, into: &fingerprinter)
    case .alterPartition(let change): feed(5, change, into: &fingerprinter)
    case .logInfo(let info): feed(6, info, into: &fingerprinter)
    case .registered(let incarnation, let image):
      feed(7, image, into: &fingerprinter)
      fingerprinter.feed(UInt64(incarnation))
    case .metadata(let image): feed(8, image, into: &fingerprinter)
    case .mayShutDown(let brokerEpoch): feed(9, brokerEpoch, into: &fingerprinter)
    case .askLogInfo(let partitionEpoch): feed(10, partitionEpoch, into: &fingerprinter)
    case .client(let message): feed(11, message, into: &fingerprinter)
    }
  }

  private func feed(_ kind: UInt64, _ content: some Fingerprintable, into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(kind)
    fingerprinter.feed(content)
  }
}
