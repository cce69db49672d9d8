import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Executes the selected faults of one execution path.
///
/// Each run continues from a snapshot taken just before its fault, and does what it would have done from the start.
/// Some faults are known only from such a run: the shorter lengths of a long outage, and the second faults of pairs.
struct FaultRunner: Sendable {
  /// What one first fault led to.
  struct Result: Sendable {
    var tally: SearchTally
    /// The fingerprints of its runs just after their last fault, in a search of pairs.
    var visited: Set<UInt64> = []
    /// The outcomes of its runs with one fault, in a section.
    var outcomes: [FaultHistory.Outcome] = []
    /// Its runs with one fault, in a design with rows.
    var reorderable: [(profile: UInt64, run: SearchTally.Run)] = []
    /// The same on a path with `hasLateArrival`.
    var withLateArrival: [(profile: UInt64, run: SearchTally.Run)] = []
    /// For each of its runs that used up some retries, the longest outage that would not have excused that.
    var shortLengths: [SimDuration] = []
    /// Those in which the fault led to other decisions than those of the path.
    var deciding = RaceCandidates()
    /// What its runs leave behind for a later request, if the load is a single one.
    var ends = LaterRequests.Ends()
    /// True if a long outage has lost accepted work, and broken no expectation.
    fileprivate var hasQuietLoss = false
    /// The versions of the fault that are still to be run with unlucky backoffs.
    fileprivate var unlucky: [FaultSite.Offer] = []
  }

  /// Whether identical rounds of an endless redelivery are skipped.
  var skipsLoops = false
  /// Whether results have `ends`.
  var notesEnds = false
  private let setup: RunSetup
  private let options: SearchOptions
  /// Not the `ExecutionPath`, whose list of faults would stay in memory between the rounds.
  private let path: (plan: BranchVariations.Plan, number: Int, decisions: [StepID])
  private let isCyclic: Bool
  /// The selected faults that are injected from the start of the run.
  private let fromStart: Set<Fault>
  /// What the path violates without a fault.
  private let brokenAnyway: Set<SearchTally.Thing>
  private let start: Trail
  /// The path, executed up to the latest fault so far.
  private var cursor: Trail

  /// At how many further points of one kind a second fault is tried. Work that is retried forever has no last one.
  static let repetitions = 3
  /// For how many actions a fault on a cyclic path is followed.
  private static let actionsFollowed = 5_000

  init(_ setup: RunSetup, _ options: SearchOptions, _ path: ExecutionPath, _ selection: FaultSelection) {
    self.setup = setup
    self.options = options
    self.path = (path.plan, path.number, path.run.judge.decisions)
    isCyclic = selection.isCyclic
    fromStart = Set(selection.sites.filter { $0.isFromStart }.map { $0.offer.fault })
    brokenAnyway = Set(SearchTally.findings(in: path.run.judgement).map(\.thing))
    cursor = Trail(setup.start(path.plan.holds, path.plan.choices), setup.menu)
    _ = cursor.begin()
    start = cursor
  }

  /// The runs of one fault, for any thread. Faults in the order of the path share the run up to their snapshots.
  ///
  /// - Parameter visited: the states of earlier jobs. Running jobs share none, or results would depend on timing.
  mutating func job(for site: FaultSite, visited: Set<UInt64>, _ progress: SharedProgress) -> @Sendable () -> Result {
    if !site.isFromStart {
      if cursor.run.simulator.steps > site.action { cursor = start }
      cursor.advance(to: site.action, isWalking: options.faults > 1, pace: progress.pace)
    }
    return { [self] in result(of: site, from: site.isFromStart ? start : cursor, visited, pace: progress.pace) }
  }

  // MARK: Single faults

  private func result(of site: FaultSite, from snapshot: Trail, _ visited: Set<UInt64>, pace: () -> Pace) -> Result {
    var result = Result(tally: setup.blankTally)
    let offers = attempt(site, from: snapshot, visited, &result, pace: pace)
    let lengths = offers.map { $0.fault.kind.duration }
    let untried = FaultHistory.tryLengths(lengths, thinning: options.scope != nil) { position in
      var shorter = site
      shorter.offer = offers[position]
      if result.tally.isComplete { _ = attempt(shorter, from: snapshot, visited, &result, pace: pace) }
      return result.outcomes.last?.kinds
    }
    result.tally.omissions.add(.outageLength, count: untried)
    let shorter = setup.menu.shortVariants(of: site.offer, besides: offers, outages: result.shortLengths)
    let tried = (untried == 0 ? offers : []) + shorter
    let further = shorter + setup.menu.boundaryVariants(of: site.offer, besides: tried)
    func retry(with offer: FaultSite.Offer) {
      var other = site
      other.offer = offer
      if result.tally.isComplete { _ = attempt(other, from: snapshot, visited, &result, pace: pace) }
    }
    for offer in further { retry(with: offer) }
    if !result.tally.found.contains(where: \.breaksRidesOut) {
      for offer in result.unlucky { retry(with: offer) }
    }
    if setup.deployment.graph.expectations.toleratesByFault || blamesLongOutage(result.tally) {
      for offer in setup.menu.briefSlowdowns(among: [site.offer] + offers + further) { retry(with: offer) }
    }
    if site.offer.fault.kind.isFiniteOutage, result.hasQuietLoss || blamesLongOutage(result.tally) {
      let variant = offers.count + further.count + 2
      retry(with: setup.menu.offer(site.offer, lasting: FaultCondition.longestShortFault, variant: variant))
    }
    return result
  }

