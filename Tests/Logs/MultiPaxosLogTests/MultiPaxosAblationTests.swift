import ClusterModel
import LogBench
import LogContract
import MultiPaxosLog
import Primitives
import Quorums
import Testing

/// The ablations: one scripted execution each, run with the weakened knob, where it must break its invariant,
/// and as the control with the sound value, where the same steps must break nothing.
///
/// A compute's start is two elections, so the second compute writes in term 3 and the
/// third in term 5, unless the script starts computes without a sync.
@Suite struct MultiPaxosAblationTests {
  /// Starts a compute with these safekeepers and the pageserver; the others hear nothing.
  private func start(_ compute: String, with safekeepers: String..., in stage: inout MultiPaxosStage) {
    stage.start(compute)
    stage.settle([compute, "pageserver"] + safekeepers)
  }

  /// Nothing that is on its way to or from these arrives.
  private func silence(_ names: String..., in stage: inout MultiPaxosStage) {
    for name in names { stage.lose(name) }
  }

  // MARK: N-A1

  /// A has two records of term 1 that nobody else has; B and C have one of a later term.
  private func choosingByLength(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle()
    stage.append(2)
    stage.settle("P1", "A")
    stage.append(3)
    stage.settle("P1", "A")
    silence("P1", in: &stage)
    start("P2", with: "B", "C", in: &stage)
    stage.append(4, at: "P2")
    stage.settle("P2", "B", "C")
    silence("P2", in: &stage)
    start("P3", with: "A", "B", in: &stage)
    return stage
  }

  @Test func `N-A1: the longer log wins over the later, and a committed record is cut`() {
    let stage = choosingByLength([("donor_rule", "lsn_only")])
    #expect(stage.acknowledged == [1, 4])
    // C1 a step earlier: once A itself follows P3, no quorum with A goes on from what was acknowledged.
    #expect(stage.violations.first?.id == "C1" && stage.firstOfItsOwn == "N-I5")
    #expect(stage.broken.isSuperset(of: ["N-I4", "C2"]))
    #expect(stage.log("B") == "1a 1b 1c")
  }

  @Test func `N-A1, control: the log that was written last wins`() {
    let stage = choosingByLength([])
    #expect(stage.acknowledged == [1, 4] && stage.broken.isEmpty)
    #expect(stage.compute("P3").isServing && stage.log("A") == "1a 3d")
  }

  // MARK: N-A2

