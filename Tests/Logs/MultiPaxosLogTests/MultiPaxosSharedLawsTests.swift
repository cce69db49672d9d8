import LogBench
import MultiPaxosLog
import Testing

/// The laws that every log shares, S-1, S-2 and C3: each broken where a rule is left out, and kept by the same steps
/// with the rule. A change of the safekeepers that breaks S-2 is in `MultiPaxosMembershipCardTests`.
@Suite struct MultiPaxosSharedLawsTests {
  /// P2 is elected by B and C; P1 hears of nothing, serves on, and takes an append.
  private func servingOnAfterAnElection(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    stage.append(1)
    stage.settle("P1", "A")
    return stage
  }

  @Test func `S-1: a compute that one safekeeper is enough for acknowledges after its term is over`() {
    let stage = servingOnAfterAnElection([("quorum", "1")])
    #expect(stage.acknowledged == [1] && stage.broken.contains("S-1"), "\(stage.broken)")
  }

  @Test func `S-1, control: without those that voted nothing is committed`() {
    let stage = servingOnAfterAnElection([])
    #expect(stage.compute("P1").isServing && stage.compute("P2").isServing)
    #expect(stage.acknowledged.isEmpty && stage.broken.isEmpty)
  }

  @Test(arguments: [([("quorum", "1")], true), ([], false)] as [(Knobs, Bool)])
  func `S-2: a compute that one safekeeper elects leaves the one before in office`(knobs: Knobs, isBroken: Bool) {
    var stage = MultiPaxosStage(knobs)
    stage.start("P2")
    stage.settle("P2", "B", "pageserver")
    #expect((stage.compute("P2").phase == .elected) == isBroken && stage.broken == (isBroken ? ["S-2"] : []))
  }

  /// B confirms the record, votes for P2, and only then is P1 reached by the answer.
  @Test func `S-1: what was confirmed before the vote is rightly acknowledged after it`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle("P1", "A")
    stage.deliver("P1", "B")
    stage.sync("B")
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    #expect(stage.compute("P2").isServing && stage.acknowledged.isEmpty)
    stage.deliver("B", "P1")
    #expect(stage.acknowledged == [1] && stage.broken.isEmpty, "\(stage.broken)")
  }

  /// Two of three confirm a record before it is synced, and lose it.
  @Test(arguments: [("off", true), ("on", false)])
  func `C3: a record is gone with the last copy that an election could go on from`(fsync: String, isBroken: Bool) {
    var stage = MultiPaxosStage([("fsync_before_ack", fsync)])
    stage.append(1)
    stage.settle(["P1", "A", "B"], withoutSync: ["A", "B"])
    #expect(stage.acknowledged.isEmpty != isBroken)
    for safekeeper in ["A", "B"] { stage.crash(safekeeper) }
    #expect(stage.broken.contains("C3") == isBroken, "\(stage.broken)")
  }
}
