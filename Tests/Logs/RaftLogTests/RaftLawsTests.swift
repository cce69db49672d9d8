import ClusterModel
import LogBench
import LogTesting
import Primitives
import Testing

@testable import RaftLog

/// The laws themselves: what they do not complain about, what they remember, and whom they count.
@Suite struct RaftLawsTests {
  @Test func `what a lost write explains breaks nothing`() {
    var group = RaftGroup(leader: nil)
    group.fire(0, .election)
    group.crash(0)
    group.restart(0)
    #expect(group[0].currentTerm == 0 && group.broken.isEmpty)
    group.fire(0, .election)
    group.settle()
    group.propose(0, "a")
    group.crash(0)
    group.restart(0)
    #expect(group[0].log.lastIndex == 1 && group.broken.isEmpty)
  }

  /// The laws are values, so nothing has grown where they are equal.
  @Test func `heartbeats leave no trace in the laws, nor in the servers`() {
    var group = RaftGroup()
    group.propose(0, "a")
    group.settle()
    group.fire(0, .heartbeat)
    group.settle()
    let (laws, cluster) = (group.judge.laws, group.cluster.fingerprint)
    for _ in 0..<50 {
      group.fire(0, .heartbeat)
      group.settle()
    }
    #expect(group.judge.laws == laws && group.cluster.fingerprint == cluster)
  }

  @Test func `R-I6: a smaller quorum is enough where every election meets it, and not else`() {
    func commitAlone(_ knobs: [(String, String)]) -> [String] {
      var group = RaftGroup(knobs: knobs)
      group.propose(0, "a")
      group.sync(0)
      return group.broken
    }
    #expect(commitAlone([("replication_quorum", "1")]) == ["R-I6"])
    #expect(commitAlone([("replication_quorum", "1"), ("election_quorum", "3")]).isEmpty)
  }

  @Test func `R-I6: whoever lost its disk may have held what is committed`() {
    var group = RaftGroup()
    group.propose(0, "a")
    group.sync(0)
    group.deliver(from: 0, to: 1)
    group.sync(1)
    group.crash(1, .wipeDisk)
    group.deliver(from: 1, to: 0)
    #expect(group.acknowledged == 1 && group.broken.isEmpty)
  }

  @Test func `the committed tail goes back where nobody has what was committed`() {
    var group = RaftGroup()
    group.propose(0, "a")
    group.settle()
    #expect(group.judge.laws.committedTail(of: group.cluster.view) == 2)
    for server in 0..<3 { group.crash(server, .wipeDisk) }
    #expect(group.broken.contains("C4") && group.broken.contains("C1"))
  }

  /// Symmetric searches look at laws under other names.
  @Test func `laws under other names are those of the renamed group`() {
    func laws(leader: Int) -> RaftLaws {
      var group = RaftGroup(leader: nil)
      group.fire(leader, .election)
      group.settle()
      return group.judge.laws
    }
    var renamed = Fingerprinter(renaming: Renaming([1, 0, 2]))
    renamed.feed(laws(leader: 0))
    var plain = Fingerprinter()
    plain.feed(laws(leader: 1))
    var other = Fingerprinter()
    other.feed(laws(leader: 0))
    #expect(plain.value == renamed.value && other.value != plain.value)
  }
}
