import BookKeeperLog
public import ClusterModel
import GraphNodes
import KafkaLog
import LogContract
import MultiPaxosLog
import Primitives
import Quorums
import RaftLog
import VirtualLog

extension Slot where M == LabMachine {
  /// What a machine of a log does, in which epoch, and how far what it holds is stored, durable and committed. Nil for
  /// a node or broker, and for an ideal log, of which there is nothing to tell.
  public var replicaWords: String? {
    switch (machine, store) {
    case (.raft(let server), .raft(let disk)): words(.raft(server), .raft(disk))
    case (.kafka(let machine), .kafka(let disk)): words(.kafka(machine), .kafka(disk))
    case (.bookkeeper(let machine), .bookkeeper(let disk)): words(.bookkeeper(machine), .bookkeeper(disk))
    case (.multipaxos(let machine), .multipaxos(let disk)): words(.multipaxos(machine), .multipaxos(disk))
    case (.virtualLog(let machine), let disk): machine.words(disk)
    case (.node, _), (.broker, _), (.ideal, _), (.raft, _), (.kafka, _), (.bookkeeper, _), (.multipaxos, _): nil
    }
  }
}

/// Of a log on its own, or under the loglets of another.
private func words<Payload: LogPayload>(_ machine: Replica<Payload>, _ disk: Replica<Payload>.Store) -> String? {
  switch (machine, disk) {
  case (.raft(let server), .raft(let disk)): server.words(disk)
  case (.kafka(.broker(let broker)), .kafka(.broker(let disk))): broker.words(disk)
  case (.kafka(.controller(let controller)), _): controller.image.partition.words(controller.group)
  case (.bookkeeper(.bookie(let bookie)), .bookkeeper(.bookie(let disk))): bookie.words(disk)
  case (.bookkeeper(.broker(let broker)), _): broker.words
  case (.bookkeeper(.metadataStore(let store)), _): store.contents.words(store.group)
  case (.bookkeeper(.autoRecovery(let recovery)), _): recovery.words
  case (.multipaxos(let machine), .multipaxos(let disk)): machine.words(disk)
  case (.raft, _), (.kafka, _), (.bookkeeper, _), (.multipaxos, _): nil
  }
}

/// Positions of servers as people count them.
private func numbers(_ servers: ServerSet) -> String {
  servers.isEmpty ? "-" : servers.map { String($0 + 1) }.joined(separator: " ")
}

/// Said only where the disk is behind.
private func durable(_ end: UInt64, of whole: UInt64) -> String { end < whole ? ", durable \(end)" : "" }

// MARK: - Raft

extension RaftMachine {
  fileprivate func words(_ disk: RaftStore<Payload>) -> String {
    let role =
      switch role {
      case .follower: "follower"
      case .preCandidate: "asks for pre-votes"
      case .candidate: "candidate"
      case .leader: "leader"
      }
    let snapshot = log.snapshot.lastIndex
    return "\(role) term \(currentTerm) commit \(commitIndex) last \(log.lastIndex)"
      + durable(disk.log.lastIndex, of: log.lastIndex) + (snapshot > 0 ? ", snapshot to \(snapshot)" : "")
  }
}

// MARK: - Kafka

extension KafkaBroker {
  fileprivate func words(_ disk: KafkaBrokerStore<Payload>) -> String {
    "\(role) high watermark \(highWatermark) end \(log.endOffset)" + durable(disk.log.endOffset, of: log.endOffset)
  }

  private var role: String {
    switch status {
    case .starting: return "registers"
    case .stopping: return "shuts down"
    case .stopped: return "shut down"
    case .running: break
    }
    let epoch = "epoch \(image.partition.leaderEpoch)"
    if leadership != nil { return "leader \(epoch)" }
    return image.partition.leader == nil ? "waits for a leader \(epoch)" : "follower \(epoch)"
  }
}

extension KafkaPartition {
  fileprivate func words(_ group: KafkaGroup) -> String {
    let leader = leader.flatMap { group.position(of: $0) }.map { "broker \($0 + 1)" } ?? "nobody"
    return "\(leader) leads epoch \(leaderEpoch), in sync \(numbers(isr))"
      + (elr.isEmpty ? "" : ", eligible \(numbers(elr))")
  }
}

// MARK: - BookKeeper

extension Bookie {
  fileprivate func words(_ disk: BookieStore<Payload>) -> String {
    guard journal.hasCookie else { return "a new disk, out of service" }
    let ledgers = journal.ledgers.map { held in
      let entries = held.entries.last.map { "0..\($0.id)" } ?? "-"
      let synced = UInt64(disk[held.ledger]?.entries.count ?? 0)
      return "L\(held.ledger) \(entries) confirmed \(held.lac)" + durable(synced, of: UInt64(held.entries.count))
        + (held.isFenced ? " fenced" : "")
    }
    return ledgers.isEmpty ? "empty" : ledgers.joined(separator: "; ")
  }
}

