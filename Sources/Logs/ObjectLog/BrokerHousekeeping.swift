import LogContract
import MachineContract
import Primitives

// Compaction and garbage collection. Any broker may do either at any time; the metadata service resolves conflicts.
extension Broker {
  /// A compaction in progress: the new merged object, and the old entry locations (pointers) that it will replace.
  struct Merge: Equatable, Sendable {
    var upload: Upload
    let old: PointerRange
  }

  struct Housekeeping: Equatable, Sendable, Fingerprintable {
    var merge: Merge?
    /// The log position where this broker's next compaction begins. `smallObjects` counts its commits since the last.
    var compactedEnd = 0
    var smallObjects = 0
    var isCollectorArmed = false
    /// The keys seen by the last garbage collection. With no clock, a key seen twice counts as past `orphan_age`.
    var listed: [ObjectKey] = []
    /// Whether the last garbage collection saw an object that was too young to delete.
    var hasYoung = false
    /// With `ack: put`: the stored but uncommitted objects that the broker is fetching in order to commit them.
    var adopting: [ObjectKey] = []

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: compactedEnd, smallObjects, isCollectorArmed ? 1 : 0, hasYoung ? 1 : 0)
      fingerprinter.feed(merge?.upload)
      fingerprinter.feed(merge?.old)
      fingerprinter.feed(listed)
      fingerprinter.feed(adopting)
    }
  }

  // MARK: Compaction

  private static var objectsPerCompaction: Int { 8 }

  public var isCompacting: Bool { housekeeping.merge != nil || reads.contains { $0.request == nil } }

  mutating func compactIfDue(into out: inout Out) {
    guard group.runsItself, rules.compaction else { return }
    housekeeping.smallObjects += 1
    if housekeeping.smallObjects >= Self.objectsPerCompaction { compact(into: &out) }
  }

  mutating func compact(into out: inout Out) {
    guard !isCompacting else { return }
    housekeeping.smallObjects = 0
    read(from: UInt64(housekeeping.compactedEnd + 1), for: nil, into: &out)
  }

  mutating func merge(_ entries: [Batch.Entry?], of old: PointerRange, into out: inout Out) {
    let batch = Batch(entries: entries.compactMap { $0 })
    guard !entries.isEmpty, batch.entries.count == entries.count else { return }
    let upload = put(batch, isCompacted: true, into: &out)
    housekeeping.merge = Merge(upload: upload, old: old)
  }

  mutating func onMergeStored(_ key: ObjectKey, into out: inout Out) {
    guard let merge = housekeeping.merge, merge.upload.key == key, !merge.upload.isStored else { return }
    housekeeping.merge?.upload.isStored = true
    if !rules.swapBeforeDelete { out.send(.delete(merge.old.pointers.map(\.key).distinct), to: group.objectStore) }
    sendMerge(into: &out)
  }

  func sendMerge(into out: inout Out) {
    guard let merge = housekeeping.merge else { return }
    if merge.upload.isStored {
      out.send(.swap(old: merge.old, new: merge.upload.key), to: group.service)
    } else {
      out.send(.put(merge.upload.key, merge.upload.batch), to: group.objectStore)
    }
  }

  mutating func onReleased(_ keys: [ObjectKey], by merged: ObjectKey?, into out: inout Out) {
    if let merge = housekeeping.merge, merge.upload.key == merged {
      (housekeeping.merge, housekeeping.compactedEnd) = (nil, merge.old.end)
    }
    deleteLater(keys, into: &out)
  }

  // MARK: Collection

  /// Deletes objects after a delay, so that reads in progress can still find them. The delay is only an optimization.
  func deleteLater(_ keys: [ObjectKey], into out: inout Out) {
    for key in keys { out.arm(.delete(key), after: .exactly(rules.deleteDelay), purpose: .expiry) }
  }

  mutating func scheduleCollection(into out: inout Out) {
    guard group.runsItself, rules.collector else { return }
    housekeeping.hasYoung = true
    guard !housekeeping.isCollectorArmed else { return }
    housekeeping.isCollectorArmed = true
    out.arm(.collect, after: .exactly(rules.orphanAge), purpose: .expiry)
  }

  /// Starts a garbage collection. Its timer repeats until no work is left, so a lost message only delays the cleanup.
  mutating func collect(into out: inout Out) {
    out.send(.list, to: group.objectStore)
    if group.runsItself { out.arm(.collect, after: .exactly(rules.orphanAge), purpose: .expiry) }
  }

  mutating func onListed(_ keys: [ObjectKey], into out: inout Out) {
    var old = keys
    if group.runsItself {
      let before = Set(housekeeping.listed)
      old = keys.filter(before.contains)
      (housekeeping.listed, housekeeping.hasYoung) = (keys, old.count < keys.count)
    }
    if group.runsItself || !old.isEmpty { out.send(.condemn(old), to: group.service) }
  }

  mutating func onVerdict(garbage: [ObjectKey], uncommitted: [ObjectKey], into out: inout Out) {
    if !garbage.isEmpty { out.send(.delete(garbage), to: group.objectStore) }
    housekeeping.adopting = uncommitted
    for key in uncommitted { out.send(.get(key), to: group.objectStore) }
    guard housekeeping.isCollectorArmed, garbage.isEmpty, uncommitted.isEmpty, !housekeeping.hasYoung else { return }
    housekeeping.isCollectorArmed = false
    out.disarm(.collect)
  }

  /// Commits an object that a broker stored and acknowledged to clients (`ack: put`) but never committed.
  mutating func adopt(_ key: ObjectKey, _ batch: Batch?, into out: inout Out) {
    guard let index = housekeeping.adopting.firstIndex(of: key) else { return }
    housekeeping.adopting.remove(at: index)
    guard let batch, !uploads.contains(where: { $0.key == key }) else { return }
    uploads.append(Upload(key: key, batch: batch, isStored: true))
    commitWhatIsDue(into: &out)
  }
}
