import Primitives

/// The stages of the fault search, in their order (docs/pass.md#what-a-check-tries). The raw values are those of JSON
/// reports.
public enum SearchRound: String, CaseIterable, Comparable, Codable, Sendable {
  case noFault, simpleRaces, shortFaults, longFaults, deepRaces, faultsAfterRaces, racesAfterFaults

  public static func < (left: Self, right: Self) -> Bool { left.caseIndex < right.caseIndex }
}

/// Which rounds a search must finish to pass.
public enum SearchDepth: String, CaseIterable, Codable, Sendable {
  case faults, full

  public var lastRound: SearchRound {
    switch self {
    case .faults: .longFaults
    case .full: .racesAfterFaults
    }
  }
}

/// How far a search came.
public struct SearchRounds: Equatable, Codable, Sendable {
  /// Why rounds were left. If shards differ, the later case counts.
  public enum Stop: String, CaseIterable, Codable, Sendable {
    /// They are beyond the depth that was asked for. Only such a search can pass.
    case depth
    /// A run has too many races.
    case size
    /// The check had failed, and found nothing new for a while.
    case failure
    /// A budget, a signal, or a run without an end.
    case limit
  }

  /// The rounds that the design and the options call for.
  private var all: [SearchRound]
  private var firstLeft: SearchRound?
  /// Nil if no round is left.
  public private(set) var stop: Stop?

  package init(_ all: [SearchRound] = []) { self.all = all }

  public var finished: [SearchRound] { all.filter(hasFinished) }
  public var left: [SearchRound] { all.filter { !hasFinished($0) } }

  /// True also for a round that the design does not need.
  public func hasFinished(_ round: SearchRound) -> Bool { firstLeft.map { round < $0 } ?? true }

  /// Leaves the later rounds too, since they build on this one.
  package mutating func leave(_ round: SearchRound, because reason: Stop) {
    firstLeft = min(firstLeft ?? round, round)
    if reason.caseIndex >= stop?.caseIndex ?? 0 { stop = reason }
  }

  package mutating func merge(_ other: SearchRounds) {
    all = SearchRound.allCases.filter((all + other.all).contains)
    if let round = other.firstLeft, let reason = other.stop { leave(round, because: reason) }
  }
}
