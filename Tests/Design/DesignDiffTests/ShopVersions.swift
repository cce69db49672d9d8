import DesignDiff
import GraphFile
import ProgressGraph
import Testing

/// One design with a bit of everything, of which tests make versions that differ in one thing each.
enum ShopVersions {
  /// One part of the design written in another way, and what a diff has to say of it.
  struct Case: Sendable, CustomTestStringConvertible {
    var part: String
    var other: String
    var subject: String
    var change: String
    var basis: String?
    /// False where the way back is a risk as well: another key, or one thing more and another less.
    var isSafeBack = true

    var testDescription: String { "\(part) -> \(other)" }
  }

  static let base = """
    name: shop
    channels:
      orders: {kind: topic, key: customer_id, schema: order.v1, retention: 7d, dlq: true, redrive: ops}
      jobs: {kind: queue, dlq: true, redrive: ops, max_deliveries: 5, lease: 60s}
    nodes:
      web: {kind: client, do: [{call: shop, key: order_id, retry: 1, timeout: 5s}]}
      shop:
        do:
          - {write: order, key: order_id, version: revision}
          - {call: bank, key: order_id, retry: 3, timeout: 2s}
          - {publish: orders, event: Bought}
          - {send: jobs}
      bank:
        kind: external
        idempotency: true
        do: [{choose: {paid: [{effect: charge, key: order_id}], refused: [{effect: refusal, key: order_id}]}}]
      mailer: {trigger: orders, work: idempotent, do: [{when: Bought, effect: email, key: order_id}]}
      packer:
        trigger: jobs
        work: idempotent
        serial: customer_id
        do: [{write: label, key: order_id}, {effect: parcel, key: order_id}, {effect: invoice, key: order_id}]
    workflow: {start: web, core: [shop, bank, packer], must_complete: true}
    expect:
      once: [charge, parcel, email]
      eventually: [label]
      all_or_none: [[charge, parcel]]
      exclusive: [[parcel, refusal]]
      ordered: [{orders: customer_id}]
      never: [ORPHAN]
    budgets: {availability: 90%, sync_depth: 4}
    allow: [{rule: HW201, on: shop, because: "the outbox comes next", until: 2027-01-31}]
    scenarios:
      calm: {outcome: []}
      bank-is-slow: {faults: [{slow: bank, at: 0s, by: 9s, for: 1m}], outcome: [ORPHAN]}
    """

  static func graph(_ text: String) throws -> Graph {
    let decoded = GraphReader.decode(text, file: "shop.yaml")
    return try #require(decoded.graph, "\(decoded.diagnostics.map { "\($0.message) \($0.hint ?? "")" })")
  }

  static func changes(_ old: String, _ new: String) throws -> [DesignChange] {
    DesignDiff(from: try graph(old), to: try graph(new)).changes
  }

  /// What changes when a part of the design is written in another way.
  static func changes(_ part: String, to other: String) throws -> [DesignChange] {
    #expect(base.contains(part), "the design has no `\(part)`")
    return try changes(base, base.replacing(part, with: other))
  }
}
