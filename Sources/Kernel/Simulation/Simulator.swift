public import ClusterModel
public import MachineContract
public import Primitives
import ProgressGraph

/// How long things take where the graph does not say.
public struct TimingProfile: Equatable, Sendable {
  /// One way, between any two machines.
  public var network: DurationRange
  /// From the start of a write until it is durable.
  public var disk: DurationRange

  public init(network: DurationRange = .exactly(.milliseconds(1)), disk: DurationRange = .exactly(.milliseconds(1))) {
    self.network = network
    self.disk = disk
  }
}

/// The seeded scheduler: virtual time decides which enabled action comes next.
///
/// Owner: whoever drives a run; a copy is a snapshot from which the run goes on exactly as the original. Chance comes
/// from four forks of one seed (network, timers, disks, choices), so that one more message does not shift the timers.
///
/// Background timers have one schedule for each group of machines; all else is on the schedule of the work. While
/// nothing but a group's heartbeats happens the time until the next piece of work is skipped: the background activity
/// timers are moved along with it, as if the quiet stretch had been longer or shorter.
public struct Simulator<M: Machine>: Sendable {
  public private(set) var cluster: Cluster<M>
  public internal(set) var now = SimInstant.start
  /// Actions applied so far.
  public internal(set) var steps = 0
  /// When the last fault began or ended, or will as far as is known: an outage that lasts longer than the horizon does
  /// not cut its own run.
  public internal(set) var lastFault = SimInstant.start
  /// When the last message, piece of work or timer that a fault has delayed is due.
  var lastDelayed = SimInstant.start
  /// From when nothing is broken or late any more.
  public var endOfFaults: SimInstant { max(lastFault, lastDelayed) }

  /// While a request is held late: the time that the run must be allowed to reach.
  public internal(set) var lateUntil = SimInstant.start

  public internal(set) var injector = FaultInjector<M>()
  /// Interferences since the action before the last one.
  public internal(set) var interferences: [Interference<M>] = []

  /// Small, because schedules move it about: what is large is named by where it stands.
  enum Content: Sendable {
    case deliver(EnvelopeID)
    case fire(TimerID)
    case completeWrite(MachineID, incarnation: UInt32)
    case choose(MachineID, generation: UInt32, option: Int32)
    /// A planned action.
    case act(Int)
    /// A trigger of `arrivals`.
    case arrival(number: Int)
    /// An injection of a fault, by its position in the plan of the fault.
    case inject(fault: Int, position: Int32)
    /// A message held back to be overtaken, which nothing overtook, or the end of a hold with a length.
    case release(fault: Int)
    /// The periodic sync of one of `lazyDisks`.
    case sync(disk: Int)
    /// Keeps the run from resting before then.
    case wake

    var comesFromOutside: Bool {
      switch self {
      case .act, .arrival, .inject, .wake: true
      case .deliver, .fire, .completeWrite, .choose, .release, .sync: false
      }
    }
  }

  let timing: TimingProfile
  /// What comes from outside, as far as it was known at the start.
  private let foreseen: @Sendable (Int) -> Action<M>
  /// What `plan` has added. Its positions are negative.
  private var added: [Action<M>] = []
  public internal(set) var arrivals: ArrivalProcess<M>?
  /// Until then no attempt is left out: under load, each one takes a place from somebody.
  public var pollsFullyUntil = SimInstant.start
  var work = Schedule<Content>()
  var background: BackgroundClocks<Content>
  private(set) var sequence: UInt64 = 0
  /// Timed injections come behind what the machines began with and before everything else of their instant, also those
  /// that were added to a run under way: they have numbers of their own.
  var injectionSequence: UInt64 = 0
  private var scratch = Cluster<M>.Scratch()
  private(set) var network: SeededGenerator
  private(set) var timers: SeededGenerator
  private(set) var disks: SeededGenerator
  private(set) var choices: SeededGenerator
  /// With those that `policy` has decided against the draw, so that they repeat the run without it.
  public var forced: ForcedChoices
  /// Decides a choice that is not forced, given its machine, its ordinal, and how many it has decided so far. Nil
  /// leaves it to the draw.
  public var policy: (@Sendable (M, OpenChoice<M>, _ ordinal: Int, _ decided: Int) -> Int?)?
  private var decidedByPolicy = 0
  /// How many choices machines have left open so far.
  public private(set) var choiceCount = 0
  /// The step that last armed a timer of random length, other than a background timer.
  public private(set) var lastRandomTimer = 0
  /// The position of the first planned action that came while work was in flight.
  public private(set) var firstInputDuringWork = Int32.max
  /// False while the run is the same as without `PlannedFault.shortensBackoffs`.
  public private(set) var hasShortenedBackoff = false

