public import LogContract
public import Primitives

/// What can stand at a position.
public enum Content: Equatable, Sendable, Fingerprintable {
  /// With its request, by which a writer knows its own entry from an equal one.
  case entry(ClientRequest, Payload)
  /// Fills a hole. Readers skip it.
  case junk

  public var payload: Payload? { if case .entry(_, let payload) = self { payload } else { nil } }

  var request: ClientRequest? { if case .entry(let request, _) = self { request } else { nil } }

  /// As observers know it: the fingerprint of the payload, 0 for junk.
  public var digest: UInt64 { payload?.fingerprint ?? 0 }

  public func feed(into fingerprinter: inout Fingerprinter) {
    guard case .entry(let request, let payload) = self else { return fingerprinter.feed(false) }
    fingerprinter.feed(true)
    fingerprinter.feed(request)
    fingerprinter.feed(payload)
  }
}

/// A ballot of the vote on one position. Whoever was given the position writes in round 0, and so does every write to a
/// chain, which has no vote.
public struct Rank: Comparable, Sendable, Fingerprintable {
  public var epoch = 0
  public var round = 0
  /// The app server and its life: one that restarts forgets its rounds, and must not use a rank twice.
  var proposer = 0
  var life = 0

  public static func < (left: Rank, right: Rank) -> Bool {
    (left.epoch, left.round, left.proposer, left.life) < (right.epoch, right.round, right.proposer, right.life)
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: epoch, round, proposer, life)
  }
}

/// One position on one storage server.
public struct Cell: Equatable, Sendable, Fingerprintable {
  public internal(set) var content: Content?
  /// Of the content; the lowest rank where there is none.
  public internal(set) var rank = Rank()
  /// No write of a lower rank is taken. Never below `rank`.
  public internal(set) var promised = Rank()

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(content)
    fingerprinter.feed(rank)
    fingerprinter.feed(promised)
  }
}

/// Neighbouring cells of one storage server, up to the last that it has.
public struct CellRange: Equatable, Sendable, Fingerprintable {
  /// The position of the first cell. What lies below is trimmed, or was not asked for.
  public internal(set) var first = 0
  public internal(set) var cells: [Cell] = []

  /// Empty outside of the range. Precondition for setting: the position is not below `first`.
  public internal(set) subscript(position: Int) -> Cell {
    get { cells.indices.contains(position - first) ? cells[position - first] : Cell() }
    set {
      while cells.count <= position - first { cells.append(Cell()) }
      cells[position - first] = newValue
    }
  }

  /// Behind the highest position that was written or trimmed.
  public var tail: Int { first + (cells.lastIndex { $0.content != nil }.map { $0 + 1 } ?? 0) }

  func from(_ position: Int) -> CellRange {
    position <= first ? self : CellRange(first: position, cells: Array(cells.dropFirst(position - first)))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(first)
    fingerprinter.feed(cells)
  }
}