  /// Before a report says that a failure takes a long outage, the longest short one has to be tried in its place.
  private func blamesLongOutage(_ tally: SearchTally) -> Bool {
    guard !tally.found.isEmpty else { return false }
    let graph = setup.deployment.graph
    return !graph.isOnPlatform
      && tally.found.contains {
        $0.standing.faults == 1 && $0.standing.cause == .longOutage && !brokenAnyway.contains($0.thing)
          && (!graph.declares($0.code) || $0.breaksRidesOut)
      }
  }

  /// - Returns: for a long outage, the shorter ones that have to be tried too.
  private func attempt(
    _ site: FaultSite, from snapshot: Trail, _ visited: Set<UInt64>, _ result: inout Result, pace: () -> Pace
  ) -> [FaultSite.Offer] {
    var trail = snapshot
    guard trail.include(site, setup.planner) else { return [] }
    let beforePairs = options.faults > 1 && site.isPaired ? trail : nil
    guard strike(&trail, &result.tally, pace: pace) else { return [] }
    if options.isPruning, trail.hasLostNothing {
      result.tally.omissions.add(.sameEffect)
      return []
    }
    result.tally.note(state: trail.run.stateHash)
    if isCyclic {
      trail.finish(within: Self.actionsFollowed, pace: pace)
      result.tally.omissions.add(.cutRun)
      take(trail.run, [site.offer], &result.tally)
      return []
    }
    if let beforePairs {
      result.visited.insert(trail.run.fingerprint)
      // Once to its end, so that the walk knows how many messages each link carries.
      trail = beforePairs
      trail.advance(to: .max, isWalking: true, pace: pace)
    }
    trail.finish(skipsLoops: skipsLoops, pace: pace)
    guard let judged = take(trail.run, [site.offer], &result.tally) else { return [] }
    if trail.run.simulator.lastRandomTimer > site.action, let offer = setup.menu.withUnluckyBackoffs(site.offer) {
      result.unlucky.append(offer)
    }
    if options.scope != nil { result.outcomes.append(FaultHistory.outcome(of: trail.run, judged.judgement)) }
    if notesEnds { result.ends.offer(judged, endOf: trail.run) }
    if Cause(site.offer.fault.kind) == .longOutage, case let graph = setup.deployment.graph, !graph.isOnPlatform,
      !QuietLoss.requests(in: judged, of: graph, hasShortFault: true).isEmpty
    {
      result.hasQuietLoss = true
    }
    // The check fails once a counter has left its range, and each further value would bring other races.
    let hasRunAway =
      judged.judgement.hasViolation && judged.judgement.violations.contains { $0.cause.anomaly?.reason == .outOfRange }
      && !setup.deployment.graph.declares(.state)
    lazy var raceProfile = trail.run.raceProfile(thinsCounters: setup.thinsRepeats)
    if setup.deployment.hasRows, trail.run.firstRest == .settled, !hasRunAway {
      result.reorderable.append((raceProfile, judged))
    } else if setup.deployment.hasRows {
      result.tally.omissions.add(.notReordered)
    }
    if path.plan.hasLateArrival { result.withLateArrival.append((profile(of: trail.run, site, raceProfile), judged)) }
    if case let decisions = trail.run.judge.decisions, !path.decisions.starts(with: decisions), !hasRunAway {
      var run = judged
      run.choicesBeforeFault = snapshot.run.simulator.choiceCount
      result.deciding.offer(run, profile: profile(of: decisions, raceProfile))
    }
    if judged.judgement.hasViolation, let length = trail.run.judge.longestShortOutage {
      result.shortLengths.append(length)
    }
    result.tally.omissions.add(.repeatedKill, count: trail.run.deadlines?.omittedKills ?? 0)
    if options.faults > 1, !site.isPaired { result.tally.omissions.add(.unpaired) }
    if var pairs = beforePairs {
      pairs.walk.limitRepetitions(to: Self.repetitions, totals: trail.walk.messages)
      tryPairs(after: site, along: &pairs, visited, &result, pace: pace)
    }
    return setup.menu.variants(of: site.offer, after: trail.run)
  }

