import GraphNodes
package import LabEngine
import MachineContract
package import Primitives
package import ProgressGraph
package import Results
import Searching

/// One run without faults of a design that was edited to ask about a connection. Its work may stay blocked forever.
package struct VariantRun {
  private let connection: Connection
  private let run: ObservedRun

  /// Nil if the run is cut, or does not come to the sending step.
  package init?(
    _ calm: RunSpecification, through connection: Connection, in graph: Graph, _ options: RunOptions, pace: () -> Pace
  ) {
    let plan = RunPlan(name: "calm", load: calm.load(in: graph), faults: [], choices: calm.choices, outcome: nil)
    let deployment = Deployment(graph, logs: options.logs.deployed)
    self.connection = connection
    run = ObservedRun(plan, in: deployment, seed: options.seed, mostSteps: Experiments.mostStepsOfRun, pace: pace)
    guard run.execution.isComplete, run.entries.contains(where: { $0.begins(connection.step) }) else { return nil }
  }

  package var request: RequestReport? { run.request }

  package var senderGetsError: Bool {
    run.entries.contains { if case .callFailed(_, connection.step, _, _) = $0.observation { true } else { false } }
  }

  /// The records of the connection's channel that are delivered to this node.
  package func records(deliveredTo node: NodeID) -> Set<UInt64> {
    Set(
      run.entries.compactMap {
        guard case .delivered(let record, _) = $0.observation else { return nil }
        return record.channel == connection.channel && record.consumer == node ? record.message : nil
      })
  }
}
