import DesignRules
import GraphFile
import Testing

/// Method: one design for each setting of a client library, with each of its values.
@Suite struct ClientRuleTests {
  private func findings(_ text: String) throws -> [Finding] {
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics)"))
  }

  private func codes(_ text: String) throws -> String {
    try findings(text).map { $0.code + ($0.grade == .warning ? "?" : "") }.joined(separator: " ")
  }

  private func shelf(product: String = "kafka", reader: String = "batch: 1", kind: String = "service") -> String {
    """
    channels: {prices: {product: \(product), key: sku, start: earliest, log: {protocol: ideal}}}
    nodes:
      web: {kind: client, do: [{publish: prices}]}
      shelf: {kind: \(kind), trigger: {prices: {\(reader)}}, latency: 2s, do: [{write: price, key: change_id}]}
    workflow: {start: web, core: [shelf]}
    expect: {ordered: [{prices: sku}]}
    """
  }

  @Test(arguments: [
    ("on_error: retry", "HW103"), ("on_error: later", "HW103? HW501"), ("on_error: skip", ""),
    ("on_error: skip_rest, batch: 100", ""), ("on_error: skip, batch: 500", "HW106"),
    ("on_error: retry, max_deliveries: 3", "HW110?"), ("on_error: skip, max_deliveries: 3", ""),
  ])
  func `what follows an error decides whether a record blocks or is overtaken`(_ reader: String, _ expected: String)
    throws
  {
    #expect(try codes(shelf(reader: reader)) == expected)
  }

  @Test(arguments: [
    ("kafka", "service", true), ("kinesis", "service", true), ("kinesis", "function", false),
    ("jetstream", "service", true), ("pubsub_ordered", "service", false),
  ])
  func `advice says where a dead-letter queue is code`(_ product: String, _ kind: String, _ isCode: Bool) throws {
    let finding = try findings(shelf(product: product, kind: kind)).first { $0.code == "HW103" }
    #expect(finding?.fix?.contains("code to write") == isCode)
  }

  @Test(arguments: [("read_committed", ""), ("read_uncommitted", "HW211?")])
  func `aborted output reaches only a reader of uncommitted records`(_ isolation: String, _ expected: String) throws {
    let text = """
      channels: {trips: {kind: topic, dlq: true, redrive: ops}, fares: {kind: topic, dlq: true, redrive: ops}}
      nodes:
        pricing: {kind: stream, trigger: trips, do: [{publish: fares}]}
        billing: {trigger: {fares: {isolation: \(isolation)}}, work: idempotent, do: [{effect: charge}]}
      expect: {}
      """
    #expect(try codes(text) == expected)
  }

  @Test(arguments: [("retry", ""), ("skip", "HW101")])
  func `a reader that skips is no reliable trigger for its callees`(_ response: String, _ expected: String) throws {
    let text = """
      channels: {rides: {kind: topic, dlq: true, redrive: ops}}
      nodes:
        gate: {kind: client, do: [{publish: rides}]}
        billing: {trigger: {rides: {on_error: \(response)}}, do: [{call: pay}]}
        pay: {do: [{effect: charge, key: id}]}
      workflow: {start: gate, core: [billing, pay], must_complete: true}
      expect: {}
      """
    #expect(try codes(text) == expected)
  }

  @Test(arguments: [("resume", ""), ("abandon", "HW101 HW107? HW201 HW405")])
  func `a journal helps only if its runs are resumed`(_ response: String, _ expected: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: trip, await: false}]}
        trip:
          work: durable
          on_restart: \(response)
          do: [{write: seat, key: id, undo: {write: release, key: id}}, {wait: 1m}, {send: notes}]
      workflow: {start: web, core: [trip], must_complete: true}
      expect: {}
      """
    #expect(try codes(text) == expected)
    #expect(try findings(text).allSatisfy { $0.fix?.contains("on_restart: resume") == true })
  }
}
