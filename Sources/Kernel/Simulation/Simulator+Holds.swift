public import ClusterModel
public import MachineContract
public import Primitives
public import ProgressGraph

/// A planned race (a `hold` fault): the piece of work to delay, and the events that must happen before it continues.
public final class PlannedHold<M: Machine>: Sendable {
  /// A kind of event whose occurrences are counted, to decide when a `hold` fault starts and stops delaying work.
  public enum Sign: Sendable {
    /// A request, record or trigger reaches one of the machines that the `hold` fault watches.
    case arrival
    case point(FaultPoint)
    /// This step of a handler reads or writes its database row.
    case access(StepID)
  }

  let machines: [MachineID]
  let start: Sign
  let nth: Int
  let end: Sign
  let times: Int
  /// True for a trigger from outside during whose hold deadlines stand still all the same.
  let freezesFor: @Sendable (Action<M>) -> Bool
  /// Set for a request that is made late. Nobody waits for it, so deadlines pass. It is the first hold to be abandoned,
  /// so that another one can choose the moment at which it comes.
  let length: SimDuration?
  /// For how long the run has to wait for a late request: its `length`, or until the rows have expired.
  let longestWait: SimDuration

  var isLate: Bool { length != nil }

  public init(
    at machines: [MachineID], from start: Sign, nth: Int, until end: Sign, times: Int, length: SimDuration? = nil,
    lifetimeOfRows: SimDuration = .zero, freezesFor: @escaping @Sendable (Action<M>) -> Bool = { _ in false }
  ) {
    self.freezesFor = freezesFor
    self.length = length
    longestWait = length?.finite ?? lifetimeOfRows
    (self.machines, self.start, self.nth, self.end, self.times) = (machines, start, nth, end, times)
  }
}

extension PlannedHold.Sign {
  fileprivate var isArrival: Bool { if case .arrival = self { true } else { false } }

  fileprivate func fits(_ observation: WorkObservation) -> Bool {
    switch self {
    case .point(let point): ObservationPattern(point).fits(observation)
    case .access(let step): observation.accessingStep == step
    case .arrival: false
    }
  }
}

extension WorkObservation {
  fileprivate var accessingStep: StepID? {
    if case .row(let event) = self, event.outcome != .stale { event.step } else { nil }
  }
}

extension Cluster {
  fileprivate func isDeadline(_ timer: ArmedTimer<M>, of machine: MachineID) -> Bool {
    timer.purpose == .expiry || self[machine].machine.role(of: timer.timer) == .deadline
  }
}

/// Races: one piece of work waits while the rest of the run continues (docs/rows.md#races).
///
/// A `hold` fault delays work to model different latencies, not a failure. So deadlines are frozen while it lasts,
/// unless it delays a trigger (a new external request), for which no caller is waiting yet.
extension Simulator {
  struct Hold: Sendable {
    enum Stage: Sendable {
      case watching
      /// The work has reached the point where it is to be delayed. The machine's next timer, which resumes it, is held.
      case due
      case holding, over
    }

    let fault: Int
    var plan: PlannedHold<M>
    var stage = Stage.watching
    var matches = 0
    var overtakers = 0
    /// As `passedLastHold`. It does not affect the run.
    var passed: [StepID?] = []
    /// The run's step count when the work reached the point where it is to be delayed.
    var since = 0
    var machine = MachineID(0)
    var point: WorkObservation?
    var held: (content: Content, left: SimDuration)?

    /// True while it holds work for which a caller may be waiting.
    var freezes = false
  }

  /// The most actions for which a `hold` fault delays work. After that, the awaited event is assumed to need that work.
  public static var longestHold: Int { 20_000 }

  /// The number of planned `hold` faults that have started to delay work.
  public var begunHolds: Int { @inline(__always) get { holds.indices.count { holds[$0].stage != .watching } } }

  /// Whether the last planned `hold` fault ended as planned, because the event that it waited for happened.
  public var isLastHoldOvertaken: Bool { holds.last.map { $0.overtakers >= $0.plan.times } ?? false }

  /// What happened while the last planned hold lasted: the step of each access to a row, and nil for each arrival.
  public var passedLastHold: [StepID?] { holds.last?.passed ?? [] }

  private var isFrozen: Bool { @inline(__always) get { holds.indices.contains { holds[$0].freezes } } }

  mutating func watchIfHold(_ fault: Int) {
    guard case .hold(let plan) = injector.entries[fault].fault.trigger else { return }
    holds.append(Hold(fault: fault, plan: plan, matches: injector.entries[fault].matches))
    hasOpenHolds = true
  }

  // MARK: Counting arrivals

  var watchesArrivals: Bool { @inline(__always) get { hasOpenHolds || arrivalCounts != nil } }

  /// Counts arrivals exactly as a `hold` fault at the end of the plan would, so that one can be included later.
  public mutating func countArrivals() { arrivalCounts = Array(repeating: 0, count: cluster.slots.count) }

  public mutating func stopCountingArrivals() { arrivalCounts = nil }

  /// The arrivals since `countArrivals` at the machines that a hold watches.
  @inline(__always)
  public func arrivalCount(for hold: PlannedHold<M>) -> Int {
    guard let arrivalCounts else { preconditionFailure("arrivals are not counted") }
    return hold.machines.reduce(0) { $0 + arrivalCounts[$1.index] }
  }

  // MARK: Holding

  mutating func showHolds(_ observation: WorkObservation, at machine: MachineID) {
    for hold in holds.indices where holds[hold].stage != .over {
      if holds[hold].stage == .holding {
        if let step = observation.accessingStep { holds[hold].passed.append(step) }
        if holds[hold].plan.end.fits(observation) { overtake(hold) }
      }
      guard holds[hold].stage == .watching, holds[hold].plan.start.fits(observation), isDue(hold, at: machine)
      else { continue }
      holds[hold].point = observation
    }
  }