  /// What a person wants next, in order: it comes before everything else.
  var decisions: [Decision] = []
  /// Indexed by machine.
  var slowness: [SimDuration]
  /// In the order of the plan.
  var holds: [Hold] = []
  /// True while one of `holds` is not over.
  var hasOpenHolds = false
  /// Indexed by machine; nil unless `countArrivals` was called.
  var arrivalCounts: [Int]?
  /// The deadlines that stand still while a hold lasts, each with the time that it has left.
  var frozen: [(content: Content, left: SimDuration)] = []
  /// Machines that a deploy waits for.
  var draining: [MachineID] = []
  var lazyDisks: [LazyDisk<M>] = []
  /// What came due while its machine was paused, and durable timers of machines that are down, by machine.
  private(set) var deferred: [[Content]]
  /// Pieces of work in flight: messages, writes, armed timers.
  private(set) var workInFlight = 0
  /// Armed timers that nobody waits for, and that keep to the clock of the work all the same.
  private(set) var expiriesInFlight = 0
  /// What is yet to come from outside: the rest of the load, and of the faults whose time is known.
  var outstanding = 0

  /// More timed injections than any plan has.
  private static var mostInjections: UInt64 { 1 << 32 }

  /// - Parameters:
  ///   - actions: what comes from outside, by time: the load.
  ///   - faults: in the order of the plan.
  ///   - groups: machines that keep each other up; no machine is in two of them.
  ///   - choices: those that are made as told instead of drawn.
  public init(
    _ cluster: Cluster<M>, timing: TimingProfile, seed: UInt64, actions: PlannedActions<M>,
    faults: [PlannedFault<M>], groups: [BackgroundGroup] = [], choices forced: ForcedChoices = .none
  ) {
    self.cluster = cluster
    background = BackgroundClocks(groups, machineCount: cluster.slots.count)
    self.timing = timing
    foreseen = actions.action
    for fault in faults { _ = injector.add(fault, matches: 0) }
    let generator = SeededGenerator(seed: seed)
    network = generator.fork(label: "network")
    timers = generator.fork(label: "timers")
    disks = generator.fork(label: "disks")
    choices = generator.fork(label: "choices")
    self.forced = forced
    slowness = Array(repeating: .zero, count: cluster.slots.count)
    deferred = Array(repeating: [], count: cluster.slots.count)
    self.cluster.start(into: &scratch)
    takeInEvents()
    injectionSequence = sequence
    sequence += Self.mostInjections
    for fault in faults.indices { prepare(fault) }
    outstanding += actions.instants.count
    work.foresee(
      actions.instants.indices.map { position in
        Due(instant: actions.instants[position], sequence: sequence + UInt64(position), content: .act(position))
      })
    sequence += UInt64(actions.instants.count)
  }

  func planned(_ position: Int) -> Action<M> { position < 0 ? added[~position] : foreseen(position) }

  /// Schedules one more input from outside. Unlike a person's `decide`, it does not count as a disturbance.
  public mutating func plan(_ action: Action<M>, at instant: SimInstant) {
    schedule(.act(~added.count), at: instant)
    added.append(action)
  }

  /// How much longer each piece of work takes at a machine now.
  public func slowness(of machine: MachineID) -> SimDuration { slowness[machine.index] }

  /// What the last action did, in order. Incomplete after `hurry`.
  public var events: [Event<M>] { scratch.events }

  /// The last action's cues and outputs, also after `hurry`.
  public var record: ActionRecord<M> { @inline(__always) get { scratch.record } }

