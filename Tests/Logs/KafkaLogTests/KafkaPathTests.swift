import ClusterModel
import KafkaLog
import LogBench
import MachineContract
import Primitives
import Testing

/// One test for each rule of the protocol: what one event makes of a settled partition.
@Suite struct KafkaPathTests {
  @Test func `an append is committed when every in-sync replica has fetched past it`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle(1, 2)
    #expect(script.acknowledged.isEmpty && script[1].highWatermark == 0)
    script.settle()
    #expect(script.acknowledged.map(\.index) == [1] && script[1].highWatermark == 1)
    #expect((1...3).allSatisfy { script.log($0) == "a" } && script.broken.isEmpty)
  }

  @Test func `an append takes four messages`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    var messages = 0
    while let next = script.flight.first {
      script.apply(.deliver(next.id))
      messages += 1
    }
    #expect(messages == 4 && script.acknowledged.count == 1)
  }

  @Test func `a settled partition has nothing to do`() {
    var script = KafkaScript()
    #expect(script.flight.isEmpty)
    let before = script.cluster.fingerprint
    for broker in 2...3 {
      script.fire(broker, .fetch)
      script.settle()
    }
    #expect(script.cluster.fingerprint == before)
  }

  @Test func `followers learn the high watermark with the next answer, or when their fetch has waited long`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    #expect(script[2].highWatermark == 0)
    script.fire(1, .fetchWait)
    script.settle()
    #expect(script[2].highWatermark == 1 && script[3].highWatermark == 1)
  }

  @Test func `a leader that is fenced is replaced, and the new one holds everything`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.fence(1)
    script.settle()
    #expect(script.leader == 2 && script.leads(2) && !script.leads(1))
    #expect(script.isr == [1, 2, 3], "the old leader is back as a follower")
    script.append(2, at: 2)
    script.settle()
    #expect(script.acknowledged.count == 2 && script.log(1) == "ab" && script.broken.isEmpty)
  }

  @Test func `a read is answered once every in-sync replica has fetched again`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    script.settle()
    script.read(9, at: 1)
    script.settle(1, 2)
    #expect(script.reads.isEmpty)
    script.settle()
    #expect(script.reads.map(\.tail) == [1] && script.broken.isEmpty)
  }
}
