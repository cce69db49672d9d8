import LogBench
import LogPictures
import Primitives
import Testing

/// Schedules played on the bench, with the answers of Kafka 4 (`Partition.scala`, `PartitionChangeBuilder.java`).
@Suite struct KafkaReleaseTests {
  private static let belowMinISR = """
    controller: session of broker 2 over
    controller: session of broker 3 over
    broker 1: append a
    settle
    """

  /// All three have a record. The followers' processes die, the leader meets its fate, and all come back.
  private static func outage(leader fate: String) -> String {
    """
    broker 1: append a
    deliver
    broker 2: crashes
    controller: session of broker 2 over
    broker 3: crashes
    controller: session of broker 3 over
    settle controller
    broker 1: \(fate)
    controller: session of broker 1 over
    broker 1: restarts
    settle
    broker 2: restarts
    settle
    broker 3: restarts
    settle
    """
  }

  /// - Returns: the finding, and the facts under the picture after each step.
  private func play(
    _ script: String, _ limits: KeyValuePairs<Budget, Int>, set: Knobs = [], weaken: Knobs = []
  ) throws -> (finding: BenchFinding, facts: [[String]]) {
    var order = BenchOrder(.kafka)
    order.script = BenchScript(script, name: "test.steps")
    order.settings = set.map { BenchOrder.Choice($0.0, $0.1) }
    order.weakened = weaken.map { BenchOrder.Choice($0.0, $0.1) }
    order.limits[.reads] = 0
    for (budget, limit) in limits { order.limits[budget] = limit }
    let report = try order.carryOut(crew: OneByOne(), goesOn: { _ in true })
    return (report.finding, report.told.map(\.picture.facts))
  }

  private let powerCut: KeyValuePairs<Budget, Int> = [.elections: 3, .crashes: 2, .unsyncedCrashes: 1]
  private let wipe: KeyValuePairs<Budget, Int> = [.elections: 3, .crashes: 2, .wipes: 1]

  @Test(arguments: [("on", "kip_966", "ISR 1 2"), ("off", "kip_966", "ISR 1 2"), ("off", "v3_5", "ISR 1")])
  func `only Kafka 3.5 commits below min_isr`(elr: String, version: String, isr: String) throws {
    let run = try play(Self.belowMinISR, [.elections: 2], set: [("elr", elr)], weaken: [("protocol_version", version)])
    let commit = try #require(run.facts.first { $0.contains("committed 1") })
    #expect(commit.contains(isr))
  }

  @Test func `the last known leader is elected without the record, which is beyond the guarantee`() throws {
    let run = try play(Self.outage(leader: "crashes and loses"), powerCut)
    #expect(run.facts.last?.first == "broker 1 leads epoch 3")
    #expect(run.finding.verdict == .beyond && run.finding.brokenLaws.contains("C1"))
  }

  @Test func `the unreleased recovery finds the record`() throws {
    let run = try play(Self.outage(leader: "crashes and loses"), powerCut, set: [("unreleased_longest_log", "on")])
    #expect(run.facts.last?.first == "broker 3 leads epoch 3" && run.finding.verdict == .pass)
  }

  @Test(arguments: ["on", "off"])
  func `a last leader with a new disk is not elected, and nobody else is`(elr: String) throws {
    let run = try play(Self.outage(leader: "loses its disk"), wipe, set: [("elr", elr)])
    #expect(run.facts.last?.first == "nobody leads epoch 2" && run.finding.verdict == .pass)
  }

  @Test func `an unclean election passes over a new disk`() throws {
    let run = try play(Self.outage(leader: "loses its disk"), wipe, set: [("unclean_election", "on")])
    #expect(run.facts.last?.first == "broker 2 leads epoch 3" && run.finding.verdict == .pass)
  }

  @Test func `Kafka 3.5 has no directory ids`() throws {
    let run = try play(Self.outage(leader: "loses its disk"), wipe, weaken: [("protocol_version", "v3_5")])
    #expect(run.finding.verdict == .fail && run.finding.brokenLaws.contains("C1"))
  }
}