  /// Equal for the lengths of one fault that lead to the same decisions and effects.
  private func profile(of decisions: [StepID], _ raceProfile: UInt64) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(decisions.withoutRepeats)
    fingerprinter.feed(raceProfile)
    return fingerprinter.value
  }

  /// Equal for the faults of one kind in one step that lead to the same steps and effects.
  private func profile(of run: Execution, _ site: FaultSite, _ raceProfile: UInt64) -> UInt64 {
    var fingerprinter = Fingerprinter()
    for isBegun in run.coverage.steps { fingerprinter.feed(isBegun) }
    fingerprinter.feed(name: site.offer.fault.kind.keyword.rawValue)
    fingerprinter.feed(site.occasion?.step)
    fingerprinter.feed(raceProfile)
    return fingerprinter.value
  }

  // MARK: Pairs

  private func tryPairs(
    after first: FaultSite, along trail: inout Trail, _ visited: Set<UInt64>, _ result: inout Result, pace: () -> Pace
  ) {
    var isOver = false
    while !isOver, result.tally.isComplete {
      let before = trail
      let found = trail.advance(pace: { .goOn })
      isOver = found == nil
      let all = found ?? trail.finishWalk()
      let sites = options.isPruning ? all.withoutRepetitions() : all
      result.tally.omissions.add(.sameEffect, count: all.count - sites.count)
      for site in sites where result.tally.isComplete && site.isPaired && isSecond(site, to: first) {
        tryPair(first, site, from: before, visited, &result, pace: pace)
      }
    }
    result.tally.omissions.merge(trail.walk.omissions)
  }

  /// Orders the faults of a pair, so that it is tried once. Within one action, and from the start, the lower rank is
  /// first. A fault from the start is first too, unless only the other fault has revealed it.
  private func isSecond(_ site: FaultSite, to first: FaultSite) -> Bool {
    let isLater = first.offer.rank < site.offer.rank
    guard site.isFromStart else { return site.action > first.action || first.isFromStart || isLater }
    return !fromStart.contains(site.offer.fault) || first.isFromStart && isLater
  }

  private func tryPair(
    _ first: FaultSite, _ second: FaultSite, from snapshot: Trail, _ visited: Set<UInt64>, _ result: inout Result,
    pace: () -> Pace
  ) {
    var trail = snapshot
    if second.isFromStart {
      let faults = path.plan.holds + [first.offer.fault, second.offer.fault]
      trail = Trail(setup.start(faults, path.plan.choices), setup.menu)
    } else {
      guard trail.include(second, setup.planner) else { return }
    }
    guard strike(&trail, &result.tally, pace: pace) else { return }
    // Equal fingerprints mean equal futures, unless the first fault is still to come or the age of data is judged.
    // Equal clusters would not: an effect without a key leaves a trace only in the judge.
    if options.isPruning, !second.isFromStart, !trail.run.judge.judgesByTime {
      let state = trail.run.fingerprint
      guard !visited.contains(state), result.visited.insert(state).inserted else {
        return result.tally.omissions.add(.sameState)
      }
    }
    result.tally.note(state: trail.run.stateHash)
    trail.finish(skipsLoops: skipsLoops, pace: pace)
    take(trail.run, [first.offer, second.offer], &result.tally)
    if setup.deployment.hasRows { result.tally.omissions.add(.notReordered) }
  }

  // MARK: One run

  /// Runs until the last fault is injected. Returns false if it never is.
  private func strike(_ trail: inout Trail, _ tally: inout SearchTally, pace: () -> Pace) -> Bool {
    if trail.strike(pace: pace) { return true }
    if trail.run.isStopped { tally.isComplete = false }
    return false
  }

  @discardableResult
  private func take(_ run: Execution, _ offers: [FaultSite.Offer], _ tally: inout SearchTally) -> SearchTally.Run? {
    if run.isStopped || !run.isComplete && !isCyclic { tally.isComplete = false }
    guard !run.isStopped else { return nil }
    let faults = offers.map { $0.fault }
    tally.note(endOf: run)
    tally.coverage.take(run.judge, struckBy: faults)
    let judged = SearchTally.Run(
      run, faults: path.plan.holds + faults, ranks: offers.map { $0.rank }, seed: setup.seed,
      choices: path.plan.choices, way: path.number)
    tally.take(judged)
    if options.notesHarms { tally.noteHarms(of: judged, in: setup.deployment.graph) }
    return judged
  }
}
