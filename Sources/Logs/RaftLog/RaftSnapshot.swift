public import LogContract
public import Primitives

/// What stands in the place of a log's first entries (§7): the state that they led to, and what has to be known of the
/// last of them.
///
/// The state is that of the plainest state machine, which remembers the values it was given. The terms of single
/// entries are gone; their running fingerprint stays, so that whoever sees two logs can still compare them.
public struct RaftSnapshot: Equatable, Sendable {
  /// The last entry that it covers; zero where it covers none.
  public internal(set) var lastIndex: UInt64 = 0
  public internal(set) var lastTerm: UInt64 = 0
  /// The last membership up to there; nil where there was none, and that of the start is in force.
  public internal(set) var membership: RaftMembership?
  /// Where that stood; zero where there was none.
  var membershipIndex: UInt64 = 0
  /// In the order in which they were applied.
  public internal(set) var values: [Payload] = []
  /// Of every entry covered, as the log had it.
  var prefix: UInt64 = 0
}

extension RaftSnapshot: Fingerprintable {
  /// `prefix` stands for the values too.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(lastIndex)
    fingerprinter.feed(lastTerm)
    fingerprinter.feed(membership)
    fingerprinter.feed(membershipIndex)
    fingerprinter.feed(prefix)
  }
}
