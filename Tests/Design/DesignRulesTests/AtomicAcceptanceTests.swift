import Testing

/// Method: an outbox satisfies HW101 in any spelling, and each edit that opens a gap on one path does not.
@Suite struct AtomicAcceptanceTests {
  private static let outbox = "{tx: [{write: order}, {send: mails}]}"

  private func twins(_ steps: String) -> RuleTwins {
    RuleTwins(
      code: "HW101",
      design: """
        channels: {mails: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{call: shop, retry: 3}]}
          shop: {do: [\(steps)]}
          prices: {do: [{read: price}, {reply: known}]}
          store: {do: [{tx: [{write: quote}, {send: mails}]}]}
          mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
        workflow: {core: [shop, mailer], must_complete: true}
        """)
  }

  @Test(arguments: [
    "{choose: {buy: [\(outbox)], browse: []}}",
    "{choose: {buy: [\(outbox)], gift: [{tx: [{write: gift}, {send: mails}]}]}}",
    "{choose: {buy: [{choose: {card: [\(outbox)], cash: [{send: mails}]}}], browse: [{fail: no}]}}",
    "{choose: {member: [{compute: sign_in}], guest: []}}, \(outbox)",
    "{choose: {gift: [{send: mails}, {stop: done}], buy: []}}, \(outbox)",
    "{tx: [{choose: {buy: [{write: order}, {send: mails}], browse: []}}]}",
    "{read: cart, row: id, found: [\(outbox)], missing: [{send: mails}]}",
    "{call: prices}, \(outbox)",
    "{call: prices, is: {known: [\(outbox)]}}",
    "{choose: {buy: [\(outbox)], ask: [{call: store}]}}",
    "{do: [\(outbox)], retry: 2}",
    "{tx: [{write: order}, {each: 3, do: [{send: mails}]}]}",
  ])
  func `one commit on each path is enough`(steps: String) throws {
    try twins(steps).expectSound(formerlyWaived: "shop")
  }

  @Test func `a gap on any path is reported`() throws {
    try twins("{call: prices}, {choose: {buy: [\(Self.outbox)], browse: []}}, {compute: end}").expectFinding(
      afterEach: [
        Self.outbox: "{write: order}, {send: mails}",
        Self.outbox: "{reply: ok}, \(Self.outbox)",
        Self.outbox: "{tx: [{write: order}, {choose: {loud: [{send: mails}], quiet: []}}]}",
        Self.outbox: "{parallel: [[\(Self.outbox)], [{send: mails}]]}",
        "browse: []": "browse: [{effect: view}]",
        "{choose: {buy": "{loop: 2, choose: {buy",
        "{compute: end}": "{send: mails}",
        "{compute: end}": "{call: store}",
        "{read: price}": "{write: price}",
        "{call: prices}": "{call: prices, on_error: [{effect: alarm}]}",
      ])
  }
}
