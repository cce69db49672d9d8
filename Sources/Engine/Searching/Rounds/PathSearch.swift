import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// The search of one load, which pauses after each round. It finds the execution paths and their races, and leaves
/// their faults to `PathFaults`.
///
/// In a design with rows, `RaceSearch` reorders each run without faults. An order that reaches a new branch is a
/// further path. So are the orders of `ArrivalSearch`, and each variation from where it reaches a new step or state of
/// a row. A variation is another combination of branches, or another time for the answer of a person.
final class PathSearch {
  private struct Path {
    let plan: BranchVariations.Plan
    let number: Int
    /// Nil without rows, on a path that a race leads to, and once all its orders were tried.
    var races: RaceSearch.State?
  }

  /// It gets all its faults only as far as `stepsForVariations` allows.
  private struct Variation {
    let plan: BranchVariations.Plan
    let run: SearchTally.Run
    /// Nil if it has no races.
    let raceProfile: UInt64?
  }

  let setup: RunSetup
  let faults: PathFaults
  /// False as long as no path ends.
  private(set) var hasPath = false
  /// The sum of the lengths of the paths, to which the number of faults is roughly proportional.
  private(set) var size = 0
  /// As `BranchRun.retriedCall`, on the first path.
  private(set) var retriedCall: (step: StepID, attempts: Int)?
  /// Nil unless this load is a single request, and a second one can meet what it leaves behind.
  var laterRequests: LaterRequests? {
    didSet { faults.ends = laterRequests == nil ? nil : LaterRequests.Ends() }
  }
  /// The keys of `BranchRun.reached` that have their faults, on a path of this load or of an earlier one.
  var reached: Set<UInt64> = []
  /// The steps after which no further variation gets faults.
  var stepsForVariations = 0
  /// What the races after a fault may take, in steps, beyond their usual bound.
  var stepsForRaces = 0
  private let options: SearchOptions
  private let control: SearchControl
  /// Nil for a design without rows.
  private let races: RaceSearch?
  private let arrivals: ArrivalSearch?
  private var branches: BranchVariations
  /// Those that need no race, and the same with `holdsSeparatingRequests`.
  private var paths: [Path] = []
  private var variations: [Variation] = []
  /// The answers that are still to come at other times, each with the choices of its run.
  private var answered: [(choices: ForcedChoices, step: StepID, ordinal: Int)] = []
  private var nextNumber: Int
  private var finishedRaces = RaceReport()
  /// As `SearchTally.certain`, of the runs so far.
  private var certain: [TakenBranch?: Set<SearchTally.Thing>] = [:]

  /// Of the answers in the runs of one load, how many come at other times too.
  private static let mostTimedAnswers = 64

  /// - Parameter number: its position among the loads.
  init(_ setup: RunSetup, number: Int, _ options: SearchOptions, _ control: SearchControl) {
    self.setup = setup
    self.options = options
    self.control = control
    faults = PathFaults(setup, options, control)
    let triesRaces = options.onlyLoad == nil && !options.skipsRaces
    races = setup.deployment.hasRows && triesRaces ? RaceSearch(setup, notesHarms: options.notesHarms) : nil
    nextNumber = number * SearchTally.Place.pathsPerLoad
    let firstOrder = nextNumber + SearchTally.Place.pathsPerLoad / 8
    arrivals = triesRaces ? ArrivalSearch(setup, firstNumber: firstOrder, options, control, faults) : nil
    branches = BranchVariations(pairsRequests: setup.deployment.hasRows)
    branches.variesFailures = true
  }

