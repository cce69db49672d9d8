public import Primitives
import Quorums

/// From which position on a term's proposer wrote.
public struct MultiPaxosTermSwitch: Equatable, Sendable, Fingerprintable {
  public var term: UInt64
  public var lsn: UInt64

  public init(term: UInt64, lsn: UInt64) {
    (self.term, self.lsn) = (term, lsn)
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(term)
    fingerprinter.feed(lsn)
  }
}

/// Which term wrote which part of a WAL: two logs are the same up to the end of what their histories share.
///
/// Shape: never empty, begins with term 0 at position 1; terms and positions do not decrease.
public struct MultiPaxosTermHistory: Equatable, Sendable {
  public private(set) var switches: [MultiPaxosTermSwitch]

  public init() { switches = [MultiPaxosTermSwitch(term: 0, lsn: 1)] }

  private init(_ switches: [MultiPaxosTermSwitch]) { self.switches = switches }

  public var last: MultiPaxosTermSwitch { switches.last ?? MultiPaxosTermSwitch(term: 0, lsn: 1) }

  /// The history of a proposer of this term that goes on from here.
  public func adding(term: UInt64, at lsn: UInt64) -> Self {
    Self(switches + [MultiPaxosTermSwitch(term: term, lsn: lsn)])
  }

  /// What counts of it where the WAL ends here: a term whose start the WAL does not reach says nothing about it.
  public func effective(at flushLsn: UInt64) -> Self { Self(switches.filter { $0.lsn <= flushLsn }) }

  /// The term that wrote what stands at a position.
  public func term(at lsn: UInt64) -> UInt64 { switches.last { $0.lsn <= lsn }?.term ?? 0 }

  /// Up to where (exclusive) a safekeeper's WAL is the proposer's: the end, on the side where it is shorter, of the
  /// last term in which both histories agree. This is the proposer's.
  ///
  /// - Parameters:
  ///   - other: the safekeeper's effective history.
  ///   - flushLsn: where its WAL ends.
  func commonPoint(with other: Self, endingAt flushLsn: UInt64) -> UInt64 {
    var shared = 0
    while shared < switches.count, shared < other.switches.count, switches[shared] == other.switches[shared] {
      shared += 1
    }
    let own = shared < switches.count ? switches[shared].lsn : .max
    let others = shared < other.switches.count ? other.switches[shared].lsn : flushLsn
    return min(own, others)
  }
}

extension MultiPaxosTermHistory: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(switches) }
}
