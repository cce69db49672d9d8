import MachineContract
import Primitives

/// Assigns log positions to entries in the order in which commits arrive, and never sees a payload. This one machine
/// stands for a replicated service.
public struct MetadataService: Equatable, Sendable {
  typealias Out = Outbox<ObjectMachine>

  let group: ObjectGroup
  /// The log's index of entry locations (catalog) in memory, including changes that are not yet durable.
  public internal(set) var catalog: Catalog

  private var rules: ObjectConfiguration { group.rules }

  mutating func step(_ input: Input<ObjectMachine>, into out: inout Out) {
    switch input {
    case .start:
      // Report all entries as committed again: a write may have survived a crash that came before its report.
      for (offset, pointer) in catalog.log.pointers.enumerated() {
        announce(pointer.checksum, at: catalog.log.first + offset, into: &out)
      }
    case .persisted(.catalog(let change)): if rules.serviceSync { announce(change, into: &out) }
    case .message(let message, let sender):
      guard let answer = answer(to: message, into: &out) else { return }
      // With `service_sync`, the reply waits until earlier writes are durable; otherwise it is sent at once.
      if rules.serviceSync { out.send(answer, to: sender) } else { out.sendAhead(answer, to: sender) }
    case .timer, .persisted, .chosen, .invoke: break
    }
  }

  private mutating func answer(to message: ObjectMessage, into out: inout Out) -> ObjectMessage? {
    switch message {
    case .commit(let key, let headers): commit(key, headers, into: &out)
    case .find(let request, let position): .found(request, catalog.log.from(position))
    case .condemn(let keys): condemn(keys, into: &out)
    case .swap(let old, let key): swap(old, for: key, into: &out)
    case .trim(let end): trim(below: end, into: &out)
    case .client, .put, .stored, .get, .object, .delete, .list, .listed, .committed, .condemned, .found, .verdict,
      .released:
      nil
    }
  }

  private mutating func commit(_ key: ObjectKey, _ headers: [EntryHeader], into out: inout Out)
    -> ObjectMessage
  {
    if catalog.fates[key]?.isCondemned == true { return .condemned(key) }
    if catalog.fates[key] == nil || !rules.commitOnce {
      change(.commit(key, headers, positions: positions(for: headers)), into: &out)
    }
    return .committed(key, positions: catalog.fates[key]?.positions ?? [], isUnused: isUnused(key))
  }

  private func positions(for headers: [EntryHeader]) -> [Int?] {
    var (window, end) = (catalog.window, catalog.log.end)
    return headers.map { header -> Int? in
      if let stamp = header.stamp {
        if rules.dedup == .service, let known = window.position(of: stamp) { return known }
        let next = window.nextNumber(of: stamp.producer)
        // A sequence number too old for the deduplication window is rejected too, as its log position is forgotten.
        let follows = rules.dedup == .service ? stamp.number == next : stamp.number <= next
        guard follows || !rules.sequenceCheck else { return nil }
        window.remember(stamp, at: end)
      }
      end += 1
      return end - 1
    }
  }

  /// Finds the garbage among these objects. An object's commit could arrive between this reply and its deletion, so the
  /// service also promises to reject any later commit of a garbage object.
  private mutating func condemn(_ keys: [ObjectKey], into out: inout Out) -> ObjectMessage {
    let unknown = keys.filter { catalog.fates[$0] == nil }
    // With `ack: put`, clients were acknowledged on upload, so an uncommitted object must be committed, not deleted.
    let isOwed = { [ack = rules.ack] (key: ObjectKey) in ack == .put && !key.isCompacted }
    let orphans = unknown.filter { !isOwed($0) }
    let garbage = keys.filter { catalog.fates[$0]?.pointerCount == 0 } + orphans
    if rules.condemnFirst, !orphans.isEmpty { change(.condemn(orphans), into: &out) }
    return .verdict(garbage: garbage.distinct, uncommitted: unknown.filter(isOwed))
  }

  private mutating func swap(_ old: PointerRange, for key: ObjectKey, into out: inout Out) -> ObjectMessage {
    if catalog.fates[key] == nil {
      let isCurrent = old.pointers.indices.allSatisfy { catalog.log[old.first + $0] == old.pointers[$0] }
      let pointers = old.pointers.enumerated().map { Pointer(key: key, place: $0, checksum: $1.checksum) }
      let isTaken = isCurrent || !rules.swapCheck && old.end <= catalog.log.end
      let range = PointerRange(first: old.first, pointers: isTaken ? pointers : []).from(catalog.log.first)
      change(.swap(key, range), into: &out)
    }
    return .released((old.pointers.map(\.key) + [key]).distinct.filter(isUnused), by: key)
  }

  private mutating func trim(below position: Int, into out: inout Out) -> ObjectMessage? {
    let end = min(position, catalog.log.end)
    guard end > catalog.log.first else { return nil }
    let touched = catalog.log.pointers.prefix(end - catalog.log.first).map(\.key).distinct
    change(.trim(below: end), into: &out)
    return .released(rules.collectWhen == .anyTrimmed ? touched : touched.filter(isUnused), by: nil)
  }

  private func isUnused(_ key: ObjectKey) -> Bool { catalog.fates[key]?.pointerCount == 0 }

  private mutating func change(_ change: Catalog.Change, into out: inout Out) {
    catalog.absorb(change)
    out.persist(.catalog(change))
    if !rules.serviceSync { announce(change, into: &out) }
  }

  private func announce(_ change: Catalog.Change, into out: inout Out) {
    guard case .commit(_, let headers, let positions) = change else { return }
    for case (let header, let position?) in zip(headers, positions) {
      announce(header.checksum, at: position, into: &out)
    }
  }

  private func announce(_ checksum: UInt64, at position: Int, into out: inout Out) {
    out.observe(detail: .committed(index: UInt64(position + 1), epoch: 1, entry: checksum))
  }
}
