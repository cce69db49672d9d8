import LogContract
import MachineContract
import Primitives
import SequencedLog

// What a storage server does.
extension SequencedLogNarrator {
  func storageEvents(in step: Step, _ before: StorageDisk, _ after: StorageDisk) -> [LogEvent] {
    if case .storage(let old)? = step.crashed { return restart(step, from: old.disk, as: before) }
    if case .join(let layout)? = step.sent.last?.message {
      let sentence = "\(name(step.id)) is no member of epoch \(layout.epoch), so it asks to join."
      return [step.event(.membership, sentence)]
    }
    return [seal, oldEpoch, overwrite, copy, trim].compactMap { $0(step, before, after) }
  }

  private func seal(_ step: Step, _ before: StorageDisk, _ after: StorageDisk) -> LogEvent? {
    guard case .message(.request(let epoch, _, let request), let sender) = step.input, after.epoch > before.epoch
    else { return nil }
    let own = name(step.id)
    guard before.epoch > 0 else {
      return step.event(.membership, "\(own) answers as a member, although it has lost its disk.", isUnsafe: true)
    }
    guard request == .seal else {
      return step.event(.fence, "\(own) seals epoch \(epoch - 1) late, because \(name(sender)) is in epoch \(epoch).")
    }
    let end = after.log.tail == 0 ? "it has no entry" : "its last position is \(after.log.tail)"
    return step.event(.fence, "\(own) seals epoch \(epoch - 1), and reports that \(end).")
  }

  private func oldEpoch(_ step: Step, _ before: StorageDisk, _ after: StorageDisk) -> LogEvent? {
    guard case .message(.request(let epoch, _, let request), let sender) = step.input, epoch < before.epoch,
      case .answer(_, let answer)? = step.sent.last?.message, answer != .otherDisk
    else { return nil }
    let (own, other) = (name(step.id), name(sender))
    let what = if case .write(_, _, let content) = request { "\(words(for: content)) from \(other)" } else { other }
    if case .sealed = answer { return step.event(.fence, "\(own) refuses \(what), because epoch \(epoch) is sealed.") }
    let verb = if case .written = answer { "accepts \(what)" } else { "serves \(other)" }
    return step.event(.fence, "\(own) \(verb), although epoch \(epoch) is sealed.", isUnsafe: true)
  }

  private func overwrite(_ step: Step, _ before: StorageDisk, _ after: StorageDisk) -> LogEvent? {
    guard case .message(.request(_, _, .write(let position, let rank, let content)), _) = step.input,
      let old = before.log[position].content, old != content, after.log[position].content == content
    else { return nil }
    let cell = before.log[position]
    let action = "\(name(step.id)) replaces \(words(for: old)) at position \(position + 1) with \(words(for: content))"
    guard rank > cell.rank, rank >= cell.promised else {
      return step.event(.truncation, "\(action), although it is written.", isUnsafe: true)
    }
    return step.event(.truncation, "\(action), of a later \(rank.epoch > cell.rank.epoch ? "epoch" : "round").")
  }

  private func copy(_ step: Step, _ before: StorageDisk, _ after: StorageDisk) -> LogEvent? {
    guard case .message(.copy(let epoch, _, let cells), let sender) = step.input,
      case .answer(_, let answer)? = step.sent.last?.message
    else { return nil }
    let own = name(step.id)
    if case .sealed(let current) = answer {
      return step.event(.fence, "\(own) refuses a copy from \(name(sender)), as it is already in epoch \(current).")
    }
    guard after.epoch > before.epoch else { return nil }
    let differing = (cells.first..<max(cells.tail, after.log.tail)).filter {
      after.log[$0].content != cells[$0].content
    }
    guard let position = differing.first else {
      return step.event(.recovery, "\(own) replaces its log with a copy of a member's, so it can join epoch \(epoch).")
    }
    let omission = after.log[position].content == nil ? "copying the log" : "deleting its old entries"
    return step.event(.recovery, "\(own) prepares to join epoch \(epoch), without \(omission).", isUnsafe: true)
  }

  private func trim(_ step: Step, _ before: StorageDisk, _ after: StorageDisk) -> LogEvent? {
    guard case .message(.request(_, _, .trim), let sender) = step.input, after.trimmed > before.trimmed else {
      return nil
    }
    let isMarked = after.log.first >= after.trimmed
    let reason = isMarked ? "because \(name(sender)) trims the log" : "without marking it as trimmed"
    let sentence = "\(name(step.id)) deletes its log up to position \(after.trimmed), \(reason)."
    return step.event(.truncation, sentence, isUnsafe: !isMarked)
  }

  private func restart(_ step: Step, from old: StorageDisk, as new: StorageDisk) -> [LogEvent] {
    let own = name(step.id)
    let lost = (old.log.first..<old.log.tail).compactMap { position in
      new.log[position].content == old.log[position].content ? nil : old.log[position].content
    }
    guard new.number == old.number else {
      let what = lost.isEmpty ? "its epoch" : words(for: lost)
      return [step.event(.truncation, "\(own) has an empty disk, so it has lost \(what).")]
    }
    var events: [LogEvent] = []
    if !lost.isEmpty {
      events.append(step.event(.truncation, "\(own) has lost \(words(for: lost)), which its disk does not have."))
    }
    if new.epoch < old.epoch {
      let sentence = "\(own) has forgotten its seal of epoch \(old.epoch - 1), which was not on its disk."
      events.append(step.event(.fence, sentence))
    }
    return events
  }
}
