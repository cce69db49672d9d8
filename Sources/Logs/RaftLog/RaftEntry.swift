public import LogContract
public import Primitives

/// What one position of the log says.
public enum RaftContent: Equatable, Sendable {
  case value(Payload)
  /// The empty entry with which a leader starts its term (§8).
  case noOp
  /// Who is a member from here on.
  indirect case membership(RaftMembership)

  /// What observers know the content by.
  public var entryFingerprint: UInt64 {
    switch self {
    case .value(let payload): payload.fingerprint
    case .noOp: 0
    case .membership(let membership): membership.fingerprint
    }
  }
}

/// One position of the log, with the term of the leader that created it.
public struct RaftEntry: Equatable, Sendable {
  public let term: UInt64
  public let content: RaftContent
  /// The fingerprint of this entry and all before it. Of memberships it tells only where they are.
  private(set) var prefix = PrefixMemo()

  public init(term: UInt64, content: RaftContent) {
    self.term = term
    self.content = content
  }

  /// Sets `prefix` for a log whose earlier entries have this fingerprint.
  mutating func chain(after previous: UInt64) {
    prefix.extend(previous) { [term, content] fingerprinter in
      guard case .membership = content else { return fingerprinter.feed(RaftEntry(term: term, content: content)) }
      // Servers can be renamed in a fingerprint, so `RaftEntries.feed` adds their sets.
      fingerprinter.feed(term)
      fingerprinter.feed(2 as UInt64)
    }
  }
}

extension RaftEntry: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    switch content {
    case .value(let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(payload)
    case .noOp:
      fingerprinter.feed(0 as UInt64)
    case .membership(let membership):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(membership)
    }
  }
}
