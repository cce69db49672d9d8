import BookKeeperLog
import ClusterModel
import LogBench
import MachineContract
import Quorums
import Testing

/// The ablations of writers, metadata and disks.
@Suite struct BookKeeperStorageCardTests {
  typealias Knobs = [(String, String)]

  private static let three: Knobs = [("bookies", "3")]

  // MARK: B-A11

  /// w2 recovers e1, which was never acknowledged, and closes behind it; then w1 closes at its own LAC.
  private func closingTwice(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.settle()
    stage.append(2)
    stage.exchange(1, bookies: [1])
    stage.lose(1, bookies: [2, 3])
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    #expect(stage.metadata[1]?.lastEntry == 1)
    stage.ask(.roll, of: 1)
    stage.settle(1, bookies: [])
    return stage
  }

  @Test func `B-A11: a close that does not compare moves the end of a closed ledger`() {
    let stage = closingTwice([("metadata_cas", "off")])
    #expect(stage.broken.contains("B-I7") && stage.metadata[1]?.lastEntry == 0)
  }

  @Test func `B-A11, control: a close that compares finds the ledger closed`() {
    let stage = closingTwice([])
    #expect(stage.broken.isEmpty && stage.metadata[1]?.lastEntry == 1 && stage.broker(1).role == .retired)
  }

  // MARK: B-A13

  /// e0 is on b1, which leaves the ensemble, and then on b2.
  private func keepingAnAck(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage([("bookies", "3")] + BookKeeperAblationTests.pairs + knobs)
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.replace(1, by: 3, at: 1)
    stage.settle(1, bookies: [])
    stage.lose(1, bookies: [3])
    stage.exchange(1, bookies: [2])
    return stage
  }

  @Test func `B-A13: an ack of a bookie that left counts, and the fragment has one copy`() {
    var stage = keepingAnAck([("drop_failed_acks", "off")])
    #expect(stage.broken == ["B-I3"] && stage.acknowledged == [1] && stage.lost.isEmpty)
    // One disk less than an ack quorum is what an acknowledged entry has to survive.
    stage.apply(.crash(stage.b(2), .wipeDisk))
    #expect(stage.lost == [1] && stage.broken.contains("B-I2"))
  }

  @Test func `B-A13, control: what a bookie confirmed leaves with it`() {
    let stage = keepingAnAck([])
    #expect(stage.broken.isEmpty && stage.acknowledged.isEmpty)
    #expect(stage.broker(1).writer?.pending.map(\.acks.count) == [1])
  }

  // MARK: B-A14

