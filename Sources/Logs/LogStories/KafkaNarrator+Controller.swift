import KafkaLog
import MachineContract
import Primitives
import Quorums

extension KafkaNarrator {
  /// One step of the controller.
  struct Controller {
    let narrator: KafkaNarrator
    @Boxed var step: ReplicaStep<M>
    let before: KafkaController
    let after: KafkaController

    var events: [LogEvent] {
      [duplicate, fencing, request, reassignment, removal, addition, eligibility, election, recovery].compactMap { $0 }
    }
  }
}

extension KafkaNarrator.Controller {
  private var own: String { narrator.name(step.id) }
  private var rules: KafkaConfiguration { after.configuration }
  private var old: KafkaPartition { before.image.partition }
  private var new: KafkaPartition { after.image.partition }

  // MARK: Brokers

  /// The broker that this step registers, fences or unfences.
  private var changed: Int? { after.group.positions.first { before.image.brokers[$0] != after.image.brokers[$0] } }

  private var duplicate: LogEvent? {
    guard rules.waitsForOldSession, case .message(.register, let sender) = step.input, step.sent.isEmpty,
      let position = after.group.position(of: sender), !after.image.brokers[position].isFenced
    else { return nil }
    return step.event(.fence, "\(own) refuses to register \(list([position])) while its session has not expired.")
  }

  private var fencing: LogEvent? {
    guard let position = changed else { return nil }
    let broker = list([position])
    if case .timer = step.input {
      return step.event(.suspicion, "\(own) misses the heartbeats of \(broker), so it fences it: it may not lead.")
    }
    if case .message(.register, _) = step.input {
      let wait = before.image.brokers[position].isFenced ? "" : "waits out the old session, and "
      return step.event(.fence, "\(own) \(wait)registers the restarted \(broker) as fenced.")
    }
    return after.image.brokers[position].isFenced
      ? step.event(.fence, "\(own) fences \(broker), because it asks to shut down.")
      : step.event(.membership, "\(own) gets a heartbeat from \(broker), so it lifts the fence.")
  }

  /// Whether a broker that is fenced may lead once it is back.
  private var eligibility: LogEvent? {
    if let crash { return crash }
    if let position = changed, !before.image.brokers[position].isFenced, new.isr.contains(position) {
      return step.event(.membership, "\(own) leaves \(list([position])) in the ISR, because it is the last member.")
    }
    if !rules.usesELR, new.isr.count < rules.minISR, !removed.isEmpty {
      let sentence = "\(own) does not keep \(list(removed)) eligible, so only the ISR may lead."
      return step.event(.membership, sentence, isUnsafe: true)
    }
    let eligible = new.elr.filter { !old.elr.contains($0) }
    guard !eligible.isEmpty else { return nil }
    let action = "\(own) keeps \(list(eligible)) eligible to lead"
    return stopsCommits
      ? step.event(.membership, "\(action), as commits have stopped.")
      : step.event(.membership, "\(action), without stopping commits.", isUnsafe: true)
  }

  private var crash: LogEvent? {
    guard case .message(.register(_, let previousEpoch, let directory), _) = step.input, let position = changed,
      previousEpoch != before.image.brokers[position].epoch
    else { return nil }
    let (broker, risk) = (list([position]), "its crash may have lost entries")
    if new.newDisks.contains(position) {
      return step.event(.membership, "\(own) does not let \(broker) lead until it catches up, because its disk is new.")
    }
    if new.isr.contains(position) || new.elr.contains(position) {
      guard !rules.fsync || directory != before.image.brokers[position].directory else { return nil }
      let standing = new.isr.contains(position) ? "in the ISR" : "eligible to lead"
      return step.event(.membership, "\(own) keeps \(broker) \(standing), although \(risk).", isUnsafe: true)
    }
    guard new.lastKnownELR.contains(position), !old.lastKnownELR.contains(position) else { return nil }
    let reason = rules.fsync ? "it did not shut down cleanly" : risk
    return step.event(.membership, "\(own) declares \(broker) not eligible to lead, because \(reason).")
  }

  // MARK: The ISR

  private var proposal: (change: KafkaAlterPartition, sender: MachineID)? {
    guard case .message(.alterPartition(let change), let sender) = step.input else { return nil }
    return (change, sender)
  }

  private var removed: [Int] { old.isr.filter { !new.isr.contains($0) } }