  /// Needs the earlier rounds. Beyond the bounds it only counts what is left.
  func run(_ round: SearchRound) {
    control.round = round
    switch round {
    case .noFault: findPaths()
    case .simpleRaces:
      for index in paths.indices { reorder(&paths[index], throughHolds: 1) }
      for path in paths where path.plan.holds.isEmpty { arrivals?.reorder(path.plan) }
      sendLaterRequests()
    case .shortFaults:
      for path in paths { faults.tryShortFaults(on: path.plan, number: path.number) }
      followFaults()
    case .longFaults:
      faults.tryLongFaults()
      followFaults()
      if options.defersCombinations { runCombinations() }
      searchVariations()
      omitVariations()
    case .deepRaces:
      arrivals?.varyDecisions()
      for index in paths.indices { finishRaces(of: &paths[index]) }
    case .faultsAfterRaces:
      searchPathsOfArrivals()
      searchPathsOfRaces()
    case .racesAfterFaults:
      arrivals?.reorderRunsWithFaults()
      if let races { faults.reorder(with: races, within: stepsForRaces) }
    }
  }

  /// After `simpleRaces`: the orders with up to two holds, tried or not.
  var knownOrders: Int { paths.compactMap(\.races).reduce(0) { $0 + $1.knownOrders } }
  var arrivalPaths: Int { arrivals?.paths.count ?? 0 }
  var waitingOrders: Int { paths.compactMap(\.races).reduce(0) { $0 + $1.waiting } }
  var hasTooManyRaces: Bool { paths.contains { $0.races?.isTooLarge == true } }
  var raceReport: RaceReport {
    (paths.compactMap(\.races?.report) + [faults.raceReport]).reduce(into: finishedRaces) { $0.merge($1) }
  }

  var hasVariations: Bool { !variations.isEmpty }

  private func followFaults() {
    faults.varyDecisions()
    sendLaterRequests()
  }

  private func sendLaterRequests() {
    if let ends = faults.ends { laterRequests?.follow(ends) }
  }

  // MARK: Paths

  private func findPaths() {
    let load = nextNumber / SearchTally.Place.pathsPerLoad
    while control.isWithinBounds, let plan = branches.next() {
      guard let path = path(of: plan, judge(plan, &branches)) else { continue }
      paths.append(path)
      for hold in holdsSeparatingRequests(of: plan) { branches.add(plan, holds: [hold]) }
    }
    control.leave(.unsearchedPath, count: branches.remaining)
    if !options.defersCombinations { runCombinations() }
    varyResponseTimes()
    if control.isWithinBounds { control.tally.certain[load] = certain }
  }

  /// The requests of a load overlap. To lose its memory between two of them, a node needs one after the other.
  private func holdsSeparatingRequests(of plan: BranchVariations.Plan) -> [Fault] {
    let graph = setup.deployment.graph
    let inMemory = graph.rows.indices.filter { graph.rows[$0].isInMemory }
    guard !inMemory.isEmpty, plan.holds.isEmpty, setup.load.count > 1, options.faults > 0 else { return [] }
    let index = GraphIndex(graph)
    let owners = eachOnce(inMemory.filter { !index.isCache($0) }.compactMap { graph.rows[$0].owner })
    var run = OrderedRun(setup.start([], plan.choices))
    run.finish(pace: control.sharedProgress().pace)
    return LateArrival.all(in: run.order, meetingAt: owners, setup.deployment).map { $0.holdUntilRest(setup.menu) }
      .withoutRepeats
  }

  private func searchPathsOfArrivals() {
    guard let arrivals, options.faults > 0 else { return }
    for path in arrivals.paths {
      faults.tryShortFaults(on: arrivals.planForFaults(on: path), number: path.number)
      faults.tryLongFaults()
    }
    faults.varyDecisions()
  }

  private func searchPathsOfRaces() {
    guard races != nil else { return }
    while control.isWithinBounds, let plan = branches.next() {
      if let path = path(of: plan, judge(plan, &branches)) { search(path) }
    }
    // Otherwise the first round has counted them.
    if control.rounds.hasFinished(.noFault) { control.leave(.unsearchedPath, count: branches.remaining) }
    faults.varyDecisions()
    runCombinations()
    omitVariations()
  }

