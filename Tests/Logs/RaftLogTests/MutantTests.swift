import ClusterModel
import LabTesting
import LogBench
import Primitives
import Quorums
import RaftLog
import Testing

/// Random schedules by fixed seeds: the sound machine breaks nothing and gets work done; each broken one is caught by
/// the observer of the law that it breaks.
@Suite struct MutantTests {
  /// Runs some hundred actions, and stops early where a law breaks, or the one that is looked for.
  static func run<Server: RaftServer>(
    seed: UInt64, steps: Int = 500, changesMembers: Bool = false, until law: String? = nil,
    _ machines: [(machine: Server, store: Server.Store)]
  ) -> Group<Server> {
    var group = Group(machines)
    var request: UInt64 = 0
    var schedule = RandomSchedule<Server>(
      seed: seed, timerWeight: { $0 == .heartbeat ? 30 : 6 },
      operation: { generator in
        request += 1
        if changesMembers, generator.next(below: 6) == 0 {
          return .reconfigure(someMembers(of: machines.count, &generator))
        }
        let isRead = generator.next(below: 4) == 0
        return isRead ? .read(request: request, from: 1) : .append(request: request, Letters("v\(request)"))
      })
    for _ in 0..<steps {
      guard law.map({ !group.broken.contains($0) }) ?? group.broken.isEmpty,
        let action = schedule.next(for: group.cluster)
      else { break }
      group.apply(action)
    }
    return group
  }

  /// One more or less than at the start, which makes two changes of a single server of most changes.
  private static func someMembers(of servers: Int, _ generator: inout SeededGenerator) -> ServerSet {
    let start = ServerSet(first: servers > 3 ? servers - 2 : servers)
    let one = Int(generator.next(below: UInt64(servers)))
    return start.contains(one) ? start.removing(one) : start.adding(one)
  }

  /// The first of these seeds under which the law is broken.
  private func firstCatch<Server: RaftServer>(
    _ law: String, within seeds: ClosedRange<UInt64>, changesMembers: Bool = false,
    _ machines: [(machine: Server, store: Server.Store)]
  ) -> UInt64? {
    seeds.first { Self.run(seed: $0, changesMembers: changesMembers, until: law, machines).broken.contains(law) }
  }

  // MARK: The sound machine

  @Test func `the sound machine breaks nothing and gets work done`() {
    var withCommits = 0
    var withElections = 0
    var withReads = 0
    let seeds = Sweep.seeds(100, from: 1, small: 10)
    Law.check(seeds, minimumPercent: 100) { seed in
      let group = Self.run(seed: seed, RaftGroup.machines(servers: seed % 4 == 0 ? 5 : 3))
      #expect(group.broken.isEmpty, "seed \(seed): \(group.judge.violations)")
      if group.committed > 1 { withCommits += 1 }
      if group.elections > 1 { withElections += 1 }
      if group.readsAnswered > 0 { withReads += 1 }
      return .checked
    }
    // *Sometimes* checks: a machine that never did anything would break nothing either.
    #expect(withCommits > seeds.count * 3 / 4 && withElections > seeds.count / 2 && withReads > seeds.count / 4)
  }

  @Test(
    arguments: Sweep.table(
      [
        [("pre_vote", "on")], [("check_quorum", "on")], [("pre_vote", "on"), ("check_quorum", "on")],
        [("pipelining", "off")], [("leader_fsync_before_append_entries", "on")], [("noop_on_election", "off")],
        [("election_quorum", "3"), ("replication_quorum", "2")], [("replication", "pull")],
        [("replication", "pull"), ("check_quorum", "on")], [("snapshot_entries", "1")],
        [("snapshot_entries", "2"), ("replication", "pull")],
      ], small: 3))
  func `settings that weaken nothing break nothing`(knobs: [(String, String)]) {
    var withCommits = 0
    let seeds = Sweep.seeds(30, from: 1, small: 3)
    Law.check(seeds, minimumPercent: 100, label: "\(knobs)") { seed in
      let group = Self.run(seed: seed, RaftGroup.machines(knobs: knobs))
      #expect(group.broken.isEmpty, "seed \(seed): \(group.judge.violations)")
      if group.committed > 1 { withCommits += 1 }
      return .checked
    }
    #expect(withCommits >= seeds.count * 7 / 10)
  }

