import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Sends a second request after the runs of a single one (Sources/Engine/Searching/README.md#a-later-request).
///
/// The requests of a usual load overlap, so none of them meets what another has left behind: a claim that was rolled
/// back, or a lock that has expired. The load of such a run is one of those, with its requests further apart.
final class LaterRequests {
  /// The mildest run for each state in which a single request leaves its rows and effects.
  struct Ends: Sendable {
    fileprivate var best = BestRuns<UInt64, SearchTally.Run>()

    mutating func offer(_ run: SearchTally.Run, endOf execution: Execution) {
      guard execution.firstRest == .settled else { return }
      var profile = Fingerprinter()
      profile.feed(execution.judge.restProfile)
      // A request that a sweep has repaired was in another state before that.
      for isBegun in execution.coverage.steps { profile.feed(isBegun) }
      profile.feed(execution.recoveryStep == nil)
      execution.plannedFacts.feedDemands(into: &profile)
      best.keep(run, for: profile.value, SearchTally.Standing(run))
    }

    mutating func merge(_ other: Ends) { best.merge(other.best) { _ in } }
  }

  /// A load of two requests that begins like the single one.
  private struct Pair: Sendable {
    /// Its position among all loads.
    let number: Int
    let setup: RunSetup
    let longestDistance: SimDuration
  }

  private let first: RunSetup
  private let pairs: [Pair]
  private let options: SearchOptions
  private let control: SearchControl
  /// The profiles of the ends that have had their second request. For lookup only.
  private var followed: Set<UInt64> = []

  /// Of the branches of the second request, at one distance.
  private static let mostCombinations = 32

  /// Nil unless `first` is a single request, and some of the loads add a second one with its fields.
  init?(after first: RunSetup, among loads: [RunSetup], _ options: SearchOptions, _ control: SearchControl) {
    func entry(of setup: RunSetup) -> Int? { setup.load.starts.first ?? setup.deployment.graph.defaultEntryPoint }
    guard first.load.count == 1 else { return nil }
    let fitting = loads.enumerated().filter {
      $1.load.count == 2 && $1.load.canBeSpaced && entry(of: $1) == entry(of: first)
    }
    guard !fitting.isEmpty else { return nil }
    let limits = DistanceLimits(first.deployment)
    pairs = fitting.map { Pair(number: $0, setup: $1, longestDistance: limits[$1.load]) }
    self.first = first
    self.options = options
    self.control = control
  }

  /// Skips the ends that an earlier call had.
  func follow(_ ends: Ends) {
    let bases = ends.best.entries.filter { followed.insert($0.key).inserted }.map(\.value)
    for pair in pairs {
      control.run(bases.count, of: pair.setup.spaced(by: .seconds(1))) {
        index, _, progress -> (@Sendable () -> (SearchTally, Void))? in
        { [first, options] in
          (Self.runs(after: bases[index], of: first, as: pair, options, pace: progress.pace), ())
        }
      }
    }
  }

  private static func runs(
    after base: SearchTally.Run, of first: RunSetup, as pair: Pair, _ options: SearchOptions,
    pace: () -> Pace
  ) -> SearchTally {
    var alone = first.start(base.faults, base.choices)
    alone.recoveryMode = .never
    alone.finish(pace: pace)
    var tally = pair.setup.blankTally
    tally.isComplete = alone.isComplete
    // They rank behind the other runs of their load.
    let paths = SearchTally.Place.pathsPerLoad
    let way = pair.number * paths + paths / 4 * 3 + base.way % paths
    let range = distances(after: alone, as: pair)
    if range.upperBound > pair.longestDistance { tally.omissions.add(.distantRequest) }
    for distance in distances(in: range, after: base, as: pair, pace: pace) {
      let setup = pair.setup.spaced(by: distance)
      var branches = BranchVariations(
        from: .init(choices: base.choices, holds: base.faults), keeping: alone.simulator.choiceCount)
      var combinations = 0
      while tally.isComplete {
        if branches.remaining == 0 { combinations += 1 }
        guard combinations <= mostCombinations, let plan = branches.next() ?? branches.nextCombination() else { break }
        let ranks = base.ranks + [FaultMenu.Rank(.hold, 0, nth: tally.runs)]
        tally.merge(BranchRun(plan, number: way, ranks: ranks, setup, options, &branches, pace: pace).tally)
      }
      tally.omissions.add(.branchCombination, count: branches.untried)
    }
    return tally
  }

  /// From right after the first request has come to rest, until after every deadline.
  private static func distances(after alone: Execution, as pair: Pair) -> ClosedRange<SimDuration> {
    func round(above length: SimDuration) -> SimDuration {
      .round(from: length, to: length.permille(1_250) + .milliseconds(1_100))
    }
    let rest = alone.simulator.now - .start
    let nearest = min(round(above: rest), TypedDuration.longest)
    guard pair.setup.hasAgingState else { return nearest...nearest }
    let farthest = min(round(above: rest + pair.setup.menu.beyondAllDeadlines), TypedDuration.longest)
    return nearest...max(nearest, farthest)
  }

  /// Both ends of the range, and the moment just before each deadline. Shortest first.
  private static func distances(
    in range: ClosedRange<SimDuration>, after base: SearchTally.Run, as pair: Pair, pace: () -> Pace
  ) -> [SimDuration] {
    let nearest = min(range.lowerBound, pair.longestDistance)
    let farthest = min(range.upperBound, pair.longestDistance)
    var run = pair.setup.spaced(by: farthest).start(base.faults, base.choices)
    run.watchDeadlines()
    run.finish(after: .start + farthest, pace: pace)
    let earlier = run.deadlines?.lengths(shorterThan: farthest, from: .start) ?? []
    return (earlier + [nearest, farthest]).filter { $0 > Load.usualDistance }.sorted().withoutRepeats
  }
}

extension RunSetup {
  /// True if what a request leaves behind can change while nothing else happens.
  fileprivate var hasAgingState: Bool {
    let graph = deployment.graph
    return menu.forgetsKeys || graph.steps.contains { $0.row?.older != nil }
      || graph.nodes.contains { $0.lockLease?.finite != nil }
  }
}
