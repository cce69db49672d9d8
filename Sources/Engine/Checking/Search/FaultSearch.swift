import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Tries every single fault, or every pair of faults, on every way that a run without faults can go, one run each, and
/// keeps the best run for everything that goes wrong.
///
/// The calm run tells where a fault can strike (`FaultWalk`), and a run with one fault where a second one can: a retry
/// has new points. A run goes on from a snapshot made just before its last fault strikes, and does what it would have
/// done from the start. Of two faults that do the same in one action only one is tried. Of pairs, a run ends where its
/// second fault leaves all that decides the future, the judge's memory among it, as an earlier run left it. Equal
/// states of the cluster alone would not do: an effect without a key leaves no trace in any of them.
///
/// In a design with rows, `RaceSearch` reorders each run without faults, and each run whose fault brings other work to
/// the rows. An order that reaches a new branch is a further way.
struct FaultSearch {
  let deployment: Deployment
  let load: Load
  let seed: UInt64
  /// How many faults at a time: 1 or 2.
  let depth: Int
  /// Off in tests that show that pruning loses nothing.
  var isPruning = true
  /// False in the tests' reference search, which executes every round of an endless redelivery.
  var skipsLoops = true
  /// The faults that are this search's to try; the runs without faults count in one search of several only.
  var share = Share.everything
  /// As `CheckOptions.mostActions`.
  var mostActions = Int.max
  /// Where runs are only evidence: the sum of their lengths after which no further batch is begun.
  var mostSteps = Int.max
  /// The faults to try, by site; nil for all.
  var onlySites: Set<NamedFault.Site>?
  /// Nil unless the design is a section of a larger one.
  var scope: FaultScope?
  /// Nil until a way of a section has been too expensive to repeat all its faults on other ways.
  private var history: FaultHistory?
  /// How many faults of a section were left to others with the same outcome.
  private(set) var unrepeated = 0
  /// Called with all findings so far, after each batch that adds one.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  private var reportedFindings = 0
  private let menu: FaultMenu
  private let planner: FaultPlanner
  private let crew: any Crew
  /// Nil for a design without rows.
  private let races: RaceSearch?

  private(set) var tally: SearchTally
  private(set) var raceReport: RaceReport?
  /// `WorkJudge.raceProfile` of the runs that have been reordered, or are about to be.
  private var profiles: Set<UInt64> = []
  /// All that decided the future just after the last fault of a run had struck.
  private var visited: Set<UInt64> = []
  /// Where faults can strike in the calm runs, each fault once, in the order in which they would strike.
  private(set) var calmSites: [FaultSite] = []
  private var known: Set<String> = []
  /// The longest of them.
  private(set) var calmLength = SimDuration.zero
  /// The calm run came to rest, so that there is something to break.
  private(set) var hasSettled = false
  /// A run without faults never rests, and what comes round in it was tried the first time only.
  private(set) var leavesOutRounds = false
  /// How many faults were left to their representatives, and by which symmetry; nil where none was.
  private(set) var reduction: (faults: Int, symmetry: Symmetry)?

  /// Pieces of work handed out at a time. Whatever the crew, a bound is looked at between two of them.
  private static let batch = 32
  /// How many more points of one kind a second fault is tried at, once the first has struck: what is retried for ever
  /// has no end of them.
  static let repetitions = 3
  /// Where a run without faults is still at work at its horizon, and can be broken at more places than this, what it
  /// does comes round for ever. Then each place is tried the first time it comes, alone, and what follows is looked at
  /// for so many actions: whatever may yet come right says nothing, and the search is not complete.
  static let mostPlacesOfRestless = 2_000
  static let actionsFollowed = 5_000

  typealias Telling = @Sendable (Results.Progress) -> Pace

  /// - Parameter load: nil for the usual one.
  init(_ deployment: Deployment, load: Load? = nil, seed: UInt64, depth: Int = 1, crew: any Crew = OneByOne()) {
    self.deployment = deployment
    self.load = load ?? deployment.graph.usualLoad
    self.seed = seed
    self.depth = depth
    self.crew = crew
    menu = FaultMenu(deployment)
    planner = FaultPlanner(deployment: deployment)
    tally = SearchTally(deployment.graph)
    races = deployment.hasRows ? RaceSearch(menu, load: self.load, seed: seed) : nil
  }

