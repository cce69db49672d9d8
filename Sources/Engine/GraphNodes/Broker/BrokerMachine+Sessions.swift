import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Stream jobs as consumers: they take records ahead of their commits, for the length of a session.
///
/// What a job has processed comes again when its session ends, because the job goes back to its last checkpoint then;
/// what that checkpoint holds already, the job recognises by its offset.
extension BrokerMachine {
  func isStream(_ consumer: NodeID) -> Bool { deployment[consumer].kind == .stream }

  /// The job's checkpoint holds it, and with it everything before it in its lane: an offset says up to where. Returns
  /// false where no job has processed it under this lease.
  func commitProcessed(_ lease: UInt64, of holder: NodeID, into out: inout LabOutbox) -> Bool {
    guard isStream(holder) else { return false }
    let found = entry(.lease, lease, of: holder) { $0.isProcessed }
    guard let (lane, last) = found else { return false }
    while let entry = lanes[lane].entries.firstIndex(in: .processed), entry <= last {
      guard case .processed(let number, let consumer) = lanes[lane].entries[entry].state else { break }
      lanes[lane].set(entry, to: .acknowledging(number: number, consumer: consumer))
      log.append(.acknowledged(message: lanes[lane].entries[entry].message.id, consumer: consumer), into: &out)
    }
    return true
  }

  /// A lease of the job ran out: its partitions go to the next session, which begins at the last commit.
  func endSession(of consumer: NodeID, into out: inout LabOutbox) {
    guard let position = consumers.firstIndex(of: consumer) else { return }
    consumerStates[position].hasLapsed = true
    rewind(consumer, into: &out)
  }

  /// The job comes up, at its last checkpoint. What it had in hand was an attempt.
  ///
  /// A job asks for its session until that is confirmed, and the network may tell it twice: what has begun does not
  /// begin again, or it would take back what the job has in hand by now.
  func begin(_ session: UInt64, of consumer: NodeID, into out: inout LabOutbox) {
    guard let position = consumers.firstIndex(of: consumer) else { return }
    out.send(.subscribed(channel: channel, session: session), to: deployment.machine(of: consumer))
    guard session > consumerStates[position].session else { return }
    consumerStates[position].session = session
    consumerStates[position].busy = 0
    consumerStates[position].hasLapsed = false
    rewind(consumer, into: &out)
    for lane in lanes.indices where lanes[lane].group == consumer {
      for entry in lanes[lane].all(.held) {
        guard case .leased(let number, _, true) = lanes[lane].entries[entry].state else { continue }
        out.disarm(.lease(number))
        takeBack(lane, entry, from: consumer, into: &out)
      }
    }
    // What it has refused while it was down comes at once, so that it catches up on all topics together.
    if deployment.rules > .release5 { revokeUntaken(of: consumer, into: &out) }
    serve(into: &out)
  }

  /// What was processed without being committed comes again; that was no failed attempt.
  private func rewind(_ consumer: NodeID, into out: inout LabOutbox) {
    for lane in lanes.indices where lanes[lane].group == consumer {
      for entry in lanes[lane].all(.processed) {
        lanes[lane].set(entry, to: .ready)
        lanes[lane].entries[entry].deliveries -= 1
        if lanes[lane].entries[entry].isOverdue, deployment.rules > .release5 {
          delete(lane, entry, for: consumer, into: &out)
        }
      }
    }
  }
}
