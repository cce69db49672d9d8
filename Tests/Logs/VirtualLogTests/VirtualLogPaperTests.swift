import ClusterModel
import LogBench
import MachineContract
import Primitives
import Testing
import VirtualLog

/// The rules of the paper, one by one.
@Suite struct VirtualLogPaperTests {
  @Test(arguments: ["converged", "disaggregated"])
  func `an append is acknowledged at its virtual position, and a read finds it`(placement: String) {
    var bench = VirtualBench(placement: placement)
    bench.append(0, .x)
    bench.settle()
    bench.append(1, .y)
    bench.settle()
    #expect(bench.told == [.acknowledged(.x, index: 1), .acknowledged(.y, index: 2)])
    bench.read(1)
    bench.settle()
    #expect(bench.told.contains(.tail(2)) && bench.broken.isEmpty)
    #expect(bench.appServer(1).learner.applied.map(\.payload) == [.x, .y])
  }

  @Test(arguments: ["converged", "disaggregated"])
  func `a reconfiguration closes the segment and goes on in the next`(placement: String) {
    var bench = VirtualBench(placement: placement)
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(1)
    bench.settle()
    #expect(bench.chain.version == 2 && bench.stops == [1, nil])
    // The first client does not know yet: it is refused, asks the MetaStore, and repeats its append there.
    bench.append(0, .y)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)))
    #expect(bench.appServer(0).chain == bench.chain && bench.broken.isEmpty)
  }

  @Test(arguments: ["converged", "disaggregated"])
  func `when the sequencer dies its loglet is replaced after a time-out`(placement: String) {
    var bench = VirtualBench(placement: placement)
    bench.append(1, .x)
    bench.settle()
    let first = bench.chain.last.sequencer
    bench.apply(.crash(first, .losePending))
    bench.append(1, .y)
    bench.settle()
    #expect(bench.told == [.acknowledged(.x, index: 1)])
    bench.fire(bench.client(1), .reconfigure)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
    #expect(bench.chain.version == 2 && bench.chain.last.sequencer != first)
  }

  @Test func `a sequencer that restarts orders no more for the same loglet`() {
    var bench = VirtualBench()
    bench.append(0, .x)
    bench.settle()
    bench.crash(0)
    bench.restart(0)
    bench.append(0, .y)
    bench.settle()
    #expect(bench.appServer(0).isStale)
    bench.fire(bench.client(0), .reconfigure)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
  }

  /// The first entry leaves its sequencer only once the own disk shows that the loglet was begun.
  @Test func `the first position waits for the sequencer's own disk`() {
    var bench = VirtualBench()
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    #expect(bench.cluster.inFlight.isEmpty && bench.cluster[MachineID(0)].pendingWrites.count == 1)
    bench.sync(0)
    #expect(bench.cluster.inFlight.count == 2)
  }

  @Test func `a tail that is not known as committed is waited for`() {
    var bench = VirtualBench()
    bench.storeOnSequencerAlone(.x)
    bench.read(1)
    bench.settle(servers: [0, 1])
    // S1 holds x, and nobody knows that it is committed: it is not.
    #expect(bench.told.isEmpty && bench.appServer(1).reads.count == 1)
    bench.apply(.fire(MachineID(0), .resend(bench.chain.last.id)))
    bench.settle()
    bench.fire(bench.client(1), .retry)
    bench.settle()
    #expect(bench.told.contains(.tail(1)) && bench.told.contains(.acknowledged(.x, index: 1)))
    #expect(bench.broken.isEmpty)
  }

  @Test func `what only one LogServer holds below a sealed tail is copied before the chain says so`() {
    var bench = VirtualBench()
    bench.storeOnSequencerAlone(.x)
    bench.reconfigure(1)
    bench.settle(servers: [0, 1])
    #expect(bench.stops == [1, nil] && bench.broken.isEmpty)
    #expect(bench.disk(1)[bench.chain.segments[0].loglet.id]?.tail == 1)
    // Nobody was told of x before; its client finds it below the end.
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.broken.isEmpty)
  }

  /// Whoever meets a sealed loglet finishes what somebody else began.
  @Test func `a half-done reconfiguration is rolled forward by another client`() {
    var bench = VirtualBench()
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(0)
    bench.settle(servers: [0, 1, 2], clients: [0], meta: false)
    bench.apply(.crash(bench.client(0), .losePending))
    bench.loseMessages(of: bench.client(0).index)
    bench.append(1, .y)
    bench.settle()
    #expect(bench.chain.version == 1 && bench.appServer(1).isStale)
    bench.fire(bench.client(1), .reconfigure)
    bench.settle()
    #expect(bench.chain.version == 2 && bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
  }

  @Test func `without the MetaStore appends and reads go on, and a reconfiguration waits`() {
    var bench = VirtualBench()
    bench.apply(.crash(bench.metaStore, .losePending))
    bench.append(0, .x)
    bench.settle()
    bench.read(1)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.told.contains(.tail(1)))
    bench.reconfigure(1)
    bench.settle()
    #expect(bench.chain.version == 1)
    bench.apply(.restart(bench.metaStore))
    bench.fire(bench.client(1), .retry)
    bench.settle()
    #expect(bench.chain.version == 2 && bench.broken.isEmpty)
  }

  @Test func `of two clients that reconfigure at once one gets its loglet into the chain`() {
    var bench = VirtualBench()
    bench.reconfigure(0)
    bench.reconfigure(1)
    bench.settle()
    #expect(bench.chain.version == 2 && bench.stops == [0, nil] && bench.broken.isEmpty)
    #expect(bench.appServer(0).chain == bench.chain && bench.appServer(1).chain == bench.chain)
  }

  /// A LogServer that lost its disk is another server: it neither seals nor tells a tail for what it has forgotten.
  @Test func `a lost disk answers for nothing that was placed on it, and gets a place in the next loglet`() {
    var bench = VirtualBench()
    bench.append(0, .x)
    bench.settle(servers: [0, 1])
    bench.loseMessages(of: 2)
    bench.crash(1, .wipeDisk)
    bench.restart(1)
    bench.settle(servers: [1], clients: [])
    bench.reconfigure(1)
    bench.settle(servers: [1, 2])
    #expect(bench.chain.version == 1)
    bench.settle()
    #expect(bench.stops == [1, nil] && bench.broken.isEmpty)
    #expect(bench.chain.last.disks == [0, 1, 0])
    bench.append(1, .y)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
    #expect(bench.disk(1)[bench.chain.last.id]?.tail == 1)
  }
}
