public import Primitives

/// What a machine's disk holds.
public enum KafkaStore: Equatable, Sendable {
  case broker(KafkaBrokerStore)
  case controller(KafkaControllerStore)
}

/// A broker's disk. Its copy of the metadata is not kept: a broker that starts has to catch up to its registration
/// before it does anything.
public struct KafkaBrokerStore: Equatable, Sendable, Fingerprintable {
  public var log = KafkaRecords()
  /// The high watermark as last checkpointed.
  public var highWatermark: UInt64 = 0
  /// The clean-shutdown file: the broker's epoch when it shut down, the last thing that it wrote then.
  public var cleanShutdown: UInt64?
  public let directory: KafkaDirectoryID

  public init(directory: KafkaDirectoryID = .first) { self.directory = directory }

  fileprivate mutating func absorb(_ write: KafkaWrite) {
    switch write {
    case .records(let offset, let records):
      log.truncate(to: offset)
      precondition(log.endOffset == offset, "a write would leave a gap in the log")
      for record in records { log.append(record) }
    case .highWatermark(let offset): highWatermark = offset
    case .cleanShutdown(let brokerEpoch): cleanShutdown = brokerEpoch
    case .metadata: preconditionFailure("a broker keeps no metadata log")
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(log)
    fingerprinter.feed(highWatermark)
    fingerprinter.feed(cleanShutdown)
    fingerprinter.feed(directory)
  }
}

/// The metadata log, as its last image: what is older decides nothing.
public struct KafkaControllerStore: Equatable, Sendable, Fingerprintable {
  public var image: KafkaImage
  /// By position: the incarnation that each broker's registration is for.
  public var incarnations: [KafkaIncarnation]

  public init(image: KafkaImage, incarnations: [KafkaIncarnation]) {
    self.image = image
    self.incarnations = incarnations
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(image)
    fingerprinter.feed(byMachine: incarnations)
  }
}

/// One start of a broker: what its registration is recognised by when it is repeated.
public struct KafkaIncarnation: Equatable, Comparable, Sendable, Fingerprintable {
  public var number: UInt32

  public init(_ number: UInt32) { self.number = number }

  public static func < (left: Self, right: Self) -> Bool { left.number < right.number }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(UInt64(number)) }
}

/// One write to a machine's disk.
public enum KafkaWrite: Equatable, Sendable {
  /// Replaces everything from this offset on.
  case records(from: UInt64, [KafkaRecord])
  case highWatermark(UInt64)
  case cleanShutdown(brokerEpoch: UInt64)
  case metadata(KafkaControllerStore)
}

extension KafkaStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .broker(let store): fingerprinter.feed(store)
    case .controller(let store): fingerprinter.feed(store)
    }
  }

  mutating func absorb(_ write: KafkaWrite) {
    // Consumed, so that the log stays uniquely referenced.
    switch consume self {
    case .broker(var store):
      store.absorb(write)
      self = .broker(store)
    case .controller:
      guard case .metadata(let store) = write else { preconditionFailure("a controller keeps only the metadata log") }
      self = .controller(store)
    }
  }
}

extension KafkaWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .records(let offset, let records):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(offset)
      fingerprinter.feed(records)
    case .highWatermark(let highWatermark):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(highWatermark)
    case .cleanShutdown(let brokerEpoch):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(brokerEpoch)
    case .metadata(let store):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(store)
    }
  }
}
