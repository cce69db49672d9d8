import KafkaLog
import LogBench
import Primitives
import Testing

/// Searches of the bench: what a rule left out breaks is found by chance, and where the space is small, exhaustively.
@Suite struct KafkaSearchTests {
  private static func order(_ mode: BenchOrder.Mode, _ weakened: [BenchOrder.Choice] = []) -> BenchOrder {
    var order = BenchOrder(.kafka)
    order.mode = mode
    order.weakened = weakened
    return order
  }

  private func find(_ order: BenchOrder) throws -> BenchFinding {
    try order.carryOut(crew: OneByOne(), goesOn: { _ in true }).finding
  }

  private static func withFaults(_ order: BenchOrder) -> BenchOrder {
    var order = order
    let limits: [(Budget, Int)] = [
      (.elections, 3), (.crashes, 2), (.unsyncedCrashes, 1), (.drops, 1), (.duplicates, 2), (.pauses, 1),
      (.appends, 3), (.reads, 2),
    ]
    for (budget, limit) in limits { order.limits[budget] = limit }
    return order
  }

  /// The seed is the first that shows it; another one does after a change of the machines.
  @Test(
    arguments: [
      ("hwm_requires_min_isr", "false", 3, "K-I2"), ("maximal_isr", "false", 13, "K-I2"),
      ("check_broker_epoch", "false", 675, "K-I2"), ("check_partition_epoch", "false", 113, "K-I3"),
      ("leso_check", "false", 8, "C6"), ("match_fetch_reply", "false", 503, "K-I2"),
      ("clean_shutdown_marker", "false", 90, "K-I11"), ("truncation", "none", 9, "K-I4"),
      ("truncation", "hwm", 5, "K-I2"), ("protocol_version", "v3_5", 156, "K-I10"),
      ("unclean_election", "true", 28, "K-I1"), ("unclean_recovery_strategy", "proactive", 197, "K-I1"),
    ])
  func `a rule left out is noticed`(knob: String, value: String, seed: UInt64, law: String) throws {
    var order = Self.withFaults(Self.order(.seeds(1), [BenchOrder.Choice(knob, value)]))
    order.seed = seed
    let finding = try find(order)
    #expect(finding.verdict == .fail && finding.brokenLaws.contains(law), "\(finding.brokenLaws)")
    order.weakened = []
    #expect(try find(order).verdict == .pass)
  }

  @Test(arguments: ["hwm_requires_min_isr", "maximal_isr"])
  func `a shortest schedule shows it`(knob: String) throws {
    var order = Self.order(.exhaustive, [BenchOrder.Choice(knob, "false")])
    order.limits[.elections] = knob == "maximal_isr" ? 1 : 2
    order.limits[.reads] = 0
    let finding = try find(order)
    #expect(finding.verdict == .fail && finding.violation?.law.id == "K-I2" && finding.distinctStates < 2_000)
  }

  @Test func `an append and a read, and nothing that goes wrong`() throws {
    let finding = try find(Self.order(.exhaustive))
    #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0)
    #expect(finding.distinctStates < 500)
  }
}
