import BookKeeperLog
import ClusterModel
import LogBench
import LogTesting
import MachineContract
import Primitives
import Quorums
import Testing

/// The normal path, fencing, recovery and closing, one test for each rule.
@Suite struct BookKeeperPathTests {
  private static let three: [(String, String)] = [("bookies", "3")]

  // MARK: Writing

  @Test func `an entry is acknowledged once an ack quorum has synced it`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.exchange(1, bookies: [1])
    #expect(stage.acknowledged.isEmpty && stage.broker(1).writer?.lac == -1)
    stage.exchange(1, bookies: [2])
    #expect(stage.acknowledged == [1] && stage.broker(1).writer?.lac == 0)
    #expect(stage.broker(1).writer?.pending.isEmpty == true)
    stage.settle()
    #expect((1...3).allSatisfy { stage.bookie($0)[1]?[0] == BenchPayload(1) })
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `entries are acknowledged in order, and the LAC travels with the next add`() {
    var stage = BookKeeperStage([("bookies", "6"), ("ensemble", "5"), ("write_quorum", "2")])
    stage.append(1)
    stage.append(2)
    // Entry 1 is on slots 1 and 2, entry 0 on slots 0 and 1.
    stage.lose(1, bookies: [1])
    stage.exchange(1, bookies: [3, 2])
    #expect(stage.acknowledged.isEmpty && stage.broker(1).writer?.pending.map(\.acks.count) == [1, 2])
    stage.replace(1, by: 4, at: 1)
    #expect(stage.broker(1).writer?.isChanging == false, "b4 has a slot already")
    stage.replace(1, by: 6, at: 1)
    stage.settle()
    #expect(stage.acknowledged == [1, 2] && stage.broker(1).writer?.lac == 1)
    stage.append(3)
    stage.settle()
    #expect(stage.bookie(3)[1]?.lac == 1 && stage.broken.isEmpty)
  }

  @Test func `write sets are consecutive slots, from the entry's number on`() {
    let ensemble = Ensemble([4, 2, 0, 3], isStriped: true)
    let sets = (0..<5).map { entry in (0..<5).filter { ensemble.writeSet(of: entry, writeQuorum: 2).contains($0) } }
    #expect(sets == [[2, 4], [0, 2], [0, 3], [3, 4], [2, 4]])
  }

  @Test func `no more entries are in flight than the window takes`() {
    var stage = BookKeeperStage(Self.three + [("inflight", "1")])
    stage.append(1)
    stage.append(2)
    #expect(stage.broker(1).writer?.lastPushed == 0)
    #expect(stage.bench.appendTargets(in: stage.cluster.view).isEmpty)
    stage.settle()
    #expect(stage.acknowledged == [1, 2] && stage.broker(1).writer?.lac == 1 && stage.bookie(2)[1]?.lac == 0)
  }

  @Test func `who has not got the topic turns appends and reads away`() {
    var stage = BookKeeperStage()
    stage.append(1, at: 2)
    stage.ask(.read(request: 2, from: 1), of: 2)
    #expect(stage.observations.suffix(2) == [.rejected(request: 1), .rejected(request: 2)])
  }

  // MARK: Fencing and recovery

  @Test func `a recovery fences, recovers what was never acknowledged, and closes behind it`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    #expect(stage.metadata[1]?.status == .closed && stage.metadata[1]?.lastEntry == 0)
    #expect((1...3).allSatisfy { stage.bookie($0)[1]?[0] == BenchPayload(1) && stage.bookie($0)[1]?.isFenced == true })
    guard case .recovered = stage.broker(2).role else {
      Issue.record("the list is not closed")
      return
    }
    // The old writer hears FENCED, or OK from a bookie that recovery gave the entry to: neither is an acknowledgement.
    stage.settle()
    #expect(stage.acknowledged.isEmpty || stage.acknowledged == [1])
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `FENCED stops a writer for good, and what it sent stays unanswered`() {
    var stage = BookKeeperStage(Self.three)
    stage.takeOver(2)
    stage.settle()
    #expect(stage.metadata[1]?.lastEntry == -1)
    stage.append(1)
    stage.settle()
    #expect(stage.broker(1).role == .retired && stage.acknowledged.isEmpty)
    #expect(!stage.observations.contains(.rejected(request: 1)))
    #expect((1...3).allSatisfy { stage.bookie($0)[1]?[0] == nil })
    stage.append(2)
    #expect(stage.observations.last == .rejected(request: 2))
  }

  @Test func `a recovery waits for as many fences as no ack quorum can do without`() {
    var stage = BookKeeperStage(Self.three)
    stage.takeOver(2)
    stage.settle(among: [stage.w(2), stage.store])
    stage.exchange(2, bookies: [1])
    #expect(stage.broker(2).recovery?.words == "fences, 1 answered, lac -1")
    stage.exchange(2, bookies: [2])
    #expect(stage.broker(2).recovery?.words == "reads e0")
  }

