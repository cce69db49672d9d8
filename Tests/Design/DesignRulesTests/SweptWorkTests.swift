import DesignRules
import GraphFile
import Testing

/// Method: a sweep repairs a queue that loses jobs. Each edit leaves one lost job that the sweep does not send again.
@Suite struct SweptWorkTests {
  private static let design = """
    rows: {hook: {by: order_id, states: [due, sent, held]}}
    channels: {hooks: {product: celery_redis}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{tx: [{write: order}, {write: hook, to: due}]}, {send: hooks}]}
      worker: {trigger: hooks, do: [{call: erp, on_error: [{stop: later}]}, {write: hook, to: sent}]}
      erp: {kind: external, do: [{effect: notice, key: order_id}]}
      beat: {trigger: cron 10m, do: [{scan: hook, in: [due], older: 30m, do: [{send: hooks}]}]}
    workflow: {core: [shop, worker], must_complete: true}
    expect: {all_or_none: [[order, notice]]}
    """
  private static let rules = [
    ("HW101", "shop"), ("HW102", "worker"), ("HW105", "hooks"), ("HW201", "hooks"), ("HW403", "shop"),
  ]

  @Test(arguments: rules) func `a sweep answers the rule`(code: String, subject: String) throws {
    let twins = RuleTwins(code: code, design: Self.design)
    try twins.expectSound(formerlyWaived: subject)
    try twins.expectSound(after: [
      "[{call: erp": "[{write: hook, from: [due], to: held, else: [{stop: taken}]}, {call: erp",
      "in: [due], older: 30m, do: [": "in: [due, held], older: 30m, do: [{write: hook, to: due}, ",
    ])
  }

  @Test(arguments: rules.map(\.0)) func `a sweep that can miss the job does not`(code: String) throws {
    try RuleTwins(code: code, design: Self.design).expectFinding(afterEach: [
      "in: [due]": "in: [held]", "trigger: cron 10m": "kind: client", "held]}": "held], expires: 1h}",
      "do: [{send: hooks}]": "do: [{choose: {now: [{send: hooks}], never: []}}]",
      "do: [{send: hooks}]": "do: [{write: hook, to: held}, {send: hooks}]",
      "[{scan:": "[{choose: {on: [], off: [{stop: off}]}}, {scan:",
      "{write: hook, to: due}": "{choose: {urgent: [{write: hook, to: due}], plain: []}}",
      "]}, {send: hooks}": "]}, {send: hooks}, {write: hook, to: held}",
      "]}, {send: hooks}": "]}, {each: 2, do: [{send: hooks}]}",
      "[{call: erp": "[{write: hook, to: sent}, {call: erp",
      "[{call: erp": "[{write: hook, from: [due], to: held, else: [{stop: taken}]}, {call: erp",
      "by: order_id": "by: customer_id", "notice, key: order_id": "notice",
      "  erp: {": "  audit: {trigger: hooks, do: [{effect: entry, key: order_id}]}\n  erp: {",
    ])
  }

  @Test(arguments: ["HW101", "HW201", "HW403"])
  func `a row that commits apart from the write leaves the gap`(code: String) throws {
    try RuleTwins(code: code, design: Self.design).expectFinding(afterEach: [
      "{tx: [{write: order}, {write: hook, to: due}]}": "{write: order}, {write: hook, to: due}"
    ])
  }

  @Test func `a sweep that selects one row and tests another answers the rule`() throws {
    let design = """
      rows:
        letter: {by: id, states: [open, sealed], initial: open}
        signer: {by: id, states: [asked, signed], initial: asked}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{tx: [{write: signer, to: signed}, {write: log}]}, {send: seals}]}
        sealer: {trigger: seals, do: [{write: letter, to: sealed}]}
        beat: {trigger: cron 15m, do: [{scan: signer, in: [signed], do: [{read: letter, is: {open: [{send: seals}]}}]}]}
      """
    let findings = RuleBook.judge(try #require(GraphReader.decode(design, file: "a.yaml").graph))
    withKnownIssue("the proof of a sweep follows one row") { #expect(!findings.contains { $0.code == "HW201" }) }
  }

  @Test func `a worker that can give up leaves the saga open`() throws {
    try RuleTwins(code: "HW403", design: Self.design).expectFinding(afterEach: [
      "on_error: [{stop: later}]": "on_error: ignore", "[{stop: later}]": "[{write: hook, to: held}, {stop: failed}]",
      "[{effect: notice, key: order_id}]": "[{choose: {ok: [{effect: notice, key: order_id}], bad: [{fail: no}]}}]",
    ])
  }

  @Test func `a message beside the swept one keeps its finding, and its waiver`() throws {
    let design = Self.design.replacing("]}, {send: hooks}", with: "]}, {send: hooks}, {send: mails}")
    let found = try RuleTwins.findings(design + "\nallow: [{rule: HW201, on: hooks, because: old}]")
      .filter { $0.code == "HW201" }
    #expect(found.map(\.because) == ["old"] && found.allSatisfy { $0.message.contains("`mails`") })
  }

  @Test(arguments: ["HW102", "HW105"]) func `work may be withdrawn only after the sweep has had its turn`(code: String)
    throws
  {
    let hold = "{write: hook, from: [due], to: held, else: []}"
    let design = Self.design
      .replacing("[{call: erp", with: "[{read: hook, is: {held: [{stop: withdrawn}]}}, {call: erp")
      .replacing(
        "  erp: {", with: "  reaper: {trigger: every 5m, do: [{scan: hook, older: 6h, do: [\(hold)]}]}\n  erp: {")
    let twins = RuleTwins(code: code, design: design)
    try twins.expectSound()
    try twins.expectFinding(afterEach: [
      "older: 6h": "older: 35m", "do: [{send: hooks}]": "do: [{send: hooks}, \(hold)]",
      "]}, {send: hooks}": "]}, {send: hooks}, \(hold)",
    ])
  }
}
