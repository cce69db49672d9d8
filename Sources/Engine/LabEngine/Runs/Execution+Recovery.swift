import ClusterModel
package import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
package import Properties
import Results
package import Simulation

/// What became of a run once it had come to rest.
struct RecoveryState: Sendable {
  enum Stage {
    /// The run ends at its first rest. `isConfirmed`: a copy went through the recovery, which broke nothing.
    case notBegun(isConfirmed: Bool)
    /// The faults have ended. The redrive follows at the next rest.
    case healing
    /// The consumers of these dead letters were still at work. Those that they leave are redriven at the next rest.
    case awaiting([Takeover])
    /// A reader of batches that has dead letters at the next rest gets them again, in batches of one.
    case redriven
    /// Work was parked again after it was redriven together. One of these operations follows at each rest.
    case oneByOne(ArraySlice<Execution.Operation>)
    case last
  }

  var stage: Stage
  /// These describe the first rest.
  let step: Int
  let rest: Simulator<LabMachine>.Rest?
  var judgement: Judgement
  var load: LoadReport?
  var reruns: [Rerun] = []
  /// True if the redrive returned several requests of a load at once, or one that an open run may refuse.
  var mayCollide = false

  var hasBegun: Bool { if case .notBegun = stage { false } else { true } }
}

private struct ParkedMessage: Hashable {
  let channel: ChannelID
  let consumer: NodeID
  let id: UInt64
}

/// Some or all of the records that a channel has parked for one reader.
private struct DeadLetters {
  let broker: MachineID
  let consumer: NodeID
  let messages: [UInt64]
  let areAll: Bool
  let areBatched: Bool
}

extension ParkedMessage {
  fileprivate init(_ takeover: Takeover) {
    self.init(channel: takeover.channel, consumer: takeover.consumer, id: takeover.message)
  }
}

/// Tests whether parked and waiting work can be finished, by acting as an operator would
/// (docs/expectations-reference.md#the-recovery).
extension Execution {
  package enum RecoveryMode: Sendable {
    /// The recovery is tried on a copy. It becomes part of the run only if it breaks an expectation, so that a run
    /// whose work is rightly parked ends there.
    case ifItFails
    /// For a search, which has to see the choices and races of the recovery too.
    case always
    /// For a run that is measured or compared, and whose verdict nobody asks for.
    case never
  }

  /// The last step before the recovery; nil if the run has none.
  package var recoveryStep: Int? { recovery.flatMap { $0.wrappedValue.hasBegun ? $0.wrappedValue.step : nil } }

  /// How the run came to rest before any recovery.
  package var firstRest: Simulator<LabMachine>.Rest? { recoveryStep == nil ? rest : recovery?.wrappedValue.rest }

  /// True if the run ends at its first rest because the recovery of a copy broke nothing.
  package var isRecoveryConfirmed: Bool {
    if case .notBegun(let isConfirmed) = recovery?.wrappedValue.stage { isConfirmed } else { false }
  }

  /// The verdict, with that of the recovery if the run needs one.
  package var judgement: Judgement {
    if let known = restingJudgement { return known }
    guard isComplete, !isOver else { return judging.verdict(settled: isComplete, facts: facts) }
    var copy = self
    copy.finish()
    return copy.restingJudgement ?? copy.judging.verdict(settled: copy.isComplete, facts: copy.facts)
  }

  private var restingJudgement: Judgement? {
    guard let state = recovery?.wrappedValue, !state.hasBegun, state.step == simulator.steps else { return nil }
    return state.judgement
  }

  /// True if nothing follows the present ending.
  private var isOver: Bool {
    if hasForgottenTooMuch || restingJudgement != nil { return true }
    guard nextRedriveAtRest == nil else { return false }
    if case .last = recovery?.wrappedValue.stage { return true }
    return recoveryMode == .never || !judgesWork
  }

  private var nextRedriveAtRest: Int? {
    // The closures of a lazy sequence would each copy the whole run.
    for position in faults.indices where faults[position].isRedriveAtRest && !isWithdrawn(position) {
      if let number = witness.number(at: position), !simulator.injector.hasInjected(number) { return number }
    }
    return nil
  }

  /// Starts what follows an ending: a redrive that the plan has for then, or the next stage of the recovery.
  ///
  /// - Returns: false if the run is over.
  @inline(never)
  mutating func goOnAfterEnding(pace: () -> Pace) -> Bool {
    guard isComplete, !isOver else { return false }
    if let redrive = nextRedriveAtRest {
      simulator.trigger(fault: redrive)
      reopen()
      return true
    }
    switch recovery?.wrappedValue.stage {
    case nil, .notBegun: recoverIfNeeded(pace: pace)
    case .healing: redriveAll()
    case .awaiting(let takeovers): redrive(leftBy: takeovers)
    case .redriven: redriveSingly()
    case .oneByOne(let operations): performFirst(of: operations)
    case .last: break
    }
    return ending == nil
  }

