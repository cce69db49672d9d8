import LogContract
import MachineContract
import Primitives
import Quorums

// Computes that are elected: repair of safekeepers, streaming, commit.
extension MultiPaxosCompute {
  func armHeartbeat(into out: inout Out) {
    out.arm(.heartbeat, after: .exactly(.milliseconds(100)), purpose: .background)
  }

  /// Tells a safekeeper up to where its log is this proposer's; it cuts the rest.
  mutating func repair(
    _ history: MultiPaxosTermHistory, endingAt flushLsn: UInt64, at position: Int, into out: inout Out
  ) {
    let start = self.history.commonPoint(with: history, endingAt: flushLsn)
    peers[position] = .repairing
    overdue.remove(position)
    let elected = MultiPaxosElected(
      generation: membership.generation, term: term, startStreamingAt: start, history: self.history)
    out.send(.elected(elected), to: group.safekeeper(position))
  }

  mutating func onAppendResponse(
    _ response: MultiPaxosAppendResponse, at position: Int, into out: inout Out
  ) {
    guard phase == .campaigning || phase == .elected else { return }
    if response.term > term {
      giveUp(into: &out)
      return
    }
    guard phase == .elected, response.term == term else { return }
    switch peers[position] {
    case .silent, .voted:
      return
    case .repairing:
      let end = response.flushLsn
      peers[position] = .streaming(acked: end, sent: end, commitLsn: response.commitLsn)
    case .streaming(let acked, let sent, let commitLsn):
      let reached = max(acked, response.flushLsn)
      peers[position] = .streaming(
        acked: reached, sent: max(sent, reached), commitLsn: max(commitLsn, response.commitLsn))
    }
    overdue.remove(position)
    if commitLsn < termStartLsn || isSyncing { armBoot(into: &out) }
    note(round: response.round, at: position)
    advanceCommit(into: &out)
    guard phase == .elected else { return }
    trimQueue()
    stream(to: position, into: &out)
    if isSyncing, isSynced { finishSync(into: &out) }
  }

  /// Sends a safekeeper what follows its log, unless something is on its way there.
  mutating func stream(to position: Int, into out: inout Out) {
    guard case .streaming(let acked, let sent, let known) = peers[position], sent == acked, acked < buffer.end,
      membership.everybody.contains(position)
    else { return }
    guard acked >= buffer.start else {
      fetch(from: acked, into: &out)
      return
    }
    // What earlier terms left goes record by record: up to the term's start a safekeeper is half repaired.
    let limit = acked < termStartLsn ? 1 : MultiPaxosSafekeeper.recordLimit
    let records = buffer.records(from: acked, to: buffer.end, limit: limit)
    peers[position] = .streaming(acked: acked, sent: acked + UInt64(records.count), commitLsn: known)
    sendAppend(at: acked, records, to: position, into: &out)
  }

  func sendAppend(
    at lsn: UInt64, _ records: [MultiPaxosRecord], to position: Int, into out: inout Out
  ) {
    let append = MultiPaxosAppend(
      generation: membership.generation, term: term, beginLsn: lsn, records: records, commitLsn: commitLsn,
      round: round, truncateLsn: truncateLsn)
    out.send(.append(append), to: group.safekeeper(position))
  }

  // MARK: WAL of earlier terms

  /// Asks the donor for what another safekeeper lacks and this compute never had.
  private mutating func fetch(from lsn: UInt64, into out: inout Out) {
    if let fetching, fetching <= lsn { return }
    fetching = lsn
    guard let donor else { return }
    out.send(.fetch(term: term, from: lsn, to: buffer.start), to: donor.safekeeper)
  }

  mutating func onFetched(
    _ records: [MultiPaxosRecord], from start: UInt64, term: UInt64, into out: inout Out
  ) {
    guard phase == .elected, term == self.term, start < buffer.start,
      start + UInt64(records.count) == buffer.start
    else { return }
    buffer = MultiPaxosWal(start: start, records + buffer.records(from: buffer.start, to: buffer.end))
    if let fetching, fetching >= start { self.fetching = nil }
    for position in peers.indices { stream(to: position, into: &out) }
  }

