import GraphNodes
import MachineContract
import Primitives
import ProgressGraph

/// From when a run's horizon counts, beside its faults: from the end of the last thing that the file itself puts off.
///
/// That is the last trigger of the load and of every timer, a delayed message, a wait that can end by itself, and a
/// pause before another attempt that began before the last fault was over: it may outlast that by as much again. A
/// wait counts as often as its loops can come to it: a piece of work that is tried again for ever, waits and all, is
/// stuck at the horizon like any other. So is a circle of events or calls, which counts for its first time round.
/// Long work counts once for each trigger, and so does each of a limited number of attempts or deliveries.
struct Horizon: Sendable {
  private let deployment: Deployment
  private(set) var start: SimInstant
  /// The longest lease that counts, of those that begin again when their consumer restarts.
  private let renewedLease: SimDuration
  /// Whether some latency, computation or server timeout is long, and whether some message has a `delay`.
  private let hasLongWork: Bool
  private let hasDelayedSends: Bool
  private var begun: [Place: Int] = [:]
  private var delays: Set<UInt64> = []
  /// What `begun` and `delays` hold, as a sum of fingerprints: its order decides nothing.
  private(set) var turns: UInt64 = 0
  /// The longest delay since `takeSteadyEnd` that ended too early to count, but would count if it began later.
  private var longestUncounted: SimDuration?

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

  private var graph: Graph { @inline(__always) _read { yield deployment.graph } }

  init(_ deployment: Deployment, load: Load) {
    self.deployment = deployment
    let lastTrigger = load.end + (.zero - load.every)
    let lastFiring = TimerSchedule(deployment.graph, load: load).firings.last?.instant ?? .start
    start = max(lastTrigger, lastFiring)
    let graph = deployment.graph
    hasLongWork =
      graph.nodes.contains { Self.isLong($0.latency.typical) }
      || graph.stepIDs.contains { Self.longWork(at: $0, in: deployment) != nil }
    hasDelayedSends = graph.steps.contains { if case .send(let send) = $0.verb { send.delay > .zero } else { false } }
    let leases = graph.channels.filter { $0.hold != $0.lease && ($0.product != nil || Self.isLong($0.lease)) }
    renewedLease = leases.compactMap(\.lease.finite).filter { $0 * 2 > graph.horizon }.max() ?? .zero
  }

  /// When a run that has not settled is judged.
  @inline(__always)
  func end(afterFaultsUntil endOfFaults: SimInstant) -> SimInstant {
    max(endOfFaults + renewedLease, start) + graph.horizon
  }

  /// Until when the delays since the last call can recur without moving the horizon.
  mutating func takeSteadyEnd() -> SimInstant {
    let half = SimDuration(microseconds: graph.horizon.microseconds / 2)
    return longestUncounted.take().map { start + (half - $0) } ?? .distantFuture
  }

  /// A short `horizon` is there to cut ordinary work and leases short.
  private static func isLong(_ length: SimDuration) -> Bool { length > .hours(12) }

  private static func longWork(at step: StepID, in deployment: Deployment) -> SimDuration? {
    if let timeout = deployment[step].serverTimeout?.finite, isLong(timeout) { return timeout }
    guard case .compute(let takes) = deployment.graph[step].verb else { return nil }
    return isLong(takes.typical) ? takes.typical : nil
  }

  /// False for an observation that `observe` would ignore.
  @inline(__always)
  func reads(_ observation: WorkObservation) -> Bool {
    switch observation {
    case .arrived, .began: hasLongWork
    case .effect: hasDelayedSends
    case .retrying, .delivered, .lock, .waiting: true
    case .attached, .accepted, .performed, .ended, .replayed, .chose, .finished, .checkpointed, .rewound, .failed,
      .strandFailed, .aborted, .compensating, .timedOut, .signalled, .signalTaken, .deduplicated, .outdated, .read,
      .called, .answered, .callFailed, .replied, .replyIgnored, .stored, .leaseExpired, .acknowledged, .parked,
      .dropped,
      .expired, .started, .due, .missed, .suspended, .checkpointStored, .outputAborted, .storedAgain, .passedOver, .row:
      false
    }
  }

