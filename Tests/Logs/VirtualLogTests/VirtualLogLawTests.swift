import ClusterModel
import LogBench
import MachineContract
import Primitives
import Quorums
import Testing

@testable import VirtualLog

/// A mutant for each law of the virtual log: one rule left out, or one machine broken by hand, and of the log's own
/// laws just that one is reported, with those that say the same of something else.
///
/// L1 is on S1, S2 and S3 (machines 0, 1, 2), its sequencer on S1.
@Suite struct VirtualLogLawTests {
  private func expect(_ bench: VirtualBench, breaks laws: Set<String>, _ location: SourceLocation = #_sourceLocation) {
    // What every log owes its clients may break with them.
    let own = Set(bench.broken.filter { !$0.hasPrefix("C") })
    #expect(own == laws, sourceLocation: location)
  }

  // MARK: The chain

  @Test func `D-I1: a MetaStore that skips a version`() {
    var bench = VirtualBench()
    let segments = bench.chain.segments
    bench.tamper(with: bench.metaStore) { $1 = .metaStore(VirtualLogChain(version: 3, segments: segments)) }
    bench.reconfigure(0)
    bench.settle(meta: false)
    expect(bench, breaks: ["D-I1"])
  }

  /// The last loglet is being sealed, so that it is not open either.
  @Test func `D-I2: a closed segment is moved to where nothing is sealed`() {
    var bench = VirtualBench()
    bench.reconfigure(0)
    bench.settle()
    bench.reconfigure(0)
    bench.settle(meta: false)
    let (chain, old) = (bench.chain, bench.chain.segments[0].loglet)
    let new = Loglet(
      id: LogletID(version: 3, creator: MachineID(3)), start: 0, servers: old.servers, sequencer: old.sequencer,
      disks: old.disks)
    let segments = chain.moving(old.id, to: new).segments
    bench.tamper(with: bench.metaStore) { $1 = .metaStore(VirtualLogChain(version: 3, segments: segments)) }
    bench.apply(.crash(MachineID(0), .keepPending))
    expect(bench, breaks: ["D-I2"])
  }

  @Test func `D-I3: an end that one LogServer tells, and others have acknowledged more`() {
    var bench = VirtualBench([("tail_quorum", "1")])
    bench.append(0, .x)
    bench.settle(servers: [0, 1])
    bench.loseMessages(of: 2)
    bench.reconfigure(1)
    for server in 0...2 { bench.deliver(bench.client(1), MachineID(server)) }
    for server in 0...2 { bench.sync(server) }
    for server in 0...1 { bench.deliver(MachineID(server), bench.client(1)) }
    for server in 0...2 { bench.loseAnswers(of: server) }
    bench.settle(servers: [2], clients: [1])
    expect(bench, breaks: ["D-I3"])
  }

  /// S-2 says of the change what D-I2 says of the chain, and an open segment that is not the last is a closed one
  /// unsealed: each comes with the others.
  @Test func `D-I10, S-2: a loglet is ended unsealed`() {
    var bench = VirtualBench([("seal_first", "off")])
    bench.reconfigure(1)
    bench.settle()
    expect(bench, breaks: ["D-I2", "D-I10", "S-2"])
  }

  // MARK: The loglet

  /// The end is found and not yet in the chain.
  @Test func `D-I4: an end is found unsealed, and the loglet goes on`() {
    var bench = VirtualBench([("seal_first", "off")])
    bench.reconfigure(1)
    bench.settle(meta: false)
    bench.append(0, .x)
    bench.settle(meta: false)
    expect(bench, breaks: ["D-I4"])
  }

  @Test func `D-I5: a restart forgets a seal`() {
    var bench = VirtualBench([("seal_persisted", "off")])
    bench.reconfigure(1)
    bench.settle(servers: [1], clients: [1])
    bench.crash(1)
    bench.restart(1)
    expect(bench, breaks: ["D-I5"])
  }

  @Test func `D-I6: one copy commits a position`() {
    var bench = VirtualBench([("store_quorum", "1")])
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    bench.sync(0)
    expect(bench, breaks: ["D-I6"])
  }

  /// S1 has ordered x and lost it with what it did not sync; S2 has it, and S3 gets y in its place.
  @Test func `D-I7: a sequencer begins anew, and nobody compares`() {
    var bench = VirtualBench([("sequencer_reincarnation", "reset"), ("payload_check_on_duplicate", "off")])
    bench.append(0, .x)
    bench.settle(servers: [0, 1], clients: [0])
    bench.loseMessages(of: 2)
    bench.tamper(with: MachineID(0)) { server, disk in
      disk = .logServer(LogServerStore(disk: 0))
      server = .restart(from: disk, previous: server)
    }
    bench.append(1, .y)
    bench.deliver(bench.client(1), MachineID(0))
    bench.sync(0)
    bench.settle(servers: [0, 2], clients: [])
    expect(bench, breaks: ["D-I7"])
  }

  /// S2 and S3 are sealed and empty; S2 stores x all the same, and says so.
  @Test func `S-1: a sealed LogServer takes an entry in`() {
    var bench = VirtualBench()
    bench.reconfigure(1)
    bench.settle(servers: [1, 2], clients: [])
    for server in 1...2 { bench.deliver(bench.client(1), MachineID(server)) }
    for server in 1...2 { bench.sync(server) }
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    bench.sync(0)
    let entry = VirtualLogEntry(request: AppendID(client: nil, number: 1), payload: BenchPayload.x)
    let address = bench.chain.last.address(at: 1)
    bench.tamper(with: MachineID(1)) { server, disk in
      server.changeLogServer { $0.memory.absorb(.entries(address, from: 0, [entry])) }
      Virtual.absorb(.entries(address, from: 0, [entry]), into: &disk)
    }
    bench.tamper(with: MachineID(0)) { server, _ in
      server.changeLogServer { $0.sequencers[0].outstanding[0].copies.insert(1) }
    }
    // The next append makes the sequencer look at what it can commit.
    bench.append(0, .y)
    bench.deliver(bench.client(0), MachineID(0))
    expect(bench, breaks: ["S-1"])
  }

  // MARK: Readers

  @Test func `D-I8: a reader takes what one LogServer stores`() {
    var bench = VirtualBench(clients: 3, [("read_bound", "local_tail")])
    bench.storeOnSequencerAlone(.x)
    bench.learn(2)
    bench.settle(clients: [2])
    bench.reconfigure(1)
    bench.settle(servers: [1, 2], clients: [1])
    bench.append(1, .y)
    bench.settle(servers: [1, 2], clients: [1])
    expect(bench, breaks: ["D-I8"])
  }

  @Test func `D-I9: a reader asks one LogServer for the tail`() {
    var bench = VirtualBench([("tail_quorum", "1")])
    bench.append(0, .x)
    bench.settle(servers: [0, 1])
    bench.read(1)
    bench.settle(servers: [2], clients: [1])
    expect(bench, breaks: ["D-I9"])
  }

  @Test func `D-I11: an end whose last entry has one copy`() {
    var bench = VirtualBench([("repair_on_sealed_tail", "off")])
    bench.storeOnSequencerAlone(.x)
    bench.reconfigure(1)
    bench.settle(servers: [0, 2], clients: [1])
    expect(bench, breaks: ["D-I11"])
  }
}
