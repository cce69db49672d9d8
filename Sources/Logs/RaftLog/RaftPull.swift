import LogContract
import MachineContract
import Primitives
import Quorums

// `replication: pull`: followers fetch, as in KRaft (KIP-595). A leader says that it leads, on its heartbeats; a
// follower that hears so asks for what follows the end of its log, and again after every answer. A fetch confirms the
// log up to its position, and waits at the leader until there is news. What is taken, deleted and committed is as when
// pushed.
extension RaftMachine {
  // MARK: Followers

  /// Asks for what follows an index. Who fetches confirms, so the fetch waits for the disk as a confirmation does.
  func fetch(after index: UInt64, round: UInt64, from leader: MachineID, into out: inout Outbox<Self>) {
    let fetch = RaftFetch(
      term: currentTerm, index: index, indexTerm: log.term(at: index) ?? 0, commitIndex: commitIndex, round: round)
    if configuration.followerConfirmsDurable {
      out.send(.fetch(fetch), to: leader)
    } else {
      // The weakened rule itself, as for a confirmation.
      out.sendAhead(.fetch(fetch), to: leader)
    }
  }

  /// Where this log and that of a leader whose entry at `previousIndex` is another may still agree.
  func lastPossibleAgreement(with append: RaftAppend) -> UInt64 {
    min(append.previousIndex - 1, log.firstIndex(ofTermAtLeast: append.previousTerm + 1) - 1)
  }

  // MARK: Leaders

  mutating func onFetch(_ fetch: RaftFetch, at position: Int, into out: inout Outbox<Self>) {
    if fetch.term > currentTerm {
      becomeFollower(term: fetch.term, votingFor: nil, into: &out)
      return
    }
    guard role == .leader, fetch.term == currentTerm, membership.all.contains(position) else { return }
    if configuration.checkQuorum { heard.insert(position) }
    noteRound(fetch.round, at: position, into: &out)
    guard log.term(at: fetch.index) == fetch.indexTerm else {
      // Entries of the follower's term end earlier here, or there are none; or a snapshot covers them.
      let agreement = min(fetch.index - 1, log.firstIndex(ofTermAtLeast: fetch.indexTerm + 1) - 1)
      nextIndex[position] = agreement + 1
      answerFetch(of: position, into: &out)
      return
    }
    nextIndex[position] = fetch.index + 1
    matchIndex[position] = max(matchIndex[position], fetch.index)
    // Parked first, so that what this confirmation commits is told to this follower too.
    parked.insert(position)
    let committed = commitIndex
    advanceCommit(into: &out)
    guard role == .leader, commitIndex == committed else { return }
    if nextIndex[position] <= log.lastIndex || fetch.commitIndex < min(commitIndex, fetch.index) {
      answerFetch(of: position, into: &out)
    }
  }

  /// Tells those who wait that there are entries, or that more is committed.
  mutating func answerParked(into out: inout Outbox<Self>) {
    parked = parked.intersection(membership.all)
    for position in parked { answerFetch(of: position, into: &out) }
  }

  private mutating func answerFetch(of position: Int, into out: inout Outbox<Self>) {
    parked.remove(position)
    if nextIndex[position] < log.firstIndex {
      postSnapshot(to: position, into: &out)
      return
    }
    let previous = nextIndex[position] - 1
    let entries = log.entries(from: previous + 1, limit: Self.appendLimit)
    post(entries, after: previous, to: position, isFetched: true, into: &out)
  }
}
