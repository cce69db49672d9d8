import ClusterModel
package import GraphNodes
package import LabEngine
package import MachineContract
package import Primitives
import ProgressGraph
package import Results
import Simulation

/// A finished run, with all that its nodes and channels did. Much cheaper than a trace.
package struct ObservedRun: Sendable {
  package struct Entry: Sendable {
    package let step: Int
    package let time: SimInstant
    package let observation: WorkObservation
    /// If its action made a choice, the number by which `ForcedChoices` names that.
    package let ordinal: Int?
  }

  package let plan: RunPlan
  @Boxed package private(set) var execution: Execution
  package private(set) var entries: [Entry] = []
  package var steps: Int { execution.simulator.steps }
  package var end: SimInstant { execution.simulator.now }

  /// A run without `entries`, which is several times as fast.
  package init(
    unobserved plan: RunPlan, in deployment: Deployment, blank: Execution.Blank? = nil, seed: UInt64, mostSteps: Int,
    pace: () -> Pace
  ) {
    self.plan = plan
    execution = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed, blank: blank)
    execution.recoveryMode = .never
    execution.finish(atStep: mostSteps, pace: pace)
  }

  package init(
    _ plan: RunPlan, in deployment: Deployment, blank: Execution.Blank? = nil, seed: UInt64, mostSteps: Int,
    pace: () -> Pace
  ) {
    var branches = BranchVariations?.none
    self.init(
      plan, in: deployment, blank: blank, seed: seed, mostSteps: mostSteps, branches: &branches, pace: pace)
  }

  private init(
    _ plan: RunPlan, in deployment: Deployment, blank: Execution.Blank?, seed: UInt64, mostSteps: Int,
    branches: inout BranchVariations?,
    pace: () -> Pace
  ) {
    self.plan = plan
    execution = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed, blank: blank)
    execution.recoveryMode = .never
    var ordinals = ChoiceOrdinals()
    while steps < mostSteps, execution.advance(pace: pace) != nil {
      branches?.observe(execution.simulator.events)
      let ordinal = ordinals.decisions(in: execution.simulator.events).first?.ordinal
      for case .observed(_, .work(let observation)) in execution.simulator.events {
        entries.append(Entry(step: steps, time: end, observation: observation, ordinal: ordinal))
      }
    }
  }

  /// Runs of one trigger without faults, which together start at every entry point and take every branch.
  ///
  /// - Returns: nil if one never settles, they need more than `mostSteps` in all, or `pace` stops them.
  package static func healthy(in deployment: Deployment, seed: UInt64, mostSteps: Int, pace: () -> Pace) -> [Self]? {
    let graph = deployment.graph
    let single = graph.racedFields.isEmpty ? .single : graph.usualLoad(sharing: [])
    let blank = Execution.Blank(deployment, for: single)
    var runs: [ObservedRun] = []
    var left = mostSteps
    for starts in StartGroups(graph).all where starts.count < 2 {
      var branches: BranchVariations? = BranchVariations()
      while let path = branches?.next() {
        let load = single.starting(at: starts) ?? single
        let plan = RunPlan(name: "calm", load: load, faults: [], choices: path.choices, outcome: nil)
        let run = ObservedRun(
          plan, in: deployment, blank: blank, seed: seed, mostSteps: left, branches: &branches, pace: pace)
        guard let rest = run.execution.rest, rest != .limit else { return nil }
        left -= run.steps
        runs.append(run)
      }
    }
    return runs
  }
}
