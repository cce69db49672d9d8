import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties

/// Chooses the runs with a fault that are reordered: the shortest one of each `WorkJudge.raceProfile`.
///
/// The first run of a profile can be an outage of an hour, which each of its orders would simulate again.
struct RaceCandidates {
  private(set) var offered = 0
  /// In the order in which their profiles first occurred.
  private var best: [(run: SearchTally.Run, site: Int)] = []
  private var positions: [UInt64: Int] = [:]
  /// The profiles of runs without faults, whose orders have been searched more deeply, with the first path of each.
  private var searched: [UInt64: Int] = [:]

  /// Spares the runs of this path and of later ones.
  mutating func markSearched(_ profile: UInt64, path: Int) { searched[profile] = searched[profile] ?? path }

  /// - Parameter site: the position of its fault in its path, so that the order of the offers breaks no tie.
  mutating func offer(_ run: SearchTally.Run, profile: UInt64, site: Int = 0) {
    offered += 1
    if let known = positions[profile] {
      let other = best[known]
      if (run.steps, run.way, site) < (other.run.steps, other.run.way, other.site) { best[known] = (run, site) }
    } else if run.way < searched[profile] ?? .max {
      positions[profile] = best.count
      best.append((run, site))
    }
  }

  var shortest: [SearchTally.Run] { best.map { $0.run } }
}

extension Execution {
  /// Runs under different tolerances or `rides_out` limits have different verdicts, however alike their work is.
  func raceProfile(thinsCounters: Bool) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(judge.raceProfile(thinsCounters: thinsCounters))
    let facts = plannedFacts
    facts.feedDemands(into: &fingerprinter)
    // The orders of a run without faults are tolerated under `race`, and those of a run with one are not.
    if deployment.graph.expectations.toleratesByFault { fingerprinter.feed(facts.isFaultless) }
    return fingerprinter.value
  }
}
