import Exploration
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results

/// All searches that a check was asked for, one after the other, with one tally: systematic faults, random schedules,
/// interleavings.
struct WholeSearch {
  let deployment: Deployment
  let options: CheckOptions
  let crew: any Crew
  var share = Share.everything
  /// As `FaultSearch.mostSteps`.
  var mostSteps = Int.max
  /// Nil unless the design is a section of a larger one.
  var scope: FaultScope?
  /// As `FaultSearch.onFindings`, for the usual load.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?

  struct Result {
    var tally: SearchTally
    var interleavings: InterleavingReport?
    var races: RaceReport?
    /// What comes round for ever in a run without faults was tried the first time only.
    var leavesOutRounds = false
    /// No run without faults ends, so no fault was tried.
    var isEndless = false
    /// How many faults were left to their representatives, and by which symmetry; nil where none was.
    var reduction: (faults: Int, symmetry: Symmetry)?
    /// As `FaultSearch.unrepeated`.
    var unrepeated = 0
    /// What was begun.
    var parts: [CheckPart] = []
  }

  /// Single faults and random schedules know nothing of each other and are dealt out. Pairs and races do: each batch
  /// is spared what an earlier one has come to, and so whoever has the rest has all of them.
  func run(_ progress: @escaping FaultSearch.Telling) -> Result {
    let isDealt = options.faults < 2 && !deployment.hasRows
    guard isDealt || share.hasRest else { return Result(tally: SearchTally(deployment.graph)) }
    let share = isDealt ? share : .everything
    let search = searchFaults(sharing: nil, share, progress)
    var result = Result(tally: search.tally, races: search.raceReport)
    for same in deployment.graph.furtherSharings where result.tally.isComplete {
      let alone = searchFaults(sharing: same, share, progress)
      result.tally.merge(alone.tally, sharing: same)
      if let races = alone.raceReport { result.races?.merge(races) }
    }
    if options.faults > 0 {
      result.parts.append(.search)
      result.leavesOutRounds = search.leavesOutRounds
      (result.reduction, result.unrepeated) = (search.reduction, search.unrepeated)
    }
    let hasSettled = search.hasSettled
    result.isEndless = !hasSettled && search.isComplete && (options.faults > 0 || options.seeds > 0)
    if options.seeds > 0, hasSettled {
      result.parts.append(.seeds)
      tryRandomFaults(search, share, &result, progress)
    }
    shrink(&result.tally, progress)
    if options.isExhaustive, share.hasRest {
      result.parts.append(.interleavings)
      explore(&result, progress)
    }
    return result
  }

  private func searchFaults(sharing same: [NameID]?, _ share: Share, _ progress: @escaping FaultSearch.Telling)
    -> FaultSearch
  {
    let load = scope?.load ?? deployment.graph.usualLoad(sharing: same)
    var search = FaultSearch(deployment, load: load, seed: options.run.seed, depth: options.faults, crew: crew)
    search.share = share
    (search.mostActions, search.mostSteps) = (options.mostActions, mostSteps)
    (search.onlySites, search.scope) = (options.onlySites, scope)
    if same == nil { search.onFindings = onFindings }
    search.run(limit: options.stateLimit, progress: progress)
    return search
  }

  private func tryRandomFaults(
    _ search: FaultSearch, _ share: Share, _ result: inout Result, _ progress: @escaping FaultSearch.Telling
  ) {
    let random = RandomFaults(
      deployment: deployment, offers: search.calmSites.map(\.offer), length: search.calmLength)
    let seeds = RandomSearch(
      deployment: deployment, random: random, crew: crew, firstSeed: options.run.seed &+ 1, share: share)
    let isWhole = seeds.run(options.seeds, into: &result.tally, limit: options.stateLimit, progress: progress)
    if !isWhole { result.tally.isComplete = false }
  }

  /// Faults that a failure does not need say nothing about it.
  private func shrink(_ tally: inout SearchTally, _ progress: @escaping FaultSearch.Telling) {
    let runs = tally.runs
    let status = Progress(part: .search, runs: runs, total: runs, states: tally.states.count, tried: runs)
    for finding in tally.found where finding.faults.count > 1 || finding.seed != options.run.seed {
      let shrinker = FaultShrinker(
        deployment: deployment, seed: finding.seed, choices: finding.choices, thing: finding.thing,
        same: finding.same, pace: { progress(status) })
      guard let shrunk = shrinker.shrink(finding.faults) else { continue }
      tally.replace(finding.thing, faults: shrunk.faults, steps: shrunk.steps)
    }
  }

  private func explore(_ result: inout Result, _ progress: FaultSearch.Telling) {
    var search = InterleavingSearch(
      deployment: deployment, budgets: GraphRules.Budgets(crashes: min(1, options.faults)),
      bounds: ExplorationBounds(states: options.stateLimit ?? InterleavingSearch.defaultBound), crew: crew)
    var report = search.run(into: &result.tally, progress: progress)
    // Time decides whether work outlasts a lease, and must not decide a race: a design with rows needs both clocks.
    let sharings: [[NameID]?] = [nil] + deployment.graph.furtherSharings
    for same in deployment.hasRows ? sharings : [] where report.bound != .stopped {
      (search.isUntimed, search.same) = (true, same)
      let untimed = search.run(into: &result.tally, progress: progress)
      report.states += untimed.states
      report.distinctStates += untimed.distinctStates
      report.ends += untimed.ends
      (report.depth, report.bound) = (max(report.depth, untimed.depth), untimed.bound ?? report.bound)
    }
    result.interleavings = report
    if report.bound != nil { result.tally.isComplete = false }
  }
}
