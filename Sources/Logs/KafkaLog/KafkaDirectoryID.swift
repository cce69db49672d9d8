public import Primitives

/// The id that a broker's disk gets when it is formatted (KIP-858). Kafka draws it at random; here disks are counted.
public struct KafkaDirectoryID: Equatable, Sendable, Fingerprintable {
  public static let first = Self(replacements: 0)

  private let replacements: UInt32

  /// The id of the disk that replaces this one.
  var next: Self { Self(replacements: replacements + 1) }

  /// Hashes the id. A broker's first disk adds nothing, so saved runs without a lost disk keep their fingerprints.
  /// Later ids are bit-inverted to distinguish them from the small numbers that may be hashed next.
  public func feed(into fingerprinter: inout Fingerprinter) {
    if self != .first { fingerprinter.feed(~UInt64(replacements)) }
  }
}
