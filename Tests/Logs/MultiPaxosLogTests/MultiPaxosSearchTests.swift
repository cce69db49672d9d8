import LogBench
import Primitives
import Testing

/// Method: the bench's own searches and random schedules over this protocol.
@Suite struct MultiPaxosSearchTests {
  static func report(
    _ mode: BenchOrder.Mode, _ weakened: [BenchOrder.Choice] = [], _ limits: [Budget: Int] = [:],
    settings: [BenchOrder.Choice] = [], clients: Int = 1, seed: UInt64 = 1, bound: Int = 1 << 31
  ) throws -> BenchReport {
    var order = BenchOrder(.multipaxos)
    order.mode = mode
    order.weakened = weakened
    order.settings = settings
    order.clients = clients
    order.seed = seed
    order.stateBound = bound
    for budget in Budget.allCases { if let limit = limits[budget] { order.limits[budget] = limit } }
    return try order.carryOut(crew: OneByOne()) { _ in true }
  }

  // MARK: Exhaustive: the violation is a shortest one

  /// A weakening, the bounds within which it is found, the laws, and the length of the shortest path.
  struct Shortest: Sendable {
    var weakened: [BenchOrder.Choice]
    var settings: [BenchOrder.Choice] = []
    var limits: [Budget: Int]
    var laws: [String]
    var steps: Int
  }

  private static let one: [BenchOrder.Choice] = [.init("acceptors", "1")]

  static let shortest = [
    Shortest(weakened: [.init("learner_bound", "flush")], limits: [.appends: 1], laws: ["N-I8"], steps: 4),
    Shortest(weakened: [.init("quorum", "1")], limits: [.appends: 1], laws: ["C1"], steps: 4),
    Shortest(
      weakened: [.init("fsync_before_ack", "off")], limits: [.appends: 1, .unsyncedCrashes: 1], laws: ["C1", "C4"],
      steps: 6),
    Shortest(
      weakened: [.init("sync_before_basebackup", "off"), .init("basebackup_check", "off")],
      limits: [.appends: 1, .elections: 1], laws: ["N-I9"], steps: 16),
    Shortest(
      weakened: [.init("membership", "direct")], settings: one, limits: [.appends: 1, .reconfigurations: 1],
      laws: ["S-2"], steps: 2),
    Shortest(
      weakened: [.init("finish_change_log_sync", "off")], settings: one,
      limits: [.appends: 1, .reconfigurations: 1], laws: ["C1", "C3", "C4"], steps: 14),
    Shortest(
      weakened: [.init("finish_change_old_majority", "off")], settings: one,
      limits: [.appends: 1, .reconfigurations: 1], laws: ["S-2"], steps: 14),
  ]

  /// Two records, because the last one is never trimmed; and a crash, or nothing would ever be on its way to a disk.
  @Test func `WAL that goes before it is in the object store is found, and trimming alone is clean`() throws {
    let settings = Self.one + [.init("trim", "on")]
    let limits: [Budget: Int] = [.appends: 2, .reads: 0, .unsyncedCrashes: 1]
    let weak = try Self.report(.exhaustive, [.init("upload_before_trim", "off")], limits, settings: settings).finding
    #expect(weak.verdict == .fail && weak.brokenLaws == ["C1", "C3", "C4"], "\(weak)")
    let sound = try Self.report(.exhaustive, [], limits, settings: settings).finding
    #expect(sound.verdict == .pass && sound.isComplete && sound.acknowledging > 0, "\(sound)")
  }

  @Test(arguments: shortest.indices) func `a search finds a shortest violation`(_ number: Int) throws {
    let expected = Self.shortest[number]
    var limits = expected.limits
    limits[.reads] = 0
    let finding = try Self.report(.exhaustive, expected.weakened, limits, settings: expected.settings).finding
    #expect(finding.verdict == .fail && finding.brokenLaws == expected.laws, "\(finding)")
    #expect(finding.violation?.steps.count == expected.steps)
  }

  @Test func `everything within small bounds is clean without the weakening`() throws {
    for (settings, limits) in [
      ([], [.appends: 1, .reads: 0]), (Self.one, [.appends: 1, .reads: 0, .reconfigurations: 1]),
    ] as [([BenchOrder.Choice], [Budget: Int])] {
      let finding = try Self.report(.exhaustive, [], limits, settings: settings).finding
      #expect(finding.verdict == .pass && finding.isComplete && finding.acknowledging > 0, "\(finding)")
    }
  }

  // MARK: Random schedules

  @Test(arguments: [
    ("persist_vote", "off", "N-I2", 27), ("reject_old_term_append", "off", "C1", 2),
  ]) func `random schedules find what lies deeper`(
    _ knob: String, _ value: String, _ law: String, _ seed: Int
  ) throws {
    let limits: [Budget: Int] = [
      .appends: 3, .reads: 1, .elections: 4, .crashes: 1, .unsyncedCrashes: 2, .drops: 2,
    ]
    let finding = try Self.report(.seeds(100), [.init(knob, value)], limits, seed: 1).finding
    #expect(finding.verdict == .fail && finding.brokenLaws.contains(law), "\(finding.brokenLaws)")
  }

  static let faults: [Budget: Int] = [
    .appends: 4, .reads: 2, .elections: 4, .crashes: 2, .unsyncedCrashes: 2, .pauses: 1, .drops: 3, .duplicates: 3,
    .partitions: 2,
  ]

  @Test func `random schedules with every fault break nothing`() throws {
    let finding = try Self.report(.seeds(12), [], Self.faults).finding
    #expect(finding.verdict == .pass && finding.acknowledging > 6, "\(finding)")
  }

  @Test func `random schedules in which WAL is trimmed break nothing`() throws {
    var limits = Self.faults
    limits[.appends] = 8
    limits[.reconfigurations] = 1
    let finding = try Self.report(.seeds(12), [], limits, settings: [.init("trim", "on")]).finding
    #expect(finding.verdict == .pass && finding.acknowledging > 6, "\(finding)")
  }

  @Test func `random schedules with changes of membership break nothing`() throws {
    var limits = Self.faults
    limits[.reconfigurations] = 2
    let finding = try Self.report(.seeds(12), [], limits).finding
    #expect(finding.verdict == .pass && finding.acknowledging > 4, "\(finding)")
  }
}