  /// Figure 8 of the Raft paper with roles apart: B follows P2, which is gone before it wrote anything; P3 repairs C up
  /// to the end of the first record that A has.
  private func committingBelowTheTerm(_ knobs: Knobs, records: UInt8 = 2) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    for number in 1...records {
      stage.append(number)
      stage.settle("P1", "A")
    }
    silence("P1", in: &stage)
    stage.start("P2")
    stage.settle(["P2", "B", "C"], until: { $0.compute("P2").phase == .elected })
    stage.settle("P2", "B")
    silence("P2", in: &stage)
    stage.start("P3")
    stage.settle(["P3", "A", "C"], until: { $0.log("C") == "1a" })
    stage.sync("C")
    stage.deliver("C", "P3")
    silence("P3", in: &stage)
    start("P4", with: "B", "C", in: &stage)
    stage.append(3, at: "P4")
    stage.settle("P4", "B", "C")
    return stage
  }

  @Test func `N-A2: a record below the term's start that counts as committed is cut`() {
    let stage = committingBelowTheTerm([("commit_requires_term_start", "off")])
    #expect(stage.compute("P3").commitLsn == 2 && stage.firstOfItsOwn == "N-I5")
    #expect(stage.broken.isSuperset(of: ["N-I4", "C2"]) && stage.log("C") == "5c")
  }

  @Test func `N-A2, control: with the rule the same steps commit nothing too early`() {
    let stage = committingBelowTheTerm([])
    #expect(stage.compute("P3").commitLsn == 1 && stage.log("C") == "5c" && stage.broken.isEmpty)
  }

  /// With one record C's log reaches the term's start, its last term is P3's, and B loses the next election.
  @Test(arguments: [[("commit_requires_term_start", "off")], []] as [Knobs])
  func `N-A2, control: a log that reaches the term's start is rightly committed`(knobs: Knobs) {
    let stage = committingBelowTheTerm(knobs, records: 1)
    #expect(stage.compute("P3").commitLsn == 2 && stage.broken.isEmpty)
    #expect(stage.log("C") == "1a 5c" && stage.log("B") == "1a 5c")
  }

  // MARK: N-A3

  /// A has three records of term 1 that nobody else has, C and D two of term 2, D one of term 3; the compute of term 3
  /// repairs A with the first of term 2 and stops. Then A, B and E elect.
  ///
  /// Computes of one election each, whatever image they start from: a sync would have E follow P2, and then it is not A
  /// that wins. N-I9 is broken by that alone.
  private func overwriting(_ knobs: Knobs) -> MultiPaxosStage {
    let oneElection: Knobs = [("sync_before_basebackup", "off"), ("basebackup_check", "off")]
    var stage = MultiPaxosStage(knobs + oneElection + [("acceptors", "5")])
    stage.append(1)
    stage.settle()
    for number in 2...4 as ClosedRange<UInt8> {
      stage.append(number)
      stage.settle("P1", "A")
    }
    silence("P1", in: &stage)
    stage.start("P2")
    stage.settle(["P2", "C", "D", "E", "pageserver"], until: { $0.compute("P2").phase == .elected })
    silence("E", in: &stage)
    stage.append(5, at: "P2")
    stage.append(6, at: "P2")
    stage.settle("P2", "C", "D")
    silence("P2", in: &stage)
    stage.start("P3")
    stage.settle(["P3", "C", "D", "E", "pageserver"], until: { $0.compute("P3").phase == .elected })
    silence("E", in: &stage)
    stage.settle("P3", "C", "D")
    stage.append(7, at: "P3")
    stage.settle("P3", "D")
    for _ in 0..<2 { stage.fire("P3", .heartbeat) }
    stage.settle(["P3", "A", "C", "D"], until: { $0.log("A").hasPrefix("1a 2e") })
    stage.sync("A")
    silence("P3", in: &stage)
    start("P4", with: "A", "B", "E", in: &stage)
    return stage
  }

  /// Nothing that was committed is lost by it: whoever confirmed a record has adopted the term that wrote it, and wins
  /// against A (Sources/Logs/README.md#rules-that-mask-each-other).
  @Test func `N-A3: a log that is written over in place is of two terms at once, and goes on as if of one`() {
    let stage = overwriting([("truncate_at_divergence", "off")])
    #expect(stage.violations.map(\.id).first { $0 != "N-I9" } == "N-I3")
    #expect(stage.log("A") == "1a 2e 1c 1d" && stage.log("B") == "1a 2e 1c 1d")
    #expect(stage.broken == ["N-I3", "N-I9"] && stage.compute("P4").isServing)
  }

  @Test func `N-A3, control: a log is cut before it is written on`() {
    let stage = overwriting([])
    #expect(stage.log("A") == "1a 2e" && stage.broken.isSubset(of: ["N-I9"]))
  }

  // MARK: N-A4

  /// B votes for P1 and stores what it writes, restarts without the terms, and votes in them again.
  private func winningTwice(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs, isEmpty: true)
    start("P1", with: "A", "B", in: &stage)
    stage.append(1)
    stage.settle("P1", "A", "B")
    silence("P1", in: &stage)
    stage.crash("B")
    stage.restart("B")
    start("P2", with: "B", "C", in: &stage)
    return stage
  }

  @Test func `N-A4: a term that is forgotten is won twice, and one confirmation counts for two`() {
    var stage = winningTwice([("persist_vote", "off")])
    #expect(stage.acknowledged == [1] && stage.violations.first?.id == "C8")
    #expect(stage.broken.isSuperset(of: ["N-I1", "N-I2"]))
    #expect(stage.compute("P1").term == 2 && stage.compute("P2").term == 2)
    stage.append(2, at: "P1")
    stage.append(3, at: "P2")
    stage.settle("P2", "B", "C")
    stage.settle("P1", "A", "B", "C")
    stage.beat("P1", "A", "B", "C")
    #expect(stage.broken.isSuperset(of: ["C2", "N-I4"]))
  }

  @Test func `N-A4, control: a term outlives a crash`() {
    let stage = winningTwice([])
    #expect(stage.broken.isEmpty && stage.compute("P2").term == 4)
  }

  // MARK: N-A6

  /// B confirms a record and then loses what it has not synced.
  private func losingAConfirmedRecord(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle("P1", "A", "B", withoutSync: ["B"])
    stage.crash("B")
    silence("P1", in: &stage)
    stage.restart("B")
    start("P2", with: "B", "C", in: &stage)
    stage.append(2, at: "P2")
    stage.settle("P2", "B", "C")
    return stage
  }

  @Test(arguments: ["fsync", "fsync_before_ack"])
  func `N-A6: a record that is confirmed before it is synced is lost after the commit`(knob: String) {
    let stage = losingAConfirmedRecord([(knob, "off")])
    #expect(stage.acknowledged == [1, 2] && stage.broken.isSuperset(of: ["C1", "N-I4"]))
  }

  @Test func `N-A6, control: a record counts once it is synced`() {
    let stage = losingAConfirmedRecord([])
    #expect(stage.acknowledged == [2] && stage.broken.isEmpty)
  }

  // MARK: N-A9

  /// The pageserver has one of two committed records when a compute starts.
  private func startingFromAnOldImage(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle()
    stage.fire("P1", .heartbeat)
    stage.settle()
    stage.append(2)
    stage.settle()
    silence("P1", in: &stage)
    start("P2", with: "A", "B", "C", in: &stage)
    return stage
  }

  @Test func `N-A9: a database starts from an image that lacks what is committed`() {
    let stage = startingFromAnOldImage([("sync_before_basebackup", "off"), ("basebackup_check", "off")])
    #expect(stage.acknowledged == [1, 2] && stage.broken == ["N-I9"])
    #expect(stage.compute("P2").image?.lsn == 2 && stage.compute("P2").termStartLsn == 3)
  }

  @Test(arguments: [[], [("basebackup_check", "off")]] as [Knobs])
  func `N-A9, control: after a sync the image is the log below the term`(knobs: Knobs) {
    let stage = startingFromAnOldImage(knobs)
    #expect(stage.broken.isEmpty && stage.compute("P2").isServing && stage.compute("P2").image?.lsn == 3)
  }

  /// Without the sync the check masks its absence: the compute gives up, and is started again in vain until a
  /// pageserver has got that far by itself.
  @Test func `N-A9, masked: the check alone keeps a compute with an old image from writing, and costs its start`() {
    var stage = startingFromAnOldImage([("sync_before_basebackup", "off")])
    #expect(stage.broken.isEmpty && stage.compute("P2").phase == .down)
    stage.fire("P2", .boot)
    stage.settle("P2", "A", "B", "C", "pageserver")
    #expect(stage.broken.isEmpty && stage.compute("P2").phase == .down)
  }
}