  /// Why a simulation does not go on.
  public enum Rest: Equatable, Sendable {
    /// Nothing is left to do.
    case settled
    /// Work is left that nothing will ever move.
    case stuck
    /// The next piece of work lies beyond the limit.
    case limit
  }

  public enum Advance: Sendable {
    case acted(Action<M>)
    case rested(Rest)
  }

  /// Does the next action.
  ///
  /// - Parameter limit: nothing later than this happens.
  public mutating func advance(until limit: SimInstant) -> Advance {
    var action: Action<M>?
    if let rest = act(until: limit, naming: &action) { return .rested(rest) }
    guard let action else { preconditionFailure("`slowDown` comes between `hurry` and `advance`") }
    return .acted(action)
  }

  /// - Parameter action: what was done. An untraced run does not name its deliveries, timers and writes.
  /// - Returns: nil if there was an action to do.
  @inline(never)
  private mutating func act(until limit: SimInstant, naming action: inout Action<M>?) -> Rest? {
    // Those of the start, before any action, are told with the first one.
    if !interferences.isEmpty, steps > 0 { interferences.removeAll() }
    while true {
      if !decisions.isEmpty || injector.isInjecting {
        if perform(nextUrgent(), naming: &action) { return nil }
      } else if let content = nextDue(until: limit) {
        if perform(content, naming: &action) { return nil }
      } else if !abandonHold() {
        return rest(at: limit)
      }
    }
  }

  /// What a person has decided, or else a fault that has just become due.
  @inline(never)
  private mutating func nextUrgent() -> Action<M>? {
    guard decisions.isEmpty else { return carryOut(decisions.removeFirst()) }
    let (fault, operation) = injector.dequeue()
    noteInjection(of: fault)
    return carryOut(operation)
  }

  /// What is left runs out unnoticed.
  private var isOnlyExpiring: Bool { expiriesInFlight > 0 && workInFlight == 0 && outstanding == 0 }

  /// By the work in flight, not by the schedule: that also holds what only expires, and timers long disarmed.
  private func rest(at limit: SimInstant) -> Rest {
    guard workInFlight > 0 || outstanding > 0 else { return .settled }
    if let next = work.first, next.instant > limit { return .limit }
    return .stuck
  }

  @inline(__always)
  private mutating func perform(_ content: Content, naming action: inout Action<M>?) -> Bool {
    if case .fire(let id) = content {
      guard cluster.isArmed(id) else { return false }
      if !scratch.options.isTraced, cluster.fire(id, into: &scratch) { return endAction() }
    } else if case .deliver(let id) = content, !scratch.options.isTraced {
      let mayBeHeld = watchesArrivals && cluster.bringsWork(.deliver(id))
      if !mayBeHeld, cluster.deliver(id, into: &scratch) { return endAction() }
    } else if case .completeWrite(let machine, let incarnation) = content, !scratch.options.isTraced {
      let isCurrent = cluster[machine].incarnation == incarnation
      if isCurrent, cluster.completeWrite(at: machine, into: &scratch) { return endAction() }
    }
    return perform(self.action(for: content), naming: &action)
  }

  /// Returns false for what is void by now, such as the second crash of a machine that is down: it is no step of the
  /// run, because a replay could not do it.
  @inline(never)
  private mutating func perform(_ next: Action<M>?, naming action: inout Action<M>?) -> Bool {
    guard let next, cluster.apply(next, into: &scratch) else { return false }
    action = next
    return endAction()
  }

  @inline(__always)
  private mutating func endAction() -> Bool {
    steps += 1
    takeInEvents()
    if hasOpenHolds { reviewHolds() }
    if !draining.isEmpty { hastenDrains() }
    return true
  }
}

// MARK: - Runs that nobody looks into

