import LogContract
import MachineContract
import Primitives
import Quorums

// Leaders: serving fetches, and the high watermark.
extension KafkaBroker {
  /// Records in one answer: a follower that is far behind catches up in several.
  static var fetchLimit: Int { 64 }
  /// `replica.fetch.wait.max.ms`.
  private static var fetchWait: DurationRange { .exactly(.milliseconds(500)) }

  // MARK: Taking and leaving office

  /// Nothing is known of any follower yet. A leader that is elected again goes on counting the in-sync ones, who miss
  /// nothing; whoever is out of sync has to fetch in this epoch before it counts.
  mutating func becomeLeader(into out: inout Out) {
    let partition = image.partition
    var followers = Array(repeating: KafkaFollower(), count: group.brokerCount)
    var appends = Deque<KafkaPendingAppend>()
    if let before = leadership {
      for position in group.positions where partition.isr.contains(position) || !configuration.fetchInCurrentEpoch {
        followers[position] = before.followers[position]
        followers[position].isParked = false
      }
      appends = before.appends
    }
    resign(into: &out)
    out.disarm(.fetch)
    leadership = KafkaLeadership(
      epochStart: log.endOffset, followers: followers, maximalISR: partition.isr, pendingChange: nil,
      lagMark: log.endOffset, appends: appends)
    out.observe(.becameLeader(epoch: partition.leaderEpoch))
    armLeaderTimers(into: &out)
    tendLeadership(into: &out)
  }

  func armLeaderTimers(into out: inout Out) {
    if group.brokerCount > 1 { armLagTimer(into: &out) }
  }

  /// The controller changed the partition, and this broker leads on in the same epoch: whatever it had proposed is
  /// either part of that or refused.
  mutating func remainLeader(into out: inout Out) {
    settleChange(into: &out)
    tendLeadership(into: &out)
  }

  /// Appends stay unanswered: they may yet be committed. Reads changed nothing, so clients are sent elsewhere.
  mutating func resign(into out: inout Out) {
    guard let leadership else { return }
    self.leadership = nil
    out.disarm(.lag)
    out.disarm(.fetchWait)
    out.disarm(.alterPartition)
    for read in leadership.reads {
      redirect(read.id.request, client: read.id.client, hint: image.partition.leader, into: &out)
    }
  }

  /// Everything that may follow from a change of what the leader knows.
  mutating func tendLeadership(into out: inout Out) {
    advanceHighWatermark(into: &out)
    answerAppends(into: &out)
    answerReads(into: &out)
    proposeExpansion(into: &out)
    for position in group.positions { serve(position, into: &out) }
    armFetchWaitTimer(into: &out)
  }

  // MARK: Fetches

  mutating func onFetch(_ fetch: KafkaFetch, from sender: MachineID, into out: inout Out) {
    guard status == .running || status == .stopping, let known = leadership?.followers,
      let position = group.position(of: sender), sender != id, image.partition.replicas.contains(sender)
    else { return }
    // No answer: the follower learns of its epoch from the controller, and asks again.
    guard !configuration.checkLeaderEpochInFetch || fetch.leaderEpoch == image.partition.leaderEpoch,
      fetch.brokerEpoch >= known[position].brokerEpoch
    else { return }
    if let diverging = divergence(of: fetch) {
      let reply = KafkaFetchReply(
        leaderEpoch: image.partition.leaderEpoch, offset: fetch.offset, lastEpoch: fetch.lastEpoch, records: [],
        highWatermark: highWatermark, diverging: diverging)
      out.sendAhead(.fetchReply(reply), to: sender)
      return
    }
    note(fetch, at: position)
    tendLeadership(into: &out)
  }

  /// What the leader's log says against the follower's being a beginning of it.
  @inline(__always)
  private func divergence(of fetch: KafkaFetch) -> KafkaEpochEnd? {
    switch configuration.truncation {
    case .epoch:
      let end = log.epochEnd(of: fetch.lastEpoch)
      return end.epoch < fetch.lastEpoch || end.endOffset < fetch.offset ? end : nil
    case .highWatermark:
      return log.endOffset < fetch.offset ? KafkaEpochEnd(epoch: fetch.lastEpoch, endOffset: log.endOffset) : nil
    case .none:
      return nil
    }
  }

  private mutating func note(_ fetch: KafkaFetch, at position: Int) {
    leadership?.followers[position].endOffset = fetch.offset
    leadership?.followers[position].lastEpoch = fetch.lastEpoch
    leadership?.followers[position].brokerEpoch = fetch.brokerEpoch
    leadership?.followers[position].isParked = true
    if let read = fetch.confirms { noteConfirmation(of: read, by: position) }
  }

  /// Answers a fetch that waits, if there is something to tell.
  private mutating func serve(_ position: Int, into out: inout Out) {
    guard let follower = leadership?.followers[position], follower.isParked, let offset = follower.endOffset else {
      return
    }
    let confirm = leadership?.reads.last.flatMap { $0.awaited.contains(position) ? $0.id : nil }
    guard offset < log.endOffset || confirm != nil else { return }
    answerFetch(of: position, confirm: confirm, into: &out)
  }

  private mutating func answerFetch(of position: Int, confirm: KafkaReadID?, into out: inout Out) {
    guard let follower = leadership?.followers[position], let offset = follower.endOffset else { return }
    let records = log.records(from: offset, limit: Self.fetchLimit)
    let reply = KafkaFetchReply(
      leaderEpoch: image.partition.leaderEpoch, offset: offset, lastEpoch: follower.lastEpoch,
      records: records, highWatermark: highWatermark, confirm: confirm)
    leadership?.followers[position].isParked = false
    leadership?.followers[position].toldHighWatermark = min(highWatermark, offset + UInt64(records.count))
    // Ahead of the own disk: with `fsync` the own copy is not counted before it is there.
    out.sendAhead(.fetchReply(reply), to: group.broker(at: position))
  }

  // MARK: News of the high watermark

  /// Followers learn of it with the next records. Where there are none, a fetch waits its full time.
  mutating func onFetchWaitTimer(into out: inout Out) {
    for position in group.positions where hasNews(for: position) {
      answerFetch(of: position, confirm: nil, into: &out)
    }
  }

  private func armFetchWaitTimer(into out: inout Out) {
    if group.positions.contains(where: hasNews) {
      out.arm(.fetchWait, after: Self.fetchWait, purpose: .background)
    } else {
      out.disarm(.fetchWait)
    }
  }

  private func hasNews(for position: Int) -> Bool {
    guard let follower = leadership?.followers[position], follower.isParked, let offset = follower.endOffset else {
      return false
    }
    return min(highWatermark, offset) != follower.toldHighWatermark
  }

  // MARK: The high watermark

  /// Committed is what every member of the maximal in-sync set holds: whoever the controller may elect is among them,
  /// as long as the set is large enough that nobody is eligible beside it (KIP-966).
  private mutating func advanceHighWatermark(into out: inout Out) {
    guard let maximalISR = leadership?.maximalISR else { return }
    let isr = image.partition.isr
    if configuration.commitsNeedMinISR, isr.count < configuration.minISR { return }
    let counted = configuration.maximalISR ? maximalISR : isr
    guard !counted.isEmpty else { return }
    var end = ownEnd
    for position in group.positions where counted.contains(position) && position != self.position {
      end = min(end, leadership?.followers[position].endOffset ?? 0)
    }
    if end > highWatermark { moveHighWatermark(to: end, into: &out) }
  }
}
