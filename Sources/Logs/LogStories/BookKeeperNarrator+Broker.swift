import BookKeeperLog
import LogContract
import MachineContract
import Primitives
import Quorums

// The events of a broker that takes the topic over, writes it, or loses it.
extension BookKeeperNarrator {
  func events(in step: Step, from old: Broker, to new: Broker) -> [LogEvent] {
    let first = [takeover, neglect, retirement].compactMap { $0(step, old, new) }
    let last = [opening, staleCopy, commit, append, change].compactMap { $0(step, old, new) }
    return first + recovery(step, from: old, to: new) + last
  }

  // MARK: Ownership

  private func takeover(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard !old.isServing, new.isServing else { return nil }
    return step.input == .invoke(.takeOver)
      ? step.event(.suspicion, "\(name(step.id)) takes the owner for failed, so it asks for the topic.")
      : step.event(.leadership, "\(name(step.id)) hears that the topic has no owner, so it asks for it.")
  }

  private func neglect(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard old.role == .acquiring, case .message(.answer(.owned(_, let last)), _) = step.input else { return nil }
    let rules = old.group.configuration
    let skipped = last.dropLast(rules.chainCloseFirst ? rules.fenceLastN : 0)
    guard let open = skipped.last(where: { $0.metadata.status != .closed }) else { return nil }
    let sentence = "\(name(step.id)) takes the topic over, without fencing or closing ledger \(open.ledger)."
    return step.event(.recovery, sentence, isUnsafe: true)
  }

  private func retirement(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard old.isServing, !new.isServing else { return nil }
    var reason = "no spare bookie is left for the write-back"
    if case .message(let message, let sender) = step.input {
      switch message {
      case .added(let ledger, _, _): reason = "\(name(sender)) refuses its writes to ledger \(ledger)"
      case .entryRead(let read, _): reason = "the bookies' answers leave entry \(read.entry) in doubt"
      case .answer(.session(let owner?, _)): reason = "it hears that \(name(owner)) owns it"
      case .answer(.ledgerConflict(let record)): reason = "ledger \(record.ledger) has changed in the meantime"
      case .answer: reason = "another owner has listed a ledger"
      case .add, .fence, .fenced, .readEntry, .ask, .client: return nil
      }
    }
    return step.event(.leadership, "\(name(step.id)) gives the topic up, because \(reason).")
  }

  private func opening(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    let own = name(step.id)
    if let writer = new.writer, writer.ledger != old.writer?.ledger {
      return step.event(
        .leadership, "\(own) becomes the only writer of ledger \(writer.ledger), now that it is listed.")
    }
    if case .opening = old.role { return nil }
    guard case .opening(nil, let ensemble, _) = new.role, step.sent.isEmpty, old.writer?.isRolling != true else {
      return nil
    }
    let reason = "it knows of fewer than \(ensemble.bookies.count) working bookies"
    return step.event(.segment, "\(own) cannot open a new ledger, because \(reason).")
  }

  // MARK: Writing

  private func append(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard let writer = new.writer else { return nil }
    let pushed = old.writer.flatMap { $0.ledger == writer.ledger ? $0.lastPushed : nil } ?? -1
    let entries = writer.pending.suffix(max(0, writer.lastPushed - pushed)).map(\.append.payload)
    guard !entries.isEmpty else { return nil }
    let bookies = Set(step.adds.filter { $0.add.entry > pushed }.map(\.to)).sorted()
    let place = entries.count == 1 ? "as entry" : "from entry"
    let action = "\(name(step.id)) sends \(list(entries: entries)) to \(list(bookies: bookies))"
    return step.event(.append, "\(action), \(place) \(pushed + 1) of ledger \(writer.ledger).")
  }

  private func commit(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard let before = old.writer, let after = new.writer, before.ledger == after.ledger else { return nil }
    let advance = after.lac - before.lac
    let places = before.pending.indices.filter {
      !before.pending[$0].isAnswered && ($0 < advance || after.pending[$0 - advance].isAnswered)
    }
    guard let last = places.last else { return nil }
    let action = "\(name(step.id)) commits \(list(entries: places.map { before.pending[$0].append.payload }))"
    guard last < advance else {
      return step.event(.commit, "\(action), without waiting for entry \(after.lac + 1) before it.", isUnsafe: true)
    }
    guard places.count == 1, case .message(.added(_, before.lac + 1 + last, _), let sender) = step.input else {
      return step.event(.commit, "\(action), because an ack quorum has confirmed \(places.count == 1 ? "it" : "each").")
    }
    let holders = Set(before.pending[last].acks.map(old.group.bookie) + [sender]).sorted()
    return step.event(.commit, "\(action), because an ack quorum has confirmed it: \(list(bookies: holders)).")
  }

  // MARK: Ensemble changes and closing

  private func change(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard let record = step.ledgerWrite, let writer = new.writer, let before = old.writer else { return nil }
    let (own, isRetry) = (name(step.id), step.input == .timer(.retry))
    guard !isRetry || !before.isChanging else { return nil }
    guard record.metadata.status == .closed else {
      let change = exchange(from: writer.ensemble, to: record.metadata.lastFragment.ensemble, in: old.group)
      return step.event(.suspicion, "\(own) suspects a failure, so it asks to replace \(change) in its ensemble.")
    }
    let action = "asks to close ledger \(writer.ledger) after what it has confirmed"
    let lacksSpare = if case .invoke(.replace) = step.input { true } else { isRetry }
    return lacksSpare
      ? step.event(.suspicion, "\(own) has no spare for a silent bookie, so it \(action).")
      : step.event(.segment, "\(own) \(action), to go on in a new one.")
  }

  private func staleCopy(_ step: Step, _ old: Broker, _ new: Broker) -> LogEvent? {
    guard let before = old.writer, let after = new.writer, before.ledger == after.ledger,
      before.ensemble != after.ensemble
    else { return nil }
    let left = before.ensemble.bookies.filter { !after.ensemble.set.contains($0) }
    let counted = before.pending.filter { add in left.contains(where: add.acks.contains) }.map(\.append.payload)
    let own = name(step.id)
    if !counted.isEmpty, !old.group.configuration.dropFailedAcks {
      let sentence = "\(own) still counts a copy of \(list(entries: counted)) on a bookie that has left the ensemble."
      return step.event(.membership, sentence, isUnsafe: true)
    }
    let resent = step.adds.filter { $0.add.entry <= before.lastPushed }
    guard let spare = resent.first?.to else { return nil }
    let entries = list(entries: resent.filter { $0.to == spare }.map(\.add.payload))
    return step.event(
      .recovery, "\(own) sends the unconfirmed \(entries) to \(name(spare)), which is new in the ensemble.")
  }
}
