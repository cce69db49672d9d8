import BookKeeperLog
import ClusterModel
import LogBench
import Testing

/// The ablations of fencing and recovery: one scripted execution each, run with the weakened knob, where it must
/// break its invariant, and as the control with the sound value, where the same steps must break nothing.
@Suite struct BookKeeperAblationTests {
  typealias Knobs = [(String, String)]

  private static let three: Knobs = [("bookies", "3")]
  /// Every bookie of an ensemble of two has every entry.
  static let pairs: Knobs = [("ensemble", "2"), ("write_quorum", "2"), ("ack_quorum", "2")]

  // MARK: B-A1

  private func readingBehindTheFence(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.lose(1, bookies: [1])
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.exchange(2, bookies: [1])
    stage.deliver(from: stage.w(1), to: stage.b(2))
    // The fence to b3 is lost; with b2's answer there are two.
    stage.drop(from: stage.w(2), to: stage.b(3))
    stage.exchange(2, bookies: [2])
    #expect(stage.broker(2).recovery?.words == "reads e0")
    // b1 and b3 have nothing; b2 is slow.
    stage.exchange(2, bookies: [1, 3])
    stage.settle(2, bookies: [])
    stage.deliver(from: stage.b(2), to: stage.w(1))
    stage.exchange(1, bookies: [3])
    return stage
  }

  @Test func `B-A1: reads that do not fence let a writer confirm an entry that the recovery did not see`() {
    let stage = readingBehindTheFence([("recovery_reads_fence", "off")])
    #expect(stage.broken == ["B-I1"] && stage.lost == [1] && stage.metadata[1]?.lastEntry == -1)
  }

  @Test func `B-A1, control: whoever says that it has nothing will take nothing`() {
    let stage = readingBehindTheFence([])
    #expect(stage.broken.isEmpty && stage.acknowledged.isEmpty && stage.metadata[1]?.lastEntry == -1)
    #expect(stage.broker(1).role == .retired)
  }

  // MARK: B-A2