extension Simulator {
  /// Does the action that `advance` would do, and leaves its `record`. Where nothing else is due between two steps of
  /// a handler, their boundary is neither armed nor scheduled.
  ///
  /// The cluster may lack that timer afterwards: call `slowDown` before looking at it, or going on in any other way.
  /// - Parameters:
  ///   - limit: nothing later than this happens.
  ///   - tellsDetails: false omits the observations with `isDetail`, unless a fault waits for one.
  ///   - keepsCause: fills in `record.cause`.
  /// - Returns: nil where there was an action to do.
  @inline(never)
  public mutating func hurry(until limit: SimInstant, tellsDetails: Bool = true, keepsCause: Bool = false) -> Rest? {
    scratch.options.isTraced = false
    scratch.options.defersBoundary = !hasOpenHolds
    scratch.options.keepsCause = keepsCause
    scratch.options.ordersObservations = keepsCause || injector.watchesWork || hasOpenHolds
    scratch.options.detail = tellsDetails || injector.watchesWork || !holds.isEmpty ? .work : .measures
    guard let machine = scratch.boundary, now <= limit, slowness[machine.index] == .zero,
      !injector.isInjecting, decisions.isEmpty, work.first?.instant ?? .distantFuture > now,
      !background.mayBeDue(by: now), !hasOpenHolds, draining.isEmpty
    else {
      armBoundary()
      var action: Action<M>?
      return act(until: limit, naming: &action)
    }
    sequence += 1
    steps += 1
    cluster.crossBoundary(into: &scratch)
    takeInEvents()
    return nil
  }

  /// Leaves the run as `advance` would have left it, but for the events of its last action.
  public mutating func slowDown() {
    armBoundary()
    scratch.options = .init()
  }

  @inline(__always)
  mutating func armBoundary() {
    guard scratch.boundary != nil else { return }
    cluster.armBoundary(into: &scratch)
    takeInEvents()
  }
}

// MARK: - What comes next

extension Simulator {
  @inline(__always)
  private mutating func nextDue(until limit: SimInstant) -> Content? {
    if let (clock, turn) = nextBackground() { return turn.instant <= limit ? takeBackground(of: clock) : nil }
    guard !isOnlyExpiring, let instant = work.first?.instant, instant <= limit, let due = work.popFirst()
    else { return nil }
    now = max(now, due.turn.instant)
    if due.content.comesFromOutside { outstanding -= 1 }
    return due.content
  }

  @inline(never)
  private mutating func takeBackground(of clock: Int) -> Content? {
    guard let due = background[clock].popFirst() else { return nil }
    now = max(now, due.turn.instant)
    return due.content
  }

  /// The first piece of background activity that comes before all work, and the clock that it goes by. Clocks of quiet
  /// groups stop.
  @inline(__always)
  private mutating func nextBackground() -> (clock: Int, turn: Turn)? {
    // What is still scheduled then are timers that were disarmed.
    if workInFlight == 0, outstanding == 0 { return nil }
    return background.first(before: work.first, now: now)
  }

  /// The action that is now due; nil where it became void in the meantime, or waits for a paused machine.
  @inline(never)
  mutating func action(for content: Content) -> Action<M>? {
    switch content {
    case .deliver(let id):
      guard let receiver = cluster.receiver(of: id) else { return nil }
      if watchesArrivals, isHeld(content, .deliver(id), at: receiver) { return nil }
      return unlessPaused(receiver, content, .deliver(id))
    case .fire(let id):
      guard let armed = cluster[id] else { return nil }
      let machine = id.machine
      // Only a durable timer is still armed where its machine is down.
      guard cluster.canTake(.timer(armed.timer), at: machine) else { return putOff(content, until: machine) }
      return .fire(machine, armed.timer)
    case .completeWrite(let machine, let incarnation):
      guard cluster[machine].incarnation == incarnation, cluster[machine].status == .up else { return nil }
      return unlessPaused(machine, content, .completeWrite(machine))
    case .choose(let machine, let generation, let option):
      guard let choice = cluster[machine].choice(generation: generation) else { return nil }
      return unlessPaused(machine, content, .choose(machine, choice.token, option: Int(option)))
    case .act(let position):
      let action = planned(position)
      if position > 0, workInFlight > 0 { firstInputDuringWork = min(firstInputDuringWork, Int32(position)) }
      guard case .invoke(let first, let operation) = action else { return action }
      let machine = cluster.instanceForWork(at: first)
      if watchesArrivals, isHeld(content, action, at: machine) { return nil }
      return unlessPaused(machine, content, .invoke(machine, operation))
    case .arrival(let number):
      return arrive(number)
    case .inject(let fault, let position):
      noteInjection(of: fault)
      return carryOut(injector.operation(of: fault, at: position))
    case .release(let fault):
      if let hold = holds.firstIndex(where: { $0.fault == fault }) { release(hold) }
      guard let id = injector.release(fault) else { return nil }
      return action(for: .deliver(id))
    case .sync(let disk):
      intervalEnded(of: disk)
      return nil
    case .wake: return nil
    }
  }