  // MARK: Commit

  /// Commits what a quorum holds in this term.
  mutating func advanceCommit(into out: inout Out) {
    let reached = peers.map { peer -> UInt64 in
      guard case .streaming(let acked, _, _) = peer else { return 0 }
      // Up to the term's start a copy may still be one that a later term cuts: its safekeeper's last term is an older
      // one until its WAL reaches this one's start.
      return rules.commitRequiresTermStart && acked < termStartLsn ? 0 : acked
    }
    // Beyond the own log only where a term is won twice.
    let lsn = min(membership.reached(by: reached, end: buffer.end, rules), buffer.end)
    guard lsn > commitLsn else {
      answerReads(into: &out)
      return
    }
    let last = max(commitLsn, buffer.start)
    commitLsn = lsn
    if last < lsn {
      for lsn in last..<lsn {
        out.observe(detail: .committed(index: lsn, epoch: buffer[lsn].term, entry: buffer[lsn].payload.fingerprint))
      }
    }
    if isSyncing {
      tellCommit(into: &out)
    } else if lsn >= termStartLsn {
      out.disarm(.boot)
    }
    answerAppends(into: &out)
    answerReads(into: &out)
  }

  /// Everybody who does not know hears how far the log is committed.
  private func tellCommit(into out: inout Out) {
    for position in peers.indices {
      guard case .streaming(let acked, _, let known) = peers[position], known < min(commitLsn, acked) else { continue }
      sendAppend(at: acked, [], to: position, into: &out)
    }
  }

  /// Whether a quorum has it on disk that everything below the term's start is committed: whichever quorum is alive
  /// later, one safekeeper of it can then give all of that to a pageserver.
  private var isSynced: Bool {
    var aware = ServerSet()
    for position in peers.indices {
      if case .streaming(_, _, let known) = peers[position], known >= termStartLsn { aware.insert(position) }
    }
    return commitLsn >= termStartLsn && membership.isQuorum(aware, by: rules)
  }

  // MARK: Heartbeat

  /// News for those that lack them. Who is behind and has said nothing for a whole interval is greeted as after a lost
  /// connection: what was on its way to or from it may be lost.
  mutating func onHeartbeat(into out: inout Out) {
    guard phase == .elected else { return }
    armHeartbeat(into: &out)
    for position in peers.indices where membership.everybody.contains(position) {
      if case .streaming(let acked, _, _) = peers[position], lacksNews(position) {
        sendAppend(at: acked, [], to: position, into: &out)
      }
      guard isBehind(position) else { continue }
      if overdue.contains(position) {
        out.send(.greeting(connection: connection, membership), to: group.safekeeper(position))
      } else {
        overdue.insert(position)
      }
    }
    fetchAnew(into: &out)
  }

  private func isBehind(_ position: Int) -> Bool {
    guard case .streaming(let acked, _, _) = peers[position] else { return true }
    return acked < buffer.end
  }

  private func lacksNews(_ position: Int) -> Bool {
    guard case .streaming(let acked, _, let known) = peers[position] else { return false }
    return known < min(commitLsn, acked) || !pendingReads.isEmpty && roundAnswered[position] < round
  }

  /// Whether the next heartbeat has anything for a safekeeper.
  public func hasNews(for position: Int) -> Bool {
    phase == .elected && membership.everybody.contains(position) && (isBehind(position) || lacksNews(position))
  }

  /// The donor does not answer, or not yet: everybody who has caught up holds the same.
  private func fetchAnew(into out: inout Out) {
    guard let fetching else { return }
    for position in peers.indices {
      guard case .streaming(let acked, _, _) = peers[position], acked >= buffer.start else { continue }
      out.send(.fetch(term: term, from: fetching, to: buffer.start), to: group.safekeeper(position))
    }
  }
}