  @Test func `a recovery begins behind the highest LAC that a bookie was told`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.append(2)
    stage.settle()
    stage.takeOver(2)
    stage.settle(among: [stage.w(2), stage.store])
    stage.exchange(2, bookies: [1, 2])
    #expect(stage.broker(2).recovery?.words == "reads e1")
    stage.settle()
    #expect(stage.metadata[1]?.lastEntry == 1 && stage.broken.isEmpty)
  }

  /// The first recovery has e0 on b1 and, instead of b2, on b4, which nobody else is told; then it gives e1 to b3.
  @Test func `what a recovery wrote back before it died is looked for again`() {
    var stage = BookKeeperStage([("write_quorum", "2")], brokers: 3)
    stage.append(1)
    stage.lose(1, bookies: [2])
    stage.append(2)
    stage.lose(1, bookies: [3])
    for bookie in 1...2 { stage.deliver(from: stage.w(1), to: stage.b(bookie)) }
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.exchange(2, bookies: [1, 3])
    stage.exchange(2, bookies: [1])
    #expect(stage.broker(2).recovery?.words == "writes back e0")
    stage.lose(2, bookies: [2])
    stage.replace(2, by: 4, at: 2)
    stage.exchange(2, bookies: [1, 4])
    stage.exchange(2, bookies: [2, 3])
    #expect(stage.bookie(3)[1]?[1] == BenchPayload(2))
    stage.apply(.crash(stage.w(2), .losePending))
    stage.takeOver(3)
    stage.settle(3, bookies: [])
    stage.exchange(3, bookies: [3, 1])
    #expect(stage.broker(3).recovery?.words == "reads e0")
    stage.settle(3, bookies: [1, 2, 3, 4])
    #expect(stage.metadata[1]?.lastEntry == 1 && stage.broken.isEmpty, "\(stage.violations)")
  }

  @Test func `whoever marks the ledger later makes the earlier recovery give up`() {
    var stage = BookKeeperStage(Self.three, brokers: 3)
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.takeOver(3)
    stage.settle(3, bookies: [])
    #expect(stage.metadata[1]?.status == .inRecovery && stage.metadata[1]?.version == 2)
    stage.settle(2, bookies: [1, 2, 3])
    #expect(stage.broker(2).role == .retired && stage.metadata[1]?.status == .inRecovery)
    stage.settle()
    #expect(stage.metadata[1]?.status == .closed && stage.broken.isEmpty)
  }

  @Test func `a ledger that an earlier recovery closed is left as it is`() {
    var stage = BookKeeperStage(Self.three, brokers: 3)
    stage.append(1)
    stage.takeOver(2)
    stage.settle()
    let closed = stage.metadata[1]
    stage.takeOver(3)
    stage.settle()
    #expect(stage.metadata[1] == closed && stage.broken.isEmpty)
  }

  // MARK: Closing

  @Test func `a writer closes at its LAC and goes on in a new ledger with what was not confirmed`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.append(2)
    stage.exchange(1, bookies: [1])
    stage.lose(1, bookies: [2, 3])
    stage.ask(.roll, of: 1)
    stage.settle()
    #expect(stage.metadata[1]?.lastEntry == 0 && stage.metadata.chain.links.map(\.ledger) == [1, 2])
    #expect(stage.acknowledged == [1, 2] && stage.bookie(1)[2]?[0] == BenchPayload(2))
    #expect(stage.observations.contains(.sealed(epoch: 1)) && stage.observations.contains(.becameLeader(epoch: 2)))
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
  }

  @Test func `a writer whose ledger is being recovered cannot close it`() {
    var stage = BookKeeperStage(Self.three)
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.ask(.roll, of: 1)
    stage.settle(1, bookies: [])
    #expect(stage.broker(1).role == .retired && stage.metadata[1]?.status == .inRecovery)
  }

  @Test func `a close that was done and not heard of is a success when it is repeated`() {
    var stage = BookKeeperStage(Self.three)
    stage.ask(.roll, of: 1)
    guard let question = stage.cluster.inFlight.first else {
      Issue.record("the close was not sent")
      return
    }
    stage.apply(.duplicate(question.id))
    stage.deliver(from: stage.w(1), to: stage.store)
    // The OK is lost; the conflict says what the writer wanted.
    let answers = stage.cluster.inFlight.sorted { $0.id.serial < $1.id.serial }
    stage.apply(.drop(answers[0].id))
    stage.settle()
    #expect(stage.broker(1).writer?.ledger == 2 && stage.broken.isEmpty)
  }

  // MARK: Reading the tail

  @Test func `a tail is told by an owner whose ledger is still the last`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.ask(.read(request: 7, from: 1), of: 1)
    stage.settle()
    #expect(stage.observations.last == .readAnswered(request: 7, tail: observedIndex(1, 0)))
  }

  @Test func `who lost the topic does not tell a tail`() {
    var stage = BookKeeperStage(Self.three)
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.ask(.openLedger, of: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.append(1, at: 2)
    stage.settle(2, bookies: [1, 2, 3])
    stage.ask(.read(request: 7, from: 1), of: 1)
    stage.settle()
    #expect(stage.observations.last == .rejected(request: 7) && stage.acknowledged == [1])
    #expect(stage.broker(1).role == .retired && stage.broken.isEmpty)
  }
}
