import ClusterModel
import LogBench
import MachineContract
import Primitives
import Quorums
import Testing
import VirtualLog

/// What becomes of closed segments: they are moved to the backup store, and what is trimmed goes.
@Suite struct VirtualLogSegmentTests {
  private func closing(_ knobs: [(String, String)]) -> VirtualBench {
    var bench = VirtualBench(knobs + [("loglet", "backup")])
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(1)
    bench.settle()
    return bench
  }

  /// reconfigModify, with no seal and no downtime.
  @Test func `a closed segment is moved to the backup store and read from there`() {
    var bench = closing([])
    #expect(bench.chain.version == 3 && bench.stops == [1, nil] && bench.broken.isEmpty)
    #expect(bench.chain.segments.map(\.loglet.home) == [.backupStore, .logServers])
    // Its LogServers are not needed any more.
    for server in 0...2 { bench.crash(server) }
    bench.apply(.crash(bench.client(0), .losePending))
    bench.apply(.restart(bench.client(0)))
    bench.settle()
    bench.learn(0)
    bench.settle()
    #expect(bench.appServer(0).learner.applied.map(\.payload) == [.x] && bench.broken.isEmpty)
  }

  @Test func `copy_before_modify: a chain that says where nothing is has unreadable positions`() {
    let bench = closing([("copy_before_modify", "off")])
    #expect(bench.chain.segments[0].loglet.home == .backupStore)
    #expect(bench.broken.contains("D-I11") && bench.broken.contains("C3") && bench.broken.contains("C1"))
  }

  /// What was trimmed and what is kept are two writes.
  @Test func `a backup store that loses half of a copy takes it again`() {
    var bench = VirtualBench([("loglet", "backup")])
    for payload in [BenchPayload.x, .y] {
      bench.append(0, payload)
      bench.settle()
    }
    bench.read(0)
    bench.settle()
    bench.apply(.invoke(bench.client(0), .trim(before: 2)))
    bench.settle()
    bench.reconfigure(0)
    bench.settle(meta: true, backup: false)
    let backup = MachineID(bench.metaStore.index + 1)
    for envelope in bench.cluster.inFlight where envelope.to == backup { bench.apply(.deliver(envelope.id)) }
    bench.apply(.completeWrite(backup))
    #expect(bench.cluster[backup].pendingWrites.count == 1)
    bench.apply(.crash(backup, .losePending))
    bench.apply(.restart(backup))
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.chain.segments[0].loglet.home == .backupStore && bench.broken.isEmpty)
  }

  @Test func `a move whose mover dies leaves the segment where it was`() {
    var bench = VirtualBench([("loglet", "backup")])
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(1)
    bench.settle(clients: [1], meta: true)
    #expect(bench.chain.version >= 2)
    bench.apply(.crash(bench.client(1), .losePending))
    bench.append(0, .y)
    bench.settle()
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
  }

  /// prefixTrim, and reconfigTruncate for the segments that it empties.
  @Test(arguments: ["native", "backup"])
  func `what is trimmed leaves the loglets, and then the chain`(loglet: String) {
    var bench = VirtualBench([("loglet", loglet)])
    bench.append(0, .x)
    bench.settle()
    bench.reconfigure(0)
    bench.settle()
    for payload in [BenchPayload.y, .z] {
      bench.append(0, payload)
      bench.settle()
    }
    bench.read(0)
    bench.settle()
    bench.apply(.invoke(bench.client(0), .trim(before: 3)))
    bench.settle()
    #expect(bench.chain.segments.count == 1 && bench.chain.start == 1 && bench.broken.isEmpty)
    for server in 0...2 { #expect(bench.disk(server)[bench.chain.last.id]?.trimmed == 1) }
    // Whoever begins behind it needs a checkpoint, and reads on from there.
    bench.read(1, request: 301)
    bench.settle()
    #expect(bench.told.last == .tail(3) && bench.appServer(1).learner.start == 2 && bench.broken.isEmpty)
  }

  @Test func `nobody trims what it has not applied`() {
    var bench = VirtualBench()
    bench.append(0, .x)
    bench.settle()
    bench.apply(.invoke(bench.client(1), .trim(before: 9)))
    bench.settle()
    #expect(bench.disk(0)[bench.chain.last.id]?.trimmed == 0)
  }

  /// A new loglet may be on other LogServers, which is how redundancy is restored.
  @Test func `a spare takes the place of a LogServer`() {
    var configuration = VirtualLogConfiguration()
    configuration.placement = .disaggregated
    let group = VirtualLogGroup(configuration, clients: 1, spares: 1)
    var cluster = Cluster<Virtual>(group.machines())
    var scratch = Cluster<Virtual>.Scratch()
    cluster.start(into: &scratch)
    cluster.apply(.crash(MachineID(0), .losePending), into: &scratch)
    var servers = group.firstChain.last.servers
    servers.remove(0)
    servers.insert(3)
    cluster.apply(.invoke(group.appServers[0], .reconfigure(servers: servers)), into: &scratch)
    cluster.apply(.invoke(group.appServers[0], .append(request: 1, .x)), into: &scratch)
    while let next = cluster.enabledActions().first(where: Self.isWork) { cluster.apply(next, into: &scratch) }
    let server = cluster[group.appServers[0]].machine.appServer
    #expect(server?.chain.last.servers == servers && server?.change == nil)
    let stored = (1...3).filter { cluster[MachineID($0)].machine.logServer?.memory.copies.last?.tail == 1 }
    #expect(stored == [1, 2, 3] && server?.appends.isEmpty == true)
  }

  private static func isWork(_ action: Action<Virtual>) -> Bool {
    switch action {
    case .deliver, .completeWrite: true
    case .drop, .duplicate, .fire, .choose, .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke:
      false
    }
  }
}
