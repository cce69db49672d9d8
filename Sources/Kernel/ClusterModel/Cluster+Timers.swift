import MachineContract
import Primitives

/// Timers and step boundaries. A `request` is a position in the outbox's `timers`.
extension Cluster {
  // MARK: Firing

  /// Does the action `.fire` without a lookup of the timer. False unless the machine is running.
  @inline(__always)
  public mutating func fire(_ id: TimerID, into scratch: inout Scratch) -> Bool {
    guard isArmed(id), self[id.machine].isRunning else { return false }
    scratch.begin()
    fire(slot: id.slot, of: id.machine, scratch.record)
    return true
  }

  mutating func fire(_ timer: M.Timer, of machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard canTake(.timer(timer), at: machine), let slot = self[machine].timerTable.slot(of: timer) else { return false }
    fire(slot: slot, of: machine, record)
    return true
  }

  private mutating func fire(slot: Int32, of machine: MachineID, _ record: ActionRecord<M>) {
    let armed = self[machine].timerTable[slot]
    if record.options.keepsCause { record.cause = (machine, .timer(armed.timer)) }
    record.endTimer(armed.purpose)
    record.trace(.fired(machine, armed))
    step(machine, armed.purpose, endsAction: true, record) { $0.fire(armed, in: slot, into: &$1) }
  }

  // MARK: Arming

  /// - Parameter isLast: nothing follows in this action, so a zero-length timer is a step boundary.
  @inline(__always)
  mutating func rearm(_ request: Int, of machine: MachineID, isLast: Bool, _ record: ActionRecord<M>) {
    let hash = M.hash(of: record.outbox.timers[request].timer)
    disarm(request, hash, of: machine, record)
    if isLast, record.options.defersBoundary, case .exactly(.zero) = record.outbox.timers[request].range,
      record.outbox.timers[request].purpose == .work, record.instant.isEmpty
    {
      record.boundaryMachine = machine
    } else {
      arm(request, hash, isDurable: false, of: machine, record)
    }
  }

  @inline(never)
  mutating func armDurably(_ request: Int, of machine: MachineID, _ record: ActionRecord<M>) {
    let timer = record.outbox.timers[request].timer
    guard self[machine].timerTable.slot(of: timer) == nil else { return }
    if slots[machine.index].removeRipe(timer) { record.outbox.timers[request].range = .immediately }
    arm(request, M.hash(of: timer), isDurable: true, of: machine, record)
  }

  @inline(never)
  private mutating func arm(
    _ request: Int, _ hash: UInt32, isDurable: Bool, of machine: MachineID, _ record: ActionRecord<M>
  ) {
    let id = slots[machine.index].arm(record.outbox.timers[request], hash: hash, isDurable: isDurable, at: machine)
    record.cues.append(.armed(request: request, id))
    record.trace(.armed(machine, self[machine].timerTable[id.slot]))
  }

  /// Forgets the timer, also a durable one that has fired.
  @inline(__always)
  mutating func disarm(_ request: Int, _ hash: UInt32, of machine: MachineID, _ record: ActionRecord<M>) {
    if !self[machine].ripe.isEmpty || self[machine].timerTable.mayContain(hash: hash) {
      forget(request, hash, of: machine, record)
    }
  }

  @inline(never)
  private mutating func forget(_ request: Int, _ hash: UInt32, of machine: MachineID, _ record: ActionRecord<M>) {
    let timer = record.outbox.timers[request].timer
    if !self[machine].ripe.isEmpty { slots[machine.index].removeRipe(timer) }
    guard let slot = self[machine].timerTable.slot(of: timer, hash: hash) else { return }
    record.endTimer(self[machine].timerTable[slot].purpose)
    record.trace(.disarmed(machine, self[machine].timerTable[slot]))
    slots[machine.index].timerTable.remove(at: slot)
  }

  // MARK: Step boundaries

  /// Does the action that fires `scratch.boundary`, and leaves the cluster as if that timer had been armed.
  @inline(__always)
  public mutating func crossBoundary(into scratch: inout Scratch) {
    guard let (request, machine) = scratch.record.boundary else { return }
    let timer = scratch.record.outbox.timers[request].timer
    scratch.begin()
    let record = scratch.record
    if record.options.keepsCause { record.cause = (machine, .timer(timer)) }
    step(machine, .work, endsAction: true, record) { $0.fireUnarmed(timer, into: &$1) }
  }

  /// Arms `scratch.boundary` after all, because something else comes first. That is no action.
  public mutating func armBoundary(into scratch: inout Scratch) {
    guard let (request, machine) = scratch.record.boundary else { return }
    let timer = scratch.record.outbox.timers[request]
    scratch.begin()
    let record = scratch.record
    arm(record.outbox.timers.append(timer), M.hash(of: timer.timer), isDurable: false, of: machine, record)
  }
}

extension Slot {
  @inline(__always)
  fileprivate mutating func fire(_ armed: ArmedTimer<M>, in slot: Int32, into out: inout Outbox<M>) {
    timerTable.remove(at: slot)
    if armed.isDurable { ripe.append(RipeTimer(timer: armed.timer)) }
    machine.step(firing: armed.timer, into: &out)
  }

  @inline(__always)
  fileprivate mutating func fireUnarmed(_ timer: M.Timer, into out: inout Outbox<M>) {
    nextGeneration &+= 1
    machine.step(firing: timer, into: &out)
  }
}
