import GraphFile
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Simulation
import Tracing

/// Finds the scenarios whose verdict rests on a branch that the seed draws, or that miss a branch which they name.
struct ScenarioDraws {
  private struct Decision {
    let step: StepID
    let option: Int
    let ordinal: Int
  }

  let deployment: Deployment
  let plan: RunPlan
  let loaded: LoadedGraph
  let logs: LogChoice

  static let code = "HW913"
  /// A `choose` in a loop has no last combination.
  private static let mostRuns = 48
  /// Fixed, so that the warning does not itself depend on `--seed`.
  private static let seed: UInt64 = 1

  private var graph: Graph { deployment.graph }

  func warning(at span: SourceSpan, pace: () -> Pace) -> Diagnostic? {
    guard let (message, hint) = untakenBranch(pace: pace) ?? decisiveDraw(pace: pace) else { return nil }
    return Diagnostic(
      code: Self.code, severity: .warning, message: "scenario `\(plan.name)` \(message)", hint: hint, span: span)
  }

  private func untakenBranch(pace: () -> Pace) -> (message: String, hint: String)? {
    guard !plan.choices.branches.isEmpty, let taken = decisions(of: plan, pace: pace)?.map(name),
      let missed = plan.choices.branches.first(where: { !taken.contains($0) })
    else { return nil }
    return ("never takes the branch `\(missed)` that it names", "name the branches that lead to it too, or remove it")
  }

  /// Tries the combinations breadth first. The draws of a measured load are a distribution that the file asks for.
  private func decisiveDraw(pace: () -> Pace) -> (message: String, hint: String)? {
    guard !plan.load.isMeasured else { return nil }
    var plans = [plan]
    var examples: [Bool: [String]] = [:]
    for index in 0..<Self.mostRuns where index < plans.count && examples.count < 2 {
      guard let taken = decisions(of: plans[index], pace: pace) else { return nil }
      plans += variations(of: plans[index], taking: taken)
      guard plans.count > 1 else { return nil }
      let run = Lab.execute(
        deployment, plans[index], RunOptions(seed: Self.seed, logs: logs), recording: false, pace: pace)
      guard !run.isStopped else { return nil }
      examples.merge([run.report(in: loaded).passed: taken.map(name)]) { first, _ in first }
    }
    guard let passing = examples[true], let failing = examples[false] else { return nil }
    return (
      "leaves its branches to the seed, and fails with `\(failing.joined(separator: ", "))`",
      "name the branches that it is about, as in `choose: [\(passing.joined(separator: ", "))]`"
    )
  }

  /// The plans that differ from a run at one drawn decision after its last forced one. A seed gives a person's answer
  /// in time, so silence is not among them.
  private func variations(of plan: RunPlan, taking taken: [Decision]) -> [RunPlan] {
    let lastForced = plan.choices.entries.last?.ordinal ?? 0
    return taken.filter { $0.ordinal > lastForced }.flatMap { decision -> [RunPlan] in
      let names = graph.choosableNames(at: decision.step)
      guard !names.contains(where: plan.choices.branches.contains) else { return [] }
      let responses = graph.responses(at: decision.step)
      let answers = responses.count { if case .answer = $0 { true } else { false } }
      return (0..<(responses.isEmpty ? names.count : answers)).filter { $0 != decision.option }.map { option in
        var other = plan
        other.choices[decision.ordinal] = option
        return other
      }
    }
  }

  /// Nil if the run was stopped.
  private func decisions(of plan: RunPlan, pace: () -> Pace) -> [Decision]? {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: Self.seed)
    var ordinals = ChoiceOrdinals()
    var all: [Decision] = []
    while run.advance(pace: pace) != nil {
      for decision in ordinals.decisions(in: run.simulator.events) {
        guard let step = decision.branch?.step, decision.taken < graph.optionNames(at: step).count else { continue }
        all.append(Decision(step: step, option: decision.taken, ordinal: decision.ordinal))
      }
    }
    return run.isStopped ? nil : all
  }

  private func name(of decision: Decision) -> String { graph.choosableNames(at: decision.step)[decision.option] }
}
