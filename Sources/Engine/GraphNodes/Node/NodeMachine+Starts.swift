import MachineContract
import Primitives
import ProgressGraph

/// Whether a trigger starts a durable run, or joins one that exists.
extension NodeMachine {
  func startMemory(hasKey: Bool) -> StartMemory {
    guard node.work == .durable else { return .forever }
    if case .keyed = node.startMemory, !hasKey { return .none }
    return node.startMemory
  }

  /// The id of the run that the trigger is for. A repeat of one invocation is always for the run that it was first.
  mutating func assignRun(to arrival: Arrival) -> UInt64 {
    guard arrival.isInvocation, arrival.memory != .forever, deployment.forgetsStarts(of: id) else {
      return run(for: arrival)
    }
    let assigned = invokedRuns[arrival.work.trigger] ?? run(for: arrival)
    invokedRuns.set(RowVersion(row: arrival.work.trigger, version: assigned))
    return assigned
  }

  /// Each run that is forgotten hands its trigger on to another id.
  private func run(for arrival: Arrival) -> UInt64 {
    var run = arrival.identity
    while isForgotten(run, by: arrival) { run = run.fingerprint }
    return run
  }

  private func isForgotten(_ run: UInt64, by arrival: Arrival) -> Bool {
    if node.acknowledgement == .end, arrival.lease != nil, case .some(.some) = endedRuns[run] { return true }
    return switch arrival.memory {
    case .forever: false
    case .none: endedRuns[run] != nil || units.firstIndex(ofRun: run) != nil
    case .running: endedRuns[run] != nil
    case .window, .keyed: database.hasForgotten(DedupKey(run))
    }
  }

  mutating func noteEnd(of run: UInt64, _ failure: FailureReason?, into out: inout Outbox<NodeMachine>) {
    endedRuns.insert(run, failure)
    switch node.startMemory {
    case .none, .running, .forever: break
    case .window(let length), .keyed(let length):
      // A journal that is read again tells of old ends.
      guard !database.hasForgotten(DedupKey(run)) else { return }
      commit(.applied(DedupKey(run)), into: &out)
      out.armDurably(.memory(DedupKey(run)), after: .exactly(length), purpose: .expiry)
    }
  }

  /// A trigger for a run that exists starts nothing: it is acknowledged, or gets the result when there is one.
  mutating func attach(_ arrival: Arrival, into out: inout Outbox<NodeMachine>) -> Bool {
    let ended = endedRuns[arrival.identity]
    let running = units.firstIndex(ofRun: arrival.identity) { $0.strand == nil }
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
        // A start that is not yet in the journal must not be acknowledged; its lease brings the message back.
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