extension Broker {
  fileprivate var words: String {
    switch role {
    case .standby: "standby"
    case .acquiring: "asks for the topic"
    case .recovering(let recovery): "recovers L\(recovery.ledger)"
    case .recovered: "has closed every ledger"
    case .opening(let record, _, _): "opens \(record.map { "L\($0.ledger)" } ?? "a ledger")"
    case .writing(let writer): "writes L\(writer.ledger) confirmed \(writer.lac) last \(writer.lastPushed)"
    case .retired: "lost the topic"
    }
  }
}

extension MetadataContents {
  fileprivate func words(_ group: BookKeeperGroup) -> String {
    let owner = owner.map { "broker \($0.index - group.fronts[0].index + 1)" } ?? "nobody"
    let ledgers = chain.links.map { link in
      let bookies = self[link.ledger].map { numbers($0.lastFragment.ensemble.set) } ?? "-"
      let end =
        switch self[link.ledger]?.status {
        case .open?: "open"
        case .inRecovery?: "in recovery"
        case .closed?: "0..\(self[link.ledger]?.lastEntry ?? -1)"
        case nil: "gone"
        }
      return "L\(link.ledger) \(end) on \(bookies)"
    }
    return "\(owner) owns \(ledgers.joined(separator: "; "))"
  }
}

// MARK: - MultiPaxos

extension MultiPaxosMachine {
  /// Positions are told as the last one, so that they can be compared with the other protocols'.
  fileprivate func words(_ disk: MultiPaxosStore<Payload>) -> String {
    switch self {
    case .safekeeper(let safekeeper):
      let last = safekeeper.wal.end - 1
      return "term \(safekeeper.control.term) commit \(safekeeper.commitLsn - 1) last \(last)"
        + durable(disk.wal.end - 1, of: last)
    case .compute(let compute):
      let term = "term \(compute.term)"
      switch compute.phase {
      case .down: return "down"
      case .greeting: return "asks for terms"
      case .campaigning: return "asks for votes \(term)"
      case .awaitingImage: return "waits for its image"
      case .elected:
        let role = compute.isSyncing ? "settles what was left" : "writes"
        return "\(role) \(term) commit \(compute.commitLsn - 1) last \(compute.buffer.end - 1)"
      }
    case .pageserver(let pageserver): return "applied \(pageserver.wal.end - 1)"
    case .storageController(let controller):
      let register = controller.register
      return "generation \(register.generation), safekeepers \(numbers(register.members))"
        + (register.newMembers.map { " and \(numbers($0))" } ?? "")
    }
  }
}

// MARK: - Virtual log

extension VirtualLogMachine where Payload == Record {
  fileprivate func words(_ disk: LabStore) -> String {
    switch self {
    case .appServer(let server):
      var parts = ["chain \(server.chain.version), applied \(server.learner.end)"]
      if server.change != nil { parts.append("changes the chain") }
      if let logServer = server.logServer { parts.append(logServer.words(disk)) }
      return parts.joined(separator: "; ")
    case .logServer(let server): return server.words(disk)
    case .replica(let replica):
      guard case .virtualLog(.replica(let disk)) = disk else { preconditionFailure("a machine with another's disk") }
      return LabWorld.words(replica, disk) ?? ""
    case .backupStore(let store):
      let segments = store.memory.copies.map { "loglet \($0.id.version) up to \($0.start + $0.tail)" }
      return segments.isEmpty ? "stores nothing" : segments.joined(separator: "; ")
    case .metaStore(let store):
      let segments = store.chain.segments.map { segment in
        "loglet \(segment.loglet.id.version) from \(segment.start + 1)"
          + (segment.stop.map { " to \($0)" } ?? "") + " on \(numbers(segment.loglet.servers))"
      }
      return "chain \(store.chain.version): " + segments.joined(separator: "; ")
    }
  }
}

extension LogServer where Payload == Record {
  fileprivate func words(_ disk: LabStore) -> String {
    guard !memory.copies.isEmpty else { return "stores nothing" }
    return memory.copies.map { copy in
      let stored: UInt64 =
        if case .virtualLog(.logServer(let disk)) = disk { disk[copy.id]?.tail ?? 0 } else { copy.tail }
      let stripe = copy.id.stripe.map { "stripe \($0.number + 1) of " } ?? ""
      return "\(ordered.contains { $0.id == copy.id } ? "orders" : "stores") \(stripe)loglet \(copy.id.version) "
        + "committed \(knownTail(of: copy.id)) last \(copy.tail)" + durable(stored, of: copy.tail)
        + (copy.isSealed ? " sealed" : "")
    }.joined(separator: "; ")
  }
}