  @inline(__always)
  private mutating func unlessPaused(
    _ machine: MachineID, _ content: Content, _ action: Action<M>
  ) -> Action<M>? {
    cluster.waitsForResume(action, of: machine) ? putOff(content, until: machine) : action
  }

  /// Keeps for later what its machine cannot take now. Never an action.
  mutating func putOff(_ content: Content, until machine: MachineID) -> Action<M>? {
    deferred[machine.index].append(content)
    return nil
  }
}

// MARK: - What follows from what happened

extension Simulator {
  @inline(__always)
  private mutating func takeInEvents() {
    workInFlight &-= record.ended.work
    expiriesInFlight &-= record.ended.expiries
    if !record.cues.isEmpty { takeInCues() }
    if record.waitsForDisk, !lazyDisks.isEmpty { syncForHeldMessages() }
  }

  private mutating func takeInCues() {
    for position in record.cues.indices {
      switch record.cues[position] {
      case .work(let position, let machine): if injector.watchesWork || hasOpenHolds { watch(position, at: machine) }
      case .sent(let id, let purpose): sent(id, purpose)
      case .armed(let request, let id): armed(record.outbox.timers[request], as: id)
      case .choiceOpened(let position, let machine): opened(choice: position, at: machine)
      case .writeStarted(let machine, let purpose): startWrite(at: machine, purpose)
      case .crashed(let machine): crashed(machine)
      case .recovered(let machine): resume(machine)
      case .disturbed(let machine): background.disturb(machine, at: now)
      // A log that starts with its leader has nothing to recover from.
      case .newEpoch(let machine): if steps > 0 { background.disturb(machine, at: now) }
      }
    }
  }

  @inline(never)
  private mutating func watch(_ position: Int, at machine: MachineID) {
    let observation = record.outbox.work[position].observation
    if injector.watchesWork { planFaults(triggeredBy: observation, at: machine) }
    if hasOpenHolds { showHolds(observation, at: machine) }
  }

  @inline(never)
  private mutating func opened(choice position: Int, at machine: MachineID) {
    let choice = record.choices[position]
    if choice.purpose == .work { workInFlight += 1 }
    let option = Int32(decide(choice, at: machine))
    schedule(.choose(machine, generation: choice.generation, option: option), at: now)
  }

  @inline(never)
  private mutating func crashed(_ machine: MachineID) {
    forgetUnsynced(at: machine)
    deferred[machine.index] = deferred[machine.index].filter { !diesWithMachine($0) }
    // A crash ends a pause: what waited for its end arrives at a machine that is down.
    resume(machine)
  }

  @inline(__always)
  private mutating func armed(_ timer: TimerRequest<M>, as id: TimerID) {
    count(timer.purpose, 1)
    var drawn = timers.draw(timer.range)
    if timer.purpose != .background, timer.range.isRandom {
      lastRandomTimer = steps
      if injector.shortensBackoffs { shorten(&drawn, of: timer, at: id.machine) }
    }
    let wait = paced(drawn, timer, of: id.machine)
    if hasOpenHolds, isHeld(id, for: wait) { return }
    schedule(.fire(id), at: now + wait, timer.purpose)
  }

  @inline(never)
  private mutating func shorten(_ wait: inout SimDuration, of timer: TimerRequest<M>, at machine: MachineID) {
    guard case .uniform(let low, _) = timer.range,
      let shortest = cluster[machine].machine.unluckyBackoff(of: timer.timer)
    else { return }
    // Time has to pass, also with a jitter of 100%.
    wait = max(.microseconds(1), low, shortest)
    hasShortenedBackoff = true
  }

