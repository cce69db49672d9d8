import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation

/// The run of one plan of `BranchVariations`, which learns further plans from it.
struct BranchRun {
  @Boxed private(set) var execution: Execution
  private(set) var tally: SearchTally
  /// Nil if the run was stopped.
  private(set) var judged: SearchTally.Run?
  /// The call with the most attempts, of those that are retried after a timeout.
  private(set) var retriedCall: (step: StepID, attempts: Int)?
  private var timedOut: Set<StepID> = []
  private var taken: Set<TakenBranch> = []

  /// The bounds of `runCombinations`. A `choose` in a loop has no last combination.
  static let mostCombinations = 256
  static let mostCombinationSteps = 500_000

  init(
    _ plan: BranchVariations.Plan, number: Int, ranks: [FaultMenu.Rank] = [], _ setup: RunSetup,
    _ options: SearchOptions, _ branches: inout BranchVariations, pace: () -> Pace
  ) {
    _execution = Boxed(wrappedValue: setup.start(plan.holds, plan.choices))
    tally = SearchTally(setup.deployment.graph)
    var variesDecisions = true
    while execution.advance(pace: pace) != nil {
      let events = execution.simulator.events
      if plan.hasLateArrival, execution.simulator.hasJustReleasedWork { variesDecisions = false }
      if variesDecisions { branches.observe(events) }
      if plan.holds.isEmpty, execution.recoveryStep == nil { note(events) }
    }
    tally.isComplete = execution.isComplete
    guard !execution.isStopped else { return }
    var run = SearchTally.Run(
      execution, faults: plan.holds, ranks: ranks, seed: setup.seed, choices: plan.choices, way: number)
    run.branches = taken.sorted { ($0.step, $0.option) < ($1.step, $1.option) }
    tally.coverage.take(execution.judge, struckBy: plan.holds)
    tally.take(run)
    if options.notesHarms { tally.noteHarms(of: run, in: setup.deployment.graph) }
    judged = run
  }

  /// A run with the fault of `base`. It ranks behind the runs on the paths of its load.
  init(
    _ plan: BranchVariations.Plan, varying base: SearchTally.Run, _ setup: RunSetup, _ options: SearchOptions,
    _ branches: inout BranchVariations, pace: () -> Pace
  ) {
    let number = base.way + SearchTally.Place.pathsPerLoad / 2
    self.init(plan, number: number, ranks: base.ranks, setup, options, &branches, pace: pace)
  }

  private mutating func note(_ events: [Event<LabMachine>]) {
    for case .observed(_, .work(let observation)) in events {
      if case .chose(_, let step, let option, _) = observation { taken.insert(TakenBranch(step: step, option: option)) }
      if case .callFailed(_, let step, _, .timedOut) = observation { timedOut.insert(step) }
      if case .called(_, let step, _, let attempt) = observation, timedOut.contains(step),
        attempt > retriedCall?.attempts ?? 1
      {
        retriedCall = (step, attempt)
      }
    }
  }
}

extension BranchVariations {
  /// Runs the combinations of branches that no path took, and returns how many. A section of a design leaves them out.
  @discardableResult
  mutating func runCombinations(
    within steps: inout Int, _ options: SearchOptions, _ control: SearchControl, run: (Plan, inout Self) -> Void
  ) -> Int {
    var done = 0
    while done < BranchRun.mostCombinations, options.scope == nil, steps > 0, untried > 0 {
      guard control.isWithinBounds, let plan = nextCombination() else {
        control.leave(.bound, count: untried)
        return done
      }
      let before = control.tally.steps
      run(plan, &self)
      steps -= control.tally.steps - before
      if control.tally.isComplete { done += 1 }
    }
    control.tally.omissions.add(.branchCombination, count: untried)
    return done
  }
}
