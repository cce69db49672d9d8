import BookKeeperLog
import LabTesting
import LogBench
import Primitives
import Testing

/// The bench's searches and random schedules: the sound protocol breaks nothing, and what is left out is found.
@Suite struct BookKeeperSearchTests {
  typealias Knobs = [(String, String)]

  private static func finding(
    _ mode: BenchOrder.Mode, _ settings: Knobs, weak: Knobs = [], clients: Int = 2, _ limits: [Budget: Int]
  ) throws -> BenchFinding {
    var order = BenchOrder(.bookkeeper)
    order.mode = mode
    order.settings = settings.map { .init($0.0, $0.1) }
    order.weakened = weak.map { .init($0.0, $0.1) }
    order.clients = clients
    order.limits = Budgets()
    for budget in Budget.allCases { order.limits[budget] = limits[budget] ?? 0 }
    return try order.carryOut(crew: OneByOne()) { _ in true }.finding
  }

  private static func sizes(_ bookies: Int, _ ensemble: Int, _ writeQuorum: Int, _ ackQuorum: Int) -> Knobs {
    zip(["bookies", "ensemble", "write_quorum", "ack_quorum"], [bookies, ensemble, writeQuorum, ackQuorum])
      .map { ($0, "\($1)") }
  }

  // MARK: Every interleaving of something small

  @Test func `a topic of one bookie, with a takeover, keeps every law`() throws {
    let finding = try Self.finding(.exhaustive, Self.sizes(1, 1, 1, 1), [.appends: 1, .reconfigurations: 1])
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
  }

  @Test func `two bookies, one entry and a takeover keep every law`() throws {
    let finding = try Self.finding(.exhaustive, Self.sizes(2, 2, 2, 1), [.appends: 1])
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
  }

  /// One reconfiguration closes the ledger, the others take a bookie for lost that is not.
  @Test func `a closed ledger whose copies move keeps every law`() throws {
    let settings = Self.sizes(2, 1, 1, 1) + [("auto_recovery", "on")]
    let finding = try Self.finding(.exhaustive, settings, clients: 1, [.appends: 1, .reconfigurations: 2])
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
  }

  /// The shortest violation that each rule's absence allows, at the smallest sizes that show it.
  @Test(
    arguments: [
      (sizes(2, 2, 2, 1), ("fencing_on", "off"), [.appends: 1], "B-I1"),
      (sizes(2, 2, 2, 1), ("fence_unknown_ledger", "off"), [.appends: 1], "B-I1"),
      (sizes(2, 2, 2, 1), ("recovery_negative_threshold", "1"), [.appends: 1], "B-I1"),
      (sizes(1, 1, 1, 1), ("chain_close_first", "off"), [.appends: 2, .reconfigurations: 1], "S-2"),
      (sizes(1, 1, 1, 1), ("metadata_cas", "off"), [.appends: 2, .reconfigurations: 1], "B-I7"),
      (sizes(3, 2, 2, 2), ("drop_failed_acks", "off"), [.appends: 1, .reconfigurations: 1], "B-I3"),
      (
        sizes(2, 1, 1, 1) + [("auto_recovery", "on")], ("replicate_before_cas", "off"),
        [.appends: 1, .reconfigurations: 2], "B-I3"
      ),
    ] as [(Knobs, (String, String), [Budget: Int], String)])
  func `a rule left out is found`(sizes: Knobs, weak: (String, String), limits: [Budget: Int], law: String) throws {
    let clients = ["drop_failed_acks", "replicate_before_cas"].contains(weak.0) ? 1 : 2
    let finding = try Self.finding(.exhaustive, sizes, weak: [weak], clients: clients, limits)
    #expect(finding.verdict == .fail && finding.brokenLaws.contains(law), "\(finding.brokenLaws)")
  }

  // MARK: Random schedules

  private static let everything: [Budget: Int] = [
    .appends: 5, .reads: 3, .elections: 2, .reconfigurations: 3, .crashes: 2, .unsyncedCrashes: 1, .wipes: 1,
    .pauses: 1, .drops: 3, .duplicates: 3, .partitions: 2,
  ]

  @Test(
    arguments: Sweep.table(
      [
        [], sizes(5, 4, 3, 2), sizes(4, 2, 2, 2), sizes(3, 3, 3, 2) + [("pre_append", "on")],
        sizes(5, 5, 3, 2) + [("inflight", "2"), ("pre_append", "on")], sizes(5, 3, 3, 2) + [("auto_recovery", "on")],
        sizes(5, 3, 2, 2) + [("auto_recovery", "on")],
      ] as [Knobs], small: 2))
  func `the sound protocol breaks nothing under all faults, and gets work done`(settings: Knobs) throws {
    let finding = try Self.finding(.seeds(12), settings, clients: 3, Self.everything)
    #expect(finding.verdict == .pass && finding.acknowledging > 3, "\(String(describing: finding.violation))")
  }

  @Test func `bookies that do not sync and say so survive crashes`() throws {
    let weak = [("journal_fsync", "off"), ("limbo", "on")]
    let limits: [Budget: Int] = [.appends: 4, .crashes: 2, .reconfigurations: 2]
    let finding = try Self.finding(.seeds(40), [], weak: weak, limits)
    #expect(finding.verdict == .pass && finding.acknowledging > 15)
  }
}
