import BookKeeperLog
import ClusterModel
import LogBench
import LogContract
import MachineContract
import Primitives
import Quorums
import Testing

/// A topic under a client, with nobody to help it: it goes on by itself after every fault that it tolerates.
@Suite struct BookKeeperLivenessTests {
  private static func payloads(_ numbers: ClosedRange<UInt8>) -> [BenchPayload] { numbers.map { BenchPayload($0) } }

  /// What a reader is given, each payload once: a repeated append may stand twice.
  private func read(_ clock: inout TopicClock) -> [BenchPayload] {
    clock.readAll()
    clock.settle(within: 10)
    #expect(clock.isIdle)
    var payloads: [BenchPayload] = []
    for payload in clock.client.entries ?? [] where !payloads.contains(payload) { payloads.append(payload) }
    return payloads
  }

  @Test func `positions count from 1 without gaps, and a read gives everything in order`() {
    var clock = TopicClock()
    clock.append(1...5)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    #expect(clock.client.appended.map(\.index) == [1, 2, 3, 4, 5])
    #expect(read(&clock) == Self.payloads(1...5))
  }

  @Test func `a quiet topic stays as it is`() {
    var clock = TopicClock()
    clock.run(milliseconds: 5_000)
    #expect(clock.broker(1).writer?.ledger == 1 && clock.broker(2).role == .standby)
    #expect(clock.metadata.ledgers.count == 1 && clock.metadata[1]?.version == 0)
  }

  @Test(arguments: [CrashFate.losePending, .keepPending])
  func `when the owner dies the other broker takes over, and positions go on`(fate: CrashFate) {
    var clock = TopicClock()
    clock.append(1...3)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.apply(.crash(clock.group.broker(0), fate))
    clock.append(4...5)
    clock.settle(within: 5)
    #expect(clock.isIdle)
    #expect(clock.client.appended.map(\.index) == [1, 2, 3, 4, 5] && clock.metadata.owner == clock.group.broker(1))
    #expect(read(&clock) == Self.payloads(1...5))
    clock.apply(.restart(clock.group.broker(0)))
    clock.run(milliseconds: 1_000)
    #expect(clock.broker(1).role == .standby && clock.broker(2).writer != nil)
  }

  @Test func `an owner that dies in the middle of an append has it answered by the next one`() {
    var clock = TopicClock()
    clock.append(1...2)
    clock.run(milliseconds: 2)
    clock.apply(.crash(clock.group.broker(0), .losePending))
    clock.settle(within: 5)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...2))
  }

  @Test func `an owner alone takes its topic over again`() {
    var clock = TopicClock(brokers: 1)
    clock.append(1...2)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.apply(.crash(clock.group.broker(0), .losePending))
    clock.run(milliseconds: 200)
    clock.apply(.restart(clock.group.broker(0)))
    clock.append(3...3)
    clock.settle(within: 5)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...3))
    #expect(clock.client.appended.last?.index == 3)
  }

  @Test func `a paused owner loses the topic, and finds out when it resumes`() {
    var clock = TopicClock()
    clock.append(1...2)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.apply(.pause(clock.group.broker(0)))
    clock.append(3...4)
    clock.settle(within: 10)
    #expect(clock.isIdle)
    clock.apply(.resume(clock.group.broker(0)))
    clock.run(milliseconds: 1_000)
    #expect(clock.broker(1).role == .retired && clock.broker(2).writer != nil)
    #expect(read(&clock) == Self.payloads(1...4))
  }

  @Test func `a bookie that dies is replaced where there is a spare, and nobody waits for it`() {
    var clock = TopicClock()
    clock.apply(.crash(clock.group.bookie(1), .losePending))
    clock.append(1...3)
    clock.settle(within: 1)
    #expect(clock.isIdle && clock.now < 50_000, "an ack quorum is there all the time")
    clock.run(milliseconds: 1_000)
    #expect(clock.metadata[1]?.lastFragment.ensemble.bookies == [0, 3, 2])
    #expect(clock.metadata[1]?.fragments.map(\.firstEntry) == [0, 3])
    #expect(read(&clock) == Self.payloads(1...3))
  }

  @Test func `below an ensemble of bookies writes stop, and go on once they are back`() {
    var clock = TopicClock([("bookies", "3")])
    clock.append(1...1)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.apply(.crash(clock.group.bookie(1), .losePending))
    clock.append(2...2)
    // The ledger is still there, with an ack quorum; without a spare it ends.
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.run(milliseconds: 1_000)
    clock.append(3...3)
    clock.settle(within: 5)
    #expect(!clock.isIdle && clock.metadata[1]?.status == .closed)
    clock.apply(.restart(clock.group.bookie(1)))
    clock.settle(within: 60)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...3))
  }

  @Test func `without the metadata store appends go on, and nothing that changes metadata does`() {
    var clock = TopicClock()
    clock.apply(.crash(clock.group.metadataStore, .losePending))
    clock.append(1...3)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.apply(.crash(clock.group.broker(0), .losePending))
    clock.append(4...4)
    clock.settle(within: 5)
    #expect(!clock.isIdle)
    clock.apply(.restart(clock.group.metadataStore))
    clock.settle(within: 60)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...4))
  }

  @Test func `a recovery writes back to others where bookies of the old ensemble are gone`() {
    var clock = TopicClock([("bookies", "5"), ("ack_quorum", "3")])
    clock.append(1...2)
    clock.settle(within: 1)
    #expect(clock.isIdle)
    clock.append(3...3)
    clock.run(milliseconds: 2)
    clock.apply(.crash(clock.group.broker(0), .losePending))
    clock.apply(.crash(clock.group.bookie(0), .losePending))
    clock.settle(within: 10)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...3))
    #expect(clock.metadata[1]?.status == .closed)
  }

  /// Heartbeats may be skipped over while nothing happens; what a client waits for must not depend on them.
  @Test(arguments: [false, true])
  func `a failure that is found late is work, and not background`(losingOwner: Bool) {
    var clock = TopicClock([("bookies", "5"), ("ack_quorum", "3")])
    clock.skipsBackground = true
    clock.append(1...2)
    clock.settle(within: 1)
    clock.apply(.crash(clock.group.bookie(0), .losePending))
    clock.run(milliseconds: 5_000)
    clock.append(3...3)
    if losingOwner {
      clock.run(milliseconds: 20)
      clock.apply(.crash(clock.group.broker(0), .losePending))
    }
    clock.settle(within: 30)
    #expect(clock.isIdle)
    #expect(read(&clock) == Self.payloads(1...3))
  }

  @Test func `a ledger that is full is followed by the next one`() {
    var clock = TopicClock()
    for _ in 0..<5 { clock.append(1...250) }
    clock.settle(within: 30)
    #expect(clock.isIdle)
    #expect(clock.client.appended.map(\.index) == Array(1...1_250))
    #expect(clock.metadata.chain.links.map(\.entries) == [1_000, nil])
    clock.readAll()
    clock.settle(within: 10)
    #expect(clock.isIdle)
    #expect(clock.client.entries == (0..<5).flatMap { _ in Self.payloads(1...250) })
  }
}
