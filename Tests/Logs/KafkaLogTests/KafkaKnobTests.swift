import ClusterModel
import KafkaLog
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

/// The rules without a numbered ablation: left out, and kept.
@Suite struct KafkaKnobTests {
  private func loseSight(of broker: Int, _ script: inout KafkaScript) {
    script.cut(0, broker)
    script.fence(broker)
    script.settle(0, 1)
  }

  // MARK: hwm_requires_min_isr

  private func committingAlone(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    for broker in 2...3 { script.cut(1, broker) }
    script.append(1, at: 1)
    for broker in 2...3 { loseSight(of: broker, &script) }
    script.mend()
    script.fire(3, .heartbeat)
    script.settle(0, 3)
    return script
  }

  @Test func `hwm_requires_min_isr: off, a leader commits alone while others are eligible`() {
    let script = committingAlone([("hwm_requires_min_isr", "off")])
    #expect(script[1].highWatermark == 1 && script.broken == ["K-I2"])
    #expect(script.acknowledged.isEmpty, "too few copies for a producer that waits for all")
  }

  @Test func `hwm_requires_min_isr: on, the high watermark stands still`() {
    let script = committingAlone([])
    #expect(script[1].highWatermark == 0 && script.elr == [3] && script.broken.isEmpty)
  }

  // MARK: maximal_isr

  private func committingWithoutTheProposed(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    loseSight(of: 3, &script)
    script.mend()
    script.fire(3, .heartbeat)
    script.settle(0, 3)
    script.deliver(0, 1)
    script.deliver(1, 0, "AlterPartition")
    script.append(1, at: 1)
    script.settle(1, 2)
    return script
  }

  @Test func `maximal_isr: off, a replica may lead that the leader does not count yet`() {
    #expect(committingWithoutTheProposed([("maximal_isr", "off")]).broken == ["K-I2"])
  }

  @Test func `maximal_isr: on, whoever is proposed counts at once`() {
    var script = committingWithoutTheProposed([])
    #expect(script.isr == [1, 2, 3] && script.acknowledged.isEmpty)
    script.settle()
    #expect(script.acknowledged.count == 1 && script.broken.isEmpty)
  }

  // MARK: leso_check

  /// r2 leads with a high watermark older than its predecessor's, and r3 is out of sync and empty.
  private func newLeader(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.cut(1, 3)
    loseSight(of: 3, &script)
    script.append(1, at: 1)
    script.settle(1, 2)
    script.mend()
    script.fire(3, .heartbeat)
    script.settle(0, 3)
    script.fence(1)
    script.deliver(0, 2)
    script.settle(0, 3)
    script.deliver(3, 2, "Fetch e2")
    script.settle(0, 2)
    return script
  }

  @Test func `leso_check: off, a replica is in sync that lacks what the predecessor committed`() {
    let script = newLeader([("leso_check", "off")])
    #expect(script.isr == [2, 3] && script.broken == ["K-I2"])
  }

  /// r2 leads, r3 has caught up with it, and r2 does not know yet that its predecessor had committed all of this.
  private func readingFromNewLeader(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.append(1, at: 1)
    script.deliver(1, 3)
    script.cut(1, 3)
    script.settle(1, 3)
    loseSight(of: 3, &script)
    script.append(2, at: 1)
    script.settle(1, 2)
    script.mend()
    script.fire(3, .heartbeat)
    script.settle(0, 3)
    script.fence(1)
    script.deliver(0, 2)
    script.deliver(0, 3)
    script.read(9, at: 2)
    script.deliver(3, 2, "Fetch e2 at 1")
    script.deliver(2, 3)
    return script
  }

  @Test func `leso_check: off, a new leader tells an old tail`() {
    var script = readingFromNewLeader([("leso_check", "off")])
    script.deliver(2, 0, "AlterPartition")
    script.deliver(0, 2)
    #expect(script.acknowledged.count == 2 && script.reads.map(\.tail) == [1] && script.broken == ["C6"])
  }

  @Test func `leso_check: on, a new leader tells no tail before it is known`() {
    var script = readingFromNewLeader([])
    #expect(script.reads.isEmpty)
    script.settle()
    #expect(script.reads.map(\.tail) == [2] && script.broken.isEmpty)
  }

  @Test func `leso_check: on, the start of the epoch has to be reached`() {
    var script = newLeader([])
    #expect(script.isr == [2] && script.elr == [1])
    script.settle()
    #expect(script.log(3) == "a" && script.isr.contains(3) && script.broken.isEmpty)
  }

  // MARK: truncation

  @Test func `truncation: none, logs go on from different beginnings`() {
    var script = KafkaScript([("truncation", "none")])
    for broker in 2...3 { script.cut(1, broker) }
    script.append(1, at: 1)
    script.fence(1)
    script.settle()
    script.mend()
    script.append(2, at: 2)
    script.fire(1, .fetch)
    script.settle()
    script.fire(2, .fetchWait)
    script.settle()
    #expect(script.log(1) == "a" && script.log(2) == "b")
    script.append(3, at: 2)
    script.settle()
    script.fire(2, .fetchWait)
    script.settle()
    #expect(script.broken.contains("K-I4"))
  }

  // MARK: idempotence

  private func repeating(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    for _ in 1...2 { script.append(1, at: 1) }
    script.settle()
    return script
  }

  @Test func `idempotence: off, a repeated append is stored twice`() {
    #expect(repeating([("idempotence", "off")]).log(1) == "aa")
  }

  @Test func `idempotence: on, it is recognised, before and after it is committed and by the next leader`() {
    var script = repeating([])
    #expect(script.log(1) == "a" && script.acknowledged.count == 1)
    script.append(1, at: 1)
    #expect(script.acknowledged.count == 2)
    script.fence(1)
    script.settle()
    script.append(1, at: 2)
    script.settle()
    #expect(script.log(2) == "a" && script.acknowledged.count == 3 && script.broken.isEmpty)
  }

  // MARK: follower_reads

  @Test(arguments: [("off", 0), ("on", 2)])
  func `follower_reads: what followers give is old, and never wrong`(value: String, followers: Int) {
    var script = KafkaScript([("follower_reads", value)])
    script.append(1, at: 1)
    script.settle()
    script.fire(1, .fetchWait)
    script.settle()
    #expect(script.consumed.count == 1 + followers && script.broken.isEmpty)
  }
}
