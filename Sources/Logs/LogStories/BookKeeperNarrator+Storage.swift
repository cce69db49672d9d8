import BookKeeperLog
import LogContract
import MachineContract
import Primitives

// The events of bookies, the metadata store and auto-recovery.
extension BookKeeperNarrator {
  // MARK: Bookies

  func events(in step: Step, from old: Bookie, to new: Bookie) -> [LogEvent] {
    if case .bookie(let crashed)? = step.crashed { return restart(step, from: crashed, to: old) }
    guard case .message(let message, let sender) = step.input, old.journal.hasCookie else { return [] }
    let own = name(step.id)
    if new.journal.limboEnd > old.journal.limboEnd {
      let sentence = "\(own) may have lost entries, so it answers \"unknown\" for any it lacks up to ledger"
      return [step.event(.recovery, "\(sentence) \(new.journal.limboEnd - 1).")]
    }
    if let held = new.journal.ledgers.first(where: { $0.isFenced && old.journal[$0.ledger]?.isFenced != true }) {
      return [step.event(.fence, "\(own) fences ledger \(held.ledger), so it refuses the old writer from now on.")]
    }
    if case .fence(let ledger, _) = message, !new.refusesWriter(of: ledger) {
      return [step.event(.fence, "\(own) confirms the fence of ledger \(ledger), without fencing it.", isUnsafe: true)]
    }
    if case .entryRead(let read, .missing)? = step.sent.last?.message, read.attempt > 0,
      !new.refusesWriter(of: read.ledger)
    {
      let sentence = "\(own) tells \(name(sender)) that it lacks entry \(read.entry), without fencing ledger"
      return [step.event(.fence, "\(sentence) \(read.ledger).", isUnsafe: true)]
    }
    guard case .add(let add) = message, !add.isRecovery, old.refusesWriter(of: add.ledger) else { return [] }
    let action = "\(own) refuses \(list(entries: [add.payload])) from \(name(sender))"
    let reason = old.journal[add.ledger]?.isFenced == true ? "it has fenced" : "it may have lost a fence of"
    return [step.event(.fence, "\(action), because \(reason) ledger \(add.ledger).")]
  }

  private func restart(_ step: Step, from crashed: Bookie, to bookie: Bookie) -> [LogEvent] {
    let (own, disk, rules) = (name(step.id), bookie.journal, bookie.group.configuration)
    guard disk.hasCookie else {
      return [step.event(.truncation, "\(own) has an empty disk, so it stays out of service and answers nobody.")]
    }
    let isUnsafe = !rules.fsync || !rules.journalFsync
    let reason = isUnsafe ? "which it confirmed without syncing" : "which it had neither synced nor confirmed"
    let lost = crashed.journal.ledgers.flatMap { held in held.entries.filter { disk[held.ledger]?[$0.id] == nil } }
    var events: [LogEvent] = []
    if !lost.isEmpty {
      let sentence = "\(own) has lost \(list(entries: lost.map(\.payload))), \(reason)."
      events.append(step.event(.truncation, sentence, isUnsafe: isUnsafe))
    }
    for held in crashed.journal.ledgers where held.isFenced && disk[held.ledger]?.isFenced != true {
      let sentence = "\(own) has lost its fence of ledger \(held.ledger), \(reason)."
      events.append(step.event(.fence, sentence, isUnsafe: isUnsafe && !rules.limbo))
    }
    return events
  }

  // MARK: The metadata store

  func events(in step: Step, from old: MetadataStore, to new: MetadataStore) -> [LogEvent] {
    let own = name(step.id)
    if case .timer(.session(let silent)) = step.input {
      let isOwner = old.contents.owner == silent
      guard isOwner || old.group.position(ofBookie: silent) != nil else { return [] }
      let result = isOwner ? "the topic has no owner" : "new ensembles avoid it"
      return [step.event(.suspicion, "\(own) hears nothing from \(name(silent)) and ends its session, so \(result).")]
    }
    guard case .message(.ask(let request), let sender) = step.input else { return [] }
    let asker = name(sender)
    switch request {
    case .takeOwnership where old.contents.owner != sender:
      let former = old.contents.owner.map { ", in place of \(name($0))" } ?? ""
      return [step.event(.leadership, "\(own) makes \(asker) the owner of the topic\(former).")]
    case .heartbeat where old.contents.owner != new.contents.owner:
      return [step.event(.leadership, "\(own) frees the topic, because \(asker) reports that it does not serve it.")]
    case .createLedger(let ensemble):
      let bookies = list(bookies: ensemble.bookies.map(old.group.bookie))
      return [step.event(.segment, "\(own) creates ledger \(new.contents.ledgers.count) for \(asker), on \(bookies).")]
    case .writeLedger(let record): return write(record, by: asker, in: old, step).map { [$0] } ?? []
    case .writeChain(let chain): return write(chain, by: asker, in: old, step).map { [$0] } ?? []
    case .takeOwnership, .heartbeat, .readChain, .readLedger, .countLedgers: return []
    }
  }

