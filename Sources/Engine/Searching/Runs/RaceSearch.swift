import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Searches for races by trying the orders in which a run's work can access database rows (docs/runtime.md#races).
///
/// Dynamic partial-order reduction, breadth first. Two events conflict if they access one row and one of them writes,
/// or arrive at a node that cannot take both at once. A `hold` fault delays the earlier event past the later one, and
/// each new order has its own pairs reversed in turn. So the first run with a violation has the fewest holds.
struct RaceSearch: Sendable {
  /// Limits of a race search. All runs with up to `holds` injected delays are made; others only within `runs` in total.
  struct Bounds: Sendable {
    let holds: Int
    let runs: Int

    /// After this many runs of a design with a sweep, only an order with a new `AccessOrder.behaviour` leads to
    /// optional ones. The firings of a timer have countless orders that differ in nothing else.
    var runsOfSweep = Int.max

    static let withoutFault = Bounds(holds: 2, runs: 3_000, runsOfSweep: 100)
    static let withFault = Bounds(holds: 1, runs: 50, runsOfSweep: 0)
    /// The hard limit on runs in a race search. A search that hits it with required orders untried is incomplete.
    static let mostRuns = 50_000
  }

  struct Result: Sendable {
    var tally: SearchTally
    var report = RaceReport()
    /// The delays (`hold` faults) of each run that first produced a row access result unseen in the undelayed run.
    var newPaths: [[Fault]] = []
  }

  /// The tests turn this off for a reference search, to show that it loses nothing.
  var reusesRuns = true
  private let setup: RunSetup
  /// Indexed by machine: true for the nodes and brokers whose messages can lead to an access to a database row.
  private let upstream: [Bool]
  /// Indexed by machine: true for the nodes with a step that reads or writes a database row.
  private let owners: [Bool]

  private let hasSweeps: Bool
  /// How many snapshots of the base run are kept, at equal distances, for its other orders to continue from.
  private static let snapshots = 24
  /// Schedules handed to the crew at a time. Each keeps the order of its run until the batch has been read.
  private static let batch = 256

  init(_ setup: RunSetup) {
    self.setup = setup
    let graph = setup.deployment.graph
    hasSweeps = !setup.deployment.sharing(setup.load.same).pollers.isEmpty
    let handlers = graph.steps.filter { $0.row != nil }.map(\.handler)
    func marking(_ machines: [MachineID]) -> [Bool] {
      let marked = Set(machines)
      return (0..<setup.deployment.firstReplica).map { marked.contains(MachineID($0)) }
    }
    owners = marking(handlers.map { setup.deployment.machine(of: graph[$0].node) })
    upstream = marking(
      GraphIndex(graph).flow().reversed.reached(from: handlers.map(\.index)).compactMap { vertex in
        let channel = vertex - graph.handlers.count
        return channel < 0
          ? setup.deployment.machine(of: graph.handlers[vertex].node) : setup.deployment.brokers[channel]
      })
  }

  private struct Trial: Sendable {
    /// Its faults are those of the base. Nil for the run without further holds, which has been judged before.
    var run: SearchTally.Run?
    var isComplete = false
    var order: UInt64 = 0
    var behaviour: UInt64 = 0
    var outcomes: [UInt64] = []
    /// Computes the schedules that each swap two conflicting events of this run. Lazy, as most runs are duplicates.
    var reversals: @Sendable () -> [Schedule] = { [] }
    var isOvertaken = false
    /// As `Simulator.passedLastHold`.
    var passed: [StepID?] = []
    var coverage: SearchCoverage

    /// The same run once more, which has no new outcome and is not reversed again.
    var repetition: Trial {
      var trial = self
      trial.outcomes = []
      trial.reversals = { [] }
      return trial
    }
  }