  var runs: Int { tally.runs }
  var isComplete: Bool { tally.isComplete }
  var findings: [SearchTally.Finding] { tally.findings }
  var observed: [AnomalyCode: Int] { tally.observed }
  var stateCount: Int { tally.states.count }

  /// One way that a run without faults can go, and where it can be broken.
  private struct Way: Sendable {
    let choices: ForcedChoices
    let holds: [Fault]
    let number: Int
    /// The messages of each link.
    let messages: [FaultWalk.Link: Int]
    /// What can be broken from the start, as texts.
    let fromStart: Set<String>
    let siteCount: Int
    /// Where what it does comes round for ever: the step behind which nothing comes for the first time.
    let lastNews: Int?
    /// The faults to try, as texts; nil for all.
    let selection: Set<String>?
    /// After how many actions one of them needs a snapshot: the action behind a snapshot pays for a copy of the run.
    let snapshotSteps: Set<Int>

    var isRestless: Bool { lastNews != nil }

    func tries(_ site: FaultSite) -> Bool { selection?.contains(site.offer.fault.text) ?? true }
  }

  private func execution(_ choices: ForcedChoices, holds: [Fault]) -> Execution {
    Execution(deployment, load: load, faults: holds, choices: choices, seed: seed)
  }

  /// - Parameters:
  ///   - limit: distinct states after which the search stops, incomplete.
  ///   - progress: told after every run and asked during long ones; may stop the search.
  mutating func run(limit: Int?, progress: @escaping Telling) {
    var ways = BranchVariations(hasRows: deployment.hasRows)
    var number = 0
    var hasUntried = false
    while isComplete, tally.steps < mostSteps, let plan = ways.next() {
      if let way = calmRun(plan, number, &ways, progress) {
        if depth > 0, isComplete { tryFaults(on: way, limit, progress) }
      } else {
        hasUntried = true
      }
      number += 1
    }
    // On a way that is busy for ever no fault was tried: where another way settles, that is less than was asked.
    if hasUntried, hasSettled { tally.isComplete = false }
  }

  private func worthTrying(_ sites: [FaultSite]) -> [FaultSite] { isPruning ? sites.withoutRepetitions() : sites }

  private mutating func tryFaults(on way: Way, _ limit: Int?, _ progress: @escaping Telling) {
    var trail = Trail(execution(way.choices, holds: way.holds), menu)
    var start = trail
    _ = start.begin()
    trail.walk.expect(way.messages)
    var batch: [Piece] = []
    var done = 0
    var number = 0
    func add(_ sites: [FaultSite], _ snapshot: Trail?) {
      for site in worthTrying(sites) where way.tries(site) {
        number += 1
        if share.takes(number) { batch.append(Piece(site: site, snapshot: site.isFromStart ? start : snapshot)) }
      }
    }
    add(trail.begin(), trail)
    var isOver = false
    while !isOver {
      while batch.count < Self.batch, !isOver {
        if let last = way.lastNews, trail.run.simulator.steps >= last {
          isOver = true
          continue
        }
        let before = way.snapshotSteps.contains(trail.run.simulator.steps) ? trail : nil
        if let sites = trail.advance(pace: { .goOn }) {
          add(sites, before)
        } else {
          add(trail.finishWalk(), before)
          isOver = true
        }
      }
      while batch.count >= Self.batch || isOver && !batch.isEmpty {
        let pieces = Array(batch.prefix(Self.batch))
        batch.removeFirst(pieces.count)
        guard attempt(pieces, on: way, after: done, limit, progress) else { return }
        done += pieces.count
      }
    }
  }

