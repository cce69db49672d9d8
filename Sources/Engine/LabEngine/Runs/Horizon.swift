import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Properties

/// From when a run's horizon counts, beside its faults: from the end of the last thing that the file itself puts off.
///
/// That is the last trigger of the load and of every timer, the age of a row, a delayed message, a wait that can end by
/// itself, and a pause before another attempt that began before the last fault was over: it may outlast that by as much
/// again. A wait counts as often as its loops can come to it: a piece of work that is tried again for ever, waits and
/// all, is stuck at the horizon like any other. So is a circle of events or calls, which counts for its first round.
/// Long work counts once for each trigger, and so does each of a limited number of attempts or deliveries.
struct Horizon: Sendable {
  private let deployment: Deployment
  private(set) var start: SimInstant
  /// The longest wait that counts and can outlast the faults by its whole length: a lease begins again when its
  /// consumer restarts, and a row does not age while a hold lasts.
  private let renewedWait: SimDuration
  /// `Graph.horizon`.
  private let length: SimDuration
  /// True if the latency of a node, the work of a step or a `within` counts. If not,
  /// no routine observation moves the horizon.
  private(set) var hasLongWork: Bool
  private let hasDeadlines: Bool
  private var begun: [Place: Int] = [:]
  private var delays: Set<UInt64> = []
  /// What `begun` and `delays` hold, as a sum of fingerprints: its order decides nothing.
  private(set) var turns: UInt64 = 0
  /// The longest delay since `takeSteadyEnd` that ended too early to count, but would count if it began later.
  private var longestUncounted: SimDuration?

  /// The latest end of a backoff after the deliveries that began while no fault was known to come.
  private var endOfBackoffs = SimInstant.start
  private var knownEndOfFaults = SimInstant.start

  /// For how many more timers the run goes on, although nothing above has counted them. Work that waits again and again
  /// has no last one.
  private var timersToAwait = 16
  /// Nil unless it is long. Few runs reach their horizon, and need it.
  private lazy var longestTimeout = graph.stepIDs.compactMap(longTimeout(of:)).max()

  /// Of unlimited retries. Random answers hardly ever need more, and work that fails forever still ends.
  private static let countedRetries = 32

  private struct Place: Hashable {
    let unit: WorkUnit
    let step: StepID

    /// Attempts under ids of their own are one piece of work.
    init(_ unit: WorkUnit, _ step: StepID) {
      var work = unit
      work.trigger = 0
      self.unit = work
      self.step = step
    }
  }

  /// Tells one delay from all others.
  private struct Delay {
    enum Kind: Int { case handler, step, retry, delivery }

    let id: UInt64

    init(_ kind: Kind, _ root: UInt64, _ index: Int, attempt: Int = 0) {
      id = (root.fingerprint ^ UInt64(kind.rawValue | index << 2 | attempt << 36)).fingerprint
    }
  }

  /// When work first began to wait for an operator.
  private(set) var firstParking: SimInstant?

  private var graph: Graph { @inline(__always) _read { yield deployment.graph } }

  init(_ deployment: Deployment, load: Load) {
    self.deployment = deployment
    let lastTrigger = load.end + (.zero - load.every)
    let lastFiring = TimerSchedule(deployment.graph, load: load).firings.last?.instant ?? .start
    start = max(lastTrigger, lastFiring)
    let graph = deployment.graph
    let leases = graph.channels.filter { $0.hold != $0.lease && ($0.product != nil || Self.isLong($0.lease)) }
    let waits = leases.compactMap(\.lease.finite) + [deployment.sharedRows.longestAge, graph.longestExpiringClaim]
    renewedWait = waits.filter { $0 * 2 > graph.horizon }.max() ?? .zero
    length = graph.horizon
    hasDeadlines = graph.steps.contains { $0.within != nil }
    hasLongWork = hasDeadlines || deployment.rows.nodes.contains { Self.isLong($0.latency) }
    hasLongWork = hasLongWork || graph.stepIDs.contains { longWork(at: $0) != nil }
  }

  /// When a run that has not settled is judged.
  @inline(__always)
  func end(afterFaultsUntil endOfFaults: SimInstant) -> SimInstant {
    max(endOfFaults + renewedWait, start) + length
  }

  mutating func postpone(until instant: SimInstant) { start = max(start, instant) }

  mutating func hasTimersToAwait() -> Bool {
    hasDeadlines || longestTimeout != nil || graph.steps.contains { $0.verb.category == .wait }
  }

  /// Moves the horizon behind the pending timer of a wait, a `within` or a timeout, and returns false if it stays.
  mutating func awaitTimer(_ timer: LabTimer, of id: MachineID, _ machine: LabMachine, at instant: SimInstant) -> Bool {
    guard timersToAwait > 0, isAwaited(longestLength(of: timer, of: id, machine)) else { return false }
    timersToAwait -= 1
    // Only a little behind it, or endless work would get a whole horizon for each timer, and outlive its retention.
    postpone(until: instant + SimDuration(microseconds: length.microseconds / 24 - length.microseconds))
    return true
  }

