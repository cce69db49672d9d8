import LogContract
import MachineContract
import Primitives
import Quorums
import Testing

@testable import RaftLog

/// The paper's rules of snapshots (§7, Figure 13), by stepping a single server.
@Suite struct RaftSnapshotPaperTests {
  private static let everyTwo = [("snapshot_entries", "2")]

  // MARK: Taking them

  @Test func `7: a server covers with a snapshot what is committed, and nothing more`() {
    var server = OneServer(knobs: Self.everyTwo)
    server.step(append(term: 1, after: 0, 0, [1, 1, 1, 1], commit: 1))
    #expect(server.written == [.entries(from: 1, entries([1, 1, 1, 1]))])
    server.step(append(term: 1, after: 4, 1, [], commit: 3))
    #expect(server.written == [.snapshot(snapshot(of: [1, 1, 1]))])
    // The answer need not wait for it.
    let order = server.outputs.map { if case .persist = $0 { "write" } else { "" } }
    #expect(order.last == "write")
  }

  @Test func `7: the entries go once the snapshot is on the disk`() {
    var server = OneServer(knobs: Self.everyTwo)
    server.step(append(term: 1, after: 0, 0, [1, 1, 1], commit: 2))
    #expect(server.machine.log.firstIndex == 1)
    server.step(.persisted(.snapshot(snapshot(of: [1, 1]))))
    #expect(server.machine.log.firstIndex == 3 && server.machine.log.lastIndex == 3 && server.terms == [1])
    #expect(server.machine.log.values == ["1of1", "2of1", "3of1"])
  }

  @Test func `7: without the setting none is taken`() {
    var server = OneServer()
    server.step(append(term: 1, after: 0, 0, Array(repeating: 1, count: 60), commit: 60))
    #expect(server.written.count == 1 && server.machine.log.firstIndex == 1)
  }

  @Test func `7: the last index and term stay, so that the next entry can be checked`() {
    var server = OneServer(term: 3, log: [1, 2, 2], snapshot: 3)
    server.step(append(term: 3, after: 3, 2, [3]))
    #expect(server.appendReply?.outcome == .matches(through: 4) && server.terms == [3])
    server = OneServer(term: 3, log: [1, 2, 2], snapshot: 2)
    server.step(append(term: 3, after: 3, 3, [3]))
    #expect(server.appendReply?.outcome == .conflicts(previousIndex: 3, from: 3, term: 2))
  }

  @Test func `7: the membership as of the last entry stays`() {
    let members = RaftMembership(ServerSet(first: 2))
    var log = RaftEntries(entries([1]) + [RaftEntry(term: 1, content: .membership(members))] + entries([1]))
    log.install(log.snapshot(through: 3))
    #expect(log.membership == members && log.membershipIndex == 2 && log.membershipCount(after: 0) == 1)
    log.append(RaftEntry(term: 2, content: .membership(RaftMembership(ServerSet(first: 3)))))
    #expect(log.membershipCount(after: 3) == 1 && log.membershipCount(after: 0) == 2)
    log.truncate(from: 4)
    #expect(log.membership == members)
  }

  @Test func `5·4·1: a log that is only a snapshot has its last index and term`() {
    for (index, term, granted) in [(3, 2, true), (2, 2, false), (9, 1, false), (1, 3, true)] as [(UInt64, UInt64, Bool)]
    {
      var server = OneServer(term: 3, log: [1, 2, 2], snapshot: 3)
      server.step(voteRequest(term: 4, log: index, term))
      #expect(server.voteGranted == granted, "\(index):\(term)")
    }
    var server = OneServer(term: 3, log: [1, 2, 2], snapshot: 3)
    server.step(.timer(.election))
    let request = RaftVoteRequest(term: 4, lastIndex: 3, lastTerm: 2, isPreVote: false)
    #expect(server.sent == [.requestVote(request), .requestVote(request)])
  }

  @Test func `7: a server restarts behind its snapshot, which is committed`() {
    let server = OneServer(term: 2, log: [1, 1, 2], snapshot: 2)
    var again = Raft.restart(from: server.machine.settledStore, previous: server.machine)
    #expect(again.commitIndex == 2 && again.durableIndex == 3 && again.log == server.machine.log)
    var out = Outbox<Raft>()
    again.step(.start(incarnation: 1), into: &out)
    // What was covered is neither deleted nor appended anew.
    #expect(out.outputs.contains(.observe(.log(.truncated(from: 3)))))
    #expect(!out.outputs.contains(.observe(.log(.truncated(from: 1)))))
  }

  // MARK: Sending them

