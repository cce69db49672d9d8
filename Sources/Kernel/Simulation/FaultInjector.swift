public import ClusterModel
public import MachineContract
public import Primitives
import ProgressGraph

/// The fault plan of a run: watches messages and observations, and reports when a fault is due.
///
/// The simulator owns the injector and acts on its reports. The injector neither changes machines nor schedules events.
public struct FaultInjector<M: Machine>: Sendable {
  struct Entry: Sendable {
    let fault: PlannedFault<M>
    /// The trigger, if that is an observation. A plain copy, because every observation is compared with it.
    fileprivate var point: (pattern: ObservationPattern, nth: Int)?
    /// The number of messages or observations that have matched this fault's trigger so far.
    var matches = 0
    var injectedAt: SimInstant?
    /// The message that a reordering fault holds back.
    var held: EnvelopeID?
  }

  /// The faults in plan order; a fault's number is its index.
  private(set) var entries: [Entry] = []
  /// The operations of faults that have just become due. They run before any scheduled event.
  private(set) var immediate: [(fault: Int, operation: PlannedFault<M>.Operation)] = []

  /// Whether an observation can still trigger a fault; `watchesMessages`: whether a fault can still affect a message.
  private(set) var watchesWork = false
  private(set) var watchesMessages = false
  /// True once a fault with `shortensBackoffs` has begun.
  private(set) var shortensBackoffs = false
  /// The start and end of each fault that has begun.
  private var spans: [(begun: SimInstant, end: SimInstant)] = []

  public var count: Int { entries.count }
  /// True while a fault that has just become due is being injected.
  public var isInjecting: Bool { !immediate.isEmpty }

  /// The instant at which a fault first took effect; nil until then.
  public func injectedAt(_ fault: Int) -> SimInstant? { entries[fault].injectedAt }
  public func hasInjected(_ fault: Int) -> Bool { injectedAt(fault) != nil }

  /// The time to the nearest start or end of a fault that has begun, or to the start of the run. Future faults must not
  /// count, because planning a fault must not change the part of the run that precedes it.
  func calm(around now: SimInstant) -> SimDuration {
    var distance = now - .start
    for (begun, end) in spans {
      distance = min(distance, now - begun, max(now - end, end - now))
    }
    return distance
  }

  func isInOutage(at now: SimInstant) -> Bool { spans.contains { $0.begun <= now && now < $0.end } }

  func operation(of fault: Int, at position: Int32) -> PlannedFault<M>.Operation {
    entries[fault].fault.injections[Int(position)].operation
  }

  /// Adds a fault to the plan, and returns its index there.
  mutating func add(_ fault: PlannedFault<M>, matches: Int) -> Int {
    entries.append(Entry(fault: fault, matches: matches))
    if case .observed(let pattern, let nth) = fault.trigger { entries[entries.count - 1].point = (pattern, nth) }
    reviewWatches()
    return entries.count - 1
  }

  mutating func withdraw(_ fault: Int) {
    entries[fault].matches = .max
    immediate.removeAll { $0.fault == fault }
  }

  mutating func noteInjection(of fault: Int, at now: SimInstant) {
    guard entries[fault].injectedAt == nil else { return }
    entries[fault].injectedAt = now
    if entries[fault].fault.shortensBackoffs { shortensBackoffs = true }
    spans.append((now, now + (entries[fault].fault.injections.last?.delay ?? .zero)))
    reviewWatches()
  }

  private mutating func reviewWatches() {
    (watchesWork, watchesMessages) = (false, false)
    for entry in entries {
      switch entry.fault.trigger {
      case .at, .hold, .manual: break
      case .observed(_, let nth): if entry.matches < nth { watchesWork = true }
      case .message(_, let nth, let kind): if entry.matches < nth || kind == .reorder { watchesMessages = true }
      }
    }
  }

  mutating func enqueue(_ operation: PlannedFault<M>.Operation, of fault: Int) { immediate.append((fault, operation)) }
  mutating func dequeue() -> (fault: Int, operation: PlannedFault<M>.Operation) { immediate.removeFirst() }

  /// Counts an observation if it matches the fault's trigger. Returns true if it is the match that sets off the fault.
  mutating func isTriggered(_ fault: Int, by observation: WorkObservation, at machine: MachineID) -> Bool {
    guard let (pattern, nth) = entries[fault].point, entries[fault].matches < nth,
      pattern.machine ?? machine == machine, pattern.fits(observation)
    else { return false }
    entries[fault].matches += 1
    return entries[fault].matches == nth
  }

  /// Counts a message if it matches the fault's trigger. Returns the fault's effect if this match sets the fault off.
  mutating func intercept(_ envelope: Envelope<M>, for fault: Int) -> MessageFault? {
    guard case .message(let pattern, let nth, let kind) = entries[fault].fault.trigger, entries[fault].matches < nth,
      pattern.matches(envelope)
    else { return nil }
    entries[fault].matches += 1
    return entries[fault].matches == nth ? kind : nil
  }

  mutating func hold(_ id: EnvelopeID, for fault: Int) { entries[fault].held = id }
  mutating func release(_ fault: Int) -> EnvelopeID? { entries[fault].held.take() }

  /// True if this message arrives ahead of the one that a reordering fault holds back.
  func isOvertaken(_ fault: Int, by envelope: Envelope<M>) -> Bool {
    guard let id = entries[fault].held, id != envelope.id,
      case .message(let pattern, _, _) = entries[fault].fault.trigger
    else { return false }
    return pattern.matches(envelope)
  }
}

/// A fault's effect, such as a delay, that the simulator applies without a cluster action, so no `Event` reports it.
public struct Interference<M: Machine>: Sendable {
  public enum Kind: Sendable {
    /// A message that was just sent is delayed by this duration.
    case delayed(Envelope<M>, by: SimDuration)
    /// A message that was just sent is held back until a later one has passed it.
    case held(Envelope<M>)
    case slowed(MachineID, by: SimDuration)
    case clockJumped(MachineID, by: SimDuration)
    /// A `hold` fault delays work at a machine: at the observed point of a step or, if that is nil, on arrival.
    case heldWork(MachineID, WorkObservation?)
    case releasedWork(MachineID, WorkObservation?)
  }
  public let instant: SimInstant
  public let kind: Kind
}
