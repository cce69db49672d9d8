import Checking
import Results
import SpanChecking
import Testing

/// Method: outlines of spans with an anomaly, each beside a close relative without one.
@Suite struct ObservedAnomalyTests {
  private func worker(_ steps: String, jobs: String = "queue", expect: String = "once: [mail]", _ more: String = "")
    -> String
  {
    """
    channels: {jobs: \(jobs)}
    nodes:
      web: {kind: client, do: [{\(jobs == "topic" ? "publish" : "send"): jobs}]}
      worker: {trigger: jobs, concurrency: 9, do: [\(steps)]}
    expect: {\(expect)}
    \(more)
    """
  }

  private func twoDeliveries(_ join: String, second: String = "") -> String {
    """
    web producer send 0-1 to=jobs id=a
    worker consumer process 2-9 to=jobs \(join) !
      worker internal mail 3-4 k=1
    worker consumer process 12-19 to=jobs \(join)
      worker internal mail 13-14 \(second)
    """
  }

  /// Shows that the steps have spans, and makes the recording last a minute.
  private static let healthy = """

    web producer send 60000-60001 to=jobs offset=9
      worker consumer process 60002-60009 to=jobs offset=9
        worker internal mail 60003-60004
        worker internal bill 60005-60006
    """

  @Test(arguments: [
    ("^1", "", true), ("id=a", "", true), ("", "", false), ("^1", "!", false), ("^1", "status=409", false),
  ])
  func `deliveries are joined by link or id`(_ join: String, _ second: String, _ isDoubled: Bool) throws {
    let system = try observe(worker("{effect: mail}"), twoDeliveries(join, second: second))
    #expect(system.findings == (isDoubled ? ["DUP mail"] : []))
    #expect(system.gaps.contains("lead to no send") == join.isEmpty)
  }

  @Test(arguments: [("k=1", false), ("", false), ("k=2", true)])
  func `a protected effect is only asked again, unless its key changes`(_ key: String, _ isDoubled: Bool) throws {
    let system = try observe(
      worker("{effect: mail, key: k}", "spans: {fields: {k: k}}"), twoDeliveries("^1", second: key))
    #expect(system.findings == (isDoubled ? ["DUP mail"] : []) && system.gaps.contains("asked again") != isDoubled)
  }

  @Test(arguments: [
    ("idempotent", "{effect: mail}", false), ("idempotent", "{effect: mail, key: uuid}", true),
    ("transactional", "{write: mail}", false), ("transactional", "{tx: [{write: mail}], dedup: false}", true),
    ("durable", "{tx: [{write: mail}]}", false), ("durable", "{write: mail}", true),
  ])
  func `work excuses a second span only where it protects the step`(work: String, step: String, isDoubled: Bool) throws
  {
    let design = worker(step).replacing("concurrency: 9", with: "work: \(work)")
    let system = try observe(design, twoDeliveries("^1").replacing(" !", with: ""))
    #expect(system.findings == (isDoubled ? ["DUP mail"] : []))
  }

  @Test(arguments: [("states: [new, sent]", "to: sent", []), ("range: [0, 9]", "add: 1", ["DUP mail"])])
  func `a state may be set again, but a counter not raised`(_ row: String, _ change: String, _ findings: [String])
    throws
  {
    let rows = "rows: {mail: {by: k, \(row)}}"
    let design = worker("{write: mail, \(change)}", expect: "never: [DUP]", rows)
    let outline = twoDeliveries("^1").replacing(" !", with: "")
    #expect(try observe(design, outline).findings == findings)
  }

  @Test func `a write that sets a state does not excuse a repeated addition`() throws {
    let steps = "{choose: {a: [{write: mail, add: 1}], b: [{write: mail, to: 0}]}}"
    let design = worker(steps, expect: "never: [DUP]", "rows: {mail: {by: k, range: [0, 9]}}")
    let outline = """
      web producer send 0-1 to=jobs id=a
      worker consumer process 2-9 to=jobs ^1
        worker client query 3-4 sql=UPDATE+mail+SET+n=n-1
      worker consumer process 12-19 to=jobs ^1
        worker client query 13-14 sql=UPDATE+mail+SET+n=n-1
      """
    #expect(try observe(design, outline, isComplete: true).findings == ["DUP mail"])
  }

  @Test func `an addition in another handler does not make a repeated reset a duplicate`() throws {
    let design = """
      channels: {jobs: queue, resets: queue}
      rows: {stock: {by: k, range: [0, 9]}}
      nodes:
        web: {kind: client, do: [{send: resets}, {send: jobs}]}
        worker: {handlers: {jobs: [{write: stock, add: 1}], resets: [{write: stock, to: 0}]}}
      expect: {never: [DUP]}
      """
    let outline = """
      web internal test 0-9
        web producer send 0-1 to=resets
        web producer send 1-2 to=jobs
      worker consumer process 2-9 to=resets ^2
        worker client query 3-4 sql=UPDATE+stock+SET+n=0
      worker consumer process 12-19 to=resets ^2
        worker client query 13-14 sql=UPDATE+stock+SET+n=0
      worker consumer process 22-29 to=jobs ^3
        worker client query 23-24 sql=UPDATE+stock+SET+n=n-1
      """
    #expect(try observe(design, outline, isComplete: true).findings == [])
  }