  /// - Parameters:
  ///   - base: a run that has already been checked. All its faults stay in every run of the search.
  ///   - pace: called with the number of runs so far.
  func explore(_ base: SearchTally.Run, within bounds: Bounds, crew: any Crew, pace: @escaping @Sendable (Int) -> Pace)
    -> Result
  {
    var result = Result(tally: SearchTally(setup.deployment.graph))
    var (orders, outcomes) = (LookupTable<UInt64, Bool>(), LookupTable<UInt64, Bool>())
    var (planned, behaviours) = (LookupTable<Plan, Bool>(), LookupTable<UInt64, Bool>())
    var (level, depth, runs) = ([Schedule()], 0, 0)
    var abandoned = LookupTable<Plan, Trial>()
    let snapshots = snapshots(of: base) { pace(0) }
    while !level.isEmpty {
      guard runs + level.count <= (depth <= bounds.holds ? Bounds.mostRuns : bounds.runs) else {
        result.report.holds = min(depth - 1, result.report.holds ?? .max)
        result.tally.isComplete = depth > bounds.holds
        result.tally.omissions.add(result.tally.isComplete ? .raceOrder : .bound, count: level.count)
        break
      }
      var next: [Schedule] = []
      while !level.isEmpty {
        let batch = Array(level.prefix(Self.batch))
        level.removeFirst(batch.count)
        let trials = trials(of: batch, reusing: &abandoned, crew: crew) { [runs] holds in
          attempt(holds, on: base, from: snapshots) { pace(runs) }
        }
        for (position, (schedule, trial)) in zip(batch, trials).enumerated() {
          runs += 1
          guard trial.isComplete else {
            result.tally.isComplete = false
            result.tally.omissions.add(.bound, count: batch.count - position + level.count + next.count)
            return result
          }
          if var run = trial.run {
            // The tally keeps the faults of a run only for a violation, so no other run needs their text.
            run.faults += run.judgement.hasViolation ? named(schedule.holds) : schedule.holds.map { $0.fault }
            run.ranks.append(FaultMenu.Rank(.hold, depth, nth: runs))
            result.tally.take(run)
          }
          result.tally.coverage.merge(trial.coverage)
          if trial.outcomes.count(where: { outcomes.insert($0) }) > 0, depth > 0 {
            result.newPaths.append(named(schedule.holds))
          }
          if !trial.isOvertaken, let holds = schedule.fallback, planned.insert(Plan(holds: holds)) {
            level.append(Schedule(holds: holds))
          }
          guard orders.insert(trial.order) else { continue }
          if hasSweeps, !behaviours.insert(trial.behaviour), depth >= bounds.holds, runs > bounds.runsOfSweep {
            result.report.holds = result.report.holds ?? depth
            result.tally.omissions.add(.raceOrder)
            continue
          }
          next += trial.reversals().filter { planned.insert(Plan(holds: $0.holds)) }
        }
      }
      (level, depth) = (next, depth + 1)
    }
    result.report.orders = orders.count
    return result
  }

  // MARK: Running

  /// Runs the schedules, except those whose run is known.
  ///
  /// What a hold waits for decides only when it ends. So all holds at one gate whose event never occurs are
  /// abandoned at the same step, and give the same run.
  private func trials(
    of batch: [Schedule], reusing abandoned: inout LookupTable<Plan, Trial>, crew: any Crew,
    attempt: @escaping @Sendable ([Hold]) -> Trial
  ) -> [Trial] {
    var positions = LookupTable<Plan, [Int]>()
    for position in batch.indices { positions.update(batch[position].openEnded, default: []) { $0.append(position) } }
    let groups = positions.keys.map { (plan: $0, positions: positions[$0] ?? [], known: abandoned[$0]) }
    let results = crew.map(groups.count) { group in
      var known = groups[group].known
      let trials = groups[group].positions.map { position in
        let holds = batch[position].holds
        if let known, let last = holds.last, waitsInVain(last, in: known) { return known }
        let trial = attempt(holds)
        if reusesRuns, trial.isComplete, !trial.isOvertaken { known = trial.repetition }
        return trial
      }
      return (trials: trials, known: known)
    }
    var trials = [Trial?](repeating: nil, count: batch.count)
    for (group, result) in zip(groups, results) {
      abandoned[group.plan] = result.known
      for (position, trial) in zip(group.positions, result.trials) { trials[position] = trial }
    }
    return trials.compactMap { $0 }
  }

  private func waitsInVain(_ hold: Hold, in abandoned: Trial) -> Bool {
    // A step without a row ends a hold when it ends, and that is not recorded.
    if let step = hold.until, setup.deployment.graph[step].row == nil { return false }
    return abandoned.passed.count { $0 == hold.until } < hold.times
  }