  private mutating func recoverIfNeeded(pace: () -> Pace) {
    let verdict = judging.verdict(settled: true, facts: facts)
    let state = RecoveryState(
      stage: .notBegun(isConfirmed: false), step: simulator.steps, rest: rest, judgement: verdict)
    recovery = Boxed(wrappedValue: state)
    guard verdict.needsRecovery else { return }
    guard recoveryMode == .ifItFails else { return beginRecovery() }
    var trial = self
    trial.beginRecovery()
    trial.finish(pace: pace)
    if trial.isStopped {
      (recovery, ending) = (nil, .stopped)
      return
    }
    guard trial.isComplete, !trial.hasSkippedTooMuch, !trial.hasForgottenTooMuch else { return beginRecovery() }
    let recovered = trial.judgement
    guard !recovered.isBrokenByRecovery else { return beginRecovery() }
    recovery?.wrappedValue.stage = .notBegun(isConfirmed: true)
    recovery?.wrappedValue.judgement.requests = recovered.requests
  }

  /// Ends every fault. Precondition: the run is at its first rest, and has been judged there.
  package mutating func beginRecovery() {
    guard var state = recovery?.wrappedValue else { preconditionFailure("the first rest has not been judged") }
    let facts = facts
    (state.stage, state.load, state.reruns) = (.healing, loadReport, judging.reruns(facts: facts))
    recovery = Boxed(wrappedValue: state)
    judging.beginRecovery(after: state.judgement, facts: facts, step: state.step)
    // A hold only sets an order, which may be that of the recovery.
    for position in pendingFaults where !faults[position].kind.isHold {
      if let number = witness.number(at: position) { simulator.withdraw(fault: number) }
    }
    let restarts = remedies(for: .everything) + returningOwners
    let operations = [operation(.begin, at: MachineID(0))] + restarts + fixes
    for operation in operations { simulator.decide(operation) }
    reopen()
    let wait = redrives.isEmpty && restarts.isEmpty ? .zero : timeToForgetFailures
    guard wait > .zero || !restarts.isEmpty else { return redriveAll() }
    stayAwake(for: wait)
  }

  private mutating func redriveAll() {
    let brokers = deployment.graph.channelIDs.compactMap { simulator.cluster[deployment.broker(of: $0)].machine.broker }
    let hasBatches = deployment.graph.handlers.contains { $0.readers.contains { $0.batch > 1 } }
    let letters = brokers.reduce(0) { $0 + $1.deadLetterCount }
    // A single dead letter has its batch to itself.
    let mayShareBatch = hasBatches && letters != 1
    let isBurst = load.isMeasured && deployment.rules > .release5 && letters + resumesOfEachRun.count > 1
    let mayCollide = isBurst || deployment.graph.nodes.contains { $0.busy == .refuse }
    recovery?.wrappedValue.mayCollide = mayCollide
    let incomplete = judging.takeovers(facts: facts).filter { !$0.isComplete }
    perform(redrives, then: mayShareBatch || mayCollide ? .redriven : .last)
    guard !incomplete.isEmpty else { return }
    recovery?.wrappedValue.stage = .awaiting(incomplete)
    if ending != nil { redrive(leftBy: incomplete) }
  }

  private mutating func redrive(leftBy awaited: [Takeover]) {
    let complete = judging.takeovers(facts: facts).filter(\.isComplete)
    var left = Set(awaited.map(ParkedMessage.init))
    for takeover in complete { left.remove(ParkedMessage(takeover)) }
    let letters = deadLetters(where: left.contains).map { redrive(of: $0, singly: false) }
    if letters.isEmpty { redriveSingly() } else { perform(letters, then: .redriven) }
  }

  /// A batch can fail although each of its records would succeed, as when they share a time limit.
  private mutating func redriveSingly() {
    // A broker that a person has stopped in the lab would be asked without end.
    let batches = deadLettersWithoutTakeover.filter { $0.areBatched && simulator.cluster[$0.broker].status == .up }
    perform(batches.map { redrive(of: $0, singly: true) }, then: .redriven)
    if batches.isEmpty, recovery?.wrappedValue.mayCollide == true { beginOneByOne() }
  }

  /// A redrive of everything can itself overflow a queue, exceed a rate, or meet a half-open breaker or a busy run.
  private mutating func beginOneByOne() {
    let operations = redrivesOfEachLetter + resumesOfEachRun
    // In a run that never rests, each operation would take a whole horizon.
    guard !operations.isEmpty, rest != .limit else { return }
    recovery?.wrappedValue.stage = .oneByOne(operations[...])
    reopen()
    stayAwake(for: max(timeToForgetFailures, timeBetweenRedrives))
  }

  private mutating func performFirst(of operations: ArraySlice<Operation>) {
    guard let first = operations.first, rest != .limit else { return perform([], then: .last) }
    perform([first], then: .oneByOne(operations.dropFirst()))
    stayAwake(for: timeBetweenRedrives)
  }

  private mutating func stayAwake(for wait: SimDuration) {
    simulator.stayAwake(until: simulator.now + wait)
    horizon.postpone(until: simulator.now + wait)
  }