  @Test(arguments: [[2, 1], [1, 2, 1]])
  func `an older message that sets a state is out of order`(_ offsets: [Int]) throws {
    let rest = "rows: {mail: {by: k, states: [new, sent]}}\nspans: {fields: {k: k}}"
    let design = worker("{write: mail, to: sent}", jobs: "topic", expect: "ordered: [{jobs: k}]", rest)
    let outline = offsets.enumerated().map {
      "worker consumer process \($0 * 2)-\($0 * 2 + 1) to=jobs offset=\($1) k=1"
    }
    #expect(try observe(design, outline.joined(separator: "\n")).findings == ["OOO worker"])
  }

  @Test func `a redelivery under a new business key is no pass`() throws {
    let system = try observe(worker("{effect: mail}", "spans: {fields: {k: k}}"), twoDeliveries("^1", second: "k=2"))
    #expect(system.findings == ["DUP mail?"] && system.verdict == .inconclusive)
  }

  @Test func `a tolerance excuses an anomaly, and an outcome does not`() throws {
    let tolerant = worker(
      "{effect: mail}", expect: "once: [mail], tolerate: [{anomaly: DUP, of: mail, because: cheap}]")
    #expect(try observe(tolerant, twoDeliveries("^1")).verdict == .pass)
    let declared = worker("{effect: mail}", "scenarios: {a: {faults: [{duplicate: jobs}], outcome: [DUP]}}")
    #expect(try observe(declared, twoDeliveries("^1")).verdict == .fail)
  }

  @Test func `a repeat within a fan-out needs the promise`() throws {
    let design = worker("{each: 3, do: [{effect: mail}]}")
    #expect(try observe(design, twoDeliveries("^1")).findings == ["DUP mail?"])
    #expect(try observe(design, twoDeliveries("^1"), isComplete: true).findings == ["DUP mail"])
  }

  @Test(arguments: [("", "", Verdict.inconclusive), ("k=1", "k=2", .pass), ("k=1", "k=1", .fail)])
  func `the effects of a batch are told apart only by a key`(_ first: String, _ second: String, _ verdict: Verdict)
    throws
  {
    let outline = """
      web producer send 0-1 to=jobs
      web producer send 1-2 to=jobs
      worker consumer process 2-9 to=jobs ^1 ^2
        worker internal mail 3-4 \(first)
        worker internal mail 5-6 \(second)
      """
    #expect(try observe(worker("{effect: mail}", "spans: {fields: {k: k}}"), outline).verdict == verdict)
  }

  @Test(arguments: [("COMMIT", ["DUP mail"]), ("ROLLBACK", [])])
  func `a write in a transaction counts with its commit`(_ end: String, _ findings: [String]) throws {
    let outline = """
      web producer send 0-1 to=jobs
        worker consumer process 2-9 to=jobs !
          worker client query 3-4 sql=INSERT+INTO+mails
          worker client query 5-6 sql=\(end)
          worker client query 7-8 sql=\(end == "COMMIT" ? "ROLLBACK" : "COMMIT")
        worker consumer process 12-19 to=jobs
          worker client query 13-14 sql=INSERT+INTO+mails
          worker client query 15-16 sql=COMMIT
      """
    #expect(try observe(worker("{tx: [{write: mail}], dedup: false}"), outline, isComplete: true).findings == findings)
  }

  @Test(
    arguments: [
      ("", "STUCK jobs"), ("\n  worker consumer process 2-9 to=jobs !", "STUCK jobs"), (" offset=8", "LOST jobs"),
      ("\n  worker consumer process 2-9 to=jobs", "LOST jobs"),
      ("\n  worker consumer receive 2-9 to=jobs messaging.operation=receive scope=pika", "LOST jobs"),
      ("\n  worker consumer process 2-9 to=jobs\n    worker internal mail 3-4", "PARTIAL worker"),
    ])
  func `missing work needs the promise`(_ rest: String, _ finding: String) throws {
    let design = worker("{effect: mail}, {effect: bill}")
    let outline = "web producer send 0-1 to=jobs" + rest + Self.healthy
    #expect(try observe(design, outline, isComplete: true).findings == [finding])
    #expect(try observe(design, outline).findings == [])
    let withdrawn = try observe(design, outline + "\nweb internal a 0-1 ?\n  web internal b 0-1", isComplete: true)
    #expect(withdrawn.findings == [] && withdrawn.verdict == .inconclusive)
  }

  @Test(arguments: [("all", "LOST jobs"), ("crashes", "STUCK jobs")])
  func `a failure uses up the last delivery only if the broker counts it`(_ counts: String, _ finding: String) throws {
    let design = worker("{effect: mail}", jobs: "{kind: queue, max_deliveries: 1, counts: \(counts)}")
    let outline = "web producer send 0-1 to=jobs\n  worker consumer process 2-9 to=jobs !" + Self.healthy
    #expect(try observe(design, outline, isComplete: true).findings == [finding])
  }

