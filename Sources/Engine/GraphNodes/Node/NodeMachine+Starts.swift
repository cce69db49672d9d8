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
    case .none: history.runResults[run] != nil || units.first(ofRun: run) != nil
    case .running: history.runResults[run] != nil
    case .window, .keyed: database.hasForgotten(DedupKey(run))
    }
  }

  func noteEnd(of run: UInt64, _ failure: FailureReason?, into out: inout LabOutbox) {
    history.runResults.insert(run, failure)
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
    let ended = history.runResults[arrival.identity]
    let running = units.first(ofRun: arrival.identity) { $0.strand == nil }
    guard ended != nil || running != nil else { return false }
    out.observe(.attached(arrival.work))
    let isRecorded =
      running.map { ![.acknowledging, .trying, .arrived, .journaling(.start)].contains(units[$0].phase) } ?? true
    if isRecorded { closeTick(root: arrival.work.trigger, into: &out) }
    if let lease = arrival.lease {
      if let running, node.acknowledgement == .end {
        units[running].trigger.lease = lease
      } else if isRecorded {
        acknowledge(lease, for: arrival.work.handler, into: &out)
      } else {
        // The workflow's start is not yet journaled, so do not acknowledge the record: let the broker redeliver it.
        giveUp(lease, into: &out)
      }
    }
    guard let waiter = arrival.waiters.first else { return true }
    if let failure = ended {
      out.observe(.replied(arrival.work, failure))
      reply(to: waiter, failure, of: arrival.work, into: &out)
    } else if let running {
      units[running].trigger.waiters.append(waiter)
      if units[running].hasReplied { answer(running, nil, into: &out) }
    }
    return true
  }
}