  /// b1 and b2 are fenced, b3 hears nothing; b2 forgets what it has not synced; then w1 goes on.
  private func forgettingAFence(_ knobs: Knobs, syncing: Bool) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.settle()
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    // Fence, read, write back, and read what is not there.
    for _ in 0..<4 {
      stage.drop(from: stage.w(2), to: stage.b(3))
      stage.deliver(from: stage.w(2), to: stage.b(1))
      stage.deliver(from: stage.w(2), to: stage.b(2), syncing: syncing)
      stage.deliver(from: stage.b(1), to: stage.w(2))
      stage.deliver(from: stage.b(2), to: stage.w(2))
    }
    stage.settle(among: [stage.w(2), stage.store])
    #expect(stage.metadata[1]?.status == .closed && stage.metadata[1]?.lastEntry == 0)
    stage.apply(.crash(stage.b(2), .losePending))
    stage.apply(.restart(stage.b(2)))
    stage.settle(among: [stage.b(2), stage.store])
    stage.append(2)
    stage.settle(1, bookies: [2, 3])
    return stage
  }

  @Test(arguments: ["journal_fsync", "fsync"])
  func `B-A14: a fence that was told and not synced is forgotten`(knob: String) {
    let stage = forgettingAFence([(knob, "off")], syncing: false)
    #expect(stage.broken == ["B-I1", "S-1"] && stage.acknowledged == [1, 2] && stage.lost == [2])
  }

  @Test func `B-A14, control: a fence is synced before it is told`() {
    let stage = forgettingAFence([], syncing: true)
    #expect(stage.broken.isEmpty && stage.acknowledged == [1] && stage.broker(1).role == .retired)
  }

  @Test func `B-A14, control: a bookie in limbo takes nothing for a ledger that it may have promised to refuse`() {
    let stage = forgettingAFence([("journal_fsync", "off"), ("limbo", "on")], syncing: false)
    #expect(stage.broken.isEmpty && stage.acknowledged == [1] && stage.bookie(2).limboEnd == 2)
    #expect(stage.broker(1).role == .retired)
  }

  /// It says that it does not know, which neither ends a ledger nor shows an entry.
  @Test func `a recovery that hears of limbo from too many gives up, and one with a copy goes on`() {
    for (isCopied, ends) in [(false, false), (true, true)] {
      var stage = BookKeeperStage(Self.three + [("journal_fsync", "off"), ("limbo", "on")])
      if isCopied {
        stage.append(1)
        stage.settle()
      }
      for bookie in [1, 2] {
        stage.apply(.crash(stage.b(bookie), .losePending))
        stage.apply(.restart(stage.b(bookie)))
      }
      stage.settle()
      stage.takeOver(2)
      stage.settle()
      // Behind e0 two bookies know nothing for sure.
      #expect(stage.broker(2).role == .retired)
      #expect(stage.metadata[1]?.status == .inRecovery && stage.broken.isEmpty && (ends || !isCopied))
    }
  }

  @Test func `limbo changes nothing for a bookie that syncs`() {
    var stage = BookKeeperStage(Self.three + [("limbo", "on")])
    stage.apply(.crash(stage.b(1), .losePending))
    stage.apply(.restart(stage.b(1)))
    stage.append(1)
    stage.settle()
    #expect(stage.bookie(1).limboEnd == 0 && stage.bookie(1)[1]?[0] == BenchPayload(1))
  }

  // MARK: B-A19

  @Test(arguments: [(1, false), (2, true)])
  func `B-A19: an acknowledged entry outlives one disk less than an ack quorum, and no more`(wipes: Int, isLost: Bool) {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.lose(1, bookies: [3])
    stage.settle()
    #expect(stage.acknowledged == [1])
    for bookie in 1...wipes {
      stage.apply(.crash(stage.b(bookie), .wipeDisk))
      stage.apply(.restart(stage.b(bookie)))
    }
    #expect(stage.lost == (isLost ? [1] : []) && stage.broken.contains("B-I2") == isLost)
    #expect(stage.bench.tolerance.wipes == 1)
    // The disks lost it, not the protocol.
    #expect(!stage.broken.contains("B-I3"))
  }

  @Test func `a bookie with a new disk has no cookie, and answers nobody`() {
    var stage = BookKeeperStage(Self.three)
    stage.apply(.crash(stage.b(1), .wipeDisk))
    stage.apply(.restart(stage.b(1)))
    stage.append(1)
    stage.settle()
    #expect(stage.acknowledged == [1] && stage.bookie(1)[1] == nil && stage.broken.isEmpty)
  }

  // MARK: ack_in_order

  /// e0 is on b3 alone; e1 has an ack quorum.
  private func confirmingOutOfOrder(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.lose(1, bookies: [1, 2])
    stage.append(2)
    stage.exchange(1, bookies: [1, 2])
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2])
    return stage
  }

  @Test func `ack_in_order off: what is acknowledged behind a gap is lost with the gap`() {
    let stage = confirmingOutOfOrder([("ack_in_order", "off")])
    #expect(stage.acknowledged == [2] && stage.broken.isSuperset(of: ["B-I6", "B-I1"]) && stage.lost == [2])
  }

  @Test func `ack_in_order, control: what has a gap before it waits`() {
    let stage = confirmingOutOfOrder([])
    #expect(stage.acknowledged.isEmpty && stage.broken.isEmpty && stage.metadata[1]?.lastEntry == -1)
  }
}
