public import LogContract
public import Primitives

/// Who produced a record, and which of its records it is: what an idempotent producer is recognised by.
public struct KafkaProduced: Hashable, Sendable, Fingerprintable {
  /// The producer id; nil for the outside, whose request numbers are its own.
  public var producer: MachineID?
  /// The request.
  public var sequence: UInt64

  public init(producer: MachineID?, sequence: UInt64) {
    self.producer = producer
    self.sequence = sequence
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(producer)
    fingerprinter.feed(sequence)
  }
}

/// One record of the partition's log.
public struct KafkaRecord: Equatable, Sendable, Fingerprintable {
  /// Of the leader that appended it first.
  public var leaderEpoch: UInt64
  public var produced: KafkaProduced
  public var payload: Payload

  public init(leaderEpoch: UInt64, produced: KafkaProduced, payload: Payload) {
    self.leaderEpoch = leaderEpoch
    self.produced = produced
    self.payload = payload
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(leaderEpoch)
    fingerprinter.feed(produced)
    fingerprinter.feed(payload)
  }
}

/// An epoch and where it ends, exclusive: what `OffsetsForLeaderEpoch` answers, and a fetch that diverged.
public struct KafkaEpochEnd: Equatable, Sendable, Fingerprintable {
  public var epoch: UInt64
  public var endOffset: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(epoch)
    fingerprinter.feed(endOffset)
  }
}

/// A replica's log: records from offset 0 on, without gaps, in epochs that never decrease.
///
/// The leader-epoch cache is what `epochEnd` finds in it. Each slot also carries the fingerprint of everything up to
/// it, so that feeding a log costs the same however long it is.
public struct KafkaRecords: Equatable, Sendable {
  private struct Slot: Equatable, Sendable {
    var record: KafkaRecord
    /// Of this record and all before it.
    var prefix: UInt64
  }

  /// By offset.
  private var slots: [Slot] = []
  /// Where each producer's record is; of repeated ones the last.
  private var offsets = LookupTable<KafkaProduced, UInt64>()

  public init() {}

  /// LEO: one past the last record.
  public var endOffset: UInt64 { UInt64(slots.count) }

  /// Of the last record; 0 while there is none.
  public var lastEpoch: UInt64 { slots.last?.record.leaderEpoch ?? 0 }

  public subscript(offset: UInt64) -> KafkaRecord {
    precondition(offset < endOffset, "offset \(offset) of a log that ends at \(endOffset)")
    return slots[Int(offset)].record
  }

  public func offset(of produced: KafkaProduced) -> UInt64? { offsets[produced] }

  /// At most `limit` records from an offset on.
  public func records(from offset: UInt64, limit: Int) -> [KafkaRecord] {
    guard offset < endOffset else { return [] }
    let start = Int(offset)
    // No key path: in a generic type it is built anew with every call.
    return slots[start..<min(start + limit, slots.count)].map { $0.record }
  }

  public func payloads(from offset: UInt64, to end: UInt64) -> [Payload] {
    guard offset < min(end, endOffset) else { return [] }
    return slots[Int(offset)..<Int(min(end, endOffset))].map(\.record.payload)
  }

  /// The largest epoch here that is not beyond this one, and where it ends; where there is none, the epoch asked for,
  /// at the start of the log (KIP-101). Cost: logarithmic.
  public func epochEnd(of epoch: UInt64) -> KafkaEpochEnd {
    let end = firstOffset(beyond: epoch)
    guard end > 0 else { return KafkaEpochEnd(epoch: epoch, endOffset: 0) }
    return KafkaEpochEnd(epoch: slots[end - 1].record.leaderEpoch, endOffset: UInt64(end))
  }

  public mutating func append(_ record: KafkaRecord) {
    offsets[record.produced] = endOffset
    var fingerprinter = Fingerprinter(seed: slots.last?.prefix ?? 0)
    fingerprinter.feed(record)
    slots.append(Slot(record: record, prefix: fingerprinter.value))
  }

  /// Deletes everything from an offset on.
  public mutating func truncate(to end: UInt64) {
    while endOffset > end {
      let produced = slots.removeLast().record.produced
      if offsets[produced] == endOffset { offsets[produced] = nil }
    }
  }

  private func firstOffset(beyond epoch: UInt64) -> Int {
    var low = 0
    var high = slots.count
    while low < high {
      let middle = (low + high) / 2
      if slots[middle].record.leaderEpoch <= epoch { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

extension KafkaRecords: Fingerprintable {
  /// The last prefix stands for every record.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(slots.count)
    fingerprinter.feed(slots.last?.prefix ?? 0)
  }
}
