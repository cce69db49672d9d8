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
  private var best: [(profile: UInt64, run: SearchTally.Run)] = []
  private var positions: [UInt64: Int] = [:]
  /// The profiles of runs without faults, whose orders have been searched more deeply.
  private var searched: Set<UInt64> = []

  mutating func markSearched(_ profile: UInt64) { searched.insert(profile) }

  mutating func offer(_ run: SearchTally.Run, profile: UInt64) {
    offered += 1
    if let known = positions[profile] {
      if run.steps < best[known].run.steps { best[known].run = run }
    } else if !searched.contains(profile) {
      positions[profile] = best.count
      best.append((profile, run))
    }
  }

  var shortest: [SearchTally.Run] { best.map { $0.run } }
}

extension Execution {
  /// Runs under different tolerances or `rides_out` limits have different verdicts, however alike their work is.
  var raceProfile: UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(judge.raceProfile)
    let facts = plannedFacts
    facts.feedDemands(into: &fingerprinter)
    // The orders of a run without faults are tolerated under `race`, and those of a run with one are not.
    if deployment.graph.expectations.toleratesByFault { fingerprinter.feed(facts.isFaultless) }
    return fingerprinter.value
  }
}
