import LogContract
import MachineContract
import Primitives
import Quorums

// What clients ask of a compute.
extension MultiPaxosCompute {
  mutating func onClient(_ message: LogMessage<Payload>, from client: MachineID, into out: inout Out) {
    switch message {
    case .append(let request, let payload): onAppend(request, payload, from: client, into: &out)
    case .read(let request, let position): onRead(request, from: position, by: client, into: &out)
    // Only clients are told these.
    case .appended, .entries, .redirected: break
    }
  }

  mutating func onAppend(_ request: UInt64, _ payload: Payload, from client: MachineID?, into out: inout Out) {
    guard isServing else {
      turnAway(request, client: client, into: &out)
      return
    }
    pendingAppends.append(MultiPaxosPendingAppend(lsn: buffer.end, request: request, client: client))
    buffer.append(MultiPaxosRecord(term: term, payload))
    for position in peers.indices { stream(to: position, into: &out) }
    advanceCommit(into: &out)
  }

  /// A compute that was overtaken does not know: before it answers, a quorum has to say, after the read came, that it
  /// voted for nobody else.
  mutating func onRead(
    _ request: UInt64, from position: UInt64, by client: MachineID?, into out: inout Out
  ) {
    guard isServing else {
      turnAway(request, client: client, into: &out)
      return
    }
    round += 1
    if pendingReads.isEmpty { roundAnswered = Array(repeating: 0, count: group.safekeeperCount) }
    pendingReads.append(
      MultiPaxosPendingRead(round: round, request: request, position: position, client: client))
    for position in peers.indices where membership.everybody.contains(position) {
      guard case .streaming(let acked, _, _) = peers[position] else { continue }
      sendAppend(at: acked, [], to: position, into: &out)
    }
    answerReads(into: &out)
  }

  mutating func note(round answered: UInt64, at position: Int) {
    guard !pendingReads.isEmpty else { return }
    roundAnswered[position] = max(roundAnswered[position], answered)
  }

  /// Answers the reads whose round a quorum has confirmed, once everything below the term's start is committed.
  mutating func answerReads(into out: inout Out) {
    guard !pendingReads.isEmpty, commitLsn >= termStartLsn else { return }
    let confirmed = membership.reached(by: roundAnswered, end: round, rules)
    while let read = pendingReads.first, read.round <= confirmed {
      pendingReads.removeFirst()
      out.observe(.readAnswered(request: read.request, tail: commitLsn - 1))
      guard let client = read.client else { continue }
      let entries = payloads(from: read.position)
      out.send(.client(.entries(request: read.request, from: read.position, entries)), to: client)
    }
    if pendingReads.isEmpty { roundAnswered.removeAll() }
  }

  /// The image, and what was committed since. One record is one value, so clients' positions are LSNs.
  private func payloads(from position: UInt64) -> [Payload] {
    let imaged = image?.wal.records(from: position, to: .max) ?? []
    let written = buffer.records(from: max(position, termStartLsn, truncateLsn), to: commitLsn)
    return (imaged + written).map(\.payload)
  }

  mutating func answerAppends(into out: inout Out) {
    var answered = 0
    for append in pendingAppends {
      guard append.lsn < commitLsn else { break }
      answered += 1
      out.observe(
        detail: .acknowledged(request: append.request, index: append.lsn, entry: buffer[append.lsn].payload.fingerprint)
      )
      guard let client = append.client else { continue }
      out.send(.client(.appended(request: append.request, index: append.lsn)), to: client)
    }
    pendingAppends.removeFirst(answered)
  }

  func turnAway(_ request: UInt64, client: MachineID?, into out: inout Out) {
    guard let client else {
      out.observe(.rejected(request: request))
      return
    }
    out.send(.client(.redirected(request: request, hint: nil)), to: client)
  }
}
