package import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
package import Results
import Simulation

extension RunRecipe {
  /// As `AnomalyOrigin.necessaryFaults`. Each fault is tested by a run without it.
  package func necessaryFaults(for failure: FailureID, in deployment: Deployment, seed: UInt64, pace: () -> Pace)
    -> [AnomalyOrigin.Strike]?
  {
    var countsExcused = false
    func shows(_ recipe: RunRecipe) -> Bool {
      let run = recipe.perform(in: deployment, seed: seed, pace: pace).run
      guard !run.isStopped else { return false }
      let judgement = run.judgement
      let causes = judgement.anomalies.filter { countsExcused || !$0.isExcused }.map(ViolationCause.anomaly)
      return (causes + judgement.violations.map { $0.cause }).contains {
        FailureID($0, in: deployment.graph) == failure
      }
    }
    let planned = plan.faults.indices.filter { !plan.faults[$0].kind.isHold }
    let faults = planned + partsThatAddFaults
    // The lab also explains an anomaly that is excused. No run would show that one, and every fault would be blamed.
    if faults.count > 1, !shows(self) { countsExcused = true }
    // Each stays out for the next test, since several can each be enough. The latest go first.
    var least = self
    var necessary: [Int] = []
    for part in faults.reversed() {
      if shows(least.without(part)) { least = least.without(part) } else { necessary.insert(part, at: 0) }
    }
    guard necessary.count < faults.count else { return nil }
    return necessary.isEmpty ? [] : strikes(of: necessary, in: deployment, seed: seed, pace: pace)
  }

  private var partsThatAddFaults: [Int] {
    deeds.indices.filter { deeds[$0].intervention.addsFault }.map { plan.faults.count + $0 }
  }

  /// The steps at which these parts are injected.
  private func strikes(of wanted: [Int], in deployment: Deployment, seed: UInt64, pace: () -> Pace) -> [AnomalyOrigin
    .Strike]
  {
    let parts = Array(plan.faults.indices) + partsThatAddFaults
    var steps: [Int: Int] = [:]
    for (position, deed) in deeds.enumerated() {
      if case .message = deed.intervention { steps[plan.faults.count + position] = deed.step + 1 }
    }
    let (run, _) = perform(
      in: deployment, seed: seed, pace: pace,
      observe: { _, _, run in
        for (position, part) in zip(run.faults.indices, parts) where steps[part] == nil {
          guard let number = run.witness.number(at: position), run.simulator.injector.hasInjected(number) else {
            continue
          }
          steps[part] = run.simulator.steps
        }
      })
    return zip(run.faults, parts).compactMap { fault, part in
      guard wanted.contains(part), let step = steps[part] else { return nil }
      return AnomalyOrigin.Strike(of: FaultText(graph: deployment.graph).named(fault), at: step)
    }
  }
}
