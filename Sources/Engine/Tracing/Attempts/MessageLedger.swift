import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// The records of a run, with the entries that sent and consumed them. Its dictionaries are for lookup.
struct MessageLedger {
  struct Record {
    let sender: Int
    let message: RunAttempts.Message
  }

  /// A record's id at a channel or a consumer.
  fileprivate struct Address: Hashable {
    let place: Edge.End
    let id: UInt64
  }

  /// What a message shares with its copies in other channels.
  fileprivate struct Origin: Hashable {
    let root: UInt64
    let path: UInt64
    let channel: ChannelID
  }

  fileprivate let index: GraphIndex
  /// A broker tells of the send just before it tells of the record.
  var announced: AppliedEffect?
  fileprivate(set) var latest: [AttemptRecorder.Site: RunAttempts.Message] = [:]
  fileprivate var records: [Address: Record] = [:]
  /// The records that a subscribed queue has yet to copy.
  fileprivate var uncopied: [Origin: [Record]] = [:]
  /// The latest record that can end in a dead-letter queue.
  fileprivate var parkable: [Origin: Record] = [:]
  /// Entries of dead letters whose consumer is not known yet.
  fileprivate var parking: [Origin: [Int]] = [:]
  private var attempts: [Address: Int] = [:]
  private var offsets: [Address: Int] = [:]
  private var unkeyed: [ChannelID: Int] = [:]

  init(_ deployment: Deployment) { index = GraphIndex(deployment.graph) }

  mutating func deliver(_ trigger: StoredTrigger) {
    guard let node = trigger.consumer else { return }
    records[Address(place: .node(node), id: trigger.message)] = records[trigger.address]
  }

  /// Notes an attempt, and returns the record that started it; nil for any other trigger.
  mutating func take(for work: WorkUnit, attempt: Int) -> Record? {
    let address = Address(place: .node(work.node), id: work.trigger)
    guard let record = records[address] else { return nil }
    attempts[address] = attempt
    return record
  }

  func sender(of message: UInt64, in channel: ChannelID) -> Int? {
    records[Address(place: .channel(channel), id: message)]?.sender
  }

  func lastAttempt(at trigger: StoredTrigger) -> Int? {
    trigger.consumer.flatMap { attempts[Address(place: .node($0), id: trigger.message)] }
  }

  /// Places a record as its broker does. A topic that is ordered by key alone gets a partition for each key.
  fileprivate mutating func position(in id: ChannelID, _ channel: Channel, key: KeyValue?) -> (Int, Int)? {
    guard channel.kind == .topic, channel.order == .partition || channel.order == .key && key != nil else { return nil }
    var partition = unkeyed[id, default: 0] % channel.partitions
    if let key {
      partition = Int(channel.order == .key ? key.root : key.packed.fingerprint % UInt64(channel.partitions))
    } else {
      unkeyed[id, default: 0] += 1
    }
    let lane = Address(place: .channel(id), id: UInt64(partition))
    defer { offsets[lane, default: 0] += 1 }
    return (partition, offsets[lane] ?? 0)
  }
}

extension AttemptRecorder {
  mutating func store(_ trigger: StoredTrigger) {
    let effect = messages.announced.take()
    // A broker that restarts announces its whole log again.
    guard trigger.channel != deployment.engine, messages.records[trigger.address] == nil,
      let record = effect.map({ record(sentBy: $0, trigger) }) ?? copy(trigger)
    else { return }
    messages.records[trigger.address] = record
    for queue in messages.index.subscribers(of: trigger.channel) {
      messages.uncopied[trigger.origin(in: queue), default: []].append(record)
    }
    for queue in messages.index.deadLetters(of: trigger.channel) {
      messages.parkable[trigger.origin(in: queue)] = record
    }
  }

  private mutating func record(sentBy effect: AppliedEffect, _ trigger: StoredTrigger) -> MessageLedger.Record? {
    let (site, channel) = (Site(work: effect.unit, step: effect.step), graph[trigger.channel])
    let key = graph[effect.step].verb.key.map { deployment.value(of: $0, for: effect.unit.lineage) }
    let position = messages.position(in: trigger.channel, channel, key: key)
    let first = messages.records[.init(place: .channel(trigger.channel), id: effect.record ?? trigger.message)]
    let isAwaited = unapplied[site]?.contains { entries[$0].outcome != .crashed } ?? false
    guard first == nil || isAwaited, let sender = claim(site, of: nil, as: .succeeded) else {
      // One send that the client library has repeated.
      return first.map {
        .init(sender: $0.sender, message: .init(channel: trigger.channel, id: $0.message.id, position: position))
      }
    }
    let message = RunAttempts.Message(channel: trigger.channel, id: trigger.message, position: position)
    (entries[sender].message, messages.latest[site]) = (message, message)
    return .init(sender: sender, message: message)
  }

  /// A record that no step has sent: the copy of a subscription, or a dead letter.
  private mutating func copy(_ trigger: StoredTrigger) -> MessageLedger.Record? {
    let origin = trigger.origin(in: trigger.channel)
    if let original = messages.uncopied[origin]?.first {
      messages.uncopied[origin]?.removeFirst()
      return .init(sender: original.sender, message: .init(channel: trigger.channel, id: original.message.id))
    }
    guard let original = messages.parkable[origin] else { return nil }
    let message = RunAttempts.Message(channel: trigger.channel, id: trigger.message)
    let entry = open(.parking, in: entries[original.sender].items, below: original.sender)
    close(entry, as: .succeeded)
    entries[entry].message = message
    messages.parking[origin, default: []].append(entry)
    return .init(sender: entry, message: message)
  }

  /// The broker names the consumer only after the dead-letter queue has stored the record.
  mutating func park(_ trigger: StoredTrigger) {
    guard let node = trigger.consumer, !deployment.isTableJob(node),
      let queue = graph.reader(node, of: trigger.channel).deadLetters,
      let entry = messages.parking[trigger.origin(in: queue)]?.first
    else { return }
    messages.parking[trigger.origin(in: queue)]?.removeFirst()
    (entries[entry].node, entries[entry].machine) = (node, deployment.machine(of: node))
    guard let attempt = messages.lastAttempt(at: trigger), attempt < entry else { return }
    (entries[entry].parent, entries[entry].machine) = (attempt, entries[attempt].machine)
  }
}

extension StoredTrigger {
  fileprivate var address: MessageLedger.Address { .init(place: .channel(channel), id: message) }

  fileprivate func origin(in channel: ChannelID) -> MessageLedger.Origin {
    .init(root: root, path: path, channel: channel)
  }
}