  /// A timer that is much shorter than the horizon has had time enough, and belongs to work that goes round in circles.
  private func isAwaited(_ timer: SimDuration?) -> Bool { (timer ?? .zero).microseconds > length.microseconds / 100 }

  private mutating func longestLength(of timer: LabTimer, of id: MachineID, _ machine: LabMachine) -> SimDuration? {
    if case .broker(.lease) = timer {
      // The engine holds a reliable call under a lease as long as its timeout.
      return deployment.engine.map { deployment.brokers[$0.index] } == id ? longTimeout(behind: timer, machine) : nil
    }
    guard case .node(let own) = timer else { return nil }
    if case .within = own { return graph.steps.compactMap(\.within?.finite).max() }
    if case .timeout = own { return longTimeout(behind: timer, machine) }
    if case .deadline = own { return longTimeout(behind: timer, machine) }
    return machine.node?.wait(endedBy: own).flatMap(longestWait)
  }

  /// A timer whose step is not known yet can be that of any step.
  private mutating func longTimeout(behind timer: LabTimer, _ machine: LabMachine) -> SimDuration? {
    guard let step = machine.attemptedStep(of: timer) else { return longestTimeout }
    return longTimeout(of: step)
  }

  /// Nil unless it is long. Calls that go round in circles always have a timeout pending.
  private func longTimeout(of step: StepID) -> SimDuration? {
    let timeout = attemptTimeout(of: step)
    return Self.isLong(timeout) ? timeout : nil
  }

  /// A fault that strikes at a step is not known before, and may fail an attempt whose long backoff is already set.
  @inline(__always)
  mutating func note(endOfFaults: SimInstant) {
    guard endOfFaults > knownEndOfFaults else { return }
    knownEndOfFaults = endOfFaults
    if endOfBackoffs > endOfFaults, (endOfBackoffs - endOfFaults) * 2 > length { postpone(until: endOfBackoffs) }
  }

  /// Until when the delays since the last call can recur without moving the horizon.
  mutating func takeSteadyEnd() -> SimInstant {
    let half = SimDuration(microseconds: length.microseconds / 2)
    return longestUncounted.take().map { start + (half - $0) } ?? .distantFuture
  }

  /// A short `horizon` is there to cut ordinary work and leases short.
  private static func isLong(_ length: SimDuration) -> Bool { length > .hours(12) }

  @inline(__always)
  private func longWork(at step: StepID) -> SimDuration? {
    if let timeout = deployment[step].serverTimeout?.finite, Self.isLong(timeout) { return timeout }
    return Self.isLong(deployment[step].computeTime) ? deployment[step].computeTime : nil
  }

  /// May not see the observations with `isRoutine`, unless `hasLongWork`.
  ///
  /// - Parameters:
  ///   - isDisturbed: a fault is not over yet.
  ///   - hasComeRound: asks a judge that has seen the observation already.
  @inline(__always)
  mutating func observe(
    _ observation: WorkObservation, at now: SimInstant, isDisturbed: @autoclosure () -> Bool,
    hasComeRound: (WorkUnit) -> Bool
  ) {
    switch observation {
    case .arrived(let unit, _):
      let latency = deployment[unit.node].latency
      if Self.isLong(latency) { delay(by: latency, Delay(.handler, unit.root, unit.handler.index), at: now) }
    case .began(let unit, let step):
      if let length = longWork(at: step) { delay(by: length, Delay(.step, unit.root, step.index), at: now) }
      if hasDeadlines, let limit = graph[step].within?.finite, !hasComeRound(unit) {
        postpone(Place(unit, step), until: now + limit)
      }
    case .retrying(let unit, let step, let attempt):
      noteRetry(attempt, of: step, root: unit.root, at: now, isDisturbed())
    case .delivered(let record, let attempt): noteDelivery(attempt, of: record, at: now, isDisturbed())
    case .lock(let unit, let change):
      guard case .taken = change, let lease = graph[unit.node].lockLease?.finite else { break }
      delay(by: lease, Delay(.handler, unit.root, unit.handler.index, attempt: 1), at: now)
    // A person's time begins with the choice of the response, which a pause can put off.
    case .waiting(let unit, let step), .chose(let unit, let step, _, _):
      if let limit = longestWait(at: step), !hasComeRound(unit) { postpone(Place(unit, step), until: now + limit) }
    case .effect(let effect):
      let wait = deployment[effect.step].sendDelay
      if wait > .zero, !hasComeRound(effect.unit) { postpone(Place(effect.unit, effect.step), until: now + wait) }
    case .parked, .suspended: firstParking = firstParking ?? now
    case .attached, .accepted, .performed, .ended, .replayed, .finished, .checkpointed, .rewound, .failed,
      .strandFailed, .aborted, .compensating, .timedOut, .signalled, .signalTaken, .deduplicated, .outdated, .read,
      .called, .answered, .callFailed, .replied, .replyIgnored, .stored, .leaseExpired, .acknowledged,
      .dropped, .expired, .started, .due, .missed, .checkpointStored, .outputAborted, .storedAgain,
      .passedOver, .client, .row, .rowUpdated, .recovery, .control, .secondStart:
      break
    }
  }