  private func write(_ record: LedgerRecord, by asker: String, in store: MetadataStore, _ step: Step) -> LogEvent? {
    guard let old = store.contents[record.ledger], old != record.metadata else { return nil }
    let (own, new, ledger) = (name(step.id), record.metadata, "ledger \(record.ledger)")
    let comparesVersions = store.group.configuration.metadataCAS
    guard new.version == old.version + 1 else {
      return comparesVersions
        ? step.event(.fence, "\(own) refuses to change \(ledger) for \(asker), whose version of it is out of date.")
        : step.event(
          .segment, "\(own) lets \(asker) overwrite the state of \(ledger), without comparing versions.", isUnsafe: true
        )
    }
    if new.status == .closed, old.status != .closed {
      let end = new.lastEntry < 0 ? "as empty" : "at entry \(new.lastEntry)"
      let kept = new.lastEntry < 0 ? "no entry of it" : "all up to that entry"
      let result = comparesVersions ? "so the log keeps \(kept)" : "as \(asker) asks"
      return step.event(.segment, "\(own) closes \(ledger) \(end), \(result).")
    }
    if let place = new.fragments.indices.first(where: {
      old.fragments.count <= $0 || old.fragments[$0] != new.fragments[$0]
    }) {
      let fragment = new.fragments[place]
      let former = old.fragments[min(place, old.fragments.count - 1)].ensemble
      let change = exchange(from: former, to: fragment.ensemble, in: store.group)
      return step.event(.membership, "\(own) replaces \(change) in \(ledger), from entry \(fragment.firstEntry) on.")
    }
    guard new.status == .inRecovery else { return nil }
    let loser = old.status == .open ? "its writer" : "an earlier recovery"
    let result = comparesVersions ? ", so \(loser) can no longer change it" : " by \(asker)"
    return step.event(.fence, "\(own) marks \(ledger) as in recovery\(result).")
  }

  private func write(_ chain: LedgerChain, by asker: String, in store: MetadataStore, _ step: Step) -> LogEvent? {
    guard chain != store.contents.chain, let ledger = chain.last else { return nil }
    let own = name(step.id)
    if chain.version == store.contents.chain.version + 1 {
      return step.event(.segment, "\(own) adds ledger \(ledger) to the topic's list, which makes it part of the log.")
    }
    return store.group.configuration.chainCAS
      ? step.event(.fence, "\(own) refuses to list ledger \(ledger) for \(asker), whose list is out of date.")
      : step.event(
        .segment, "\(own) lets \(asker) overwrite the list of ledgers, without comparing versions.", isUnsafe: true)
  }

  // MARK: Auto-recovery

  /// An audit by the clock has no event: it repeats for as long as a bookie is away.
  func events(in step: Step, of recovery: AutoRecovery) -> [LogEvent] {
    let own = name(step.id)
    if case .invoke(.restore(let lost, _)) = step.input {
      return [step.event(.suspicion, "\(own) takes \(name(lost)) for lost, so it looks for closed ledgers on it.")]
    }
    guard case .message(_, let sender) = step.input else { return [] }
    if let (add, spare) = step.adds.first {
      let action = "\(own) copies \(list(entries: [add.payload])) from \(name(sender)) to \(name(spare))"
      return [step.event(.recovery, "\(action), to replace a lost copy.")]
    }
    guard let record = step.ledgerWrite, !recovery.group.configuration.replicateBeforeCAS else { return [] }
    let sentence = "\(own) asks to name a new bookie in ledger \(record.ledger), without copying the entries first."
    return [step.event(.membership, sentence, isUnsafe: true)]
  }
}
