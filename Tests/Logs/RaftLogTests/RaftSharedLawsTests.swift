import ClusterModel
import RaftLog
import Testing

/// The laws that every log shares, S-1, S-2 and C3: each broken where a rule is left out, and kept by the same steps
/// with the rule. Servers count from 0.
@Suite struct RaftSharedLawsTests {
  typealias Knobs = [(String, String)]

  /// Server 1 is elected by itself and 2; server 0 hears of nothing, leads on, and takes an append.
  private func goingOnAfterAnElection(_ knobs: Knobs) -> RaftGroup {
    var group = RaftGroup(knobs: knobs)
    group.fire(1, .election)
    group.settle(among: [1, 2])
    group.propose(0, "a")
    group.sync(0)
    return group
  }

  @Test func `S-1: a leader that needs nobody acknowledges after its term is over`() {
    let group = goingOnAfterAnElection([("replication_quorum", "1")])
    #expect(group.acknowledged == 1 && group.broken.contains("S-1"))
  }

  @Test func `S-1, control: whoever voted takes nothing of an earlier term`() {
    let group = goingOnAfterAnElection([])
    #expect(group.acknowledged == 0 && group.broken.isEmpty && group[1].role == .leader)
  }

  /// Its answer is on its way when server 1 stands for election, and wins with the entry in its log.
  @Test func `S-1: what was confirmed before the vote is rightly acknowledged after it`() {
    var group = RaftGroup()
    group.propose(0, "a")
    group.sync(0)
    group.deliver(from: 0, to: 1)
    group.sync(1)
    group.fire(1, .election)
    group.settle(among: [1, 2])
    #expect(group[1].role == .leader && group.acknowledged == 0)
    group.deliver(from: 1, to: 0)
    #expect(group.acknowledged == 1 && group.broken.isEmpty)
  }

  /// Two of four vote for server 1, which is no quorum; server 0 goes on without one of them.
  @Test func `S-1: half of the members seal nothing`() {
    var group = RaftGroup(servers: 4, knobs: [("reconfig_mode", "single")])
    group.fire(0, .heartbeat)
    group.settle()
    group.fire(1, .election)
    group.propose(0, "a")
    group.deliver(from: 0, to: 2)
    group.sync(2)
    group.sync(1)
    group.deliver(from: 1, to: 3)
    group.sync(3)
    group.reconfigure(0, to: [0, 1, 2])
    group.sync(0)
    group.deliver(from: 2, to: 0)
    #expect(group.acknowledged == 1 && group[3].currentTerm == 2 && group.broken.isEmpty, "\(group.broken)")
  }

  @Test(arguments: [([("election_quorum", "1")], true), ([], false)] as [(Knobs, Bool)])
  func `S-2: a leader that elects itself leaves the one before in office`(knobs: Knobs, isBroken: Bool) {
    var group = RaftGroup(knobs: knobs)
    group.fire(1, .election)
    group.sync(1)
    #expect((group[1].role == .leader) == isBroken && group.broken == (isBroken ? ["S-2"] : []))
  }

  /// Both servers that hold an entry lose their disks. The third never had it.
  @Test(arguments: [1, 2]) func `C3: an entry is gone with the last copy that could be elected`(wipes: Int) {
    var group = RaftGroup()
    group.propose(0, "a")
    group.settle(among: [0, 1])
    #expect(group.acknowledged == 1)
    for server in 0..<wipes { group.crash(server, .wipeDisk) }
    #expect(group.broken.contains("C3") == (wipes == 2))
  }
}
