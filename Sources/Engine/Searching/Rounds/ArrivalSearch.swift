import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Races a second start, or a signal from another entry point, with each step of an open run
/// (docs/search.md#a-second-arrival).
///
/// A run in which that work comes last shows the steps. Each of them is then a run of its own, under one or two holds.
final class ArrivalSearch {
  /// The orders that get faults.
  private(set) var paths: [(plan: BranchVariations.Plan, number: Int)] = []

  private let setup: RunSetup
  private let options: SearchOptions
  private let control: SearchControl
  private let faults: PathFaults
  private let nodes: [NodeID]
  private var nextNumber: Int
  private var arrivals: [LateArrival] = []
  /// For lookup only.
  private var seen: Set<Seen> = []

  private enum Seen: Hashable {
    case history(LateArrival, UInt64)
    case pause(LateArrival, Fault)
    case outcome(effects: UInt64, steps: [Bool])
    case step(Int)
  }

  /// A fan-out or a timer can start a node hundreds of times.
  private static let mostArrivals = 6

  /// Nil if no work of this load can meet an open run.
  init?(_ setup: RunSetup, firstNumber: Int, _ options: SearchOptions, _ control: SearchControl, _ faults: PathFaults) {
    nodes = setup.meetingNodes
    guard !nodes.isEmpty else { return nil }
    self.setup = setup
    self.options = options
    self.control = control
    self.faults = faults
    nextNumber = firstNumber
  }

  // MARK: Without faults

  /// Tries the arrivals of this path that no earlier path had.
  func reorder(_ path: BranchVariations.Plan) {
    guard control.isWithinBounds else { return control.leave(.bound) }
    var run = OrderedRun(setup.start([], path.choices))
    run.finish(pace: control.sharedProgress().pace)
    guard run.execution.isComplete else { return control.leave(.bound) }
    for arrival in LateArrival.all(in: run.order, meetingAt: nodes, setup.deployment) where !arrivals.contains(arrival)
    {
      guard arrivals.count < Self.mostArrivals else { return control.tally.omissions.add(.raceOrder) }
      arrivals.append(arrival)
      let last = BranchVariations.Plan(choices: path.choices, holds: [arrival.holdUntilRest(setup.menu)])
      runBranches(BranchVariations(from: last, keeping: 0, pairsRequests: true)) { plan, run in
        var plan = plan
        plan.hasLateArrival = true
        let isNew = reachesNewStep(run)
        let known = paths.count
        for moment in newMoments(of: arrival, under: plan.holds, plan.choices) {
          race(at: moment, plan.choices, getsFaults: seen.insert(.pause(arrival, moment.pause)).inserted)
        }
        if isNew || paths.count > known { keep(plan, run) }
      }
    }
  }

  private func race(at moment: LateArrival.Moment, _ choices: ForcedChoices, getsFaults: Bool) {
    for order in moment.plans(after: choices) {
      runBranches(BranchVariations(from: order, keeping: moment.choices)) { plan, run in
        let outcome = Seen.outcome(effects: run.execution.judge.appliedEffects, steps: run.tally.coverage.steps)
        let isCandidate = getsFaults && plan.choices == order.choices
        // Whatever its outcome, a fault can prolong the step until work that is on its way arrives.
        let isDistinct = isCandidate && (seen.insert(outcome).inserted || !plan.holds.contains(moment.pause))
        if reachesNewStep(run) || isDistinct { keep(plan, run) }
      }
    }
  }

  private func reachesNewStep(_ run: BranchRun) -> Bool {
    let steps = run.tally.coverage.steps
    return steps.indices.count { steps[$0] && seen.insert(.step($0)).inserted } > 0
  }

  private func keep(_ plan: BranchVariations.Plan, _ run: BranchRun) {
    guard let judged = run.judged else { return }
    paths.append((plan, judged.way))
    guard setup.deployment.hasRows, run.execution.firstRest == .settled else { return }
    faults.raceCandidates.offer(judged, profile: run.execution.raceProfile(thinsCounters: setup.thinsRepeats))
  }

  // MARK: After a fault

  /// Tries the arrival in the retries, fallbacks and undos that a fault has led to.
  func reorderRunsWithFaults() {
    for base in exchange(&faults.lateArrivalRuns, with: RaceCandidates()).shortest {
      for arrival in arrivals where arrival.holdUntilRest(setup.menu) == base.faults[0] {
        for moment in newMoments(of: arrival, under: base.faults, base.choices) {
          for var plan in moment.plans(after: base.choices) {
            plan.holds += base.faults.dropFirst()
            runBranches(BranchVariations(from: plan, keeping: moment.choices), ranks: base.ranks) { _, _ in }
          }
        }
      }
    }
  }

  // MARK: Runs

  private func newMoments(of arrival: LateArrival, under faults: [Fault], _ choices: ForcedChoices)
    -> [LateArrival.Moment]
  {
    let pace = control.sharedProgress().pace
    let moments =
      control.isWithinBounds ? arrival.moments(in: setup.start(faults, choices), setup.menu, pace: pace) : []
    if pace() == .stop { control.tally.isComplete = false }
    if !control.isWithinBounds { control.leave(.bound) }
    return moments.filter { seen.insert(.history(arrival, $0.history)).inserted }
  }

  /// - Parameter receive: gets each run that has an end.
  private func runBranches(
    _ first: BranchVariations, ranks: [FaultMenu.Rank] = [], receive: (BranchVariations.Plan, BranchRun) -> Void
  ) {
    var branches = first
    while control.isWithinBounds, let plan = branches.next() {
      let progress = control.sharedProgress()
      let ranks = ranks + [FaultMenu.Rank(.hold, plan.holds.count, nth: nextNumber)]
      let run = BranchRun(plan, number: nextNumber, ranks: ranks, setup, options, &branches, pace: progress.pace)
      nextNumber += 1
      var tally = run.tally
      tally.raceRuns = tally.runs
      guard control.accept(tally, of: setup, pace: progress.report(control.status())) else {
        return control.leave(.bound, count: branches.remaining + 1)
      }
      if run.execution.isComplete, !run.execution.isEndless { receive(plan, run) }
    }
    control.leave(.bound, count: branches.remaining)
  }
}

extension LateArrival.Moment {
  /// The arrival during the step, and before it.
  fileprivate func plans(after forced: ForcedChoices) -> [BranchVariations.Plan] {
    var earlier = forced
    for entry in forced.entries where entry.ordinal > choices { earlier[entry.ordinal] = nil }
    let orders = release.map { [[$0], [$0, pause]] } ?? [[pause]]
    return orders.map { BranchVariations.Plan(choices: earlier, holds: $0, searchedActions: actions) }
  }
}

extension RunSetup {
  /// The nodes at which work of this load can change an open run.
  var meetingNodes: [NodeID] {
    let graph = deployment.graph
    let links = load.starts.count > 1 ? graph.signalLinks.filter { $0.connects(load.starts) } : []
    return eachOnce(graph.nodeIDs.filter { graph[$0].busy != .wait } + links.map { graph[graph[$0.wait].handler].node })
  }
}
