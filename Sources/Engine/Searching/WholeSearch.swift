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
  private let groups: StartGroups
  /// Called with all findings so far, whenever there may be more.
  package var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  /// As `FaultSearch.isFailing`.
  package var isFailing: ((Result) -> Bool)?

  package struct Result {
    package var tally: SearchTally
    package var rounds = SearchRounds()
    package var interleavings: InterleavingReport?
    package var races: RaceReport?
    /// No run without faults ends, so no fault was tried.
    package var isEndless = false
    /// By which symmetry faults were left to representatives; nil where none was.
    package var symmetry: Symmetry?
    /// A call that times out and is retried without any fault.
    package var retriedCall: (step: StepID, attempts: Int)?
    /// What was begun.
    package var parts: [CheckPart] = []
  }

  package init(_ deployment: Deployment, _ options: SearchOptions, crew: any Crew) {
    self.deployment = deployment
    self.options = options
    self.crew = crew
    groups = StartGroups(deployment.graph)
  }

  /// Single faults and random schedules are independent, and are divided among the shards. Pairs are not: each
  /// fault is spared what earlier ones have reached, so one shard has all of them.
  package func run(_ progress: @escaping ProgressHandler) -> Result {
    var options = options
    var result = Result(tally: SearchTally(deployment.graph))
    if options.faults > 1 {
      guard options.share.hasRest else { return result }
      options.share = .everything
    }
    if options.faults > 0 { result.parts.append(.search) }
    let search = searchFaults(options, into: &result, progress)
    if options.seeds > 0 { trySeeds(after: search, into: &result, progress) }
    if options.share.hasRest { result.tally.omissions.add(.startCombination, count: groups.omitted) }
    shrink(&result.tally, progress)
    if options.isExhaustive, options.share.hasRest {
      result.parts.append(.interleavings)
      for starts in groups.all { explore(from: starts, &result, progress) }
    }
    return result
  }

  private func searchFaults(
    _ options: SearchOptions, into result: inout Result, _ progress: @escaping ProgressHandler
  ) -> FaultSearch {
    let setups = groups.all.flatMap { starts in
      ([nil] + deployment.graph.furtherSharings(starts: starts)).map { same in
        let load = options.scope?.load ?? deployment.graph.usualLoad(sharing: same, starts: starts)
        return RunSetup(deployment, load: load, same: same, seed: options.seed, thinsRepeats: options.thinsRepeats)
      }
    }
    let wanted = setups.filter { $0.load == options.onlyLoad }
    var search = FaultSearch(wanted.isEmpty ? setups : wanted, options, crew: crew)
    search.onFindings = onFindings
    if let isFailing { search.isFailing = { isFailing(Result(tally: $0, symmetry: $1)) } }
    search.run(progress: progress)
    result.tally = search.tally
    result.rounds = search.rounds
    result.races = search.raceReport
    result.retriedCall = search.loads.lazy.compactMap(\.retriedCall).first
    result.symmetry = search.loads.symmetry
    result.isEndless =
      search.tally.isComplete && search.loads.allSatisfy { $0.setup.same != nil || $0.longestPath == nil }
    return search
  }

  /// Tries random schedules on the usual load of each group of entry points.
  private func trySeeds(after search: FaultSearch, into result: inout Result, _ progress: @escaping ProgressHandler) {
    for load in search.loads where load.setup.same == nil {
      guard let length = load.longestPath else { continue }
      if !result.parts.contains(.seeds) { result.parts.append(.seeds) }
      guard search.ownLoads.contains(where: { $0 === load }) else { continue }
      let offers = load.faults.selector.candidates.map { $0.offer }
      let seeds = RandomSearch(
        setup: load.setup, random: RandomFaults(deployment: deployment, offers: offers, length: length), crew: crew,
        firstSeed: options.seed &+ 1, share: load.faults.share, onFindings: onFindings)
      seeds.run(options.seeds, into: &result.tally, limit: options.stateLimit, progress: progress)
    }
  }

  /// Faults that a failure does not need say nothing about it.
  private func shrink(_ tally: inout SearchTally, _ progress: @escaping ProgressHandler) {
    let runs = tally.runs
    let status = tally.status(of: .search, after: runs, of: runs)
    for finding in tally.found where finding.faults.count > 1 || finding.seed != options.seed {
      guard progress(status) == .goOn else { return }
      let shrinker = FaultShrinker(
        deployment: deployment, seed: finding.seed, choices: finding.choices, thing: finding.thing,
        same: finding.same, starts: finding.starts, pace: { progress(status) })
      guard let shrunk = shrinker.shrink(finding.faults) else { continue }
      tally.replace(finding.thing, faults: shrunk.faults, steps: shrunk.steps)
    }
  }

  private func explore(from starts: [Int], _ result: inout Result, _ progress: ProgressHandler) {
    var search = InterleavingSearch(
      deployment: deployment, budgets: GraphRules.Budgets(crashes: min(1, options.faults)),
      bounds: ExplorationBounds(states: options.stateLimit ?? InterleavingSearch.defaultBound), crew: crew)
    search.onFindings = onFindings
    search.starts = starts
    func run() {
      guard result.interleavings?.bound != .stopped else { return }
      var report = search.run(into: &result.tally, progress: progress)
      if let earlier = result.interleavings {
        report.states += earlier.states
        report.distinctStates += earlier.distinctStates
        report.ends += earlier.ends
        report.depth = max(report.depth, earlier.depth)
        report.bound = report.bound ?? earlier.bound
      }
      result.interleavings = report
      guard report.bound != nil else { return }
      result.tally.isComplete = false
      result.tally.omissions.add(.bound)
    }
    run()
    guard deployment.hasRows else { return }
    // Time decides whether work outlasts a lease, and must not decide a race: a design with rows needs both clocks.
    search.isUntimed = true
    run()
    for same in deployment.graph.furtherSharings(starts: starts) {
      search.same = same
      run()
    }
  }
}