  /// Nil where the calm run never rests: then no run with a fault would.
  private mutating func calmRun(
    _ plan: BranchVariations.Plan, _ number: Int, _ ways: inout BranchVariations, _ progress: @escaping Telling
  ) -> Way? {
    let start = Progress(part: .search, runs: 0, total: 1, states: tally.states.count)
    var trail = Trail(execution(plan.choices, holds: plan.holds), menu)
    var sites = trail.begin()
    var (lastNews, firstHold) = (0, 0)
    while let found = trail.advance(pace: { progress(start) }) {
      sites += worthTrying(found)
      if found.contains(where: \.isNews) { lastNews = trail.run.simulator.steps }
      if plan.isRace, trail.run.simulator.begunHolds == 0 { firstHold = trail.run.simulator.steps }
      ways.observe(trail.run.simulator.events)
    }
    let rest = trail.finishWalk()
    if !rest.isEmpty { lastNews = .max }
    sites += rest
    let run = trail.run
    tally.isComplete = run.isComplete
    if run.isStopped { return nil }
    if share.hasRest, !plan.isRace {
      let judged = SearchTally.Run(run, faults: plan.holds, ranks: [], seed: seed, choices: plan.choices, way: number)
      tally.note(state: run.stateHash)
      tally.coverage.take(run.judge, struckBy: [])
      tally.take(judged)
      if run.isComplete, !run.isEndless { reorder(judged, run.judge, &ways, pace: { progress(start) }) }
    }
    guard run.isComplete, !run.isEndless else { return nil }
    let totals = trail.walk.messages
    sites.removeAll { site in
      // Told without knowing how many messages there would be.
      guard case .message(.reorder, .link(let from, let to)) = site.offer.fault.kind else { return false }
      return site.offer.fault.nth >= totals[menu.link(from, to)] ?? 0
    }
    let isRestless = run.rest == .limit && sites.count > Self.mostPlacesOfRestless
    if isRestless {
      sites.removeAll { !$0.isNews }
      leavesOutRounds = true
    }
    // Up to its first hold the run is one that has been searched, and races after those faults have been too.
    if plan.isRace { sites.removeAll { $0.action < firstHold && known.contains($0.offer.fault.text) } }
    calmSites += sites.filter { known.insert($0.offer.fault.text).inserted }
    calmLength = max(calmLength, run.simulator.now - .start)
    hasSettled = true
    narrow(&sites, of: run)
    let isReduced = !isRestless && reduce(&sites, of: run)
    if let onlySites { sites.removeAll { !onlySites.contains(menu.texts.site(of: $0.offer.fault)) } }
    return Way(
      choices: plan.choices, holds: plan.holds, number: number, messages: totals,
      fromStart: Set(sites.filter(\.isFromStart).map(\.offer.fault.text)), siteCount: sites.count / share.count,
      lastNews: isRestless ? lastNews : nil,
      selection: isRestless || isReduced || plan.isRace || onlySites != nil || scope != nil
        ? Set(sites.map(\.offer.fault.text)) : nil,
      snapshotSteps: Set(sites.map(\.action)))
  }

  /// Leaves only the faults that the search of a section has to try on this way.
  private mutating func narrow(_ sites: inout [FaultSite], of run: Execution) {
    guard let scope else { return }
    sites.removeAll { !scope.contains($0.offer.fault, in: deployment) || !scope.triesAllOutages && !$0.isPaired }
    if history == nil, sites.reduce(0, { $0 + run.simulator.steps - $1.action }) > scope.mostRepeated {
      history = FaultHistory()
    }
    guard let selected = history?.select(sites, calm: run) else { return }
    unrepeated += sites.count - selected.count
    sites = selected
  }

  /// Leaves only representatives where all would cost too much. Pairs are never reduced: two faults at parts that are
  /// alike are not two at the same part.
  ///
  /// - Returns: whether any was left out.
  private mutating func reduce(_ sites: inout [FaultSite], of run: Execution) -> Bool {
    let length = run.simulator.steps
    let actions = sites.lazy.filter(\.isPaired).reduce(0) { $0 + length - $1.action }
    guard depth == 1, actions > mostActions else { return false }
    let symmetry = reduction?.symmetry ?? Symmetry(of: deployment.graph)
    let chosen = FaultClasses(symmetry, judge: run.judge).representatives(of: sites)
    guard chosen.count < sites.count else { return false }
    reduction = ((reduction?.faults ?? 0) + sites.count - chosen.count, symmetry)
    sites = chosen
    return true
  }

  // MARK: Races

  private mutating func reorder(
    _ calm: SearchTally.Run, _ judge: WorkJudge, _ ways: inout BranchVariations, pace: @escaping @Sendable () -> Pace
  ) {
    guard let result = races?.explore(calm, within: .withoutFault, crew: crew, pace: pace) else { return }
    profiles.insert(judge.raceProfile)
    tally.merge(result.tally)
    raceReport = raceReport ?? RaceReport()
    raceReport?.merge(result.report)
    for holds in result.newPaths where depth > 0 { ways.add(holds: holds) }
  }

