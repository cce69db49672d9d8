import LogContract
import MachineContract
import Primitives
import Quorums

// Safekeepers: greetings, votes, and the election that follows from them.
extension MultiPaxosSafekeeper {
  /// Tells who asks what this safekeeper follows, and follows it to a later configuration.
  mutating func onGreeting(
    _ connection: UInt32, _ membership: MultiPaxosMembership, from compute: MachineID, into out: inout Out
  ) {
    follow(membership, into: &out)
    out.send(.acceptorGreeting(connection: connection, control.membership, term: control.term), to: compute)
  }

  /// Gives its vote to a higher term than any before, and with it the right to write.
  ///
  /// What was received is flushed first: the answer leaves once every earlier write is durable, so the position that it
  /// names is. Who is refused learns of the term all the same, and a proposer that was elected already learns where to
  /// go on after a lost connection.
  mutating func onVoteRequest(
    _ connection: UInt32, generation: UInt64, term: UInt64, from compute: MachineID, into out: inout Out
  ) {
    guard generation == control.membership.generation else { return }
    let isGiven = control.term < term
    if isGiven {
      control.term = term
      out.observe(.adoptedEpoch(term))
      if rules.persistVote {
        persistControl(votingFor: compute, into: &out)
      } else {
        out.observe(.voted(epoch: term, candidate: compute))
      }
    }
    let vote = MultiPaxosVote(
      connection: connection, generation: generation, term: control.term, isGiven: isGiven, flushLsn: wal.end,
      history: effectiveHistory)
    out.send(.voteResponse(vote), to: compute)
  }

  /// Cuts the WAL where it leaves the elected proposer's, and takes over that one's history.
  mutating func onElected(_ elected: MultiPaxosElected, from compute: MachineID, into out: inout Out) {
    guard elected.generation == control.membership.generation else { return }
    guard elected.term >= control.term else {
      tell(higherTermThan: elected.term, to: compute, into: &out)
      return
    }
    let start = elected.startStreamingAt
    // The proposer computed the same from the vote. It differs where WAL came meanwhile, over an earlier connection of
    // the same term: cutting that would take back what was confirmed. Whoever is not answered greets anew.
    let common = elected.history.commonPoint(with: effectiveHistory, endingAt: wal.end)
    guard start == common, start >= commitLsn, start <= wal.end else { return }
    if elected.term > control.term {
      control.term = elected.term
      out.observe(.adoptedEpoch(elected.term))
    }
    if rules.truncateAtDivergence {
      adopt(elected.history, cuttingAt: start, into: &out)
    } else {
      overwriting = Overwriting(position: start, history: elected.history)
      finishOverwriting(into: &out)
    }
    confirm(term: elected.term, round: 0, to: compute, into: &out)
  }

  /// Cut and history reach the disk in one write.
  func isAdopted(_ term: UInt64) -> Bool { control.history.last.term == term }

  mutating func adopt(_ history: MultiPaxosTermHistory, cuttingAt lsn: UInt64, into out: inout Out) {
    if lsn < wal.end {
      wal.truncate(from: lsn)
      flushLsn = min(flushLsn, lsn)
      commitLsn = min(commitLsn, lsn)
      out.observe(.truncated(from: lsn))
      for position in listeners.indices { listeners[position].sent = min(listeners[position].sent, lsn) }
    } else if control.history == history {
      return
    }
    control.history = history
    control.commitLsn = commitLsn
    out.persist(.adoption(writtenControl, truncatingFrom: lsn))
  }

  /// A proposer of an earlier term gives up once it hears of a later one.
  func tell(higherTermThan term: UInt64, to compute: MachineID, into out: inout Out) {
    let response = MultiPaxosAppendResponse(term: control.term, flushLsn: 0, commitLsn: 0, round: 0)
    out.send(.appendResponse(response), to: compute)
  }

  func confirm(term: UInt64, round: UInt64, to compute: MachineID, into out: inout Out) {
    let response = MultiPaxosAppendResponse(term: term, flushLsn: writeLsn, commitLsn: commitLsn, round: round)
    if rules.confirmsDurable {
      out.send(.appendResponse(response), to: compute)
    } else {
      // The weakened rule itself: WAL is confirmed that a crash can still lose (N-A6).
      out.sendAhead(.appendResponse(response), to: compute)
    }
  }
}
