public import ClusterModel
public import MachineContract
public import Primitives

/// What a person does to a run under way, beside the faults of its plan.
extension Simulator {
  /// Something that is scheduled and could happen now.
  public struct Upcoming: Sendable {
    /// When it is due.
    public var instant: SimInstant { turn.instant }
    public let action: Action<M>
    public let purpose: TimerPurpose
    let turn: Turn
    let content: Content
  }

  enum Decision: Sendable {
    case operation(PlannedFault<M>.Operation)
    case next(Upcoming)
  }

  // MARK: What comes next

  /// Everything that could happen next, in the order in which it is due: of a choice that is open every option, of the
  /// writes of a machine the oldest.
  public var upcoming: [Upcoming] {
    var found = work.inOrder.flatMap { upcoming($0, purpose(of: $0.content)) }
    for clock in background.clocks { found += clock.inOrder.flatMap { upcoming($0, .background) } }
    var isWriting: Set<MachineID> = []
    return found.sorted { $0.turn < $1.turn }.filter { upcoming in
      guard case .completeWrite(let machine) = upcoming.action else { return true }
      return isWriting.insert(machine).inserted
    }
  }

  /// Lets this happen next, at the instant at which it is due: what was due before it is late.
  ///
  /// Background activity waits as long, as if the clocks of the replicas had stood still: a message that takes a minute
  /// must not look like a minute without heartbeats.
  public mutating func bringForward(_ upcoming: Upcoming) { decisions.append(.next(upcoming)) }

  /// Heartbeats in flight share the schedule of the work, but are no work.
  private func purpose(of content: Content) -> TimerPurpose {
    if case .deliver(let id) = content, cluster[id]?.purpose == .background { .background } else { .work }
  }

  private func upcoming(_ due: Due<Content>, _ purpose: TimerPurpose) -> [Upcoming] {
    actions(for: due.content).map { content, action in
      Upcoming(action: action, purpose: purpose, turn: due.turn, content: content)
    }
  }

  /// The actions that something scheduled can lead to in the present state, each with what would have to be scheduled.
  private func actions(for content: Content) -> [(Content, Action<M>)] {
    switch content {
    case .deliver(let id):
      guard let envelope = cluster[id], !cluster.waitsForResume(.deliver(id), of: envelope.to) else { return [] }
      return [(content, .deliver(id))]
    case .fire(let id):
      let armed = cluster[id]
      guard let armed, cluster.canTake(.timer(armed.timer), at: id.machine) else { return [] }
      return [(content, .fire(id.machine, armed.timer))]
    case .completeWrite(let machine, let incarnation):
      guard cluster[machine].incarnation == incarnation, cluster[machine].isRunning else { return [] }
      return [(content, .completeWrite(machine))]
    case .choose(let machine, let generation, _):
      let choice = cluster[machine].choice(generation: generation)
      guard let choice, cluster[machine].isRunning else { return [] }
      return choice.options.map { option in
        let content = Content.choose(machine, generation: generation, option: Int32(option))
        return (content, .choose(machine, choice.token, option: option))
      }
    // The load and the disks keep their own time.
    case .arrival, .sync, .wake: return []
    case .act(let position):
      let action = planned(position)
      if case .invoke(let machine, _) = action, cluster.waitsForResume(action, of: machine) { return [] }
      return [(content, action)]
    case .inject(let fault, let position):
      guard case .act(let action) = injector.operation(of: fault, at: position) else { return [] }
      return [(content, action)]
    case .release(let fault):
      guard let id = injector.entries[fault].held, cluster[id] != nil else { return [] }
      return [(content, .deliver(id))]
    }
  }

  mutating func carryOut(_ decision: Decision) -> Action<M>? {
    switch decision {
    case .operation(let operation):
      // Somebody who heals, or sends one more order, wants to see what comes of it.
      lastFault = max(lastFault, now)
      return carryOut(operation)
    case .next(let upcoming):
      take(upcoming)
      let instant = max(now, upcoming.instant)
      for clock in background.indices { background[clock].stop(for: instant - now) }
      now = instant
      return action(for: upcoming.content)
    }
  }

  private mutating func take(_ upcoming: Upcoming) {
    let isMeant: (Due<Content>) -> Bool = { $0.turn == upcoming.turn }
    outstanding -= work.remove(where: isMeant).count { $0.content.comesFromOutside }
    guard case .fire(let id) = upcoming.content, upcoming.purpose == .background else { return }
    background[background.clock(of: id.machine)].remove(where: isMeant)
  }

  // MARK: Healing and breaking by hand

  /// Does this next, whatever is due.
  public mutating func decide(_ operation: PlannedFault<M>.Operation) { decisions.append(.operation(operation)) }

  /// True if a decision or a fault comes before whatever is due.
  public var hasUrgentAction: Bool { !decisions.isEmpty || injector.isInjecting }

  /// Lets background activity go on until then, although no work waits for it.
  public mutating func stayAwake(until instant: SimInstant) { schedule(.wake, at: instant) }

  /// Runs the timers of the machine's group as after a fault.
  public mutating func disturb(_ machine: MachineID) { background.disturb(machine, at: now) }

  /// Takes back a fault of the plan: what it has not done yet it will not do.
  public mutating func withdraw(fault: Int) {
    injector.withdraw(fault)
    if let hold = holds.firstIndex(where: { $0.fault == fault }) { release(hold) }
    withdraw { number, _ in number == fault }
  }

  /// Takes back what faults would do later: the end of an outage that somebody has ended already.
  ///
  /// - Parameter isMeant: of the fault's number and the operation.
  public mutating func withdraw(where isMeant: (Int, PlannedFault<M>.Operation) -> Bool) {
    let injector = injector
    let taken = work.remove { due in
      guard case .inject(let fault, let position) = due.content else { return false }
      return isMeant(fault, injector.operation(of: fault, at: position))
    }
    outstanding -= taken.count
  }

  /// When each fault of the plan does what it still has to do: the end of an outage, a crash whose time is known.
  public var scheduledInjections: [(fault: Int, instant: SimInstant, operation: PlannedFault<M>.Operation)] {
    work.inOrder.compactMap { due in
      guard case .inject(let fault, let position) = due.content else { return nil }
      return (fault, due.turn.instant, injector.operation(of: fault, at: position))
    }
  }
}
