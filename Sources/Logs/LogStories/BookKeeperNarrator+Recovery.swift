import BookKeeperLog
import LogContract
import MachineContract
import Primitives
import Quorums

// The events of ledger recovery. Its phase is not public, so each is recognised by what the broker sends.
extension BookKeeperNarrator {
  func recovery(_ step: Step, from old: Broker, to new: Broker) -> [LogEvent] {
    guard let recovery = new.recovery else { return [] }
    guard let before = old.recovery, before.ledger == recovery.ledger else {
      let sentence = "finds ledger \(recovery.ledger) unclosed, so it must recover it before it writes"
      return [step.event(.recovery, "\(name(step.id)) \(sentence).")]
    }
    if before.isWritingBack, before.ensemble != recovery.ensemble {
      return [replacement(step, from: before, to: recovery, in: new.group)]
    }
    // A timer only repeats requests.
    guard case .message(let message, let sender) = step.input else { return [] }
    let rules = new.group.configuration
    return [fencing(step)].compactMap { $0 } + reading(step, after: message, in: recovery, new.group)
      + [finding(step, after: message, from: sender, rules)].compactMap { $0 }
  }

  private func fencing(_ step: Step) -> LogEvent? {
    let fences = step.sent.compactMap { if case .fence(let ledger, _) = $0.message { (ledger, $0.to) } else { nil } }
    guard let ledger = fences.first?.0 else { return nil }
    let action = "\(name(step.id)) asks \(list(bookies: fences.map(\.1))) to fence ledger \(ledger)"
    return step.event(.fence, "\(action), to stop its old writer.")
  }

  private func reading(
    _ step: Step, after message: M.Message, in recovery: LedgerRecovery, _ group: BookKeeperGroup
  ) -> [LogEvent] {
    let reads = step.sent.compactMap { if case .readEntry(let read) = $0.message { (read, $0.to) } else { nil } }
    guard let entry = reads.first?.0.entry else { return [] }
    let (own, rules) = (name(step.id), group.configuration)
    if case .added = message {
      return [step.event(.recovery, "\(own) has written entry \(entry - 1) back to an ack quorum, so it reads on.")]
    }
    let answers = min(rules.fenceCoverage ?? rules.fenceQuorum, rules.ensemble)
    let (share, isUnsafe) = ("\(answers) of \(rules.ensemble) bookies", answers < rules.fenceQuorum)
    let fenced =
      isUnsafe
      ? "goes on after answers from \(share), although the rest are an ack quorum"
      : rules.fencingOn && rules.fenceUnknownLedger
        ? "has fenced \(share), so no new entry of the old writer can reach an ack quorum of \(rules.ackQuorum)"
        : "has answers from \(share), so it takes the ledger for fenced"
    let lastSet = recovery.ensemble.writeSet(of: entry, writeQuorum: rules.writeQuorum).map(group.bookie)
    let isTooEarly = reads.contains { !lastSet.contains($0.1) }
    let reason =
      isTooEarly
      ? "without skipping to its last ensemble"
      : entry == 0 ? "because it knows of no confirmed entry" : "because all before it are confirmed"
    return [
      step.event(.fence, "\(own) \(fenced).", isUnsafe: isUnsafe),
      step.event(
        .recovery, "\(own) reads ledger \(recovery.ledger) from entry \(entry), \(reason).", isUnsafe: isTooEarly),
    ]
  }

  private func finding(
    _ step: Step, after message: M.Message, from sender: MachineID, _ rules: BookKeeperConfiguration
  ) -> LogEvent? {
    guard case .entryRead(let read, _) = message else { return nil }
    let own = name(step.id)
    if let add = step.adds.first?.add {
      let action = "\(own) finds \(list(entries: [add.payload])) on \(name(sender))"
      return step.event(.recovery, "\(action), and writes it back, because it may be acknowledged.")
    }
    guard step.ledgerWrite != nil else { return nil }
    let misses = min(rules.recoveryNegativeThreshold ?? rules.missQuorum, rules.writeQuorum)
    let action = "\(own) ends ledger \(read.ledger) before entry \(read.entry)"
    return misses < rules.missQuorum
      ? step.event(.recovery, "\(action), without ruling out that an ack quorum has it.", isUnsafe: true)
      : step.event(
        .recovery, "\(action): \(misses) of \(rules.writeQuorum) bookies lacked it, which leaves no ack quorum.")
  }

  private func replacement(
    _ step: Step, from old: LedgerRecovery, to new: LedgerRecovery, in group: BookKeeperGroup
  ) -> LogEvent {
    let rules = group.configuration
    let mistake: String? =
      rules.recoveryEnsembleChange == .eager
      ? "and publishes that before the ledger is closed"
      : rules.recoveryReadTarget == .current ? "for its reads as well as its write-back" : nil
    let action = "\(name(step.id)) replaces \(exchange(from: old.ensemble, to: new.ensemble, in: group))"
    let manner = mistake ?? "for its write-back only, until it closes the ledger"
    return step.event(.membership, "\(action), \(manner).", isUnsafe: mistake != nil)
  }
}
