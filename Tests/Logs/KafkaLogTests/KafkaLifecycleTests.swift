import ClusterModel
import KafkaLog
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

/// Brokers and their controller: registration, fencing, shutdown, the controller's own crashes.
@Suite struct KafkaLifecycleTests {
  @Test func `a broker that restarts registers under a new epoch, and is in sync again once it has caught up`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.crash(3)
    script.restart(3)
    #expect(script[3].status == .starting && script.log(3).isEmpty)
    script.deliver(3, 0)
    #expect(script.isr == [1, 2] && script.partition.leaderEpoch == 1)
    script.settle()
    #expect(script[3].brokerEpoch > 3 && script.log(3) == "a" && script.isr == [1, 2, 3] && script.broken.isEmpty)
  }

  @Test func `a registration that is repeated is answered alike, and one of an earlier start is not`() {
    var script = KafkaScript()
    script.crash(3)
    script.restart(3)
    script.fire(3, .heartbeat)
    script.settle()
    let epoch = script[3].brokerEpoch
    let early = script.controller.image
    script.crash(3)
    script.restart(3)
    script.settle()
    #expect(script[3].brokerEpoch > epoch && early.offset < script.controller.image.offset && script.broken.isEmpty)
  }

  @Test func `a fenced broker leads nothing, is in no set, and comes back by saying that it is alive`() {
    var script = KafkaScript()
    script.cut(0, 1)
    script.fence(1)
    script.settle()
    #expect(script.leader == 2 && script.isr == [2, 3] && script.leads(1) && script.leads(2))
    // Its followers have left it, so that it commits nothing and answers no read.
    script.append(1, at: 1)
    script.read(7, at: 1)
    script.settle()
    #expect(script.acknowledged.isEmpty && script.reads.isEmpty)
    script.append(2, at: 2)
    script.settle()
    script.mend()
    script.fire(1, .heartbeat)
    script.settle()
    #expect(script.log(1) == "b" && script.isr == [1, 2, 3] && script.broken.isEmpty)
  }

  @Test func `a broker that shuts down cleanly stays eligible`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.cut(0, 2)
    script.fence(2)
    script.settle()
    script.apply(.invoke(script.id(3), .shutDown))
    script.settle()
    #expect(script[3].status == .stopped && script.elr == [3] && script.isr == [1])
    script.sync(3)
    script.crash(3)
    script.restart(3)
    script.cut(1, 3)
    script.settle()
    #expect(script.elr == [3] && script.lastKnownELR.isEmpty, "its clean-shutdown file names its last epoch")
    script.crash(1)
    script.fence(1)
    script.settle()
    #expect(script.leader == 3 && script.log(3) == "a" && script.broken.isEmpty)
  }

  @Test func `a shutdown that did not reach the disk was none`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.cut(0, 2)
    script.fence(2)
    script.apply(.invoke(script.id(3), .shutDown))
    script.settle()
    script.crash(3)
    script.restart(3)
    script.cut(1, 3)
    script.settle()
    #expect(script.elr.isEmpty && script.lastKnownELR == [3] && script.broken.isEmpty)
  }

  @Test func `a leader that shuts down gives its office away first`() {
    var script = KafkaScript()
    script.apply(.invoke(script.id(1), .shutDown))
    script.settle()
    #expect(script.leads(2) && !script.leads(1) && script.isr == [2, 3])
  }

  @Test func `the controller comes up with what it had committed, and gives everybody a whole session`() {
    var script = KafkaScript()
    script.fence(3)
    let image = script.controller.image
    script.crash(0)
    script.append(1, at: 1)
    script.settle(1, 2, 3)
    script.restart(0)
    #expect(script.controller.image == image)
    let sessions = script.cluster[script.controllerID].timers.map(\.timer)
    #expect(sessions == [.session(script.id(1)), .session(script.id(2))])
    script.settle()
    #expect(script.broken.isEmpty)
  }

  @Test func `without a controller the leader goes on with the replicas that it has`() {
    var script = KafkaScript()
    script.crash(0)
    script.append(1, at: 1)
    script.settle()
    #expect(script.acknowledged.count == 1)
    script.crash(3)
    script.append(2, at: 1)
    script.settle()
    script.lag(1)
    #expect(script.acknowledged.count == 1, "nobody takes the dead replica out of the set")
  }

  // MARK: Lag

  @Test func `a replica that lags is out of sync, and writes go on without it`() {
    var script = KafkaScript()
    script.cut(1, 3)
    script.append(1, at: 1)
    script.settle()
    #expect(script.acknowledged.isEmpty)
    script.fire(1, .lag)
    #expect(script.flight.isEmpty, "it has a whole period to get here")
    script.fire(1, .lag)
    script.settle()
    #expect(script.isr == [1, 2] && script.acknowledged.count == 1 && script.broken.isEmpty)
    script.mend()
    script.fire(3, .fetch)
    script.settle()
    #expect(script.isr == [1, 2, 3] && script.log(3) == "a")
  }

  @Test func `a change that is lost is proposed again, and one that was taken is not taken twice`() {
    var script = KafkaScript()
    script.cut(1, 3)
    script.append(1, at: 1)
    script.settle()
    script.lag(1)
    script.lose(0, 1)
    script.fire(1, .alterPartition)
    script.fire(1, .alterPartition)
    let offset = script.controller.image.offset
    script.settle()
    #expect(script.isr == [1, 2] && script.controller.image.offset == offset + 1 && script.broken.isEmpty)
  }

  @Test func `an append is turned away while too few replicas are in sync`() {
    var script = KafkaScript()
    for broker in 2...3 {
      script.cut(0, broker)
      script.fence(broker)
    }
    script.settle()
    script.append(1, at: 1)
    #expect(script.rejected == [1] && script.log(1).isEmpty && script.elr == [3])
  }
}
