import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Makes random runs: the round before a PASS, and those of `--seeds`
/// (Sources/Engine/Searching/README.md#the-random-round).
///
/// All worlds first run without faults, in every shard. The faults are then dealt out, most of them to the worlds that
/// reach rare steps, and each shard runs those of its share of the worlds.
struct RandomSearch: Sendable {
  enum Purpose: Equatable, Sendable {
    /// At most one fault in a run. The draws ignore `--seed`, so that it cannot change the verdict.
    case round(draws: UInt64)
    /// One to four faults in a run, and another seed in each world.
    case seeds
  }

  /// The run of a world without faults.
  private struct Survey: Sendable {
    let number: Int
    let steps: Int
    /// Indexed by step; empty if the run does not end, and so gets no faults.
    let reached: [Bool]
    let identity: Identity
  }

  /// Equal for worlds whose runs without faults are the same.
  private struct Identity: Hashable, Sendable {
    let load: Load
    let choices: ForcedChoices
    let seed: UInt64
  }

  /// As `FaultSearch.onFindings`.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  private let worlds: Worlds
  private let usual: RunSetup
  private let purpose: Purpose
  private let options: SearchOptions
  private let crew: any Crew

  private static let runsPerWorld = 10
  /// `--seeds` deals out its faults in blocks, so that a budget does not end before the first of them.
  private static let runsPerBlock = 2_000
  /// The round has fewer runs if its worlds are longer than this on average.
  private static let stepsPerRun = 2_000
  /// A run of the round that has broken nothing is given up after so many steps more than ten times those of its world.
  private static let stepsAfterFault = 20_000

  /// - Parameter usual: any load of the design.
  init(_ usual: RunSetup, _ purpose: Purpose, _ options: SearchOptions, crew: any Crew) {
    worlds = Worlds(usual)
    self.usual = usual
    self.purpose = purpose
    self.options = options
    self.crew = crew
  }

  func run(_ count: Int, into tally: inout SearchTally, progress: @escaping ProgressHandler) {
    // An earlier search that was cut short does not stop this one.
    let wasComplete = exchange(&tally.isComplete, with: true)
    let size = purpose == .seeds ? Self.runsPerBlock : max(1, count)
    var done = 0
    while done < count, tally.isComplete {
      let block = done..<min(count, done + size)
      run(block, of: count, into: &tally, progress: progress)
      done = block.upperBound
    }
    if options.share.hasRest { tally.omissions.add(.bound, count: count - done) }
    if !wasComplete { tally.isComplete = false }
  }

  private func run(_ block: Range<Int>, of all: Int, into tally: inout SearchTally, progress: @escaping ProgressHandler)
  {
    let count = block.count
    let shared = SharedProgress(tally.status(of: .seeds, after: block.lowerBound, of: all), progress)
    let limit = purpose == .seeds ? options.stateLimit : nil
    let surveys = tally.cost < limit ?? .max ? surveys(for: block, shared) : []
    tally.isComplete = !surveys.isEmpty && shared.pace() == .goOn
    let weights = stepWeights(surveys)
    let runs = purpose == .seeds ? count : min(count, surveys.count * Self.runsPerWorld) - surveys.count
    // A small design has few different worlds, and the first of each kind gets the faults of all.
    let distinct = Array(zip(surveys, deal(runs, to: surveys, by: weights))).grouped(by: \.0.identity).map { alike in
      (alike[0].0, alike.reduce(0) { $0 + $1.1 })
    }
    let own = distinct.filter { options.share.takes($0.0.number + 1) }
    var left = surveys.isEmpty ? count : own.reduce(0) { $0 + $1.1 }
    var waiting = own.makeIterator()
    crew.pipeline { unread -> (@Sendable () -> (Int, SearchTally))? in
      guard tally.isComplete, unread < SearchControl.window, let (survey, faults) = waiting.next() else { return nil }
      return { (faults, search(survey, faults: faults, weights, pace: shared.pace)) }
    } receive: { faults, result in
      let pace = shared.report(tally.status(of: .seeds, after: block.upperBound - left, of: all))
      let known = tally.found.count
      guard tally.accept(result, pace: pace, limit: limit) else { return }
      if tally.found.count > known { onFindings?(tally.findings) }
      left -= faults
    }
    if left > 0 { tally.isComplete = false }
    tally.omissions.add(.bound, count: left)
  }

  // MARK: Worlds

  private func draws(of number: Int) -> Draws {
    let seed = if case .round(let draws) = purpose { draws } else { ~options.seed }
    return Draws(seed: seed)[.world, UInt64(number)]
  }

  private func world(_ number: Int) -> World {
    worlds.world(draws(of: number), seed: purpose == .seeds ? options.seed &+ UInt64(number + 1) : options.seed)
  }

