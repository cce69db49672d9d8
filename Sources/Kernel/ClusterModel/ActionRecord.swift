public import MachineContract
public import Primitives

/// What the scheduler and the observers have to know of an event. Large values stay in the outbox, at these positions.
public enum Cue: Sendable {
  /// Only with `Options.ordersObservations`.
  case work(Int, MachineID)
  case sent(EnvelopeID, TimerPurpose)
  case armed(request: Int, TimerID)
  /// The position is in `ActionRecord.choices`.
  case choiceOpened(Int, MachineID)
  case writeStarted(MachineID, TimerPurpose)
  case crashed(MachineID)
  /// The machine has restarted, or its pause has ended.
  case recovered(MachineID)
  /// The machine was paused, or one of its links failed or healed.
  case disturbed(MachineID)
  /// A replica has a new leader or epoch.
  case newEpoch(MachineID)
}

/// What the last action did. Its buffers are reused, so that an action allocates nothing.
///
/// Owner: a `Cluster.Scratch`, which writes to it only while nobody else refers to it.
public final class ActionRecord<M: Machine>: @unchecked Sendable {
  public enum Cause {
    case timer(M.Timer)
    case work(root: UInt64, path: UInt64)
    case trigger(root: UInt64)
  }

  public internal(set) var outbox = Outbox<M>()
  /// In order.
  public internal(set) var cues = Table<Cue>()
  public internal(set) var choices: [OpenChoice<M>] = []
  /// How many messages, writes, choices and timers of work have ended, and how many expiry timers.
  public internal(set) var ended = (work: 0, expiries: 0)
  /// True if a machine has sent or written something while a message of its own waits for its disk.
  public internal(set) var waitsForDisk = false
  /// The machine that this action crashed, before any of its observations.
  public internal(set) var crashed: MachineID?
  /// The input that started the action at a running machine. Nil for other actions, and without `keepsCause`.
  public internal(set) var cause: (machine: MachineID, kind: Cause)?

  var options = Cluster<M>.Scratch.Options()
  /// Complete only in a traced run.
  public private(set) var events: [Event<M>] = []
  /// The machine of `Scratch.boundary`, whose timer is the last of `outbox.timers`.
  var boundaryMachine: MachineID?
  /// The zero-latency messages of the current step.
  var instant = Table<(message: M.Message, to: MachineID)>()
  /// True once a machine has sent a zero-latency message or made a shared write. No event records either.
  var hasReachedOthers = false

  /// The timer of `Scratch.boundary`, as a position in `outbox.timers`.
  public var boundary: (request: Int, machine: MachineID)? {
    @inline(__always) get { boundaryMachine.map { (outbox.timers.count &- 1, $0) } }
  }

  @inline(__always)
  func reset(for options: Cluster<M>.Scratch.Options) {
    if !events.isEmpty || !choices.isEmpty { releaseValues() }
    if self.options.keepsCause { cause = nil }
    self.options = options
    outbox.detail = options.detail
    outbox.ordersObservations = options.ordersObservations || options.isTraced
    outbox.reset()
    crashed = nil
    cues.removeAll()
    ended = (0, 0)
    waitsForDisk = false
    boundaryMachine = nil
    hasReachedOthers = false
  }

  /// Records a frequent event, which only a traced run needs.
  @inline(__always)
  func trace(_ event: @autoclosure () -> Event<M>) {
    if options.isTraced { note(event()) }
  }

  @inline(never)
  func note(_ event: __owned Event<M>) { events.append(event) }

  @inline(__always)
  func end(_ purpose: TimerPurpose) { if purpose == .work { ended.work &+= 1 } }

  @inline(__always)
  func endTimer(_ purpose: TimerPurpose) { if purpose == .expiry { ended.expiries &+= 1 } else { end(purpose) } }

  @inline(never)
  private func releaseValues() {
    // One at a time, because a bulk removal looks up the element type at run time.
    while !events.isEmpty { events.removeLast() }
    while !choices.isEmpty { choices.removeLast() }
  }
}