  @inline(never)
  private mutating func noteRetry(
    _ attempt: Int, of step: StepID, root: UInt64, at now: SimInstant, _ isDisturbed: Bool
  ) {
    let backoff = deployment[retriesOf: step].backoff
    let wait = backoff.jitter.range(around: backoff.wait(afterRetries: attempt - 2)).typical
    // The attempt that a fault has hit may time out only after that fault is over.
    let timeout = attemptTimeout(of: step)
    let followsFault = knownEndOfFaults > .start && now <= knownEndOfFaults + timeout
    if isDisturbed || followsFault && wait * 2 > length { start = max(start, now + wait) }
    guard attempt - 1 <= deployment[retriesOf: step].limitedRetries ?? 1 else { return }
    delay(by: wait, Delay(.retry, root, step.index, attempt: attempt), at: now)
  }

  @inline(never)
  private mutating func noteDelivery(_ attempt: Int, of record: StoredTrigger, at now: SimInstant, _ isDisturbed: Bool)
  {
    if isDisturbed || attempt > 1, record.channel == deployment.engine {
      let end = now + longestInvocation(of: record.consumer, attempt: attempt)
      if isDisturbed { postpone(until: end) } else { endOfBackoffs = max(endOfBackoffs, end) }
    }
    guard let consumer = record.consumer else { return }
    let row = deployment.consumer(consumer, of: record.channel)
    let isCounted = attempt <= row.deliveryLimit ?? 1
    let lease = graph[record.channel].lease.finite ?? .zero
    var wait = isCounted && (attempt > 1 || Self.isLong(lease) || graph[record.channel].product != nil) ? lease : .zero
    if let backoff = row.reader.backoff?.wait(afterRetries: attempt - 1) {
      if isCounted || isDisturbed {
        wait = max(wait, backoff)
      } else {
        endOfBackoffs = max(endOfBackoffs, now + backoff)
      }
    }
    guard wait > .zero || isCounted && row.reader.window > .zero else { return }
    let delivery = Delay(.delivery, record.root, record.channel.index << 16 | consumer.index, attempt: attempt)
    delay(by: wait + row.reader.window, delivery, at: now)
  }

  /// That of a call. An attempt at a block can end at any timeout in it.
  private func attemptTimeout(of step: StepID) -> SimDuration {
    if case .call(let call) = graph[step].verb { return call.timeout.finite ?? .zero }
    let own = if case .block(let block) = graph[step].verb { block.timeout.finite } else { SimDuration?.none }
    return graph.inlineBlocks(of: step).flatMap(\.steps).map(attemptTimeout).reduce(own ?? .zero, max)
  }

  @inline(never)
  private func longestWait(at step: StepID) -> SimDuration? {
    deployment[step].waitLimit ?? (graph[step].verb.waitsForOutside ? deployment.responseTime(at: step) : nil)
  }

  /// An attempt of the engine at a reliable call, and the pause behind it. The record does not say which call it is.
  private func longestInvocation(of target: NodeID?, attempt: Int) -> SimDuration {
    zip(graph.stepIDs, graph.steps).reduce(.zero) { longest, step in
      guard case .call(let call) = step.1.verb, call.isReliable, call.target == target else { return longest }
      return max(
        longest, (call.timeout.finite ?? .zero) + deployment[retriesOf: step.0].backoff.wait(afterRetries: attempt - 1))
    }
  }

  /// Counts a delay once. Most end well before the horizon, and need no memory.
  @inline(never)
  private mutating func delay(by length: SimDuration, _ delay: Delay, at now: SimInstant) {
    guard !delays.contains(delay.id) else { return }
    if (now + length - start) * 2 > graph.horizon {
      delays.insert(delay.id)
      turns &+= delay.id
      start = now + length
    } else {
      longestUncounted = max(longestUncounted ?? .zero, length)
    }
  }

  /// Also counts the attempts of the activities around the step, and those in which a person is asked again.
  private func mostPostponements(of step: StepID) -> Int {
    let activities = graph.bodies(around: step).filter { graph[$0].verb.isActivity }
    let retries = activities.map { graph.limitedRetries(of: $0) ?? Self.countedRetries }
    let attempts = retries.reduce(1) { min(1_000_000, $0 * ($1 + 1)) }
    // Each question counts as it is asked, and again at its choice.
    let questions = graph[step].verb.waitsForOutside ? 2 * max(attempts, Self.countedRetries) : 1
    return graph.mostExecutions(of: step, countsStrands: false) * max(attempts, questions)
  }

  /// Counts a wait, a `within` or a delayed message as often as one unit can come to its step. A strand is a unit.
  @inline(never)
  private mutating func postpone(_ place: Place, until end: SimInstant) {
    let count = begun[place, default: 0]
    guard count < deployment[place.step].mostExecutions || count < mostPostponements(of: place.step) else { return }
    begun[place] = count + 1
    var turn = Fingerprinter()
    turn.feed(place.unit)
    turn.feed(place.step)
    turns &+= turn.value
    start = max(start, end)
  }
}
