import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums

extension MultiPaxosNarrator {
  /// One step of a compute.
  struct Compute {
    let narrator: MultiPaxosNarrator
    @Boxed var step: ReplicaStep<M>
    let before: MultiPaxosCompute
    let after: MultiPaxosCompute

    var events: [LogEvent] {
      [start, configuration, campaign, victory, donor, staleImage, defeat, append, commit, imageRequest]
        .compactMap { $0 }
    }
  }
}

extension MultiPaxosNarrator.Compute {
  private var own: String { narrator.name(step.id) }
  private var isElectedNow: Bool { before.phase == .campaigning && after.phase == .elected }

  // MARK: Ballots

  private var start: LogEvent? {
    var isStarted = step.crashed != nil || before.phase == .down && after.phase != .down
    if case .invoke(.start) = step.input { isStarted = true }
    if isStarted {
      return after.isSyncing
        ? step.event(.suspicion, "\(own) starts with no log, so it must recover it from a quorum of safekeepers.")
        : step.event(.suspicion, "\(own) loads an image, without first recovering the end of the log.", isUnsafe: true)
    }
    guard step.input == .timer(.boot), before.phase == .campaigning || before.phase == .elected,
      after.phase != before.phase
    else { return nil }
    return step.event(.suspicion, "\(own) waits too long for a quorum, so it gives up ballot \(before.term).")
  }

  private var configuration: LogEvent? {
    guard case .message = step.input, after.membership.generation > before.membership.generation else { return nil }
    let quorum = after.membership.newMembers == nil ? "its members" : "both the old and new members"
    return step.event(
      .membership, "\(own) learns of configuration \(after.membership.generation), so it needs a quorum of \(quorum).")
  }

  private var campaign: LogEvent? {
    guard before.phase != .campaigning, after.phase == .campaigning else { return nil }
    let purpose = after.isSyncing ? "to recover the log" : "to write new entries"
    return step.event(.vote, "\(own) prepares ballot \(after.term), above all that a quorum has seen, \(purpose).")
  }

  /// Each voter, with the position up to which its log is the winner's.
  private var voters: [(id: MachineID, commonLsn: UInt64)] {
    step.sent.compactMap {
      if case .elected(let elected) = $0.message { ($0.to, elected.startStreamingAt) } else { nil }
    }
  }

  private var victory: LogEvent? {
    guard isElectedNow else { return nil }
    let (voters, membership) = (voters.map(\.id), after.membership)
    let promises = "\(voters.count == 1 ? "promise" : "promises") of \(narrator.list(safekeepers: voters))"
    let action = "\(own) wins ballot \(after.term) with the \(promises)"
    if 2 * voters.count <= max(membership.members.count, membership.newMembers?.count ?? 0) {
      return step.event(.leadership, "\(action), without a majority.", isUnsafe: true)
    }
    guard after.isSyncing else { return step.event(.leadership, "\(action), so it takes appends.") }
    let explained = "\(action). Majorities overlap, so they have seen every entry that a majority stored."
    let isExplained = membership.newMembers == nil && voters.count > 1
    return step.event(.leadership, isExplained ? explained : "\(action).")
  }

