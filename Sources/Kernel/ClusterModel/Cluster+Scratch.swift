public import MachineContract
public import Primitives

/// An event summary for the scheduler and the checker. Unlike an `Event` it holds no message, so it is cheap to copy
/// and to destroy.
public enum Cue<M: Machine>: Sendable {
  case sent(EnvelopeID, TimerPurpose)
  case delivered(TimerPurpose)
  case armed(MachineID, ArmedTimer<M>)
  /// A timer fired or was disarmed.
  case timerEnded(TimerPurpose)
  case observed(MachineID, Observation)
  /// An event of a rare kind, stored in full in `Scratch.events` at this index.
  case event(Int)
}

extension Cluster {
  /// Buffers that the caller of `Cluster.apply` reuses between calls, so that a step allocates nothing.
  public struct Scratch: Sendable {
    /// The events that the last call of `Cluster.apply` produced, in order.
    public internal(set) var events: [Event<M>] = []
    /// Turns on the fast path: events are only summarized as `Cue`s, and the caller fires zero-length timers itself.
    public var isHurried = false
    public private(set) var cues: [Cue<M>] = []
    /// The zero-length timer with which the last action ended a step of its machine. The timer is not armed yet: the
    /// caller of `apply` must call `crossBoundary` or `armBoundary` before anything else.
    public internal(set) var boundary: (machine: MachineID, timer: M.Timer)?
    /// True once a machine has sent a zero-latency message. No event records such a message.
    var hasSentInstant = false
    var outbox = Outbox<M>()
    /// The zero-latency messages of the current step.
    var instant: [(message: M.Message, to: MachineID)] = []

    public init() {}

    /// Whether machines emit the observations that a run needs only if it is inspected, not just measured.
    public var takesDetails: Bool {
      get { outbox.takesDetails }
      set { outbox.takesDetails = newValue }
    }

    /// Hands the events of the last `apply` to the caller and empties the buffer.
    public mutating func takeEvents() -> [Event<M>] {
      let taken = events
      events = []
      return taken
    }

    mutating func tell(_ event: consuming Event<M>) {
      if isHurried { cues.append(.event(events.count)) }
      events.append(event)
    }

    @inline(__always)
    mutating func tell(_ event: @autoclosure () -> Event<M>, or cue: @autoclosure () -> Cue<M>) {
      if isHurried { cues.append(cue()) } else { events.append(event()) }
    }

    /// Clears the event buffers one element at a time, because a bulk removal looks up the element type at run time.
    mutating func forgetEvents() {
      while !events.isEmpty { events.removeLast() }
      while !cues.isEmpty { cues.removeLast() }
    }
  }
}
