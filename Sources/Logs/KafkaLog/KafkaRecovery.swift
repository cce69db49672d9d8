import LogContract
import MachineContract
public import Primitives
import Quorums

/// An unclean recovery: the controller asks replicas how far their logs go (KIP-966; in no release of Kafka).
public struct KafkaRecovery: Equatable, Sendable, Fingerprintable {
  /// The state of the partition that it is for.
  public var partitionEpoch: UInt64
  /// By position; nil for those that have not answered in their present uptime.
  var answers: [KafkaLogInfo?]

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(partitionEpoch)
    fingerprinter.feed(byMachine: answers)
  }

  public var hasAnswers: Bool { answers.contains { $0 != nil } }
}

extension KafkaController {
  /// How long a proactive recovery waits for answers, and any other until it asks again.
  private static var recoveryWait: DurationRange { .exactly(.milliseconds(500)) }

  /// Begins, goes on with or ends a recovery, after any change of the metadata.
  mutating func considerRecovery(into out: inout Outbox<KafkaMachine>) {
    let asked = replicasToAsk
    guard !asked.isEmpty else {
      if recovery != nil { out.disarm(.recovery) }
      recovery = nil
      return
    }
    var next = KafkaRecovery(
      partitionEpoch: image.partition.partitionEpoch, answers: Array(repeating: nil, count: group.brokerCount))
    if let recovery, recovery.partitionEpoch == next.partitionEpoch { next.answers = recovery.answers }
    for position in group.positions where next.answers[position]?.brokerEpoch != image.brokers[position].epoch {
      next.answers[position] = nil
    }
    recovery = next
    ask(asked, into: &out)
  }

  /// Balanced: everybody who was known to be complete, once all are there. Proactive: whoever is there. Nobody while a
  /// complete replica leads or, with either strategy, `unclean_election` decides.
  private var replicasToAsk: [Int] {
    let partition = image.partition
    guard configuration.usesELR, !configuration.uncleanElection, partition.leader == nil else { return [] }
    let replicas = partition.replicas.compactMap { group.position(of: $0) }
    let alive = replicas.filter { !image.brokers[$0].isFenced }
    switch configuration.uncleanRecoveryStrategy {
    case .manual:
      return []
    case .balanced:
      guard configuration.unreleasedLongestLog, partition.isr.isEmpty, partition.elr.isEmpty else { return [] }
      let lastKnown = replicas.filter { partition.lastKnownELR.contains($0) }
      return lastKnown.allSatisfy { alive.contains($0) } ? lastKnown : []
    case .proactive:
      return alive
    }
  }

  private func ask(_ positions: [Int], into out: inout Outbox<KafkaMachine>) {
    for position in positions where recovery?.answers[position] == nil {
      out.send(.askLogInfo(partitionEpoch: image.partition.partitionEpoch), to: group.broker(at: position))
    }
    out.arm(.recovery, after: Self.recoveryWait, purpose: .background)
  }

  mutating func onLogInfo(
    _ info: KafkaLogInfo, from position: Int, into out: inout Outbox<KafkaMachine>
  ) {
    let asked = replicasToAsk
    guard asked.contains(position), info.partitionEpoch == recovery?.partitionEpoch,
      info.brokerEpoch == image.brokers[position].epoch
    else { return }
    recovery?.answers[position] = info
    if asked.allSatisfy({ recovery?.answers[$0] != nil }) { electBest(of: asked, into: &out) }
  }

  mutating func onRecoveryTimer(into out: inout Outbox<KafkaMachine>) {
    let asked = replicasToAsk
    guard !asked.isEmpty else { return }
    switch configuration.uncleanRecoveryStrategy {
    case .proactive where recovery?.hasAnswers == true: electBest(of: asked, into: &out)
    case .balanced, .proactive: ask(asked, into: &out)
    case .manual: break
    }
  }

  /// The log with the latest epoch, and of these the longest.
  private mutating func electBest(of asked: [Int], into out: inout Outbox<KafkaMachine>) {
    guard let answers = recovery?.answers else { return }
    var best: (position: Int, tip: LogTip)?
    for position in asked {
      guard let answer = answers[position] else { continue }
      let tip = LogTip(epoch: answer.lastEpoch, index: answer.endOffset)
      if best.map({ $0.tip < tip }) ?? true { best = (position, tip) }
    }
    guard let best else { return }
    var newer = image
    electUnclean(group.broker(at: best.position), in: &newer)
    commit(newer, into: &out)
  }

  /// Whoever runs the system decides, while nobody leads.
  mutating func onElectUnclean(_ broker: MachineID, into out: inout Outbox<KafkaMachine>) {
    guard canElectUnclean(broker) else { return }
    var newer = image
    electUnclean(broker, in: &newer)
    commit(newer, into: &out)
  }

  public func canElectUnclean(_ broker: MachineID) -> Bool {
    image.partition.leader == nil && image.partition.replicas.contains(broker) && isAlive(broker, image)
  }
}
