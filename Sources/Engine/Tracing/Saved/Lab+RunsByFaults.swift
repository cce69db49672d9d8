import GraphNodes
package import LabEngine
import ProgressGraph
package import Results
import Simulation

/// Saved runs without their actions. A message that is retried until its retention ends takes megabytes of them.
extension Lab {
  /// Nil if `pace` stopped the run.
  package static func recordFaults(
    _ loaded: LoadedGraph, _ recipe: RunRecipe, _ options: RunOptions, pace: () -> Pace
  ) -> RunFile? {
    guard let graph = loaded.graph else { return nil }
    let (deployment, plan) = (Deployment(graph, logs: options.logs.deployed), recipe.plan)
    let run = recipe.perform(in: deployment, seed: options.seed, limit: Execution.stepLimit, pace: pace).run
    guard !run.isStopped else { return nil }
    var file = RunFile(
      file: loaded.file, graphText: loaded.storedText, seed: options.seed, logs: options.logs, scenario: plan.name,
      faults: recipe.faultTexts(in: run), choices: plan.choices, load: NamedLoad(plan.load, in: graph),
      actions: ActionList(), expected: RunFile.Expected(run.judgement, isComplete: run.isComplete),
      hashes: RunFile.Hashes(every: 1, values: [], final: run.stateHash))
    file.omittedActions = run.simulator.steps
    return file
  }

  /// Makes such a run anew, and compares its end.
  static func replayFaults(of file: RunFile, on loaded: LoadedGraph, into report: inout GraphReport, pace: () -> Pace) {
    let engine = file.engine == RunFile.engineVersion ? nil : file.engine
    guard var scenario = rerun(file, on: loaded, pace: pace)?.scenario else {
      report.scenarios = [ScenarioReport(name: file.scenario)]
      report.scenarios[0].isComplete = false
      report.replay = ReplayReport(steps: 0, hashes: 0, divergedAt: nil, difference: nil, engine: engine)
      return
    }
    let isSame = scenario.steps == file.omittedActions && scenario.stateHash == file.hashes.final
    let difference = !isSame ? "it ends in another state" : scenario.passed ? nil : "the outcome differs"
    // As in a replay of actions, the end of a run that was cut when it was saved counts as its end.
    scenario.isComplete = scenario.isComplete || isSame
    scenario.passed = difference == nil
    report.scenarios = [scenario]
    report.replay = ReplayReport(
      steps: scenario.steps, hashes: 1, divergedAt: isSame ? nil : scenario.steps, difference: difference,
      engine: engine)
  }
}
