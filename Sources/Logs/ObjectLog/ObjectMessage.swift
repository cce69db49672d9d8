public import LogContract
public import Primitives

/// The messages between brokers, the object store and the metadata service. Positions count from 0, except in `client`.
public enum ObjectMessage: Equatable, Sendable {
  case client(LogMessage<Payload>)

  // Messages to and from the object store.
  case put(ObjectKey, Batch)
  case stored(ObjectKey)
  case get(ObjectKey)
  /// The reply to `get`; nil if the object does not exist.
  case object(ObjectKey, Batch?)
  case delete([ObjectKey])
  case list
  case listed([ObjectKey])

  // Messages to and from the metadata service.
  case commit(ObjectKey, [EntryHeader])
  /// The reply to `commit`: each entry's log position (nil if out of order), and whether the object is unreferenced.
  case committed(ObjectKey, positions: [Int?], isUnused: Bool)
  /// Rejects the commit of an object that may already be deleted.
  case condemned(ObjectKey)
  /// Asks where entries are stored. The read's id, nil for a compaction, rules out a stale reply to an earlier read.
  case find(ClientRequest?, from: Int)
  case found(ClientRequest?, PointerRange)
  case condemn([ObjectKey])
  /// The reply to `condemn`: the objects that are safe to delete and, with `ack: put`, those that must be committed.
  case verdict(garbage: [ObjectKey], uncommitted: [ObjectKey])
  case swap(old: PointerRange, new: ObjectKey)
  case trim(below: Int)
  /// The reply to `swap` (`by` is the new object) or `trim`: the objects that the log no longer points to.
  case released([ObjectKey], by: ObjectKey?)
}

extension ObjectMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .client(let message): fingerprinter.feed(numbers: 1, then: message)
    case .put(let key, let batch):
      fingerprinter.feed(numbers: 2, then: key)
      fingerprinter.feed(batch)
    case .stored(let key): fingerprinter.feed(numbers: 3, then: key)
    case .get(let key): fingerprinter.feed(numbers: 4, then: key)
    case .object(let key, let batch):
      fingerprinter.feed(numbers: 5, then: key)
      fingerprinter.feed(batch)
    case .delete(let keys):
      fingerprinter.feed(numbers: 6)
      fingerprinter.feed(keys)
    case .list: fingerprinter.feed(numbers: 7)
    case .listed(let keys):
      fingerprinter.feed(numbers: 8)
      fingerprinter.feed(keys)
    case .commit(let key, let headers):
      fingerprinter.feed(numbers: 9, then: key)
      fingerprinter.feed(headers)
    case .committed(let key, let positions, let isUnused):
      fingerprinter.feed(numbers: 10, isUnused ? 1 : 0, positions.count, then: key)
      for position in positions { fingerprinter.feed(position ?? -1) }
    case .condemned(let key): fingerprinter.feed(numbers: 11, then: key)
    case .find(let request, let position): fingerprinter.feed(numbers: 12, position, then: request)
    case .found(let request, let pointers):
      fingerprinter.feed(numbers: 13, then: request)
      fingerprinter.feed(pointers)
    case .condemn(let keys):
      fingerprinter.feed(numbers: 14)
      fingerprinter.feed(keys)
    case .verdict(let garbage, let uncommitted):
      fingerprinter.feed(numbers: 15, garbage.count)
      fingerprinter.feed(garbage + uncommitted)
    case .swap(let old, let key):
      fingerprinter.feed(numbers: 16, then: key)
      fingerprinter.feed(old)
    case .trim(let position): fingerprinter.feed(numbers: 17, position)
    case .released(let keys, let key):
      fingerprinter.feed(numbers: 18, then: key)
      fingerprinter.feed(keys)
    }
  }
}
