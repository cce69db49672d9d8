import Exploration
package import GraphNodes
import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// All searches that a check was asked for, one after the other, with one tally: systematic faults, `--seeds` and
/// interleavings. The random round has a tally of its own.
package struct WholeSearch {
  private let deployment: Deployment
  private let options: SearchOptions
  private let crew: any Crew
  private let groups: StartGroups
  /// Called with all findings so far, whenever there may be more.
  package var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  /// As `FaultSearch.isFailing`.
  package var isFailing: ((Result) -> Bool)?

  private static let leastRandomRuns = 2_000
  /// The other rounds grow with the steps of the paths, and so does this one. Their runs differ from shard to shard.
  private static let stepsPerRandomRun = 4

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
    /// As `FaultSearch.size`.
    var size = 0
  }

  package init(_ deployment: Deployment, _ options: SearchOptions, crew: any Crew) {
    self.deployment = deployment
    self.options = options
    self.crew = crew
    groups = StartGroups(deployment.graph)
  }

  /// Single faults and random runs are independent, and are divided among the shards. Pairs are not: each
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
    if options.seeds > 0, search.loads.contains(where: \.hasPath) {
      result.parts.append(.seeds)
      var seeds = RandomSearch(search.loads[0].setup, .seeds, options, crew: crew)
      seeds.onFindings = onFindings
      seeds.run(options.seeds, into: &result.tally, progress: progress)
    }
    if options.share.hasRest { result.tally.omissions.add(.startCombination, count: groups.omitted) }
    shrink(&result.tally, progress)
    if options.isExhaustive, options.share.hasRest {
      result.parts.append(.interleavings)
      for starts in groups.all { explore(from: starts, &result, progress) }
    }
    return result
  }

  /// Makes random runs with at most one fault, and returns their failures, shrunk.
  package func randomRound(after result: Result, _ progress: @escaping ProgressHandler) -> SearchTally {
    randomRound(of: max(Self.leastRandomRuns, result.size / Self.stepsPerRandomRun), progress)
  }

  /// - Parameter draws: selects other runs, for tests.
  func randomRound(of runs: Int, draws: UInt64 = 0, _ progress: @escaping ProgressHandler) -> SearchTally {
    let usual = RunSetup(
      deployment, load: deployment.graph.usualLoad, seed: options.seed, thinsRepeats: options.thinsRepeats)
    var tally = usual.blankTally
    RandomSearch(usual, .round(draws: draws), options, crew: crew).run(runs, into: &tally, progress: progress)
    shrink(&tally, progress)
    return tally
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
    result.size = search.size
    result.races = search.raceReport
    result.retriedCall = search.loads.lazy.compactMap(\.retriedCall).first
    result.symmetry = search.loads.symmetry
    result.isEndless = search.tally.isComplete && !search.loads.contains { $0.setup.same == nil && $0.hasPath }
    return search
  }

  /// What a failure does not need says nothing about it.
  private func shrink(_ tally: inout SearchTally, _ progress: @escaping ProgressHandler) {
    let runs = tally.runs
    let status = tally.status(of: .search, after: runs, of: runs)
    let pace: @Sendable () -> Pace = { progress(status) }
    for finding in tally.found where finding.faults.count > 1 || finding.standing.isRandom {
      guard pace() == .goOn else { return }
      let smaller =
        finding.standing.isRandom
        ? WorldShrinker(deployment, options, pace: pace).shrink(finding)
        : FaultShrinker.shrink(finding, in: deployment, pace: pace)
      if let smaller { tally.replace(with: smaller) }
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
