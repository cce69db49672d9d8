import GraphNodes
import Primitives
import ProgressGraph
package import Properties
package import Results
import Simulation

/// Runs a large load in bounded memory, for callers that need only `judgement`, `stateHash` and `progress`.
extension Execution {
  package var cohorts: CohortJudge? { judging.cohorts }

  package var mayHaveDurableFailure: Bool { cohorts != nil || judge.hasDurableFailure }

  package mutating func forgetFinishedWork() {
    precondition(simulator.steps == 0, "the cohorts have to see the whole run")
    // Patience depends on all work so far.
    guard patience.steps == nil,
      let cohorts = CohortJudge(graph: deployment.graph, same: load.same, facts: plannedFacts)
    else { return }
    judging = .cohorts(Boxed(wrappedValue: cohorts))
  }

  /// True if only the same run without forgetting can be judged.
  package var hasForgottenTooMuch: Bool { cohorts.map { $0.isMistaken || isEndless } ?? false }

  /// Does a whole run with `forgetFinishedWork`, and again without if that was too much.
  package mutating func finishForgetting(pace: () -> Pace = { .goOn }) {
    let start = self
    forgetFinishedWork()
    while ending == nil, !hasForgottenTooMuch {
      finish(atStep: simulator.steps + 16 * Self.stepsPerQuestion, pace: pace)
    }
    guard hasForgottenTooMuch else { return }
    self = start
    finish(pace: pace)
  }
}
