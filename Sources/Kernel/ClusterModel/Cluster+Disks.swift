import MachineContract
public import Primitives

/// Writes, crashes and restarts.
extension Cluster {
  /// The one place where a message waits for the disk.
  ///
  /// It waits for every earlier write of its machine, not only for those of its own step: a search found two leaders in
  /// one term when a repeated vote request was answered while the vote itself was still being written.
  @inline(__always)
  mutating func send(
    from machine: MachineID, to receiver: MachineID, _ purpose: TimerPurpose, _ record: ActionRecord<M>
  ) {
    guard M.isInstant(record.outbox.messages[0]) || !self[machine].pending.isEmpty else {
      return postNext(from: machine, to: receiver, purpose, record)
    }
    deferNext(from: machine, to: receiver, purpose, record)
  }

  /// Keeps the next message until the end of the step if it has no latency, and else until the pending writes are done.
  @inline(never)
  private mutating func deferNext(
    from machine: MachineID, to receiver: MachineID, _ purpose: TimerPurpose, _ record: ActionRecord<M>
  ) {
    if M.isInstant(record.outbox.messages[0]) {
      record.instant.append((record.outbox.messages.removeFirst(), receiver))
      return
    }
    let message = record.outbox.messages.removeFirst()
    let needed = slots[machine.index].writesCompleted &+ UInt32(self[machine].pending.count)
    slots[machine.index].held.append(
      Slot.HeldMessage(message: message, receiver: receiver, purpose: purpose, writesNeeded: needed))
    record.waitsForDisk = true
  }

  @inline(never)
  mutating func startWrite(_ purpose: TimerPurpose, at machine: MachineID, _ record: ActionRecord<M>) {
    slots[machine.index].pending.append(Slot.PendingWrite(write: record.outbox.writes.removeFirst(), purpose: purpose))
    if !self[machine].held.isEmpty { record.waitsForDisk = true }
    record.cues.append(.writeStarted(machine, purpose))
    record.trace(.writeStarted(machine, purpose))
  }

  @inline(never)
  mutating func commitNext(at machine: MachineID, _ record: ActionRecord<M>) {
    commit(record.outbox.writes.removeFirst(), at: machine, record)
  }

  mutating func commit(_ write: M.Write, at machine: MachineID, _ record: ActionRecord<M>) {
    let isShared = !sharers.isEmpty && M.isShared(write) && sharers.contains(machine)
    if isShared { record.hasReachedOthers = true }
    M.absorb(write, into: &slots[machine.index].store)
    for other in isShared ? sharers : instances(of: machine) where other != machine {
      M.absorb(write, into: &slots[other.index].store)
      slots[other.index].machine.learn(write)
    }
  }

  /// Does the action `.completeWrite`.
  public mutating func completeWrite(at machine: MachineID, into scratch: inout Scratch) -> Bool {
    scratch.begin()
    return completeWrite(machine, scratch.record)
  }

  mutating func completeWrite(_ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard slots[machine.index].isRunning, !slots[machine.index].pending.isEmpty else { return false }
    let done = slots[machine.index].pending.removeFirst()
    M.absorb(done.write, into: &slots[machine.index].store)
    slots[machine.index].writesCompleted &+= 1
    record.trace(.writeCompleted(machine, done.purpose))
    record.end(done.purpose)
    releaseHeld(by: machine, record)
    step(machine, .persisted(done.write), done.purpose, record)
    return true
  }

  private mutating func releaseHeld(by machine: MachineID, _ record: ActionRecord<M>) {
    let completed = slots[machine.index].writesCompleted
    while !self[machine].held.isEmpty, self[machine].held[0].writesNeeded <= completed {
      let first = slots[machine.index].held.removeFirst()
      post(first.message, from: machine, to: first.receiver, first.purpose, record)
    }
  }

  mutating func crash(_ machine: MachineID, _ fate: CrashFate, _ record: ActionRecord<M>) -> Bool {
    guard slots[machine.index].status == .up else { return false }
    let pending = slots[machine.index].pending
    for timer in slots[machine.index].timers where !timer.isDurable {
      record.note(.disarmed(machine, timer))
      record.endTimer(timer.purpose)
    }
    for choice in slots[machine.index].openChoices {
      record.note(.choiceAbandoned(machine, choice))
      record.end(choice.purpose)
    }
    for write in pending {
      record.note(.writeAbandoned(machine, write.purpose))
      record.end(write.purpose)
    }
    switch fate {
    case .keepPending:
      for write in pending { M.absorb(write.write, into: &slots[machine.index].store) }
    case .losePending:
      break
    case .wipeDisk:
      slots[machine.index].store = M.wiped(slots[machine.index].store)
    }
    slots[machine.index].timerTable.keepDurable()
    slots[machine.index].openChoices = []
    slots[machine.index].pending = Deque()
    slots[machine.index].held = Deque()
    slots[machine.index].writesCompleted = 0
    slots[machine.index].isPaused = false
    slots[machine.index].status = .crashed
    record.note(.crashed(machine, fate, lostWrites: fate == .keepPending ? 0 : pending.count))
    record.cues.append(.crashed(machine))
    record.crashed = machine
    tellServer(of: machine, record)
    reportCrash(of: machine, record)
    if let successor = instances(of: machine).first(where: { isAvailable($0, to: machine) }),
      let timer = self[successor].machine.catchUp(afterCrash: true)
    {
      step(successor, .work, record) { $1.arm(timer, after: .exactly(.seconds(1))) }
    }
    if fate == .keepPending {
      for (message, receiver) in self[machine].machine.closingNotices() { record.instant.append((message, receiver)) }
      if !record.instant.isEmpty { deliverInstant(from: machine, record) }
    }
    return true
  }

  mutating func restart(_ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard slots[machine.index].status == .crashed else { return false }
    slots[machine.index].machine = M.restart(
      from: slots[machine.index].store, previous: slots[machine.index].machine)
    slots[machine.index].status = .up
    slots[machine.index].incarnation &+= 1
    record.note(.restarted(machine))
    record.cues.append(.recovered(machine))
    step(machine, .start(incarnation: slots[machine.index].incarnation), .work, record)
    tellServer(of: machine, record)
    return true
  }
}