  private func surveys(for runs: Range<Int>, _ progress: SharedProgress) -> [Survey] {
    let first = runs.lowerBound / Self.runsPerWorld
    let count = (runs.count + Self.runsPerWorld - 1) / Self.runsPerWorld
    var steps = purpose == .seeds ? Int.max : count * Self.stepsPerRun
    var surveys: [Survey] = []
    crew.pipeline { unread -> (@Sendable () -> Survey)? in
      let number = first + surveys.count + unread
      guard unread < SearchControl.window, number < first + count, steps > 0, progress.pace() == .goOn else {
        return nil
      }
      return {
        let world = world(number)
        var run = world.start([])
        run.finish(pace: progress.pace)
        let hasEnded = run.isComplete && !run.isEndless
        return Survey(
          number: number, steps: run.simulator.steps, reached: hasEnded ? run.coverage.steps : [],
          identity: Identity(load: run.load, choices: run.simulator.forced, seed: world.setup.seed))
      }
    } receive: { survey in
      guard steps > 0 else { return }
      steps -= survey.steps
      surveys.append(survey)
    }
    return surveys
  }

  /// Indexed by step. The last is that of the faults at no step.
  private func stepWeights(_ surveys: [Survey]) -> [Int] {
    var counts = Array(repeating: 0, count: usual.deployment.graph.steps.count)
    for survey in surveys {
      for step in survey.reached.indices where survey.reached[step] { counts[step] += 1 }
    }
    return (counts + [surveys.count]).map { RandomFaults.fullWeight / max(1, $0) }
  }

  /// How many runs with faults each world gets.
  private func deal(_ runs: Int, to surveys: [Survey], by weights: [Int]) -> [Int] {
    let shares = surveys.map { survey in
      survey.reached.isEmpty ? 0 : zip(survey.reached + [true], weights).reduce(0) { $0 + ($1.0 ? $1.1 : 0) }
    }
    let total = max(1, shares.reduce(0, +))
    var before = 0
    func dealt(_ share: Int) -> Int { total.dividingFullWidth(share.multipliedFullWidth(by: runs)).quotient }
    return shares.map { share in
      defer { before += share }
      return dealt(before + share) - dealt(before)
    }
  }

  // MARK: Faults

  private func search(_ survey: Survey, faults count: Int, _ weights: [Int], pace: @escaping @Sendable () -> Pace)
    -> SearchTally
  {
    let world = world(survey.number)
    var tally = usual.blankTally
    let path = ExecutionPath(.init(choices: survey.identity.choices), number: 0, world.setup, pace: pace)
    tally.isComplete = !path.run.isStopped
    if purpose != .seeds { take(path.run, in: world, number: survey.number, into: &tally) }
    let faults = RandomFaults(path.sites.withoutRepetitions(), usual.menu, deadlines: worlds.deadlines) {
      weights[$0?.index ?? weights.count - 1]
    }
    let all = (0..<count).map { draws(of: survey.number)[.fault, UInt64($0)] }
    if purpose == .seeds {
      trySeveral(all.map(faults.several), in: world, survey, into: &tally, pace: pace)
    } else {
      trySingle(all.compactMap(faults.site), in: world, survey, into: &tally, pace: pace)
    }
    return tally
  }

  private func trySeveral(
    _ schedules: [[Fault]], in world: World, _ survey: Survey, into tally: inout SearchTally, pace: () -> Pace
  ) {
    for faults in schedules where tally.isComplete {
      var run = world.start(faults)
      run.finish(pace: pace)
      tally.isComplete = run.isComplete
      take(run, in: world, number: survey.number, into: &tally)
    }
  }

  /// Each run continues from a snapshot taken just before its fault.
  private func trySingle(
    _ sites: [FaultSite], in world: World, _ survey: Survey, into tally: inout SearchTally,
    pace: @escaping @Sendable () -> Pace
  ) {
    var cursor = Trail(world.start([]), usual.menu)
    var waiting = sites.grouped(by: \.offer.fault).map { $0[0] }.sorted { $0.action < $1.action }.makeIterator()
    // A design without choices has a single world, so its runs need the crew too.
    crew.pipeline { unread -> (@Sendable () -> Boxed<Execution>?)? in
      guard tally.isComplete, unread < 4 * crew.jobs, let site = waiting.next() else { return nil }
      cursor.advance(to: site.action, isWalking: false, pace: pace)
      return { [cursor] in
        var trail = cursor
        guard trail.include(site, usual.planner) else { return nil }
        trail.finish(within: 10 * survey.steps + Self.stepsAfterFault, pace: pace)
        if !trail.run.isComplete, trail.run.judgement.hasViolation { trail.finish(skipsLoops: true, pace: pace) }
        return Boxed(wrappedValue: trail.run)
      }
    } receive: { result in
      guard tally.isComplete, let run = result?.wrappedValue else { return }
      tally.isComplete = !run.isStopped
      take(run, in: world, number: survey.number, into: &tally)
    }
  }

  /// Only a run that is judged counts.
  private func take(_ run: Execution, in world: World, number: Int, into tally: inout SearchTally) {
    guard !run.isStopped, run.isComplete || purpose == .seeds else { return }
    let ranks = run.faults.indices.map { FaultMenu.Rank(.poison, $0, nth: tally.runs) }
    var judged = SearchTally.Run(
      run, faults: run.faults, ranks: ranks, seed: world.setup.seed, choices: run.simulator.forced, way: number)
    judged.isRandom = true
    guard purpose == .seeds else { return tally.takeFailures(of: judged, sharing: world.setup.same) }
    var own = usual.blankTally
    own.note(state: run.stateHash)
    own.coverage = run.coverage
    own.take(judged)
    tally.merge(own, sharing: world.setup.same)
  }
}