  /// Withholds a timer, returning true, if it would resume work that a `hold` fault delays, or is a frozen deadline.
  mutating func isHeld(_ id: TimerID, for wait: SimDuration) -> Bool {
    let (content, machine) = (Content.fire(id), id.machine)
    guard isFrozen || holds.indices.contains(where: { holds[$0].stage == .due }) else { return false }
    guard let timer = cluster[id], timer.purpose != .background else { return false }
    if cluster.isDeadline(timer, of: machine) {
      if isFrozen { frozen.append((content, wait)) }
      return isFrozen
    }
    guard let hold = holds.firstIndex(where: { $0.stage == .due && $0.machine == machine && $0.since == steps })
    else { return false }
    begin(hold, content, left: wait, freezes: true)
    return true
  }

  /// Returns true, and withholds the work, if a `hold` fault delays this work as it arrives at the machine.
  mutating func isHeld(_ content: Content, _ action: Action<M>, at machine: MachineID) -> Bool {
    guard cluster[machine].isRunning, cluster.bringsWork(action) else { return false }
    var concerned = SmallList<Int>()
    for hold in holds.indices where holds[hold].stage != .over && holds[hold].plan.machines.contains(machine) {
      concerned.append(hold)
    }
    for hold in concerned where holds[hold].stage == .watching && holds[hold].plan.start.isArrival {
      guard isDue(hold, at: machine) else { continue }
      begin(hold, content, left: .zero, freezes: !content.comesFromOutside || holds[hold].plan.freezesFor(action))
      return true
    }
    for hold in concerned where holds[hold].stage == .holding {
      holds[hold].passed.append(nil)
      if holds[hold].plan.end.isArrival { overtake(hold) }
    }
    arrivalCounts?[machine.index] += 1
    return false
  }

  private mutating func isDue(_ hold: Int, at machine: MachineID) -> Bool {
    holds[hold].matches += 1
    guard holds[hold].matches == holds[hold].plan.nth else { return false }
    (holds[hold].stage, holds[hold].machine, holds[hold].since) = (.due, machine, steps)
    return true
  }

  private mutating func begin(_ hold: Int, _ content: Content, left: SimDuration, freezes: Bool) {
    let wasFrozen = isFrozen
    (holds[hold].stage, holds[hold].held) = (.holding, (content, left))
    holds[hold].freezes = freezes && !holds[hold].plan.isLate
    noteInjection(of: holds[hold].fault)
    interfere(.heldWork(holds[hold].machine, holds[hold].point))
    if let length = holds[hold].plan.length {
      lateUntil = max(lateUntil, now + holds[hold].plan.longestWait)
      // The request is still to come, so expiries go on.
      if content.comesFromOutside { outstanding += 1 }
      if let length = length.finite { schedule(.release(fault: holds[hold].fault), at: now + length) }
    }
    guard isFrozen, !wasFrozen else { return }
    // Unschedule deadlines, and also disarmed timers: simulated time would jump to those once nothing else is due.
    let deadlines = work.remove { [cluster] due in
      guard case .fire(let id) = due.content else { return false }
      return cluster[id].map { cluster.isDeadline($0, of: id.machine) } ?? true
    }
    frozen = deadlines.map { ($0.content, $0.turn.instant - now) }
  }

  // MARK: Releasing

  /// How often the last hold was passed by an access of this step, or by an arrival for nil. Nil before it has begun.
  public func passesOfLastHold(by step: StepID?) -> Int? {
    guard let last = holds.indices.last, holds[last].stage != .watching else { return nil }
    return holds[last].passed.count { $0 == step }
  }

  /// Makes the last hold wait for another access or arrival, which must not have happened yet.
  public mutating func replaceEndOfLastHold(withThatOf plan: PlannedHold<M>) {
    let step: StepID? = if case .access(let step) = plan.end { step } else { nil }
    let passes = passesOfLastHold(by: step) ?? 0
    precondition(!isLastHoldOvertaken && passes < plan.times, "neither end has been reached")
    holds[holds.count - 1].plan = plan
    holds[holds.count - 1].overtakers = passes
  }
  private mutating func overtake(_ hold: Int) {
    holds[hold].overtakers += 1
    if holds[hold].overtakers == holds[hold].plan.times { release(hold) }
  }

  mutating func reviewHolds() {
    for hold in holds.indices where holds[hold].stage == .holding && steps - holds[hold].since > Self.longestHold {
      release(hold)
    }
  }

  /// Resumes the work that a `hold` fault delayed last, for when nothing else can happen. False if none is delayed.
  mutating func abandonHold() -> Bool {
    let late = holds.lastIndex { $0.stage == .holding && $0.plan.isLate }
    guard let hold = late ?? holds.lastIndex(where: { $0.stage == .holding }) else { return false }
    release(hold)
    return true
  }

  mutating func release(_ hold: Int) {
    holds[hold].stage = .over
    holds[hold].freezes = false
    hasOpenHolds = holds.contains { $0.stage != .over }
    guard let held = holds[hold].held.take() else { return }
    if holds[hold].plan.isLate, held.content.comesFromOutside { outstanding -= 1 }
    if !holds.contains(where: { $0.stage == .holding && $0.plan.isLate }) { lateUntil = .start }
    lastDelayed = max(lastDelayed, now)
    interfere(.releasedWork(holds[hold].machine, holds[hold].point))
    schedule(held.content, at: now + held.left)
    guard !isFrozen else { return }
    for (content, left) in frozen { schedule(content, at: now + left) }
    frozen = []
  }
}
