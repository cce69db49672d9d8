public import LogContract
public import Primitives

/// What an object holds: entries in the order in which a broker got them.
public struct Batch: Equatable, Sendable, Fingerprintable {
  public struct Entry: Equatable, Sendable {
    let request: ClientRequest
    public let payload: Payload
  }

  public internal(set) var entries: [Entry] = []

  func holds(_ request: ClientRequest) -> Bool { entries.contains { $0.request == request } }

  /// Nil where the object is not the one that the pointer was made for.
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

/// An append as its producer has numbered it, from 0.
public struct Stamp: Equatable, Sendable, Fingerprintable {
  public let producer: Int
  public let number: Int

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(numbers: producer, number) }
}

/// All that the metadata service learns of an entry.
public struct EntryHeader: Equatable, Sendable, Fingerprintable {
  let stamp: Stamp?
  /// The fingerprint of the payload, by which observers know it.
  let checksum: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(stamp)
    fingerprinter.feed(checksum)
  }
}

/// Where the entry of one position lies.
public struct Pointer: Equatable, Sendable, Fingerprintable {
  public let key: ObjectKey
  /// Among the entries of the object.
  let place: Int
  public let checksum: UInt64

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: place, then: key)
    fingerprinter.feed(checksum)
  }
}

/// The pointers of neighbouring positions.
public struct PointerRange: Equatable, Sendable, Fingerprintable {
  public internal(set) var first = 0
  public internal(set) var pointers: [Pointer] = []

  public var end: Int { first + pointers.count }

  public subscript(position: Int) -> Pointer? { (first..<end).contains(position) ? pointers[position - first] : nil }

  /// It ends where this one does.
  func from(_ position: Int) -> PointerRange {
    let start = min(max(position, first), end)
    return PointerRange(first: start, pointers: Array(pointers.dropFirst(start - first)))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(first)
    fingerprinter.feed(pointers)
  }
}
