package import MachineContract
package import Primitives
import ProgressGraph

/// A piece of work in a node's memory, as the lab shows it. No machine reads this.
package struct HeldWork: Equatable, Sendable {
  package enum Wait: Equatable, Sendable {
    case node(NodeID)
    case channel(ChannelID)
    case signals([NameID])
    case timer, backoff, journal, lock, slot, branches, confirmation, person, restart, timeout
  }

  /// Where the work, or one of its parallel branches, is.
  package struct Position: Equatable, Sendable {
    /// Nil before the first step and after the last.
    package var step: StepID?
    /// Nil while it runs.
    package var wait: Wait?
    /// True once the step may have had its effect.
    package var hasActed = false
    /// The request whose reply it waits for.
    package var request: UInt64?
    package var retries = 0
  }

  package let unit: WorkUnit
  /// Its own first, then those of its branches.
  package var positions: [Position]
  /// True if a journal has its start.
  package var isJournaled = false
  /// True if its message is being acknowledged before the work.
  package var isAcknowledging = false
  package var isCompensating = false
  /// True if only its reply or acknowledgement is left.
  package var isFinished = false

  /// Leaves what a journal knows of work whose node has crashed.
  package mutating func suspend(until wait: Wait) { positions = [Position(wait: wait)] }
}

extension NodeMachine {
  /// True while it reads its journal after a restart.
  package var isRecovering: Bool { phase == .recovering }

  /// The work of one request: what waits for its turn, then what has begun, oldest first.
  package func work(of root: UInt64) -> [HeldWork] {
    let batched = units.all.flatMap { $0.trigger.batch?.rest ?? [] } + inbox.arrivals.flatMap { $0.batch?.rest ?? [] }
    var held = (inbox.arrivals.filter { $0.work.root == root } + batched.filter { $0.work.root == root }).map {
      arrival in
      let isLockedOut = isBlocked(arrival) && !isPrefetched(arrival)
      return HeldWork(
        unit: arrival.work, positions: [.init(wait: isRecovering ? .journal : isLockedOut ? .lock : .slot)],
        isJournaled: arrival.isStored)
    }
    for start in server.starts where start.work.root == root {
      held.append(HeldWork(unit: start.work, positions: [.init(wait: .restart)], isJournaled: true))
    }
    let own = units.handles { $0.trigger.work.root == root }
    // A branch that no join waits for can outlive its unit.
    for unit in own where top(of: unit) ?? unit == unit {
      let (serial, phase) = (units[unit].serial, units[unit].phase)
      let branches = own.filter { units[$0].strand?.top == serial }
      held.append(
        HeldWork(
          unit: units[unit].trigger.work, positions: ([unit] + branches).map(heldPosition),
          isJournaled: node.work == .durable && !units[unit].isStarting && units[unit].strand == nil,
          isAcknowledging: phase == .acknowledging, isCompensating: units[unit].compensation.isRunning,
          isFinished: phase == .finished))
    }
    return held
  }

  /// The requests whose work here holds a lock that ends with the process: that of `serial`, or of a row.
  package var lockHolders: [UInt64] {
    guard node.isSerial || !database.locks.isEmpty || hasSharedLocks else { return [] }
    let isSerial = node.isSerial && node.lockLease == nil
    return units.handles().filter {
      hasRowLocks($0)
        || isSerial && units[$0].strand == nil && takesLock(units[$0].work.handler)
    }.map { units[$0].work.root }
  }

  private func heldPosition(_ unit: UnitHandle) -> HeldWork.Position {
    let (step, attempts) = (currentStep(of: unit), units[unit].attempts)
    let target = step.map(target) ?? .confirmation
    return switch units[unit].phase {
    case .trying, .arrived, .latency, .finished: .init()
    case .acknowledging: .init(wait: units[unit].trigger.lease.map { .channel($0.channel) })
    case .journaling(.start), .journaling(.compensation), .journaling(.end): .init(wait: .journal)
    case .unclaimed: .init(wait: .restart)
    case .ready, .choosing, .computing, .attempt(.started), .attempt(.working): .init(step: step)
    case .performed, .attempt(.reporting): .init(step: step, hasActed: true)
    case .journaling(.step), .journaling(.wait): .init(step: step, wait: .journal)
    case .calling: .init(step: step, wait: target, hasActed: true, request: attempts.awaited, retries: attempts.retries)
    case .storing, .replying: .init(step: step, wait: target, hasActed: true)
    case .waiting, .reading: .init(step: step, wait: target)
    case .joining, .scanning: .init(step: step, wait: .branches)
    case .backingOff: .init(step: step, wait: .backoff)
    case .lost, .suspended: .init(step: step, wait: .person)
    case .attempt(.scheduled): .init(step: step, wait: .slot)
    case .attempt(.interrupted): .init(step: step, wait: .timeout)
    case .blocked: .init(step: step, wait: .lock)
    }
  }

  private func target(of step: StepID) -> HeldWork.Wait {
    let verb = graph[step].verb
    if case .call(let call) = verb { return call.isAwaited ? .node(call.target) : .confirmation }
    if case .read(_, let table?, _) = verb { return .channel(table) }
    guard case .wait(let wait) = verb else { return verb.output.map { .channel($0) } ?? .confirmation }
    return wait.isTimer ? .timer : .signals(wait.signals)
  }
}

extension NodeStore {
  /// The requests that hold a lock with a lease, which outlives a crash.
  package var leaseHolders: [UInt64] { locks.compactMap { $0.leasedTo?.root } }
}

extension BrokerMachine {
  /// True while it reads its log after a restart.
  package var isRecovering: Bool { isReading }

  /// The records of one request that a crash of their consumer would leave in the channel.
  package func records(of root: UInt64) -> [(id: UInt64, group: NodeID?)] {
    lanes.flatMap { lane in
      lane.entries.filter { $0.message.root == root && isKept($0) }.map { ($0.message.id, lane.group) }
    }
  }

  private func dropsAfterCrash(_ entry: LaneEntry, _ consumer: NodeID) -> Bool {
    // The engine has no readers, and its calls have their own retries.
    consumers.contains(consumer) && settings.counts != .failures && fate(of: entry, at: consumer) == .drop
  }

  private func isKept(_ entry: LaneEntry) -> Bool {
    switch entry.state {
    case .ready, .delayed, .parking: true
    case .leased(_, let consumer, let isHeld):
      (!isHeld || !isFetched(by: consumer)) && !dropsAfterCrash(entry, consumer)
    case .processed(_, let consumer): !isFetched(by: consumer) && !dropsAfterCrash(entry, consumer)
    case .acknowledging, .retiring, .exhausted: false
    }
  }
}
