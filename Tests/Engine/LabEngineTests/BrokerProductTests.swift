import EngineTesting
import GraphFile
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Tracing

/// Method: one worker reads a channel that names only its product. Each expected outcome is model-labelled: derived
/// from the product's source code or documentation, not from a real run.
@Suite struct BrokerProductTests {
  @Test func `a share group locks the records of a poll together`() throws {
    #expect(try outcome("kafka_share", records: 4, takes: "9s") == [.dup])
    #expect(try outcome("kafka_share", records: 3, takes: "9s").isEmpty)
    #expect(try outcome("kafka_share", reader: "batch: 1", records: 4, takes: "9s").isEmpty)
  }

  @Test(arguments: ["kafka_share", "pulsar", "pulsar_shared", "pulsar_key_shared"])
  func `a crash repeats a finished record whose acknowledgement was not sent yet`(product: String) throws {
    let crash = "{crash: worker, before: mail, nth: 2}"
    #expect(try outcome(product, records: 2, faults: crash) == [.dup])
    #expect(try outcome(product, reader: "commit: record", records: 2, faults: crash).isEmpty)
  }

  @Test(arguments: ["kafka_spring", "pulsar_shared", "pulsar_key_shared"])
  func `an error uses up an attempt and a crash does not`(product: String) throws {
    let reader = "max_deliveries: 1"
    #expect(try outcome(product, reader: reader, faults: "{poison: worker/mail}") == [.lost])
    #expect(try outcome(product, reader: reader, faults: "{crash: worker, before: mail}").isEmpty)
  }

  @Test(arguments: [("pulsar", [AnomalyCode]()), ("pulsar, partitions: 3", [.ooo])])
  func `a Pulsar topic keeps one order unless it is partitioned`(product: String, expected: [AnomalyCode]) throws {
    let slow = "{slow: worker/1, by: 1s}"
    #expect(try outcome(product, node: "instances: 2", records: 3, isOrdered: true, faults: slow) == expected)
  }

  @Test func `a River job is cancelled at its timeout`() throws {
    #expect(try outcome("river", takes: "2m") == [.parked])
    #expect(try outcome("river", channel: "max_hold: 10m", takes: "2m").isEmpty)
    #expect(try outcome("river", node: "max_runtime: 10m", takes: "2m").isEmpty)
  }

  @Test func `a failed job of Solid Queue can be redriven at once`() throws {
    #expect(try outcome("solid_queue", faults: "{poison: worker/mail}, {redrive: jobs, at: 10s}").isEmpty)
  }

  @Test(arguments: ["lease", "max_hold"])
  func `no fix lets a job of pg-boss run for over a day`(key: String) {
    #expect(ProductFacts.allows(key, "24h", product: "pgboss", engine: nil))
    #expect(!ProductFacts.allows(key, "25h", product: "pgboss", engine: nil))
  }

  private func outcome(
    _ product: String, channel: String = "", reader: String = "", node: String = "instances: 1", records: Int = 1,
    takes: String = "10ms", isOrdered: Bool = false, faults: String = ""
  ) throws -> [AnomalyCode] {
    let isQueue = SystemName.products.contains { $0.name == product && $0.kind == "queue" }
    let (loaded, design) = try graph(
      """
      channels: {jobs: {product: \(product), \(channel)}}
      nodes:
        web: {kind: client, do: [{\(isQueue ? "send" : "publish"): jobs}]}
        worker: {\(node), trigger: {jobs: {\(reader)}}, do: [{compute: draw, takes: \(takes)}, {effect: mail}]}
      \(isOrdered ? "expect: {ordered: [{jobs: id}]}" : "")
      scenarios:
        test: {load: {count: \(records), every: 1ms\(isOrdered ? ", same: [id]" : "")}, faults: [\(faults)]}
      """)
    let plan = try #require(Lab.plan(design, scenario: "test", faults: []))
    let run = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first)
    #expect(run.unstruck.isEmpty && run.isComplete)
    return run.outcome
  }
}
