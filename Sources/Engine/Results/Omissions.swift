/// A reason for which a search leaves something out (docs/pass.md#what-a-search-leaves-out).
public enum Omission: String, Codable, Sendable, CaseIterable {
  public enum Soundness: String, Sendable {
    /// Another run has the same result.
    case exact
    /// Other runs are assumed to stand for it. The search counts as complete, but can miss a failure.
    case heuristic
    /// Nothing stands for it, so the search is not complete.
    case incomplete
  }

  // The raw values are those of JSON reports.
  case sameEffect, sameState, otherSection
  case branchCombination, combinationWithoutFaults, startCombination, distantRequest, unrealisticEnd
  case laterAppend, repeatedKill, unpaired, laterRepetition
  case beforeRace, sameRaces, notReordered, raceOrder, counterValue, equalAttempt
  case symmetry, knownOutcome, outageLength, noFinding, sectionWithoutFinding, notRequested
  case laterCycle, cutRun, endlessPath, bound, unsearchedPath, unsearchedSection

  public var soundness: Soundness {
    switch self {
    case .sameEffect, .sameState, .otherSection: .exact
    case .branchCombination, .laterAppend, .repeatedKill, .unpaired, .laterRepetition, .beforeRace, .sameRaces,
      .notReordered, .raceOrder, .symmetry, .knownOutcome, .outageLength, .noFinding, .sectionWithoutFinding,
      .notRequested, .combinationWithoutFaults, .startCombination, .counterValue, .equalAttempt, .distantRequest,
      .unrealisticEnd:
      .heuristic
    case .laterCycle, .cutRun, .endlessPath, .bound, .unsearchedPath, .unsearchedSection: .incomplete
    }
  }
}

/// How much a search has left out, by reason.
public struct Omissions: Equatable, Codable, Sendable {
  public struct Entry: Equatable, Codable, Sendable {
    public let reason: Omission
    public fileprivate(set) var count: Int
  }

  /// Sorted by the name of the reason. Every count is positive.
  public private(set) var entries: [Entry] = []

  public init() {}

  public subscript(reason: Omission) -> Int { entries.first { $0.reason == reason }?.count ?? 0 }

  /// True if other runs stand for all that was left out.
  public var areCovered: Bool { entries.allSatisfy { $0.reason.soundness != .incomplete } }

  public mutating func add(_ reason: Omission, count: Int = 1) {
    guard count > 0 else { return }
    if let known = entries.firstIndex(where: { $0.reason == reason }) {
      entries[known].count += count
    } else {
      entries.append(Entry(reason: reason, count: count))
      entries.sort { $0.reason.rawValue < $1.reason.rawValue }
    }
  }

  public mutating func merge(_ other: Omissions) {
    for entry in other.entries { add(entry.reason, count: entry.count) }
  }
}
