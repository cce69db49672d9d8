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
  /// A rare event, by its index in `Scratch.events`.
  case event(Int)
}

extension Cluster {
  /// Buffers that a driver reuses between calls of `apply`, so that a step allocates nothing.
  public struct Scratch: Sendable {
    /// The events of the last `apply`, in order.
    public internal(set) var events: [Event<M>] = []
    /// The fast path for uninspected runs: events are only summarized, and the driver handles step boundaries.
    public var isHurried = false
    public private(set) var cues: [Cue<M>] = []
    /// The zero-length timer that ended the last action. It is not armed: the driver must call `crossBoundary` or
    /// `armBoundary` before anything else.
    public internal(set) var boundary: (machine: MachineID, timer: M.Timer)?
    /// True once a zero-latency message was sent, which produces no event.
    var hasSentInstant = false
    var outbox = Outbox<M>()
    /// The zero-latency messages of the current step.
    var instant: [(message: M.Message, to: MachineID)] = []

    public init() {}

    /// Forwards to `Outbox.takesDetails`.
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

    /// Clears the buffers element by element, which avoids the run-time type lookup of a bulk removal.
    mutating func forgetEvents() {
      while !events.isEmpty { events.removeLast() }
      while !cues.isEmpty { cues.removeLast() }
    }
  }
}
