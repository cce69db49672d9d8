import GraphNodes
import Primitives
import ProgressGraph
import Results

@testable import Searching

extension FaultSearch {
  /// - Parameter load: nil for the usual one.
  init(_ deployment: Deployment, load: Load? = nil, _ options: SearchOptions, crew: any Crew = OneByOne()) {
    let setup = RunSetup(
      deployment, load: load ?? deployment.graph.usualLoad, seed: options.seed, thinsRepeats: options.thinsRepeats)
    self.init([setup], options, crew: crew)
  }

  var runs: Int { tally.runs }
  var isComplete: Bool { tally.isComplete && tally.omissions.areCovered }
  var findings: [SearchTally.Finding] { tally.findings }
  var setup: RunSetup { setups[0] }
  var retriedCall: (step: StepID, attempts: Int)? { loads[0].retriedCall }
  /// The run without faults or forced choices.
  var firstPath: ExecutionPath { ExecutionPath(.init(), number: 0, setup) { .goOn } }
  var offers: [FaultSite.Offer] { firstPath.sites.withoutRepetitions().map(\.offer).grouped(by: \.fault).map { $0[0] } }
}
