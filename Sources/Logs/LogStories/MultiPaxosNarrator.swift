import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums
import Text

/// Says "ballot" where the protocol's code says `term`, and names the last position where an LSN is one beyond it.
struct MultiPaxosNarrator: LogNarrator {
  typealias M = MultiPaxosMachine

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .compute: .orders
    case .safekeeper: .stores
    case .pageserver: .uses
    case .storageController: .keepsMetadata
    }
  }

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .compute(let compute): return state(of: compute)
    case .safekeeper(let safekeeper):
      let control = safekeeper.control
      guard control.membership.generation > 0 else { return ReplicaState("spare") }
      return ReplicaState(
        "safekeeper", ["ballot \(control.term)", "commit \(last(safekeeper.commitLsn))"], epoch: control.term)
    case .pageserver(let pageserver): return ReplicaState("learner", ["applied \(last(pageserver.wal.end))"])
    case .storageController(let controller):
      let register = controller.register
      let details = ["configuration \(register.generation)", counted(register.members.count, "member")]
      return ReplicaState("controller", details + (register.newMembers == nil ? [] : ["changing members"]))
    }
  }

  private func state(of compute: MultiPaxosCompute) -> ReplicaState {
    let ballot = "ballot \(compute.term)"
    return switch compute.phase {
    case .down: ReplicaState("idle")
    case .greeting: ReplicaState("starting", ["asks for ballots"])
    case .campaigning: ReplicaState("candidate", [ballot], epoch: compute.term)
    case .elected where compute.isSyncing: ReplicaState("recovering", [ballot], epoch: compute.term)
    case .elected:
      ReplicaState("proposer", [ballot, "commit \(last(compute.commitLsn))"], epoch: compute.term, isOrderer: true)
    case .awaitingImage: ReplicaState("starting", ["loads the image"])
    }
  }

  /// Only a start can time out: no machine watches a compute that serves.
  func timeout(_ timer: MultiPaxosTimer, of machine: M) -> String? {
    guard timer == .boot, case .compute(let compute) = machine else { return nil }
    let isRepairing = compute.phase == .elected && (compute.isSyncing || compute.commitLsn < compute.termStartLsn)
    return compute.phase == .campaigning || isRepairing ? "ballot timeout" : nil
  }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .greeting: MessageLabel(.control, "which ballot?")
    case .acceptorGreeting(_, _, let ballot): MessageLabel(.control, "at ballot \(ballot)")
    case .voteRequest(_, _, let ballot): MessageLabel(.control, "prepare ballot \(ballot)")
    case .voteResponse(let vote):
      MessageLabel(.control, "\(vote.isGiven ? "promise" : "already at") ballot \(vote.term)")
    case .elected(let elected): MessageLabel(.control, "elected in ballot \(elected.term)")
    case .append(let append) where append.records.isEmpty:
      MessageLabel(
        .data, append.commitLsn > 1 ? "committed up to \(last(append.commitLsn))" : "still ballot \(append.term)?")
    case .append(let append): MessageLabel(.data, "accept \(list(records: append.records))")
    case .appendResponse(let response) where response.flushLsn == 0:
      MessageLabel(.control, "refused: ballot \(response.term)")
    case .appendResponse(let response): MessageLabel(.data, "has up to \(last(response.flushLsn))")
    case .fetch(_, let lsn, _): MessageLabel(.data, "fetch from \(lsn)")
    case .fetched(_, _, let records): MessageLabel(.data, "fetched \(list(records: records))")
    case .trimmed(_, let lsn): MessageLabel(.data, "trimmed up to \(last(lsn))")
    case .getWal(let lsn): MessageLabel(.routine, "subscribe from \(lsn)")
    case .walChunk(_, let records): MessageLabel(.data, "learn \(list(records: records))")
    case .feedback(let lsn): MessageLabel(.routine, "uploaded up to \(last(lsn))")
    case .getBasebackup(_, let lsn):
      MessageLabel(.data, lsn.map { "get image up to \(last($0))" } ?? "get latest image")
    case .basebackup(_, let image): MessageLabel(.data, "image up to \(last(image.lsn))")
    case .confSwitch(let membership): MessageLabel(.control, "use configuration \(membership.generation)")
    case .confQuery: MessageLabel(.control, "where does the log end?")
    case .confStatus(let status): MessageLabel(.control, "ballot \(status.term), log up to \(last(status.flushLsn))")
    case .bumpTerm(_, let ballot): MessageLabel(.control, "join at ballot \(ballot)")
    case .pullTimeline(_, let source): MessageLabel(.control, "copy the log of \(name(source))")
    case .timelineRequest: MessageLabel(.data, "get whole log")
    case .timeline(_, let wal): MessageLabel(.data, "whole log up to \(last(wal.end))")
    case .client(let message): label(ofClient: message)
    }
  }

  func events(in step: ReplicaStep<M>) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.compute(let before), .compute(let after)):
      Compute(narrator: self, step: step, before: before, after: after).events
    case (.safekeeper(let before), .safekeeper(let after)):
      Safekeeper(narrator: self, step: step, before: before, after: after).events
    case (.pageserver(let before), .pageserver(let after)): upload(step, from: before.wal.end, of: after.wal)
    case (.storageController(let before), .storageController(let after)):
      Controller(narrator: self, step: step, before: before, after: after).events
    case (.compute, _), (.safekeeper, _), (.pageserver, _), (.storageController, _): []
    }
  }

  private func upload(_ step: ReplicaStep<M>, from lsn: UInt64, of wal: MultiPaxosWal) -> [LogEvent] {
    guard wal.end > lsn else { return [] }
    for case .feedback in sentAheadOfDisk(in: step) {
      let entries = list(records: wal.records(from: lsn, to: wal.end))
      let sentence = "\(name(step.id)) lets safekeepers trim \(entries), without waiting for the upload."
      return [step.event(.truncation, sentence, isUnsafe: true)]
    }
    return []
  }

  /// The messages that leave without waiting for the writes of the step.
  func sentAheadOfDisk(in step: ReplicaStep<M>) -> [M.Message] {
    var machine = step.before
    var outbox = Outbox<M>()
    machine.step(step.input, into: &outbox)
    return outbox.outputs.compactMap { if case .sendAhead(let message, _) = $0 { message } else { nil } }
  }

  // MARK: Words

  func last(_ lsn: UInt64) -> UInt64 { max(lsn, 1) - 1 }

  func list(records: [MultiPaxosRecord]) -> String { list(entries: records.map(\.payload)) }

  /// At most four names, so that a sentence keeps its length with any number of safekeepers.
  func list(safekeepers: [MachineID]) -> String { enumerated(safekeepers.map(name), limit: 4) }
}
