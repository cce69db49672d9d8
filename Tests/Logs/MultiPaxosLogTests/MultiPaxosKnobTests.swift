import ClusterModel
import LogBench
import LogContract
import MultiPaxosLog
import Primitives
import Testing

/// The knobs without a numbered ablation, each with the execution that shows what it is for, and its control.
@Suite struct MultiPaxosKnobTests {
  // MARK: quorum

  private func committingAlone(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    stage.append(2, at: "P2")
    stage.settle("P2", "B", "C")
    return stage
  }

  @Test(arguments: ["0", "1"]) func `quorum: quorums that need not meet lose what one of them committed`(size: String) {
    let stage = committingAlone([("quorum", size)])
    #expect(!stage.bench.configuration.warnings.isEmpty)
    #expect(stage.acknowledged == [1, 2] && stage.broken.isSuperset(of: ["C1", "N-I4"]), "\(stage.broken)")
  }

  @Test func `quorum, control: majorities meet`() {
    let stage = committingAlone([])
    #expect(stage.acknowledged == [2] && stage.broken.isEmpty)
  }

  @Test func `quorum 3: safe, and one safekeeper that is down stops everything`() {
    var stage = MultiPaxosStage([("quorum", "3")])
    stage.crash("C")
    stage.append(1)
    stage.settle()
    #expect(stage.acknowledged.isEmpty && stage.broken.isEmpty)
    stage.restart("C")
    stage.beat("P1", "A", "B", "C")
    #expect(stage.acknowledged == [1] && stage.broken.isEmpty)
  }

  // MARK: reject_old_term_append

  /// B votes for P2, and then gets a record of P1's.
  private func writingAfterTheVote(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle("P1", "A")
    let late = stage.flight.first { $0.from == stage.machine("P1") && $0.to == stage.machine("B") }
    stage.start("P2")
    stage.settle(["P2", "B", "C"], until: { $0.compute("P2").phase == .elected })
    if let late { stage.apply(.deliver(late.id)) }
    stage.sync("B")
    stage.deliver("B", "P1")
    stage.settle("P2", "B", "C", "pageserver")
    stage.beat("P2", "B", "C")
    stage.settle("P2", "B", "C", "pageserver")
    stage.append(2, at: "P2")
    stage.settle("P2", "B", "C")
    return stage
  }

  @Test func `reject_old_term_append: a vote that binds nobody loses what was committed after it`() {
    let stage = writingAfterTheVote([("reject_old_term_append", "off")])
    #expect(stage.acknowledged.first == 1 && stage.broken.contains("C1"), "\(stage.broken)")
  }

  @Test func `reject_old_term_append, control: who voted takes nothing of an earlier term, and says so`() {
    let stage = writingAfterTheVote([])
    #expect(stage.acknowledged == [2] && stage.compute("P1").phase == .down && stage.broken.isEmpty)
  }

  // MARK: learner_bound

  private func readingEarly(_ knobs: Knobs) -> MultiPaxosStage {
    var stage = MultiPaxosStage(knobs)
    stage.append(1)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.settle("A", "pageserver")
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    return stage
  }

  @Test func `learner_bound: a learner that reads what is only on a disk reads what is never committed`() {
    let stage = readingEarly([("learner_bound", "flush")])
    #expect(stage.firstOfItsOwn == "N-I8" && stage.pageserver.wal.end == 2)
  }

  @Test func `learner_bound, control: learners read what is committed`() {
    let stage = readingEarly([])
    #expect(stage.broken.isEmpty && stage.pageserver.wal.end == 1)
  }

  // MARK: Every knob

  @Test func `every knob and setting takes its values, and has a card or a test`() {
    let tested = [
      "quorum", "fsync_before_ack", "persist_vote", "donor_rule", "commit_requires_term_start",
      "truncate_at_divergence", "reject_old_term_append", "learner_bound", "sync_before_basebackup",
      "basebackup_check", "membership", "finish_change_log_sync", "finish_change_term_sync",
      "finish_change_old_majority", "upload_before_trim",
    ]
    #expect(MultiPaxosConfiguration.knobs.map(\.name) == tested)
    #expect(MultiPaxosConfiguration.settings.map(\.name) == ["acceptors", "learners", "fsync", "trim"])
    for knob in MultiPaxosConfiguration.knobs + MultiPaxosConfiguration.settings {
      var configuration = MultiPaxosConfiguration()
      #expect(knob.value(in: configuration) == knob.values[0])
      #expect(!knob.set("nonsense", in: &configuration))
      for value in knob.values where !value.contains("...") { #expect(knob.set(value, in: &configuration)) }
    }
  }
}
