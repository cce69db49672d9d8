public import Primitives

/// Where a machine puts its outputs, and its driver reads them. `Output` says what each one means.
///
/// Each kind of output has its own table, and `entries` has their order. So an output is written once, and never packed
/// into a larger enum. The driver moves messages, writes and choices out; it reads timers and observations in place.
public struct Outbox<M: Machine>: ~Copyable {
  public var entries = Table<OutboxEntry>()
  public var messages = Table<M.Message>()
  public var timers = Table<TimerRequest<M>>()
  public var choices = Table<(token: M.Timer, weights: [UInt32])>()
  public var writes = Table<M.Write>()
  public var work = Table<ObservedWork>()
  public var load = Table<ObservedLoad>()
  public var log = Table<LogObservation>()

  public let workspace = M.makeWorkspace()
  public var detail = ObservationDetail.all
  /// False leaves `work` and `load` out of `entries`, for a driver that does not need their order among the outputs.
  public var ordersObservations = true
  /// The machine that is taking a step. The driver sets it.
  public var source = MachineID(raw: 0)

  public init() {}

  // MARK: Writing

  @inline(__always)
  public mutating func send(_ message: __owned M.Message, to peer: MachineID) {
    enter(.send, messages.append(message), peer)
  }

  public mutating func sendAhead(_ message: __owned M.Message, to peer: MachineID) {
    enter(.sendAhead, messages.append(message), peer)
  }

  public mutating func arm(_ timer: M.Timer, after range: DurationRange, purpose: TimerPurpose = .work) {
    enter(.arm, timers.append(TimerRequest(timer: timer, range: range, purpose: purpose)))
  }

  /// Arms a timer of no length. Inlined, because most steps of a node end with one.
  @inline(__always)
  public mutating func armAtOnce(_ timer: M.Timer) {
    enter(.arm, timers.append(TimerRequest(timer: timer, range: .immediately, purpose: .work)))
  }

  public mutating func armDurably(_ timer: M.Timer, after range: DurationRange, purpose: TimerPurpose = .work) {
    enter(.armDurably, timers.append(TimerRequest(timer: timer, range: range, purpose: purpose)))
  }

  public mutating func disarm(_ timer: M.Timer) {
    enter(.disarm, timers.append(TimerRequest(timer: timer, range: .immediately, purpose: .work)))
  }

  public mutating func choose(_ token: M.Timer, weights: [UInt32]) { enter(.choose, choices.append((token, weights))) }
  public mutating func persist(_ write: __owned M.Write) { enter(.persist, writes.append(write)) }
  public mutating func commit(_ write: __owned M.Write) { enter(.commit, writes.append(write)) }

  @inline(__always)
  public mutating func observe(_ observation: WorkObservation) {
    if detail != .measures || !observation.isDetail {
      note(.work, work.append(ObservedWork(observation: observation, machine: source)))
    }
  }

  @inline(__always)
  public mutating func observe(_ observation: LogObservation) {
    if detail == .all || !observation.isDetail { enter(.log, log.append(observation)) }
  }

  /// For an observation with `isDetail`: a run that omits it does not pay for the fingerprint of its entry.
  @inline(__always)
  public mutating func observe(detail observation: @autoclosure () -> LogObservation) {
    if detail == .all { observe(observation()) }
  }

  @inline(__always)
  public mutating func observe(_ observation: LoadObservation) {
    note(.load, load.append(ObservedLoad(observation: observation, machine: source, workBefore: work.count)))
  }

  /// Reports the state that a step leaves. In `entries` it precedes the last output, which may be a boundary.
  @inline(__always)
  public mutating func report(_ observation: LoadObservation) {
    observe(observation)
    guard ordersObservations, case let last = entries.count - 1, last > 0 else { return }
    (entries[last - 1], entries[last]) = (entries[last], entries[last - 1])
  }

  @inline(__always)
  private mutating func note(_ kind: OutboxEntry.Kind, _ position: Int) {
    if ordersObservations { enter(kind, position) }
  }

  @inline(__always)
  mutating func enter(_ kind: OutboxEntry.Kind, _ position: Int, _ peer: MachineID = MachineID(raw: 0)) {
    entries.append(OutboxEntry(kind, position, peer))
  }

  /// Removes what is read in place. Precondition: everything else has been moved out.
  @inline(__always)
  public mutating func reset() {
    entries.removeAll()
    timers.removeAll()
    work.removeAll()
    load.removeAll()
    log.removeAll()
  }
}

/// One output: its kind, and its position in the outbox's table for that kind.
public struct OutboxEntry: BitwiseCopyable, Sendable {
  public enum Kind: UInt8, BitwiseCopyable, Sendable {
    case send, sendAhead, arm, armDurably, disarm, choose, persist, commit, work, load, log
  }

  public let kind: Kind
  private let rawPeer: UInt16
  private let rawPosition: UInt32

  @inline(__always)
  init(_ kind: Kind, _ position: Int, _ peer: MachineID = MachineID(raw: 0)) {
    self.kind = kind
    rawPeer = peer.raw
    rawPosition = UInt32(truncatingIfNeeded: position)
  }

  public var position: Int { Int(rawPosition) }
  /// The receiver of a message.
  public var peer: MachineID { MachineID(raw: rawPeer) }
}

/// A row of `Outbox.work`: an observation and the machine that made it.
public struct ObservedWork: Sendable {
  public let observation: WorkObservation
  public let machine: MachineID
}

/// A row of `Outbox.load`.
public struct ObservedLoad: Sendable {
  public let observation: LoadObservation
  public let machine: MachineID
  /// How many observations of work the action made before this one.
  public let workBefore: Int
}

public struct TimerRequest<M: Machine>: Sendable {
  public let timer: M.Timer
  public var range: DurationRange
  public let purpose: TimerPurpose
}

/// Which observations an outbox keeps.
public enum ObservationDetail: Sendable {
  /// Those that the scheduler and the load metrics read.
  case measures
  /// Also all observations of work, which verdicts need.
  case work
  case all
}
