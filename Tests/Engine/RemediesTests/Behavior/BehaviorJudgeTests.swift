import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

/// Method: edits that are written out here, so that the judge is seen to reject each kind and to accept its control.
@Suite struct BehaviorJudgeTests {
  private static let ledger = """
    channels: {transfers: {kind: topic, key: account_id}}
    nodes:
      app: {kind: client, do: [{publish: transfers}]}
      ledger: {trigger: transfers, do: [STEPS]}

    """
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: shop, timeout: 1m}]}
      shop: {do: [STEPS]}

    """
  private static let decision = "{choose: {free: [{write: seat}], full: [{fail: SoldOut}]}}"

  /// The violations if `STEPS` in the design changes from `old` to `new`.
  private func judge(_ design: String, _ old: String, _ new: String, declaring declared: BehaviorChange...) throws
    -> [String]
  {
    let original = load(design.replacing("STEPS", with: old))
    let graph = try #require(original.graph)
    let judge = try #require(BehaviorJudge(graph, checked: check(original)))
    let offer = OfferAudit.Offer(text: design.replacing("STEPS", with: new), declared: declared)
    return try #require(OfferAudit.violations(by: offer, judge)).map { "\($0.kind) \($0.subject)" }
  }

  @Test func `a partition key drops work, unless the file counts by it`() throws {
    let (plain, keyed) = ("{effect: debit}", "{effect: debit, key: account_id}")
    #expect(try judge(Self.ledger, plain, keyed) == ["droppedWork debit"])
    #expect(try judge(Self.ledger, plain, keyed, declaring: .disablesSteps([])) == ["droppedWork debit"])
    #expect(try judge(Self.ledger, plain, "{effect: debit, key: request_id}") == [])
    #expect(try judge(Self.ledger + "expect: {once: [{debit: account_id}]}", plain, keyed) == [])
  }

  @Test(arguments: [
    ("from: [open], else: []", "", true), ("to: closed", ", key: transfer_id", true), ("to: closed", "", false),
  ])
  func `the field of a row is a key only for work that moves the row and has no key`(
    write: String, key: String, dropsWork: Bool
  ) throws {
    let design = """
      rows: {account: {by: account_id, states: [open, closed], initial: open}}
      \(Self.ledger.replacing("STEPS", with: "{write: account, \(write)}, {effect: payoutSTEPS}"))
      expect: {once: [payout]}
      """
    #expect(try judge(design, key, ", key: account_id") == (dropsWork ? ["droppedWork payout"] : []))
  }

  @Test(arguments: [
    "{choose: {small: [], large: [{choose: {clean: [], odd: [STEPS]}, recorded: true}]}}",
    "{each: 2, do: [STEPS]}", "{loop: 2, choose: {again: [STEPS], done: []}}",
  ])
  func `work is counted in every branch, item and turn`(step: String) throws {
    let design = Self.ledger.replacing("STEPS", with: step)
    let key = step.contains("odd") ? "account_id" : "request_id"
    #expect(try judge(design, "{effect: audit}", "{effect: audit, key: \(key)}") == ["droppedWork audit"])
  }

  @Test func `a second handler repeats a write, but a second step of one handler does not`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop.pay}, {call: shop.confirm}]}
        shop: {handlers: {pay: [STEPS], confirm: [STEPS]}}
      """
    let (plain, keyed) = ("{write: status}", "{write: status, key: request_id}")
    #expect(try judge(design, plain, keyed) == [])
    #expect(try judge(Self.shop, "\(plain), \(plain)", plain).contains("droppedWork status"))
  }

  @Test func `a balance is no marker, so each request must write it`() throws {
    let design = Self.ledger.replacing(
      "STEPS", with: "{read: sum, row: account_id}, {write: sum, row: account_idSTEPS}")
    #expect(try judge(design, "", ", key: account_id") == ["droppedWork sum"])
  }

  @Test func `more work is a violation`() throws {
    #expect(try judge(Self.shop, "{effect: mail}", "{effect: mail}, {effect: mail}") == ["addedWork mail"])
  }

  @Test func `parked work is owed, but only once`() throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, STEPS}
      """
    let parked = "max_runtime: 1s, do: [{compute: sum, takes: 2s}, {effect: mail}]"
    #expect(try judge(design, parked, "do: [{compute: sum, takes: 2s}, {effect: mail}]") == [])
    #expect(try judge(design, parked, "do: [{effect: mail}, {effect: mail}]") == ["addedWork mail"])
    #expect(try judge(design, "do: [{compute: sum}]", "do: [{compute: sum}, {effect: mail}]") == ["addedWork mail"])
  }

  @Test func `the work behind a call that always times out is owed`() throws {
    let design = "nodes: {web: {kind: client, do: [STEPS]}, report: {do: [{compute: sum, takes: 2s}]}}"
    let patient = "{call: report, timeout: 5s}"
    #expect(try judge(design, "{call: report}, {effect: mail}", "\(patient), {effect: mail}") == [])
    #expect(try judge(design, patient, "\(patient), {effect: mail}") == ["addedWork mail"])
  }

  @Test func `an answer that hides a refusal must be declared`() throws {
    let early = "{reply: ok}, \(Self.decision)"
    let declared = BehaviorChange.changesAnswer(caller: "web", before: "an error", after: "ok")
    #expect(try judge(Self.shop, Self.decision, early) == ["changedAnswer web"])
    #expect(try judge(Self.shop, Self.decision, early, declaring: declared) == [])
    let coupon = "{read: used, row: coupon_id, found: [{stop: taken}]}, {write: used, row: coupon_id}"
    #expect(try judge(Self.shop, coupon, "{reply: ok}, \(coupon)") == ["changedAnswer web"])
    #expect(try judge(Self.shop, "{effect: mail}", "{reply: ok}, {effect: mail}") == [])
  }

  @Test func `a client whose call becomes a message gets another answer`() throws {
    let design = """
      channels: {orders: queue}
      nodes:
        web: {kind: client, do: [STEPS, {send: orders}]}
        shop: {trigger: [rpc, orders], do: [{write: order}]}
      """
    #expect(try judge(design, "{call: shop}", "{send: orders}") == ["changedAnswer web"])
  }

  @Test func `an error branch that no fault reaches any more must be declared`() throws {
    let step = "{call: bank, retry: STEPS, on_error: [{write: flagged}]}"
    let design = Self.shop.replacing("STEPS", with: step) + "  bank: {do: [{compute: score}]}"
    #expect(try judge(design, "1", "forever") == ["unreachableStep flagged"])
    #expect(try judge(design, "1", "forever", declaring: .disablesSteps([])) == [])
    #expect(try judge(design, "1", "2") == [])
  }

  @Test func `a step may move behind a refusal only if the file wants both or neither`() throws {
    let (first, last) = ("{effect: mail}, \(Self.decision)", "\(Self.decision), {effect: mail}")
    #expect(try judge(Self.shop + "expect: {all_or_none: [[mail, seat]]}", first, last) == [])
    #expect(try judge(Self.shop + "expect: {once: [mail], all_or_none: []}", first, last) == ["droppedWork mail"])
  }

  @Test func `a remedy that declares a change may not precede one that has none`() {
    let (plain, changing) = (OfferAudit.Offer(text: ""), OfferAudit.Offer(text: "", declared: [.disablesSteps([])]))
    #expect(OfferAudit.isRanked([plain, changing, changing]) && !OfferAudit.isRanked([plain, changing, plain]))
  }

  @Test func `the random designs have what a remedy could break`() {
    let texts = (0..<200).map(RandomFirstDraft.text)
    for word in ["key: account_id", "rows:", "row:", "from:", "found:", "choose:", "on_error:", "reply:", "fail:"] {
      #expect(texts.count { $0.contains(word) } >= 10, "\(word)")
    }
  }
}