  /// Takes a path that turns up after the first round through the rounds that it has missed.
  private func search(_ late: Path) {
    var path = late
    finishRaces(of: &path)
    faults.tryShortFaults(on: path.plan, number: path.number)
    faults.tryLongFaults()
  }

  /// Nil if the run of the plan has no end.
  private func path(of plan: BranchVariations.Plan, _ result: BranchRun) -> Path? {
    let run = result.execution
    guard run.isComplete, !run.isEndless, let judged = result.judged else {
      if run.isComplete { control.tally.omissions.add(.endlessPath) } else { control.leave(.unsearchedPath) }
      return nil
    }
    var path = Path(plan: plan, number: judged.way)
    reached.formUnion(result.reached.map(\.key))
    if !hasPath { retriedCall = result.retriedCall }
    hasPath = true
    size += run.simulator.steps
    arrivals?.coverage.merge(result.tally.coverage)
    guard !plan.isRace else { return path }
    control.tally.note(state: run.stateHash)
    guard let races else { return path }
    path.races = races.begin(judged, within: .withoutFault)
    faults.raceCandidates.markSearched(run.raceProfile(thinsCounters: setup.thinsRepeats), path: path.number)
    return path
  }

  private func judge(_ plan: BranchVariations.Plan, _ branches: inout BranchVariations) -> BranchRun {
    let run = BranchRun(plan, number: nextNumber, setup, options, &branches, pace: control.sharedProgress().pace)
    nextNumber += 1
    // The search of races has counted such a run.
    if !plan.isRace || !run.tally.isComplete { control.add(run.tally, of: setup) }
    if control.round == .noFault, plan.holds.isEmpty, let judged = run.judged {
      faults.ends?.offer(judged, endOf: run.execution)
      if plan.choices.responseTimes.isEmpty { noteAnswers(in: run, plan.choices) }
    }
    let shown = Set(run.tally.found.map(\.thing))
    for branch in [nil] + (run.judged?.branches ?? []) {
      certain[branch] = certain[branch]?.intersection(shown) ?? shown
    }
    return run
  }

  // MARK: Variations

  private func runCombinations() {
    // After the first round, only one of the shards that share this load counts them.
    guard control.round == .noFault || faults.share.hasRest else { return }
    var rest = branches.splitOffCombinations()
    var steps = BranchRun.mostCombinationSteps
    func most() -> Int {
      let mayReachMore = setup.load.count == 1 && control.round == .noFault && hasUnreachedSteps
      return mayReachMore ? BranchRun.mostCombinationsForSteps : BranchRun.mostCombinations
    }
    rest.runCombinations(within: &steps, most: most, options, control) { keep(judge($0, &$1), of: $0) }
  }

  private var hasUnreachedSteps: Bool { control.tally.coverage.steps.contains(false) }

  /// Lets each person answer just before and just after each deadline that passes during the wait.
  private func varyResponseTimes() {
    guard options.triesAdditions, options.scope == nil else { return }
    let all = exchange(&answered, with: [])
    control.tally.omissions.add(.branchCombination, count: all.count - Self.mostTimedAnswers)
    for (earlier, step, ordinal) in all.prefix(Self.mostTimedAnswers) where control.isWithinBounds {
      let times = ResponseTimes(at: step, after: earlier, setup, pace: control.sharedProgress().pace)
      control.tally.omissions.add(.branchCombination, count: times.omittedDeadlines)
      for choices in times.all {
        var later = BranchVariations(from: .init(choices: choices), keeping: ordinal)
        while control.isWithinBounds, let next = later.next() { keep(judge(next, &later), of: next) }
      }
    }
  }

  /// Each person is slow alone, and after all those before have been slow.
  private func noteAnswers(in run: BranchRun, _ choices: ForcedChoices) {
    let open = run.answers.filter { ResponseTimes.areOpen(at: $0.step, in: setup.deployment.graph) }
    for (count, answer) in open.enumerated() {
      let slow = ResponseTimes.slowest(at: open.prefix(count).map(\.step), choices, setup.menu)
      answered += [choices, slow].withoutRepeats.map { ($0, answer.step, answer.ordinal) }
    }
  }

