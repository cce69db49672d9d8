import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Tries the faults on the execution paths of one load, and what follows from them: other branches, and races.
///
/// Each path goes through three stages: `ExecutionPath` enumerates its faults, `FaultSelector` chooses among them, and
/// `FaultRunner` executes them. Whatever a stage leaves out is counted in the tally's `omissions`.
final class PathFaults {
  /// Faults of one path, each with its position among all that were selected there.
  private struct Batch {
    let runner: FaultRunner
    let sites: [(position: Int, site: FaultSite)]
  }

  /// The faults that this shard tries.
  var share: Share
  var raceCandidates = RaceCandidates()
  /// The runs with a fault on the paths with `hasLateArrival`.
  var lateArrivalRuns = RaceCandidates()
  /// What the runs so far leave behind, with a fault or without. Nil unless a second request is to follow them.
  var ends: LaterRequests.Ends?
  /// Only of the races after a fault.
  private(set) var raceReport = RaceReport()
  private(set) var selector: FaultSelector
  private let setup: RunSetup
  private let options: SearchOptions
  private let control: SearchControl
  private let alwaysSkipsLoops: Bool
  private var longFaults: [Batch] = []
  /// Of this load alone, since another shard may have the others.
  private var hasFailed = false
  /// The fingerprints of runs just after their last fault, in a search of pairs.
  private var visited: Set<UInt64> = []
  /// The runs in which a fault led to other decisions, until those were varied.
  private var decidingRuns: [SearchTally.Run] = []

  /// - Parameter alwaysSkipsLoops: false to skip endless redeliveries only once the search has found a violation.
  init(_ setup: RunSetup, _ options: SearchOptions, _ control: SearchControl, alwaysSkipsLoops: Bool = false) {
    self.alwaysSkipsLoops = alwaysSkipsLoops
    self.setup = setup
    self.options = options
    self.control = control
    share = options.share
    selector = FaultSelector(options, setup)
  }

  // MARK: Faults

  /// Selects the faults of a path, and keeps the long ones for `tryLongFaults`.
  func tryShortFaults(on plan: BranchVariations.Plan, number: Int) {
    guard control.isWithinBounds else { return control.leave(.unsearchedPath) }
    // To list the faults of a path costs several times its run.
    guard options.onlySites?.isEmpty != true else { return control.tally.omissions.add(.notRequested) }
    let progress = control.sharedProgress()
    let path = ExecutionPath(plan, number: number, setup, pace: progress.pace)
    control.tally.isComplete = path.run.isComplete
    guard path.run.isComplete else { return control.leave(.unsearchedPath) }
    let selection = selector.select(on: path, pace: progress.pace)
    guard options.faults > 0 else { return }
    // Every shard enumerates and selects the same, so only one of them counts it.
    if share.hasRest { control.tally.omissions.merge(selection.omissions) }
    let order = FaultOrder.positions(of: selection.sites, options, setup)
    var runner = FaultRunner(setup, options, path, selection)
    runner.notesEnds = ends != nil && plan.holds.isEmpty
    func batch(_ positions: [Int]) -> Batch {
      Batch(runner: runner, sites: positions.filter { share.takes($0 + 1) }.map { ($0, selection.sites[$0]) })
    }
    execute(batch(order.first))
    if !order.later.isEmpty { longFaults.append(batch(order.later)) }
  }

  func tryLongFaults() {
    while !longFaults.isEmpty { execute(longFaults.removeFirst()) }
  }

