import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// Random schedules of faults: for each seed some kinds of fault are possible and others are not, so that no kind hides
/// what another would show, and one to four faults strike at places of the calm run.
struct RandomFaults: Sendable {
  let deployment: Deployment
  /// Everything that can strike in the calm run, in a fixed order.
  let offers: [FaultSite.Offer]
  /// How long the calm run takes.
  let length: SimDuration

  /// The faults of one seed, in the order in which they were drawn. None where every coin fell the other way.
  func faults(_ seed: UInt64) -> [Fault] {
    var generator = SeededGenerator(seed: seed).fork(label: "swarm")
    let isPossible = SearchedFault.all.map { _ in generator.next(below: 2) == 0 }
    let possible = offers.map(\.fault).filter { fault in
      SearchedFault(fault).position.map { isPossible[$0] } ?? false
    }
    guard !possible.isEmpty else { return [] }
    let texts = FaultText(graph: deployment.graph)
    var faults: [Fault] = []
    for _ in 0...generator.next(below: 4) {
      var fault = possible[Int(generator.next(below: UInt64(possible.count)))]
      if generator.next(below: 4) == 0 { moveToInstant(&fault, &generator) }
      fault.text = texts.text(of: fault)
      if !faults.contains(fault) { faults.append(fault) }
    }
    return faults
  }

  /// Nothing but points is tried by the systematic search: here a crash or an outage may begin between any two.
  private func moveToInstant(_ fault: inout Fault, _ generator: inout SeededGenerator) {
    guard [.required, .optional].contains(fault.kind.keyword.points) else { return }
    let milliseconds = UInt64(max(1, length.microseconds / 1_000))
    fault.point = .at(.start + .milliseconds(Int64(generator.next(below: milliseconds))))
    fault.nth = 1
  }
}

/// Tries random schedules, each by a seed that makes it again.
struct RandomSearch {
  let setup: RunSetup
  let random: RandomFaults
  let crew: any Crew
  /// The first of the seeds; the others follow it.
  let firstSeed: UInt64
  /// The seeds that are this search's to try.
  let share: Share
  /// As `FaultSearch.onFindings`.
  let onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?

  func run(_ count: Int, into tally: inout SearchTally, limit: Int?, progress: @escaping ProgressHandler) {
    let shared = SharedProgress(tally.status(of: .seeds, after: 0, of: count), progress)
    var numbers = (0..<count).lazy.filter { share.takes($0 + 1) }.makeIterator()
    var left = share.pieces(upTo: count) - share.pieces(upTo: 0)
    // An earlier search that was cut short does not stop this one.
    let wasComplete = tally.isComplete
    tally.isComplete = left == 0 || shared.pace() == .goOn && tally.cost < limit ?? .max
    crew.pipeline { unread -> (@Sendable () -> (Int, SearchTally))? in
      guard tally.isComplete, unread < SearchControl.window, let number = numbers.next() else { return nil }
      return { (number, attempt(firstSeed &+ UInt64(number), pace: shared.pace)) }
    } receive: { number, result in
      let pace = shared.report(tally.status(of: .seeds, after: number, of: count))
      let known = tally.found.count
      guard tally.accept(result, pace: pace, limit: limit) else { return }
      if tally.found.count > known { onFindings?(tally.findings) }
      left -= 1
    }
    if left > 0 || !wasComplete { tally.isComplete = false }
    tally.omissions.add(.bound, count: left)
  }

  private func attempt(_ seed: UInt64, pace: () -> Pace) -> SearchTally {
    var tally = SearchTally(setup.deployment.graph)
    let faults = random.faults(seed)
    var run = setup.start(faults, .none, seed: seed)
    run.finish(pace: pace)
    if !run.isComplete { tally.isComplete = false }
    guard !run.isStopped else { return tally }
    tally.note(state: run.stateHash)
    let injector = run.simulator.injector
    tally.coverage.take(run.judge, struckBy: (0..<injector.count).filter(injector.hasInjected).map { faults[$0] })
    // Behind everything systematic, in the order of the seeds.
    let ranks = faults.indices.map {
      FaultMenu.Rank(.poison, 1 << 15 + $0, nth: Int(truncatingIfNeeded: seed &- firstSeed))
    }
    tally.take(
      SearchTally.Run(
        judgement: run.judgement, faults: faults, ranks: ranks, steps: run.simulator.steps, seed: seed, isRandom: true))
    return tally
  }
}