  /// A day of attempts every few milliseconds shows no more than its first and its last ones. So polling thins out away
  /// from the beginning and the end of faults, and has its true rhythm around them.
  @inline(__always)
  private mutating func paced(_ wait: SimDuration, _ timer: TimerRequest<M>, of machine: MachineID) -> SimDuration {
    guard timer.purpose == .work else { return wait }
    let isThinned = wait != .zero && now >= pollsFullyUntil
    let thinned = isThinned ? SimDuration(microseconds: injector.calm(around: now).microseconds / 4) : wait
    guard thinned > wait || slowness[machine.index] > .zero else { return wait }
    switch cluster[machine].machine.pacing(of: timer.timer) {
    case .fixed: return wait
    case .processing:
      if slowness[machine.index] > .zero { lastDelayed = max(lastDelayed, now + slowness[machine.index]) }
      return wait + slowness[machine.index]
    case .polling: return max(wait, injector.isInOutage(at: now) ? thinned : min(.hours(1), thinned))
    case .pollingInOutage: return injector.isInOutage(at: now) ? max(wait, thinned) : wait
    }
  }

  mutating func scheduleWrite(at machine: MachineID, _ purpose: TimerPurpose) {
    if purpose == .work { workInFlight += 1 }
    let content = Content.completeWrite(machine, incarnation: cluster[machine].incarnation)
    schedule(content, at: now + disks.draw(timing.disk))
  }

  mutating func count(_ purpose: TimerPurpose, _ change: Int) {
    switch purpose {
    case .work: workInFlight += change
    case .expiry: expiriesInFlight += change
    case .background: break
    }
  }

  /// Timers and writes die with their machine, durable timers excepted; messages to it are still on the wire.
  private func diesWithMachine(_ content: Content) -> Bool {
    switch content {
    case .fire(let id): !cluster.isArmed(id)
    case .completeWrite, .choose: true
    case .deliver, .act, .arrival, .inject, .release, .sync, .wake: false
    }
  }

  /// Draws an option, or takes the one that is forced. A forced choice uses up its draw as well, so that those behind
  /// it stay as they were.
  private mutating func decide(_ choice: OpenChoice<M>, at machine: MachineID) -> Int {
    choiceCount += 1
    let drawn = choices.draw(weights: choice.weights)
    if forced[choiceCount] == nil, let option = policy?(cluster[machine].machine, choice, choiceCount, decidedByPolicy)
    {
      decidedByPolicy += 1
      if option != drawn { forced[choiceCount] = option }
    }
    guard let option = forced[choiceCount], choice.options.contains(option) else { return drawn }
    return option
  }

  private mutating func resume(_ machine: MachineID) {
    background.disturb(machine, at: now)
    let waiting = deferred[machine.index]
    deferred[machine.index].removeAll()
    for content in waiting { schedule(content, at: now) }
  }

  @inline(__always)
  private mutating func sent(_ id: EnvelopeID, _ purpose: TimerPurpose) {
    if purpose == .work { workInFlight += 1 }
    if injector.watchesMessages { return sentUnderFaults(id) }
    schedule(.deliver(id), at: now + network.draw(timing.network))
  }

  @inline(never)
  private mutating func sentUnderFaults(_ id: EnvelopeID) {
    guard let envelope = cluster[id], let extra = intercept(envelope) else { return }
    schedule(.deliver(id), at: now + network.draw(timing.network) + extra)
    releaseOvertaken(by: envelope, after: extra)
  }

  @inline(__always)
  mutating func schedule(_ content: Content, at instant: SimInstant, _ purpose: TimerPurpose = .work) {
    let due = Due(instant: instant, sequence: sequence, content: content)
    sequence += 1
    if content.comesFromOutside { outstanding += 1 }
    // Only timers stop with a quiet group's clock. A replica may be waiting for a background message or write, as a
    // Kafka follower does for its fetch, and would never take part in an append again.
    if purpose == .background, case .fire(let id) = content {
      background.insert(due, of: id.machine)
    } else {
      work.insert(due)
    }
  }
}
