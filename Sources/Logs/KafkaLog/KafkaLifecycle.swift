import LogContract
import MachineContract
import Primitives
import Quorums

// A broker's life: registration, heartbeats, metadata and the roles that follow from it, shutdown.
extension KafkaBroker {
  /// `broker.heartbeat.interval.ms`.
  private static var heartbeatInterval: DurationRange { .exactly(.seconds(2)) }
  /// `replica.high.watermark.checkpoint.interval.ms`.
  private static var checkpointInterval: DurationRange { .exactly(.seconds(5)) }

  /// Announces what the disk holds, because observers cannot know what a crash left of it.
  mutating func onStart(_ incarnation: UInt32, into out: inout Out) {
    out.arm(.heartbeat, after: Self.heartbeatInterval, purpose: .background)
    out.arm(.checkpoint, after: Self.checkpointInterval, purpose: .background)
    switch status {
    case .starting:
      self.incarnation = incarnation
      out.observe(.truncated(from: 1))
      announceAppended(from: 0, into: &out)
      sendRegistration(into: &out)
    case .running:
      out.observe(.adoptedEpoch(image.partition.leaderEpoch))
      if leadership != nil {
        out.observe(.becameLeader(epoch: image.partition.leaderEpoch))
        armLeaderTimers(into: &out)
      } else if isFollower {
        armFetchTimer(into: &out)
      }
    case .stopping, .stopped:
      preconditionFailure("a process starts by starting")
    }
  }

  /// Holds a replica that somebody else leads.
  var isFollower: Bool {
    status != .starting && image.partition.replicas.contains(id) && image.partition.leader.map { $0 != id } ?? false
  }

  // MARK: The controller

  mutating func onHeartbeatTimer(into out: inout Out) {
    out.arm(.heartbeat, after: Self.heartbeatInterval, purpose: .background)
    switch status {
    case .starting: sendRegistration(into: &out)
    case .running, .stopping: sendHeartbeat(into: &out)
    case .stopped: break
    }
  }

  private func sendRegistration(into out: inout Out) {
    // Nothing was written in this uptime that could be waited for.
    out.send(
      .register(incarnation: incarnation, previousEpoch: cleanShutdown, directory: directory), to: group.controller)
  }

  private func sendHeartbeat(into out: inout Out) {
    let heartbeat = KafkaHeartbeat(
      brokerEpoch: brokerEpoch, metadataOffset: image.offset, wantsShutdown: status == .stopping)
    // Ahead of the disk: it speaks of no record.
    out.sendAhead(.heartbeat(heartbeat), to: group.controller)
  }

  mutating func onRegistered(_ incarnation: UInt32, _ image: KafkaImage, into out: inout Out) {
    guard status == .starting, incarnation == self.incarnation else { return }
    status = .running
    self.incarnation = 0
    cleanShutdown = nil
    brokerEpoch = image.brokers[position].epoch
    apply(image, into: &out)
  }

  mutating func onMetadata(_ image: KafkaImage, into out: inout Out) {
    // What is from before the own registration speaks of an earlier uptime.
    guard status != .starting, image.offset > self.image.offset else { return }
    apply(image, into: &out)
  }

  // MARK: Metadata

  /// Takes on newer metadata, and the role that it gives.
  private mutating func apply(_ newer: KafkaImage, into out: inout Out) {
    let before = image.partition
    let isNews = image.brokers.isEmpty || newer.brokers[position] != image.brokers[position]
    image = newer
    let partition = image.partition
    if partition.leaderEpoch > before.leaderEpoch { out.observe(.adoptedEpoch(partition.leaderEpoch)) }
    if !partition.replicas.contains(id) {
      dropReplica(into: &out)
    } else if partition.leader == id {
      if leadership == nil || partition.leaderEpoch > before.leaderEpoch {
        becomeLeader(into: &out)
      } else if partition.partitionEpoch > before.partitionEpoch {
        remainLeader(into: &out)
      } else {
        withdrawIneligible(into: &out)
        tendLeadership(into: &out)
      }
    } else if partition.leader == nil {
      resign(into: &out)
      out.disarm(.fetch)
    } else if partition.leaderEpoch > before.leaderEpoch || !before.replicas.contains(id) {
      becomeFollower(into: &out)
    }
    // A broker that is alive does not wait for its next heartbeat to say so.
    if status == .running, isNews, image.brokers[position].isFenced { sendHeartbeat(into: &out) }
  }

  /// The replica was moved elsewhere: its log is deleted here.
  private mutating func dropReplica(into out: inout Out) {
    resign(into: &out)
    out.disarm(.fetch)
    write([], at: 0, into: &out)
  }

  private mutating func becomeFollower(into out: inout Out) {
    resign(into: &out)
    if configuration.truncation == .highWatermark { write([], at: highWatermark, into: &out) }
    sendFetch(confirming: nil, into: &out)
  }

  // MARK: Shutdown

  /// Leadership is given away first, so that nobody waits for it.
  mutating func onShutDown(into out: inout Out) {
    guard status == .running else { return }
    status = .stopping
    sendHeartbeat(into: &out)
  }

  mutating func onMayShutDown(_ brokerEpoch: UInt64, into out: inout Out) {
    guard status == .stopping, brokerEpoch == self.brokerEpoch else { return }
    resign(into: &out)
    out.disarm(.fetch)
    status = .stopped
    // Writes become durable in order, so this one says that everything before it is on the disk.
    out.persist(.cleanShutdown(brokerEpoch: brokerEpoch))
  }

  /// The process ends here; what it still has in memory is of no use to anybody.
  mutating func onCleanShutdownPersisted(into out: inout Out) {
    guard status == .stopped else { return }
    out.disarm(.heartbeat)
    out.disarm(.checkpoint)
  }

  mutating func onCheckpointTimer(into out: inout Out) {
    out.arm(.checkpoint, after: Self.checkpointInterval, purpose: .background)
    guard highWatermark != checkpointed else { return }
    checkpointed = highWatermark
    out.persist(.highWatermark(highWatermark))
  }

  mutating func onAskLogInfo(_ partitionEpoch: UInt64, into out: inout Out) {
    // Only a broker without a leader can tell how far its log goes, because nobody appends to it.
    guard status == .running, image.partition.leader == nil, partitionEpoch >= image.partition.partitionEpoch else {
      return
    }
    let info = KafkaLogInfo(
      partitionEpoch: partitionEpoch, brokerEpoch: brokerEpoch, lastEpoch: log.lastEpoch, endOffset: log.endOffset)
    if configuration.fsync {
      out.send(.logInfo(info), to: group.controller)
    } else {
      // As with fetches: what is in the page cache counts.
      out.sendAhead(.logInfo(info), to: group.controller)
    }
  }
}