  @Test(
    arguments: Sweep.table(
      [
        [], [("reconfig_mode", "single")], [("replication", "pull")], [("pipelining", "off")], [("check_quorum", "on")],
        [("snapshot_entries", "1")], [("snapshot_entries", "2"), ("replication", "pull")],
      ] as [[(String, String)]], small: 2))
  func `members that change break nothing`(knobs: [(String, String)]) {
    var withChanges = 0
    // Seed 6 commits a change with each of these settings.
    let seeds = Sweep.seeds(30, small: [5, 6, 7])
    Law.check(seeds, minimumPercent: 100, label: "\(knobs)") { seed in
      let group = Self.run(
        seed: seed, changesMembers: true, RaftGroup.machines(servers: 3, spares: 2, knobs: knobs))
      #expect(group.broken.isEmpty, "seed \(seed): \(group.judge.violations)")
      if group.judge.laws.committed.membershipIndex > 0 { withChanges += 1 }
      return .checked
    }
    #expect(withChanges >= max(1, seeds.count / 5))
  }

  @Test func `the same seed gives the same run`() {
    for seed in 1...5 as ClosedRange<UInt64> {
      let one = Self.run(seed: seed, RaftGroup.machines())
      let other = Self.run(seed: seed, RaftGroup.machines())
      #expect(one.cluster == other.cluster && one.cluster.fingerprint == other.cluster.fingerprint)
    }
  }

  // MARK: Rules left out

  /// Each knob whose rule guards a law, and the observer that has to notice its absence.
  @Test(
    arguments: Sweep.table(
      [
        ("election_quorum", "1", "R-I1"), ("prev_log_check", "off", "R-I2"), ("up_to_date_check", "off", "R-I4"),
        ("follower_fsync_before_reply", "off", "R-I4"), ("prev_log_check", "off", "R-I5"),
        ("truncate_only_on_conflict", "off", "R-I5"), ("replication_quorum", "1", "R-I6"),
        ("persist_vote", "off", "R-I7"), ("persist_term", "off", "R-I7"), ("truncate_only_on_conflict", "off", "R-I8"),
        ("up_to_date_check", "off", "C1"), ("read_mode", "leader_local", "C6"),
      ], small: 1))
  func `a rule left out is noticed`(knob: String, value: String, law: String) {
    #expect(firstCatch(law, within: 1...200, RaftGroup.machines(knobs: [(knob, value)])) != nil)
  }

  /// Laws that look at logs see as much where all that is committed is in snapshots.
  @Test(
    arguments: Sweep.table([
      ("prev_log_check", "R-I2"), ("up_to_date_check", "R-I4"), ("prev_log_check", "R-I5"),
      ("truncate_only_on_conflict", "R-I8"), ("up_to_date_check", "C1"),
    ]))
  func `a rule left out is noticed behind snapshots`(knob: String, law: String) {
    let machines = RaftGroup.machines(knobs: [(knob, "off"), ("snapshot_entries", "1")])
    #expect(firstCatch(law, within: 1...20, machines) != nil)
  }

  @Test(arguments: [
    (Saboteur.Sabotage.deletesOwnEntries, "R-I3"), (.acknowledgesOnAppend, "C1"), (.goesBackInTerms, "R-I8"),
    (.commitsItsWholeLog, "R-I6"), (.changesMembersTwice, "R-I9"), (.votesTwice, "R-I7"),
  ])
  func `a broken machine is noticed`(sabotage: Saboteur.Sabotage, law: String) {
    let machines = RaftGroup.machines().map { (Saboteur(honest: $0.machine, sabotage: sabotage), $0.store) }
    #expect(firstCatch(law, within: 1...50, changesMembers: sabotage == .changesMembersTwice, machines) != nil)
  }

  @Test(
    arguments: Sweep.table([
      (Saboteur.Sabotage.coversItsWholeLog, "R-I10"), (.forgetsMembers, "R-I5"), (.takesAnySnapshot, "R-I8"),
    ]))
  func `a wrong snapshot is noticed`(sabotage: Saboteur.Sabotage, law: String) {
    let machines = RaftGroup.machines(spares: 1, knobs: [("snapshot_entries", "1")]).map {
      (Saboteur(honest: $0.machine, sabotage: sabotage), $0.store)
    }
    #expect(firstCatch(law, within: 1...100, changesMembers: sabotage == .forgetsMembers, machines) != nil)
  }
}
