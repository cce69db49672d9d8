public import LogContract
public import MachineContract
public import Primitives

/// One machine of a log on object storage, in any role. README.md compares the model with the systems it is based on.
public enum ObjectMachine: Machine {
  case broker(Broker)
  case objectStore(ObjectStore)
  case service(MetadataService)

  public typealias Message = ObjectMessage
  public typealias Timer = ObjectTimer
  public typealias Write = ObjectWrite
  public typealias Store = ObjectDisk
  public typealias Operation = ObjectOperation

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    // `consume` moves the role's state out of `self`. With a copy instead, every mutation would duplicate the log.
    switch consume self {
    case .broker(var broker):
      broker.step(input, into: &out)
      self = .broker(broker)
    case .objectStore(var store):
      if case .message(let message, let sender) = input { store.onMessage(message, from: sender, into: &out) }
      self = .objectStore(store)
    case .service(var service):
      service.step(input, into: &out)
      self = .service(service)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) {
    switch write {
    case .object(let key, let batch):
      guard case .objects(var objects) = store else { preconditionFailure("a write of another role") }
      store = .nothing
      objects[key] = batch
      store = .objects(objects)
    case .catalog(let change):
      guard case .catalog(var catalog) = store else { preconditionFailure("a write of another role") }
      store = .nothing
      catalog.absorb(change)
      store = .catalog(catalog)
    }
  }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch (store, previous) {
    case (.nothing, .broker(let old)): .broker(Broker(group: old.group, number: old.number))
    case (.objects(let objects), .objectStore): .objectStore(ObjectStore(objects: objects))
    case (.catalog(let catalog), .service(let old)): .service(MetadataService(group: old.group, catalog: catalog))
    case (.nothing, _), (.objects, _), (.catalog, _): preconditionFailure("a disk of another role")
    }
  }

  /// A disk loss changes nothing: brokers have no disk, and the other machines stand for replicated systems.
  public static func wiped(_ store: Store) -> Store { store }

  /// The machines of an empty log, in the order of `ObjectGroup`.
  public static func settled(_ group: ObjectGroup) -> [(machine: Self, store: Store)] {
    var machines: [(machine: Self, store: Store)] = []
    for number in 0..<group.rules.brokers { machines.append((.broker(Broker(group: group, number: number)), .nothing)) }
    machines.append((.objectStore(ObjectStore(objects: KeyMap())), .objects(KeyMap())))
    let catalog = Catalog(window: group.rules.dedupWindow)
    machines.append((.service(MetadataService(group: group, catalog: catalog)), .catalog(catalog)))
    return machines
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .broker(let broker): fingerprinter.feed(numbers: 1, then: broker)
    case .objectStore(let store): fingerprinter.feed(numbers: 2, then: store.objects)
    case .service(let service): fingerprinter.feed(numbers: 3, then: service.catalog)
    }
  }
}

/// A machine's durable state.
public enum ObjectDisk: Equatable, Sendable, Fingerprintable {
  case nothing
  case objects(KeyMap<Batch>)
  case catalog(Catalog)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .nothing: fingerprinter.feed(numbers: 1)
    case .objects(let objects): fingerprinter.feed(numbers: 2, then: objects)
    case .catalog(let catalog): fingerprinter.feed(numbers: 3, then: catalog)
    }
  }
}

public enum ObjectWrite: Equatable, Sendable, Fingerprintable {
  /// Stores an object under a key; a nil batch deletes the object.
  case object(ObjectKey, Batch?)
  case catalog(Catalog.Change)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .object(let key, let batch):
      fingerprinter.feed(numbers: 1, then: key)
      fingerprinter.feed(batch)
    case .catalog(let change): fingerprinter.feed(numbers: 2, then: change)
    }
  }
}

/// The timers of a broker. No other machine of a log on object storage has any.
public enum ObjectTimer: Equatable, Sendable, Fingerprintable {
  /// Tells the broker to finish its current batch of entries and upload it as an object.
  case flush
  /// Tells the broker to resend its unanswered requests.
  case retry
  /// Tells the broker to delete this object, which no log position has pointed to for `delete_delay`.
  case delete(ObjectKey)
  /// Tells the broker to collect garbage: to look for objects that were stored but never committed.
  case collect

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .flush: fingerprinter.feed(numbers: 1)
    case .retry: fingerprinter.feed(numbers: 2)
    case .delete(let key): fingerprinter.feed(numbers: 3, then: key)
    case .collect: fingerprinter.feed(numbers: 4)
    }
  }
}

/// An external request to a broker.
public enum ObjectOperation: LogOperation {
  case append(request: UInt64, Payload)
  case read(request: UInt64, from: UInt64)
  /// Runs one garbage collection, which deletes objects that the log does not point to.
  case collect
  /// Merge the entries that this broker has not compacted yet into one object.
  case compact
  /// Trims the log: drops the entries below this position.
  case trim(below: Int)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .append(let request, let payload):
      fingerprinter.feed(numbers: 1, then: request)
      fingerprinter.feed(payload)
    case .read(let request, let position): fingerprinter.feed(numbers: 2, Int(position), then: request)
    case .collect: fingerprinter.feed(numbers: 3)
    case .compact: fingerprinter.feed(numbers: 4)
    case .trim(let position): fingerprinter.feed(numbers: 5, position)
    }
  }
}
