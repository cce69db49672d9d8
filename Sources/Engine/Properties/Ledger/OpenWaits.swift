import MachineContract
import Primitives
import ProgressGraph

/// The steps at which attempts of one piece of work currently wait without limit: calls and waits without a timeout,
/// and steps with unlimited retries.
///
/// Attempts can overlap on different instances, so each wait names its machine and ends when that machine crashes.
struct OpenWaits: Sendable {
  struct Entry: Equatable, Sendable {
    var step: StepID
    var strand: StrandPath
    var trigger: UInt64
    var machine: MachineID?
    /// The id of the request that awaits a reply; nil when waiting for a signal or for the next retry.
    var request: UInt64?
    var isBackingOff = false
  }

  /// The unlimited waits now in progress, in the order in which they began.
  private(set) var entries: [Entry] = []

  enum Change {
    case called(StepID, request: UInt64)
    case callEnded(StepID, request: UInt64)
    case waiting(StepID)
    case signalled(StepID)
    case backingOff(StepID)
    case passed(StepID)
    case interrupted(StepID)
    /// The attempt has ended, so it retries nothing, and the waits of its unfinished parallel branches block nothing.
    case ended
  }

  mutating func apply(_ change: Change, of unit: WorkUnit, on machine: MachineID?) {
    func entry(_ step: StepID, request: UInt64? = nil, isBackingOff: Bool = false) -> Entry {
      Entry(
        step: step, strand: unit.strand, trigger: unit.trigger, machine: machine, request: request,
        isBackingOff: isBackingOff)
    }
    switch change {
    case .called(let step, let request):
      remove(entry(step, isBackingOff: true))
      // Add the wait only once: a `reliable` call is reported repeatedly until the workflow engine has stored it.
      if !entries.contains(entry(step, request: request)) { entries.append(entry(step, request: request)) }
    case .callEnded(let step, let request): remove(entry(step, request: request))
    case .waiting(let step): entries.append(entry(step))
    case .signalled(let step): remove(entry(step))
    case .backingOff(let step):
      remove(entry(step, isBackingOff: true))
      entries.append(entry(step, isBackingOff: true))
    case .passed(let step): remove(entry(step, isBackingOff: true))
    case .interrupted(let step):
      entries.removeAll {
        $0.step == step && $0.strand == unit.strand && $0.trigger == unit.trigger && $0.machine == machine
      }
    case .ended:
      entries.removeAll {
        $0.trigger == unit.trigger && $0.machine == machine && ($0.strand != unit.strand || $0.isBackingOff)
      }
    }
  }

  mutating func forget(machine: MachineID?) { entries.removeAll { $0.machine == machine } }

  private mutating func remove(_ entry: Entry) {
    if let position = entries.firstIndex(of: entry) { entries.remove(at: position) }
  }

  /// Adds the waits, if any, to the state hash. Their order is ignored, because it affects no verdict.
  func feed(into fingerprinter: inout Fingerprinter) {
    guard !entries.isEmpty else { return }
    fingerprinter.feed(entries.reduce(0 as UInt64) { $0 &+ $1.fingerprint })
  }
}

extension OpenWaits.Entry: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(step)
    fingerprinter.feed(strand)
    fingerprinter.feed(trigger)
    fingerprinter.feed(machine)
    fingerprinter.feed(request)
    fingerprinter.feed(isBackingOff)
  }
}

extension EffectCatalogue {
  /// The unlimited wait that an observation begins or ends, with the work that waits; nil if there is none.
  func waitChange(_ observation: WorkObservation) -> (unit: WorkUnit, change: OpenWaits.Change)? {
    func change(_ unit: WorkUnit, _ step: StepID, _ change: OpenWaits.Change) -> (WorkUnit, OpenWaits.Change)? {
      endlessSteps.contains(step) ? (unit, change) : nil
    }
    switch observation {
    case .called(let unit, let step, let request, _): return change(unit, step, .called(step, request: request))
    case .answered(let unit, let step, let request), .callFailed(let unit, let step, let request, _):
      return change(unit, step, .callEnded(step, request: request))
    case .waiting(let unit, let step):
      guard case .wait(let wait) = graph[step].verb, wait.limit == nil else { return nil }
      return change(unit, step, .waiting(step))
    case .signalTaken(let unit, let step, _): return change(unit, step, .signalled(step))
    case .retrying(let unit, let step, _):
      return graph.retriesInMemoryForever(step) ? change(unit, step, .backingOff(step)) : nil
    case .performed(let unit, let step), .strandFailed(let unit, let step, _): return change(unit, step, .passed(step))
    case .control(let unit, let step, .interrupted), .control(let unit, let step, .deadlinePassed),
      .control(let unit, let step, .blockFailed):
      return change(unit, step, .interrupted(step))
    case .finished(let unit), .failed(let unit, _, _), .aborted(let unit): return (unit, .ended)
    case .arrived, .attached, .accepted, .began, .ended, .replayed, .chose, .checkpointed, .rewound, .compensating,
      .timedOut, .signalled, .effect, .deduplicated, .outdated, .read, .replied, .replyIgnored, .stored, .delivered,
      .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started, .due, .missed, .suspended, .checkpointStored,
      .outputAborted, .storedAgain, .passedOver, .client, .row, .rowUpdated, .lock, .recovery, .control, .secondStart:
      return nil
    }
  }
}

extension Graph {
  /// True if work at this node can wait forever: no `max_runtime` ends it. Stream jobs are checked by records instead.
  func canWaitForever(in node: NodeID) -> Bool {
    self[node].kind != .stream && (self[node].maxRuntime == nil || self[node].work == .durable)
  }

  func canWaitForever(at step: StepID) -> Bool {
    guard canWaitForever(in: self[self[step].handler].node) else { return false }
    if case .call(let call) = self[step].verb {
      return call.isAwaited && (call.timeout == .forever || retriesInMemoryForever(step))
    }
    if case .wait(let wait) = self[step].verb, wait.limit == nil { return true }
    return retriesInMemoryForever(step)
  }

  /// True if the step is retried forever from memory. Retries by a durable node or of a `reliable` call do not count.
  func retriesInMemoryForever(_ step: StepID) -> Bool {
    guard self[self[self[step].handler].node].work != .durable else { return false }
    if case .call(let call) = self[step].verb, call.isReliable { return false }
    return ErrorKind.allCases.contains { retry(of: step, after: $0) == .forever }
  }
}
