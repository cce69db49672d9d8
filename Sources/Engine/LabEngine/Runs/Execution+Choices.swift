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
    simulator.policy = { machine, choice, ordinal, _ in
      machine.decision(at: choice).flatMap { policy($0, choice.options, ordinal) }
    }
  }

  /// Goes on as if it had begun with these choices. They must differ from its own only in those still to come.
  package mutating func replaceChoices(with choices: ForcedChoices) {
    precondition(choices.branches.isEmpty && simulator.policy == nil, "a policy records its decisions as choices")
    simulator.forced = choices
  }

  /// Takes the branches that the choices name.
  mutating func follow(_ choices: ForcedChoices) {
    simulator.policy = { [graph = deployment.graph] machine, choice, _, decided in
      machine.decision(at: choice).flatMap { choices.option(among: graph.choosableNames(at: $0), after: decided) }
    }
  }
}

extension LabMachine {
  /// The `choose` or the wait for a person that has left the choice open; nil for a random failure.
  fileprivate func decision(at choice: OpenChoice<LabMachine>) -> StepID? {
    guard case .node(let token) = choice.token else { return nil }
    return node?.decision(leftOpenAs: token)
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
