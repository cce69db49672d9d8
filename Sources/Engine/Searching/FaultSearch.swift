import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Tries single faults, or pairs of faults, and races, and keeps the best run for each violation.
///
/// A load is a group of entry points with the fields that its requests share. Up to `longFaults`, each round goes
/// through all loads before the next one begins, so the cheapest failures show first (docs/pass.md#what-a-check-tries).
struct FaultSearch {
  /// Called with all findings so far, whenever there are more.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  /// Whether the check fails by what was found so far. If set, a long search that fails ends early.
  var isFailing: ((SearchTally, Symmetry?) -> Bool)?
  private(set) var tally: SearchTally
  private(set) var rounds = SearchRounds()
  /// In the order of the setups, and those of them whose faults this shard has a part in.
  private(set) var loads: [PathSearch] = []
  private(set) var ownLoads: [PathSearch] = []
  /// The sum of the lengths of the paths of the first round, which is the same in every shard.
  private(set) var size = 0
  let setups: [RunSetup]
  private let options: SearchOptions
  private let crew: any Crew
  private let hasRaces: Bool

  /// The runs of the last three rounds for each order with up to two holds. It can be off by a factor of four.
  private static let deepRunsPerOrder = 5
  /// The same for each path of a second arrival, which gets faults of its own.
  private static let deepRunsPerArrival = 100

  // With these a small design is searched whole. They are in steps, so that they cost a large one no more time.
  /// What the faults take in the variations that reach nothing new.
  private static let stepsOfVariations = 3_000_000
  /// What the races after a fault take.
  private static let stepsOfRaces = 3_000_000

  /// - Parameter setups: one for each load, all of one design.
  init(_ setups: [RunSetup], _ options: SearchOptions, crew: any Crew) {
    self.setups = setups
    self.options = options
    self.crew = crew
    hasRaces = setups[0].deployment.hasRows || setups.contains { !$0.meetingNodes.isEmpty }
    tally = SearchTally(setups[0].deployment.graph)
  }

  mutating func run(progress: @escaping ProgressHandler = { _ in .goOn }) {
    let control = SearchControl(
      tally, rounds: SearchRound.allCases.filter(needs), options, crew: crew, progress: progress)
    control.onFindings = onFindings
    loads = setups.enumerated().map { PathSearch($1, number: $0, options, control) }
    if options.triesAdditions, options.onlyLoad == nil, !options.skipsRaces {
      for load in loads { load.laterRequests = LaterRequests(after: load.setup, among: setups, options, control) }
    }
    if let isFailing { control.isFailing = { [loads] in isFailing($0, loads.symmetry) } }
    // The loads refer to the control.
    defer { control.isFailing = nil }
    // Every shard does the first two rounds, since they decide how the others are divided.
    findPaths()
    ownLoads = loads.sorted { $0.size < $1.size }
    size = loads.reduce(0) { $0 + $1.size }
    if options.triesAdditions, options.faults > 0 { dealOutSteps() }
    run([.simpleRaces])
    if !options.share.hasRest { control.tally.forgetCounts() }
    let deepRuns = loads.reduce(0) {
      $0 + Self.deepRunsPerOrder * $1.knownOrders + Self.deepRunsPerArrival * $1.arrivalPaths
    }
    let obstacle = obstacle(toDeepRuns: deepRuns)
    // Later requests and the last round choose among the runs of all faults of a load.
    divide { [hasRaces] in hasRaces && obstacle == nil || $0.laterRequests != nil }
    run([.shortFaults, .longFaults])
    if let obstacle {
      control.round = .deepRaces
      control.stop(because: obstacle)
      control.leave(.bound, count: options.share.hasRest ? loads.reduce(0) { $0 + $1.waitingOrders } : 0)
    } else if hasRaces {
      runDeepRounds(ofAbout: deepRuns, control)
    }
    tally = control.tally
    rounds = control.rounds
    if hasRaces, options.skipsRaces { rounds.leave(.simpleRaces, because: .depth) }
    if let obstacle { rounds.leave(.deepRaces, because: obstacle) }
  }

  /// Nil for a design without races.
  var raceReport: RaceReport? {
    guard hasRaces else { return nil }
    return ownLoads.filter(\.faults.share.hasRest).reduce(into: RaceReport()) { $0.merge($1.raceReport) }
  }

  private func needs(_ round: SearchRound) -> Bool {
    switch round {
    case .noFault: true
    case .simpleRaces, .deepRaces: hasRaces
    case .shortFaults, .longFaults: options.faults > 0
    case .faultsAfterRaces, .racesAfterFaults: hasRaces && options.faults > 0
    }
  }

  private func run(_ rounds: [SearchRound]) {
    for round in rounds {
      for load in ownLoads { load.run(round) }
    }
  }

  private func obstacle(toDeepRuns runs: Int) -> SearchRounds.Stop? {
    switch options.depth {
    case .faults: runs > options.optionalRuns ? .depth : nil
    case .full: loads.contains(where: \.hasTooManyRaces) ? .size : nil
    }
  }

  /// A step needs its faults in only one load. Those of a single request come first: their faults cost least, and no
  /// other request hides what they do.
  private func findPaths() {
    var reached: Set<UInt64> = []
    for load in loads.filter({ $0.setup.load.count == 1 }) + loads.filter({ $0.setup.load.count != 1 }) {
      if load.setup.load.count != 1 { load.reached = reached }
      load.run(.noFault)
      reached.formUnion(load.reached)
    }
  }

  /// Each load has its own part, so that shards end at the same runs.
  private func dealOutSteps() {
    let varied = loads.filter(\.hasVariations)
    for load in varied { load.stepsForVariations = Self.stepsOfVariations / varied.count }
    // A single request races only with timers.
    let pairs = loads.filter { $0.setup.load.count > 1 }
    let racing = pairs.isEmpty ? loads : pairs
    for load in racing where options.deepensRaces { load.stepsForRaces = Self.stepsOfRaces / racing.count }
  }

  /// Gives each of these loads to one shard, with all its faults. The faults of the others are divided.
  private mutating func divide(keepingWhole isWhole: (PathSearch) -> Bool) {
    ownLoads = ownLoads.indices.filter { !isWhole(ownLoads[$0]) || options.share.takes($0) }.map { ownLoads[$0] }
    for load in ownLoads where isWhole(load) { load.faults.share = .everything }
  }

  private func runDeepRounds(ofAbout runs: Int, _ control: SearchControl) {
    let deep = SearchRound.allCases.filter { $0 > .longFaults }
    switch options.depth {
    case .full:
      if runs > options.optionalRuns, control.isWithinBounds, control.isFailing?(control.tally) == false {
        control.deepRuns = runs
      }
      run(deep)
    case .faults:
      // The estimate can be far too low. Each load has its own bound, so that shards end at the same runs.
      for load in ownLoads {
        control.lastOptionalRun = control.tally.runs + options.optionalRuns
        for round in deep { load.run(round) }
      }
    }
  }
}
