import KafkaLog
import LogContract
import MachineContract
import Primitives
import Quorums

extension KafkaNarrator {
  /// One step of a broker.
  struct Broker {
    let narrator: KafkaNarrator
    @Boxed var step: ReplicaStep<M>
    let before: KafkaBroker
    let after: KafkaBroker

    var events: [LogEvent] {
      if case .broker(let old)? = step.crashed { return restart(of: old).map { [$0] } ?? [] }
      return [role, fetch, lateReply, truncation, append, earlyAnswer, commit, read, proposal].compactMap { $0 }
    }
  }
}

extension KafkaNarrator.Broker {
  private var own: String { narrator.name(step.id) }
  private var rules: KafkaConfiguration { after.configuration }
  private var partition: KafkaPartition { after.image.partition }
  private var isInNewEpoch: Bool { partition.leaderEpoch > before.image.partition.leaderEpoch }

  // MARK: Leader epochs

  private var role: LogEvent? {
    let epoch = "leader epoch \(partition.leaderEpoch)"
    if after.leadership != nil {
      guard before.leadership == nil || isInNewEpoch else { return nil }
      let log = after.log.endOffset == 0 ? "an empty log" : "its whole log: \(entries(of: after, from: 0))"
      return step.event(.leadership, "\(own) starts to lead in \(epoch), with \(log).")
    }
    if before.leadership != nil {
      let reason = isInNewEpoch ? "it learns of \(epoch)" : "it shuts down"
      return step.event(.leadership, "\(own) stops leading, because \(reason).")
    }
    guard isInNewEpoch, let leader = partition.leader, partition.replicas.contains(step.id) else { return nil }
    return step.event(.fence, "\(own) learns of \(epoch), so it now fetches only from \(narrator.name(leader)).")
  }

  private var fetch: LogEvent? {
    guard case .message(.fetch(let fetch), let sender) = step.input, let position = after.group.position(of: sender),
      let known = before.leadership?.followers[position], let noted = after.leadership?.followers[position]
    else { return nil }
    let (follower, epoch) = (narrator.name(sender), "leader epoch \(fetch.leaderEpoch)")
    if rules.checkLeaderEpochInFetch, fetch.leaderEpoch < partition.leaderEpoch {
      return step.event(.fence, "\(own) ignores a fetch of \(follower), because \(epoch) is over.")
    }
    guard noted.endOffset != known.endOffset else { return nil }
    if fetch.leaderEpoch != partition.leaderEpoch {
      return step.event(.fence, "\(own) counts a fetch of \(follower), although it is for \(epoch).", isUnsafe: true)
    }
    let end = after.log.epochEnd(of: fetch.lastEpoch)
    guard rules.truncation != .epoch, end.epoch < fetch.lastEpoch || end.endOffset < fetch.offset else { return nil }
    return step.event(
      .recovery, "\(own) counts the log of \(follower) as a copy, without truncating what differs.", isUnsafe: true)
  }

  private var proposal: LogEvent? {
    guard let leadership = after.leadership, let change = leadership.pendingChange,
      change != before.leadership?.pendingChange
    else { return nil }
    let removed = partition.isr.filter { !change.isr.contains($0) }
    guard removed.isEmpty else {
      let reason = removed.count == 1 ? "it lags" : "they lag"
      return step.event(.suspicion, "\(own) asks to remove \(list(removed)) from the ISR, because \(reason).")
    }
    let added = change.isr.filter { !partition.isr.contains($0) }
    for position in added {
      guard let doubt = doubt(about: position, leadership) else { continue }
      return step.event(.membership, "\(own) asks to add \(list([position])) to the ISR, \(doubt).", isUnsafe: true)
    }
    let reason = added.count == 1 ? "it has" : "they have"
    let wait = rules.maximalISR ? " Commits wait for \(added.count == 1 ? "it" : "them") from now on." : ""
    return step.event(.membership, "\(own) asks to add \(list(added)) to the ISR, as \(reason) caught up.\(wait)")
  }

  /// Why the sound rules would not count this follower as caught up.
  private func doubt(about position: Int, _ leadership: KafkaLeadership) -> String? {
    let follower = leadership.followers[position]
    if isInNewEpoch { return "without a fetch in this leader epoch" }
    if follower.brokerEpoch != after.image.brokers[position].epoch { return "without checking for a restart" }
    return (follower.endOffset ?? 0) < leadership.epochStart ? "although it lacks entries of earlier leaders" : nil
  }

  // MARK: Entries

  private var append: LogEvent? {
    guard before.leadership != nil, let (produced, payload) = request else { return nil }
    let entry = narrator.list(entries: [payload])
    var log = before.log
    let isRepeated = log.offset(of: produced) != nil
    guard after.log.endOffset > before.log.endOffset else {
      if isRepeated, rules.idempotence { return nil }
      return step.event(.append, "\(own) refuses \(entry), because the ISR has fewer than \(rules.minISR) members.")
    }
    if isRepeated {
      return step.event(.append, "\(own) appends \(entry) again, without checking for a repeat.", isUnsafe: true)
    }
    return step.event(.append, "\(own) appends \(entry) at \(after.log.endOffset), for its followers to fetch.")
  }

