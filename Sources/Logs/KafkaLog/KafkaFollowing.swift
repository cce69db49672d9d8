import LogContract
import MachineContract
import Primitives

// Followers: pulling the leader's log, and cutting the own one where it differs (KIP-101, KIP-595).
extension KafkaBroker {
  /// In Kafka a connection that breaks tells that an answer will not come.
  private static var fetchTimeout: DurationRange { .exactly(.seconds(1)) }

  func armFetchTimer(into out: inout Out) { out.arm(.fetch, after: Self.fetchTimeout, purpose: .background) }

  /// Asks for what follows the own log. The leader takes it as the confirmation of everything before.
  func sendFetch(confirming read: KafkaReadID?, into out: inout Out) {
    guard isFollower, let leader = image.partition.leader else { return }
    let fetch = KafkaFetch(
      brokerEpoch: brokerEpoch, leaderEpoch: image.partition.leaderEpoch, offset: log.endOffset,
      lastEpoch: log.lastEpoch, confirms: read)
    if configuration.fsync {
      out.send(.fetch(fetch), to: leader)
    } else {
      // The rule itself: a copy in the page cache counts, since the other replicas make up for one that is lost.
      out.sendAhead(.fetch(fetch), to: leader)
    }
    armFetchTimer(into: &out)
  }

  mutating func onFetchReply(_ reply: KafkaFetchReply, from sender: MachineID, into out: inout Out) {
    guard isFollower else { return }
    if configuration.matchFetchReply {
      guard image.partition.leader == sender, reply.leaderEpoch == image.partition.leaderEpoch,
        reply.offset == log.endOffset, reply.lastEpoch == log.lastEpoch
      else { return }
    }
    if let diverging = reply.diverging {
      write([], at: commonEnd(with: diverging), into: &out)
    } else {
      // Beyond the own end there would be a gap. Below it only where late answers are taken.
      guard reply.offset <= log.endOffset else { return }
      let known = Int(log.endOffset - reply.offset)
      write(known == 0 ? reply.records : Array(reply.records.dropFirst(known)), at: log.endOffset, into: &out)
      moveHighWatermark(to: min(reply.highWatermark, log.endOffset), into: &out)
    }
    sendFetch(confirming: reply.confirm, into: &out)
  }

  /// Where this log can still be the leader's: the same search as the leader's, in the own log.
  private func commonEnd(with leader: KafkaEpochEnd) -> UInt64 {
    let own = log.epochEnd(of: leader.epoch)
    return own.epoch == leader.epoch ? min(own.endOffset, leader.endOffset) : own.endOffset
  }
}
