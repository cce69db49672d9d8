import ClusterModel
import LogBench
import MachineContract
import Primitives
import Testing

@testable import VirtualLog

/// Striped loglets: S1, S2 and S3 (machines 0, 1, 2) have a copy of every stripe, and each orders one. S1 deals.
@Suite struct StripedLogletTests {
  private static func bench(clients: Int = 2, placement: String = "disaggregated") -> VirtualBench {
    VirtualBench(clients: clients, placement: placement, [("loglet", "striped")])
  }

  private static func entries(_ bench: VirtualBench, server: Int, stripe: Int) -> [BenchPayload] {
    let copy = bench.disk(server)[bench.chain.segments[0].loglet.stripe(stripe).id]
    return copy?.entries.compactMap { $0?.payload } ?? []
  }

  /// y is committed by the second stripe while x, which comes first, is not committed by the first.
  private static func committingTheSecondFirst() -> VirtualBench {
    var bench = bench()
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    bench.append(1, .y)
    bench.deliver(bench.client(1), MachineID(0))
    bench.deliver(MachineID(0), MachineID(1))
    bench.settle(servers: [1, 2], clients: [])
    bench.deliver(MachineID(1), MachineID(0))
    return bench
  }

  @Test func `a position of the whole is a position of one stripe`() {
    let loglet = Self.bench().chain.last
    #expect(loglet.stripeCount == 3)
    for position in 0..<UInt64(9) {
      let (stripe, place) = loglet.place(of: position)
      let id = loglet.stripe(stripe).id
      #expect(id.offset(of: place) == position && id.whole == loglet.id)
      #expect(id.positions(below: position) == place && id.positions(below: position + 1) == place + 1)
    }
    for (tails, end) in [([0, 5, 5], 0), ([1, 0, 5], 1), ([2, 1, 1], 4), ([2, 2, 2], 6)] as [([UInt64], UInt64)] {
      #expect(loglet.end(ofStripes: tails) == end)
    }
  }

  @Test(arguments: ["converged", "disaggregated"])
  func `appends go to the stripes in turn, and are read in their order`(placement: String) {
    var bench = Self.bench(placement: placement)
    for (client, payload) in [(0, BenchPayload.x), (1, .y), (0, .z)] {
      bench.append(client, payload)
      bench.settle()
    }
    for server in 0...2 {
      #expect((0...2).map { Self.entries(bench, server: server, stripe: $0) } == [[.x], [.y], [.z]])
    }
    bench.read(1)
    bench.settle()
    #expect(bench.appServer(1).learner.applied.map(\.payload) == [.x, .y, .z])
    #expect(bench.told.contains(.tail(3)) && bench.broken.isEmpty)
  }

  @Test func `an append is acknowledged once no stripe ends below it`() {
    var bench = Self.committingTheSecondFirst()
    #expect(Self.entries(bench, server: 2, stripe: 1) == [.y] && bench.told.isEmpty)
    bench.settle()
    #expect(bench.told == [.acknowledged(.x, index: 1), .acknowledged(.y, index: 2)] && bench.broken.isEmpty)
  }

  /// What lies behind a gap is stored, and is not in the log.
  @Test func `the end is where the first stripe has a gap, and what lies behind it is appended again`() {
    var bench = Self.committingTheSecondFirst()
    bench.crash(0)
    bench.reconfigure(0)
    bench.settle()
    #expect(bench.stops == [0, nil] && bench.chain.last.stripeCount == 2)
    #expect(bench.told == [.acknowledged(.x, index: 1)])
    // The other client waits for a dealer that is down.
    bench.fire(bench.client(1), .reconfigure)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
  }

  /// A mutant of the test before: whoever measures takes the first stripe to be long enough.
  @Test func `an end that leaves a stripe out has nothing at some of its positions`() {
    var bench = Self.committingTheSecondFirst()
    bench.crash(0)
    bench.reconfigure(0)
    bench.tamper(with: bench.client(0)) { client, _ in
      client.changeAppServer {
        $0.change?.ends = [9]
        $0.isWaiting = false
      }
    }
    // Any input arms its timers again.
    bench.learn(0)
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.broken.contains("D-I11") && bench.broken.contains("C3"))
  }

  /// S3 has sealed the first stripe; the seals of the others were on their way to its disk.
  @Test func `a seal that was lost before it was on the disk was never announced`() {
    var bench = Self.bench()
    bench.reconfigure(1)
    bench.deliver(bench.client(1), MachineID(2))
    bench.settle(servers: [0, 1], clients: [1], meta: false)
    bench.deliver(bench.client(1), MachineID(2))
    #expect(bench.cluster[MachineID(2)].pendingWrites.count == 3)
    bench.apply(.completeWrite(MachineID(2)))
    bench.crash(2)
    bench.restart(2)
    bench.settle()
    #expect(bench.stops == [0, nil] && bench.broken.isEmpty)
  }

  /// The append of a client that died is behind the dealer, and others wait for it.
  @Test func `whoever asks again has everything sent again that was lost on the way to a stripe`() {
    var bench = Self.bench()
    bench.append(0, .x)
    bench.settle()
    bench.append(0, .y)
    bench.deliver(bench.client(0), MachineID(0))
    bench.loseMessages(of: 0)
    bench.apply(.crash(bench.client(0), .losePending))
    bench.append(1, .z)
    bench.settle()
    #expect(bench.told == [.acknowledged(.x, index: 1)])
    bench.fire(bench.client(1), .retry)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.z, index: 3)) && bench.broken.isEmpty && bench.chain.version == 1)
  }

  @Test(arguments: ["converged", "disaggregated"])
  func `a chain goes from a striped loglet to a native one and back, and is trimmed`(placement: String) {
    var bench = Self.bench(clients: 1, placement: placement)
    for (payload, home) in [(BenchPayload.x, Loglet.Home.logServers), (.y, .striped)] {
      bench.append(0, payload)
      bench.settle()
      bench.apply(.invoke(bench.client(0), .move(to: home)))
      bench.settle()
    }
    bench.append(0, .z)
    bench.settle()
    #expect(bench.chain.segments.map(\.loglet.home) == [.striped, .logServers, .striped])
    #expect(bench.stops == [1, 2, nil] && bench.told.contains(.acknowledged(.z, index: 3)))
    bench.read(0)
    bench.settle()
    bench.apply(.invoke(bench.client(0), .trim(before: 4)))
    bench.settle()
    #expect(bench.chain.segments.count == 1 && bench.broken.isEmpty)
    #expect(bench.disk(0)[bench.chain.last.stripe(0).id]?.trimmed == 1)
    #expect(bench.disk(0)[bench.chain.last.stripe(1).id]?.trimmed ?? 0 == 0)
  }
}
