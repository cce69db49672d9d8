import KafkaLog
import LogContract
import MachineContract
import Primitives
import Quorums
import Text

/// Tells of one partition: the controller decides the leader and the ISR, and the leader commits.
struct KafkaNarrator: LogNarrator {
  typealias M = KafkaMachine

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .broker: .ordersAndStores
    case .controller: .keepsMetadata
    }
  }

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .broker(let broker): return state(of: broker)
    case .controller(let controller):
      let (image, partition) = (controller.image, controller.image.partition)
      var fenced = ServerSet()
      for position in image.brokers.indices where image.brokers[position].isFenced { fenced.insert(position) }
      var details = [partition.leader == nil ? "no leader" : epoch(partition), detail("ISR", partition.isr)]
      if !partition.elr.isEmpty { details.append(detail("eligible", partition.elr)) }
      if !fenced.isEmpty { details.append(detail("fenced", fenced)) }
      return ReplicaState("controller", Array(details.prefix(3)), epoch: partition.leaderEpoch)
    }
  }

  private func state(of broker: KafkaBroker) -> ReplicaState {
    let (partition, isLeader) = (broker.image.partition, broker.leadership != nil)
    let role =
      switch broker.status {
      case .starting: "registering"
      case .running: isLeader ? "leader" : partition.replicas.contains(broker.id) ? "follower" : "spare"
      case .stopping: "stopping"
      case .stopped: "stopped"
      }
    let commit = "high watermark \(broker.highWatermark)"
    // A broker has no metadata until it is registered.
    guard let position = broker.group.position(of: broker.id), position < broker.image.brokers.count else {
      return ReplicaState(role, [commit])
    }
    var details = [partition.leader == nil ? "no leader" : epoch(partition), commit]
    if isLeader {
      details.insert(detail("ISR", partition.isr), at: 1)
    } else if broker.image.brokers[position].isFenced {
      details.insert("fenced", at: 0)
    }
    return ReplicaState(role, details, epoch: partition.leaderEpoch, isOrderer: isLeader)
  }

  func timeout(_ timer: KafkaTimer, of machine: M) -> String? {
    switch timer {
    case .session(let broker): "session expiry of \(name(broker))"
    case .lag: "replica lag check"
    case .recovery: "recovery timeout"
    case .heartbeat, .fetch, .fetchWait, .alterPartition, .checkpoint: nil
    }
  }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .fetch(let fetch) where fetch.confirms != nil: MessageLabel(.data, "still the leader (model only)")
    case .fetch(let fetch) where fetch.offset == 0: MessageLabel(.routine, "fetch from the start")
    // The offset of a fetch is the only confirmation that a follower gives.
    case .fetch(let fetch): MessageLabel(.data, "fetch, has up to \(fetch.offset)")
    case .fetchReply(let reply): label(of: reply)
    case .register(_, let previousEpoch, _):
      MessageLabel(.control, previousEpoch == nil ? "register after a crash" : "register after a shutdown")
    case .heartbeat(let heartbeat):
      heartbeat.wantsShutdown ? MessageLabel(.control, "wants to shut down") : MessageLabel(.routine, "heartbeat")
    case .alterPartition(let change): MessageLabel(.control, "propose \(detail("ISR", change.isr))")
    case .logInfo(let info): MessageLabel(.control, "log ends at \(info.endOffset)")
    case .registered: MessageLabel(.control, "registered")
    case .metadata(let image):
      MessageLabel(
        .control,
        image.partition.leader.map { "\(name($0)) leads, \(detail("ISR", image.partition.isr))" } ?? "no leader")
    case .mayShutDown: MessageLabel(.control, "may shut down")
    case .askLogInfo: MessageLabel(.control, "where does the log end?")
    case .client(let message): label(ofClient: message)
    }
  }

  private func label(of reply: KafkaFetchReply) -> MessageLabel {
    if let diverging = reply.diverging { return MessageLabel(.control, "logs differ after \(diverging.endOffset)") }
    if !reply.records.isEmpty { return MessageLabel(.data, "records \(list(entries: reply.records.map(\.payload)))") }
    if reply.confirm != nil { return MessageLabel(.data, "still the leader? (model only)") }
    return MessageLabel(.routine, "high watermark \(reply.highWatermark)")
  }

  func events(in step: ReplicaStep<M>) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.broker(let before), .broker(let after)):
      Broker(narrator: self, step: step, before: before, after: after).events
    case (.controller(let before), .controller(let after)):
      Controller(narrator: self, step: step, before: before, after: after).events
    case (.broker, .controller), (.controller, .broker): []
    }
  }

  // MARK: Words

  /// At most three names, so that a sentence keeps its length with any number of replicas.
  func list(_ positions: some Sequence<Int>, of group: KafkaGroup) -> String {
    enumerated(positions.map { name(group.broker(at: $0)) }, limit: 3)
  }

  private func epoch(_ partition: KafkaPartition) -> String { "epoch \(partition.leaderEpoch)" }

  /// `ISR 1 2`; only the count where the numbers would not fit a box.
  private func detail(_ title: String, _ brokers: ServerSet) -> String {
    let text = "\(title) \(brokers.isEmpty ? "empty" : brokers.map { "\($0 + 1)" }.joined(separator: " "))"
    return text.count <= 16 ? text : "\(title) (\(brokers.count))"
  }
}
