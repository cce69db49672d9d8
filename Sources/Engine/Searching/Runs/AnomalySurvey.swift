package import GraphNodes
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
  /// For each repeated step, the mildest run with a crash of each node, with a duplicate, and with any other fault.
  package let repeats: [Sighting<Anomaly>]

  /// The search of a check, with its loads and races.
  package init(of deployment: Deployment, seed: UInt64, mostSteps: Int, pace: @escaping @Sendable () -> Pace) {
    var options = Self.options(seed: seed, mostSteps: mostSteps)
    // One search of races is a single job, which `mostSteps` does not interrupt.
    options.stateLimit = mostSteps / Self.stepsPerState
    let result = WholeSearch(deployment, options, crew: OneByOne()).run { _ in pace() }
    self.init(result.tally, isCut: result.rounds.stop != nil || result.isEndless)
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
    self.init(search.tally, isCut: search.rounds.stop != nil)
  }

  private init(_ tally: SearchTally, isCut: Bool) {
    repeats = tally.repeats.entries.map(\.value)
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
    options.notesHarms = true
    return options
  }
}