  private var donor: LogEvent? {
    guard isElectedNow, case .message(.voteResponse(let vote), let sender) = step.input else { return nil }
    let (lsn, ballot) = (after.termStartLsn, inheritedBallot(of: step.after))
    // A voter that shares the whole adopted log may have a longer one, so only a single such voter is the donor.
    let others = voters.filter { $0.commonLsn == lsn && $0.id != sender }.map(\.id)
    let donor = (vote.history.last.term, vote.flushLsn) == (ballot, lsn) ? sender : others.count == 1 ? others[0] : nil
    let action = "\(own) adopts \(donor.map { "the log of \(narrator.name($0))" } ?? "a voter's log")"
    // The earlier promises are private to the compute, so the step is repeated with a last one of no ballot.
    func outcome(ofLogEndingAt lsn: UInt64) -> MultiPaxosMachine {
      var other = vote
      (other.history, other.flushLsn) = (MultiPaxosTermHistory(), lsn)
      return ReplicaStep(.message(.voteResponse(other), from: sender), to: step.before, at: step.id, crashed: nil).after
    }
    let newest = max(vote.history.last.term, inheritedBallot(of: outcome(ofLogEndingAt: 1)))
    if newest > ballot {
      let sentence = "\(action) for its length, although another is of the later ballot \(newest)."
      return step.event(.recovery, sentence, isUnsafe: true)
    }
    // The second ballot of a start finds the log that the first one has recovered.
    guard after.isSyncing || after.image?.lsn != lsn else { return nil }
    let extent = lsn == 1 ? "which is empty" : "up to entry \(lsn - 1)"
    let isByLength = after.isSyncing && voters.count > 2 && inheritedBallot(of: outcome(ofLogEndingAt: lsn + 1)) == 0
    return step.event(.recovery, "\(action), \(extent), because no voter has a \(isByLength ? "longer" : "newer") one.")
  }

  /// The last ballot of the log that an elected compute continues.
  private func inheritedBallot(of machine: MultiPaxosMachine) -> UInt64 {
    guard case .compute(let compute) = machine else { return 0 }
    return compute.history.switches.dropLast().last?.term ?? 0
  }

  private var staleImage: LogEvent? {
    guard isElectedNow, after.isServing, after.image?.lsn != after.termStartLsn,
      before.lastWonTerm == 0 || inheritedBallot(of: step.after) != before.lastWonTerm
    else { return nil }
    return step.event(.recovery, "\(own) serves, although its image does not end where the log does.", isUnsafe: true)
  }

  private var defeat: LogEvent? {
    guard before.phase != .down, after.phase == .down, case .message(_, let sender) = step.input else { return nil }
    for case .becameLeader(let ballot) in step.observed {
      return step.event(
        .leadership, "\(own) wins ballot \(ballot) but stops, because its image does not match the log.")
    }
    return step.event(
      .leadership, "\(own) stops, because \(narrator.name(sender)) has seen a ballot above \(before.term).")
  }

  private var imageRequest: LogEvent? {
    guard before.phase == .elected, before.isSyncing, after.phase == .awaitingImage else { return nil }
    return step.event(.recovery, "\(own) has recovered the log, so it loads the database image from a pageserver.")
  }

  // MARK: Entries

  private var append: LogEvent? {
    guard before.isServing, after.isServing, after.buffer.end > before.buffer.end else { return nil }
    let entry = narrator.list(records: after.buffer.records(from: before.buffer.end, to: after.buffer.end))
    return step.event(
      .append, "\(own) proposes \(entry) at \(before.buffer.end) to the safekeepers, in ballot \(after.term).")
  }

  private var commit: LogEvent? {
    guard before.phase == .elected else { return nil }
    // A recovery forgets its ballot in the step in which it ends.
    let isRecovered = before.isSyncing && after.phase == .awaitingImage
    let (start, end) = (before.termStartLsn, isRecovered ? before.termStartLsn : after.commitLsn)
    guard end > before.commitLsn else { return nil }
    guard end > start else {
      let action = "\(own) commits the adopted log up to entry \(end - 1)"
      if end < start {
        return step.event(.commit, "\(action), counting copies of an older ballot.", isUnsafe: true)
      }
      guard before.isSyncing || before.image?.lsn != start else { return nil }
      return step.event(.commit, "\(action), because a quorum has it in ballot \(before.term).")
    }
    // With `trim`, an entry may leave the buffer in the step that commits it.
    let buffer = after.buffer.end > before.buffer.end ? after.buffer : before.buffer
    let records = buffer.records(from: max(start, before.commitLsn), to: end)
    let action = "\(own) commits \(narrator.list(records: records))"
    if end > before.buffer.end { return step.event(.commit, "\(action), without waiting for a copy.", isUnsafe: true) }
    return step.event(.commit, "\(action), because a quorum of safekeepers has \(records.count == 1 ? "it" : "them").")
  }
}
