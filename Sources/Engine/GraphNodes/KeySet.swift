public import Primitives

/// What an effect is recognised by when it comes a second time.
public struct DedupKey: Hashable, Fingerprintable, Sendable {
  public var value: UInt64
  /// Kept by whoever receives the effect, and not in the node's own database.
  public var isOutside = false

  public init(_ value: UInt64, isOutside: Bool = false) {
    self.value = value
    self.isOutside = isOutside
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(value)
    fingerprinter.feed(isOutside)
  }
}

/// Keys that a receiver has seen: for look-up, never for iteration.
public struct KeySet: Equatable, Sendable {
  private var members: Set<UInt64> = []
  /// Those whose time is over: the receiver takes them for new ones, and only who tells the trace knows better.
  private var expired: Set<UInt64> = []
  /// Fed instead of the keys, whose order changes with every process.
  private var sum: UInt64 = 0

  public init() {}

  public func contains(_ key: UInt64) -> Bool { members.contains(key) }

  /// True for a key that was here once and is unknown by now.
  func hasForgotten(_ key: UInt64) -> Bool { expired.contains(key) && !members.contains(key) }

  /// Returns false when the key was there already.
  @discardableResult
  public mutating func insert(_ key: UInt64) -> Bool {
    guard members.insert(key).inserted else { return false }
    sum &+= key.fingerprint
    return true
  }

  mutating func expire(_ key: UInt64) {
    guard members.remove(key) != nil else { return }
    sum &-= key.fingerprint
    expired.insert(key)
  }
}

extension KeySet: Fingerprintable {
  /// Left out: keys whose time is over. They decide nothing.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(members.count)
    fingerprinter.feed(sum)
  }
}