  /// - Parameters:
  ///   - isDisturbed: a fault is not over yet.
  ///   - hasComeRound: asks a judge that has seen the observation already.
  mutating func observe(
    _ observation: WorkObservation, at now: SimInstant, isDisturbed: Bool, hasComeRound: (WorkUnit) -> Bool
  ) {
    if isDisturbed, case .retrying(_, let step, let attempt) = observation {
      let pause = deployment[retriesOf: step].backoff.wait(afterRetries: attempt - 2)
      start = max(start, now + deployment[retriesOf: step].backoff.jitter.range(around: pause).typical)
    }
    if isDisturbed, case .delivered(let record, let attempt) = observation, record.channel == deployment.engine {
      start = max(start, now + longestInvocation(of: record.consumer, attempt: attempt))
    }
    // Most delays end well before the horizon, and need no memory.
    if let (length, id) = delay(observation, isDisturbed), !delays.contains(id) {
      if (now + length - start) * 2 > graph.horizon {
        delays.insert(id)
        turns &+= id
        start = now + length
      } else {
        longestUncounted = max(longestUncounted ?? .zero, length)
      }
    }
    guard let (unit, step, length) = putOff(observation), !hasComeRound(unit) else { return }
    let place = Place(unit, step)
    let count = begun[place, default: 0]
    guard count < mostTurns(of: step) else { return }
    begun[place] = count + 1
    var turn = Fingerprinter()
    turn.feed(place.unit)
    turn.feed(step)
    turns &+= turn.value
    start = max(start, now + length)
  }

  /// An attempt of the engine at a reliable call, and the pause behind it. The record does not say which call it is.
  private func longestInvocation(of target: NodeID?, attempt: Int) -> SimDuration {
    zip(graph.stepIDs, graph.steps).reduce(.zero) { longest, step in
      guard case .call(let call) = step.1.verb, call.isReliable, call.target == target else { return longest }
      return max(
        longest, (call.timeout.finite ?? .zero) + deployment[retriesOf: step.0].backoff.wait(afterRetries: attempt - 1))
    }
  }

  /// How long the file lets the next thing take, and what tells this delay from others.
  private func delay(_ observation: WorkObservation, _ isDisturbed: Bool) -> (SimDuration, UInt64)? {
    func id(_ kind: Int, _ root: UInt64, _ part: Int, _ attempt: Int = 0) -> UInt64 {
      (root.fingerprint ^ UInt64(kind | part << 2 | attempt << 36)).fingerprint
    }
    let isLong = Self.isLong
    if case .arrived(let unit, _) = observation, isLong(graph[unit.node].latency.typical) {
      return (graph[unit.node].latency.typical, id(0, unit.root, unit.handler.index))
    }
    if case .began(let unit, let step) = observation {
      return Self.longWork(at: step, in: deployment).map { ($0, id(1, unit.root, step.index)) }
    }
    if case .retrying(let unit, let step, let attempt) = observation,
      attempt - 1 <= deployment[retriesOf: step].limitedRetries ?? 1
    {
      let wait = deployment[retriesOf: step].backoff.wait(afterRetries: attempt - 2)
      return (
        deployment[retriesOf: step].backoff.jitter.range(around: wait).typical, id(2, unit.root, step.index, attempt)
      )
    }
    if case .lock(let unit, .taken) = observation, let lease = graph[unit.node].lockLease?.finite {
      return (lease, id(0, unit.root, unit.handler.index, 1))
    }
    guard case .delivered(let record, let attempt) = observation, let consumer = record.consumer else { return nil }
    let row = deployment.consumer(consumer, of: record.channel)
    let (reader, isCounted) = (row.reader, attempt <= row.deliveryLimit ?? 1)
    let lease = graph[record.channel].lease.finite ?? .zero
    var wait = isCounted && (attempt > 1 || isLong(lease) || graph[record.channel].product != nil) ? lease : .zero
    if isCounted || isDisturbed, let backoff = reader.backoff {
      wait = max(wait, backoff.wait(afterRetries: attempt - 1))
    }
    guard wait > .zero || isCounted && reader.window > .zero else { return nil }
    return (wait + reader.window, id(3, record.root, record.channel.index << 16 | consumer.index, attempt))
  }

  private func putOff(_ observation: WorkObservation) -> (WorkUnit, StepID, SimDuration)? {
    if case .waiting(let unit, let step) = observation, case .wait(let wait) = graph[step].verb {
      return wait.limit.map { (unit, step, $0) }
    }
    guard case .effect(let effect) = observation, case .send(let send) = graph[effect.step].verb, send.delay > .zero
    else { return nil }
    return (effect.unit, effect.step, send.delay)
  }

  /// How often one unit can come to a step. A strand is a unit.
  private func mostTurns(of step: StepID) -> Int { graph.mostExecutions(of: step, countsStrands: false) }
}
