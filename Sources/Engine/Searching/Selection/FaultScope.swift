import GraphNodes
import Primitives
package import ProgressGraph

/// What the search of one section of a design tries.
package struct FaultScope: Sendable {
  /// The names of the nodes and channels that get faults. For lookup only.
  let targets: Set<String>
  /// The load of the whole design, with the section's ids.
  let load: Load
  /// The simulator actions of one way above which later ways use `FaultHistory`.
  let mostRepeated: Int
  /// True if the runs only have to demonstrate findings. Long outages then begin only at the start of a run.
  let isEvidenceOnly: Bool

  package init(targets: Set<String>, load: Load, mostRepeated: Int, isEvidenceOnly: Bool) {
    self.targets = targets
    self.load = load
    self.mostRepeated = mostRepeated
    self.isEvidenceOnly = isEvidenceOnly
  }

  /// A link belongs to its nodes other than the client, or else to its queues: the section of a topic is the largest.
  func contains(_ fault: Fault, in deployment: Deployment) -> Bool {
    let graph = deployment.graph
    let ends = fault.kind.ends(in: graph)
    let workers = ends.filter { $0.node.map { $0 != graph.workflow.start } ?? false }
    let queues = ends.filter { if case .channel(let channel) = $0 { graph[channel].kind == .queue } else { false } }
    return ([workers, queues].first { !$0.isEmpty } ?? ends).contains { end in
      switch end {
      case .node(let node), .journalReplica(let node, _): targets.contains(graph[node].name)
      case .channel(let channel), .logReplica(let channel, _):
        // The channel of the workflow engine is in no file, and so is no section's target.
        targets.contains(graph[channel].name) || channel == deployment.engine
      }
    }
  }
}
