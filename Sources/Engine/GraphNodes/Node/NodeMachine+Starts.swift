import MachineContract
import Primitives
import ProgressGraph

/// Decides whether a trigger starts a durable run or joins an existing one.
extension NodeMachine {
  func startMemory(hasKey: Bool) -> StartMemory {
    guard node.work == .durable else { return .forever }
    if case .keyed = node.startMemory, !hasKey { return .none }
    return node.startMemory
  }

  /// Returns the id of the durable workflow run for a trigger. A repeated invocation always gets the same id.
  func assignRun(to arrival: Arrival) -> UInt64 {
    guard arrival.isInvocation, arrival.memory != .forever, deployment.forgetsStarts(of: id) else {
      return run(for: arrival)
    }
    let assigned = history.invokedRuns[arrival.work.trigger] ?? run(for: arrival)
    history.invokedRuns.set(RowVersion(row: arrival.work.trigger, version: assigned))
    return assigned
  }

  /// Derives the id of a durable workflow's run, skipping ids that the workflow engine no longer deduplicates against.
  private func run(for arrival: Arrival) -> UInt64 {
    var run = arrival.identity
    while isForgotten(run, by: arrival) { run = run.fingerprint }
    return run
  }

  private func isForgotten(_ run: UInt64, by arrival: Arrival) -> Bool {
    if node.acknowledgement == .end, arrival.lease != nil, case .some(.some) = history.runResults[run] { return true }
    return switch arrival.memory {
    case .forever: false
    case .none: history.runResults[run] != nil || units.first(ofRun: run) != nil || server.promisedRuns.contains(run)
    case .running: history.runResults[run] != nil
    case .window, .keyed: database.hasForgotten(DedupKey(run))
    }
  }

  func noteEnd(of run: UInt64, _ failure: FailureReason?, into out: inout LabOutbox) {
    history.runResults.insert(run, failure)
    endDelay(of: run, into: &out)
    switch node.startMemory {
    case .none, .running, .forever: break
    case .window(let length), .keyed(let length):
      // Journal replay also reports workflows that ended long ago: do not restart their expired deduplication window.
      guard !database.hasForgotten(DedupKey(run)) else { return }
      commit(.applied(DedupKey(run)), into: &out)
      out.armDurably(.memory(DedupKey(run)), after: .exactly(length), purpose: .expiry)
    }
  }

  /// Joins a duplicate trigger to its existing durable workflow, whose result it shares. False if there is none.
  func attach(_ arrival: Arrival, into out: inout LabOutbox) -> Bool {
    if let run = units.first(ofRun: arrival.identity, where: { $0.strand == nil }) {
      join(arrival, to: run, into: &out)
      return true
    }
    guard history.runResults[arrival.identity] != nil else { return false }
    out.observe(.attached(arrival.work))
    release(arrival, into: &out)
    answerFromHistory(arrival, into: &out)
    return true
  }

  /// Lets a trigger share the reply of an open run: one with its id, or under `busy: join` with its value of `serial`.
  func join(_ arrival: Arrival, to run: UnitHandle, into out: inout LabOutbox) {
    out.observe(.attached(arrival.work))
    let keepsRecord = node.work != .durable || node.acknowledgement == .end
    if let lease = arrival.lease, keepsRecord, arrival.identity == units[run].identity {
      units[run].trigger.lease = lease
    } else if node.work != .durable || !units[run].isStarting {
      release(arrival, into: &out)
    } else if let lease = arrival.lease {
      // The workflow's start is not yet journaled, so do not acknowledge the record: let the broker redeliver it.
      giveUp(lease, into: &out)
    }
    guard !arrival.waiters.isEmpty else { return }
    for waiter in arrival.waiters { units[run].trigger.waiters.append(waiter) }
    if units[run].hasReplied { answer(run, nil, into: &out) }
  }

  /// Tells the channel or the schedule that a trigger needs no run of its own.
  func release(_ arrival: Arrival, into out: inout LabOutbox) {
    closeTick(root: arrival.work.trigger, into: &out)
    if let lease = arrival.lease { acknowledge(lease, for: arrival.work.handler, into: &out) }
  }

  func answerFromHistory(_ arrival: Arrival, into out: inout LabOutbox) {
    guard let failure = history.runResults[arrival.identity] else { return }
    answer(callersOf: arrival, failure, text: storedAnswer(of: arrival.identity), into: &out)
  }

  func answer(callersOf arrival: Arrival, _ failure: FailureReason?, text: NameID? = nil, into out: inout LabOutbox) {
    if !arrival.waiters.isEmpty { out.observe(.replied(arrival.work, failure)) }
    for waiter in arrival.waiters { reply(to: waiter, failure, of: arrival.work, answer: text, into: &out) }
  }
}
