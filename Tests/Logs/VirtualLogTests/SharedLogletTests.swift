import ClusterModel
import LogBench
import MachineContract
import Primitives
import Testing
import VirtualLog

/// Loglets in the log of another protocol, and chains of loglets of different kinds.
@Suite struct SharedLogletTests {
  static let protocols = ["raft", "multipaxos", "kafka", "bookkeeper"]

  @Test(arguments: protocols)
  func `an append is acknowledged once a read shows it before any seal`(loglet: String) {
    var bench = VirtualBench([("loglet", loglet)])
    bench.append(0, .x)
    bench.settle()
    bench.append(1, .y)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.told.contains(.acknowledged(.y, index: 2)))
    bench.read(0)
    bench.settle()
    #expect(bench.told.contains(.tail(2)) && bench.broken.isEmpty)
  }

  @Test(arguments: protocols)
  func `what follows a seal is garbage, and its append is repeated in the next loglet`(loglet: String) {
    var bench = VirtualBench([("loglet", loglet)])
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(1)
    // The second append is in the log behind the seal.
    bench.append(0, .y)
    bench.settle()
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.stops == [1, nil] && bench.broken.isEmpty)
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.told.contains(.acknowledged(.y, index: 2)))
  }

  /// The paper's switch from one implementation to another, without downtime and without copying.
  @Test(arguments: ["converged", "disaggregated"], protocols)
  func `a chain goes from another protocol to a native loglet and back`(placement: String, loglet: String) {
    var bench = VirtualBench(placement: placement, [("loglet", loglet)])
    bench.append(0, .x)
    bench.settle()
    bench.apply(.invoke(bench.client(0), .move(to: .logServers)))
    bench.settle()
    bench.append(0, .y)
    bench.settle()
    bench.apply(.invoke(bench.client(1), .move(to: .sharedLog)))
    bench.settle()
    if bench.chain.version < 3 {
      // Its chain was out of date, and is not any more.
      bench.apply(.invoke(bench.client(1), .move(to: .sharedLog)))
      bench.settle()
    }
    bench.append(1, .z)
    bench.settle()
    #expect(bench.chain.segments.map(\.loglet.home) == [.sharedLog, .logServers, .sharedLog])
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.told.contains(.acknowledged(.z, index: 3)))
    bench.read(1)
    bench.settle()
    #expect(bench.appServer(1).learner.applied.map(\.payload) == [.x, .y, .z] && bench.broken.isEmpty)
  }

  @Test func `without another log there is no way to a loglet in it`() {
    var bench = VirtualBench()
    bench.apply(.invoke(bench.client(0), .move(to: .sharedLog)))
    bench.settle()
    #expect(bench.chain.version == 1)
  }
}