  private var request: (KafkaProduced, Payload)? {
    if case .invoke(.append(let request, let payload)) = step.input {
      return (KafkaProduced(producer: nil, sequence: request), payload)
    }
    guard case .message(.client(.append(let request, let payload)), let client) = step.input else { return nil }
    return (KafkaProduced(producer: client, sequence: request), payload)
  }

  private var earlyAnswer: LogEvent? {
    for case .acknowledged(_, let index, _) in step.observed where index > after.highWatermark {
      let entry = entries(of: after, from: index - 1, to: index)
      return step.event(.append, "\(own) acknowledges \(entry), without waiting for the ISR.", isUnsafe: true)
    }
    for case .readAnswered(_, let tail) in step.observed where tail < after.leadership?.epochStart ?? 0 {
      return step.event(
        .recovery, "\(own) answers a read, without waiting for the entries of earlier leaders.", isUnsafe: true)
    }
    return nil
  }

  private var commit: LogEvent? {
    let (first, end) = (before.highWatermark, after.highWatermark)
    guard let leadership = after.leadership, end > first else { return nil }
    // The former leader may have committed these already: a follower hears of that late.
    let committed = entries(of: after, from: first, to: end)
    let action =
      end <= leadership.epochStart ? "\(own) now knows \(committed) as committed" : "\(own) commits \(committed)"
    if partition.isr.count < rules.minISR {
      return step.event(.commit, "\(action), without waiting for an ISR of \(rules.minISR).", isUnsafe: true)
    }
    for position in leadership.maximalISR where after.group.broker(at: position) != step.id && !rules.maximalISR {
      guard !partition.isr.contains(position), leadership.followers[position].endOffset ?? 0 < end else { continue }
      return step.event(
        .commit, "\(action) without \(list([position])), which may be in the ISR by now.", isUnsafe: true)
    }
    // A replica that this very step proposes was not counted yet.
    let proposed =
      rules.maximalISR && leadership.pendingChange == before.leadership?.pendingChange
      ? leadership.maximalISR.filter { !partition.isr.contains($0) } : []
    let sentence = "\(action), because the whole ISR has \(end - first == 1 ? "it" : "them"): \(list(partition.isr))"
    return step.event(
      .commit, sentence + (proposed.isEmpty ? "." : ". It also waited for the proposed \(list(proposed))."))
  }

  private var read: LogEvent? {
    for case .readAnswered(_, let tail) in step.observed {
      return step.event(
        .read, "\(own) answers a read up to \(tail). Unlike Kafka, the model first checks that it still leads.")
    }
    return nil
  }

  private var lateReply: LogEvent? {
    guard case .message(.fetchReply(let reply), let sender) = step.input,
      after.log.endOffset != before.log.endOffset || after.highWatermark > before.highWatermark,
      sender != partition.leader || reply.leaderEpoch != partition.leaderEpoch
        || (reply.offset, reply.lastEpoch) != (before.log.endOffset, before.log.lastEpoch)
    else { return nil }
    let sentence = "\(own) applies a reply of \(narrator.name(sender)), although it does not answer its latest fetch."
    return step.event(.fence, sentence, isUnsafe: true)
  }

  private var truncation: LogEvent? {
    let end = after.log.endOffset
    guard end < before.log.endOffset else { return nil }
    let lost = entries(of: before, from: end)
    if case .message(.fetchReply, let leader) = step.input {
      let isCommitted = end < before.highWatermark
      let action = "\(own) deletes \(isCommitted ? "the committed " : "")\(lost)"
      return step.event(
        .truncation, "\(action), because the log of \(narrator.name(leader)) differs.", isUnsafe: isCommitted)
    }
    guard partition.replicas.contains(step.id) else {
      return step.event(.truncation, "\(own) deletes \(lost), because it is no longer a replica.")
    }
    return step.event(
      .truncation, "\(own) deletes \(lost) above its high watermark, without asking the leader.", isUnsafe: true)
  }

  private func restart(of old: KafkaBroker) -> LogEvent? {
    let kept = (0..<min(old.log.endOffset, before.log.endOffset)).prefix { old.log[$0] == before.log[$0] }
    guard kept.count < old.log.endOffset else { return nil }
    let lost = entries(of: old, from: UInt64(kept.count))
    return step.event(.truncation, "\(own) has lost \(lost), which its disk does not have.")
  }

  // MARK: Words

  private func list(_ positions: some Sequence<Int>) -> String { narrator.list(positions, of: after.group) }

  private func entries(of broker: KafkaBroker, from offset: UInt64, to end: UInt64 = .max) -> String {
    narrator.list(entries: broker.log.payloads(from: offset, to: end))
  }
}
