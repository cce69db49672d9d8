import ClusterModel
import GraphNodes
package import Primitives
import ProgressGraph
import Simulation

extension Execution {
  /// Decides each branch and each response of a person that is not forced. `Simulator.forced` records the decisions.
  ///
  /// - Parameter policy: gets the step, its possible options and the ordinal of the choice. Nil leaves it to the seed.
  package mutating func decideBranches(by policy: @escaping @Sendable (StepID, [Int], Int) -> Int?) {
    simulator.policy = { machine, choice, ordinal in
      guard case .node(let token) = choice.token, let step = machine.node?.decision(leftOpenAs: token) else {
        return nil
      }
      return policy(step, choice.options, ordinal)
    }
  }
}

extension ForcedChoices {
  /// A step that an edit has removed is left out, as is a time that is no longer within the limit of its wait.
  func responseTimes(in graph: Graph) -> [StepID: SimDuration] {
    guard !responseTimes.isEmpty else { return [:] }
    let texts = FaultText(graph: graph)
    var times: [StepID: SimDuration] = [:]
    for step in graph.stepIDs where graph[step].verb.waitsForOutside {
      let path = texts.path(of: step)
      let limit = graph.timeLimit(ofWait: step) ?? .forever
      times[step] = responseTimes.first { $0.step == path && $0.length < limit }?.length
    }
    return times
  }
}
