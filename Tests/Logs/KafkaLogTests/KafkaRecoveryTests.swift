import ClusterModel
import KafkaLog
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

/// What is done where no complete replica is known (KIP-966), and reassignment.
@Suite struct KafkaRecoveryTests {
  /// In sync are r1 and r2, both crash, and r3 is alive with nothing.
  private func losingEverybody(_ knobs: Knobs, losing lost: [Int] = []) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.cut(1, 3)
    script.cut(0, 3)
    script.fence(3)
    script.settle(0, 1)
    script.append(1, at: 1)
    script.lose(1, 3)
    script.settle(0, 1, 2)
    script.crash(1, lost.contains(1) ? .losePending : .keepPending)
    script.crash(2, lost.contains(2) ? .losePending : .keepPending)
    script.fence(2)
    script.fence(1)
    script.mend()
    script.restart(1)
    script.fire(3, .heartbeat)
    script.settle(0, 1, 3)
    return script
  }

  @Test(arguments: [[], [1]])
  func `unreleased: all that were eligible are waited for, and the longest log leads`(lost: [Int]) {
    var script = losingEverybody([("unreleased_longest_log", "on")], losing: lost)
    #expect(script.leader == nil && script.elr == [2] && script.lastKnownELR == [1])
    script.restart(2)
    script.settle()
    #expect(script.leader == (lost.isEmpty ? 1 : 2) && script.broken.isEmpty)
    #expect((1...3).allSatisfy { script.log($0) == "a" } && script.isr == [1, 2, 3])
    #expect(script.lastKnownELR.isEmpty)
  }

  @Test func `unreleased: questions that are lost are asked again`() {
    var script = losingEverybody([("unreleased_longest_log", "on")])
    script.restart(2)
    script.deliver(2, 0)
    script.deliver(0, 2, "Registered")
    script.deliver(2, 0, "Heartbeat")
    for broker in 1...2 { script.lose(0, broker) }
    script.settle()
    #expect(script.leader == nil)
    for broker in 1...2 { script.fire(broker, .heartbeat) }
    script.settle()
    script.fire(0, .recovery)
    script.settle()
    #expect(script.leader == 1 && script.broken.isEmpty)
  }

  @Test func `the last known leader waits while somebody is eligible, and is remembered over a restart`() {
    var script = losingEverybody([])
    #expect(script.leader == nil && script.elr == [2])
    script.crash(0)
    script.restart(0)
    script.restart(2)
    script.settle()
    #expect(script.leader == 1 && script.log(3) == "a" && script.broken.isEmpty)
    #expect(script.partition.lastKnownLeader == nil)
  }

  @Test func `a broker with a new disk leads again once it has caught up`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.crash(1, .wipeDisk)
    script.restart(1)
    script.settle()
    #expect(script.leader == 2 && script.isr == [1, 2, 3])
    script.fence(2)
    #expect(script.leader == 1 && script.log(1) == "a" && script.broken.isEmpty)
  }

  @Test func `a new disk stays new over another restart, until somebody names a leader`() {
    var script = losingEverybody([])
    for fate in [CrashFate.wipeDisk, .keepPending] {
      script.crash(1, fate)
      script.restart(1)
      script.settle()
    }
    script.restart(2)
    script.settle()
    #expect(script.leader == nil && script.elr.isEmpty)
    script.apply(.invoke(script.controllerID, .electUnclean(script.id(2))))
    script.settle()
    #expect(script.isr == [1, 2, 3] && script.log(1) == "a" && script.broken.isEmpty)
  }

  @Test func `manual: nobody leads until somebody is named`() {
    var script = losingEverybody([("unclean_recovery_strategy", "manual")])
    script.restart(2)
    script.settle()
    #expect(script.leader == nil && script.lastKnownELR == [1, 2])
    script.apply(.invoke(script.controllerID, .electUnclean(script.id(1))))
    script.settle()
    #expect(script.leader == 1 && script.log(3) == "a" && script.broken.isEmpty)
  }

  @Test func `proactive: the best of whoever answers leads, though an eligible replica could come back`() {
    var script = KafkaScript([("unclean_recovery_strategy", "proactive")])
    script.cut(1, 3)
    script.cut(0, 3)
    script.fence(3)
    script.settle(0, 1)
    script.append(1, at: 1)
    script.lose(1, 3)
    script.settle(0, 1, 2)
    for broker in 1...2 {
      script.crash(broker, .keepPending)
      script.fence(broker)
    }
    script.mend()
    script.fire(3, .heartbeat)
    script.settle()
    #expect(script.leader == 3 && script.broken.first == "K-I1", "what was committed is on the other two")
  }

  // MARK: Reassignment

  @Test func `a replica is moved: grow, catch up, shrink`() {
    var script = KafkaScript(spares: 1)
    script.append(1, at: 1)
    script.settle()
    script.apply(.invoke(script.controllerID, .reassign([script.id(4), script.id(2), script.id(3)])))
    #expect(script.partition.isBeingReassigned && script.partition.replicas.count == 4 && script.leader == 1)
    script.settle()
    #expect(!script.partition.isBeingReassigned && script.isr == [2, 3, 4] && script.leader == 4)
    #expect(script.log(4) == "a" && script.log(1).isEmpty && script.broken.isEmpty)
    script.append(2, at: 4)
    script.settle()
    #expect(script.acknowledged.count == 2 && script.broken.isEmpty)
  }

  @Test func `a reassignment is not completed while too few would be in sync`() {
    var script = KafkaScript()
    script.cut(0, 2)
    script.fence(2)
    script.apply(.invoke(script.controllerID, .reassign([script.id(1), script.id(2)])))
    script.settle()
    #expect(script.partition.isBeingReassigned && script.isr == [1, 3])
    script.mend()
    script.fire(2, .heartbeat)
    script.settle()
    #expect(!script.partition.isBeingReassigned && script.isr == [1, 2] && script.broken.isEmpty)
  }

  @Test func `impossible targets are not taken on`() {
    var script = KafkaScript()
    let before = script.controller
    for target in [[1], [1, 1], [1, 9], [1, 2, 3]] {
      script.apply(.invoke(script.controllerID, .reassign(target.map { MachineID($0 - 1) })))
    }
    #expect(script.controller == before)
  }
}