  private var stopsCommits: Bool {
    new.isr.isEmpty || new.isr.count < rules.minISR && rules.protocolVersion == .kip966 && rules.hwmRequiresMinISR
  }

  private var request: LogEvent? {
    guard let (change, sender) = proposal, let position = after.group.position(of: sender) else { return nil }
    let words = "the ISR change of \(narrator.name(sender))"
    guard new != old else {
      guard change.leaderEpoch < old.leaderEpoch, change.isr != old.isr else { return nil }
      return step.event(.fence, "\(own) ignores \(words), because leader epoch \(change.leaderEpoch) is over.")
    }
    if change.partitionEpoch != old.partitionEpoch {
      return step.event(.membership, "\(own) accepts \(words), although it is based on old metadata.", isUnsafe: true)
    }
    let checked = change.isr.filter { !old.isr.contains($0) } + [position]
    guard let restarted = checked.first(where: { change.brokerEpochs[$0] != before.image.brokers[$0].epoch }) else {
      return nil
    }
    return step.event(
      .membership, "\(own) accepts \(words), although \(list([restarted])) has restarted.", isUnsafe: true)
  }

  private var removal: LogEvent? {
    guard !removed.isEmpty else { return nil }
    let action = "\(own) removes \(list(removed)) from the ISR"
    if new.isr.isEmpty { return step.event(.membership, "\(action), which is now empty.") }
    if stopsCommits { return step.event(.membership, "\(action), which is now too small to commit.") }
    return step.event(.membership, "\(action), so commits will not wait for \(removed.count == 1 ? "it" : "them").")
  }

  private var addition: LogEvent? {
    let added = new.isr.filter { !old.isr.contains($0) }
    guard proposal != nil, !added.isEmpty else { return nil }
    return step.event(
      .membership, "\(own) adds \(list(added)) to the ISR, so \(added.count == 1 ? "it" : "they") may lead.")
  }

  private var reassignment: LogEvent? {
    guard new.replicas != old.replicas || new.isBeingReassigned != old.isBeingReassigned else { return nil }
    let target = list(new.replicas.compactMap(after.group.position).filter { !new.removing.contains($0) }.sorted())
    return new.isBeingReassigned
      ? step.event(.membership, "\(own) starts to move the replicas to \(target), which must be in sync.")
      : step.event(.membership, "\(own) completes the move, so the replicas are \(target).")
  }

  // MARK: Elections

  private var election: LogEvent? {
    guard new.leader != old.leader else { return nil }
    guard let leader = new.leader, let position = after.group.position(of: leader) else {
      return step.event(.leadership, "\(own) elects nobody, because no ISR member and no eligible replica can lead.")
    }
    let (reason, isUnsafe) = reason(forElecting: leader, at: position)
    let sentence = "\(own) elects \(narrator.name(leader)) for leader epoch \(new.leaderEpoch)\(reason)."
    return step.event(.leadership, sentence, isUnsafe: isUnsafe)
  }

  private func reason(forElecting leader: MachineID, at position: Int) -> (String, isUnsafe: Bool) {
    if case .invoke(.electUnclean) = step.input { return (" by order, without checking its log", true) }
    var hasComparedLogs = step.input == .timer(.recovery)
    if case .message(.logInfo, _) = step.input { hasComparedLogs = true }
    if hasComparedLogs {
      return rules.uncleanRecoveryStrategy == .proactive
        ? (", without waiting for a log known to be complete", true)
        : (": of those last eligible, it has the best log", false)
    }
    if (proposal?.change.isr ?? old.isr).contains(position) {
      return (" from the ISR" + (rules.maximalISR ? ", which has confirmed every committed record" : ""), false)
    }
    if old.elr.contains(position) { return (", because it is eligible and no ISR member can lead", false) }
    guard leader == old.lastKnownLeader else { return (" from outside the ISR, without checking its log", true) }
    // With `fsync` the last leader still has all that it committed.
    return rules.fsync
      ? (", because it led last and nobody is eligible", false)
      : (" because it led last, without checking its log", true)
  }

  private var recovery: LogEvent? {
    guard before.recovery == nil, after.recovery != nil else { return nil }
    return step.event(.recovery, "\(own) knows no complete replica that can lead, so it asks where the logs end.")
  }

  private func list(_ positions: some Sequence<Int>) -> String { narrator.list(positions, of: after.group) }
}
