import DesignRules
import GraphFile
import Testing

/// Method: a sound textbook design has no finding of a rule, and each single edit that makes it unsound has one.
@Suite struct SoundDesignTests {
  private static let flag = """
    channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker:
        trigger: jobs
        instances: 2
        do: [{read: paid, row: id, found: [{stop: done}]}, {effect: charge, key: id}, {write: paid, row: id, key: id}]
    """
  private static let consumer = """
    channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{write: invoice, key: id}, {send: done}]}
    """
  private static let callee = """
    channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{call: billing}]}
      billing: {do: [{write: invoice, key: id}, {send: done}]}
    """
  private static let outbox = """
    channels: {orders: {product: sqs, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{call: shop, key: id, retry: 3}]}
      shop: {do: [{tx: [{write: order, key: id}, {send: orders}]}]}
      ship: {trigger: orders, do: [{effect: parcel, key: id}]}
    expect: {all_or_none: [[order, parcel]]}
    """

  private func codes(_ text: String) throws -> [String] {
    let decoded = GraphReader.decode(text, file: "a.yaml")
    let graph = try #require(decoded.graph, "\(decoded.diagnostics)")
    return RuleBook.judge(graph, RuleOptions(today: "2027-01-01")).map(\.code)
  }

  private func expect(_ code: String, in text: String, onlyAfter edits: KeyValuePairs<String, String>) throws {
    #expect(try !codes(text).contains(code))
    for (old, new) in edits { #expect(try codes(text.replacing(old, with: new)).contains(code), "\(old) to \(new)") }
    for until in ["2026-01-01", "2028-01-01"] {
      #expect(try codes(text + "\nallow: [{rule: \(code), because: old, until: \(until)}]") == codes(text))
    }
  }

  @Test func `a keyed flag may race`() throws {
    try expect(
      "HW212", in: Self.flag,
      onlyAfter: [
        "charge, key: id": "charge", "charge, key: id": "charge, key: other", "row: id, key: id": "row: id",
        ", found: [{stop: done}]": "", "effect: charge": "send: charges",
      ])
  }

  @Test func `a redelivery completes a write and a send`() throws {
    try expect(
      "HW201", in: Self.consumer,
      onlyAfter: [
        "trigger: jobs": "trigger: jobs, ack: before", ", redrive: ops": "", "invoice, key: id": "invoice",
        "dlq: true, redrive: ops": "max_deliveries: 3", "dlq: true": "dlq: true, max_deliveries: 1",
        "dlq: true": "dlq: true, lease: forever", "{write:": "{send: early}, {write:",
        "{write: invoice": "{read: invoice, row: id, found: [{stop: done}]}, {write: invoice, row: id",
      ])
  }

  @Test(arguments: ["", ", work: durable"]) func `a callee is completed by its caller`(_ work: String) throws {
    try expect(
      "HW201", in: Self.callee.replacing("trigger: jobs", with: "trigger: jobs\(work)"),
      onlyAfter: [
        "call: billing": "call: billing, retry: 1, on_error: ignore", "call: billing": "call: billing, await: false",
        "{send: jobs}": "{send: jobs}, {call: billing, retry: 3}",
      ])
  }

  @Test func `an outbox with a redriven consumer needs no undo`() throws {
    try expect(
      "HW403", in: Self.outbox,
      onlyAfter: [
        ", redrive: ops": "", "trigger: orders": "trigger: orders, ack: before",
        "{effect:": "{read: stock, row: id, missing: [{fail: sold out}]}, {effect:",
        "{tx: [{write: order, key: id}, {send: orders}]}": "{write: order, key: id}, {send: orders}",
      ])
  }
}