  private mutating func perform(_ redrives: [Operation], then stage: RecoveryState.Stage) {
    recovery?.wrappedValue.stage = redrives.isEmpty ? .last : stage
    for redrive in redrives { simulator.decide(redrive) }
    if !redrives.isEmpty { reopen() }
  }

  /// Lets the run go on. The next attempt of work that was retried until the horizon may be a long way off.
  private mutating func reopen() {
    if rest == .limit, let next = simulator.upcoming.first(where: { $0.purpose == .work }) {
      horizon.postpone(until: next.instant)
    }
    ending = nil
  }

  // MARK: What an operator does

  private func operation(_ operation: RecoveryOperation, at machine: MachineID) -> Operation {
    .act(.invoke(machine, .recover(operation)))
  }

  private func machines(where isMeant: (LabMachine) -> Bool) -> [MachineID] {
    simulator.cluster.machineIDs.prefix(deployment.firstReplica).filter { isMeant(simulator.cluster[$0].machine) }
  }

  private var returningOwners: [Operation] {
    machines { $0.node?.isOwnerAway == true }.map { .act(.invoke($0, .owner(isAway: false))) }
  }

  /// The instances of a node share their database, so one fix is enough for them all.
  private var fixes: [Operation] {
    machines { $0.node?.needsFix == true || $0.broker?.untilRepeat ?? 0 > 0 }
      .filter { machine in deployment.node(at: machine).map { deployment.machine(of: $0) == machine } ?? true }
      .map { operation(.fix, at: $0) }
  }

  /// The dead letters of each reader that has any of those meant.
  private func deadLetters(where isMeant: (ParkedMessage) -> Bool) -> [DeadLetters] {
    deployment.graph.channelIDs.flatMap { channel -> [DeadLetters] in
      let machine = deployment.broker(of: channel)
      guard let broker = simulator.cluster[machine].machine.broker else { return [] }
      return broker.consumersWithDeadLetters.compactMap { consumer in
        let all = broker.parkedMessages(of: consumer)
        let meant = all.filter { isMeant(ParkedMessage(channel: channel, consumer: consumer, id: $0)) }
        guard !meant.isEmpty || all.isEmpty else { return nil }
        return DeadLetters(
          broker: machine, consumer: consumer, messages: meant, areAll: meant.count == all.count,
          areBatched: broker.deliversBatches(to: consumer))
      }
    }
  }

  private var deadLettersWithoutTakeover: [DeadLetters] {
    let taken = Set(judging.takeovers(facts: facts).map(ParkedMessage.init))
    return deadLetters { !taken.contains($0) }
  }

  private func redrive(of letters: DeadLetters, singly: Bool) -> Operation {
    let all: RecoveryOperation = singly ? .redriveSingly(letters.consumer) : .redrive(letters.consumer)
    let some = RecoveryOperation.redriveSome(letters.consumer, messages: letters.messages, singly: singly)
    return operation(letters.areAll ? all : some, at: letters.broker)
  }

  private var redrives: [Operation] {
    let letters = deadLettersWithoutTakeover.map { redrive(of: $0, singly: false) }
    let reruns = (recovery?.wrappedValue.reruns ?? []).map {
      operation(.rerun($0.work, event: $0.event), at: deployment.machine(of: $0.work.node))
    }
    let paused = machines { $0.node?.hasSuspendedRuns == true || $0.broker?.hasExhaustedInvocations == true }
    return letters + paused.map { operation(.resume, at: $0) } + reruns
  }

  private var redrivesOfEachLetter: [Operation] {
    deadLettersWithoutTakeover.flatMap { letters in
      letters.messages.map {
        operation(.redriveSome(letters.consumer, messages: [$0], singly: false), at: letters.broker)
      }
    }
  }

  private var resumesOfEachRun: [Operation] {
    machines { $0.node?.hasSuspendedRuns == true }.flatMap { machine in
      let runs = simulator.cluster[machine].machine.node?.suspendedRuns ?? []
      return runs.map { operation(.resumeRun(serial: $0), at: machine) }
    }
  }

  private var timeBetweenRedrives: SimDuration { max(.seconds(1), timeToRefillTokens) }

  /// For two tokens of the lowest `rate`, since latencies vary.
  private var timeToRefillTokens: SimDuration {
    deployment.graph.nodes.compactMap { $0.admission.rate?.time(for: 2) }.reduce(.zero, max)
  }

  /// No operator is faster than a circuit breaker, a `rate`, or the age after which a claim may be taken over. A run
  /// does not wait for these before it rests.
  private var timeToForgetFailures: SimDuration {
    let graph = deployment.graph
    let breakers = graph.steps.compactMap { if case .call(let call) = $0.verb { call.policy.breaker } else { nil } }
    let age = graph.handlers.contains(where: \.isFiredByTimer) ? .zero : deployment.sharedRows.longestAge
    let refill = deployment.rules > .release5 ? timeToRefillTokens : .zero
    return breakers.map(\.length).reduce(max(age, refill, judge.timeToExpireClaims), max)
  }
}
