public import MachineContract
public import Primitives

/// A broker's timers.
public enum BrokerTimer: Hashable, Sendable {
  case lease(UInt64)
  /// The end of a message's `delay`.
  case visible(UInt64)
  /// Resends a record, named by its dead-letter id, that the dead-letter queue has not confirmed.
  case parking(UInt64)
  /// The record's retention is over.
  case retention(lane: Int, offset: UInt64)
  /// The record's age has reached the retention of its dead-letter queue (`keeps_age`).
  case age(lane: Int, message: UInt64)
  /// The window for collecting a batch from this lane (record sequence) is over.
  case window(lane: Int)
  /// The deduplication window for this send id is over.
  case dedup(UInt64)
  /// Resends the copies that subscribed queues have not confirmed.
  case forwarding
  /// A subscriber without a stored offset starts for the first time.
  case firstStart(NodeID)
  /// Refills the token bucket of a consumer with a `rate`.
  case refill(consumer: Int)
  case log

  public var role: TimerRole {
    switch self {
    case .visible, .window: .delay
    case .lease, .parking, .retention, .age, .dedup, .forwarding: .deadline
    case .firstStart, .refill, .log: .housekeeping
    }
  }
}

extension BrokerTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .lease(let number):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(number)
    case .parking(let message):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(message)
    case .visible(let message):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(message)
    case .age(let lane, let message):
      fingerprinter.feed(6 | UInt64(lane) << 8)
      fingerprinter.feed(message)
    case .window(let lane): fingerprinter.feed(7 | UInt64(lane) << 8)
    case .dedup(let message):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(message)
    case .refill(let consumer): fingerprinter.feed(11 | UInt64(consumer) << 8)
    case .forwarding: fingerprinter.feed(9 as UInt64)
    case .firstStart(let node): fingerprinter.feed(10 | UInt64(node.raw) << 8)
    case .log: fingerprinter.feed(3 as UInt64)
    case .retention(let lane, let offset):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(lane)
      fingerprinter.feed(offset)
    }
  }
}
