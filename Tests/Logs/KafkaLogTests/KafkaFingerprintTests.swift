import LogBench
import LogContract
import MachineContract
import Primitives
import Quorums
import Testing

@testable import KafkaLog

/// Changes one field at a time and expects another fingerprint; a field that a list forgets fails its count.
@Suite struct KafkaFingerprintTests {
  private static var leader: Broker {
    guard case .broker(let broker) = machines[0].machine else { preconditionFailure("a broker comes first") }
    return broker
  }

  private static var machines: [(machine: Kafka, store: Kafka.Store)] {
    Kafka.group(startingAt: MachineID(0), KafkaConfiguration())
  }

  private static var controller: KafkaController {
    guard case .controller(let controller) = machines[3].machine else { preconditionFailure("the controller is last") }
    return controller
  }

  private static func changed<Value>(_ value: Value, _ change: (inout Value) -> Void) -> Value {
    var value = value
    change(&value)
    return value
  }

  private func expectDistinct(_ fingerprints: [UInt64]) { #expect(Set(fingerprints).count == fingerprints.count) }

  private func fields(of value: Any) -> [String] { Mirror(reflecting: value).children.compactMap(\.label) }

  private static let record = makeRecord(epoch: 1)

  private static func makeRecord(epoch: UInt64) -> KafkaRecord {
    KafkaRecord(leaderEpoch: epoch, produced: KafkaProduced(producer: nil, sequence: 1), payload: BenchPayload(1))
  }

  @Test func `equal logs find the same offsets`() {
    var short = KafkaRecords()
    short.append(Self.record)
    let other = KafkaRecord(
      leaderEpoch: 1, produced: KafkaProduced(producer: nil, sequence: 2), payload: BenchPayload(2))
    for extra in [other, Self.record] {
      var truncated = short
      truncated.append(extra)
      let before = truncated.offset(of: extra.produced)
      truncated.truncate(to: 1)
      let offsets = [Self.record, other].map { truncated.offset(of: $0.produced) }
      #expect(before == 1 && truncated == short && offsets == [0, nil])
    }
  }

  @Test func `every field of a broker is fed`() {
    let changes: [(String, (inout Broker) -> Void)] = [
      ("status", { $0.status = .stopping }), ("incarnation", { $0.incarnation = 7 }),
      ("cleanShutdown", { $0.cleanShutdown = 7 }), ("directory", { $0.directory = .first.next }),
      ("brokerEpoch", { $0.brokerEpoch = 7 }),
      ("image", { $0.image.offset = 77 }), ("log", { $0.log.append(Self.record) }),
      ("highWatermark", { $0.highWatermark = 7 }), ("checkpointed", { $0.checkpointed = 7 }),
      ("durableEnd", { $0.durableEnd = 7 }), ("leadership", { $0.leadership = nil }),
    ]
    #expect(fields(of: Self.leader) == ["id", "group", "configuration"] + changes.map(\.0))
    expectDistinct([Self.leader.fingerprint] + changes.map { Self.changed(Self.leader, $0.1).fingerprint })
  }

  @Test func `every field of a leadership is fed`() throws {
    let plain = try #require(Self.leader.leadership)
    let change = KafkaAlterPartition(
      leaderEpoch: 1, partitionEpoch: 1, metadataOffset: 1, isr: ServerSet(), brokerEpochs: [1, 2, 3])
    let changes: [(String, (inout KafkaLeadership) -> Void)] = [
      ("epochStart", { $0.epochStart = 7 }), ("followers", { $0.followers[1].isParked = false }),
      ("maximalISR", { $0.maximalISR.remove(1) }), ("pendingChange", { $0.pendingChange = change }),
      ("lagMark", { $0.lagMark = 7 }),
      ("appends", { $0.appends.append(KafkaPendingAppend(offset: 1, request: 1, client: nil)) }),
      ("reads", {
        let id = KafkaReadID(client: nil, request: 1)
        $0.reads = [KafkaPendingRead(id: id, position: 1, awaited: ServerSet())]
      }),
    ]
    #expect(fields(of: plain) == changes.map(\.0))
    expectDistinct([plain.fingerprint] + changes.map { Self.changed(plain, $0.1).fingerprint })
  }

  @Test func `every field of a follower, as its leader knows it, is fed`() {
    let plain = KafkaFollower(endOffset: 1, lastEpoch: 2, brokerEpoch: 3, isParked: true, toldHighWatermark: 4)
    let changes: [(String, (inout KafkaFollower) -> Void)] = [
      ("endOffset", { $0.endOffset = nil }), ("lastEpoch", { $0.lastEpoch = 9 }),
      ("brokerEpoch", { $0.brokerEpoch = 9 }), ("isParked", { $0.isParked = false }),
      ("toldHighWatermark", { $0.toldHighWatermark = 9 }),
    ]
    #expect(fields(of: plain) == changes.map(\.0))
    expectDistinct([plain.fingerprint] + changes.map { Self.changed(plain, $0.1).fingerprint })
  }

  @Test func `every field of the metadata is fed`() {
    let plain = Self.controller.image
    let changes: [(String, (inout KafkaPartition) -> Void)] = [
      ("replicas", { $0.replicas.reverse() }), ("leader", { $0.leader = nil }), ("isr", { $0.isr.remove(1) }),
      ("elr", { $0.elr.insert(1) }), ("lastKnownELR", { $0.lastKnownELR.insert(1) }),
      ("lastKnownLeader", { $0.lastKnownLeader = MachineID(0) }), ("newDisks", { $0.newDisks.insert(1) }),
      ("leaderEpoch", { $0.leaderEpoch = 9 }), ("partitionEpoch", { $0.partitionEpoch = 9 }),
      ("adding", { $0.adding.insert(1) }), ("removing", { $0.removing.insert(1) }),
    ]
    #expect(fields(of: plain.partition) == changes.map(\.0) && fields(of: plain) == ["offset", "partition", "brokers"])
    let images = changes.map { change in Self.changed(plain) { change.1(&$0.partition) } } + [
      Self.changed(plain) { $0.offset = 9 }, Self.changed(plain) { $0.brokers[1].epoch = 9 },
      Self.changed(plain) { $0.brokers[1].isFenced = true }, Self.changed(plain) { $0.brokers[1].changedAt = 9 },
      Self.changed(plain) { $0.brokers[1].directory = .first.next },
    ]
    expectDistinct([plain.fingerprint] + images.map(\.fingerprint))
  }

  @Test func `every field of the controller is fed`() {
    let recovery = KafkaRecovery(partitionEpoch: 1, answers: [nil, nil, nil])
    let answered = KafkaRecovery(
      partitionEpoch: 1,
      answers: [nil, KafkaLogInfo(partitionEpoch: 1, brokerEpoch: 1, lastEpoch: 1, endOffset: 1), nil])
    #expect(fields(of: Self.controller) == ["group", "configuration", "image", "incarnations", "recovery"])
    let others = [
      Self.changed(Self.controller) { $0.image.offset = 9 },
      Self.changed(Self.controller) { $0.incarnations[1] = KafkaIncarnation(1) },
      Self.changed(Self.controller) { $0.recovery = recovery },
      Self.changed(Self.controller) { $0.recovery = answered },
    ]
    expectDistinct([Self.controller.fingerprint] + others.map(\.fingerprint))
  }

  @Test func `messages, writes and stores that differ have different fingerprints`() {
    let fetch = KafkaFetch(brokerEpoch: 1, leaderEpoch: 2, offset: 3, lastEpoch: 4, confirms: nil)
    let reply = KafkaFetchReply(
      leaderEpoch: 1, offset: 2, lastEpoch: 3, records: [Self.record], highWatermark: 4)
    let id = KafkaReadID(client: nil, request: 1)
    let messages: [KafkaMessage] =
      [
        { _ in }, { $0.brokerEpoch = 9 }, { $0.leaderEpoch = 9 }, { $0.offset = 9 }, { $0.lastEpoch = 9 },
        { $0.confirms = id },
      ].map { .fetch(Self.changed(fetch, $0)) }
      + [
        { _ in }, { $0.leaderEpoch = 9 }, { $0.offset = 9 }, { $0.lastEpoch = 9 }, { $0.records = [] },
        { $0.highWatermark = 9 }, { $0.confirm = id }, { $0.diverging = KafkaEpochEnd(epoch: 1, endOffset: 1) },
      ].map { .fetchReply(Self.changed(reply, $0)) }
      + [
        .register(incarnation: 1, previousEpoch: nil), .register(incarnation: 1, previousEpoch: 1),
        .register(incarnation: 1, previousEpoch: nil, directory: .first.next),
        .register(incarnation: 2, previousEpoch: nil), .registered(incarnation: 1, KafkaImage()),
        .registered(incarnation: 2, KafkaImage()), .metadata(KafkaImage()),
        .heartbeat(KafkaHeartbeat(brokerEpoch: 1, metadataOffset: 2, wantsShutdown: false)),
        .heartbeat(KafkaHeartbeat(brokerEpoch: 1, metadataOffset: 2, wantsShutdown: true)),
        .mayShutDown(brokerEpoch: 1), .askLogInfo(partitionEpoch: 1), .client(.append(request: 1, BenchPayload(1))),
      ]
    expectDistinct(messages.map(\.fingerprint))
    let writes: [KafkaWrite] = [
      .records(from: 0, [Self.record]), .records(from: 1, [Self.record]), .records(from: 0, []), .highWatermark(1),
      .cleanShutdown(brokerEpoch: 1), .metadata(Self.controller.store),
    ]
    expectDistinct(writes.map(\.fingerprint))
    let store = KafkaBrokerStore()
    let stores = [
      store, Self.changed(store) { $0.log.append(Self.record) }, Self.changed(store) { $0.highWatermark = 1 },
      Self.changed(store) { $0.cleanShutdown = 1 }, KafkaBrokerStore(directory: .first.next),
    ]
    expectDistinct(stores.map(\.fingerprint))
  }

  /// The log feeds its length and one running fingerprint: any difference at any place has to show in it.
  @Test func `a log's fingerprint depends on every record and on their order`() {
    func log(_ epochs: [UInt64]) -> KafkaRecords {
      var log = KafkaRecords()
      for epoch in epochs { log.append(Self.makeRecord(epoch: epoch)) }
      return log
    }
    var again = log([1, 1, 2, 2])
    again.truncate(to: 3)
    #expect(again.fingerprint == log([1, 1, 2]).fingerprint)
    expectDistinct([log([1, 1, 2]), log([1, 2, 2]), log([1, 1]), log([2, 1, 1]), log([])].map(\.fingerprint))

    // A record that is copied from another log brings that log's cached prefix along.
    var copied = log([2])
    copied.append(log([1, 2])[1])
    #expect(copied.fingerprint == log([2, 2]).fingerprint && copied == log([2, 2]))
  }

  /// Epochs and where they end (KIP-101): the largest that is not beyond the one asked for.
  @Test(arguments: [
    (0 as UInt64, 0 as UInt64, 0 as UInt64), (1, 1, 2), (2, 1, 2), (3, 3, 5), (4, 4, 6), (9, 4, 6),
  ])
  func `an epoch ends where the next one starts`(asked: UInt64, epoch: UInt64, end: UInt64) {
    var log = KafkaRecords()
    for epoch in [1, 1, 3, 3, 3, 4] as [UInt64] { log.append(Self.makeRecord(epoch: epoch)) }
    #expect(log.epochEnd(of: asked) == KafkaEpochEnd(epoch: epoch, endOffset: end))
    #expect(KafkaRecords().epochEnd(of: asked) == KafkaEpochEnd(epoch: asked, endOffset: 0))
  }
}