  private mutating func reorder(
    _ runs: [(profile: UInt64, run: SearchTally.Run)], pace: @escaping @Sendable () -> Pace
  ) {
    guard let races else { return }
    let new = runs.filter { profiles.insert($0.profile).inserted }.map(\.run)
    let results = crew.map(new.count) { races.explore(new[$0], within: .withFault, crew: OneByOne(), pace: pace) }
    for result in results { tally.merge(result.tally) }
  }

  // MARK: Pieces of work

  /// One first fault and, where pairs are tried, all second ones.
  private struct Piece: Sendable {
    let site: FaultSite
    /// The run just before it, or at its start.
    let snapshot: Trail?
  }

  /// - Returns: false where the search ends here.
  private mutating func attempt(
    _ pieces: [Piece], on way: Way, after done: Int, _ limit: Int?, _ progress: @escaping Telling
  ) -> Bool {
    let begun = status(after: done, on: way)
    // Only a search that has already found a violation takes the shortcut, so a search without any never rests on it.
    let skipsLoops = skipsLoops && !tally.found.isEmpty
    let attempt = FaultAttempt(
      deployment: deployment, load: load, seed: seed, depth: depth, isPruning: isPruning, skipsLoops: skipsLoops,
      menu: menu, planner: planner, way: way, visited: visited, isSection: scope != nil,
      pace: { progress(begun) })
    let results = crew.map(pieces.count) { position in
      attempt.result(of: pieces[position].site, from: pieces[position].snapshot)
    }
    for (position, result) in results.enumerated() {
      if let limit, tally.states.count >= limit { tally.isComplete = false }
      if progress(status(after: done + position, on: way)) == .stop { tally.isComplete = false }
      guard tally.isComplete else { return false }
      tally.merge(result.tally)
      visited.formUnion(result.visited)
      unrepeated += result.untried
      history?.record(result.outcomes, of: pieces[position].site)
    }
    reorder(results.flatMap(\.reorderable), pace: attempt.pace)
    if let onFindings, tally.found.count > reportedFindings {
      reportedFindings = tally.found.count
      onFindings(findings)
    }
    return tally.isComplete && tally.steps < mostSteps
  }

  private func status(after done: Int, on way: Way) -> Results.Progress {
    Progress(part: .search, runs: done, total: way.siteCount, states: tally.states.count, tried: tally.runs)
  }

  /// What the pieces of one batch share: nothing of it changes while they are worked on.
  private struct FaultAttempt: Sendable {
    let deployment: Deployment
    let load: Load
    let seed: UInt64
    let depth: Int
    let isPruning: Bool
    let skipsLoops: Bool
    let menu: FaultMenu
    let planner: FaultPlanner
    let way: Way
    /// As it was before the batch, so that no piece depends on which others were faster.
    let visited: Set<UInt64>
    let isSection: Bool
    let pace: @Sendable () -> Pace

    /// Where anything is judged by the time that passes, equal states are not equal: what they read has another age.
    private func prunes(_ run: Execution) -> Bool { isPruning && !run.judge.judgesByTime }

    struct Result: Sendable {
      var tally: SearchTally
      var visited: Set<UInt64> = []
      /// `FaultHistory.outcome` of its runs with one fault, in a section.
      var outcomes: [FaultHistory.Outcome] = []
      /// The shorter lengths of its outage that others stand for.
      var untried = 0
      /// Its runs with one fault, in a design with rows.
      var reorderable: [(profile: UInt64, run: SearchTally.Run)] = []
    }

    func result(of site: FaultSite, from snapshot: Trail?) -> Result {
      var result = Result(tally: SearchTally(deployment.graph))
      guard let snapshot else { preconditionFailure("the calm run is the same each time") }
      let offers = attempt(site, from: snapshot, &result)
      result.untried = FaultHistory.tryLengths(offers.map(\.fault.length), thinning: isSection) { position in
        var shorter = site
        shorter.offer = offers[position]
        if result.tally.isComplete { _ = attempt(shorter, from: snapshot, &result) }
        return result.outcomes.last?.kinds
      }
      return result
    }

