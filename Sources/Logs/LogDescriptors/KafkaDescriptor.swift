import KafkaLog
import LogContract
import LogPictures
import LogViews
import Primitives
import Quorums
import VirtualLog

/// Describes a Kafka log: the brokers of one partition and their controller.
struct KafkaDescriptor: LogDescriptor {
  typealias M = KafkaMachine

  /// The time allowed for recovery: a broker's session timeout (9 s), plus the heartbeat that detects the timeout.
  static let settlingTime = SimDuration.seconds(15)

  private var configuration: KafkaConfiguration
  private let group: KafkaGroup

  init(_ configuration: KafkaConfiguration, first: MachineID) {
    self.configuration = configuration
    self.configuration.waitsForOldSession = true
    group = KafkaGroup(first: first, brokerCount: configuration.replicas)
  }

  func machines() -> [(machine: M, store: M.Store)] { M.group(startingAt: group.first, configuration) }

  static func isDeferred(_ write: M.Write) -> Bool {
    switch write {
    case .records, .highWatermark: true
    case .cleanShutdown, .metadata: false
    }
  }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    KafkaPicture(group, of: cluster, word: word).picture(committed: committed.last)
  }

  static func status(of machine: M, on disk: M.Store) -> String? {
    switch (machine, disk) {
    case (.broker(let broker), .broker(let disk)): broker.words(disk)
    case (.controller(let controller), _): controller.image.partition.words(controller.group)
    case (.broker, _): nil
    }
  }
}

extension KafkaDescriptor: LogletHost {
  init(hosting loglets: VirtualLogConfiguration, first: MachineID) {
    var rules = KafkaConfiguration()
    (rules.replicas, rules.minISR, rules.fsync) = (loglets.logServers, loglets.majority, loglets.fsync)
    self.init(rules, first: first)
  }

  var machineCount: Int { group.brokerCount + 1 }
  var endpoints: [MachineID] { group.positions.map(group.broker(at:)) }

  static func copies(in machine: M) -> [StoredCopy]? {
    guard case .broker(let broker) = machine else { return nil }
    return numbered(broker.log.payloads(from: 0, to: broker.log.endOffset))
  }

  static func copies(on disk: M.Store) -> [StoredCopy]? {
    guard case .broker(let disk) = disk else { return nil }
    return numbered(disk.log.payloads(from: 0, to: disk.log.endOffset))
  }

  static func role(of machine: M) -> String {
    guard case .broker(let broker) = machine else { return "Kafka controller" }
    return broker.leadership == nil ? "Kafka broker" : "Kafka leader"
  }

  func kind(of timer: M.Timer, running: (MachineID) -> M?) -> HostTimerKind {
    switch timer {
    case .session(let broker): .session(broker)
    case .heartbeat, .fetch, .fetchWait, .lag, .alterPartition, .checkpoint, .recovery: .routine
    }
  }
}

// MARK: - Status

extension KafkaBroker {
  fileprivate func words(_ disk: KafkaBrokerStore) -> String {
    "\(role) high watermark \(highWatermark) end \(log.endOffset)" + durable(disk.log.endOffset, of: log.endOffset)
  }

  private var role: String {
    switch status {
    case .starting: return "registers"
    case .stopping: return "shuts down"
    case .stopped: return "shut down"
    case .running: break
    }
    let epoch = "epoch \(image.partition.leaderEpoch)"
    if leadership != nil { return "leader \(epoch)" }
    return image.partition.leader == nil ? "waits for a leader \(epoch)" : "follower \(epoch)"
  }
}

extension KafkaPartition {
  fileprivate func words(_ group: KafkaGroup) -> String {
    let leader = leader.flatMap { group.position(of: $0) }.map { "broker \($0 + 1)" } ?? "nobody"
    return "\(leader) leads epoch \(leaderEpoch), in sync \(isr.numbers)"
      + (elr.isEmpty ? "" : ", eligible \(elr.numbers)")
  }
}
