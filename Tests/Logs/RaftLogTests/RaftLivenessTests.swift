import ClusterModel
import LabTesting
import Primitives
import RaftLog
import Testing

/// Once faults stop, a group elects somebody and every replica catches up: random faults by seed, then fair rounds.
@Suite struct RaftLivenessTests {
  @Test(
    arguments: [
      [], [("pre_vote", "on")], [("check_quorum", "on")], [("pipelining", "off")],
      [("follower_fsync_before_reply", "off")],
    ] as [[(String, String)]])
  func `after the last fault every replica catches up`(knobs: [(String, String)]) {
    Law.check(Sweep.seeds(21, from: 300), minimumPercent: 100, label: "\(knobs)") { seed in
      var group = MutantTests.run(seed: seed, steps: 250, RaftGroup.machines(knobs: knobs))
      mend(&group)
      let settled = (0..<12).contains { round in
        advance(&group, round)
        return hasConverged(group)
      }
      #expect(settled, "seed \(seed)")
      let last = group[0].log.lastIndex
      group.propose(leader(of: group) ?? 0, "one more")
      group.settle()
      #expect(group.committed == last + 1, "seed \(seed)")
      return .checked
    }
  }

  private func mend(_ group: inout RaftGroup) {
    for link in group.cluster.severedLinks { group.apply(.heal(from: link.from, to: link.to)) }
    for server in 0..<3 { group.restart(server) }
    group.settle()
  }

  /// A round is long enough for heartbeats, and for the time-outs of those who hear none.
  private func advance(_ group: inout RaftGroup, _ round: Int) {
    if let leader = leader(of: group) {
      for _ in 0..<4 {
        group.fire(leader, .heartbeat)
        group.settle()
      }
    } else {
      group.fire(round % 3, .election)
      group.settle()
    }
  }

  /// Who leads the newest term; a leader of an older one has not heard of it yet.
  private func leader(of group: RaftGroup) -> Int? {
    let newest = (0..<3).map { group[$0].currentTerm }.max()
    return (0..<3).first { group[$0].role == .leader && group[$0].currentTerm == newest }
  }

  private func hasConverged(_ group: RaftGroup) -> Bool {
    guard leader(of: group) != nil else { return false }
    return (1..<3).allSatisfy { group[$0].log == group[0].log }
      && (0..<3).allSatisfy { group[$0].commitIndex == group[0].log.lastIndex }
  }
}
