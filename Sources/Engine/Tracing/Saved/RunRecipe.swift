package import ClusterModel
package import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
import Properties
package import Results
import Simulation

/// All that makes the run of a branch: the plan that it began with, and what a person did at which step.
package struct RunRecipe: Sendable {
  package struct Deed: Sendable {
    package var step: Int
    /// When that was. Where something before it is left out, the step would be another one.
    var instant: SimInstant
    package var intervention: Intervention

    package init(step: Int, instant: SimInstant, intervention: Intervention) {
      (self.step, self.instant, self.intervention) = (step, instant, intervention)
    }
  }
  package var plan: RunPlan
  /// In the order of their steps.
  package var deeds: [Deed] = []
  /// The parts that are not done. Each keeps its place, for what takes back a fault names the fault by its place;
  /// what comes behind it is done by the instant.
  private var omitted: [Int] = []

  package init(plan: RunPlan, deeds: [Deed] = []) {
    (self.plan, self.deeds) = (plan, deeds)
  }

  /// The faults of the plan, and behind them the deeds: what can be left out.
  package var parts: Int { plan.faults.count + deeds.count }

  /// What a person did has no text of its own in a file, but leaves faults behind that have one.
  func faultTexts(in run: Execution) -> [String] {
    deeds.isEmpty ? plan.faults.map(\.text) : run.judgedFaults.map(FaultText(graph: run.deployment.graph).text)
  }

  /// The same but for one part.
  package func without(_ part: Int) -> RunRecipe {
    var less = self
    less.omitted.append(part)
    return less
  }

  /// Adds what a person did to a saved run of the plan, each at the step that matches its anchor in this version. What
  /// is no longer possible is kept as skipped.
  mutating func redo(
    _ interventions: [SavedIntervention], _ options: RunOptions, in deployment: Deployment, pace: () -> Pace
  ) {
    var branch = LabBranch(plan, name: plan.name, options, in: deployment, pace: pace)
    for saved in interventions where pace() == .goOn {
      let point = LabPoint(branch: 0, step: branch.step(for: saved))
      let intervention = (try? branch.intervention(like: saved, at: point.step)) ?? .skipped(saved.code)
      guard let fork = branch.fork(point, intervention, name: plan.name, in: deployment, progress: { _ in pace() })
      else { continue }
      deeds.append(
        Deed(step: point.step, instant: branch.chronology.instant(of: point.step), intervention: intervention))
      branch = fork
    }
  }

  /// Executes it to its end, or to where a session would cut it.
  ///
  /// - Parameters:
  ///   - pace: asked every few hundred actions.
  ///   - limit: how many actions are done at most.
  ///   - isForgetting: as `Execution.forgetFinishedWork`. The run ends where it has forgotten too much.
  ///   - observe: told of every action, with the cluster before it and the run behind it.
  /// - Returns: the run, and the recipe as it was carried out: without what had no meaning any more.
  package func perform(
    in deployment: Deployment, seed: UInt64, limit: Int? = nil, isForgetting: Bool = false,
    pace: () -> Pace = { .goOn }, observe: ((Action<LabMachine>, Cluster<LabMachine>, Execution) -> Void)? = nil
  ) -> (run: Execution, recipe: RunRecipe) {
    let planned = plan.faults.indices.filter { !omitted.contains($0) }
    var done = RunRecipe(plan: plan)
    done.plan.faults = planned.map { plan.faults[$0] }
    // Where in this run each fault is that the recipe knows by its place; nil for one that is not in it.
    var places = plan.faults.indices.map { planned.firstIndex(of: $0) }
    var run = Execution(deployment, load: plan.load, faults: done.plan.faults, choices: plan.choices, seed: seed)
    if isForgetting { run.forgetFinishedWork() }
    let limit = limit ?? LabBranch.stepLimit(with: plan.load)
    func advance() -> Bool {
      guard run.simulator.steps < limit, !run.hasForgottenTooMuch
      else { return false }
      guard let observe else { return run.advance(pace: pace) != nil }
      let before = run.simulator.cluster
      guard let action = run.advance(pace: pace) else { return false }
      observe(action, before, run)
      return true
    }
    for (position, deed) in deeds.enumerated() {
      let part = plan.faults.count + position
      let isMoved = omitted.contains { part > $0 }
      while isMoved ? run.simulator.now < deed.instant : run.simulator.steps < deed.step, advance() {}
      let place = run.faults.count
      let intervention = omitted.contains(part) ? nil : deed.intervention.aimed(at: places)
      let isDone = intervention.map { run.carryOut($0) } ?? false
      if deed.intervention.addsFault { places.append(isDone ? place : nil) }
      guard isDone, let intervention else { continue }
      done.deeds.append(Deed(step: run.simulator.steps, instant: run.simulator.now, intervention: intervention))
    }
    if observe == nil, !isForgetting, run.standaloneLog == nil { run.finish(atStep: limit, pace: pace) }
    while advance() {}
    return (run, done)
  }
}

extension Intervention {
  /// True for what appends one to the faults of the run.
  package var addsFault: Bool {
    switch self {
    case .fault, .message: true
    case .heal, .withdraw, .healAll, .quiet, .input, .next, .skipped: false
    }
  }

  /// The same in a run whose faults have other places; nil where the fault that it takes back is not there.
  fileprivate func aimed(at places: [Int?]) -> Intervention? {
    guard case .withdraw(let place, let text) = self else { return self }
    return places.indices.contains(place) ? places[place].map { .withdraw($0, text: text) } : nil
  }
}

extension RunRecipe {
  /// Leaves out one part after the other until each that is left is needed for the failure.
  ///
  /// Starts over after each success: what was needed before may not be any more.
  /// - Returns: nil where the run does not show the failure, or somebody stopped it.
  package func shrunk(
    to failure: FailureID, in deployment: Deployment, seed: UInt64, limit: Int? = nil,
    pace: () -> Pace
  ) -> RunRecipe? {
    func shown(by recipe: RunRecipe) -> RunRecipe? {
      let (run, done) = recipe.perform(in: deployment, seed: seed, limit: limit, pace: pace)
      return !run.isStopped && failure.isShown(by: run.judgement, in: deployment.graph) ? done : nil
    }
    guard var recipe = shown(by: self) else { return nil }
    var part = 0
    while part < recipe.parts {
      if let less = shown(by: recipe.without(part)), less.parts < recipe.parts {
        recipe = less
        part = 0
      } else {
        part += 1
      }
      if pace() == .stop { return nil }
    }
    return recipe
  }
}
