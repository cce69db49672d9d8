import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Races a second start, or a signal from another entry point, with each step of an open run
/// (Sources/Engine/Searching/README.md#a-second-arrival).
///
/// A run in which that work comes last shows the steps. Each of them is then a run of its own, under one or two holds.
final class ArrivalSearch {
  /// An order that gets faults, and whose later decisions are varied.
  struct Path {
    fileprivate let plan: BranchVariations.Plan
    let number: Int
    /// Nil where the work comes last.
    fileprivate let moment: LateArrival.Moment?
    fileprivate let hasNewSteps: Bool
  }

  private(set) var paths: [Path] = []
  /// What the paths of this load have reached, those without a second arrival included.
  var coverage: SearchCoverage

  private let setup: RunSetup
  private let options: SearchOptions
  private let control: SearchControl
  private let faults: PathFaults
  private let nodes: [NodeID]
  private var nextNumber: Int
  private var arrivals: [LateArrival] = []
  /// For lookup only.
  private var seen: Set<Seen> = []

  private struct Trial {
    let plan: BranchVariations.Plan
    let run: BranchRun
    let hasNewSteps: Bool
  }

  private enum Seen: Hashable {
    case history(LateArrival, UInt64)
    case pause(LateArrival, Fault)
    case outcome(effects: UInt64, steps: [Bool])
  }

  /// A fan-out or a timer can start a node hundreds of times.
  private static let mostArrivals = 6
  /// After a fault, the moments at steps that a run without faults has too.
  private static let mostKnownMoments = 3

  /// Nil if no work of this load can meet an open run.
  init?(_ setup: RunSetup, firstNumber: Int, _ options: SearchOptions, _ control: SearchControl, _ faults: PathFaults) {
    nodes = setup.meetingNodes
    guard !nodes.isEmpty else { return nil }
    self.setup = setup
    self.options = options
    self.control = control
    self.faults = faults
    nextNumber = firstNumber
    coverage = SearchCoverage(setup.deployment.graph)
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
      let holds = [arrival.holdUntilRest(setup.menu)]
      var branches = BranchVariations(
        from: .init(choices: path.choices, holds: holds, hasLateArrival: true), keeping: 0)
      while let last = runNext(of: &branches) {
        let known = paths.count
        for moment in newMoments(of: arrival, under: holds, last.plan.choices) {
          race(at: moment, last.plan.choices, isFirst: seen.insert(.pause(arrival, moment.pause)).inserted)
        }
        if last.hasNewSteps || paths.count > known { keep(last, at: nil) }
      }
    }
  }

  /// - Parameter isFirst: false if other branches have led to this moment before.
  private func race(at moment: LateArrival.Moment, _ choices: ForcedChoices, isFirst: Bool) {
    for plan in moment.plans(after: choices) {
      guard let trial = run(plan) else { continue }
      let outcome = Seen.outcome(
        effects: trial.run.execution.judge.appliedEffects, steps: trial.run.tally.coverage.steps)
      // Whatever its outcome, a fault can prolong the step until work that is on its way arrives.
      let isDistinct = isFirst && (seen.insert(outcome).inserted || plan.holds.last == moment.release)
      if trial.hasNewSteps || isDistinct { keep(trial, at: moment) }
    }
  }

  private func keep(_ trial: Trial, at moment: LateArrival.Moment?) {
    let run = trial.run.execution
    guard let judged = trial.run.judged, run.isComplete, !run.isEndless else { return }
    paths.append(Path(plan: trial.plan, number: judged.way, moment: moment, hasNewSteps: trial.hasNewSteps))
    guard setup.deployment.hasRows, run.firstRest == .settled else { return }
    faults.raceCandidates.offer(judged, profile: run.raceProfile(thinsCounters: setup.thinsRepeats))
  }

  /// Takes each branch that follows an arrival.
  func varyDecisions() {
    guard setup.deployment.graph.steps.contains(where: \.verb.isDecision) else { return }
    for path in paths {
      var plan = path.plan
      plan.hasLateArrival = false
      var branches = BranchVariations(
        from: plan, keeping: path.moment?.choices ?? plan.choices.entries.last?.ordinal ?? 0)
      while let trial = runNext(of: &branches) {
        if trial.hasNewSteps { keep(trial, at: path.moment) }
      }
    }
  }

  // MARK: With a fault

  /// Unless it has steps of its own, a path differs from the others only while two requests are open.
  func planForFaults(on path: Path) -> BranchVariations.Plan {
    var plan = path.plan
    guard control.isWithinBounds else { return plan }
    let first = path.moment?.actions ?? 0
    let start = setup.start(plan.holds, plan.choices)
    let last = path.hasNewSteps ? nil : LateArrival.endOfOverlap(in: start, pace: control.sharedProgress().pace)
    plan.faultedActions = first...max(first, last ?? .max)
    return plan
  }

  /// Tries the arrival in the retries, fallbacks and undos that a fault has led to.
  func reorderRunsWithFaults() {
    for base in exchange(&faults.lateArrivalRuns, with: RaceCandidates()).shortest {
      for arrival in arrivals where arrival.holdUntilRest(setup.menu) == base.faults[0] {
        let all = newMoments(of: arrival, under: base.faults, base.choices)
        let moments = all.enumerated().filter {
          seen.insert(.pause(arrival, $0.element.pause)).inserted || $0.offset < Self.mostKnownMoments
        }
        control.tally.omissions.add(.sameRaces, count: all.count - moments.count)
        for var plan in moments.flatMap({ $0.element.plans(after: base.choices) }) {
          plan.holds += base.faults.dropFirst()
          run(plan, ranks: base.ranks)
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

  @discardableResult
  private func run(_ plan: BranchVariations.Plan, ranks: [FaultMenu.Rank] = []) -> Trial? {
    var single = BranchVariations(from: plan, keeping: .max)
    return runNext(of: &single, ranks: ranks)
  }

  /// Nil after the last way, and beyond the bounds.
  private func runNext(of branches: inout BranchVariations, ranks: [FaultMenu.Rank] = []) -> Trial? {
    guard control.isWithinBounds, let plan = branches.next() else {
      control.leave(.bound, count: branches.remaining)
      return nil
    }
    let progress = control.sharedProgress()
    let ranks = ranks + [FaultMenu.Rank(.hold, plan.holds.count, nth: nextNumber)]
    let run = BranchRun(plan, number: nextNumber, ranks: ranks, setup, options, &branches, pace: progress.pace)
    nextNumber += 1
    var tally = run.tally
    tally.raceRuns = tally.runs
    guard control.accept(tally, of: setup, pace: progress.report(control.status())) else {
      control.leave(.bound, count: branches.remaining + 1)
      return nil
    }
    let known = coverage.steps
    coverage.merge(tally.coverage)
    return Trial(plan: plan, run: run, hasNewSteps: coverage.steps != known)
  }
}

extension LateArrival.Moment {
  /// The arrival during the step, before it, and before its journal entry.
  fileprivate func plans(after forced: ForcedChoices) -> [BranchVariations.Plan] {
    var earlier = forced
    for entry in forced.entries where entry.ordinal > choices { earlier[entry.ordinal] = nil }
    let pauses = [pause, latePause].compactMap(\.self)
    let orders = release.map { release in [[release]] + pauses.map { [release, $0] } } ?? pauses.map { [$0] }
    return orders.map { BranchVariations.Plan(choices: earlier, holds: $0) }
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
