import LogContract
import MachineContract
import Primitives
import VirtualLog

// What a LogServer does, and the sequencers on it.
extension VirtualLogNarrator {
  func logServerEvents(in step: Step) -> [LogEvent] {
    guard let before = step.before.logServer, let after = step.after.logServer else { return [] }
    if let crashed = step.crashed?.logServer { return restart(step, from: crashed, as: before) }
    let parts = [beginning, append, storing, commit, seal, refusal, resignation]
    return parts.flatMap { $0(step, before, after) } + (before.memory == after.memory ? [] : trim(step))
  }

  // MARK: Ordering

  private func beginning(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    step.observed.compactMap { observation in
      guard case .becameLeader(let version) = observation else { return nil }
      let action = "\(name(step.id)) becomes the sequencer of loglet \(version)"
      return before.memory.copies.contains { $0.id.version == version && $0.tail > 0 }
        ? step.event(.leadership, "\(action) again, and hands out positions that are taken.", isUnsafe: true)
        : step.event(.leadership, "\(action), as the chain says.")
    }
  }

  private func append(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    if case .message(.store, _) = step.input { return [] }
    if case .message(.repair, _) = step.input { return [] }
    return after.memory.copies.compactMap { copy in
      let first = max(before.memory[copy.id]?.tail ?? 0, copy.trimmed)
      guard first < copy.tail else { return nil }
      let entries = words(for: (first..<copy.tail).compactMap { copy[$0] })
      let place = "position \(copy.start + copy.id.offset(of: first) + 1) in \(words(for: copy.id))"
      return step.event(.append, "\(name(step.id)) appends \(entries) at \(place).")
    }
  }

  private func commit(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    let rules = after.group.configuration
    let (needed, isTooFew) = (rules.storeQuorumSize, rules.storeQuorumSize < rules.majority)
    return step.observed.compactMap { observation in
      guard case .committed(let index, let version, let digest) = observation else { return nil }
      // The dealer of a striped loglet need not have a copy yet.
      let copies = after.memory.copies.filter { $0.id.version == version }
      let entry = copies.lazy.compactMap { $0.entries.last { $0?.payload.fingerprint == digest } ?? nil }.first
      let what = entry.map { "\(words(for: [$0])) at " } ?? ""
      let reason =
        isTooFew
        ? "after \(needed) of \(rules.logServers) copies, without a majority" : "because a majority has stored it"
      return step.event(.commit, "\(name(step.id)) commits \(what)position \(index), \(reason).", isUnsafe: isTooFew)
    }
  }

  private func resignation(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    guard let loglet = before.ordered.first(where: { !after.ordered.contains($0) }) else { return [] }
    let reason =
      if case .message(.stored(_, let outcome), let sender) = step.input {
        outcome == .isSealed ? "a majority has sealed it" : "\(name(sender)) holds another entry"
      } else {
        loglet.home == .striped ? "a stripe refuses entries" : "its own copy holds another entry"
      }
    return [step.event(.leadership, "\(name(step.id)) stops ordering \(words(for: loglet.id)), because \(reason).")]
  }

  // MARK: Storing and sealing

  private func storing(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    guard case .message(.store(let address, let from, let entries, _), let sender) = step.input,
      case .stored(_, let outcome)? = step.sent.last?.message
    else { return [] }
    let (own, what, copy) = (name(step.id), words(for: entries), before.memory[address.id])
    let refusal = "\(own) refuses \(what) from \(name(sender)), because"
    switch outcome {
    case .isSealed: return [step.event(.fence, "\(refusal) \(words(for: address.id)) is sealed.")]
    case .conflict: return [step.event(.fence, "\(refusal) it holds another entry there.")]
    case .gap: return []
    case .ok:
      if zip(from..., entries).contains(where: { position, entry in copy?[position].map { $0 != entry } ?? false }) {
        return [step.event(.append, "\(own) confirms \(what), although it holds another entry there.", isUnsafe: true)]
      }
      guard from > copy?.tail ?? 0 else { return [] }
      return [step.event(.append, "\(own) stores \(what), without the entries before it.", isUnsafe: true)]
    }
  }

  private func seal(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    guard case .message(.seal(let address), _) = step.input, let copy = after.memory[address.id], copy.isSealed,
      before.memory[address.id]?.isSealed != true
    else { return [] }
    let end = copy.tail == 0 ? "while its copy is empty" : "after position \(last(of: copy.tail, in: address))"
    return [step.event(.fence, "\(name(step.id)) seals \(words(for: copy.id)) \(end), so it refuses new entries.")]
  }

  private func refusal(_ step: Step, _ before: LogServer, _ after: LogServer) -> [LogEvent] {
    guard case .message(.append(let loglet, let entry), let sender) = step.input,
      step.sent.contains(where: { $0.message == .refused(loglet.id, entry.request) })
    else { return [] }
    let isSealed = before.memory.copies.contains { $0.id.whole == loglet.id.whole && $0.isSealed }
    let reason = isSealed ? "loglet \(loglet.id.version) is sealed" : "it no longer orders \(words(for: loglet.id))"
    let sentence = "\(name(step.id)) refuses \(words(for: [entry])) from \(name(sender)), because \(reason)."
    return [step.event(.fence, sentence)]
  }

  /// - Precondition: the step has changed what the machine stores.
  func trim(_ step: Step) -> [LogEvent] {
    guard case .message(.trim(let address, let end), let sender) = step.input, end > 0 else { return [] }
    let action = "deletes \(words(for: address.id)) up to position \(last(of: end, in: address))"
    return [step.event(.truncation, "\(name(step.id)) \(action), because \(name(sender)) trims it.")]
  }

  /// The virtual position of the last of a loglet's first `count` entries.
  private func last(of count: UInt64, in address: LogletAddress) -> UInt64 {
    address.start + address.id.offset(of: count - 1) + 1
  }

  private func restart(_ step: Step, from old: LogServer, as new: LogServer) -> [LogEvent] {
    let (own, rules) = (name(step.id), new.group.configuration)
    guard new.memory.disk != nil else {
      return [step.event(.truncation, "\(own) has an empty disk, so it no longer counts for its former loglets.")]
    }
    var events: [LogEvent] = []
    let lost = old.memory.copies.flatMap { copy in
      (copy.trimmed..<copy.tail).compactMap { new.memory[copy.id]?[$0] == nil ? copy[$0] : nil }
    }
    if !lost.isEmpty {
      let reason = rules.fsync ? "which its disk does not have" : "as it confirms entries without syncing them"
      events.append(step.event(.truncation, "\(own) has lost \(words(for: lost)), \(reason).", isUnsafe: !rules.fsync))
    }
    if let copy = old.memory.copies.last(where: { $0.isSealed && new.memory[$0.id]?.isSealed != true }) {
      let sentence = "\(own) has forgotten its seal of \(words(for: copy.id)), which was not on its disk."
      events.append(step.event(.fence, sentence, isUnsafe: !rules.sealPersisted))
    }
    if let loglet = old.ordered.last(where: { old.memory[$0.id]?.isSealed != true }) {
      let sentence = "\(own) no longer orders \(words(for: loglet.id.whole)), because its sequencer was only in memory."
      events.append(step.event(.leadership, sentence))
    }
    return events
  }
}