  @Test(arguments: [("59000-59001", Verdict.inconclusive), ("60005-60006", .pass)])
  func `a recent message is open, and no pass once it is overtaken`(_ time: String, _ verdict: Verdict) throws {
    let system = try observe(
      worker("{effect: mail}"), "web producer send \(time) to=jobs" + Self.healthy, isComplete: true)
    #expect(system.findings == [] && system.report.spans?.open == 1 && system.verdict == verdict)
  }

  @Test(arguments: [("", Verdict.inconclusive), ("\nweb producer send 0-1 to=jobs", .pass)])
  func `an effect outside a delivery passes only if a message is open`(_ send: String, _ verdict: Verdict) throws {
    let outline = "worker consumer process 2-9 ?\n  worker internal mail 3-4" + send + Self.healthy
    #expect(try observe(worker("{effect: mail}"), outline).verdict == verdict)
  }

  @Test(arguments: ["order_id", "order.id", "app.order_id", "app.order.id"])
  func `a field that expect counts by is found under its usual names`(_ attribute: String) throws {
    let delivery = "worker consumer process 0-9 to=jobs\n  worker internal mail 1-2 \(attribute)=7\n"
    let design = worker("{effect: mail}", expect: "once: [{mail: order_id}]")
    #expect(try observe(design, delivery + delivery).findings == ["DUP mail"])
  }

  @Test(arguments: [("7", ["DUP mail?"], Verdict.inconclusive), ("8", [], .pass)])
  func `an effect at the top of a trace counts`(_ second: String, _ findings: [String], _ verdict: Verdict) throws {
    let outline = "worker internal mail 0-1 order_id=7\nworker internal mail 2-3 order_id=\(second)" + Self.healthy
    let system = try observe(worker("{effect: mail}", expect: "once: [{mail: order_id}]"), outline)
    #expect(system.findings == findings && system.verdict == verdict)
  }

  @Test(arguments: ["producer send 3-4 to=jobs.dlq", "client settle 3-4 op=dead_letter"])
  func `dead letters are judged by never`(_ span: String) throws {
    let outline =
      "web producer send 0-1 to=jobs\n  worker consumer process 2-9 to=jobs !\n    worker \(span)" + Self.healthy
    for (expect, finding) in [("once: [mail]", "PARKED jobs?"), ("never: [PARKED]", "PARKED jobs")] {
      let design = worker("{effect: mail}", jobs: "{kind: queue, dlq: true}", expect: expect)
      #expect(try observe(design, outline, isComplete: true).findings == [finding])
    }
  }

  @Test(arguments: [("worker", "k=1", ["OOO worker"]), ("worker", "k=2", []), ("worker#2", "k=1", [])])
  func `order is judged within one instance and key`(_ second: String, _ key: String, _ findings: [String]) throws {
    let design = worker("{effect: mail}", jobs: "topic", expect: "ordered: [{jobs: k}]", "spans: {fields: {k: k}}")
    let outline =
      "worker consumer process 0-1 to=jobs offset=2 k=1\n\(second) consumer process 2-3 to=jobs offset=1 \(key)"
    #expect(try observe(design, outline).findings == findings)
  }

  @Test(arguments: [("", ["ORPHAN shop", "SAGA hold, charge"]), ("  shop client POST 21-29 peer.service=undo", [])])
  func `a half-done saga, and its compensation`(_ compensation: String, _ findings: [String]) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: hold, undo: {call: undo}}, {call: charge}]}
        hold: {do: [{effect: hold}]}
        charge: {do: [{effect: charge}]}
      expect: {all_or_none: [[hold, charge]], never: [ORPHAN]}
      spans: {names: {hold/hold: {peer.service: hold}, charge/charge: {peer.service: charge}}}
      """
    let outline = """
      shop server POST 0-50 !
        shop client POST 1-9 peer.service=hold
        shop client POST 11-19 peer.service=charge !
      \(compensation)
      """
    #expect(try observe(design, outline, isComplete: true).findings == findings)
  }

  @Test func `two attempts take different branches`() throws {
    let design = worker("{choose: {a: [{effect: mail}], b: [{effect: bill}]}}", expect: "exclusive: [[a, b]]")
    let outline = twoDeliveries("^1").replacing("mail 13", with: "bill 13")
    #expect(try observe(design, outline, isComplete: true).findings == ["DIVERGE worker"])
  }

  @Test(arguments: ["once: [mail]", "once: [{mail: user}]"])
  func `an expected effect without a span is no pass`(_ expect: String) throws {
    let design = worker("{effect: mail}, {effect: bill}", expect: expect)
    let system = try observe(design, "worker consumer process 0-1 to=jobs user=u")
    #expect(system.verdict == .inconclusive && system.gaps.contains("`worker/mail`: `expect` names it"))
  }
}
