import ClusterModel
import LogContract
import MachineContract
import Primitives
import Testing

@testable import RaftLog

/// `replication: pull` (KIP-595): fetches instead of pushed appends, with the same outcome.
@Suite struct RaftPullTests {
  private static let knobs = [("replication", "pull")]

  private func fetched(_ server: OneServer) -> RaftFetch? {
    server.sent.compactMap { if case .fetch(let fetch) = $0 { fetch } else { nil } }.first
  }

  @Test func `an append answers the fetches that wait, and the next fetch confirms it`() {
    var group = RaftGroup(knobs: Self.knobs)
    group.propose(0, "a")
    #expect(group.cluster.inFlight.count == 2)
    group.settle()
    #expect(group.acknowledged == 1 && group[1].log == group[0].log && group[2].commitIndex == 2)
    #expect(group[0].parked == group[0].peers && group.broken.isEmpty)
  }

  @Test func `a fetch confirms, so it waits for the disk, and weakened it does not`() {
    for (knob, waits) in [("true", true), ("false", false)] {
      var server = OneServer(knobs: Self.knobs + [("follower_fsync_before_reply", knob)])
      server.step(append(term: 1, after: 0, 0, [1]))
      #expect(fetched(server)?.index == 1 && server.sentAhead.isEmpty == waits)
    }
  }

  @Test func `who hears that somebody leads asks for what follows the end of its log`() {
    var server = OneServer(term: 2, log: [1, 1, 2], knobs: Self.knobs)
    server.step(append(term: 3, after: 0, 0))
    #expect(fetched(server)?.index == 3 && fetched(server)?.indexTerm == 2)
  }

  @Test func `logs that differ step back to where they can agree, a term at a time`() {
    var leader = OneServer(term: 3, log: [1, 1, 3], knobs: Self.knobs)
    leader.win()
    let fetch = RaftFetch(term: 4, index: 4, indexTerm: 2, commitIndex: 0, round: 0)
    leader.step(.message(.fetch(fetch), from: MachineID(1)))
    #expect(leader.appends.map(\.previousIndex) == [2] && leader.appends.first?.entries.map(\.term) == [3, 4])
    var follower = OneServer(term: 4, log: [1, 2, 2, 2], knobs: Self.knobs)
    follower.step(append(term: 4, after: 2, 1, [3, 4]))
    #expect(fetched(follower)?.index == 1 && follower.terms == [1, 2, 2, 2])
  }

  @Test func `a follower with more than the leader waits behind what they share`() {
    var group = RaftGroup(knobs: Self.knobs)
    group.propose(0, "a")
    group.propose(0, "b", request: 2)
    group.sync(0)
    group.loseMessages(of: 0)
    group.fire(1, .election)
    group.settle()
    #expect(group[1].role == .leader && group[0].log == group[1].log && group.broken.isEmpty)
    group.propose(1, "c", request: 3)
    group.settle()
    #expect(group.acknowledged == 1 && group[0].commitIndex == group[1].commitIndex && group.broken.isEmpty)
  }

  @Test func `a lost fetch is made again on the next heartbeat`() {
    var group = RaftGroup(knobs: Self.knobs)
    group.propose(0, "a")
    group.sync(0)
    group.loseMessages(of: 1)
    group.loseMessages(of: 2)
    group.settle()
    #expect(group.acknowledged == 0)
    group.fire(0, .heartbeat)
    group.settle()
    #expect(group.acknowledged == 1 && group[2].log == group[0].log && group.broken.isEmpty)
  }

  @Test func `a server that is added is told who leads, and fetches everything`() {
    var group = RaftGroup(spares: 1, knobs: Self.knobs)
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [0, 1, 2, 3])
    group.settle()
    #expect(group[3].log == group[0].log && group[0].membership.joining == nil && group.broken.isEmpty)
  }
}
