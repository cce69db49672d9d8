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
  /// The steps that began, and the states in which they found or left a row, each with its action. Empty for a run
  /// with faults or holds.
  private(set) var reached: [(key: UInt64, action: Int)] = []
  /// The ordinal of the first answer of a person at each wait, in the order of the run.
  private(set) var answers: [(step: StepID, ordinal: Int)] = []
  private var timedOut: Set<StepID> = []
  private var taken: Set<TakenBranch> = []

  /// The bounds of `runCombinations`. A `choose` in a loop has no last combination.
  static let mostCombinations = 256
  /// The same for a single request, while a step may still lie behind a combination.
  static let mostCombinationsForSteps = 8_192
  static let mostCombinationSteps = 500_000

  /// - Parameter plan: the one that `branches` has returned last.
  init(
    _ plan: BranchVariations.Plan, number: Int, ranks: [FaultMenu.Rank] = [], _ setup: RunSetup,
    _ options: SearchOptions, _ branches: inout BranchVariations, pace: () -> Pace
  ) {
    _execution = Boxed(wrappedValue: branches.start(in: setup, pace: pace))
    tally = setup.blankTally
    var variesDecisions = true
    while execution.advance(pace: pace) != nil {
      let events = execution.simulator.events
      if plan.hasLateArrival, execution.simulator.hasJustReleasedWork { variesDecisions = false }
      if variesDecisions { branches.observe(events) }
      branches.note(choices: execution.simulator.choiceCount, afterActions: execution.simulator.steps)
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
    let action = execution.simulator.steps - 1
    for case .observed(_, .work(let observation)) in events {
      if case .began(_, let step) = observation { reached.append((~UInt64(step.raw), action)) }
      if case .row(let event) = observation {
        reached.append((AccessOrder.Access(event, in: execution.deployment, byClass: true).kind, action))
      }
      if case .chose(_, let step, let option, _) = observation { note(TakenBranch(step: step, option: option)) }
      if case .callFailed(_, let step, _, .timedOut) = observation { timedOut.insert(step) }
      if case .called(_, let step, _, let attempt) = observation, timedOut.contains(step),
        attempt > retriedCall?.attempts ?? 1
      {
        retriedCall = (step, attempt)
      }
    }
  }

  private mutating func note(_ branch: TakenBranch) {
    taken.insert(branch)
    guard case .answer? = execution.deployment.graph.responses(at: branch.step).dropFirst(branch.option).first,
      !answers.contains(where: { $0.step == branch.step })
    else { return }
    answers.append((branch.step, execution.simulator.choiceCount))
  }
}

extension BranchVariations {
  /// Runs the combinations of branches that no path took. A section of a design leaves them out.
  ///
  /// - Parameter most: asked before each run how many there may be.
  mutating func runCombinations(
    within steps: inout Int, most: () -> Int = { BranchRun.mostCombinations }, _ options: SearchOptions,
    _ control: SearchControl, run: (Plan, inout Self) -> Void
  ) {
    var done = 0
    while done < most(), options.scope == nil, steps > 0, untried > 0 {
      guard control.isWithinBounds, let plan = nextCombination() else {
        return control.leave(.bound, count: untried)
      }
      let before = control.tally.steps
      run(plan, &self)
      steps -= control.tally.steps - before
      if control.tally.isComplete { done += 1 }
    }
    control.tally.omissions.add(.branchCombination, count: untried)
  }
}
