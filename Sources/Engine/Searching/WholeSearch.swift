import Exploration
package import GraphNodes
import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// All searches that a check was asked for, one after the other, with one tally: systematic faults, random schedules,
/// interleavings.
package struct WholeSearch {
  private let deployment: Deployment
  private let options: SearchOptions
  private let crew: any Crew
  /// Called with all findings so far, whenever there may be more.
  package var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?

  package struct Result {
    package var tally: SearchTally
    package var interleavings: InterleavingReport?
    package var races: RaceReport?
    /// No run without faults ends, so no fault was tried.
    package var isEndless = false
    /// By which symmetry faults were left to representatives; nil where none was.
    package var symmetry: Symmetry?
    /// What was begun.
    package var parts: [CheckPart] = []
  }

  package init(_ deployment: Deployment, _ options: SearchOptions, crew: any Crew) {
    self.deployment = deployment
    self.options = options
    self.crew = crew
  }

  /// Single faults and random schedules are independent, and are divided among the shards. Pairs and races are not:
  /// each batch is spared what an earlier one has reached, so one shard has all of them.
  package func run(_ progress: @escaping ProgressHandler) -> Result {
    var options = options
    var result = Result(tally: SearchTally(deployment.graph))
    if options.faults > 1 || deployment.hasRows {
      guard options.share.hasRest else { return result }
      options.share = .everything
    }
    let search = searchFaults(sharing: nil, options, into: &result, progress)
    for same in deployment.graph.furtherSharings {
      if result.tally.isComplete {
        _ = searchFaults(sharing: same, options, into: &result, progress)
      } else {
        result.tally.omissions.add(.unsearchedPath)
      }
    }
    if options.faults > 0 { result.parts.append(.search) }
    result.symmetry = search.selector.symmetry
    result.isEndless = search.longestPath == nil && search.tally.isComplete
    if options.seeds > 0, let length = search.longestPath {
      result.parts.append(.seeds)
      let offers = search.selector.candidates.map { $0.offer }
      let seeds = RandomSearch(
        setup: search.setup, random: RandomFaults(deployment: deployment, offers: offers, length: length), crew: crew,
        firstSeed: options.seed &+ 1, share: options.share, onFindings: onFindings)
      seeds.run(options.seeds, into: &result.tally, limit: options.stateLimit, progress: progress)
    }
    shrink(&result.tally, progress)
    if options.isExhaustive, options.share.hasRest {
      result.parts.append(.interleavings)
      explore(&result, progress)
    }
    return result
  }

  private func searchFaults(
    sharing same: [NameID]?, _ options: SearchOptions, into result: inout Result, _ progress: @escaping ProgressHandler
  ) -> FaultSearch {
    let load = options.scope?.load ?? deployment.graph.usualLoad(sharing: same)
    var search = FaultSearch(deployment, load: load, options, crew: crew)
    if let onFindings {
      search.onFindings = { [earlier = result.tally.findings] findings in
        let new = findings.filter { finding in !earlier.contains { $0.thing == finding.thing } }
        onFindings(earlier + new.map { $0.sharing(same) })
      }
    }
    search.run(progress: progress)
    result.tally.merge(search.tally, sharing: same)
    if let races = search.raceReport {
      result.races = result.races ?? RaceReport()
      result.races?.merge(races)
    }
    return search
  }

  /// Faults that a failure does not need say nothing about it.
  private func shrink(_ tally: inout SearchTally, _ progress: @escaping ProgressHandler) {
    let runs = tally.runs
    let status = Progress(part: .search, runs: runs, total: runs, states: tally.states.count, tried: runs)
    for finding in tally.found where finding.faults.count > 1 || finding.seed != options.seed {
      guard progress(status) == .goOn else { return }
      let shrinker = FaultShrinker(
        deployment: deployment, seed: finding.seed, choices: finding.choices, thing: finding.thing,
        same: finding.same, pace: { progress(status) })
      guard let shrunk = shrinker.shrink(finding.faults) else { continue }
      tally.replace(finding.thing, faults: shrunk.faults, steps: shrunk.steps)
    }
  }

  private func explore(_ result: inout Result, _ progress: ProgressHandler) {
    var search = InterleavingSearch(
      deployment: deployment, budgets: GraphRules.Budgets(crashes: min(1, options.faults)),
      bounds: ExplorationBounds(states: options.stateLimit ?? InterleavingSearch.defaultBound), crew: crew)
    search.onFindings = onFindings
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
