package import ClusterModel
package import GraphNodes
import LabWorld
import MachineContract
package import Primitives
package import ProgressGraph
package import Properties
package import Results
package import Simulation

/// One run of one graph: the simulator, and the judge that watches it.
///
/// Owner: whoever drives it; a copy goes on exactly as the original would.
package struct Execution: Sendable {
  package let deployment: Deployment
  package private(set) var faults: [Fault]
  package internal(set) var simulator: Simulator<LabMachine>
  var judging: RunJudge
  /// Nil for a load that is not measured.
  package var meter: LoadMeter? { boxedMeter?.wrappedValue }
  private var boxedMeter: Boxed<LoadMeter>?
  /// False where only the measures are wanted.
  package var judgesWork = true
  private var promises = LogPromises()
  package private(set) var witness: FaultWitness
  var horizon: Horizon
  /// Nil unless `watchDeadlines` was called.
  package private(set) var deadlines: Deadlines?
  /// Nil while the run goes on.
  package internal(set) var ending: Ending?

  /// Where a run ends whatever it does. One that was disturbed shortly before is cut: nothing is known of its end.
  package static func stepLimit(with load: Load) -> Int {
    max(leastStepLimit, stepLimit / Load.mostTriggers * load.count)
  }
  static let leastStepLimit = 4_000_000
  /// That of the largest load. The ledger stores steps in 32 bits.
  package static let stepLimit = 400_000_000
  var patience: Patience
  /// False for a load that may rightly keep the run busy for any number of steps.
  package var canProveEndless: Bool { patience.steps != nil }
  let stepLimit: Int
  /// A call chain that exceeds the handler count by 100 is unbounded recursion. Without this bound it would grow until
  /// the step limit, and judging it takes quadratic time.
  private let depthLimit: Int
  /// Faults that a person took back before they struck, by position.
  private var withdrawn: Set<Int> = []
  /// Triggers, firings of timers and signals that a person sent.
  package private(set) var inputs = 0
  /// Nil unless a timer reads or scans rows.
  var sweeps: Boxed<SweepSchedule>?
  /// Nil for a design. Only `advance` drives it.
  var benchDriver: Boxed<BenchDriver>?
  package let load: Load
  /// Nil unless `skipLoops` was called.
  var loops: Boxed<LoopSkipper>?
  /// The rounds of an endless redelivery that were counted but not executed.
  package internal(set) var skippedRounds = 0
  package var recoveryMode = RecoveryMode.ifItFails
  /// Nil until the run has come to rest.
  var recovery: Boxed<RecoveryState>?

  /// - Parameter blank: one of this deployment, to save building its parts again. Ignored unless it fits the load.
  package init(
    _ deployment: Deployment, load: Load, faults: [Fault], choices: ForcedChoices = .none, seed: UInt64,
    blank: Blank? = nil
  ) {
    let blank = blank?.fits(load) == true ? blank : nil
    let deployment = (blank?.deployment ?? deployment.sharing(load.same, isMeasured: load.isMeasured))
      .answering(after: choices.responseTimes(in: deployment.graph))
    self.deployment = deployment
    self.faults = faults
    self.load = load
    sweeps = SweepSchedule(deployment, load: load).map { Boxed(wrappedValue: $0) }
    benchDriver = BenchDriver(deployment).map { Boxed(wrappedValue: $0) }
    stepLimit = Self.stepLimit(with: load)
    depthLimit = deployment.graph.handlers.count + 100
    judging = .one(blank?.judge ?? WorkJudge(graph: deployment.graph, same: load.same))
    horizon = Horizon(deployment, load: load)
    patience = Patience(with: load, in: deployment.graph, lastTrigger: horizon.start)
    let planner = FaultPlanner(deployment: deployment)
    let planned = faults.map { planner.plan($0) }
    witness = FaultWitness(deployment, faults: zip(faults, planned).map { ($0, $1 != nil) })
    // People who answer at other times make another deployment.
    let cluster = blank.flatMap { $0.deployment === deployment ? $0.cluster : nil } ?? Cluster(deployment)
    simulator = Simulator(
      cluster, timing: TimingProfile(network: deployment.graph.networkLatency), seed: seed,
      actions: Self.actions(of: load, in: deployment), faults: planned.compactMap { $0 },
      groups: Self.groups(of: deployment), choices: choices)
    if !choices.branches.isEmpty { follow(choices) }
    for placement in deployment.placements where !placement.isIdeal {
      guard let interval = placement.specification.syncInterval else { continue }
      let isDeferred = LabMachine.deferredWrites(of: placement.specification)
      for replica in placement.replicas { simulator.deferSyncs(of: replica, by: interval.finite, where: isDeferred) }
    }
    if !load.isEven, let trigger = Self.trigger(in: deployment) {
      simulator.start(ArrivalProcess(load, seed: seed, trigger: trigger))
    }
    guard load.isMeasured else { return }
    let meter = LoadMeter(deployment, load: load, faults: faults, lastFault: simulator.lastFault, seed: seed)
    boxedMeter = Boxed(wrappedValue: meter)
    if !load.isEven || deployment.graph.expectations.concernsLoad { simulator.pollsFullyUntil = load.end }
  }

  /// Every log keeps itself up.
  private static func groups(of deployment: Deployment) -> [BackgroundGroup] {
    deployment.placements.filter { !$0.isIdeal }.map { placement in
      let first = placement.replicas[0].index
      return BackgroundGroup(
        machines: first..<first + placement.replicas.count,
        settlingTime: LabMachine.settlingTime(of: placement.specification))
    }
  }

  /// How many actions are done before somebody is asked whether to go on: well under a tenth of a second's worth, also
  /// where a single action has become slow.
  package static var stepsPerQuestion: Int { 256 }

  // MARK: Running

  /// The horizon. A jump of a clock moves it without being an action, so a run that reaches it has to look again.
  var limit: SimInstant {
    @inline(__always) get { horizon.end(afterFaultsUntil: max(simulator.endOfFaults, simulator.lateUntil)) }
  }

  /// Does the next action, with all its events. Unlike the other ways to run, it goes on after the run was cut.
  ///
  /// - Returns: the action; nil once the run rests.
  package mutating func advance() -> Action<LabMachine>? { act { .goOn } }

  private mutating func act(pace: () -> Pace) -> Action<LabMachine>? {
    while rest == nil || goOnAfterEnding(pace: pace) {
      if benchDriver != nil { driveBench() }
      guard rest == nil else { break }
      let limit = limit
      switch simulator.advance(until: limit) {
      case .rested(let rest): endUnlessExtended(rest, beyond: limit)
      case .acted(let action):
        ActionCount.add(1)
        observeAction(skipsRoutine: false)
        if benchDriver != nil { followOnBench(action) }
        return action
      }
    }
    return nil
  }

  /// Does the next action of a run that may be long.
  ///
  /// - Returns: the action; nil once the run has an `ending`.
  package mutating func advance(pace: () -> Pace) -> Action<LabMachine>? {
    mayGoOn(pace: pace) ? act(pace: pace) : nil
  }

  /// Runs until it has an `ending`: as `advance` would, without making events.
  ///
  /// It stops after step `last` at the latest, and after the first one that is later than `end`.
  package mutating func finish(
    atStep last: Int = .max, after end: SimInstant = .distantFuture, pace: () -> Pace = { .goOn }
  ) {
    while simulator.steps < last, simulator.now <= end, hurry(pace: pace) {}
    simulator.slowDown()
  }

  /// Does the next action by `Simulator.hurry`, and returns false if there is none.
  @inline(__always)
  mutating func hurry(keepsCause: Bool = false, pace: () -> Pace) -> Bool {
    while mayGoOn(pace: pace) {
      let limit = limit
      guard let rest = simulator.hurry(until: limit, tellsDetails: judgesWork, keepsCause: keepsCause) else {
        ActionCount.add(1)
        observeAction(skipsRoutine: true)
        return true
      }
      endUnlessExtended(rest, beyond: limit)
    }
    return false
  }

  @inline(__always)
  private mutating func mayGoOn(pace: () -> Pace) -> Bool {
    guard case nil = ending else { return goOnAfterEnding(pace: pace) }
    guard simulator.steps % Self.stepsPerQuestion == 0, pace() == .stop else { return true }
    ending = .stopped
    return false
  }

  @inline(never)
  private mutating func endUnlessExtended(_ rest: Simulator<LabMachine>.Rest, beyond former: SimInstant) {
    let goesOn = rest == .limit ? limit > former || awaitTimer() : continueSweeps(isAtRest: true) || awaitClient()
    if !goesOn { ending = .rested(rest) }
  }

  /// Work that only waits for a timer is not stuck, however far a fault or a repeat has put that off.
  private mutating func awaitTimer() -> Bool {
    guard horizon.hasTimersToAwait() else { return false }
    for next in simulator.upcoming {
      guard case .fire(let machine, let timer) = next.action else { continue }
      if horizon.awaitTimer(timer, of: machine, simulator.cluster[machine].machine, at: next.instant) { return true }
    }
    return false
  }

  /// The limit that the run has passed, if any.
  @inline(never)
  private mutating func passedLimit() -> Ending? {
    if judging.deepestCalls > depthLimit { return .unboundedRecursion }
    if patience.isOver(at: simulator.steps) { return .nonTerminating }
    let hasTooManyTriggers = load.isClosed && simulator.arrivals?.count ?? 0 > Load.mostTriggers
    return simulator.steps >= stepLimit || hasTooManyTriggers ? .exhausted : nil
  }

  /// A run that had come to rest goes on.
  private mutating func resume() {
    if rest != nil { ending = passedLimit() }
    if recoveryStep == nil { recovery = nil }
  }

  // MARK: Observing

  /// - Parameter skipsRoutine: shows routine observations only to the observers that read them in this run.
  @inline(never)
  private mutating func observeAction(skipsRoutine: Bool) {
    let step = RunStep(simulator.steps, at: simulator.now)
    var mayPassLimit = ending != nil || step.number >= stepLimit
    var hasIdleUsers = false
    if let machine = simulator.record.crashed { hasIdleUsers = noteCrash(of: machine, at: step) }
    if !simulator.record.outbox.work.isEmpty || !simulator.record.outbox.load.isEmpty {
      let record = simulator.record
      if boxedMeter?.observe(record, at: step, lastFault: simulator.lastFault) == true { hasIdleUsers = true }
      if judgesWork, case let count = record.outbox.work.count, count > 0 {
        let showsAll = !skipsRoutine || readsRoutine
        var judged = 0
        for position in 0..<count where showsAll || !record.outbox.work[position].observation.isRoutine {
          watch(position, at: step, judged: &judged)
        }
        if judging.observe(record.outbox.work, in: judged..<count, at: step) > depthLimit { mayPassLimit = true }
      }
    }
    if hasIdleUsers { releaseUsers() }
    if sweeps != nil { continueSweeps(isAtRest: false) }
    horizon.note(endOfFaults: simulator.endOfFaults)
    patience.note(step, endOfFaults: simulator.endOfFaults) { judging.whole.hasNewWork(since: $0) }
    if mayPassLimit || hasIdleUsers || patience.isOver(at: step.number), !isStopped { ending = passedLimit() }
    if loops?.wrappedValue.loop.isRoundOver == true { endRound() }
  }

  /// True if `watch` has to see the observations with `isRoutine`.
  @inline(__always)
  private var readsRoutine: Bool {
    if case .some = deadlines { true } else { horizon.hasLongWork || loops?.wrappedValue.loop.isRecording == true }
  }

  @inline(never)
  private mutating func releaseUsers() {
    while let pause = boxedMeter?.wrappedValue.idleUsers.popLast() { simulator.releaseUser(afterAtLeast: pause) }
  }

  /// Returns whether the crash has left users of a closed load idle.
  @inline(never)
  private mutating func noteCrash(of machine: MachineID, at step: RunStep) -> Bool {
    guard let node = deployment.node(at: machine) else { return false }
    judging.noteLostMemory(of: node, on: machine, step: step.number)
    boxedMeter?.wrappedValue.advance(to: step, lastFault: simulator.lastFault)
    boxedMeter?.wrappedValue.noteCrash(of: machine, node)
    return boxedMeter?.wrappedValue.idleUsers.isEmpty == false
  }

  /// Shows an observation to all observers but the judge and the meter, which take those of an action at once.
  ///
  /// - Parameter judged: how many of them the judge has seen.
  @inline(never)
  private mutating func watch(_ position: Int, at step: RunStep, judged: inout Int) {
    let observation = simulator.record.outbox.work[position].observation
    if loops?.wrappedValue.loop.isRecording == true { loops?.wrappedValue.loop.add(observation, at: step) }
    deadlines?.observe(observation, at: step.time)
    if case .delivered(let record, let delivery) = observation, delivery > 1 {
      loops?.wrappedValue.loop.noteRedelivery(delivery, of: record)
    }
    if sweeps?.wrappedValue.policy.observe(observation) == true {
      horizon.postpone(until: step.time + deployment.sharedRows.longestAge)
    }
    promises.observe(observation)
    witness.observe(observation) { simulator.injector.hasInjected($0) }
    horizon.observe(observation, at: step.time, isDisturbed: step.time < simulator.endOfFaults) { unit in
      judging.observe(simulator.record.outbox.work, in: judged..<position + 1, at: step)
      judged = position + 1
      return judging.hasComeRound(unit)
    }
  }

  // MARK: Faults

  /// Adds a fault to the run under way; a run that had come to rest goes on.
  mutating func inject(_ fault: Fault, _ planned: PlannedFault<LabMachine>) {
    faults.append(fault)
    witness.add(fault, isPlanned: true)
    simulator.inject(planned)
    resume()
  }

  /// Adds a fault as if it had been planned from the start; the run must not have come to where it strikes.
  ///
  /// - Parameter matched: how many points or messages have fitted so far.
  package mutating func include(_ fault: Fault, _ planned: PlannedFault<LabMachine>, matched: Int) {
    faults.append(fault)
    witness.add(fault, isPlanned: true)
    simulator.include(planned, matched: matched)
    resume()
  }

  package mutating func watchDeadlines() { deadlines = Deadlines(from: simulator.now) }

  // MARK: By hand

  /// Lets a person decide what comes next; a run that had come to rest goes on.
  package mutating func decide(_ change: (inout Simulator<LabMachine>) -> Void) {
    change(&simulator)
    resume()
  }

  mutating func countInput() { inputs += 1 }

  /// Takes note of a fault that a person has carried out already.
  package mutating func note(_ fault: Fault) {
    faults.append(fault)
    witness.add(fault, isPlanned: false)
  }

  /// The fault has done what it will ever do.
  mutating func withdraw(fault position: Int) {
    withdrawn.insert(position)
    if let number = witness.number(at: position) { decide { $0.withdraw(fault: number) } }
  }

  /// The fault is over now, however long it was to last: the judge must not take it for one that outlasts everybody.
  package mutating func end(fault position: Int) {
    guard let number = witness.number(at: position) else { return }
    let elapsed = simulator.now - (simulator.injector.injectedAt(number) ?? .start)
    faults[position].kind = faults[position].kind.lasting(elapsed)
  }

  func isWithdrawn(_ position: Int) -> Bool { withdrawn.contains(position) }

  /// Those of the plan and those that a person added, as long as each lasted.
  package var judgedFaults: [Fault] {
    withdrawn.isEmpty ? faults : faults.indices.filter { !withdrawn.contains($0) }.map { faults[$0] }
  }

  /// All that decides how it goes on and how it will be judged.
  package var fingerprint: UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(simulator)
    fingerprinter.feed(judge)
    fingerprinter.feed(promises)
    fingerprinter.feed(Int(clamping: (horizon.start - simulator.now).microseconds))
    fingerprinter.feed(horizon.turns)
    if let sweeps = sweeps?.wrappedValue {
      fingerprinter.feed(sweeps.policy)
      fingerprinter.feed(sweeps.renewedAt == simulator.endOfFaults)
    }
    let facts = plannedFacts
    facts.feedDemands(into: &fingerprinter)
    fingerprinter.feed(facts.neverHeals)
    fingerprinter.feed(Int(clamping: facts.outage.microseconds))
    return fingerprinter.value
  }

  // MARK: Results

  /// Has seen nothing of a run that is judged in cohorts.
  package var judge: WorkJudge { judging.whole }

  /// Faults of the plan that never struck.
  package var unstruck: [Fault] { witness.unstruck(in: simulator) }

  /// The facts once every fault has been injected.
  package var plannedFacts: RunFacts { RunFacts(of: judgedFaults, in: deployment.graph, missing: []) }

  package var facts: RunFacts {
    let missing = judging.dependsOnLogs ? promises.missing(in: simulator.cluster) : []
    // A fault that was never injected excuses nothing.
    let injected = faults.indices.filter { !withdrawn.contains($0) && !witness.isUnstruck(at: $0, in: simulator) }
    var facts = RunFacts(of: injected.map { faults[$0] }, in: deployment.graph, missing: missing)
    facts.isEndless = isEndless
    facts.overloads = overloads
    if isRaceOfLoad { facts.conditions = deployment.graph.toleratedConditions(among: [.race]) }
    return facts
  }

  /// True for a run without faults whose requests come apart, and still overlap. That is a race without a hold.
  package var isRaceOfLoad: Bool {
    faults.isEmpty && load.isSpaced && !load.isMeasured && simulator.firstInputDuringWork < load.count
  }

  package var progress: [WorkflowProgress] { judging.progress }
}
