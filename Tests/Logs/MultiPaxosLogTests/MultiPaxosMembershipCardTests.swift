import ClusterModel
import LogBench
import LogContract
import LogTesting
import MultiPaxosLog
import Primitives
import Quorums
import Testing

/// N-A11 and the ways to change the set of safekeepers: from {A} to {B}, the smallest change there is.
@Suite struct MultiPaxosMembershipCardTests {
  private func oneToAnother(_ knobs: Knobs, isEmpty: Bool = false) -> MultiPaxosStage {
    MultiPaxosStage(knobs + [("acceptors", "1")], spares: 1, isEmpty: isEmpty)
  }

  private func change(_ stage: inout MultiPaxosStage, among safekeepers: String...) {
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet().adding(1))))
    stage.settle(["controller"] + safekeepers)
  }

  // MARK: N-A11 (i)

  private func changingWithARecord(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = oneToAnother(knobs)
    stage.append(1)
    stage.settle()
    change(&stage, among: "A", "B")
    stage.lose("P1")
    stage.start("P2")
    stage.settle("P2", "B", "pageserver")
    stage.append(2, at: "P2")
    stage.settle("P2", "B")
    return stage
  }

  @Test func `N-A11 i: a new set that lacks the log commits over it`() {
    let stage = changingWithARecord([("finish_change_log_sync", "off")])
    #expect(stage.acknowledged == [1, 2] && stage.broken.isSuperset(of: ["C1", "N-I4"]))
  }

  @Test func `N-A11 i, control: the new set is given the log first`() {
    let stage = changingWithARecord([])
    #expect(stage.acknowledged == [1, 2] && stage.log("B") == "1a 3b" && stage.broken.isEmpty)
    #expect(stage.controller.register.newMembers == nil)
  }

  /// One write from one set to the other is the same change with no condition at all.
  @Test func `membership direct: the new set lacks the log`() {
    let stage = changingWithARecord([("membership", "direct")])
    #expect(stage.acknowledged == [1, 2] && stage.broken.isSuperset(of: ["C1", "N-I4", "S-2"]))
  }

  @Test func `membership static: nothing changes`() {
    let stage = changingWithARecord([("membership", "static")])
    #expect(stage.controller.register.generation == 1 && stage.broken.isEmpty)
    #expect(stage.bench.requests(in: stage.cluster.view).allSatisfy { $0.budget != .reconfigurations })
  }

  // MARK: N-A11 (ii)

  /// A votes for P1 in term 1 and stores nothing of it; the term is not in its log, so it is not copied with it.
  private func changingWithAVote(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = oneToAnother(knobs, isEmpty: true)
    stage.start("P1")
    stage.settle(["P1", "A"], until: { $0.compute("P1").phase == .elected })
    stage.lose("P1")
    change(&stage, among: "A", "B")
    stage.start("P2")
    stage.settle("P2", "B", "pageserver")
    return stage
  }

  @Test func `N-A11 ii: a new set that does not know of a vote gives it again`() {
    let stage = changingWithAVote([("finish_change_term_sync", "off")])
    #expect(stage.firstOfItsOwn == "N-I1" && stage.broken.contains("N-I2"))
  }

  @Test func `N-A11 ii, control: the new set knows the highest term that the old one voted in`() {
    let stage = changingWithAVote([])
    #expect(stage.broken.isEmpty && stage.safekeeper("B").control.term == 3 && stage.compute("P2").isServing)
  }

  // MARK: N-A11 (iii)

  /// A goes on in the old configuration, where P1 commits alone.
  private func changingBehindAsBack(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = oneToAnother(knobs)
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet().adding(1))))
    stage.settle(["controller", "A", "B"], until: { $0.controller.register.generation == 3 })
    stage.settle("controller", "B")
    stage.append(1)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.start("P2")
    stage.settle("P2", "B", "pageserver")
    stage.append(2, at: "P2")
    stage.settle("P2", "B")
    return stage
  }

  @Test func `N-A11 iii: an old set that was not told commits on`() {
    let stage = changingBehindAsBack([("finish_change_old_majority", "off")])
    #expect(stage.acknowledged == [1, 2] && stage.broken.isSuperset(of: ["C1", "N-I4", "S-2"]))
  }

  @Test func `N-A11 iii, control: an old set that follows the joint configuration refuses the old one's WAL`() {
    let stage = changingBehindAsBack([])
    #expect(stage.acknowledged == [2] && stage.broken.isEmpty)
  }
}
