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

  package struct Result {
    package var tally: SearchTally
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

  /// Single faults and random schedules are independent, and are divided among the shards. Pairs and races are not:
  /// each fault is spared what earlier ones have reached, so one shard has all of them.
  package func run(_ progress: @escaping ProgressHandler) -> Result {
    var options = options
    var result = Result(tally: SearchTally(deployment.graph))
    if options.faults > 1 || deployment.hasRows {
      guard options.share.hasRest else { return result }
      options.share = .everything
    }
    if options.faults > 0 { result.parts.append(.search) }
    for group in groups.all.indices {
      if result.tally.isComplete {
        search(group, options, into: &result, progress)
      } else {
        result.tally.omissions.add(.unsearchedPath)
      }
    }
    if options.share.hasRest { result.tally.omissions.add(.startCombination, count: groups.omitted) }
    shrink(&result.tally, progress)
    if options.isExhaustive, options.share.hasRest {
      result.parts.append(.interleavings)
      for starts in groups.all { explore(from: starts, &result, progress) }
    }
    return result
  }

  /// Tries faults and random schedules on one group of entry points.
  private func search(
    _ group: Int, _ options: SearchOptions, into result: inout Result, _ progress: @escaping ProgressHandler
  ) {
    let search = searchFaults(group, sharing: nil, options, into: &result, progress)
    for same in furtherSharings(of: groups.all[group]) {
      if result.tally.isComplete {
        _ = searchFaults(group, sharing: same, options, into: &result, progress)
      } else {
        result.tally.omissions.add(.unsearchedPath)
      }
    }
    result.symmetry = result.symmetry ?? search.selector.symmetry
    result.isEndless = (group == 0 || result.isEndless) && search.longestPath == nil && search.tally.isComplete
    guard options.seeds > 0, let length = search.longestPath else { return }
    if !result.parts.contains(.seeds) { result.parts.append(.seeds) }
    let offers = search.selector.candidates.map { $0.offer }
    let seeds = RandomSearch(
      setup: search.setup, random: RandomFaults(deployment: deployment, offers: offers, length: length), crew: crew,
      firstSeed: options.seed &+ 1, share: options.share, onFindings: onFindings)
    seeds.run(options.seeds, into: &result.tally, limit: options.stateLimit, progress: progress)
  }

  /// Several entry points cannot run with a single trigger.
  private func furtherSharings(of starts: [Int]) -> [[NameID]] {
    deployment.graph.furtherSharings.filter { starts.count < 2 || !$0.isEmpty }
  }

  private func searchFaults(
    _ group: Int, sharing same: [NameID]?, _ options: SearchOptions, into result: inout Result,
    _ progress: @escaping ProgressHandler
  ) -> FaultSearch {
    let load = options.scope?.load ?? deployment.graph.usualLoad(sharing: same, starts: groups.all[group])
    var options = options
    options.stateLimit? -= result.tally.cost
    var search = FaultSearch(deployment, load: load, options, crew: crew)
    // Runs of different groups must never tie, or the order of the shards would decide which one is reported.
    search.pathNumber = group << 20
    if let onFindings {
      search.onFindings = { [earlier = result.tally.findings] findings in
        let new = findings.filter { finding in !earlier.contains { $0.thing == finding.thing } }
        onFindings(earlier + new.map { $0.sharing(same) })
      }
    }
    let earlier = result.tally.status(of: .search, after: 0, of: 0)
    search.run { [count = groups.all.count] status in
      var status = status
      status.tried += earlier.tried
      status.states += earlier.states
      status.raceRuns += earlier.raceRuns
      status.group = group
      status.groups = count
      return progress(status)
    }
    result.retriedCall = result.retriedCall ?? search.retriedCall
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
    for same in furtherSharings(of: starts) {
      search.same = same
      run()
    }
  }
}
