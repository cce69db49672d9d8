public import KafkaLog
import LogContract
public import LogViews
public import Primitives
import Quorums

/// Kafka on the bench: brokers first, spare ones after the replicas, and the controller last.
///
/// Brokers cannot be exchanged for each other: a leader is elected in the order of the replica list. A broker that is
/// suspected though it is alive costs an election, whether it leads or not; one that is down, only if it leads.
public struct KafkaBench: BenchedLog {
  public typealias M = KafkaMachine

  public static let title = "Kafka's replication: the leader orders, in-sync replicas store, a controller decides"

  public let configuration: KafkaConfiguration
  let group: KafkaGroup
  private let spares: Int

  /// - Parameter clients: producers hold no state of the protocol, so their number decides nothing.
  public init(_ configuration: KafkaConfiguration, clients: Int, spares: Int) {
    self.configuration = configuration
    self.spares = spares
    group = KafkaGroup(first: MachineID(0), brokerCount: configuration.replicas + spares)
  }

  public static func inTime(_ configuration: KafkaConfiguration, clients: Int) -> KafkaBench {
    var timed = configuration
    timed.waitsForOldSession = true
    return KafkaBench(timed, clients: clients, spares: 0)
  }

  public func machines() -> [(machine: M, store: M.Store)] {
    M.group(startingAt: MachineID(0), configuration, spares: spares)
  }

  public func laws() -> KafkaLaws { KafkaLaws(group, configuration) }

  public var interchangeable: Int { 1 }

  public func isPeer(_ machine: MachineID) -> Bool { machine != group.controller }

  public func isAnswer(_ message: M.Message) -> Bool {
    switch message {
    case .fetchReply, .registered, .logInfo, .mayShutDown: true
    case .fetch, .register, .heartbeat, .alterPartition, .metadata, .askLogInfo, .client: false
    }
  }

  // MARK: What may be asked

  public func appendTargets(in cluster: ClusterView<M>) -> [MachineID] {
    leaders(in: cluster).filter { broker in
      let isr = broker.image.partition.isr
      return configuration.acks != .all || isr.count >= configuration.minISR
    }.map(\.id)
  }

  public func readTargets(in cluster: ClusterView<M>) -> [MachineID] { leaders(in: cluster).map(\.id) }

  private func leaders(in cluster: ClusterView<M>) -> [KafkaBroker] {
    group.positions.compactMap { position in
      runningBroker(position, in: cluster).flatMap { $0.leadership == nil ? nil : $0 }
    }
  }

  /// Reassignments that bring in one spare, take out one replica, or do both; controlled shutdowns; and, where nobody
  /// else decides, who shall lead uncleanly.
  public func requests(in cluster: ClusterView<M>) -> [BenchRequest<M>] {
    var requests: [BenchRequest<M>] = []
    for position in group.positions {
      guard let broker = runningBroker(position, in: cluster), broker.status == .running else { continue }
      requests.append(BenchRequest(.shutDown, at: broker.id, costs: .reconfigurations))
    }
    guard cluster[group.controller].isRunning,
      case .controller(let controller) = cluster[group.controller].machine
    else { return requests }
    for target in targets(after: controller.image.partition.replicas) where controller.canReassign(to: target) {
      requests.append(BenchRequest(.reassign(target), at: group.controller, costs: .reconfigurations))
    }
    if configuration.uncleanRecoveryStrategy == .manual {
      for position in group.positions where controller.canElectUnclean(group.broker(at: position)) {
        let operation = M.Operation.electUnclean(group.broker(at: position))
        requests.append(BenchRequest(operation, at: group.controller, costs: .elections))
      }
    }
    return requests
  }

  private func targets(after replicas: [MachineID]) -> [[MachineID]] {
    let others = group.positions.map { group.broker(at: $0) }.filter { !replicas.contains($0) }
    let smaller = replicas.map { gone in replicas.filter { $0 != gone } }
    let larger = others.map { replicas + [$0] }
    let moved = replicas.flatMap { gone in others.map { new in replicas.map { $0 == gone ? new : $0 } } }
    return smaller + larger + moved
  }

