import LabTesting
import LogBench
import Primitives
import Testing
import VirtualLog

/// Random schedules by fixed seeds, with every kind of fault within tolerance, and small searches.
@Suite struct VirtualLogRandomTests {
  private static func order(_ choices: [BenchOrder.Choice], _ weakened: [BenchOrder.Choice] = []) -> BenchOrder {
    var order = BenchOrder(.virtualLog)
    order.settings = choices
    order.weakened = weakened
    order.clients = 2
    order.limits[.appends] = 2
    for budget in Budget.allCases where budget != .appends && budget != .elections { order.limits[budget] = 1 }
    return order
  }

  private static func finding(_ order: BenchOrder) throws -> BenchFinding {
    try Bench(order).carryOut(crew: OneByOne()) { _ in true }.finding
  }

  @Test(arguments: Sweep.table(["converged", "disaggregated"], small: 1), ["native", "backup", "striped"])
  func `the sound log breaks nothing and gets work done`(placement: String, loglet: String) throws {
    var order = Self.order([.init("placement", placement), .init("loglet", loglet)])
    order.mode = .seeds(12)
    let finding = try Self.finding(order)
    #expect(finding.verdict == .pass, "\(finding.violation.map { "\($0)" } ?? "")")
    // A log that never did anything would break nothing either.
    #expect(finding.acknowledging >= 6)
  }

  /// What lost disks do to the log of another protocol, its own bench looks into.
  @Test(arguments: SharedLogletTests.protocols)
  func `nor does it over another protocol`(loglet: String) throws {
    var order = Self.order([.init("loglet", loglet)])
    order.mode = .seeds(8)
    order.limits[.wipes] = 0
    order.limits[.elections] = 1
    let finding = try Self.finding(order)
    #expect(finding.verdict == .pass, "\(finding.violation.map { "\($0)" } ?? "")")
    #expect(finding.acknowledging >= 3)
  }

  @Test(
    arguments: Sweep.table(
      [
        ("store_quorum", "1", ["D-I6"]), ("seal_first", "off", ["D-I10", "D-I2", "S-2"]),
        ("meta_cas", "off", ["D-I1", "S-2"]),
        ("repair_on_sealed_tail", "off", ["D-I11"]), ("request_ids", "off", ["C7"]),
      ] as [(String, String, [String])]))
  func `a rule left out is noticed by schedules too`(knob: String, value: String, laws: [String]) throws {
    var order = Self.order([.init("placement", "disaggregated")], [.init(knob, value)])
    order.mode = .seeds(60)
    order.limits[.wipes] = 0
    let finding = try Self.finding(order)
    #expect(finding.verdict == .fail && laws.contains { finding.brokenLaws.contains($0) }, "\(finding.brokenLaws)")
  }

  /// A learner that asks again while the answer waits for a disk would ask for ever.
  @Test func `a search ends with writes that take their time`() throws {
    var order = Self.order([.init("placement", "disaggregated"), .init("log_servers", "1")])
    order.mode = .exhaustive
    order.limits = .usual
    order.limits[.reads] = 0
    order.limits[.reconfigurations] = 1
    order.clients = 1
    order.reductions.promptWrites = false
    order.stateBound = 5_000
    let finding = try Self.finding(order)
    #expect(finding.verdict == .pass && finding.isComplete, "\(finding.distinctStates) states")
  }

  /// A shortest violation: reconfigure; one question and one answer with the tail; the write of the MetaStore.
  @Test func `a search finds the shortest way to close a loglet unsealed`() throws {
    var order = Self.order(
      [.init("placement", "disaggregated"), .init("log_servers", "1")], [.init("seal_first", "off")])
    order.mode = .exhaustive
    order.limits = .usual
    order.limits[.reads] = 0
    order.limits[.reconfigurations] = 1
    let weak = try Self.finding(order)
    #expect(weak.verdict == .fail && weak.violation?.law.id == "D-I2" || weak.violation?.law.id == "S-2")
    order.weakened = []
    let sound = try Self.finding(order)
    #expect(sound.verdict == .pass && sound.isComplete && sound.acknowledging > 0 && sound.distinctStates > 100)
  }
}
