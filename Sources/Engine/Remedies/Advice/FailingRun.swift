import Checking
import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
import Properties
package import Results
package import Tracing

/// The inputs of a run, by name, so that it can be repeated on an edited design.
package struct FailingRun {
  let load: NamedLoad
  let faults: [NamedFault]
  let choices: ForcedChoices
  let options: RunOptions
  let interventions: [SavedIntervention]
  /// The further faults under which its anomalies must be gone too.
  package var scope = Scope.thisRun

  package enum Scope {
    case thisRun
    /// Every single fault or, in a large design, its own at every length. A longer timeout fails here.
    case everyFault
  }

  package init(
    load: NamedLoad, faults: [NamedFault], choices: ForcedChoices = .none, options: RunOptions,
    interventions: [SavedIntervention] = []
  ) {
    (self.load, self.faults, self.choices) = (load, faults, choices)
    (self.options, self.interventions) = (options, interventions)
  }

  init(_ run: RunSpecification, in graph: Graph, _ options: RunOptions) {
    self.init(
      load: NamedLoad(run.load(in: graph), in: graph), faults: run.faults, choices: run.choices(in: graph),
      options: RunOptions(seed: run.seed ?? options.seed, logs: options.logs))
  }

  /// The plan that repeats this run on an edited design; nil if one of its faults has no target in that design.
  ///
  /// - Parameter draft: for a run of the unedited design, whose faults follow the steps that the edits have moved.
  func plan(on deployment: Deployment, following draft: Draft? = nil) -> RunPlan? {
    let faults = draft?.following(faults) ?? faults
    guard let read = faults.bound(in: deployment.graph) else { return nil }
    return RunPlan(name: "advice", load: load.load(in: deployment.graph), faults: read, choices: choices, outcome: nil)
  }

  /// Of this run on another design; nil if it is stopped or does not end, or its faults do not fit or never strike.
  func judgement(on deployment: Deployment, pace: () -> Pace) -> Judgement? {
    guard let plan = plan(on: deployment), let run = Replay(plan, on: deployment, seed: options.seed, pace: pace)
    else { return nil }
    return run.isComplete && run.unstruck.isEmpty ? run.judgement : nil
  }
}

extension RunSpecification {
  typealias Key = [[String]?]

  /// Equal for two runs with the same faults, load, choices and seed.
  var key: Key {
    let draws = [choices.text, load ?? ""] + choices.responseTimes.map(\.text)
    return [faults.texts, same, starts, draws, seed.map { ["\($0)"] }, scenario.map { [$0] }, isPair.map { ["\($0)"] }]
  }
}
