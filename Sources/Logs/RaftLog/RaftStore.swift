public import Primitives

/// A vote, with the term it was given in: a vote of an older term binds nobody.
public struct RaftVote: Equatable, Sendable, Fingerprintable {
  public var term: UInt64
  public var candidate: MachineID

  public init(term: UInt64, candidate: MachineID) {
    self.term = term
    self.candidate = candidate
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    fingerprinter.feed(candidate)
  }
}

/// What a server's disk holds (Figure 2, persistent state).
public struct RaftStore: Equatable, Sendable, Fingerprintable {
  public var currentTerm: UInt64 = 0
  public var vote: RaftVote?
  public var log = RaftEntries()
  /// The disk took the place of one that was lost: what its server promised before is forgotten.
  public var isReplaced = false

  public init() {}

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(currentTerm)
    fingerprinter.feed(vote)
    fingerprinter.feed(log)
    fingerprinter.feed(isReplaced)
  }
}

/// One write to a server's disk.
public enum RaftWrite: Equatable, Sendable {
  /// Term and vote in one record, so that no crash separates a vote from the term it was given in. What is nil stays.
  case ballot(term: UInt64?, vote: RaftVote?)
  /// Replaces everything from this index on.
  case entries(from: UInt64, [RaftEntry])
  /// Takes the place of what it covers, and of all that follows where that does not belong to it: in one write, so that
  /// no crash leaves a gap.
  indirect case snapshot(RaftSnapshot)
}

extension RaftWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .ballot(let term, let vote):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(term)
      fingerprinter.feed(vote)
    case .entries(let index, let entries):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(index)
      fingerprinter.feed(entries)
    case .snapshot(let snapshot):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(snapshot)
    }
  }
}