  private func execute(_ batch: Batch) {
    var runner = batch.runner
    var published = visited
    var followUps: [(index: Int, outcomes: [FaultHistory.Outcome], deciding: [SearchTally.Run])] = []
    control.run(batch.sites.count, of: setup) {
      index, unread, progress -> (@Sendable () -> (SearchTally, FaultRunner.Result))? in
      // The paths of a search without a violation never depend on the shortcut.
      runner.skipsLoops = options.skipsLoops && (alwaysSkipsLoops || !control.tally.found.isEmpty)
      let site = batch.sites[index].site
      // Poisons gain the most from it, so few of them begin before the first results are known.
      guard runner.skipsLoops || !site.isPoison || unread <= (index - unread) / 2 else { return nil }
      let job = runner.job(for: site, visited: published, progress)
      return {
        let result = job()
        return (result.tally, result)
      }
    } receive: { index, result in
      visited.formUnion(result.visited)
      // Each version that jobs hold is a copy of the set.
      if (index + 1).isMultiple(of: SearchControl.window / 4) { published = visited }
      for (profile, run) in result.reorderable {
        raceCandidates.offer(run, profile: profile, site: batch.sites[index].position)
      }
      for (profile, run) in result.withLateArrival {
        lateArrivalRuns.offer(run, profile: profile, site: batch.sites[index].position)
      }
      ends?.merge(result.ends)
      hasFailed = hasFailed || result.tally.hasFailure
      followUps.append((index, result.outcomes, result.deciding.shortest))
    }
    for followUp in followUps.sorted(by: { batch.sites[$0.index].position < batch.sites[$1.index].position }) {
      selector.record(followUp.outcomes, of: batch.sites[followUp.index].site)
      decidingRuns += followUp.deciding
    }
  }

  // MARK: After a fault

  /// Varies each decision that only a fault leads to: in a fallback, a scan or a retry. No path comes there.
  func varyDecisions() {
    let bases = exchange(&decidingRuns, with: [])
    var steps = BranchRun.mostCombinationSteps
    let notesEnds = ends != nil
    control.run(bases.count, of: setup) {
      index, _, progress -> (@Sendable () -> (SearchTally, (BranchVariations, LaterRequests.Ends)))? in
      { [setup, options, base = bases[index]] in
        let first = BranchVariations.Plan(choices: base.choices, holds: base.faults)
        var branches = BranchVariations(from: first, keeping: base.choicesBeforeFault)
        var tally = SearchTally(setup.deployment.graph)
        var ends = LaterRequests.Ends()
        while tally.isComplete, let plan = branches.next() {
          let run = BranchRun(plan, varying: base, setup, options, &branches, pace: progress.pace)
          tally.merge(run.tally)
          if notesEnds, let judged = run.judged, judged.faults.count == 1 { ends.offer(judged, endOf: run.execution) }
        }
        return (tally, (branches, ends))
      }
    } receive: { index, result in
      ends?.merge(result.1)
      // The combinations of all runs share one bound, so they are not left to the jobs.
      var rest = result.0
      let progress = control.sharedProgress()
      rest.runCombinations(within: &steps, options, control) { plan, branches in
        let run = BranchRun(plan, varying: bases[index], setup, options, &branches, pace: progress.pace)
        control.add(run.tally, of: setup)
      }
    }
  }

  /// Reorders one run for each kind of work that a fault brings to the rows.
  ///
  /// - Parameter steps: what the runs with a short fault may take in all, if their usual bound allows less.
  func reorder(with races: RaceSearch, within steps: Int) {
    let candidates = exchange(&raceCandidates, with: RaceCandidates())
    let runs = candidates.shortest
    if control.isWithinBounds { control.tally.omissions.add(.sameRaces, count: candidates.offered - runs.count) }
    let isShort = runs.map { SearchTally.Standing($0).cause <= .shortFault }
    let share = hasFailed && !options.mayAcceptFailures ? 0 : steps / max(1, isShort.count { $0 })
    control.run(runs.count, of: setup) { index, _, progress -> (@Sendable () -> (SearchTally, Int?))? in
      { [budget = control.budget] in
        let bounds = RaceSearch.Bounds.withFault(runs: isShort[index] ? share / max(1, runs[index].steps) : 0)
        let result = races.explore(runs[index], within: bounds, budget: budget, crew: OneByOne()) { _ in
          progress.pace()
        }
        return (result.tally, result.report.holds)
      }
    } receive: { _, holds in
      raceReport.merge(RaceReport(holdsAfterFault: holds))
    }
  }
}
