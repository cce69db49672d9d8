import ClusterModel
import KafkaLog
import LogBench
import LogTesting
import MachineContract
import Primitives
import Testing

/// The ablations from K-A11 on, and the rules without a numbered ablation. See `KafkaCardTests`.
@Suite struct KafkaMoreCardTests {
  private func loseSight(of broker: Int, _ script: inout KafkaScript) {
    script.cut(0, broker)
    script.fence(broker)
    script.settle(0, 1)
  }

  // MARK: K-A11

  private func crashingWhileEligible(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.append(1, at: 1)
    script.settle()
    loseSight(of: 2, &script)
    loseSight(of: 3, &script)
    script.crash(3)
    script.mend()
    script.restart(3)
    script.settle(0, 3)
    script.fence(1)
    return script
  }

  @Test func `K-A11: a crash is taken for a clean shutdown, and an empty log leads`() {
    let script = crashingWhileEligible([("clean_shutdown_marker", "off")])
    #expect(script.leader == 3 && ["K-I11", "K-I2", "K-I1"].allSatisfy { script.broken.contains($0) })
  }

  @Test func `K-A11, control: whoever crashed is not eligible`() {
    var script = crashingWhileEligible([])
    #expect(script.elr == [1] && script.lastKnownELR == [3] && script.leader == nil)
    script.settle()
    #expect(script.leader == 1 && script.broken.isEmpty)
  }

  // MARK: K-A13

  @Test(arguments: ["1", "0"])
  func `K-A13: what only the leader holds is acknowledged, and lost with its leadership`(acks: String) {
    var script = KafkaScript([("acks", acks)])
    for broker in 2...3 { script.cut(1, broker) }
    script.append(1, at: 1)
    #expect(script.acknowledged.count == 1)
    script.cut(0, 1)
    script.fence(1)
    script.settle()
    // Acknowledged is not committed, so that none of the protocol's own laws is broken.
    #expect(script.broken == ["C1"])
  }

  // MARK: K-A14

  private func losing(_ crashes: Int) -> KafkaScript {
    var script = KafkaScript()
    script.cut(1, 3)
    loseSight(of: 3, &script)
    script.append(1, at: 1)
    script.settle()
    for broker in 1...crashes { script.crash(broker) }
    return script
  }

  @Test func `K-A14: as many lossy crashes as there have to be copies`() {
    let script = losing(2)
    #expect(script.acknowledged.count == 1 && script.broken.contains("K-I7"))
    #expect(script.laws.hole(upTo: 1, in: script.cluster.view) == 1, "C3")
  }

  @Test func `K-A14, control: one less loses nothing`() {
    var script = losing(1)
    script.fence(1)
    script.settle()
    #expect(script.leader == 2 && script.log(2) == "a" && script.broken.isEmpty)
    #expect(script.laws.hole(upTo: 1, in: script.cluster.view) == nil)
  }

  // MARK: K-A15

  private func lateAnswers(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.append(3, at: 1)
    script.fence(1)
    script.deliver(0, 3)
    script.deliver(0, 2)
    script.deliver(3, 2)
    // From the leader of before, while the log is still empty.
    script.deliver(1, 3)
    script.append(2, at: 2)
    return script
  }

  @Test func `K-A15: an answer of an earlier epoch is taken, and one fetch is answered twice`() {
    var script = lateAnswers([("match_fetch_reply", "off")])
    #expect(script.log(3) == "c")
    script.deliver(3, 2)
    script.deliver(2, 3, "FetchReply e2 at 0")
    script.deliver(3, 2)
    script.deliver(2, 3, "FetchReply e2 at 1")
    script.deliver(3, 2)
    script.deliver(2, 3, "FetchReply e2 at 0")
    // It has what it confirms with this, and throws it away.
    script.deliver(2, 3, "FetchReply e2 at 1")
    script.deliver(3, 2, "Fetch e2 at 1/e2")
    #expect(script.log(3).isEmpty && script.broken == ["K-I2"])
  }

  @Test func `K-A15, control: only the answer to the last fetch is taken`() {
    var script = lateAnswers([])
    #expect(script.log(3).isEmpty)
    script.settle()
    #expect((1...3).allSatisfy { script.log($0) == "b" } && script.broken.isEmpty)
  }

  // MARK: check_leader_epoch_in_fetch

  /// r3 follows r1 in epoch 1 and r2 in epoch 2; r1 leads again in epoch 3 without having heard of epoch 2.
  private func fetchOfAnEarlierEpoch(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    loseSight(of: 3, &script)
    script.mend()
    script.fire(3, .heartbeat)
    script.settle(0, 3)
    script.lose(0, 1)
    script.append(1, at: 1)
    script.deliver(1, 3)
    script.lose(1, 2)
    script.fence(1)
    script.lose(0, 1)
    script.deliver(0, 2)
    script.deliver(0, 3)
    script.settle(2, 3)
    script.fire(1, .heartbeat)
    script.deliver(1, 0)
    script.lose(0, 1)
    script.fence(2)
    script.deliver(0, 1)
    script.deliver(3, 1, "Fetch e1 at 1/")
    script.settle(0, 1)
    return script
  }

  @Test func `a fetch of an earlier epoch makes in sync who has cut its log since`() {
    let script = fetchOfAnEarlierEpoch([("check_leader_epoch_in_fetch", "off")])
    #expect(script.leads(1) && script.log(3).isEmpty && script.broken == ["K-I2"])
  }

  @Test func `a fetch of an earlier epoch is not served`() {
    let script = fetchOfAnEarlierEpoch([])
    #expect(script.leads(1) && script.isr == [1] && script.broken.isEmpty)
  }
}
