import ClusterModel
import KafkaLog
import LogBench
import MachineContract
import Primitives
import Testing

/// The ablations: one schedule each, with a rule left out that breaks an invariant, and with it that breaks
/// nothing. Brokers are r1, r2 and r3; r1 leads at the start.
@Suite struct KafkaCardTests {
  /// A broker that the controller does not hear of any more.
  private func loseSight(of broker: Int, _ script: inout KafkaScript) {
    script.cut(0, broker)
    script.fence(broker)
    script.settle(0, 1)
  }

  /// A broker that the controller hears of again.
  private func findAgain(_ broker: Int, _ script: inout KafkaScript) {
    script.fire(broker, .heartbeat)
    script.settle(0, broker)
  }

  // MARK: K-A1

  private func electingUncleanly(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.cut(1, 3)
    loseSight(of: 3, &script)
    script.append(1, at: 1)
    script.settle()
    loseSight(of: 1, &script)
    loseSight(of: 2, &script)
    script.mend()
    findAgain(3, &script)
    findAgain(1, &script)
    findAgain(2, &script)
    script.settle()
    script.append(2, at: script.leader ?? 1)
    script.settle()
    return script
  }

  @Test func `K-A1: a replica that is only alive leads, and what was committed is cut from the others`() {
    let script = electingUncleanly([("unclean_election", "on")])
    #expect(script.broken.first == "K-I1" && script.broken.contains("C1") && script.broken.contains("C2"))
    #expect((1...3).allSatisfy { script.log($0) == "b" })
  }

  @Test func `K-A1, control: nobody leads until a complete replica is back`() {
    let script = electingUncleanly([])
    #expect(script.broken.isEmpty && (1...3).allSatisfy { script.log($0) == "ab" })
  }

  // MARK: K-A2

  private func acknowledgingAlone(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    for broker in 2...3 {
      script.cut(1, broker)
      loseSight(of: broker, &script)
    }
    script.append(1, at: 1)
    script.crash(1)
    return script
  }

  @Test func `K-A2: with one in-sync replica the only copy is lost`() {
    let script = acknowledgingAlone([("min_isr", "1")])
    #expect(script.acknowledged.count == 1 && script.broken.contains("C1") && script.broken.contains("K-I7"))
  }

  @Test func `K-A2, control: with two, the append is turned away`() {
    let script = acknowledgingAlone([])
    #expect(script.rejected == [1] && script.acknowledged.isEmpty && script.broken.isEmpty)
  }

  // MARK: K-A3

  private func lastReplicaStanding(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.append(1, at: 1)
    script.settle()
    loseSight(of: 2, &script)
    loseSight(of: 3, &script)
    script.crash(1)
    script.mend()
    findAgain(2, &script)
    findAgain(3, &script)
    script.restart(1)
    script.settle()
    return script
  }

  @Test(arguments: [("protocol_version", "v3_5"), ("elr", "off")])
  func `K-A3: the last replica standing lost its disk, and leads`(knob: String, value: String) {
    let script = lastReplicaStanding([(knob, value)])
    #expect(script.broken.contains("K-I1") && script.broken.contains("K-I7") && script.leader == 1)
  }

  @Test func `K-A3, control: an eligible replica leads instead`() {
    let script = lastReplicaStanding([])
    #expect(script.broken.isEmpty && script.leader == 3 && script.log(1) == "a")
  }

  // MARK: K-A5

  /// Both crash; r2, which lost its second record, leads first. Broker 2's crash is beyond what `min_isr` 1 tolerates.
  private func cuttingByHighWatermark(_ knobs: Knobs) -> KafkaScript {
    let alone: Knobs = [("replicas", "2"), ("min_isr", "1"), ("clean_shutdown_marker", "off")]
    var script = KafkaScript(alone + knobs)
    script.append(1, at: 1)
    script.settle()
    script.sync(2)
    script.append(2, at: 1)
    script.settle()
    script.fire(1, .checkpoint)
    script.sync(1)
    script.crash(1)
    script.crash(2)
    script.fence(1)
    script.restart(2)
    script.settle()
    script.append(3, at: 2)
    script.restart(1)
    script.settle()
    return script
  }

