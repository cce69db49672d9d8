import ClusterModel
import LogBench
import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums
import Testing

/// One test for each rule of the protocol, as a script.
@Suite struct MultiPaxosPathTests {
  @Test func `an append is acknowledged once a quorum has it on disk`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle("P1", "A", "B", "C", withoutSync: ["A", "B", "C"])
    #expect(stage.log("A") == "1a" && stage.acknowledged.isEmpty)
    stage.sync("A")
    stage.settle("P1", "A")
    #expect(stage.acknowledged.isEmpty)
    stage.settle("P1", "B")
    #expect(stage.acknowledged == [1] && stage.compute("P1").commitLsn == 2)
    #expect(stage.broken.isEmpty)
  }

  @Test func `learners get what is committed, with the next news of it`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle()
    #expect(stage.pageserver.wal.end == 1)
    stage.fire("P1", .heartbeat)
    stage.settle()
    #expect(stage.pageserver.wal.end == 2 && stage.safekeeper("C").commitLsn == 2)
    #expect(stage.broken.isEmpty)
  }

  @Test func `a further compute syncs, asks for its image, is elected anew and writes; the first gives up`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle()
    stage.start("P2")
    stage.settle()
    let compute = stage.compute("P2")
    #expect(compute.isServing && compute.term == 3 && compute.termStartLsn == 2 && compute.image?.lsn == 2)
    stage.append(2, at: "P2")
    stage.settle()
    #expect(stage.acknowledged == [1, 2] && stage.log("C") == "1a 3b")
    stage.append(3, at: "P1")
    stage.settle()
    #expect(stage.compute("P1").phase == .down && stage.acknowledged == [1, 2] && stage.broken.isEmpty)
  }

  @Test func `a record that one safekeeper has is cut where the next term goes another way`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    #expect(stage.compute("P2").termStartLsn == 1)
    stage.append(2, at: "P2")
    stage.beat("P2", "A", "B", "C", "pageserver")
    #expect(stage.log("A") == "3b" && stage.acknowledged == [2] && stage.broken.isEmpty)
  }

  @Test func `a record that a voter has is kept, and committed by the next compute's sync`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.start("P2")
    stage.settle("P2", "A", "C", "pageserver")
    #expect(stage.compute("P2").isServing && stage.compute("P2").termStartLsn == 2)
    #expect(stage.log("C") == "1a" && stage.pageserver.wal.end == 2 && stage.broken.isEmpty)
  }

  @Test func `WAL with a gap before it, or for the second time, is not taken`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    let envelope = stage.flight.first { $0.to == stage.machine("A") }
    guard let envelope else { return #expect(Bool(false)) }
    stage.apply(.duplicate(envelope.id))
    stage.settle()
    #expect(stage.log("A") == "1a")
    stage.lose("P1")
    stage.append(2)
    stage.lose(between: "P1", and: "A")
    stage.settle()
    stage.append(3)
    stage.settle()
    #expect(stage.log("A") == "1a" && stage.log("B") == "1a 1b 1c")
    stage.beat("P1", "A", "B", "C")
    #expect(stage.log("A") == "1a 1b 1c" && stage.broken.isEmpty)
  }

  @Test func `a read is answered once a quorum has confirmed that nobody else was elected`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle()
    stage.start("P2")
    stage.settle("P2", "B", "C", "A", "pageserver")
    stage.append(2, at: "P2")
    stage.settle("P2", "B", "C")
    stage.read(1, at: "P1")
    stage.settle("P1", "A", "B", "C")
    #expect(!stage.observations.contains { if case .readAnswered = $0 { true } else { false } })
    stage.read(2, at: "P2")
    stage.settle("P2", "A", "B", "C")
    #expect(stage.observations.contains(.readAnswered(request: 258, tail: 2)) && stage.broken.isEmpty)
  }

  @Test func `a compute that died comes up as a new one`() {
    var stage = MultiPaxosStage()
    stage.append(1)
    stage.settle()
    stage.crash("P1")
    stage.restart("P1")
    stage.settle()
    #expect(stage.compute("P1").isServing && stage.compute("P1").term == 3 && stage.broken.isEmpty)
    stage.append(2, at: "P1")
    stage.settle()
    #expect(stage.acknowledged == [1, 2])
  }

  @Test func `a safekeeper that was down is repaired from the donor's WAL`() {
    var stage = MultiPaxosStage()
    stage.crash("C")
    stage.append(1)
    stage.settle()
    stage.start("P2")
    stage.settle()
    stage.restart("C")
    stage.beat("P2", "A", "B", "C")
    stage.append(2, at: "P2")
    stage.beat("P2", "A", "B", "C")
    #expect(stage.log("C") == "1a 3b" && stage.broken.isEmpty)
  }

  // MARK: Membership

  @Test func `a member is replaced: joint, seeded, final, and the leader follows without an election`() {
    var stage = MultiPaxosStage(spares: 1)
    stage.append(1)
    stage.settle()
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet(first: 4).removing(0))))
    stage.settle()
    stage.fire("controller", .drive)
    stage.settle()
    #expect(stage.controller.register.generation == 3 && stage.controller.register.newMembers == nil)
    #expect(stage.safekeeper("D").control.membership.generation == 3)
    stage.append(2)
    stage.settle()
    stage.beat("P1", "B", "C", "D")
    #expect(stage.compute("P1").membership.generation == 3 && stage.compute("P1").term == 1)
    #expect(stage.acknowledged == [1, 2] && stage.log("D") == "1a 1b" && stage.broken.isEmpty)
  }

  @Test func `a new member that has to hold the log is seeded from an old one`() {
    var stage = MultiPaxosStage([("acceptors", "1")], spares: 1)
    stage.append(1)
    stage.settle()
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet().adding(1))))
    stage.settle()
    #expect(stage.controller.register.generation == 3 && stage.log("B") == "1a")
    #expect(stage.safekeeper("B").control.term == 1)
    stage.start("P2")
    stage.settle()
    stage.append(2, at: "P2")
    stage.settle()
    #expect(stage.log("B") == "1a 3b" && stage.acknowledged == [1, 2] && stage.broken.isEmpty)
  }

  @Test func `a change that is taken back leaves the old set`() {
    var stage = MultiPaxosStage(spares: 1)
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet(first: 4).removing(0))))
    stage.settle("controller", "A")
    stage.apply(.invoke(stage.machine("controller"), .abortChange))
    stage.settle()
    #expect(stage.controller.register.members == ServerSet(first: 3) && stage.controller.register.generation == 3)
    stage.append(1)
    stage.settle()
    stage.beat("P1", "A", "B", "C")
    #expect(stage.acknowledged == [1] && stage.broken.isEmpty)
  }
}
