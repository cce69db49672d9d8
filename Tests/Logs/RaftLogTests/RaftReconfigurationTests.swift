import ClusterModel
import LogBench
import Primitives
import Quorums
import Testing

@testable import RaftLog

/// Membership changes (§6; thesis §4), and the ablations R-A9 and R-A10. Servers count from 0; members come first.
@Suite struct RaftReconfigurationTests {
  typealias Knobs = [(String, String)]

  private func members(_ positions: Int...) -> ServerSet { positions.reduce(ServerSet()) { $0.adding($1) } }

  // MARK: The rules

  @Test func `6: a joint membership comes first, the new one once that is committed`() {
    var group = RaftGroup(spares: 1)
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [0, 1, 3])
    #expect(group[0].membership == RaftMembership(members(0, 1, 2), joining: members(0, 1, 3)))
    group.settle()
    #expect(group[0].membership == RaftMembership(members(0, 1, 3)))
    #expect(group[3].log == group[0].log && group.broken.isEmpty)
    // The one that left heard of the joint membership, and of nothing after it.
    #expect(group[2].membership.joining != nil)
  }

  @Test func `6: a joint membership decides with a quorum of both sets`() {
    let joint = RaftMembership(members(0, 1, 2), joining: members(3, 4))
    #expect(joint.all == ServerSet(first: 5))
    #expect(joint.isQuorum(members(0, 1, 3, 4), size: nil))
    #expect(!joint.isQuorum(members(0, 1, 2, 3), size: nil) && !joint.isQuorum(members(0, 3, 4), size: nil))
    #expect(joint.quorumIndex(of: [9, 7, 1, 8, 5], size: nil) == 5)
    #expect(RaftMembership(members(0, 1, 2)).quorumIndex(of: [9, 7, 1, 8, 5], size: nil) == 7)
    #expect(RaftMembership(members(0, 1, 2)).quorumIndex(of: [9, 7, 1, 8, 5], size: 1) == 9)
  }

  @Test func `4·1: one server at a time, in force as soon as it is in the log`() {
    var group = RaftGroup(spares: 2, knobs: [("reconfig_mode", "single")])
    group.settle()
    #expect(!group[0].accepts(members(0, 1, 3)) && !group[0].accepts(members(0, 1, 2, 3, 4)))
    #expect(!group[0].accepts(members(0, 1, 2)) && !group[0].accepts(members()))
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [0, 1, 2, 3])
    #expect(group[0].membership == RaftMembership(members(0, 1, 2, 3)))
    #expect(!group[0].accepts(members(0, 1, 2)))
    group.settle()
    #expect(group[0].accepts(members(0, 1, 2)) && group[3].log == group[0].log && group.broken.isEmpty)
  }

  @Test(arguments: ["joint", "single"])
  func `4·2·2: a leader that is to be no member leads until that is committed, and counts others only`(mode: String) {
    var group = RaftGroup(knobs: [("reconfig_mode", mode)])
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [1, 2])
    group.settle(among: [0, 1])
    #expect(group[0].role == .leader)
    group.settle()
    #expect(group[0].role == .follower && group[0].leader == nil && !group[0].mayStand && group.broken.isEmpty)
    group.fire(1, .election)
    group.settle()
    group.propose(1, "a")
    group.settle()
    #expect(group.acknowledged == 1 && group[0].log.lastIndex < group[1].log.lastIndex)
  }

  @Test func `4·2·2: who alone has the entry that removes it stands for election`() {
    var group = RaftGroup(servers: 2, knobs: [("reconfig_mode", "single")])
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [1])
    group.sync(0)
    group.loseMessages(of: 0)
    group.crash(0)
    group.restart(0)
    #expect(group[0].mayStand && !group[0].membership.all.contains(0))
    group.fire(0, .election)
    group.settle()
    #expect(group[1].membership == RaftMembership(members(1)) && group.broken.isEmpty)
  }

  @Test func `an uncommitted membership is given up with the entry that holds it`() {
    var group = RaftGroup(spares: 1)
    group.fire(0, .heartbeat)
    group.settle()
    group.reconfigure(0, to: [0, 1, 3])
    group.sync(0)
    group.loseMessages(of: 0)
    group.fire(1, .election)
    group.settle()
    #expect(group[1].role == .leader && group[0].membership == RaftMembership(members(0, 1, 2)))
    #expect(group[3].log.lastIndex == 0 && group.broken.isEmpty)
  }

  @Test func `a spare server neither stands nor is asked`() {
    var group = RaftGroup(spares: 1)
    group.fire(3, .election)
    #expect(group[3].role == .follower && group.cluster.inFlight.isEmpty)
    group.fire(1, .election)
    group.settle()
    #expect(group[1].role == .leader && group[3].currentTerm == 0)
  }

  // MARK: R-A9

  /// Two leaders each change the members by one server, the second without having committed anything before.
  private func changingOnTwoSides(_ knobs: Knobs) -> RaftGroup {
    var group = RaftGroup(servers: 4, spares: 1, knobs: [("reconfig_mode", "single")] + knobs)
    group.fire(0, .heartbeat)
    group.settle()
    // The first adds server 4, and nobody but that server hears of it.
    group.reconfigure(0, to: [0, 1, 2, 3, 4])
    group.settle(among: [0, 4])
    group.loseMessages(of: 0)
    // The second is elected by 1, 2 and 3, removes server 0, and commits with 2.
    group.fire(1, .election)
    group.settle(among: [1, 2])
    group.deliver(from: 1, to: 3)
    group.sync(3)
    group.deliver(from: 3, to: 1)
    group.loseMessages(of: 3)
    group.loseMessages(of: 0)
    group.reconfigure(1, to: [1, 2, 3])
    group.propose(1, "a")
    group.loseMessages(of: 3)
    group.loseMessages(of: 0)
    group.settle(among: [1, 2])
    group.fire(1, .heartbeat)
    group.settle(among: [1, 2])
    group.loseMessages(of: 1)
    // The first comes back, and has a majority of its five.
    group.crash(0)
    group.restart(0)
    for _ in 0..<2 {
      group.fire(0, .election)
      group.settle(among: [0, 3, 4])
      group.loseMessages(of: 1)
      group.loseMessages(of: 2)
    }
    return group
  }

  @Test func `R-A9: a change before anything is committed in the term lets two majorities miss each other`() {
    let group = changingOnTwoSides([("reconfig_requires_commit_in_term", "off")])
    #expect(group.acknowledged == 1)
    #expect(group.broken.contains("R-I4") && group.broken.contains("R-I5") && group.broken.contains("C1"))
  }

  @Test func `R-A9, control: with the rule the second change has to wait`() {
    let group = changingOnTwoSides([])
    #expect(group.acknowledged == 0 && group.broken.isEmpty && group[1].membership.all == ServerSet(first: 4))
  }

  /// A joint membership needs a majority of the old set, which the other change needs as well.
  @Test func `R-A9, masked: a joint membership needs no such rule`() {
    var group = RaftGroup(
      servers: 4, spares: 1, knobs: [("reconfig_requires_commit_in_term", "off")])
    group.reconfigure(0, to: [0, 1, 2, 3, 4])
    group.settle(among: [0, 4])
    group.loseMessages(of: 0)
    group.fire(1, .election)
    group.settle(among: [1, 2, 3])
    group.reconfigure(1, to: [1, 2, 3])
    group.settle(among: [1, 2, 3])
    group.propose(1, "a")
    group.settle(among: [1, 2, 3])
    group.loseMessages(of: 0)
    group.crash(0)
    group.restart(0)
    for _ in 0..<2 {
      group.fire(0, .election)
      group.settle()
    }
    #expect(group.acknowledged == 1 && group[0].role != .leader && group.broken.isEmpty)
  }

  // MARK: R-A10

  /// Two servers are replaced while a third sleeps; one that was replaced comes back with an empty disk.
  private func rejoiningBlank(_ knobs: Knobs) -> RaftGroup {
    var group = RaftGroup(spares: 2, knobs: knobs)
    group.fire(1, .election)
    group.settle(among: [1, 2])
    group.loseMessages(of: 0)
    let single = knobs.contains { $0.1 == "single" }
    let steps = single ? [[0, 1, 2, 3], [1, 2, 3], [1, 2, 3, 4], [2, 3, 4]] : [[1, 2, 3], [2, 3, 4]]
    var leader = 1
    for step in steps {
      group.reconfigure(leader, to: step)
      group.settle(among: [1, 2, 3, 4])
      group.loseMessages(of: 0)
      if group[leader].role != .leader { leader = 2 }
    }
    group.fire(2, .election)
    group.settle(among: [2, 3, 4])
    group.propose(2, "a")
    group.settle(among: [2, 3, 4])
    group.loseMessages(of: 1)
    group.crash(1, .wipeDisk)
    group.restart(1)
    group.loseMessages(of: 0)
    group.fire(0, .heartbeat)
    group.loseMessages(of: 0)
    group.crash(0)
    group.restart(0)
    for _ in 0..<3 {
      group.fire(0, .election)
      group.settle(among: [0, 1])
      group.loseMessages(of: 0)
    }
    group.propose(0, "b", request: 2)
    group.settle(among: [0, 1])
    return group
  }

  @Test(arguments: ["joint", "single"])
  func `R-A10: a blank disk under its old name elects a leader of members long gone`(mode: String) {
    let group = rejoiningBlank([("reconfig_mode", mode), ("fresh_identity_on_wipe", "off")])
    #expect(group[0].role == .leader && group[2].role == .leader && group.acknowledged >= 1)
    #expect(group.broken.contains("R-I5") && group.broken.contains("C2"))
  }

  @Test(arguments: ["joint", "single"])
  func `R-A10, control: under another name it has no vote`(mode: String) {
    let group = rejoiningBlank([("reconfig_mode", mode)])
    #expect(group[0].role == .candidate && group[2].role == .leader && group[1].isRetired)
    #expect(group.acknowledged == 1 && group.broken.isEmpty)
  }

  @Test func `fresh_identity_on_wipe: a forgotten vote and a forgotten copy, and the control`() {
    func losingACopy(_ knobs: Knobs) -> RaftGroup {
      var group = RaftGroup(knobs: knobs)
      group.propose(0, "a")
      group.settle(among: [0, 1])
      group.loseMessages(of: 2)
      group.crash(1, .wipeDisk)
      group.restart(1)
      group.fire(2, .election)
      group.settle(among: [1, 2])
      return group
    }
    let weak = losingACopy([("fresh_identity_on_wipe", "off")])
    #expect(weak.broken.contains("R-I4") && weak.broken.contains("C1"))
    let sound = losingACopy([])
    #expect(sound.acknowledged == 1 && sound.broken.isEmpty && sound[2].role == .candidate)
  }
}
