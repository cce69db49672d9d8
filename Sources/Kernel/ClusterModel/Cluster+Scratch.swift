public import MachineContract
public import Primitives

/// What just happened, as far as a scheduler and a judge need it. Unlike an `Event` it holds no message, and so is
/// cheap to copy and to forget.
public enum Cue<M: Machine>: Sendable {
  case sent(EnvelopeID, TimerPurpose)
  case delivered(TimerPurpose)
  case armed(MachineID, ArmedTimer<M>)
  /// A timer fired or was disarmed.
  case timerEnded(TimerPurpose)
  case observed(MachineID, Observation)
  /// Something rare, by its position among the events.
  case event(Int)
}

extension Cluster {
  /// What a driver keeps between calls of `apply`, so that a step allocates nothing.
  public struct Scratch: Sendable {
    /// What the last `apply` did, in order.
    public internal(set) var events: [Event<M>] = []
    /// For a run that nobody looks into: `cues` tell what happened, and a step boundary is left to the driver.
    public var isHurried = false
    public private(set) var cues: [Cue<M>] = []
    /// The timer of no length that the last action ended with. It is not armed: before anything else the driver has to
    /// call `crossBoundary` or `armBoundary`.
    public internal(set) var boundary: (machine: MachineID, timer: M.Timer)?
    /// True once an instant message was sent: that leaves no event.
    var hasSentInstant = false
    var outbox = Outbox<M>()
    /// Instant messages of the step under way.
    var instant: [(message: M.Message, to: MachineID)] = []

    public init() {}

    /// As `Outbox.takesDetails`.
    public var takesDetails: Bool {
      get { outbox.takesDetails }
      set { outbox.takesDetails = newValue }
    }

    /// What the last `apply` did, for whoever keeps it.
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

    /// One by one, because the compiler then knows what it destroys; for many at once it asks their type.
    mutating func forgetEvents() {
      while !events.isEmpty { events.removeLast() }
      while !cues.isEmpty { cues.removeLast() }
    }
  }
}
