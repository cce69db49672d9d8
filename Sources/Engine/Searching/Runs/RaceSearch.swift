import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Searches for races by trying the orders in which a run's work can access database rows (docs/rows.md#races).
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
    static func withFault(runs: Int = 0) -> Bounds {
      Bounds(holds: 1, runs: min(max(50, runs), withoutFault.runs), runsOfSweep: 0)
    }
    /// The hard limit on runs in a race search. A search that hits it with required orders untried is incomplete.
    static let mostRuns = 50_000

    func runs(atDepth depth: Int) -> Int { depth <= holds ? Self.mostRuns : runs }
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

  private let notesHarms: Bool
  /// Schedules handed to the crew at a time. Each keeps the order of its run until the batch has been read.
  private static let batch = 256

  init(_ setup: RunSetup, notesHarms: Bool = false) {
    self.notesHarms = notesHarms
    self.setup = setup
    let graph = setup.deployment.graph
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

  /// - Parameters:
  ///   - base: a run that has already been checked. All its faults stay in every run of the search.
  ///   - budget: the number of runs after which the search stops, and is incomplete.
  ///   - pace: called with the number of runs so far.
  func explore(
    _ base: SearchTally.Run, within bounds: Bounds, budget: Int = .max, crew: any Crew,
    pace: @escaping @Sendable (Int) -> Pace
  ) -> Result {
    var state = begin(base, within: bounds)
    advance(&state, crew: crew, pace: pace) { budget - $0.runs }
    if state.waiting > 0 { state.result.tally.isComplete = false }
    state.result.tally.omissions.add(.bound, count: state.waiting)
    return state.result
  }

  /// A search that can pause between two numbers of holds.
  struct State {
    fileprivate let base: SearchTally.Run
    fileprivate let bounds: Bounds
    var result: Result
    /// The untried schedules with `depth` reversals, and those with one more.
    fileprivate var level = [Schedule()]
    fileprivate var next: [Schedule] = []
    fileprivate var depth = 0
    fileprivate(set) var runs = 0
    /// What has been seen. For lookup only.
    fileprivate var planned: Set<[Hold]> = []
    fileprivate var orders: Set<UInt64> = []
    fileprivate var outcomes: Set<UInt64> = []
    fileprivate var behaviours: Set<UInt64> = []
    fileprivate var harms: Set<Harm> = []
    fileprivate var namedHolds: [Hold: Fault] = [:]

    /// The schedules that are known and untried; 0 once the search is complete.
    var waiting: Int { level.count + next.count }
    /// True if the next number of holds needs more runs than the bounds allow.
    var isTooLarge: Bool { runs + level.count > bounds.runs(atDepth: depth) }

    /// The orders with up to two holds, tried or not. Precondition: those of one hold have been tried.
    var knownOrders: Int { runs + level.count }

    /// The hold that makes a request late does not count for the simple races.
    func hasTried(holds: Int) -> Bool {
      waiting == 0 || depth > holds && !(holds == 1 && level.first?.followsLateRequest == true)
    }

    /// Also for a search that has not ended.
    var report: RaceReport {
      var report = result.report
      if waiting > 0, depth > 1 { report.holds = min(depth - 1, report.holds ?? .max) }
      return report
    }
  }

  func begin(_ base: SearchTally.Run, within bounds: Bounds) -> State {
    State(base: base, bounds: bounds, result: Result(tally: setup.blankTally))
  }

  /// Tries the orders with up to so many holds. Unless it gets through them all, the search cannot go on later.
  ///
  /// - Parameters:
  ///   - pace: called with the number of runs in the tally.
  ///   - budget: asked before each batch how many more runs may be made. It may take the tally's contents.
  func advance(
    _ state: inout State, throughHolds holds: Int = .max, crew: any Crew, pace: @escaping @Sendable (Int) -> Pace,
    budget: (inout SearchTally) -> Int
  ) {
    var runner = RaceRunner(setup, base: state.base, owners: owners) { pace(0) }
    runner.reusesRuns = reusesRuns
    defer { state.result.report.orders = state.orders.count }
    while !state.hasTried(holds: holds) {
      let isAhead = state.depth > holds
      guard isAhead || !state.isTooLarge else {
        state.result.report.holds = min(state.depth - 1, state.result.report.holds ?? .max)
        guard state.depth > state.bounds.holds else { return }
        return state.result.tally.omissions.add(.raceOrder, count: exchange(&state.level, with: []).count)
      }
      while let first = state.level.first, !isAhead || first.followsLateRequest {
        let affordable = state.level.prefix(max(0, min(Self.batch, budget(&state.result.tally))))
        let batch = Array(affordable.prefix { !isAhead || $0.followsLateRequest })
        let trials = runner.trials(of: batch, crew: crew) { [runs = state.result.tally.runs] in pace(runs) }
        let finished = trials.prefix { $0.isComplete }
        state.level.removeFirst(finished.count)
        for (schedule, trial) in zip(batch, finished) { take(trial, of: schedule, into: &state) }
        state.result.tally.isComplete = finished.count == batch.count
        guard state.result.tally.isComplete, !batch.isEmpty else { return }
      }
      if isAhead { return }
      let next = exchange(&state.next, with: [])
      state.level = next.filter(\.followsLateRequest) + next.filter { !$0.followsLateRequest }
      state.depth += 1
    }
  }

  /// Counts a run, and plans those that follow from it.
  private func take(_ trial: RaceRunner.Trial, of schedule: Schedule, into state: inout State) {
    let bounds = state.bounds
    state.runs += 1
    if var run = trial.run {
      // Thousands of orders can do the same harm. The first one has the fewest holds.
      let harms = notesHarms ? Harm.all(in: run.judgement, of: setup.deployment.graph) : []
      let newHarms = harms.filter { state.harms.insert($0).inserted }
      // The tally keeps the faults of a run only for a violation or a harm, so no other run needs their text.
      let isKept = run.judgement.hasViolation || !newHarms.isEmpty
      run.faults += isKept ? named(schedule.holds, known: &state.namedHolds) : schedule.holds.map { $0.fault }
      if !newHarms.isEmpty { state.result.tally.note(newHarms, of: run) }
      run.ranks.append(FaultMenu.Rank(.hold, state.depth, nth: state.runs))
      state.result.tally.take(run)
      state.result.tally.raceRuns += 1
    }
    state.result.tally.coverage.merge(trial.coverage)
    guard schedule.latePlaces.isEmpty || trial.order.map(schedule.meetsAgedRow) == true else {
      // Busy work, such as a poll, can use up the hold before a row is old.
      let isCut = trial.run?.steps ?? 0 > Simulator<LabMachine>.longestHold
      return state.result.tally.omissions.add(.bound, count: isCut ? 1 : 0)
    }
    let outcomes = trial.order?.events.compactMap { $0.access?.kind } ?? []
    if outcomes.count(where: { state.outcomes.insert($0).inserted }) > 0, state.depth > 0 {
      let path = named(schedule.holds, known: &state.namedHolds)
      state.result.newPaths.append(path)
    }
    if !trial.isOvertaken, let holds = schedule.fallback, state.planned.insert(holds).inserted {
      let fallback = Schedule(holds: holds, followsLateRequest: schedule.followsLateRequest)
      state.level.insert(fallback, at: fallback.followsLateRequest ? 0 : state.level.count)
    }
    if let order = trial.order {
      state.level += schedule.shorterWaits(in: order).filter { state.planned.insert($0.holds).inserted }
    }
    // The same order has other reversals once its rows are old.
    guard let order = trial.order, state.orders.insert(trial.signature).inserted || !schedule.latePlaces.isEmpty
    else { return }
    state.result.tally.omissions.add(.counterValue, count: order.skipsCounterValues ? 1 : 0)
    let isKnown = trial.behaviour.map { !state.behaviours.insert($0).inserted } ?? false
    // A level beyond the bound is not begun, so the rest of it would only take memory.
    let isNextTooLarge = !state.next.isEmpty && state.runs + state.next.count > bounds.runs(atDepth: state.depth + 1)
    if isNextTooLarge || isKnown && state.depth >= bounds.holds && state.runs > bounds.runsOfSweep {
      state.result.report.holds = state.result.report.holds ?? state.depth
      return state.result.tally.omissions.add(.raceOrder)
    }
    let reversed = reversals(in: order, holds: schedule.holds, behind: state.base.faults.count(where: \.kind.isHold))
    for var next in reversed where state.planned.insert(next.holds).inserted {
      next.followsLateRequest = schedule.latePlaces.count == 1
      state.next.append(next)
    }
    if state.depth == 0, state.base.faults.isEmpty { state.next += Schedule.late(in: order, setup) }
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
      // A job runs the records of one row in turn, so only a whole record can be overtaken: on its way to the job if
      // the other is in another partition, and otherwise before its append.
      if let record = order.arrivals(ofRecordAt: conflict.earlier) {
        return holding(record.atJob).map { Schedule(holds: $0, fallback: record.atBroker.flatMap(holding)) }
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

  /// - Parameter known: the holds that have their text already. Most schedules share theirs with others.
  private func named(_ holds: [Hold], known: inout [Hold: Fault]) -> [Fault] {
    holds.map { hold in
      if let fault = known[hold] { return fault }
      let fault = setup.menu.offer(hold.fault.kind, hold.point, hold.nth, .init(.hold, 0)).fault
      known[hold] = fault
      return fault
    }
  }
}
