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
  /// False for a key whose time is over: the receiver takes it for a new one, and only the trace knows better.
  private var isMember = LookupTable<UInt64, Bool>()
  private var count = 0
  /// Fed instead of the keys, whose order decides nothing.
  private var sum: UInt64 = 0

  public init() {}

  public func contains(_ key: UInt64) -> Bool { isMember[key] == true }

  /// True for a key that was here once and is unknown by now.
  func hasForgotten(_ key: UInt64) -> Bool { isMember[key] == false }

  /// Returns false when the key was there already.
  @discardableResult
  public mutating func insert(_ key: UInt64) -> Bool {
    guard isMember.updateValue(true, forKey: key) != true else { return false }
    count += 1
    sum &+= key.fingerprint
    return true
  }

  mutating func expire(_ key: UInt64) {
    guard contains(key) else { return }
    isMember[key] = false
    count -= 1
    sum &-= key.fingerprint
  }
}

extension KeySet: Fingerprintable {
  /// Left out: keys whose time is over. They decide nothing.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(count)
    fingerprinter.feed(sum)
  }
}
