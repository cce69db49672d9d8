import ClusterModel
import LogBench
import Primitives
import Quorums
import Testing

@testable import RaftLog

/// Groups whose logs begin behind snapshots: who lags, who joins, who comes back, who reads; and logs side by side.
@Suite struct RaftSnapshotTests {
  private static let always = [("snapshot_entries", "1")]

  /// Two of three servers go on without the third, and no longer have what it lacks.
  private func leavingOneBehind(_ knobs: [(String, String)]) -> RaftGroup {
    var group = RaftGroup(knobs: Self.always + knobs)
    group.settle()
    group.crash(2)
    for (request, letter) in ["a", "b", "c"].enumerated() {
      group.propose(0, Letters(letter), request: UInt64(request + 1))
      group.settle()
    }
    group.restart(2)
    return group
  }

  @Test(arguments: [[], [("replication", "pull")], [("pipelining", "off")]] as [[(String, String)]])
  func `who lags behind the snapshot is sent it, and goes on from there`(knobs: [(String, String)]) {
    var group = leavingOneBehind(knobs)
    #expect(group[0].log.firstIndex > 3 && group[2].log.lastIndex < 3)
    group.fire(0, .heartbeat)
    group.settle()
    #expect(group[2].log.firstIndex > 3 && group[2].log.values == ["a", "b", "c"])
    group.propose(0, "d", request: 4)
    group.settle()
    #expect(group[2].log.lastIndex == group[0].log.lastIndex && group.acknowledged == 4 && group.broken.isEmpty)
  }

  @Test(arguments: ["push", "pull"]) func `a server that is added is brought up by the snapshot`(replication: String) {
    var group = RaftGroup(spares: 1, knobs: Self.always + [("replication", replication)])
    group.propose(0, "a")
    group.settle()
    group.reconfigure(0, to: [0, 1, 3])
    group.settle()
    group.propose(0, "b", request: 2)
    group.settle()
    group.fire(0, .heartbeat)
    group.settle()
    #expect(group[3].log == group[0].log && group[3].log.values == ["a", "b"] && group[3].log.firstIndex > 3)
    // It knows who the members are, though no entry of its log says so.
    #expect(group[3].membership.all.contains(3) && !group[3].membership.all.contains(2) && group[3].mayStand)
    #expect(group.broken.isEmpty)
  }

  @Test func `what a client was told is read from a snapshot, also under a later leader`() {
    var group = leavingOneBehind([])
    group.fire(0, .heartbeat)
    group.settle()
    for server in 0..<3 { group.crash(server, .keepPending) }
    for server in 0..<3 { group.restart(server) }
    #expect((0..<3).allSatisfy { group[$0].commitIndex == group[$0].log.snapshot.lastIndex })
    group.fire(2, .election)
    group.settle()
    group.read(2, request: 9)
    group.settle()
    #expect(group[2].role == .leader && group[2].log.values == ["a", "b", "c"])
    #expect(group[2].log.values(from: 2, throughIndex: group[2].commitIndex) == ["b", "c"])
    #expect(group.readsAnswered == 1 && group.broken.isEmpty)
  }

  @Test func `a crash before the snapshot is on the disk leaves the entries there`() {
    var group = RaftGroup(knobs: [("snapshot_entries", "2")])
    group.propose(0, "a")
    group.settle()
    group.fire(0, .heartbeat)
    group.deliver(from: 0, to: 2)
    #expect(group[2].commitIndex == 2 && group[2].log.firstIndex == 1)
    group.crash(2)
    group.restart(2)
    #expect(group[2].commitIndex == 0 && group[2].log.firstIndex == 1 && group[2].log.lastIndex == 2)
    group.fire(0, .heartbeat)
    group.settle()
    #expect(group[2].log == group[0].log && group[2].log.firstIndex == 3 && group.broken.isEmpty)
  }

  // MARK: Logs side by side

  @Test func `logs can be compared across snapshots`() {
    let whole = RaftEntries(entries([1, 1, 2, 2]))
    var covered = whole
    covered.install(whole.snapshot(through: 3))
    #expect((0...4).allSatisfy { covered.agrees(with: whole, through: $0) && whole.agrees(with: covered, through: $0) })
    #expect(whole.agreement(with: covered) == 4)
    // Within the snapshot, as far as the values are the same.
    let other = RaftEntries(entries([1, 1, 3, 3]))
    #expect(other.agreement(with: covered) == 2 && covered.agreement(with: other) == 2)
    var forgetful = RaftEntries(entries([1]) + [RaftEntry(term: 1, content: .membership(RaftMembership(ServerSet())))])
    let told = forgetful
    var snapshot = told.snapshot(through: 2)
    snapshot.membership = nil
    snapshot.membershipIndex = 0
    forgetful.install(snapshot)
    #expect(!forgetful.agrees(with: told, through: 2))
  }

  @Test func `a log without a snapshot has the fingerprint of its entries alone, one with it another`() {
    let whole = RaftEntries(entries([1, 1, 2]))
    let covered = (1...3).map { last in
      var log = whole
      log.install(whole.snapshot(through: UInt64(last)))
      return log.fingerprint
    }
    #expect(Set([whole.fingerprint] + covered).count == 4)
    let snapshots = [snapshot(of: [1]), snapshot(of: [2]), snapshot(of: [1, 1]), snapshot(of: [1, 2])]
    let writes = snapshots.map { RaftWrite.snapshot($0).fingerprint }
    let messages = snapshots.flatMap { snapshot in
      [(1, 0), (2, 0), (1, 1)].map {
        RaftMessage.installSnapshot(RaftInstall(term: $0.0, snapshot: snapshot, round: $0.1)).fingerprint
      }
    }
    #expect(Set(writes).count == writes.count && Set(messages).count == messages.count)
  }
}
