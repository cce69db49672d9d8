public import LogContract
public import Primitives

/// The content of an object: entries in the order in which a broker received them.
public struct Batch: Equatable, Sendable, Fingerprintable {
  public struct Entry: Equatable, Sendable {
    let request: ClientRequest
    public let payload: Payload
  }

  public internal(set) var entries: [Entry] = []

  func holds(_ request: ClientRequest) -> Bool { entries.contains { $0.request == request } }

  /// The entry that a pointer refers to; nil if its index is out of range, as it was made for a different object.
  public func entry(at pointer: Pointer) -> Entry? {
    entries.indices.contains(pointer.place) ? entries[pointer.place] : nil
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(entries.count)
    for entry in entries {
      fingerprinter.feed(entry.request)
      fingerprinter.feed(entry.payload)
    }
  }
}

/// An append's producer and sequence number, which counts from 0.
public struct Stamp: Equatable, Sendable, Fingerprintable {
  public let producer: Int
  public let number: Int

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(numbers: producer, number) }
}

/// The only data about an entry that the metadata service receives.
public struct EntryHeader: Equatable, Sendable, Fingerprintable {
  let stamp: Stamp?
  /// The payload's fingerprint, by which the events that invariants check identify the entry.
  let checksum: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(stamp)
    fingerprinter.feed(checksum)
  }
}

/// Where the entry at one log position is stored: an object's key, and an index within that object.
public struct Pointer: Equatable, Sendable, Fingerprintable {
  public let key: ObjectKey
  /// The entry's index in the object.
  let place: Int
  public let checksum: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: place, then: key)
    fingerprinter.feed(checksum)
  }
}

/// The storage locations (pointers) of the entries at consecutive log positions.
public struct PointerRange: Equatable, Sendable, Fingerprintable {
  public internal(set) var first = 0
  public internal(set) var pointers: [Pointer] = []

  public var end: Int { first + pointers.count }

  public subscript(position: Int) -> Pointer? { (first..<end).contains(position) ? pointers[position - first] : nil }

  /// The suffix of the range from a position on.
  func from(_ position: Int) -> PointerRange {
    let start = min(max(position, first), end)
    return PointerRange(first: start, pointers: Array(pointers.dropFirst(start - first)))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(first)
    fingerprinter.feed(pointers)
  }
}
