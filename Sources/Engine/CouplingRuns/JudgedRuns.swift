import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Simulation

/// Makes the runs of an `OutageStudy`, judges them as `run` would, and keeps what they violate.
///
/// Its copies share their runs, so none is made twice. Each copy has its own tally.
struct JudgedRuns: Sendable {
  struct Run: Sendable {
    let plan: RunPlan
    let requests: [RequestOutcome]
    /// One of `requests` stands for all that ended alike.
    let requestCount: Int

    var owesWork: Bool { requests.contains(where: \.isOwed) }
  }

  struct Result: Sendable {
    /// What it costs: the steps until the first rest.
    var steps: Int
    /// Nil if the run or its recovery was cut.
    var run: Run?
    /// Also of the runs that were repeated, since they took other branches.
    fileprivate var violations: [(judgement: Judgement, plan: RunPlan, steps: Int)] = []
  }

  private struct Outage: Hashable {
    let fault: Fault
    let load: Load
    var choices = ForcedChoices.none
  }

  static let mostStepsUnderLoad = 1_000_000

  let deployment: Deployment
  let seed: UInt64
  let pace: @Sendable () -> Pace
  @Boxed private(set) var tally: SearchTally
  private let hasJitteredLimit: Bool
  private let onBaselines = SharedCache<Outage, Result>()
  private let underLoads = SharedCache<Outage, Result>()
  private let calmLoads = SharedCache<Load, (steps: Int, isSustained: Bool?)>()

  init(_ deployment: Deployment, seed: UInt64, pace: @escaping @Sendable () -> Pace) {
    self.deployment = deployment
    self.seed = seed
    self.pace = pace
    tally = SearchTally(deployment.graph)
    hasJitteredLimit = deployment.graph.hasJitteredLimit
  }

  /// Runs an outage with the one request of a baseline.
  mutating func run(_ fault: Fault, on baseline: Experiments.Baseline, in experiments: Experiments) -> Result {
    let outage = Outage(fault: fault, load: baseline.run.plan.load, choices: baseline.run.plan.choices)
    let result = onBaselines.value(for: outage) {
      var (fresh, discarded) = (experiments, [Result]())
      let observed = fresh.run(unlucky(fault), on: baseline, named: "faults", isObserved: false) {
        discarded.append(judged($0))
      }
      let last = observed.map(judged)
      return Result(
        steps: experiments.stepsLeft - fresh.stepsLeft, run: last?.run,
        violations: discarded.flatMap(\.violations) + (last?.violations ?? []))
    }
    return take(result)
  }

  mutating func run(_ fault: Fault, under load: Load) -> Result {
    take(underLoads.value(for: Outage(fault: fault, load: load)) { judged(execute([unlucky(fault)], under: load)) })
  }

  mutating func judge(_ run: ObservedRun) -> Result { take(judged(run)) }

  /// Whether a load without faults is done and breaks nothing; nil if its run was cut. The tally does not get it.
  func calmRun(under load: Load) -> (steps: Int, isSustained: Bool?) {
    calmLoads.value(for: load) {
      let calm = execute([], under: load)
      guard calm.execution.isComplete else { return (calm.steps, nil) }
      let judgement = calm.execution.judgement
      let breaksExpectation = judgement.expectations.contains { !$0.violatedBy.isEmpty }
      return (calm.steps, !breaksExpectation && !judgement.requests.contains(where: \.outcome.isOwed))
    }
  }

  /// The fault with unlucky backoffs, if those can matter.
  private func unlucky(_ fault: Fault) -> Fault { fault.shorteningBackoffs(hasJitteredLimit, in: deployment.graph) }

  /// Runs a load until its first rest.
  private func execute(_ faults: [Fault], under load: Load) -> ObservedRun {
    ObservedRun(
      unobserved: RunPlan(name: "load", load: load, faults: faults, outcome: nil), in: deployment, seed: seed,
      mostSteps: Self.mostStepsUnderLoad,
      pace: pace)
  }

  private func judged(_ run: ObservedRun) -> Result {
    var result = Result(steps: run.steps)
    guard run.execution.isComplete else { return result }
    var execution = run.execution
    execution.recoveryMode = .ifItFails
    execution.finish(pace: pace)
    guard execution.isComplete else { return result }
    var plan = run.plan
    // The command of the run is shorter without a setting that changed nothing.
    if !execution.simulator.hasShortenedBackoff {
      plan.faults = plan.faults.map { $0.shorteningBackoffs(false, in: deployment.graph) }
    }
    let judgement = execution.judgement
    if judgement.hasViolation { result.violations = [(judgement, plan, execution.simulator.steps)] }
    let count = judgement.requests.reduce(0) { $0 + $1.count }
    result.run = Run(plan: plan, requests: judgement.requests.map(\.outcome), requestCount: count)
    return result
  }

  private mutating func take(_ result: Result) -> Result {
    for (judgement, plan, steps) in result.violations {
      tally.take(judgement, of: plan, steps: steps, in: deployment.graph, seed: seed)
    }
    return result
  }
}

extension Fault {
  fileprivate func shorteningBackoffs(_ shortens: Bool, in graph: Graph) -> Fault {
    var fault = self
    fault.shortensBackoffs = shortens
    fault.text = FaultText(graph: graph).text(of: fault)
    return fault
  }
}