  @Test func `K-A5: a log that is cut by its own high watermark keeps another record than its leader`() {
    let script = cuttingByHighWatermark([("truncation", "hwm")])
    #expect(script.log(1) == "ab" && script.log(2) == "ac" && script.brokenNow.contains("K-I4"))
  }

  @Test func `K-A5, control: cut by epochs, the logs agree, though what was lost stays lost`() {
    let script = cuttingByHighWatermark([])
    #expect(script.log(1) == "ac" && script.log(2) == "ac" && !script.brokenNow.contains("K-I4"))
  }

  // MARK: K-A7

  private func fetchOfAnEarlierUptime(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    loseSight(of: 3, &script)
    script.append(1, at: 1)
    script.deliver(1, 3)
    script.settle(1, 2)
    script.crash(3)
    script.mend()
    script.restart(3)
    script.settle(0, 3)
    script.settle(0, 1)
    script.deliver(3, 1, "Fetch e1 at 1/")
    script.settle(0, 1)
    return script
  }

  @Test func `K-A7: a replica that lost its log is in sync by what it fetched before`() {
    let script = fetchOfAnEarlierUptime([("check_broker_epoch", "off")])
    #expect(script.isr == [1, 2, 3] && script.broken.contains("K-I2") && script.broken.contains("K-I11"))
  }

  @Test func `K-A7, control: what an earlier uptime fetched does not count`() {
    var script = fetchOfAnEarlierUptime([])
    #expect(script.isr == [1, 2])
    script.settle()
    script.fire(3, .fetch)
    script.settle()
    #expect(script.isr == [1, 2, 3] && script.log(3) == "a" && script.broken.isEmpty)
  }

  // MARK: K-A8

  private func lateChange(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript([("min_isr", "1")] + knobs)
    script.cut(0, 3)
    script.fence(3)
    script.settle(0, 1)
    script.mend()
    findAgain(3, &script)
    script.deliver(0, 1)
    script.fence(1)
    script.deliver(0, 2)
    script.append(1, at: 2)
    script.deliver(0, 1)
    script.deliver(1, 0, "Heartbeat")
    script.deliver(1, 0, "AlterPartition")
    return script
  }

  @Test func `K-A8: a leader of before adds whoever was in sync with it`() {
    let script = lateChange([("check_partition_epoch", "off")])
    #expect(script.isr == [1, 2, 3] && script.acknowledged.count == 1 && script.broken.contains("K-I2"))
    #expect(script.broken.contains("S-2"))
  }

  @Test func `K-A8, control: its proposal is of a state that is over`() {
    var script = lateChange([])
    #expect(script.isr == [2])
    script.settle()
    script.fire(1, .fetch)
    script.fire(3, .fetch)
    script.settle()
    #expect(script.isr == [1, 2, 3] && script.broken.isEmpty)
  }

  // MARK: K-A10

  private func goneAndBack(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.append(1, at: 1)
    script.settle()
    script.apply(.invoke(script.controllerID, .reassign([script.id(1), script.id(2)])))
    script.deliver(0, 3)
    script.apply(.invoke(script.controllerID, .reassign([script.id(1), script.id(2), script.id(3)])))
    // The leader hears of both changes at once.
    let newest = script.flight.last { $0.from == script.controllerID && $0.to == script.id(1) }
    newest.map { _ = script.apply(.deliver($0.id)) }
    script.settle(0, 1)
    return script
  }

  @Test func `K-A10: what a replica had fetched before it was moved away makes it in sync when it is back`() {
    let script = goneAndBack([("fetch_in_current_epoch", "off")])
    #expect(script.log(3).isEmpty && script.isr == [1, 2, 3] && script.broken.contains("K-I2"))
  }

  @Test func `K-A10, control: it has to fetch in the new epoch`() {
    var script = goneAndBack([])
    #expect(script.isr == [1, 2])
    script.settle()
    #expect(script.isr == [1, 2, 3] && script.log(3) == "a" && script.broken.isEmpty)
    #expect(!script.partition.isBeingReassigned)
  }
}
