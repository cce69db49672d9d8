public import ClusterModel
public import LogContract
public import LogViews
import MachineContract
public import ObjectLog
public import Primitives

/// The invariants of the log on object storage, O-I1 to O-I6. The log is one endless segment, so the invariants on
/// sealing and replacing segments (S-1 and S-2) do not apply.
public struct ObjectLaws: LogLaws {
  public typealias M = ObjectMachine
  private typealias View = ObjectView

  private struct Read: Equatable, Sendable {
    let request: UInt64
    /// The entries that were acknowledged before the read was requested.
    let owed: [UInt64]
  }

  private let group: ObjectGroup
  /// For each object key, the fingerprint of the first content stored under it, to detect an overwrite.
  private var contents = KeyMap<UInt64>()
  /// The objects that were declared garbage, sorted.
  private var condemned: [ObjectKey] = []
  /// The fingerprints of the log's entries, by position, including trimmed entries.
  private var committed: [UInt64] = []
  /// The entries that were acknowledged to a client, sorted.
  private var acknowledged: [UInt64] = []
  /// The reads that clients have requested and that are not answered yet.
  private var reads: [Read] = []

  init(_ group: ObjectGroup) { self.group = group }

  public mutating func readAsked(_ request: UInt64) { reads.append(Read(request: request, owed: acknowledged)) }

  public mutating func judge(_ events: [Event<Replica>], _ cluster: ClusterView<M>) -> [LawViolation] {
    let view = View(group, cluster)
    var found: [LawViolation] = []
    if let position = view.firstUnreadable {
      found.append(LawViolation("O-I1", "PointersLead", "the pointer at \(position + 1) does not lead to its entry"))
    }
    judgeObjects(view, &found)
    judgeOrder(view.catalog.log, &found)
    // Collect each read's entries: they are observed in the same step as the read's answer, just before it.
    var told: [(index: UInt64, entry: UInt64)] = []
    for case .observed(_, .log(let observation)) in events {
      switch observation {
      case .acknowledged(_, _, let entry):
        if !acknowledged.contains(entry) { acknowledged = (acknowledged + [entry]).sorted() }
      case .read(let index, let entry): told.append((index, entry))
      case .readAnswered(let request, let tail):
        judgeRead(request, upTo: Int(tail), told, trimmed: view.catalog.log.first, &found)
        told = []
      case .becameLeader, .voted, .adoptedEpoch, .appended, .committed, .truncated, .sealed, .rejected: break
      }
    }
    return found
  }

  private mutating func judgeObjects(_ view: View, _ found: inout [LawViolation]) {
    for (key, batch) in zip(view.objects.keys, view.objects.values) {
      if contents[key] == nil { contents[key] = batch.fingerprint }
      guard contents[key] != batch.fingerprint else { continue }
      found.append(LawViolation("O-I2", "ObjectsStay", "\(group.words(for: [key])) holds other entries than before"))
    }
    let fresh = view.catalog.fates.keys.filter {
      view.catalog.fates[$0]?.isCondemned == true && !condemned.contains($0)
    }
    condemned = (condemned + fresh).sorted()
    guard let key = view.catalog.log.pointers.map(\.key).first(where: condemned.contains) else { return }
    found.append(
      LawViolation("O-I6", "CondemnedStaysOut", "\(group.words(for: [key])) was condemned, and has a pointer"))
  }

  private mutating func judgeOrder(_ log: PointerRange, _ found: inout [LawViolation]) {
    while let entry = log[committed.count]?.checksum {
      if let new = stamp(of: entry),
        committed.compactMap(stamp(of:)).contains(where: { $0.producer == new.producer && $0.number > new.number })
      {
        found.append(
          LawViolation(
            "O-I3", "ProducerOrder", "the entry at \(committed.count + 1) follows a later one of its producer"))
      }
      committed.append(entry)
    }
  }

  /// An entry's producer and sequence number. In log tests, an append's request number equals its payload number.
  private func stamp(of entry: UInt64) -> Stamp? {
    let number = (1...UInt8(Budget.appends.most)).first { BenchPayload($0).fingerprint == entry }
    return number.flatMap { group.stamp(of: ClientRequest(UInt64($0), of: nil)) }
  }

  /// Checks that a read has no gap (O-I4) and has every earlier acknowledged entry (O-I5). Reads start at position 1.
  private mutating func judgeRead(
    _ request: UInt64, upTo tail: Int, _ told: [(index: UInt64, entry: UInt64)], trimmed: Int,
    _ found: inout [LawViolation]
  ) {
    if let gap = (min(trimmed, tail)..<tail).first(where: { position in !told.contains { $0.index == position + 1 } }) {
      found.append(LawViolation("O-I4", "WholeReads", "a read up to \(tail) has left out position \(gap + 1)"))
    }
    guard let place = reads.firstIndex(where: { $0.request == request }) else { return }
    let known = told.map(\.entry) + committed.prefix(trimmed)
    guard !reads.remove(at: place).owed.allSatisfy(known.contains) else { return }
    found.append(
      LawViolation("O-I5", "AcknowledgedIsRead", "a read lacks an entry that was acknowledged before the read began"))
  }

  /// Whether an acknowledged entry survives. One without a position (`index` 0) must be in an object, or trimmed.
  public func stands(_ entry: UInt64, at index: UInt64, in cluster: ClusterView<M>) -> Bool {
    let view = View(group, cluster)
    let trimmed = view.catalog.log.first
    guard index == 0 else { return index <= trimmed || view.payload(at: Int(index) - 1)?.fingerprint == entry }
    return committed.prefix(trimmed).contains(entry)
      || view.objects.values.contains { $0.entries.contains { $0.payload.fingerprint == entry } }
  }

  public func committedTail(of cluster: ClusterView<M>) -> UInt64 { UInt64(View(group, cluster).catalog.log.end) }

  public func hole(upTo tail: UInt64, in cluster: ClusterView<M>) -> UInt64? {
    let view = View(group, cluster)
    let position = view.firstUnreadable ?? view.catalog.log.end
    return position < tail ? UInt64(position + 1) : nil
  }

  public func reads(_ event: Event<Replica>) -> Bool { false }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    view.feed(slot.store)
    if !group.rules.serviceSync, slot.status == .up, case .service = slot.machine { view.feed(slot.machine) }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: reads.count, then: contents)
    fingerprinter.feed(condemned)
    fingerprinter.feed(committed)
    fingerprinter.feed(acknowledged)
    for read in reads {
      fingerprinter.feed(read.request)
      fingerprinter.feed(read.owed)
    }
  }
}