  /// Three fragments of which the last holds nothing, then a recovery. With `recovery_start: zero` it begins at an
  /// entry of the first one, and loses b5 while it writes that entry back.
  private func recoveringBehindFragments(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage([("bookies", "6")] + Self.pairs + knobs)
    stage.append(1)
    stage.settle()
    stage.replace(1, by: 3, at: 1)
    stage.settle()
    stage.append(2)
    stage.settle()
    for (failed, spare) in [(2, 4), (3, 5)] {
      stage.replace(failed, by: spare, at: 1)
      stage.settle(1, bookies: [])
    }
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3, 4])
    stage.replace(5, by: 6, at: 2)
    stage.settle(2, bookies: [1, 2, 3, 4, 6])
    return stage
  }

  @Test func `B-A2: a recovery from entry 0 begins a fragment before the last one`() {
    let stage = recoveringBehindFragments([("recovery_start", "zero")])
    #expect(stage.broken.contains("B-I5") && stage.metadata[1]?.fragments.map(\.firstEntry) == [0, 1, 2, 0])
  }

  @Test func `B-A2, control: everything before the last fragment is confirmed already`() {
    let stage = recoveringBehindFragments([])
    #expect(stage.broken.isEmpty && stage.metadata[1]?.lastEntry == 1 && stage.lost.isEmpty)
    #expect(stage.metadata[1]?.fragments.map(\.firstEntry) == [0, 1, 2])
  }

  // MARK: B-A4

  /// No bookie beyond the coverage is fenced by a fence.
  private func fencingTooFew(_ coverage: Int, _ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + [("fence_coverage", "\(coverage)")] + knobs)
    stage.append(1)
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    for bookie in (coverage + 1)...3 { stage.dropFence(2, bookie: bookie) }
    stage.exchange(2, bookies: [1])
    stage.exchange(2, bookies: [1, 2])
    stage.settle(2, bookies: [])
    stage.exchange(1, bookies: [3, 2, 1])
    return stage
  }

  @Test(arguments: [1, 0])
  func `B-A4, negative control: with too few fences the reads of a recovery still fence`(coverage: Int) {
    let stage = fencingTooFew(coverage, [])
    #expect(stage.broken.isEmpty && stage.acknowledged.isEmpty && stage.metadata[1]?.status == .closed)
  }

  @Test(arguments: [1, 0])
  func `B-A4 with B-A1: neither fences nor reads stop the writer`(coverage: Int) {
    let stage = fencingTooFew(coverage, [("recovery_reads_fence", "off")])
    #expect(stage.broken == ["B-I1", "S-1"] && stage.lost == [1])
  }

  // MARK: B-A7 and B-A8

  /// e0 is on b1 and b2. The first recovery exchanges both, and dies before the new ones have anything.
  private func dyingBetweenEnsembles(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.pairs + knobs, brokers: 3)
    stage.append(1)
    stage.settle()
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.exchange(2, bookies: [1])
    stage.exchange(2, bookies: [1])
    #expect(stage.broker(2).recovery?.words == "writes back e0")
    stage.replace(1, by: 3, at: 2)
    stage.settle(2, bookies: [])
    stage.replace(2, by: 4, at: 2)
    stage.settle(2, bookies: [])
    stage.lose(2, bookies: [1, 2, 3, 4])
    stage.apply(.crash(stage.w(2), .losePending))
    stage.takeOver(3)
    stage.settle(3, bookies: [1, 2, 3, 4])
    return stage
  }

  @Test func `B-A7: bookies that a recovery publishes before they have anything hide what was acknowledged`() {
    let stage = dyingBetweenEnsembles([("recovery_ensemble_change", "eager")])
    #expect(stage.broken.contains("B-I1") && stage.lost == [1] && stage.metadata[1]?.lastEntry == -1)
    #expect(stage.hadHole)
  }

  @Test func `B-A7, control: until a recovery closes the ledger, others read the bookies of its writer`() {
    let stage = dyingBetweenEnsembles([])
    #expect(!stage.hadHole && stage.broken.isEmpty && stage.lost.isEmpty && stage.metadata[1]?.lastEntry == 0)
  }

  /// e0 and e1 are on b1 and b2. The recovery writes e0 to others, and then looks for e1.
  private func readingAfterExchange(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.pairs + knobs)
    stage.append(1)
    stage.append(2)
    stage.settle()
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.exchange(2, bookies: [1])
    stage.exchange(2, bookies: [1])
    stage.lose(2, bookies: [1, 2])
    stage.replace(1, by: 3, at: 2)
    stage.replace(2, by: 4, at: 2)
    stage.settle(2, bookies: [1, 2, 3, 4])
    return stage
  }

  @Test func `B-A8: a recovery that reads the bookies it writes to misses what the old ones have`() {
    let stage = readingAfterExchange([("recovery_read_target", "current")])
    #expect(stage.broken.contains("B-I1") && stage.lost == [2] && stage.metadata[1]?.lastEntry == 0)
  }

  @Test func `B-A8, control: a recovery reads the bookies of the metadata at its start`() {
    let stage = readingAfterExchange([])
    #expect(stage.broken.isEmpty && stage.lost.isEmpty && stage.metadata[1]?.lastEntry == 1)
  }

  // MARK: Knobs without a numbered ablation

  @Test(arguments: ["fencing_on", "fence_unknown_ledger"])
  func `bookies that do not fence what they do not hold take what comes after the end`(knob: String) {
    var stage = BookKeeperStage(Self.three + [(knob, "off")])
    scriptLateArrival(&stage)
    #expect(stage.broken == ["B-I1", "S-1"] && stage.lost == [1])
  }

  @Test func `control: a fence holds for a ledger of which the bookie has nothing`() {
    var stage = BookKeeperStage(Self.three)
    scriptLateArrival(&stage)
    #expect(stage.broken.isEmpty && stage.acknowledged.isEmpty && stage.broker(1).role == .retired)
  }

  private func scriptLateArrival(_ stage: inout BookKeeperStage) {
    stage.takeOver(2)
    stage.settle()
    #expect(stage.metadata[1]?.lastEntry == -1)
    stage.append(1)
    stage.settle()
  }

  /// e0 has its ack quorum on b2 and b3; b1 answers first.
  private func missingOnOne(_ knobs: Knobs) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.three + knobs)
    stage.append(1)
    stage.lose(1, bookies: [1])
    stage.settle()
    stage.takeOver(2)
    stage.settle(2, bookies: [])
    stage.exchange(2, bookies: [1, 2])
    stage.exchange(2, bookies: [1])
    stage.settle()
    return stage
  }

  @Test func `recovery_negative_threshold 1: one bookie without an entry ends a ledger that an ack quorum holds`() {
    let stage = missingOnOne([("recovery_negative_threshold", "1")])
    #expect(stage.broken.contains("B-I1") && stage.lost == [1])
  }

  @Test func `recovery_negative_threshold, control`() {
    let stage = missingOnOne([])
    #expect(stage.broken.isEmpty && stage.acknowledged == [1] && stage.metadata[1]?.lastEntry == 0)
  }

  /// Nothing is lost by asking for more copies, and nothing by asking for one: what has one copy was never
  /// acknowledged. It costs progress: one copy, one bookie without and one that is down decide nothing.
  @Test(arguments: [("1", true), ("ack_quorum", false)])
  func `recovery_read_positive: more copies to believe in are more to wait for`(copies: String, goesOn: Bool) {
    var stage = BookKeeperStage(Self.three + [("recovery_read_positive", copies)])
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.lose(1, bookies: [2, 3])
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2])
    #expect(stage.broken.isEmpty)
    #expect((stage.metadata[1]?.status == .closed) == goesOn)
    stage.settle()
    #expect(stage.broken.isEmpty && stage.metadata[1]?.status == .closed)
    #expect(stage.metadata[1]?.lastEntry == (goesOn ? 0 : -1))
  }
}
