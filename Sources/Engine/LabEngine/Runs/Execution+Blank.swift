import ClusterModel
package import GraphNodes
import LabWorld
import Primitives
package import ProgressGraph
import Properties

extension Execution {
  /// What all runs of a design under one load begin with. To copy it costs a fraction of building it.
  package struct Blank: Sendable {
    let deployment: Deployment
    let judge: WorkJudge
    @Boxed private(set) var cluster: Cluster<LabMachine>
    private let same: [NameID]
    private let isMeasured: Bool

    package init(_ deployment: Deployment, for load: Load) {
      self.deployment = deployment.sharing(load.same, isMeasured: load.isMeasured)
      judge = WorkJudge(graph: deployment.graph, same: load.same)
      _cluster = Boxed(wrappedValue: Cluster(self.deployment))
      (same, isMeasured) = (load.same, load.isMeasured)
    }

    package func fits(_ load: Load) -> Bool { load.same == same && load.isMeasured == isMeasured }
  }
}
