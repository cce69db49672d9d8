import ClusterModel
import LogBench
import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums
import Testing

/// Trimming: WAL goes that every safekeeper and the object store have, and nobody misses it.
@Suite struct MultiPaxosTrimmingTests {
  private static let on: Knobs = [("trim", "on")]

  /// Three records, of which everybody knows that they are committed.
  private func written(_ knobs: Knobs = [], without missing: String? = nil, spares: Int = 0) -> MultiPaxosStage {
    var stage = MultiPaxosStage(Self.on + knobs, spares: spares)
    if let missing { stage.crash(missing) }
    for number in 1...3 { stage.append(UInt8(number)) }
    stage.settle()
    stage.beat("P1", "A", "B", "C", "pageserver")
    #expect(stage.acknowledged == [1, 2, 3] && stage.broken.isEmpty)
    return stage
  }

  private func uploaded(_ stage: MultiPaxosStage) -> UInt64 {
    stage.cluster[stage.machine("pageserver")].store.uploaded.end
  }

  // MARK: What goes, and when

  /// The last record stays.
  @Test func `what everybody has leaves the queue, the memory and the disks`() {
    let stage = written()
    for name in ["A", "B", "C"] {
      #expect(stage.log(name) == "1c" && stage.cluster[stage.machine(name)].store.wal == stage.safekeeper(name).wal)
    }
    #expect(MultiPaxosStage.words(stage.compute("P1").buffer) == "1c" && uploaded(stage) == 4)
    #expect(stage.compute("P1").image?.payloads == (1...3).map { BenchPayload($0) })
  }

  @Test(arguments: ["C", "pageserver"])
  func `who is down may ask for it, so it stays until it has come as far`(name: String) {
    var stage = written(without: name)
    #expect(stage.log("A") == "1a 1b 1c")
    stage.restart(name)
    stage.fire("pageserver", .listen)
    stage.settle()
    stage.beat("P1", "A", "B", "C", "pageserver")
    stage.append(4)
    stage.settle()
    stage.beat("P1", "A", "B", "C", "pageserver")
    #expect(stage.log("A") == "1d" && stage.log("C") == "1d" && stage.broken.isEmpty)
  }

  @Test func `upload_before_trim off: what was only applied goes with the pageserver's memory`() {
    for isSound in [true, false] {
      var stage = MultiPaxosStage(Self.on + (isSound ? [] : [("upload_before_trim", "off")]))
      for number in 1...3 { stage.append(UInt8(number)) }
      stage.settle([], withoutSync: ["pageserver"])
      for _ in 0..<2 {
        stage.fire("P1", .heartbeat)
        stage.settle([], withoutSync: ["pageserver"])
      }
      #expect(stage.log("A") == (isSound ? "1a 1b 1c" : "1c") && uploaded(stage) == 1)
      #expect(stage.broken == (isSound ? [] : ["C1", "C3", "C4"]))
    }
  }

  // MARK: Who comes later

  @Test func `a compute that starts later has it from its image`() {
    var stage = written()
    stage.start("P2")
    stage.settle()
    let compute = stage.compute("P2")
    #expect(compute.isServing && compute.image?.payloads == (1...3).map { BenchPayload($0) })
    stage.append(4, at: "P2")
    stage.beat("P2", "A", "B", "C", "pageserver")
    #expect(stage.acknowledged == [1, 2, 3, 4] && stage.log("B") == "3d" && stage.broken.isEmpty)
  }

  @Test func `a pageserver goes on from the object store, even on another machine`() {
    var stage = written()
    stage.crash("pageserver", .wipeDisk)
    stage.restart("pageserver")
    #expect(stage.pageserver.wal.end == 4)
    stage.append(4)
    stage.settle()
    stage.beat("P1", "A", "B", "C", "pageserver")
    #expect(stage.pageserver.wal.end == 5 && stage.broken.isEmpty)
  }

  /// What only A has is beyond everything that was trimmed; its history still tells where the logs part.
  @Test func `a trimmed log is cut where the next term goes another way`() {
    var stage = written()
    stage.append(4)
    stage.settle("P1", "A")
    stage.lose("P1")
    stage.crash("A")
    stage.start("P2")
    stage.settle("P2", "B", "C", "pageserver")
    stage.append(5, at: "P2")
    stage.settle("P2", "B", "C", "pageserver")
    stage.restart("A")
    #expect(stage.log("A") == "1d" && stage.safekeeper("A").commitLsn == 4)
    stage.beat("P2", "A", "B", "C", "pageserver")
    #expect(stage.log("A") == stage.log("B") && stage.log("B") == "3e" && stage.broken.isEmpty)
  }

  /// B and C are a majority of the new set, so nobody waits for D, which finds the beginning gone.
  @Test func `a member that lacks trimmed WAL takes over a timeline`() {
    var stage = written(spares: 1)
    stage.apply(.invoke(stage.machine("controller"), .reconfigure(ServerSet(first: 4).removing(0))))
    stage.settle("controller", "A", "B", "C")
    stage.lose("D")
    #expect(stage.controller.register.generation == 3 && stage.safekeeper("D").wal.end == 1)
    stage.append(4)
    stage.settle()
    for _ in 0..<2 { stage.beat("P1", "B", "C", "D", "pageserver") }
    #expect(stage.safekeeper("D").wal.end == 5 && stage.safekeeper("D").wal.start > 1)
    #expect(stage.acknowledged == [1, 2, 3, 4] && stage.broken.isEmpty)
  }
}
