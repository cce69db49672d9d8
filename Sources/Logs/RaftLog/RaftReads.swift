import LogContract
import MachineContract
import Primitives
import Quorums

// Linearizable reads: §8; thesis §6.4.
extension RaftMachine {
  /// Two thirds of the shortest election time-out: leases hold where no clock runs half as fast again as another.
  private static var leaseTime: DurationRange { .exactly(.milliseconds(100)) }

  mutating func onRead(
    _ request: UInt64, from position: UInt64, by client: MachineID?, into out: inout Outbox<Self>
  ) {
    guard role == .leader else {
      redirect(request, client: client, hint: leader, into: &out)
      return
    }
    let read = RaftPendingRead(round: round, request: request, position: position, client: client)
    switch configuration.readMode {
    case .leaderLocal:
      answer(read, into: &out)
    case .readIndex:
      confirm(read, into: &out)
    case .lease:
      if holdsLease { answer(read, into: &out) } else { confirm(read, into: &out) }
    }
  }

  /// Begins a round after the read did: the answers to earlier heartbeats do not count.
  private mutating func confirm(_ read: RaftPendingRead, into out: inout Outbox<Self>) {
    round += 1
    if let own = configuration.position(of: id) { roundAnswered[own] = round }
    var read = read
    read.round = round
    pendingReads.append(read)
    if configuration.readMode == .lease, leaseRound == 0 {
      // Armed before anybody can have heard of the round, so it fires before the election timer of whoever answers.
      leaseRound = round
      out.arm(.lease, after: Self.leaseTime, purpose: .background)
    }
    sendToAll(into: &out)
    advanceCommit(into: &out)
    answerReads(into: &out)
  }

  /// Whether anything depends on who answers the round that is going on.
  var isConfirming: Bool { !pendingReads.isEmpty || leaseRound > 0 }

  mutating func noteRound(_ answered: UInt64, at position: Int, into out: inout Outbox<Self>) {
    guard isConfirming, answered > roundAnswered[position] else { return }
    roundAnswered[position] = answered
    answerReads(into: &out)
  }

  private var confirmedRound: UInt64 {
    membership.quorumIndex(of: roundAnswered, size: configuration.replicationQuorum)
  }

  /// Answers the reads whose round a quorum has confirmed. A quorum of replication meets every quorum that could have
  /// elected somebody else before the read began. What is committed by now is at least what was committed then, once
  /// the leader has committed in its own term and so knows how far its predecessors came.
  mutating func answerReads(into out: inout Outbox<Self>) {
    guard !pendingReads.isEmpty, log.term(at: commitIndex) == currentTerm else { return }
    let confirmed = confirmedRound
    while let read = pendingReads.first, read.round <= confirmed {
      pendingReads.removeFirst()
      answer(read, into: &out)
    }
    forgetRounds()
  }

  /// Rounds that nothing depends on any more make no difference to anybody.
  private mutating func forgetRounds() {
    guard !isConfirming else { return }
    for position in roundAnswered.indices { roundAnswered[position] = 0 }
  }

  private func answer(_ read: RaftPendingRead, into out: inout Outbox<Self>) {
    out.observe(.readAnswered(request: read.request, tail: commitIndex))
    guard let client = read.client else { return }
    let payloads = log.values(from: read.position, throughIndex: commitIndex)
    // Ahead of the own disk: everything committed is durable on a quorum already.
    out.sendAhead(.client(.entries(request: read.request, from: read.position, payloads)), to: client)
  }

  // MARK: Leases

  /// Whether no other leader can exist: a quorum has answered the lease's round, and none of it votes for anybody
  /// before its election timer fires.
  private var holdsLease: Bool {
    leaseRound > 0 && confirmedRound >= leaseRound && log.term(at: commitIndex) == currentTerm
  }

  mutating func onLeaseTimer() {
    leaseRound = 0
    forgetRounds()
  }

  /// A follower that may have answered a leader's round keeps quiet until its election timer fires (thesis §4.2.3).
  /// Only leases need that.
  var withholdsVotes: Bool { role == .follower && (leader != nil || isFresh) }
}
