package import GraphNodes
public import LabEngine
import Properties
public import Results
import Simulation
public import Tracing

extension Lab {
  /// A failing run without what its failure does not need.
  public struct ShrunkRun: Sendable {
    /// Without any one of its actions it fails no more, unless there is a refusal.
    public var run: RunFile
    /// The run as `Lab.run` reports one. Its verdict is that of the whole run.
    public var report: GraphReport
    /// The actions of the whole run.
    public var before: Int
    /// Why only faults were left out, and no actions.
    public var refusal: String?
  }

  /// Leaves out of a run first the faults and then the actions that its first violation does not need.
  ///
  /// - Parameter isTold: whether the report has the trace of what remains.
  /// - Returns: nil where the run violates no expectation, and where `pace` stopped it.
  public static func shrink(
    _ loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions, isTold: Bool, pace: () -> Pace
  ) -> ShrunkRun? {
    guard let graph = loaded.graph else { return nil }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let whole = execute(deployment, plan, options, recording: false, pace: pace)
    guard let judgement = whole.judgement, let failure = FailureID(judgement, in: deployment.graph),
      let recipe = RunRecipe(plan: plan).shrunk(
        to: failure, in: deployment, seed: options.seed, limit: Execution.stepLimit, pace: pace),
      let file = record(loaded, recipe, options, limit: Execution.stepLimit, pace: pace),
      let run = shrunk(file, to: failure, in: deployment, pace: pace)
    else { return nil }
    var report = report(on: loaded)
    report.weakened = deployment.weakenedLogs
    report.checks.append(.scenarios)
    var scenario = whole.report(in: loaded)
    scenario.expected = nil
    scenario.faults = run.faults(in: deployment.graph)
    scenario.steps = run.actions.count
    scenario.stateHash = run.hashes.final
    let short = shrinker(of: run, to: failure, in: deployment).judgement(of: run)
    // That a run would never end, or what a day of waiting comes to, its actions alone do not tell.
    let isShown = short.map { failure.isShown(by: $0, in: deployment.graph) } ?? false
    if let less = isShown ? short : execute(deployment, recipe.plan, options, recording: false, pace: pace).judgement {
      scenario.outcome = less.outcome
      scenario.violated = less.expectations.filter { !$0.holds }.map { $0.expectation.name(in: deployment.graph) }
      scenario.anomalies = less.anomalies.map { $0.report(in: deployment.graph) }
      scenario.failed = less.failed
    }
    scenario.trace = isTold ? trace(of: Array(run.actions), in: deployment, load: plan.load) : []
    report.scenarios = [scenario]
    return ShrunkRun(
      run: run, report: report, before: whole.execution.simulator.steps, refusal: RunShrinker.refusal(of: file))
  }

  /// The same failure in the fewest actions; nil where `pace` stopped it.
  package static func shrunk(
    _ file: RunFile, to failure: FailureID, in deployment: Deployment, pace: () -> Pace
  ) -> RunFile? {
    let shrunk = shrinker(of: file, to: failure, in: deployment).shrink(file, pace: pace)
    return pace() == .goOn ? shrunk : nil
  }

  private static func shrinker(of file: RunFile, to failure: FailureID, in deployment: Deployment) -> RunShrinker {
    let faults = read(faults: file.faults, in: deployment.graph, as: "faults").faults
    let load = file.load.load(in: deployment.graph)
    return RunShrinker(deployment, load: load, faults: faults, code: failure.code, subject: failure.subject)
  }
}
