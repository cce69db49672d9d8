public import Primitives

/// Caches the fingerprint of a log up to and including one entry.
///
/// The cache travels with the entry. Every replica and disk that appends the entry after the same prefix reuses the
/// leader's result, and does not hash the payload again. A cache is not state, so all values are equal.
public struct PrefixMemo: Equatable, Sendable {
  @usableFromInline var previous: UInt64 = 0
  /// Zero until it is computed.
  @usableFromInline var result: UInt64 = 0

  @inlinable public init() {}

  @inlinable public var value: UInt64 { result }

  /// Makes `value` the fingerprint of the prefix `previous`, followed by the entry that `feed` hashes.
  @inlinable @inline(__always)
  public mutating func extend(_ previous: UInt64, by feed: (inout Fingerprinter) -> Void) {
    guard result == 0 || previous != self.previous else { return }
    var fingerprinter = Fingerprinter(seed: previous)
    feed(&fingerprinter)
    (self.previous, result) = (previous, fingerprinter.value)
  }

  @inlinable public static func == (left: Self, right: Self) -> Bool { true }
}
