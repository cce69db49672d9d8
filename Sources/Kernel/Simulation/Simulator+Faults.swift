import ClusterModel
import MachineContract
import Primitives
import ProgressGraph

/// Schedules the faults that the fault injector reports as due.
extension Simulator {
  // MARK: Planning

  /// Adds a fault to a run in progress. A fault that is already due runs next, before anything else. Matching
  /// observations and messages are counted from now.
  public mutating func inject(_ fault: PlannedFault<M>) {
    let number = injector.add(fault, matches: 0)
    watchIfHold(number)
    if case .at(let instant) = fault.trigger { plan(number, at: max(now, instant), hasBegun: true) }
  }

  /// Adds a fault to a run in progress, which continues exactly as if the fault had always been last in its plan.
  ///
  /// Precondition: had the fault been planned from the start, it would not have been injected yet.
  /// - Parameter matched: the number of observations or messages that have matched the fault's trigger so far.
  public mutating func include(_ fault: PlannedFault<M>, matched: Int) {
    prepare(injector.add(fault, matches: matched))
  }

  /// Injects a fault whose trigger is `manual` next, before anything else.
  public mutating func trigger(fault: Int) { plan(fault, at: now, hasBegun: true) }

  mutating func prepare(_ fault: Int) {
    watchIfHold(fault)
    guard case .at(let instant) = injector.entries[fault].fault.trigger else { return }
    precondition(instant >= now, "a fault that was due belongs to another run")
    for (position, injection) in injector.entries[fault].fault.injections.enumerated() {
      let content = Content.inject(fault: fault, position: Int32(position))
      work.insert(Due(instant: instant + injection.delay, sequence: injectionSequence, content: content))
      outstanding += 1
      injectionSequence += 1
      lastFault = max(lastFault, instant + injection.delay)
    }
  }

  /// Schedules a fault's operations. Once the run `hasBegun`, those that are due now run ahead of all scheduled events.
  private mutating func plan(_ fault: Int, at instant: SimInstant, hasBegun: Bool) {
    for (position, injection) in injector.entries[fault].fault.injections.enumerated() {
      if injection.delay == .zero, instant == now, hasBegun {
        injector.enqueue(injection.operation, of: fault)
      } else {
        schedule(.inject(fault: fault, position: Int32(position)), at: instant + injection.delay)
        lastFault = max(lastFault, instant + injection.delay)
      }
    }
  }

  // MARK: Watching

  mutating func planFaults(triggeredBy observation: WorkObservation, at machine: MachineID) {
    for fault in 0..<injector.count where injector.isTriggered(fault, by: observation, at: machine) {
      plan(fault, at: now, hasBegun: steps > 0)
    }
  }

  /// Applies planned faults to a sent message. Each fault counts every matching message, regardless of other faults.
  ///
  /// - Returns: the message's extra delay; nil if a reordering fault holds the message back.
  mutating func intercept(_ envelope: Envelope<M>) -> SimDuration? {
    var total: SimDuration? = .zero
    for fault in 0..<injector.count {
      guard let kind = injector.intercept(envelope, for: fault) else { continue }
      noteInjection(of: fault)
      switch kind {
      case .drop: injector.enqueue(.act(.drop(envelope.id)), of: fault)
      case .duplicate: injector.enqueue(.act(.duplicate(envelope.id)), of: fault)
      case .delay(let delay):
        total = total.map { $0 + delay }
        lastDelayed = max(lastDelayed, now + (total ?? delay))
        interfere(.delayed(envelope, by: delay))
      case .reorder:
        guard total.take() != nil else { continue }
        injector.hold(envelope.id, for: fault)
        schedule(.release(fault: fault), at: now + .seconds(1))
        interfere(.held(envelope))
      }
    }
    return total
  }

  /// Schedules each message held for reordering right after the message that overtakes it.
  mutating func releaseOvertaken(by envelope: Envelope<M>, after extra: SimDuration) {
    for fault in 0..<injector.count where injector.isOvertaken(fault, by: envelope) {
      if let id = injector.release(fault) { schedule(.deliver(id), at: now + timing.network.typical + extra) }
    }
  }

  // MARK: Injecting

  mutating func noteInjection(of fault: Int) {
    lastFault = max(lastFault, now)
    injector.noteInjection(of: fault, at: now)
  }

  mutating func carryOut(_ operation: PlannedFault<M>.Operation) -> Action<M>? {
    switch operation {
    case .act(let action):
      return action
    case .slow(let machine, let delay):
      slowness[machine.index] = delay
      interfere(.slowed(machine, by: delay))
    case .jump(let machine, let distance):
      jumpClock(of: machine, by: distance)
      lastDelayed = max(lastDelayed, now + (.zero - distance))
      interfere(.clockJumped(machine, by: distance))
    case .drain(let machine):
      draining.append(machine)
      return .refuse(machine)
    case .postpone(let id, let delay):
      guard let envelope = cluster[id] else { return nil }
      lastDelayed = max(lastDelayed, now + delay)
      let isMoved: (Due<Content>) -> Bool = { if case .deliver(id) = $0.content { true } else { false } }
      for due in work.remove(where: isMoved) { schedule(due.content, at: max(now, due.turn.instant) + delay) }
      interfere(.delayed(envelope, by: delay))
    }
    return nil
  }

  /// Lets a draining machine that is idle exit before its grace period ends.
  mutating func hastenDrains() {
    while let position = draining.firstIndex(where: { cluster[$0].status == .crashed || cluster[$0].machine.isIdle }) {
      let machine = draining.remove(at: position)
      let kill = scheduledInjections.first { if case .act(.crash(machine, _)) = $0.operation { true } else { false } }
      guard let kill, cluster[machine].status == .up else { continue }
      let saved = kill.instant - now
      work.move { due in
        guard case .inject(kill.fault, _) = due.content else { return due.turn.instant }
        return due.turn.instant + (.zero - saved)
      }
    }
  }

  mutating func interfere(_ kind: Interference<M>.Kind) {
    interferences.append(Interference(instant: now, kind: kind))
  }

  /// Moves a machine's timers when its clock jumps: a forward jump makes them fire earlier.
  private mutating func jumpClock(of machine: MachineID, by distance: SimDuration) {
    let now = now
    let moved: (Due<Content>) -> SimInstant = { due in
      guard case .fire(let id) = due.content, id.machine == machine else { return due.turn.instant }
      return max(now, due.turn.instant + (.zero - distance))
    }
    work.move(moved)
    background.move(moved)
  }
}
