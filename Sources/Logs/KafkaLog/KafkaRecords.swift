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
  public let leaderEpoch: UInt64
  public let produced: KafkaProduced
  public let payload: Payload
  /// The fingerprint of this record and all before it.
  fileprivate var prefix = PrefixMemo()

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
/// The leader-epoch cache is what `epochEnd` finds in it. Each record also carries the fingerprint of everything up to
/// it, so that feeding a log costs the same however long it is.
public struct KafkaRecords: Equatable, Sendable {
  /// By offset.
  private var records: [KafkaRecord] = []
  /// Where each producer's record is; of repeated ones the last. Only leaders look records up, so it is built on
  /// demand, and covers the records before `indexedEnd`.
  private var offsets = LookupTable<KafkaProduced, UInt64>()
  private var indexedEnd = 0

  public init() {}

  /// LEO: one past the last record.
  public var endOffset: UInt64 { UInt64(records.count) }

  /// Of the last record; 0 while there is none.
  public var lastEpoch: UInt64 { records.last?.leaderEpoch ?? 0 }

  public subscript(offset: UInt64) -> KafkaRecord {
    precondition(offset < endOffset, "offset \(offset) of a log that ends at \(endOffset)")
    return records[Int(offset)]
  }

  public mutating func offset(of produced: KafkaProduced) -> UInt64? {
    extendIndex()
    return offsets[produced]
  }

  /// At most `limit` records from an offset on.
  public func records(from offset: UInt64, limit: Int) -> [KafkaRecord] {
    guard offset < endOffset else { return [] }
    let start = Int(offset)
    let end = min(start + limit, records.count)
    // The usual case. A literal is allocated faster than the copy of a slice.
    return end == start + 1 ? [records[start]] : Array(records[start..<end])
  }

  public func payloads(from offset: UInt64, to end: UInt64) -> [Payload] {
    guard offset < min(end, endOffset) else { return [] }
    return records[Int(offset)..<Int(min(end, endOffset))].map(\.payload)
  }

  /// The largest epoch here that is not beyond this one, and where it ends; where there is none, the epoch asked for,
  /// at the start of the log (KIP-101). Cost: logarithmic.
  public func epochEnd(of epoch: UInt64) -> KafkaEpochEnd {
    let end = firstOffset(beyond: epoch)
    guard end > 0 else { return KafkaEpochEnd(epoch: epoch, endOffset: 0) }
    return KafkaEpochEnd(epoch: records[end - 1].leaderEpoch, endOffset: UInt64(end))
  }

  /// The record with its `prefix` as the next one of this log.
  @inline(__always)
  func chained(_ record: KafkaRecord) -> KafkaRecord {
    var next = record
    next.prefix.extend(lastPrefix) { $0.feed(record) }
    return next
  }

  public mutating func append(_ record: KafkaRecord) { records.append(chained(record)) }

  /// Deletes everything from an offset on.
  public mutating func truncate(to end: UInt64) {
    guard end < endOffset else { return }
    records.removeLast(Int(endOffset - end))
    if indexedEnd > records.count { (offsets, indexedEnd) = (LookupTable(), 0) }
  }

  public static func == (left: Self, right: Self) -> Bool { left.records == right.records }

  private var lastPrefix: UInt64 { records.last?.prefix.value ?? 0 }

  private mutating func extendIndex() {
    for offset in indexedEnd..<records.count { offsets[records[offset].produced] = UInt64(offset) }
    indexedEnd = records.count
  }

  private func firstOffset(beyond epoch: UInt64) -> Int {
    var low = 0
    var high = records.count
    while low < high {
      let middle = (low + high) / 2
      if records[middle].leaderEpoch <= epoch { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

extension KafkaRecords: Fingerprintable {
  /// The last prefix stands for every record.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(records.count)
    fingerprinter.feed(lastPrefix)
  }
}
