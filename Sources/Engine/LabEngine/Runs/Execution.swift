package import ClusterModel
package import GraphNodes
package import LabWorld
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
  package private(set) var simulator: Simulator<LabMachine>
  @Boxed package private(set) var judge: WorkJudge
  /// Where there is one, it sees the run and `judge` does not.
  var cohorts: CohortJudge? { boxedCohorts?.wrappedValue }
  private var boxedCohorts: Boxed<CohortJudge>?
  /// Nil for a load that is not measured.
  package var meter: LoadMeter? { boxedMeter?.wrappedValue }
  private var boxedMeter: Boxed<LoadMeter>?
  /// False where only the measures are wanted.
  package var judgesWork = true
  private var promises = LogPromises()
  package private(set) var witness: FaultWitness
  private var horizon: Horizon
  /// Nil unless `watchDeadlines` was called.
  package private(set) var deadlines: Deadlines?
  /// Why it stopped; nil while it goes on.
  package private(set) var rest: Simulator<LabMachine>.Rest?
  /// True once somebody outside said stop: what is unfinished then says nothing about the design.
  package private(set) var isStopped = false

  /// Where a run ends whatever it does. One that was disturbed shortly before is cut: nothing is known of its end.
  package static func stepLimit(with load: Load) -> Int {
    max(leastStepLimit, stepLimit / Load.mostTriggers * load.count)
  }
  private static let leastStepLimit = 4_000_000
  /// That of the largest load.
  package static let stepLimit = 400_000_000
  /// For how many actions a run may go on without new work once every trigger has started and every fault is over. A
  /// run that does so for longer will for ever, a loop of events that feeds itself or work that is tried again though
  /// nothing is broken, and is judged as at its horizon, which may be years away. Nil where the load is so large that
  /// only the step limit ends the run.
  var patience: Int?
  private let lastTrigger: SimInstant
  /// Faults that a person took back before they struck, by position.
  private var withdrawn: Set<Int> = []
  /// Triggers, firings of timers and signals that a person sent.
  package private(set) var inputs = 0
  /// How often `sweepAgain` has fired the sweeps, and when last.
  private var sweeps = (count: 0, last: SimInstant.start)
  /// `Graph.sweeps`, found once for all the runs that continue from this one.
  private let sweepHandlers: [HandlerID]
  package let load: Load
  /// The last step at which a trigger was yet to come, a fault not over, or new work found.
  private var disturbedAt = 0
  /// True once the users of a closed load have started more triggers than any load may have: the run is cut.
  private var isExhausted = false
  /// Nil unless `skipLoops` was called.
  private var loop: Boxed<RedeliveryLoop>?
  /// The run before a skip that omitted timers beyond the horizon, in case the horizon moves past the first of them.
  private var fallback: Boxed<(run: Execution, firstOmitted: SimInstant)>?
  /// The rounds of an endless redelivery that were counted but not executed.
  package private(set) var skippedRounds = 0

  /// - Parameter blankJudge: a judge of this deployment and load that has seen nothing, to save building another.
  package init(
    _ deployment: Deployment, load: Load, faults: [Fault], choices: ForcedChoices = .none, seed: UInt64,
    blankJudge: WorkJudge? = nil
  ) {
    let deployment = deployment.sharing(load.same, isMeasured: load.isMeasured)
    self.deployment = deployment
    self.faults = faults
    self.load = load
    sweepHandlers = deployment.hasRows && !load.isMeasured ? deployment.graph.sweeps : []
    patience = Self.patience(with: load, in: deployment.graph)
    judge = blankJudge ?? WorkJudge(graph: deployment.graph, same: load.same)
    horizon = Horizon(deployment, load: load)
    lastTrigger = horizon.start
    let planner = FaultPlanner(deployment: deployment)
    let planned = faults.map { planner.plan($0) }
    witness = FaultWitness(deployment, faults: zip(faults, planned).map { ($0, $1 != nil) })
    simulator = Simulator(
      Cluster(deployment), timing: TimingProfile(network: deployment.graph.networkLatency), seed: seed,
      actions: Self.actions(of: load, in: deployment), faults: planned.compactMap { $0 },
      groups: Self.groups(of: deployment), choices: choices)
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

  /// Every trigger may cost its share, and every execution of a step that loops and fan-outs can make of it.
  static func patience(with load: Load, in graph: Graph) -> Int? {
    let limit = leastStepLimit
    let executions = graph.stepIDs.reduce(0) { min(limit, $0 + graph.mostExecutions(of: $1)) }
    let patience = 250_000 + (2_000 + 50 * executions) * load.count
    return load.count <= 1_000 && patience < limit ? patience : nil
  }

  /// How many actions are done before somebody is asked whether to go on: well under a tenth of a second's worth, also
  /// where a single action has become slow.
  package static let stepsPerQuestion = 256

  /// The firings of every timer, and a load that is even.
  package static func actions(of load: Load, in deployment: Deployment) -> [(SimInstant, Action<LabMachine>)] {
    let timers = TimerSchedule(deployment.graph, load: load).actions(in: deployment)
    guard load.starts.isEmpty else { return triggers(atStartsOf: load, in: deployment) + timers }
    guard load.isEven, let trigger = trigger(in: deployment) else { return timers }
    return zip(Arrivals(of: load, seed: 0), 1...).map { ($0, trigger($1)) } + timers
  }

  private static func triggers(atStartsOf load: Load, in deployment: Deployment) -> [(SimInstant, Action<LabMachine>)] {
    Arrivals(of: load, seed: 0).enumerated().compactMap { turn, instant in
      let position = load.starts[turn % load.starts.count]
      let trigger = NodeOperation.trigger(root: RootNumber.entry(position, turn + 1).root)
      return switch deployment.graph.workflow.entryPoints[position].source {
      case .handler(let handler): (instant, .invoke(deployment.machine(of: deployment.graph[handler].node), trigger))
      case .channel(let channel, _): (instant, .invoke(deployment.broker(of: channel), trigger))
      case .timer: nil
      }
    }
  }

  /// Makes the triggers of the load, from 1; nil where the load starts nothing.
  private static func trigger(in deployment: Deployment) -> (@Sendable (Int) -> Action<LabMachine>)? {
    guard let start = deployment.graph.workflow.start, deployment.graph.isStartedByLoad(start) else { return nil }
    let machine = deployment.machine(of: start)
    return { .invoke(machine, .trigger(root: RootNumber.load($0).root)) }
  }

  /// The horizon. A jump of a clock moves it without being an action, so a run that reaches it has to look again.
  private var limit: SimInstant { horizon.end(afterFaultsUntil: simulator.endOfFaults) }

  /// Does the next action and shows it to the judge.
  ///
  /// - Returns: the action; nil once the run rests.
  package mutating func advance() -> Action<LabMachine>? {
    guard rest == nil else { return nil }
    let limit = limit
    switch simulator.advance(until: limit) {
    case .rested(.limit) where self.limit > limit: return advance()
    case .rested(let rest):
      if rest != .limit, sweepAgain() { return advance() }
      self.rest = rest
      return nil
    case .acted(let action):
      for event in simulator.events { take(event) }
      endStep()
      return action
    }
  }

  /// A real timer never runs out, so the sweeps fire once more when the run has come to rest after a fault or a hold.
  ///
  /// - Returns: whether any fires.
  private mutating func sweepAgain() -> Bool {
    guard deployment.hasRows, !load.isMeasured, sweeps.count < faults.count,
      sweeps.count == 0 || simulator.lastFault > sweeps.last
    else { return false }
    sweeps = (sweeps.count + 1, simulator.now)
    let before = inputs
    for handler in sweepHandlers {
      guard let firing = nextFiring(of: handler) else { continue }
      countInput()
      simulator.decide(.act(.invoke(deployment.machine(of: firing.node), .tick(firing))))
    }
    return inputs > before
  }

  private mutating func take(_ event: Event<LabMachine>) {
    if case .observed(let machine, let observation) = event { return take(observation, of: machine) }
    guard case .crashed(let machine, _, _) = event, let node = deployment.node(at: machine) else { return }
    measure { $0.noteCrash(of: machine, node) }
    judge.noteLostMemory(of: node, on: machine, step: simulator.steps)
    boxedCohorts?.wrappedValue.noteLostMemory(of: node, on: machine, step: simulator.steps)
  }

  private mutating func take(_ observation: Observation, of machine: MachineID) {
    switch observation {
    case .log: break
    case .load(let observation): measure { $0.observe(observation, at: machine) }
    case .work(let observation):
      measure { $0.observe(observation, at: machine) }
      if judgesWork { take(observation, on: machine) }
    }
  }

  /// Updates the meter, if there is one, at the current step.
  @inline(__always)
  private mutating func measure(_ update: (inout LoadMeter) -> Void) {
    guard var meter = boxedMeter.take() else { return }
    let (step, lastFault) = (RunStep(simulator.steps, at: simulator.now), simulator.lastFault)
    meter.wrappedValue.advance(to: step, lastFault: lastFault)
    update(&meter.wrappedValue)
    boxedMeter = meter
  }

  private mutating func take(_ observation: WorkObservation, on machine: MachineID) {
    let (step, now) = (simulator.steps, simulator.now)
    if boxedCohorts?.wrappedValue.observe(observation, on: machine, step: step, at: now) == nil {
      judge.observe(observation, on: machine, step: step, at: now)
    }
    promises.observe(observation)
    witness.observe(observation)
    deadlines?.observe(observation, at: now)
    loop?.wrappedValue.observe(observation, step: step, at: now)
    horizon.observe(observation, at: now, isDisturbed: now < simulator.endOfFaults) {
      // Through the box, because reading `judge` would overlap with the change of `horizon`.
      boxedCohorts?.wrappedValue.hasComeRound($0) ?? _judge.wrappedValue.hasComeRound($0)
    }
    guard case .arrived = observation else { return }
    let deepest = boxedCohorts?.wrappedValue.deepestCalls ?? judge.deepestCalls
    isBottomless = deepest > deployment.graph.handlers.count + 100
  }

  private mutating func endStep() {
    while let pause = boxedMeter?.wrappedValue.idleUsers.popLast() {
      simulator.releaseUser(afterAtLeast: pause)
      isExhausted = simulator.arrivals?.count ?? 0 > Load.mostTriggers
    }
    if simulator.now <= max(lastTrigger, simulator.endOfFaults) {
      disturbedAt = simulator.steps
      // The backlog of a long fault may take more actions to drain than it took to build.
      if simulator.now > lastTrigger, patience ?? .max < 2 * disturbedAt { patience = 2 * disturbedAt }
    }
    if let patience, simulator.steps - disturbedAt == patience, judge.hasNewWork(since: disturbedAt + patience / 2) {
      disturbedAt = simulator.steps
    }
    if loop?.wrappedValue.isRoundOver == true { endRound() }
  }

  /// Like `finish`, but skips the identical rounds of an endless redelivery (`RedeliveryLoop`).
  ///
  /// The run ends at the same step and instant, with the same anomalies. Its `stateHash` and the counts of repeated
  /// effects differ, so this is for runs that no report describes.
  package mutating func finishSkippingLoops(pace: () -> Pace = { .goOn }) {
    skipLoops()
    finish(pace: pace)
    loop = nil
    defer { fallback = nil }
    guard hasSkippedTooMuch, !isStopped, let run = fallback?.wrappedValue.run else { return }
    self = run
    finish(pace: pace)
  }

  /// Skips identical rounds from here on. Whoever calls this has to check `hasSkippedTooMuch` at the end.
  mutating func skipLoops() {
    // A meter and cohorts count every observation.
    if boxedMeter == nil, boxedCohorts == nil { loop = Boxed(wrappedValue: RedeliveryLoop(deployment)) }
  }

  /// True if the horizon has moved past a timer that a skipped round would have set.
  var hasSkippedTooMuch: Bool { fallback.map { limit >= $0.wrappedValue.firstOmitted } ?? false }

  private mutating func endRound() {
    let (limit, steadyEnd) = (limit, horizon.takeSteadyEnd())
    guard let start = loop?.wrappedValue.endRound(in: simulator, until: limit), unstruck.isEmpty else { return }
    let lastStep = min(Self.stepLimit(with: load), patience.map { disturbedAt + $0 } ?? .max)
    let bySteps = (lastStep - simulator.steps) / (simulator.steps - start.steps)
    let byTime = (min(limit, steadyEnd) - simulator.now).microseconds / (simulator.now - start.instant).microseconds
    // The last rounds are executed, so that the run ends, or its horizon moves, at the same point of a round.
    let rounds = min(bySteps, Int(byTime)) - 2
    guard rounds > 0 else { return }
    loop = nil
    if fallback == nil, let due = simulator.firstTimer(setAfter: start, beyond: limit) {
      fallback = Boxed(wrappedValue: (self, due))
    }
    simulator.skip(rounds: rounds, after: start, until: limit)
    skippedRounds += rounds
    loop = Boxed(wrappedValue: RedeliveryLoop(deployment))
  }

  /// Adds a fault to the run under way; a run that had come to rest goes on.
  mutating func inject(_ fault: Fault, _ planned: PlannedFault<LabMachine>) {
    faults.append(fault)
    witness.add(fault, isPlanned: true)
    simulator.inject(planned)
    rest = nil
  }

  /// Adds a fault as if it had been planned from the start; the run must not have come to where it strikes.
  ///
  /// - Parameter matched: how many points or messages have fitted so far.
  package mutating func include(_ fault: Fault, _ planned: PlannedFault<LabMachine>, matched: Int) {
    faults.append(fault)
    witness.add(fault, isPlanned: true)
    simulator.include(planned, matched: matched)
    rest = nil
  }

  package mutating func watchDeadlines() { deadlines = Deadlines(from: simulator.now) }

  // MARK: By hand

  /// Lets a person decide what comes next; a run that had come to rest goes on.
  package mutating func decide(_ change: (inout Simulator<LabMachine>) -> Void) {
    change(&simulator)
    rest = nil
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
    faults[position].length = simulator.now - (simulator.injector.injectedAt(number) ?? .start)
  }

  func isWithdrawn(_ position: Int) -> Bool { withdrawn.contains(position) }

  /// Those of the plan and those that a person added, as long as each lasted.
  var judgedFaults: [Fault] {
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
    if sweeps.count > 0 { fingerprinter.feed(sweeps.count) }
    let facts = plannedFacts
    fingerprinter.feed(facts.neverHeals)
    fingerprinter.feed(Int(clamping: facts.outage.microseconds))
    return fingerprinter.value
  }

  /// Does the next action of a run that may be long: it ends at the step limit, and where `pace` says so.
  ///
  /// - Returns: the action; nil once the run rests or is cut.
  package mutating func advance(pace: () -> Pace) -> Action<LabMachine>? {
    mayGoOn(pace: pace) ? advance() : nil
  }

  private mutating func mayGoOn(pace: () -> Pace) -> Bool {
    guard simulator.steps < Self.stepLimit(with: load), !isEndless, !isStopped, !isExhausted else { return false }
    isStopped = simulator.steps % Self.stepsPerQuestion == 0 && pace() == .stop
    return !isStopped
  }

  /// Runs to the end, to the step limit, or until somebody stops it: as `advance` would, without making events.
  ///
  /// It stops after step `last` at the latest, and after the first one that is later than `end`.
  package mutating func finish(
    atStep last: Int = .max, after end: SimInstant = .distantFuture, pace: () -> Pace = { .goOn }
  ) {
    while simulator.steps < last, simulator.now <= end, mayGoOn(pace: pace), rest == nil {
      let limit = limit
      rest = simulator.hurry(until: limit, tellsDetails: judgesWork)
      if rest == .limit ? self.limit > limit : rest != nil && sweepAgain() {
        rest = nil
        continue
      }
      guard rest == nil else { break }
      for cue in simulator.cues {
        if case .observed(let machine, let observation) = cue { take(observation, of: machine) }
        if case .event(let position) = cue { take(simulator.events[position]) }
      }
      endStep()
    }
    simulator.slowDown()
  }

  /// For a run of which only `judgement`, `stateHash` and `progress` are wanted: the finished work of a large load is
  /// not remembered.
  mutating func forgetFinishedWork() {
    precondition(simulator.steps == 0, "the cohorts have to see the whole run")
    // Patience goes by all work so far.
    guard patience == nil else { return }
    boxedCohorts = CohortJudge(graph: deployment.graph, same: load.same, facts: plannedFacts).map(Boxed.init)
  }

  /// True where only the same run without forgetting can be judged.
  var hasForgottenTooMuch: Bool { cohorts != nil && (cohorts?.isMistaken == true || isEndless) }

  /// Does a whole run with `forgetFinishedWork`, and again without where that was too much.
  mutating func finishForgetting(pace: () -> Pace = { .goOn }) {
    let start = self
    forgetFinishedWork()
    guard cohorts != nil else { return finish(pace: pace) }
    var last = 0
    while simulator.steps == last, !hasForgottenTooMuch {
      last += 16 * Self.stepsPerQuestion
      finish(atStep: last, pace: pace)
    }
    guard hasForgottenTooMuch else { return }
    self = start
    finish(pace: pace)
  }

  /// True for a run that would be busy for ever.
  package var isEndless: Bool {
    rest == nil && (isBottomless || patience.map { simulator.steps - disturbedAt >= $0 } ?? false)
  }

  /// True once a chain of calls is a hundred longer than the graph has handlers: somebody calls itself, whatever else
  /// is still to come, and no fault makes a chain longer. Without this bound a load that goes on for long would grow
  /// chains until the step limit, and to judge a run each is followed from every call in it.
  private(set) var isBottomless = false

  /// False when the step limit or somebody outside cut the run.
  package var isComplete: Bool { rest != nil || isEndless }

  /// Faults of the plan that never struck.
  package var unstruck: [Fault] { witness.unstruck(in: simulator) }

  /// The facts once every fault has been injected.
  var plannedFacts: RunFacts { RunFacts(of: judgedFaults, in: deployment.graph, missing: []) }

  package var facts: RunFacts {
    let missing = cohorts?.dependsOnLogs ?? judge.dependsOnLogs ? promises.missing(in: simulator.cluster) : []
    // A fault that was never injected excuses nothing.
    let injected = faults.indices.filter { !withdrawn.contains($0) && !witness.isUnstruck(at: $0, in: simulator) }
    var facts = RunFacts(of: injected.map { faults[$0] }, in: deployment.graph, missing: missing)
    facts.isEndless = isEndless
    facts.overloads = overloads
    return facts
  }

  package var judgement: Judgement {
    cohorts?.verdict(settled: isComplete, facts: facts) ?? judge.verdict(settled: isComplete, facts: facts)
  }

  package var progress: [WorkflowProgress] { cohorts?.progress() ?? judge.progress() }
}
