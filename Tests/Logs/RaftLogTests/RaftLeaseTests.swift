import ClusterModel
import MachineContract
import Primitives
import Testing

@testable import RaftLog

/// Leases (thesis §6.4.1) with timers for clocks: what they save, what they rest on, and what breaks them.
@Suite struct RaftLeaseTests {
  private static let knobs = [("read_mode", "lease")]

  private func leasing() -> RaftGroup {
    var group = RaftGroup(knobs: Self.knobs)
    group.fire(0, .heartbeat)
    group.settle()
    group.read(0, request: 1)
    group.settle()
    return group
  }

  @Test func `a read within the lease asks nobody, the first one after it begins a round`() {
    var group = leasing()
    #expect(group.readsAnswered == 1 && group[0].leaseRound == 1)
    group.read(0, request: 2)
    #expect(group.readsAnswered == 2 && group.cluster.inFlight.isEmpty)
    group.fire(0, .lease)
    #expect(group[0].leaseRound == 0 && group[0].roundAnswered == [0, 0, 0])
    group.read(0, request: 3)
    #expect(group.readsAnswered == 2 && group.cluster.inFlight.count == 2)
    group.settle()
    #expect(group.readsAnswered == 3 && group.broken.isEmpty)
  }

  @Test func `a lease is armed for less than any election timer, before anybody hears of its round`() {
    var server = OneServer(knobs: Self.knobs)
    server.win()
    server.step(appendReply(term: 2, .matches(through: 1)))
    server.step(.invoke(.read(request: 1, from: 1)))
    guard case .arm(.lease, after: .exactly(.milliseconds(100)), purpose: .background) = server.outputs.first else {
      Issue.record("\(server.outputs)")
      return
    }
    #expect(server.appends.map(\.round) == [1, 1])
  }

  @Test func `4·2·3: nobody votes who may have answered a leader's round, nor after a restart before a time-out`() {
    var group = leasing()
    group.fire(1, .election)
    group.settle(among: [1, 2])
    group.loseMessages(of: 0)
    #expect(group[1].role == .candidate && group[2].currentTerm == 1)
    group.crash(2)
    group.restart(2)
    group.fire(1, .election)
    group.settle(among: [1, 2])
    #expect(group[2].isFresh && group[2].currentTerm == 1)
    group.fire(2, .election)
    group.settle(among: [1, 2])
    group.fire(1, .election)
    group.settle(among: [1, 2])
    #expect(group[1].role == .leader || group[2].role == .leader)
  }

  /// A process that stops while its timer should have run: the clock that a lease needs is what it lost.
  private func readingAfterAPause(_ knobs: [(String, String)]) -> RaftGroup {
    var group = RaftGroup(knobs: knobs)
    group.fire(0, .heartbeat)
    group.settle()
    group.read(0, request: 1)
    group.settle()
    group.apply(.pause(MachineID(0)))
    for server in [1, 2, 1] {
      group.fire(server, .election)
      group.settle(among: [1, 2])
    }
    let leader = group[1].role == .leader ? 1 : 2
    group.propose(leader, "a", request: 2)
    group.settle(among: [1, 2])
    group.apply(.resume(MachineID(0)))
    group.read(0, request: 3)
    group.settle()
    return group
  }

  @Test func `read_mode lease: a leader that is paused beyond its lease answers from the past`() {
    let group = readingAfterAPause(Self.knobs)
    #expect(group.acknowledged == 1 && group.broken == ["C6"])
  }

  @Test func `read_mode lease, control: a confirmed read waits, and is turned away`() {
    let group = readingAfterAPause([])
    #expect(group.acknowledged == 1 && group.readsAnswered == 1 && group.broken.isEmpty)
  }
}
