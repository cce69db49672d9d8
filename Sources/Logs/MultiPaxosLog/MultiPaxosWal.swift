public import LogContract
public import Primitives

/// One position of the log. One record is one LSN here.
public struct MultiPaxosRecord: Equatable, Sendable {
  /// Of the proposer that wrote it. Told to observers; no rule reads it, histories say which term wrote what.
  public var term: UInt64
  public var payload: Payload

  public init(term: UInt64, _ payload: Payload) {
    self.term = term
    self.payload = payload
  }
}

extension MultiPaxosRecord: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    fingerprinter.feed(payload)
  }
}

/// Consecutive records from `start` on; `end` is exclusive, as every LSN that says how far something goes.
///
/// Each slot also carries the fingerprint of everything up to it, so that feeding a WAL costs the same however long it
/// is.
public struct MultiPaxosWal: Equatable, Sendable {
  private struct Slot: Equatable, Sendable {
    var record: MultiPaxosRecord
    /// Of this record and all before it.
    var prefix: UInt64
  }

  /// Beyond 1 where what stood before was trimmed, or is not this machine's.
  public private(set) var start: UInt64
  private var slots: [Slot] = []

  public init(start: UInt64 = 1) { self.start = start }

  public init(start: UInt64 = 1, _ records: [MultiPaxosRecord]) {
    self.start = start
    for record in records { append(record) }
  }

  public var end: UInt64 { start + UInt64(slots.count) }

  /// The record at a position in `start..<end`.
  public subscript(lsn: UInt64) -> MultiPaxosRecord {
    precondition(lsn >= start && lsn < end, "position \(lsn) of a WAL from \(start) to \(end)")
    return slots[Int(lsn - start)].record
  }

  /// The records in `lower..<upper` that it holds, at most `limit`.
  public func records(from lower: UInt64, to upper: UInt64, limit: Int = .max) -> [MultiPaxosRecord] {
    let (first, last) = (max(lower, start), min(upper, end))
    guard first < last else { return [] }
    let offset = Int(first - start)
    return slots[offset..<(offset + min(Int(last - first), limit))].map(\.record)
  }

  public mutating func append(_ record: MultiPaxosRecord) {
    var fingerprinter = Fingerprinter(seed: slots.last?.prefix ?? 0)
    fingerprinter.feed(record)
    slots.append(Slot(record: record, prefix: fingerprinter.value))
  }

  /// Deletes everything from a position on.
  public mutating func truncate(from lsn: UInt64) {
    precondition(lsn >= start, "a WAL from \(start) cannot be cut at \(lsn)")
    guard lsn < end else { return }
    slots.removeLast(Int(end - lsn))
  }

  /// Deletes everything below a position, but for the last record: its fingerprint stands for all before it.
  mutating func trim(below lsn: UInt64) {
    guard lsn > start, !slots.isEmpty else { return }
    let count = min(Int(lsn - start), slots.count - 1)
    slots.removeFirst(count)
    start += UInt64(count)
  }

  /// Writes at a position up to `end`, and leaves what stands behind (`truncate_at_divergence` off).
  mutating func overwrite(at lsn: UInt64, with records: [MultiPaxosRecord]) {
    let kept = self.records(from: lsn + UInt64(records.count), to: end)
    truncate(from: lsn)
    for record in records + kept { append(record) }
  }
}

extension MultiPaxosWal: Fingerprintable {
  /// The last prefix stands for every record.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(start)
    fingerprinter.feed(slots.count)
    fingerprinter.feed(slots.last?.prefix ?? 0)
  }
}
