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
  var selector: FaultSelector { loads[0].faults.selector }
  var setup: RunSetup { loads[0].setup }
  var retriedCall: (step: StepID, attempts: Int)? { loads[0].retriedCall }
  var longestPath: SimDuration? { loads[0].longestPath }
}
