import BookKeeperLog
import ClusterModel
import LogBench
import MachineContract
import Quorums
import Testing

/// The managed ledger: taking over, opening and rolling, and the ablations of the ledger list.
@Suite struct BookKeeperChainTests {
  typealias Knobs = [(String, String)]

  private static let three: Knobs = [("bookies", "3")]

  @Test func `a takeover closes the old ledger, lists a new one, and only then writes`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.takeOver(2)
    stage.settle()
    stage.ask(.openLedger, of: 2)
    stage.deliver(from: stage.w(2), to: stage.store)
    stage.deliver(from: stage.store, to: stage.w(2))
    #expect(stage.metadata.ledgers.count == 2 && stage.metadata.chain.links.map(\.ledger) == [1])
    stage.append(2, at: 2)
    #expect(stage.cluster.inFlight.allSatisfy { $0.to == stage.store }, "the ledger is not listed yet")
    stage.settle()
    #expect(stage.acknowledged == [1, 2] && stage.metadata.owner == stage.w(2))
    #expect(stage.metadata.chain.links == [LedgerChain.Link(1, entries: 1), LedgerChain.Link(2)])
    #expect(stage.observations.contains(.becameLeader(epoch: 2)))
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `the owner that crashed takes over its own topic`() {
    var stage = BookKeeperStage(Self.three, brokers: 1)
    stage.append(1)
    stage.settle()
    stage.apply(.crash(stage.w(1), .losePending))
    stage.apply(.restart(stage.w(1)))
    stage.takeOver(1)
    stage.settle()
    stage.ask(.openLedger, of: 1)
    stage.settle()
    stage.append(2)
    stage.settle()
    #expect(stage.acknowledged == [1, 2] && stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `a new ledger is written on the bookies that the last one came to`() {
    var stage = BookKeeperStage()
    stage.append(1)
    stage.settle()
    stage.replace(1, by: 4, at: 1)
    stage.ask(.roll, of: 1)
    stage.settle()
    stage.ask(.roll, of: 1)
    stage.settle()
    #expect(stage.metadata[1]?.fragments.map(\.firstEntry) == [0, 1])
    #expect(stage.metadata[2]?.lastFragment.ensemble.bookies == [3, 1, 2] && stage.broken.isEmpty)
  }

  @Test func `without a spare a failed bookie ends the ledger`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.ask(.replace(stage.b(1), by: nil), of: 1)
    stage.settle()
    #expect(stage.metadata[1]?.status == .closed && stage.broker(1).writer?.ledger == 2 && stage.broken.isEmpty)
  }

  /// The entry was recovered: it has its place before anything in the next ledger, and is only told late.
  @Test func `a writer may acknowledge what a recovery found, after the next ledger has entries`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.deliver(from: stage.w(1), to: stage.b(1))
    stage.deliver(from: stage.w(1), to: stage.b(2))
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.ask(.openLedger, of: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.append(2, at: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.deliver(from: stage.b(1), to: stage.w(1))
    stage.deliver(from: stage.b(2), to: stage.w(1))
    #expect(stage.acknowledged == [2, 1] && stage.broken.isEmpty && stage.lost.isEmpty)
  }

  // MARK: B-A16

  private func takingOverWithoutClosing(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.ask(.openLedger, of: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.append(1, at: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.append(2, at: 1)
    stage.settle(1, bookies: [1, 2, 3])
    return stage
  }

  @Test func `B-A16: with the old ledger open two writers acknowledge at the same time`() {
    let stage = takingOverWithoutClosing([("chain_close_first", "off")])
    #expect(stage.broken == ["B-I9", "B-I10", "S-2"] && stage.acknowledged == [1, 2])
  }

  @Test func `B-A16, control: the old ledger is closed first`() {
    let stage = takingOverWithoutClosing([])
    #expect(stage.broken.isEmpty && stage.acknowledged == [1])
  }

  // MARK: B-A17

  /// w2 and w3 have both read the list when both append to it.
  private func appendingTwice(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs, brokers: 3)
    for broker in [2, 3] {
      stage.takeOver(broker)
      stage.settle()
    }
    stage.ask(.openLedger, of: 2)
    stage.settle()
    stage.append(1, at: 2)
    stage.settle()
    stage.ask(.openLedger, of: 3)
    stage.settle()
    return stage
  }

  @Test func `B-A17: a list that is not compared loses a ledger`() {
    let stage = appendingTwice([("chain_cas", "off")])
    #expect(stage.broken.isSuperset(of: ["B-I8", "S-2"]) && stage.lost == [1])
    #expect(stage.metadata.chain.links.map(\.ledger) == [1, 3])
  }

  @Test func `B-A17, control: whoever comes second loses`() {
    let stage = appendingTwice([])
    #expect(stage.broken.isEmpty && stage.lost.isEmpty && stage.broker(3).role == .retired)
    #expect(stage.metadata.chain.links.map(\.ledger) == [1, 2])
  }

  // MARK: B-A18

  /// w1 lists its next ledger, and goes on with the one before until it hears that it is listed.
  private func takingOverFromAPreAppender(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.ask(.roll, of: 1)
    stage.deliver(from: stage.w(1), to: stage.store)
    stage.deliver(from: stage.store, to: stage.w(1))
    stage.deliver(from: stage.w(1), to: stage.store)
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.ask(.openLedger, of: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.append(2, at: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.exchange(1, bookies: [1, 2])
    return stage
  }

  @Test func `B-A18: whoever closes the last ledger alone leaves the one before to its writer`() {
    let stage = takingOverFromAPreAppender([("pre_append", "on"), ("fence_last_n", "1")])
    #expect(stage.broken.isSuperset(of: ["B-I9", "B-I10"]) && stage.acknowledged == [2, 1])
  }

  @Test func `B-A18, control: a writer may have listed one ledger more than it closed`() {
    let stage = takingOverFromAPreAppender([("pre_append", "on")])
    #expect(stage.broken.isEmpty && stage.acknowledged == [2] && stage.metadata.chain.links.map(\.ledger) == [1, 2, 3])
  }

  /// Masked: a writer that closes a ledger before it lists the next leaves one open at most.
  @Test func `B-A18, masked: without writers that pre-append the last ledger is enough`() {
    let stage = takingOverFromAPreAppender([("fence_last_n", "1")])
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `a writer that pre-appends goes on in the next ledger with what was not confirmed`() {
    var stage = BookKeeperStage(Self.three + [("pre_append", "on")])
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.lose(1, bookies: [2, 3])
    stage.ask(.roll, of: 1)
    stage.settle()
    #expect(stage.acknowledged == [1] && stage.metadata[1]?.lastEntry == -1 && stage.bookie(3)[2]?[0] != nil)
    #expect(stage.metadata.chain.links.map(\.ledger) == [1, 2] && stage.broken.isEmpty)
  }
}
