public import LogContract
public import Primitives

/// The content of a log position.
public enum Content: Equatable, Sendable, Fingerprintable {
  /// A client's entry. The request id lets a writer tell its own entry from another with an equal payload.
  case entry(ClientRequest, Payload)
  /// A no-op that fills a log position whose writer never wrote it. Readers skip it.
  case junk

  public var payload: Payload? { if case .entry(_, let payload) = self { payload } else { nil } }

  var request: ClientRequest? { if case .entry(let request, _) = self { request } else { nil } }

  /// The content's id in the events that invariants check: the payload's fingerprint, or 0 for a no-op (junk).
  public var digest: UInt64 { payload?.fingerprint ?? 0 }

  public func feed(into fingerprinter: inout Fingerprinter) {
    guard case .entry(let request, let payload) = self else { return fingerprinter.feed(false) }
    fingerprinter.feed(true)
    fingerprinter.feed(request)
    fingerprinter.feed(payload)
  }
}

/// A Paxos ballot for one log position. Round 0 belongs to the app server that got the position from the sequencer.
/// Chain replication has no voting, so all its writes use round 0.
public struct Rank: Comparable, Sendable, Fingerprintable {
  public var epoch = 0
  public var round = 0
  /// The proposing app server; `life` is its restart count, since a restart forgets rounds and ballots must be unique.
  var proposer = 0
  var life = 0

  public static func < (left: Rank, right: Rank) -> Bool {
    (left.epoch, left.round, left.proposer, left.life) < (right.epoch, right.round, right.proposer, right.life)
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: epoch, round, proposer, life)
  }
}

/// The state of one log position on one storage server.
public struct Cell: Equatable, Sendable, Fingerprintable {
  public internal(set) var content: Content?
  /// The Paxos ballot with which the content was written; the lowest ballot if there is no content.
  public internal(set) var rank = Rank()
  /// The highest Paxos ballot promised for this position, never below `rank`. Writes with a lower one are rejected.
  public internal(set) var promised = Rank()

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(content)
    fingerprinter.feed(rank)
    fingerprinter.feed(promised)
  }
}

/// One storage server's state for consecutive log positions, up to the last position that it has.
public struct CellRange: Equatable, Sendable, Fingerprintable {
  /// The log position of the first element of `cells`. Lower positions are trimmed, or were not requested.
  public internal(set) var first = 0
  public internal(set) var cells: [Cell] = []

  /// The state of a log position, empty outside the range. Precondition for setting: the position is not below `first`.
  public internal(set) subscript(position: Int) -> Cell {
    get { cells.indices.contains(position - first) ? cells[position - first] : Cell() }
    set {
      while cells.count <= position - first { cells.append(Cell()) }
      cells[position - first] = newValue
    }
  }

  /// One past the highest position that was written or trimmed.
  public var tail: Int { first + (cells.lastIndex { $0.content != nil }.map { $0 + 1 } ?? 0) }

  func from(_ position: Int) -> CellRange {
    position <= first ? self : CellRange(first: position, cells: Array(cells.dropFirst(position - first)))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(first)
    fingerprinter.feed(cells)
  }
}