    /// - Returns: for a long outage, the shorter ones that have to be tried too.
    private func attempt(_ site: FaultSite, from snapshot: Trail, _ result: inout Result) -> [FaultSite.Offer] {
      var trail = snapshot
      guard trail.include(site, planner) else { return [] }
      let hasPairs = depth > 1 && site.isPaired
      let start = hasPairs ? trail : nil
      guard trail.strike(pace: pace) else {
        if trail.run.isStopped { result.tally.isComplete = false }
        return []
      }
      if isPruning, trail.hasLostNothing { return [] }
      result.tally.note(state: trail.run.stateHash)
      if way.isRestless {
        trail.finish(within: FaultSearch.actionsFollowed, pace: pace)
        take(trail.run, [site.offer], &result.tally)
        return []
      }
      if let start {
        result.visited.insert(trail.run.fingerprint)
        // Once to its end, so that the walk knows how many messages each link carries.
        trail = start
        while trail.advance(pace: pace) != nil {}
      }
      trail.finish(skipsLoops: skipsLoops, pace: pace)
      let judged = take(trail.run, [site.offer], &result.tally)
      if isSection, let judged { result.outcomes.append(FaultHistory.outcome(of: trail.run, judged.judgement)) }
      if deployment.hasRows, let judged, trail.run.rest == .settled {
        result.reorderable.append((trail.run.judge.raceProfile, judged))
      }
      if let start, result.tally.isComplete { tryPairs(site, start, trail.walk.messages, &result) }
      return menu.variants(of: site.offer, after: trail.run)
    }

    private func tryPairs(
      _ first: FaultSite, _ start: Trail, _ totals: [FaultWalk.Link: Int], _ result: inout Result
    ) {
      var trail = start
      trail.walk.limitRepetitions(to: FaultSearch.repetitions, totals: totals)
      var isOver = false
      while !isOver, result.tally.isComplete {
        let before = trail
        let sites: [FaultSite]
        if let found = trail.advance(pace: { .goOn }) {
          sites = isPruning ? found.withoutRepetitions() : found
        } else {
          sites = trail.finishWalk()
          isOver = true
        }
        for site in sites where site.isPaired && isSecond(site, to: first) {
          tryPair(first, site, before, &result)
          guard result.tally.isComplete else { return }
        }
      }
    }

    /// Each pair once: of two faults in one action, and of two from the start, the one of lower rank is the first. What
    /// strikes at the start comes first, too, but for what concerns nothing in the calm run.
    private func isSecond(_ site: FaultSite, to first: FaultSite) -> Bool {
      let isLater = first.offer.rank < site.offer.rank
      guard site.isFromStart else { return site.action > first.action || first.isFromStart || isLater }
      return !way.fromStart.contains(site.offer.fault.text) || first.isFromStart && isLater
    }

    private func tryPair(_ first: FaultSite, _ second: FaultSite, _ snapshot: Trail, _ result: inout Result) {
      var trail = snapshot
      if second.isFromStart {
        trail = Trail(execution([first.offer.fault, second.offer.fault]), menu)
      } else {
        guard trail.include(second, planner) else { return }
      }
      guard trail.strike(pace: pace) else {
        if trail.run.isStopped { result.tally.isComplete = false }
        return
      }
      // The first fault of a run from the start is still to come: such a state says nothing of another run's.
      if !second.isFromStart {
        let state = trail.run.fingerprint
        guard !prunes(trail.run) || !visited.contains(state) && result.visited.insert(state).inserted else { return }
      }
      result.tally.note(state: trail.run.stateHash)
      trail.finish(skipsLoops: skipsLoops, pace: pace)
      take(trail.run, [first.offer, second.offer], &result.tally)
    }

    @discardableResult
    private func take(_ run: Execution, _ offers: [FaultSite.Offer], _ tally: inout SearchTally) -> SearchTally.Run? {
      if run.isStopped || !run.isComplete && !way.isRestless { tally.isComplete = false }
      guard !run.isStopped else { return nil }
      let faults = offers.map(\.fault)
      tally.note(endOf: run)
      tally.coverage.take(run.judge, struckBy: faults)
      let judged = SearchTally.Run(
        run, faults: way.holds + faults, ranks: offers.map(\.rank), seed: seed, choices: way.choices, way: way.number)
      tally.take(judged)
      return judged
    }

    private func execution(_ faults: [Fault]) -> Execution {
      Execution(deployment, load: load, faults: way.holds + faults, choices: way.choices, seed: seed)
    }
  }
}
