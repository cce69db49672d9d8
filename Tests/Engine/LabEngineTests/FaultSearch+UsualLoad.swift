import GraphNodes
import Primitives
import ProgressGraph

@testable import Searching

extension FaultSearch {
  /// A search of the design's usual load with the default options.
  init(_ deployment: Deployment) {
    let setup = RunSetup(deployment, load: deployment.graph.usualLoad, seed: 1, thinsRepeats: false)
    self.init([setup], SearchOptions(seed: 1), crew: OneByOne())
  }
}
