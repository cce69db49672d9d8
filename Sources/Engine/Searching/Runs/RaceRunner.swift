import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// Executes the schedules of one race search.
///
/// What a hold waits for decides only when it ends. So the schedules that differ in nothing else are forks of one run,
/// and those whose event never occurs are all abandoned at the same step, with the same result.
struct RaceRunner: Sendable {
  typealias Schedule = RaceSearch.Schedule

  struct Trial: Sendable {
    /// Its faults are those of the base. Nil for the run without further holds, which has been judged before.
    var run: SearchTally.Run?
    var isComplete = false
    /// Nil if an earlier trial was the same run.
    var order: AccessOrder?
    var signature: UInt64 = 0
    /// Nil unless a timer keeps firing in the run.
    var behaviour: UInt64?
    var isOvertaken = false
    /// As `Simulator.passedLastHold`.
    fileprivate(set) var passed: [StepID?] = []
    var coverage: SearchCoverage
  }

  /// As `RaceSearch.reusesRuns`.
  var reusesRuns = true

  private let setup: RunSetup
  private let base: SearchTally.Run
  private let owners: [Bool]
  private let hasSweeps: Bool
  private let snapshots: [OrderedRun]
  /// By `Schedule.openEnded`, the run in which the last hold was abandoned. For lookup only.
  private var abandoned: [[RaceSearch.Hold]: Trial] = [:]

  /// How many snapshots of the base run are kept, at equal distances, for its other orders to continue from.
  private static let snapshots = 24
  /// Bounds the memory of `abandoned`. A forgotten run is made again.
  private static let mostAbandoned = 4_096

  /// - Parameter owners: as `RaceSearch.owners`.
  init(_ setup: RunSetup, base: SearchTally.Run, owners: [Bool], pace: () -> Pace) {
    self.setup = setup
    self.base = base
    self.owners = owners
    let start = setup.start(base.faults, base.choices)
    hasSweeps = !start.deployment.pollers(under: start.load).isEmpty
    var run = OrderedRun(start, thinsCounters: setup.thinsRepeats)
    snapshots = stride(from: 0, through: base.steps, by: 1 + base.steps / Self.snapshots).map { step in
      run.finish(atStep: step, pace: pace)
      return run
    }
  }

  mutating func trials(of batch: [Schedule], crew: any Crew, pace: @escaping @Sendable () -> Pace) -> [Trial] {
    let groups = Array(batch.indices).grouped { batch[$0].openEnded }
    let results = crew.map(groups.count) { [self] in run(atOneGate: groups[$0].map { batch[$0] }, pace: pace) }
    if abandoned.count > Self.mostAbandoned { abandoned = [:] }
    var trials = [Trial?](repeating: nil, count: batch.count)
    for (group, result) in zip(groups, results) {
      abandoned[batch[group[0]].openEnded] = result.abandoned
      for (position, trial) in zip(group, result.trials) { trials[position] = trial }
    }
    return trials.compactMap { $0 }
  }

  private func run(atOneGate schedules: [Schedule], pace: () -> Pace) -> (trials: [Trial], abandoned: Trial?) {
    var known = abandoned[schedules[0].openEnded]
    lazy var held = start(schedules[0].openEnded)
    var trials: [Trial] = []
    for schedule in schedules {
      let last = schedule.holds.last.flatMap { reusesRuns && hasRecordedEnd($0) ? $0 : nil }
      if let known, let last, known.passed.count(where: { $0 == last.until }) < last.times {
        trials.append(known)
      } else if pace() == .stop {
        // A run asks only every few hundred actions, and the rest of this one may be shorter.
        trials.append(Trial(coverage: SearchCoverage(setup.deployment.graph)))
      } else {
        let fork = last.flatMap { schedules.count > 1 ? held.fork(endingLastHoldLike: $0.fault, pace: pace) : nil }
        var trial = finish(fork ?? start(schedule.holds), isBase: schedule.holds.isEmpty, pace: pace)
        trials.append(trial)
        trial.order = nil
        if trial.isComplete, !trial.isOvertaken { known = trial }
      }
    }
    return (trials, known)
  }

  /// A step without a row ends a hold when it ends, and the simulator does not record that.
  private func hasRecordedEnd(_ hold: RaceSearch.Hold) -> Bool {
    hold.until.map { setup.deployment.graph[$0].row != nil } ?? true
  }

  private func start(_ holds: [RaceSearch.Hold]) -> OrderedRun {
    OrderedRun.resuming(snapshots, under: holds.map { $0.fault })
  }

  private func finish(_ ordered: consuming OrderedRun, isBase: Bool, pace: () -> Pace) -> Trial {
    ordered.finish(pace: pace)
    let run = ordered.execution
    var trial = Trial(isComplete: run.isComplete, coverage: run.coverage)
    guard run.isComplete else { return trial }
    if !isBase {
      trial.run = base
      trial.run?.judgement = run.judgement
      trial.run?.steps = run.simulator.steps
    }
    trial.order = ordered.order
    // Compare event orders only at nodes that have rows, or each upstream node would double the number of orders.
    // Swapping the two triggers counts as a new order: it needs other delays, and so leads to other event swaps.
    trial.signature = ordered.order.signature(at: owners)
    if hasSweeps { trial.behaviour = ordered.order.behaviour }
    trial.isOvertaken = run.simulator.isLastHoldOvertaken
    trial.passed = run.simulator.passedLastHold
    return trial
  }
}
