import LogBench
import Primitives
import Testing

/// Raft on the bench: every interleaving within small bounds. Sound, it is clean; with a rule left out, a shortest path
/// shows what the rule is for.
@Suite struct RaftSearchTests {
  private func search(
    _ limits: [Budget: Int], settings: [(String, String)] = [], weakened: [(String, String)] = [],
    mode: BenchOrder.Mode = .exhaustive
  ) throws -> BenchFinding {
    var order = BenchOrder(.raft)
    order.mode = mode
    order.limits[.reads] = 0
    for budget in Budget.allCases { if let limit = limits[budget] { order.limits[budget] = limit } }
    order.settings = settings.map { BenchOrder.Choice($0.0, $0.1) }
    order.weakened = weakened.map { BenchOrder.Choice($0.0, $0.1) }
    return try order.carryOut(crew: OneByOne()) { _ in true }.finding
  }

  /// What comes to rest is what idle rounds return to: without news, no heartbeat makes a new state.
  @Test(arguments: [([:], 14), ([.crashes: 1], 182)] as [([Budget: Int], Int)])
  func `sound, nothing is found, and the states are few`(limits: [Budget: Int], states: Int) throws {
    let finding = try search(limits)
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
    #expect(finding.distinctStates == states)
  }

  /// Whoever lacks entries that are gone is sent a snapshot: a crash loses the message that had them.
  @Test func `with a snapshot after every commit nothing is found either`() throws {
    let finding = try search([.crashes: 1], settings: [("snapshot_entries", "1")])
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
    #expect(finding.distinctStates == 308)
  }

  @Test(arguments: [
    ("election_quorum", "1", [.elections: 2], ["S-2"]),
    ("replication_quorum", "1", [:], ["R-I6"]),
    ("replication_quorum", "0", [:], ["R-I6"]),
    ("persist_vote", "off", [.elections: 2, .crashes: 1], ["R-I7"]),
    ("persist_term", "off", [.elections: 2, .crashes: 1], ["S-2"]),
    ("truncate_only_on_conflict", "off", [.appends: 2], ["R-I6"]),
    ("read_mode", "leader_local", [.elections: 1, .reads: 1], ["C6"]),
  ] as [(String, String, [Budget: Int], [String])])
  func `a rule left out is found missing`(knob: String, value: String, limits: [Budget: Int], laws: [String]) throws {
    let finding = try search(limits, weakened: [(knob, value)])
    #expect(finding.verdict == .fail && finding.brokenLaws == laws, "\(finding.brokenLaws)")
  }

  /// An entry counts as committed after its other copy was lost. Committed before, and the copy lost then, the servers
  /// end up the same, and no invariant is broken: what was met first must not hide the other.
  @Test func `two ways to the same servers, of which one breaks a law`() throws {
    let finding = try search(
      [.elections: 1, .unsyncedCrashes: 1], settings: [("replicas", "2")],
      weakened: [("follower_fsync_before_reply", "off")])
    #expect(finding.verdict == .fail && finding.brokenLaws == ["R-I6"], "\(finding.brokenLaws)")
  }

  @Test(arguments: ["0", "1", "2"])
  func `random schedules with every kind of fault find nothing where nothing is weakened`(snapshots: String) throws {
    let limits: [Budget: Int] = [
      .appends: 2, .reads: 1, .elections: 2, .crashes: 1, .unsyncedCrashes: 1, .drops: 1, .duplicates: 1,
      .partitions: 1, .reconfigurations: 1, .pauses: 1, .wipes: 1,
    ]
    let settings = [("snapshot_entries", snapshots)]
    #expect(try search(limits, settings: settings, mode: .seeds(25)).verdict == .pass)
  }
}
