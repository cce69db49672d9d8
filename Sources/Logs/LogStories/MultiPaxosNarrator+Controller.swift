import MachineContract
import MultiPaxosLog
import Primitives
import Quorums

extension MultiPaxosNarrator {
  /// One step of the storage controller.
  struct Controller {
    let narrator: MultiPaxosNarrator
    let step: ReplicaStep<M>
    let before: MultiPaxosStorageController
    let after: MultiPaxosStorageController

    var events: [LogEvent] { [decision, stage].compactMap { $0 } }
  }
}

extension MultiPaxosNarrator.Controller {
  private var own: String { narrator.name(step.id) }

  private var decision: LogEvent? {
    guard after.register != before.register else { return nil }
    let action = "\(own) writes configuration \(after.register.generation)"
    if after.register.newMembers != nil {
      return step.event(.membership, "\(action), which needs a quorum of both the old and the new members.")
    }
    if step.input == .invoke(.abortChange) {
      return step.event(.membership, "\(action), to go back to the old members.")
    }
    guard case .message(.confStatus(var status), let sender) = step.input else {
      return step.event(.membership, "\(action) with new members, without a joint configuration first.", isUnsafe: true)
    }
    // The change would end as well if this member had no log at all.
    (status.lastLogTerm, status.flushLsn) = (0, 0)
    let probe = ReplicaStep(.message(.confStatus(status), from: sender), to: step.before, at: step.id, crashed: nil)
    if case .storageController(let other) = probe.after, other.register == after.register {
      return step.event(.membership, "\(action), without checking that the new members have the log.", isUnsafe: true)
    }
    return step.event(.membership, "\(action), because a quorum of the new members has the log.")
  }

  private var stage: LogEvent? {
    guard after.stage != before.stage, let question = step.sent.last?.message else { return nil }
    let receivers = step.sent.map(\.to)
    if case .confQuery = question {
      let sentence = "\(own) asks the old members where their logs end, without telling them of the change."
      return step.event(.membership, sentence, isUnsafe: true)
    }
    if case .bumpTerm(_, let ballot) = question {
      let joining = step.sent.filter { $0.message == question }.map(\.to)
      let action = "\(own) brings \(narrator.list(safekeepers: joining)) up to date"
      return ballot == 0
        ? step.event(.membership, "\(action), without telling them the latest ballot.", isUnsafe: true)
        : step.event(.membership, "\(action), now that it knows how far the old members are.")
    }
    // A final configuration goes to every safekeeper, in the order of their positions. A restart only repeats it.
    guard after.stage == .delivering, step.crashed == nil else { return nil }
    let members = receivers.indices.filter(after.register.members.contains).map { receivers[$0] }
    return step.event(.membership, "\(own) announces that the members are \(narrator.list(safekeepers: members)).")
  }
}
