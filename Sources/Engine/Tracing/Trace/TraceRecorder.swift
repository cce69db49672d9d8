package import ClusterModel
package import GraphNodes
import LabEngine
import MachineContract
package import Primitives
package import Results
package import Simulation

/// Records the trace of a run, each event with the event that caused it.
///
/// Causes are exact, not guessed: each message and timer is tagged with the event that produced it, and the events of
/// its delivery or firing point back to that event.
package struct TraceRecorder: Sendable {
  package private(set) var events: [TraceEvent] = []
  /// The number of earlier events that `takeEvents` has removed.
  private(set) var taken = 0
  private(set) var translator: EventTranslator
  private var linksCauses: Bool
  private var keepsOnlyFaults = false
  private var linker = LinkRecorder()
  private var originOfEnvelope: [EnvelopeID: Int] = [:]
  /// The origins of timers and open choices, which a machine numbers in one sequence.
  private var originOfTimer = LookupTable<TimerKey, Int>()
  /// By machine, oldest first: the events that the pending writes belong to.
  private var originsOfWrites: [MachineID: [Int?]] = [:]

  private struct TimerKey: Equatable, Fingerprintable {
    let machine: MachineID
    let generation: UInt32

    func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(machine.index << 32 | Int(generation)) }
  }

  /// - Parameter linksCauses: false to leave out the causes, and the `duplicated` events, which depend on them.
  package init(_ deployment: Deployment, linksCauses: Bool = true) {
    translator = EventTranslator(deployment)
    self.linksCauses = linksCauses
  }

  /// Records the events of one action, and those of the faults injected with it.
  ///
  /// - Parameter owners: the attempt of each of `happened`; empty where the events are not kept.
  package mutating func record(
    _ action: Action<LabMachine>, _ happened: [Event<LabMachine>], _ interferences: [Interference<LabMachine>] = [],
    owners: [TraceEvent.Owner?], step: Int, at time: SimInstant
  ) {
    func append(_ event: TraceEvent?, at time: SimInstant, cause: Int?) {
      guard var event, !keepsOnlyFaults || event.kind == .fault || event.kind == .recovery else { return }
      (event.step, event.time, event.cause) = (step, time, cause)
      events.append(event)
    }
    // A machine's fault precedes its action; a message's fault follows its sending.
    for interference in interferences where interference.envelope == nil {
      append(translator.event(for: interference), at: interference.instant, cause: nil)
    }
    let cause = linksCauses ? cause(of: action, happened) : nil
    let first = events.count
    append(translator.event(for: action), at: time, cause: cause)
    // The cluster sees just another message: only the action shows that it is a duplicate.
    if case .duplicate = action, cause != nil || keepsOnlyFaults {
      append(TraceEvent(.network, .duplicated), at: time, cause: cause)
    }
    let abandons = happened.contains { if case .observed(_, .work(.client(.abandoned))) = $0 { true } else { false } }
    for (position, event) in happened.enumerated() {
      var traced = translator.event(for: event)
      // Such a node only reads its journal, and goes past no step.
      if abandons, traced?.verb == .replayed { traced = nil }
      if !owners.isEmpty { traced?.owner = owners[position] }
      if linksCauses {
        let links = linker.links(of: event, in: translator.graph)
        traced?.links = links
      }
      append(traced, at: time, cause: cause)
      if linksCauses { remember(event, events.count > first ? taken + events.count - 1 : cause) }
      let latest = linksCauses ? taken + events.count - 1 : nil
      for loss in translator.rowLosses(after: event) { append(loss, at: time, cause: latest) }
    }
    for interference in interferences {
      guard let envelope = interference.envelope else { continue }
      append(translator.event(for: interference), at: interference.instant, cause: originOfEnvelope[envelope.id])
    }
  }

  /// From now on, records only faults and recoveries, without their causes.
  mutating func keepOnlyFaults() {
    keepsOnlyFaults = true
    linksCauses = false
  }

  /// Removes and returns the recorded events, so that copies of the recorder do not each carry the whole trace.
  mutating func takeEvents() -> [TraceEvent] {
    defer { events = [] }
    taken += events.count
    return events
  }

  private mutating func cause(of action: Action<LabMachine>, _ events: [Event<LabMachine>]) -> Int? {
    switch action {
    case .deliver(let id), .drop(let id):
      return originOfEnvelope.removeValue(forKey: id)
    case .duplicate(let id):
      return originOfEnvelope[id]
    case .fire(let machine, _):
      guard case .fired(_, let armed)? = events.first else { return nil }
      return originOfTimer.removeValue(forKey: TimerKey(machine: machine, generation: armed.generation))
    case .choose(let machine, _, _):
      guard case .chosen(_, let choice, _)? = events.first else { return nil }
      return originOfTimer.removeValue(forKey: TimerKey(machine: machine, generation: choice.generation))
    case .completeWrite(let machine):
      guard originsOfWrites[machine]?.isEmpty == false else { return nil }
      return originsOfWrites[machine]?.removeFirst() ?? nil
    case .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke:
      return nil
    }
  }

  private mutating func remember(_ event: Event<LabMachine>, _ origin: Int?) {
    if case .writeStarted(let machine, _) = event { originsOfWrites[machine, default: []].append(origin) }
    if case .crashed(let machine, _, _) = event { originsOfWrites[machine] = nil }
    guard let origin else { return }
    if case .sent(let id) = event { originOfEnvelope[id] = origin }
    if case .armed(let machine, let timer) = event {
      originOfTimer[TimerKey(machine: machine, generation: timer.generation)] = origin
    }
    if case .choiceOpened(let machine, let choice) = event {
      originOfTimer[TimerKey(machine: machine, generation: choice.generation)] = origin
    }
    if case .disarmed(let machine, let timer) = event {
      originOfTimer[TimerKey(machine: machine, generation: timer.generation)] = nil
    }
    if case .choiceAbandoned(let machine, let choice) = event {
      originOfTimer[TimerKey(machine: machine, generation: choice.generation)] = nil
    }
  }
}

extension Interference {
  /// The affected message; nil for a machine's fault.
  fileprivate var envelope: Envelope<M>? {
    switch kind {
    case .delayed(let envelope, _), .held(let envelope): envelope
    case .slowed, .clockJumped, .heldWork, .releasedWork: nil
    }
  }
}
