import BookKeeperLog
import ClusterModel
import LogBench
import Quorums
import Testing

/// A broker that crashes while a write of its is on the way to the metadata store, takes over again, and is then told
/// that the old write was done: it must not take that for an answer to the new one, which has the same version.
@Suite struct BookKeeperEarlierLifeTests {
  private func isWrite(_ message: BookKeeper.Message) -> Bool {
    switch message {
    case .ask(.writeLedger), .ask(.writeChain): true
    case .ask, .add, .added, .fence, .fenced, .readEntry, .entryRead, .answer, .client: false
    }
  }

  /// w2 starts again and gets the topic, while what it wrote before stays on its way.
  private func takeOverAgain(_ stage: inout BookKeeperStage) {
    stage.apply(.crash(stage.w(2), .losePending))
    stage.apply(.restart(stage.w(2)))
    stage.takeOver(2)
    stage.deliver(from: stage.w(2), to: stage.store) { !isWrite($0) }
    stage.deliver(from: stage.store, to: stage.w(2))
  }

  @Test func `a ledger that an earlier life closed is not recovered again`() {
    var stage = BookKeeperStage([("bookies", "3")])
    stage.append(1)
    stage.lose(1, bookies: [1, 2])
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    // b1 and b2 have nothing, so the ledger ends before the entry of b3.
    for _ in 0..<2 { stage.exchange(2, bookies: [1, 2]) }
    #expect(stage.broker(2).recovery?.words == "closes at -1")
    stage.lose(2, bookies: [3])
    stage.deliver(from: stage.w(1), to: stage.b(3))
    takeOverAgain(&stage)
    stage.settle(2, bookies: [])
    // b3 would be the first to answer.
    for _ in 0..<2 { stage.exchange(2, bookies: [3, 1]) }
    stage.settle()
    #expect(stage.metadata[1]?.status == .closed && stage.metadata[1]?.lastEntry == -1)
    #expect(stage.broken.isEmpty, "\(stage.violations)")
  }

  @Test func `a ledger that an earlier life listed is not taken for the new one`() {
    var stage = BookKeeperStage([("bookies", "3")])
    stage.takeOver(2)
    stage.settle()
    stage.ask(.openLedger, of: 2)
    stage.deliver(from: stage.w(2), to: stage.store)
    stage.deliver(from: stage.store, to: stage.w(2))
    takeOverAgain(&stage)
    stage.ask(.openLedger, of: 2)
    stage.deliver(from: stage.w(2), to: stage.store) { !isWrite($0) }
    stage.deliver(from: stage.store, to: stage.w(2))
    // The old list arrives first.
    stage.settle()
    #expect(stage.metadata.chain.links.map(\.ledger) == [1, 2])
    stage.append(1, at: 2)
    stage.settle()
    #expect(stage.broken.isEmpty && stage.lost.isEmpty, "\(stage.violations)")
  }
}