  private func snapshots(of base: SearchTally.Run, pace: () -> Pace) -> [OrderedRun] {
    var run = OrderedRun(setup.start(base.faults, base.choices))
    return stride(from: 0, through: base.steps, by: 1 + base.steps / Self.snapshots).map { step in
      run.finish(atStep: step, pace: pace)
      return run
    }
  }

  private func attempt(_ holds: [Hold], on base: SearchTally.Run, from snapshots: [OrderedRun], pace: () -> Pace)
    -> Trial
  {
    // A run asks only every few hundred actions, and the rest of this one may be shorter.
    guard pace() == .goOn else { return Trial(coverage: SearchCoverage(setup.deployment.graph)) }
    var resumed = OrderedRun.resuming(snapshots, under: holds.map { $0.fault })
    resumed.finish(pace: pace)
    let run = resumed.execution
    let order = resumed.order
    var trial = Trial(isComplete: run.isComplete, coverage: run.coverage)
    guard run.isComplete else { return trial }
    if !holds.isEmpty {
      var judged = base
      (judged.judgement, judged.steps) = (run.judgement, run.simulator.steps)
      trial.run = judged
    }
    // Compare event orders only at nodes that have rows, or each upstream node would double the number of orders.
    // Swapping the two triggers counts as a new order: it needs other delays, and so leads to other event swaps.
    trial.order = order.signature(at: owners)
    if hasSweeps { trial.behaviour = order.behaviour }
    trial.outcomes = order.events.compactMap { $0.access?.kind }
    trial.isOvertaken = run.simulator.isLastHoldOvertaken
    trial.passed = run.simulator.passedLastHold
    let inherited = base.faults.count(where: \.kind.isHold)
    trial.reversals = { reversals(in: order, holds: holds, behind: inherited) }
    return trial
  }

  // MARK: Reversing

  /// For each pair of conflicting events, the `hold` faults that delay the earlier event until after the later one.
  ///
  /// - Parameter inherited: how many `hold` faults the run already had before the race search added `holds`.
  private func reversals(in order: AccessOrder, holds: [Hold], behind inherited: Int) -> [Schedule] {
    order.conflicts(at: upstream).compactMap { conflict in
      func holding(_ event: AccessOrder.Event) -> [Hold]? {
        guard let gate = event.gate else { return nil }
        let hold = hold(at: gate, reversing: conflict, in: order)
        // Keep the `hold` faults that began before this event, so that the new run is identical up to the event.
        var kept = Array(holds.prefix(max(0, event.holds - inherited)))
        // Work passes a step's injection point only once, so replace an existing `hold` fault there instead of adding.
        let same = kept.firstIndex { $0.point == gate.point && $0.nth == gate.nth && gate.point != .at(.start) }
        if let same { kept[same] = hold } else { kept.append(hold) }
        return kept
      }
      let (first, second) = (order.events[conflict.earlier], order.events[conflict.later])
      let trigger = first.access != nil && first.root != second.root ? order.entry(of: first.root) : nil
      return holding(first).map { Schedule(holds: $0, fallback: trigger.flatMap(holding)) }
    }
  }

  private func hold(at gate: AccessOrder.Gate, reversing conflict: (earlier: Int, later: Int), in order: AccessOrder)
    -> Hold
  {
    let goal = order.events[conflict.later]
    let times = (min(gate.position, conflict.later)...conflict.later).count { position in
      let other = order.events[position]
      return position != conflict.earlier && other.access?.step == goal.access?.step
        && (goal.access != nil || other.resource == goal.resource)
    }
    return Hold(
      target: setup.menu.end(gate.machine), point: gate.point, nth: gate.nth, until: goal.access?.step, times: times)
  }

  private func named(_ holds: [Hold]) -> [Fault] {
    holds.map { setup.menu.offer($0.fault.kind, $0.point, $0.nth, .init(.hold, 0)).fault }
  }
}

extension LookupTable where Value == Bool {
  /// Returns true if the key is new.
  fileprivate mutating func insert(_ key: Key) -> Bool { updateValue(true, forKey: key) == nil }
}