  private func keep(_ result: BranchRun, of plan: BranchVariations.Plan) {
    guard let judged = result.judged, result.execution.isComplete else { return }
    guard !result.execution.isEndless else { return omitFaults(ofVariations: 1) }
    // A search that defers combinations has no round left for another path.
    let canBePath = options.triesAdditions && (control.round == .noFault || !options.defersCombinations)
    if canBePath, let first = result.reached.first(where: { !reached.contains($0.key) }) {
      var rest = plan
      rest.faultedActions = first.action...Int.max
      if let path = path(of: rest, result) { control.round == .noFault ? paths.append(path) : search(path) }
    }
    let hasRaces = races != nil && result.execution.firstRest == .settled
    let profile = hasRaces ? result.execution.raceProfile(thinsCounters: setup.thinsRepeats) : nil
    variations.append(Variation(plan: plan, run: judged, raceProfile: profile))
  }

  /// Their cost is known only afterwards, so one shard has them all. Pairs would use up the steps at the first one.
  private func searchVariations() {
    guard stepsForVariations > 0, faults.share.hasRest else { return }
    var single = options
    single.faults = 1
    single.share = .everything
    let own = PathFaults(setup, single, control, alwaysSkipsLoops: true)
    own.raceCandidates = faults.raceCandidates
    own.ends = faults.ends
    let last = control.tally.steps + stepsForVariations
    while control.tally.steps < last, control.isWithinBounds, !variations.isEmpty {
      let variation = variations.removeFirst()
      if let profile = variation.raceProfile { own.raceCandidates.offer(variation.run, profile: profile) }
      own.tryShortFaults(on: variation.plan, number: variation.run.way)
      own.tryLongFaults()
      own.varyDecisions()
    }
    faults.raceCandidates = own.raceCandidates
    faults.ends = own.ends
    sendLaterRequests()
  }

  private func omitVariations() { omitFaults(ofVariations: exchange(&variations, with: []).count) }

  private func omitFaults(ofVariations count: Int) {
    if options.faults > 0, faults.share.hasRest { control.tally.omissions.add(.combinationWithoutFaults, count: count) }
  }

  // MARK: Races

  private func finishRaces(of path: inout Path) {
    reorder(&path, throughHolds: .max)
    guard let state = exchange(&path.races, with: nil) else { return }
    finishedRaces.merge(state.report)
    for holds in state.result.newPaths where options.faults > 0 { branches.add(path.plan, holds: holds) }
  }

  private func reorder(_ path: inout Path, throughHolds holds: Int) {
    guard let races, path.races?.hasTried(holds: holds) == false, var state = exchange(&path.races, with: nil) else {
      return
    }
    let shared = control.sharedProgress()
    func collect(_ runs: inout SearchTally) -> Int {
      control.add(exchange(&runs, with: SearchTally(setup.deployment.graph)), of: setup)
      if shared.report(control.status()) == .stop || control.budget <= 0 { control.tally.isComplete = false }
      return control.isWithinBounds ? control.budget : 0
    }
    if control.isWithinBounds {
      races.advance(&state, throughHolds: holds, crew: control.crew, pace: { _ in shared.pace() }, budget: collect)
      _ = collect(&state.result.tally)
    }
    if state.hasTried(holds: holds) {
      path.races = state
    } else {
      if control.isWithinBounds, holds > 1 { control.stopForSize() }
      control.leave(.bound, count: state.waiting)
      finishedRaces.merge(state.report)
    }
  }
}

extension [PathSearch] {
  /// Nil unless faults were left to representatives.
  var symmetry: Symmetry? { lazy.compactMap(\.faults.selector.symmetry).first }
}
