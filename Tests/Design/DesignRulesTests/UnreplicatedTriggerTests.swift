import DesignRules
import GraphFile
import Testing

/// HW105 knows a weakened log by what it may do, not by the name under which the file says so.
@Suite struct UnreplicatedTriggerTests {
  private func findings(log: String, of kind: String = "kafka") throws -> Int {
    let text = """
      name: orders
      channels: {orders: {kind: queue, log: {protocol: \(kind), \(log)}}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, do: [{effect: meal, key: order_id}]}
      workflow: {start: web, core: [shop]}
      """
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    return RuleBook.judge(graph).count { $0.code == "HW105" }
  }

  @Test(arguments: [
    ("product: kafka", Grade.warning), ("product: kafka, log: {protocol: kafka, min_isr: 1}", .error),
    ("product: jetstream", .error),
  ])
  func `a quorum that only a product's entry gives is a warning`(keys: String, grade: Grade) throws {
    let text = """
      channels: {orders: {\(keys)}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shop: {trigger: orders, do: [{effect: meal, key: order_id}]}
      workflow: {start: web, core: [shop]}
      """
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    #expect(RuleBook.judge(graph).filter { $0.code == "HW105" }.map(\.grade) == [grade])
  }

  /// K-A3 of the Kafka ablations: the last replica standing.
  @Test(arguments: ["elr: false", "weaken: {protocol_version: v3_5}"])
  func `a log without eligible leader replicas is weakened under either name`(_ log: String) throws {
    #expect(try findings(log: log) == 1)
  }

  @Test(arguments: [("min_copies: 1", 1), ("storage_servers: 1", 1), ("min_copies: 2", 0)])
  func `a chain that may shrink to one server can lose its only disk`(_ log: String, _ count: Int) throws {
    #expect(try findings(log: log, of: "sequenced_log") == count)
  }

  @Test(arguments: ["elr: true", "replicas: 3", "min_isr: 2", "fsync: true"])
  func `a log as it comes is not`(_ log: String) throws { #expect(try findings(log: log) == 0) }
}
