import BookKeeperLog
import KafkaLog
import LogContract
import MultiPaxosLog
import Primitives
import Quorums
import RaftLog
import Testing
import VirtualLog

@testable import LogBench

/// C9, quorums that need not meet: sizes compared with every pair of groups that there is, and a table of the knobs
/// that can cause it.
@Suite struct QuorumSanityTests {
  // MARK: Sizes

  /// Whether some group of this size among the first `count` machines has nobody in common with some other.
  private static func canMiss(_ size: Int, _ other: Int, among count: Int) -> Bool {
    let groups = 0..<(1 << count)
    return groups.contains { one in
      one.nonzeroBitCount == size && groups.contains { $0.nonzeroBitCount == other && $0 & one == 0 }
    }
  }

  private static func warnings<Configuration: LogConfiguration>(
    _ configuration: Configuration, _ choices: [(String, Int)]
  ) -> Int {
    var configuration = configuration
    for (name, size) in choices {
      let knob = (Configuration.settings + Configuration.knobs).first { $0.name == name }
      #expect(knob?.set("\(size)", in: &configuration) == true, "\(name)=\(size)")
    }
    return configuration.warnings.count
  }

  @Test(arguments: 1...5) func `Raft: elections meet commits, and each other`(servers: Int) {
    for election in 1...servers {
      for replication in 1...servers {
        let sizes = [("replicas", servers), ("election_quorum", election), ("replication_quorum", replication)]
        let missed = [replication, election].count { Self.canMiss(election, $0, among: servers) }
        #expect(Self.warnings(RaftConfiguration(), sizes) == missed, "\(sizes)")
      }
    }
  }

  @Test(arguments: 1...5) func `MultiPaxos: a quorum meets every other`(safekeepers: Int) {
    for quorum in 0...safekeepers {
      let sizes = [("acceptors", safekeepers), ("quorum", quorum)]
      let isMissed = Self.canMiss(quorum, quorum, among: safekeepers)
      #expect((Self.warnings(MultiPaxosConfiguration(), sizes) > 0) == isMissed, "\(sizes)")
    }
  }

  @Test(arguments: 1...4) func `a virtual log: copies, seals and tails meet each other`(servers: Int) {
    for store in 1...servers {
      for seal in 1...servers {
        for tail in 1...servers {
          let sizes = [("log_servers", servers), ("store_quorum", store), ("seal_quorum", seal), ("tail_quorum", tail)]
          let missed = [(store, seal), (store, tail), (seal, tail)].count { Self.canMiss($0, $1, among: servers) }
          #expect(Self.warnings(VirtualLogConfiguration(), sizes) == missed, "\(sizes)")
        }
      }
    }
  }

  /// An ack quorum is part of a write set, and write sets are slots in a row.
  @Test(arguments: 1...4) func `BookKeeper: fences and reads meet every ack quorum`(ensemble: Int) {
    for writeQuorum in 1...ensemble {
      let writeSets = (0..<ensemble).map { first in
        (0..<writeQuorum).reduce(0) { $0 | 1 << ((first + $1) % ensemble) }
      }
      for ackQuorum in 1...writeQuorum {
        let sizes = [("ack_quorum", ackQuorum), ("write_quorum", writeQuorum), ("ensemble", ensemble)]
        let acks = (0..<(1 << ensemble)).filter { group in
          group.nonzeroBitCount == ackQuorum && writeSets.contains { $0 & group == group }
        }
        for asked in 0...ensemble {
          let groups = (0..<(1 << ensemble)).filter { $0.nonzeroBitCount == asked }
          let isMissed = groups.contains { group in acks.contains { $0 & group == 0 } }
          let fences = Self.warnings(BookKeeperConfiguration(), sizes + [("fence_coverage", asked)])
          #expect(fences == (isMissed ? 1 : 0), "\(sizes) fence_coverage \(asked)")
          guard asked <= writeQuorum else { continue }
          let reads = Self.warnings(BookKeeperConfiguration(), sizes + [("recovery_negative_threshold", asked)])
          #expect(reads == (Self.canMiss(asked, ackQuorum, among: writeQuorum) ? 1 : 0), "\(sizes) misses \(asked)")
        }
      }
    }
  }

  // MARK: Knobs

  /// Every value of every knob that alone is warned of; of sizes, 1 among three.
  private static func warned<Configuration: LogConfiguration>(_ sound: Configuration) -> [String] {
    (Configuration.settings + Configuration.knobs).flatMap { knob in
      knob.values.map { $0.hasPrefix("0...") ? "1" : $0 }.filter { value in
        var configuration = sound
        return knob.set(value, in: &configuration) && !configuration.warnings.isEmpty
      }.map { "\(knob.name)=\($0)" }
    }
  }

  @Test func `which rules left out keep quorums from meeting`() {
    #expect(
      Self.warned(RaftConfiguration()) == ["election_quorum=1", "replication_quorum=1", "read_mode=leader_local"])
    #expect(
      Self.warned(MultiPaxosConfiguration()) == ["quorum=1", "membership=direct", "finish_change_old_majority=false"])
    #expect(
      Self.warned(KafkaConfiguration()) == [
        "acks=1", "acks=0", "unclean_election=true", "unclean_election=true", "unclean_recovery_strategy=manual",
        "unclean_recovery_strategy=proactive", "hwm_requires_min_isr=false", "maximal_isr=false",
      ])
    #expect(
      Self.warned(BookKeeperConfiguration()) == [
        "fence_coverage=1", "fencing_on=false", "recovery_negative_threshold=1", "recovery_ensemble_change=eager",
        "recovery_read_target=current", "drop_failed_acks=false",
      ])
    #expect(
      Self.warned(VirtualLogConfiguration()) == [
        "store_quorum=1", "seal_quorum=1", "tail_quorum=1", "seal_first=false",
      ])
  }

  // MARK: Reports

  @Test(arguments: [
    (.raft, "election_quorum", "1"), (.multipaxos, "quorum", "1"), (.kafka, "maximal_isr", "off"),
    (.bookkeeper, "fence_coverage", "1"), (.virtualLog, "tail_quorum", "1"),
  ] as [(BenchKind, String, String)])
  func `a report has it under its name`(kind: BenchKind, knob: String, value: String) throws {
    var order = BenchOrder(kind)
    #expect(try order.carryOut(crew: OneByOne()) { _ in true }.warnings.isEmpty)
    order.weakened = [.init(knob, value)]
    let warnings = try order.carryOut(crew: OneByOne()) { _ in true }.warnings
    #expect(!warnings.isEmpty && warnings.allSatisfy { $0.hasPrefix("C9 QuorumSanity: ") })
  }
}