  public var tolerance: FaultTolerance {
    FaultTolerance(
      unsyncedCrashes: configuration.fsync ? nil : configuration.minISR - 1, wipes: configuration.minISR - 1)
  }

  func runningBroker(_ position: Int, in cluster: ClusterView<M>) -> KafkaBroker? {
    let machine = group.broker(at: position)
    guard cluster[machine].isRunning, case .broker(let broker) = cluster[machine].machine else { return nil }
    return broker
  }
}

// MARK: Timers

extension KafkaBench {
  public func allowance(for timer: KafkaTimer, of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance {
    switch timer {
    case .session(let broker): return suspicion(of: broker, in: cluster)
    case .recovery: return configuration.uncleanRecoveryStrategy == .proactive ? deadline(in: cluster) : .whenQuiet
    case .heartbeat, .fetch, .fetchWait, .lag, .alterPartition, .checkpoint: break
    }
    guard let position = group.position(of: machine), let broker = runningBroker(position, in: cluster) else {
      return .never
    }
    switch timer {
    case .heartbeat: return isMissed(broker, at: position, in: cluster) ? .whenQuiet : .never
    case .fetch: return isParked(broker, at: position, in: cluster) ? .never : .whenQuiet
    case .lag: return someoneLags(behind: broker) ? .whenQuiet : .never
    case .fetchWait, .alterPartition: return .whenQuiet
    // Where high watermarks decide what is cut, what the disk has of them matters.
    case .checkpoint: return configuration.truncation == .highWatermark ? checkpoint(of: broker) : .never
    case .session, .recovery: return .never
    }
  }

  /// A broker that is down, paused, or not registered in its present uptime is rightly suspected.
  private func suspicion(of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance {
    guard let position = group.position(of: machine),
      case .controller(let controller) = cluster[group.controller].machine
    else { return .never }
    let isHeardOf = runningBroker(position, in: cluster)?.brokerEpoch == controller.image.brokers[position].epoch
    let leads = controller.image.partition.leader == machine
    return .anyTime(costs: isHeardOf || leads ? .elections : nil)
  }

  /// With answers a proactive recovery may decide at any moment; without them it asks again.
  private func deadline(in cluster: ClusterView<M>) -> TimerAllowance {
    guard case .controller(let controller) = cluster[group.controller].machine,
      controller.recovery?.hasAnswers == true
    else { return .whenQuiet }
    return .anyTime(costs: nil)
  }

  /// Whether the controller waits to hear of this broker, or the broker of the controller.
  private func isMissed(
    _ broker: KafkaBroker, at position: Int, in cluster: ClusterView<M>
  ) -> Bool {
    guard cluster[group.controller].isRunning,
      case .controller(let controller) = cluster[group.controller].machine
    else { return false }
    let isFenced = broker.status != .stopped && controller.image.brokers[position].isFenced
    return broker.status == .starting || broker.status == .stopping || isFenced
      || controller.changes(for: position, broker.image) && controller.image.offset > broker.image.offset
  }

  /// Whether another fetch would tell the leader nothing, or nobody.
  private func isParked(
    _ broker: KafkaBroker, at position: Int, in cluster: ClusterView<M>
  ) -> Bool {
    guard let leader = broker.image.partition.leader.flatMap({ group.position(of: $0) }),
      let leading = runningBroker(leader, in: cluster), let leadership = leading.leadership,
      leading.image.partition.leaderEpoch == broker.image.partition.leaderEpoch
    else { return true }
    let follower = leadership.followers[position]
    return follower.isParked && follower.brokerEpoch == broker.brokerEpoch
      && follower.endOffset == broker.log.endOffset
  }

  private func someoneLags(behind broker: KafkaBroker) -> Bool {
    guard let leadership = broker.leadership, leadership.pendingChange == nil else { return false }
    let isr = broker.image.partition.isr
    return group.positions.contains { position in
      isr.contains(position) && group.broker(at: position) != broker.id
        && leadership.followers[position].endOffset.map { $0 < broker.log.endOffset } ?? true
    }
  }

  private func checkpoint(of broker: KafkaBroker) -> TimerAllowance {
    broker.needsCheckpoint ? .anyTime(costs: nil) : .never
  }
}
