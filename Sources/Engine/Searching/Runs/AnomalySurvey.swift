package import GraphNodes
package import LabEngine
import Primitives
package import ProgressGraph
package import Properties
package import Results

/// What a bounded search of single faults shows, whether or not an expectation forbids it.
package struct AnomalySurvey {
  /// In the order in which codes are printed.
  package let codes: [AnomalyCode]
  /// False if a bound or `pace` ended the search, or no run without faults ends.
  package let isComplete: Bool
  /// The mildest run for each repeated effect.
  package let repeats: [(anomaly: Anomaly, plan: RunPlan)]

  /// The search of a check, with its loads and races.
  package init(of deployment: Deployment, seed: UInt64, mostSteps: Int, pace: @escaping @Sendable () -> Pace) {
    var options = Self.options(seed: seed, mostSteps: mostSteps)
    // One search of races is a single job, which `mostSteps` does not interrupt.
    options.stateLimit = mostSteps / Self.stepsPerState
    let result = WholeSearch(deployment, options, crew: OneByOne()).run { _ in pace() }
    self.init(result.tally, isCut: result.rounds.stop != nil || result.isEndless) {
      deployment.graph.usualLoad(sharing: $0, starts: $1)
    }
  }

  /// The faults of one load, without races.
  package init(
    of deployment: Deployment, under load: Load, seed: UInt64, mostSteps: Int, pace: @escaping @Sendable () -> Pace
  ) {
    var options = Self.options(seed: seed, mostSteps: mostSteps)
    options.onlyLoad = load
    var search = FaultSearch(
      [RunSetup(deployment, load: load, seed: seed, thinsRepeats: true)], options, crew: OneByOne())
    search.run { _ in pace() }
    self.init(search.tally, isCut: search.rounds.stop != nil) { _, _ in load }
  }

  private init(_ tally: SearchTally, isCut: Bool, load: (_ same: [NameID]?, _ starts: [Int]) -> Load) {
    func plan(_ faults: [Fault], _ choices: ForcedChoices, _ load: Load) -> RunPlan {
      RunPlan(name: "repeat", load: load, faults: faults, choices: choices, outcome: nil)
    }
    var runs: [(anomaly: Anomaly, plan: RunPlan)] = []
    for found in tally.findings {
      guard let anomaly = found.anomaly else { continue }
      runs.append((anomaly, plan(found.faults, found.choices, load(found.same, found.starts))))
    }
    for seen in tally.incidents.entries.map(\.value) {
      guard case .anomaly(let anomaly) = seen.value else { continue }
      runs.append((anomaly, plan(seen.faults, seen.choices, load(seen.same, seen.starts))))
    }
    repeats = runs.filter { $0.anomaly.code == .dup }
    codes = AnomalyCode.allCases.filter { code in
      tally.observed[code] != nil || tally.found.contains { $0.code == code }
    }
    isComplete = tally.isComplete && !isCut
  }

  /// A short run, so that the bound on steps usually comes first.
  private static let stepsPerState = 100

  private static func options(seed: UInt64, mostSteps: Int) -> SearchOptions {
    var options = SearchOptions(seed: seed)
    options.mostSteps = mostSteps
    options.thinsRepeats = true
    return options
  }
}
