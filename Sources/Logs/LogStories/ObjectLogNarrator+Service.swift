import LogContract
import MachineContract
import ObjectLog
import Primitives
import Text

// The events of the metadata service. It sees no payloads, so its sentences name positions, which count from 1.
extension ObjectLogNarrator {
  func events(in step: Step, from old: Catalog, to new: Catalog) -> [LogEvent] {
    let own = name(step.id)
    if case .service(let crashed)? = step.crashed, crashed.catalog.log.end > old.log.end {
      let lost = words(for: Array(old.log.end..<crashed.catalog.log.end))
      return [step.event(.truncation, "\(own) has lost \(lost), which it had not synced.")]
    }
    // A service that does not sync has announced the commit already, and observes nothing now.
    if case .persisted(.catalog(.commit(let key, _, let positions))) = step.input, !step.observed.isEmpty {
      let committed = Set(positions.compactMap { $0 }).filter { new.log[$0]?.key == key }.sorted()
      guard !committed.isEmpty else { return [] }
      let pointers = committed.count == 1 ? "its pointer to the object is" : "its pointers to the object are"
      return [step.event(.commit, "\(own) commits \(words(for: committed)), because \(pointers) on disk.")]
    }
    guard case .message(let message, let sender) = step.input, let answer = step.sent.last?.message else { return [] }
    if case .condemned = answer {
      return [step.event(.fence, "\(own) refuses the commit of \(name(sender)), because the object is condemned.")]
    }
    if case .commit(let key, let headers) = message, case .committed(_, let positions, _) = answer {
      guard old.fates[key] == nil || new.log.end > old.log.end else { return [] }
      return placement(step, of: key, headers, from: sender, old, new) + refusals(step, positions, from: sender, old)
    }
    return [condemnation, swap, trim].compactMap { $0(step, old, new) }
  }

  // MARK: Commits

  private func placement(
    _ step: Step, of key: ObjectKey, _ headers: [EntryHeader], from sender: MachineID, _ old: Catalog, _ new: Catalog
  ) -> [LogEvent] {
    let (own, placed) = (name(step.id), Array(old.log.end..<new.log.end))
    guard !placed.isEmpty else { return [] }
    let action = "\(own) gives \(words(for: placed)) to the object of \(name(sender))"
    let copied = placed.lazy.compactMap { position in
      (old.log.first..<old.log.end).last { old.log[$0]?.checksum == new.log[position]?.checksum }
    }.first
    var events: [LogEvent] = []
    if old.fates[key] != nil {
      events.append(step.event(.append, "\(action), although its key is committed already.", isUnsafe: true))
    } else if let copied, acceptsRepeats(step, of: key, headers, from: sender) {
      events.append(step.event(.append, "\(action), although it repeats position \(copied + 1).", isUnsafe: true))
    } else {
      events.append(step.event(.append, "\(action), in order of arrival."))
    }
    guard !step.observed.isEmpty else { return events }
    return events + [step.event(.commit, "\(own) commits \(words(for: placed)), without syncing.", isUnsafe: true)]
  }

  /// Equal entries may be two appends. The service's rules are not public, so a copy of it gets each entry twice.
  private func acceptsRepeats(_ step: Step, of key: ObjectKey, _ headers: [EntryHeader], from sender: MachineID) -> Bool
  {
    let doubled = ObjectMessage.commit(key, headers.flatMap { [$0, $0] })
    let trial = Step(.message(doubled, from: sender), to: step.before, at: step.id, crashed: nil)
    guard case .committed(_, let positions, _)? = trial.sent.last?.message else { return false }
    return Set(positions.compactMap { $0 }).count * 2 > positions.count { $0 != nil }
  }

  private func refusals(_ step: Step, _ positions: [Int?], from sender: MachineID, _ old: Catalog) -> [LogEvent] {
    let (own, repeated) = (name(step.id), positions.compactMap { $0 }.filter { $0 < old.log.end })
    var events: [LogEvent] = []
    if !repeated.isEmpty {
      let sentence = "\(own) recognises a repeat of \(words(for: repeated)) from \(name(sender)), so it adds no copy."
      events.append(step.event(.append, sentence))
    }
    if positions.contains(nil) {
      let entries = counted(positions.count { $0 == nil }, "entry", "entries")
      events.append(
        step.event(.fence, "\(own) refuses \(entries) from \(name(sender)), to keep each producer's order."))
    }
    return events
  }

  // MARK: Collection, compaction and trimming

  private func condemnation(_ step: Step, _ old: Catalog, _ new: Catalog) -> LogEvent? {
    guard case .verdict(let garbage, _)? = step.sent.last?.message else { return nil }
    let orphans = garbage.filter { old.fates[$0] == nil }
    guard let first = orphans.first else { return nil }
    let (own, objects) = (name(step.id), counted(orphans.count, "uncommitted object"))
    return new.fates[first] == nil
      ? step.event(.fence, "\(own) reports \(objects) as unused, without barring a late commit.", isUnsafe: true)
      : step.event(.fence, "\(own) condemns \(objects), so it will refuse a late commit.")
  }

  private func swap(_ step: Step, _ old: Catalog, _ new: Catalog) -> LogEvent? {
    guard case .message(.swap(let range, let key), let sender) = step.input, old.fates[key] == nil else { return nil }
    let (own, positions) = (name(step.id), Array(range.first..<range.end))
    let moved = positions.filter { new.log[$0]?.key == key }
    guard !moved.isEmpty else {
      return step.event(
        .segment, "\(own) refuses the compaction of \(name(sender)), because the pointers have changed.")
    }
    let isStale = positions.contains { old.log[$0] != range[$0] }
    let result = isStale ? "without checking the old pointers" : "as nothing changed meanwhile"
    return step.event(
      .segment, "\(own) points \(words(for: moved)) to the compacted object, \(result).", isUnsafe: isStale)
  }

  private func trim(_ step: Step, _ old: Catalog, _ new: Catalog) -> LogEvent? {
    guard new.log.first > old.log.first, case .released(let keys, _)? = step.sent.last?.message else { return nil }
    let isInUse = keys.contains { new.fates[$0]?.pointerCount != 0 }
    let result =
      isInUse ? "an object that is still in use" : keys.isEmpty ? "no object yet" : counted(keys.count, "unused object")
    let sentence = "\(name(step.id)) trims the log up to position \(new.log.first), and releases \(result)."
    return step.event(.truncation, sentence, isUnsafe: isInUse)
  }

  private func words(for positions: [Int]) -> String {
    guard let first = positions.min(), let last = positions.max(), first < last else {
      return "position \((positions.first ?? 0) + 1)"
    }
    return last - first < positions.count ? "positions \(first + 1) to \(last + 1)" : "\(positions.count) positions"
  }
}