  @Test func `7: a leader that has discarded what a follower needs sends its snapshot`() {
    var server = OneServer(term: 1, log: [1, 1, 1], snapshot: 2)
    server.win()
    #expect(server.appends.last?.previousIndex == 3)
    server.step(appendReply(term: 2, .conflicts(previousIndex: 3, from: 2, term: nil)))
    #expect(server.installs == [snapshot(of: [1, 1])] && server.appends.isEmpty)
    // One at a time; what is lost goes out again with the heartbeat.
    server.step(.message(.client(.append(request: 1, "x")), from: MachineID(9)))
    #expect(server.installs.isEmpty)
    server.step(.timer(.heartbeat))
    #expect(server.installs.count == 1)
    // Then what follows it.
    server.step(appendReply(term: 2, .matches(through: 2)))
    #expect(server.appends.map(\.previousIndex) == [2] && server.appends.first?.entries.count == 3)
  }

  @Test func `7: a follower that has the snapshot's last entry is sent what follows`() {
    var server = OneServer(term: 1, log: [1, 1, 1], snapshot: 2)
    server.win()
    server.step(appendReply(term: 2, .conflicts(previousIndex: 3, from: 3, term: nil)))
    #expect(server.installs.isEmpty && server.appends.map(\.previousIndex) == [2])
  }

  // MARK: Receiving them

  @Test func `Figure 13, 1: a snapshot of an older term is refused`() {
    var server = OneServer(term: 5, log: [1])
    server.step(install(term: 4, snapshot(of: [1, 2, 2])))
    #expect(server.appendReply?.outcome == .isStale && server.terms == [1] && !server.armed(.election))
  }

  @Test func `Figure 13, 5: a snapshot is on the disk before it is confirmed`() {
    var server = OneServer(term: 2)
    let sent = snapshot(of: [1, 2, 2])
    server.step(install(term: 2, sent))
    #expect(server.written == [.snapshot(sent)] && server.sentAhead.isEmpty && server.armed(.election))
    #expect(server.appendReply?.outcome == .matches(through: 3) && server.machine.durableIndex == 0)
    server.step(.persisted(.snapshot(sent)))
    #expect(server.machine.durableIndex == 3)
  }

  /// A log, a snapshot, and what follows it in the log afterwards.
  @Test(arguments: [
    ([1, 1, 2, 2], [1, 1, 2], [2]), ([1, 1, 1, 1], [1, 1, 2], []), ([1], [1, 1, 2], []), ([], [1, 1, 2], []),
    ([1, 1, 2], [1, 1, 2], []),
  ] as [([UInt64], [UInt64], [UInt64])])
  func `Figure 13, 6 and 7: entries behind the same last entry stay, else the whole log goes`(
    log: [UInt64], covered: [UInt64], after: [UInt64]
  ) {
    var server = OneServer(term: 3, log: log)
    server.step(install(term: 3, snapshot(of: covered)), completingWrites: true)
    #expect(server.terms == after && server.machine.log.firstIndex == 4 && server.machine.commitIndex == 3)
    #expect(server.machine.durableIndex == server.machine.log.lastIndex)
    var store = RaftStore()
    store.log = RaftEntries(entries(log))
    Raft.absorb(.snapshot(snapshot(of: covered)), into: &store)
    #expect(store.log == server.machine.log)
  }

  @Test func `Figure 13, 8: state and membership are the snapshot's`() {
    let members = RaftMembership(ServerSet(first: 2))
    var log = RaftEntries(entries([1, 1]) + [RaftEntry(term: 2, content: .membership(members))])
    var server = OneServer(term: 2, log: [1, 1, 1, 1])
    server.step(install(term: 2, log.snapshot(through: 3)))
    log.install(log.snapshot(through: 3))
    #expect(server.machine.log == log && server.machine.log.values == ["1of1", "2of1"])
    #expect(server.machine.membership == members)
  }

  @Test func `7: a snapshot of what is committed here, late or repeated, changes nothing`() {
    for covered in [[1], [1, 1], [1, 1, 2]] as [[UInt64]] {
      var server = OneServer(term: 2, log: [1, 1, 2, 2], snapshot: 2)
      server.machine.commitIndex = 3
      let before = server.machine.log
      server.step(install(term: 2, snapshot(of: covered)))
      #expect(server.machine.log == before && server.machine.commitIndex == 3 && server.written.isEmpty)
      #expect(server.appendReply?.outcome == .matches(through: 3))
    }
  }

  @Test func `7: an append that reaches into the snapshot is taken from its end on`() {
    var server = OneServer(term: 2, log: [1, 1, 2], snapshot: 2)
    server.step(append(term: 2, after: 0, 0, [1, 1, 2, 2]))
    #expect(server.terms == [2, 2] && server.appendReply?.outcome == .matches(through: 4))
    server.step(append(term: 2, after: 0, 0, [1]))
    #expect(server.terms == [2, 2] && server.appendReply?.outcome == .matches(through: 2))
  }
}
