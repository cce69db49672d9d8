import Checking
import LabEngine
import Results
import SpanChecking
import Testing

/// Method: outlines of what real systems record, in which a fault could pass unseen or healthy work could fail.
@Suite struct ObservedVerdictTests {
  private static let named = "names: {pay/charge: {name: charge}}"

  private func shop(_ keys: String = named, pay: String = "service") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{call: pay, retry: 1}]}
      pay: {kind: \(pay), do: [{effect: charge}]}
    expect: {once: [charge]}
    spans: {\(keys)}
    """
  }

  private func retry(top: String = "", second: String = "") -> String {
    """
    web client POST 0-99 \(top)
      shop server POST 1-98
        shop client POST 2-20 !
          pay server charge 3-9
        shop client POST 22-40
          pay server charge 23-29 \(second)
    """
  }

  @Test func `a double charge fails without the top of its trace, and across libraries`() throws {
    #expect(try observe(shop(), retry(top: "?")).findings == ["DUP charge"])
    #expect(try observe(shop(), retry(second: "scope=fastapi")).findings == ["DUP charge"])
  }

  @Test func `a guessed double charge is inconclusive`() throws {
    let system = try observe(shop(""), retry())
    #expect(system.findings == ["DUP charge?"] && system.verdict == .inconclusive)
  }

  @Test(arguments: [
    ("sql=DELETE+FROM+orders", "expect: {eventually: [order]}", Verdict.pass), ("sql=DELETE+FROM+payments", "", .pass),
    ("sql=DELETE+FROM+payments", "expect: {eventually: [order]}", .inconclusive),
    ("db.system=redis db.operation=SET", "expect: {eventually: [order]}", .inconclusive),
    ("sql=DELETE+FROM+payments", "expect: {eventually: [order]}\nspans: {names: {shop/order: {name: main}}}", .pass),
  ])
  func `a write to another table does not meet an expectation`(_ span: String, _ keys: String, _ verdict: Verdict)
    throws
  {
    let design = "nodes:\n  web: {kind: client, do: [{call: shop}]}\n  shop: {do: [{write: order}]}\n\(keys)"
    let outline = "shop server POST 0-9\n  shop client main 1-2 \(span)"
    #expect(try observe(design, outline, isComplete: true).verdict == verdict)
  }

  @Test(arguments: [("timeout", Verdict.inconclusive), ("refused", .pass)])
  func `an external may have charged although the call timed out`(_ error: String, _ verdict: Verdict) throws {
    let outline =
      "shop server POST 0-2000\n  shop client charge 1-1001 ! error.type=\(error)\n  shop client charge 1100-1200"
    #expect(try observe(shop(pay: "external"), outline, isComplete: true).verdict == verdict)
  }

  @Test(arguments: [("POST", ["LOST shop"]), ("GET", [])])
  func `an answer without work is lost only on a route that does work`(_ route: String, _ findings: [String]) throws {
    let outline = "shop server POST 0-9\n  shop client POST 1-8\n    pay server charge 2-7\nshop server \(route) 10-11"
    #expect(try observe(shop(), outline, isComplete: true).findings == findings)
  }

  @Test func `a one-way call that fails is lost`() throws {
    let request = "shop server POST 0-9\n  shop client POST 1-1\n    pay server charge 2-7"
    let design = shop().replacing("retry: 1", with: "await: false")
    #expect(try observe(design, request + " !", isComplete: true).findings == ["LOST pay"])
    #expect(try observe(design, request, isComplete: true).findings == [])
  }

  @Test func `the call of an ignored server is ignored`() throws {
    let outline = """
      shop server POST 0-19
        shop client GET 1-4 peer.service=pay
          pay server health 2-3
        shop client POST 11-18
          pay server charge 12-17
      """
    #expect(try observe(shop(Self.named + ", ignore: {name: health}"), outline, isComplete: true).findings == [])
  }

  @Test(arguments: ["process 2-9 !", "receive 2-9 messaging.operation=receive"])
  func `a message that only failed, or whose work is elsewhere, is no pass`(_ delivery: String) throws {
    let design =
      "nodes: {web: {do: [{send: jobs}]}, worker: {trigger: jobs, do: [{effect: mail}]}}\nexpect: {once: [mail]}"
    let outline = """
      web producer send 0-1 to=jobs
        worker consumer \(delivery) to=jobs
      web producer send 10-11 to=jobs
        worker consumer process 12-19 to=jobs
          worker internal mail 13-14
      """
    #expect(try observe(design, outline, isComplete: true).verdict == .inconclusive)
  }

  @Test(arguments: [
    ("{write: plan}", ["BEGIN;+INSERT+INTO+plans;+COMMIT"], ["DUP plan"]),
    ("{write: plan}", ["WITH+a+AS+(SELECT+1)+INSERT+INTO+plans"], ["DUP plan"]),
    ("{write: plan}", ["INSERT+INTO+logs;+INSERT+INTO+plans"], ["DUP plan", "HW601 shop"]),
    ("{write: plan}", ["INSERT+INTO+plans", "ROLLBACK"], []), ("{write: plan}", ["DELETE+FROM+planes"], ["HW601 shop"]),
    ("{tx: [{write: plan}], dedup: false}", ["INSERT+INTO+plans", "ROLLBACK+TO+s", "COMMIT"], ["DUP plan"]),
    ("{tx: [{write: plan}], dedup: false}", ["INSERT+INTO+plans", "ROLLBACK", "COMMIT"], []),
    ("{tx: [{write: plan}]}", ["INSERT+INTO+plans", "COMMIT"], ["DUP plan?"]),
  ])
  func `the statements of a second attempt`(_ step: String, _ statements: [String], _ findings: [String]) throws {
    let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [\(step)]}}\nexpect: {once: [plan]}"
    let outline = """
      web client POST 0-99
        shop server POST 1-9
          shop client db 2-3 sql=INSERT+INTO+plans
          shop client db 4-5 sql=COMMIT
        shop server POST 10-19
      """ + statements.enumerated().map { "\n    shop client db 1\($0)-1\($0) sql=\($1)" }.joined()
    #expect(try observe(design, outline, isComplete: true).findings == findings)
  }

  @Test(arguments: [
    ("INSERT+INTO+orders;+INSERT+INTO+paid", Verdict.pass), ("INSERT+INTO+orders", .fail),
    ("INSERT+INTO+orders;+SET+TIME+ZONE+'UTC'", .fail), ("INSERT+INTO+orders;+CALL+pay()", .inconclusive),
    ("INSERT+INTO+orders;+INSERT+INTO+paid;+CALL+pay()", .inconclusive),
  ])
  func `only a statement that is understood stands for a write`(_ text: String, _ verdict: Verdict) throws {
    let design = """
      nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: orders}, {write: paid}]}}
      expect: {once: [orders, paid]}
      """
    let system = try observe(design, "shop server POST 0-9\n  shop client db 1-2 sql=\(text)", isComplete: true)
    #expect(system.verdict == verdict && system.gaps.contains("not understood") == text.contains("CALL"))
    #expect(system.report.spans?.read == 2)
  }

  @Test(arguments: [("PutItem", ["DUP orders", "HW601 shop"]), ("UpdateItem", [])])
  func `the same request to DynamoDB twice is a duplicate`(_ second: String, _ findings: [String]) throws {
    let design =
      "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: orders}]}}\nexpect: {once: [orders]}"
    let outline = """
      shop server POST 0-9
        shop client db 1-2 db.operation=PutItem aws.dynamodb.table_names=orders
        shop client db 3-4 db.operation=\(second) aws.dynamodb.table_names=orders
      """
    #expect(try observe(design, outline).findings == findings)
  }

  @Test(arguments: [("app", "10-19", Verdict.pass), ("app#2", "1-8", .inconclusive), ("app#2", "10-19", .pass)])
  func `a timer that works in two instances at once is no pass`(_ second: String, _ time: String, _ verdict: Verdict)
    throws
  {
    let design = "nodes: {app: {instances: 2, trigger: cron 1h, do: [{effect: remind}]}}\nexpect: {once: [remind]}"
    let outline = """
      app internal job 0-9
        app internal remind 1-8
      \(second) internal job \(time)
        \(second) internal remind \(time)
      """
    #expect(try observe(design, outline).verdict == verdict)
  }

  @Test(arguments: ["to=celery celery.task_name=tasks.bill", "to=bill,order.placed", "to=events,bill"])
  func `a channel is named by a task, an exchange or a routing key`(_ attributes: String) throws {
    let design = "nodes: {shop: {do: [{send: bill}]}, worker: {trigger: bill, do: [{effect: mail}]}}"
    let outline = """
      shop server POST 0-9
        shop producer send 1-2 \(attributes)
          worker consumer run 3-8 \(attributes)
            worker internal mail 4-5
      """
    #expect(try observe(design, outline, isComplete: true).report.findings.map(\.message) == [])
  }

  @Test(arguments: [("outbox_events", []), ("my_inbox_letters", ["HW601 shop?"])])
  func `the outbox of a transaction is no unknown write`(_ table: String, _ findings: [String]) throws {
    let outline = """
      shop server POST 0-9
        shop client db 1-2 sql=INSERT+INTO+orders
        shop client db 3-4 sql=INSERT+INTO+\(table)
      """
    #expect(try observe("nodes: {shop: {do: [{tx: [{write: order}, {send: jobs}]}]}}", outline).findings == findings)
  }

  @Test(arguments: [
    ("a COMMIT a b COMMIT", true), ("a ROLLBACK a b COMMIT", false), ("a a b", false), ("a b a b", true),
  ])
  func `a transaction may be retried within an attempt, but not committed twice`(_ script: String, _ isRepeated: Bool)
    throws
  {
    let statements = script.split(separator: " ").enumerated().map { time, word in
      "\n  shop client db \(time)-\(time) sql=\(word.count == 1 ? "INSERT+INTO+" : "")\(word)"
    }
    let design = "nodes: {shop: {do: [{tx: [{write: a}, {write: b}], dedup: false}]}}"
    let system = try observe(design, "shop server POST 0-9" + statements.joined(), isComplete: true)
    #expect(system.errors == (isRepeated ? ["HW601 shop"] : []))
  }

  @Test(arguments: [("2-4", []), ("6-8", ["HW601 pay"])])
  func `two libraries record one effect only if their spans overlap`(_ time: String, _ findings: [String]) throws {
    let outline = "pay server POST 0-9\n  pay internal charge 1-5 scope=a\n  pay internal charge \(time) scope=b"
    #expect(try observe("nodes: {pay: {do: [{effect: charge}]}}", outline).findings == findings)
  }

  @Test(arguments: [
    """
    pay server POST 0-9 k=1
      pay internal charge 1-8 k=1
        pay internal charge 2-3 k=1
        pay internal charge 4-5 k=1
    """,
    "pay server POST 0-9 k=1\n  pay internal charge 1-8\n    pay internal sign 2-7\n      pay internal charge 3-4",
    "pay server POST 0-9 k=1\n  pay internal charge 1-5\n    pay internal submit 2-3\n      pay internal charge 4-6",
    "pay server POST 0-9 k=1\n  pay internal charge 1-8\n    pay internal charge 2-3 k=1\n    pay internal charge 4-5",
    "pay internal RunActivity:charge 0-9 k=1\n  pay internal charge 1-8 k=1",
  ])
  func `the spans within an effect are no duplicates`(_ outline: String) throws {
    let design = "nodes: {pay: {do: [{effect: charge}]}}\nspans: {fields: {k: k}}"
    #expect(try observe(design, outline).findings == [])
  }

  @Test(arguments: [
    "    pay client POST 2-3 peer=bank\n    pay client POST 4-5 peer=bank",
    "    pay internal retrying 2-7\n      pay client POST 4-5 peer=bank",
  ])
  func `the client spans within an effect are no duplicates`(_ inner: String) throws {
    let design = "nodes: {pay: {do: [{effect: charge}]}}\nspans: {names: {pay/charge: {peer: bank}}}"
    #expect(try observe(design, "pay server POST 0-9\n  pay client POST 1-8 peer=bank\n" + inner).findings == [])
  }

  @Test(arguments: [("pay", "DUP charge?", Verdict.inconclusive), ("pay#2", "DUP charge", .fail)])
  func `two effects below missing parents are certain in two instances`(
    _ second: String, _ finding: String, _ verdict: Verdict
  ) throws {
    let design = """
      nodes: {web: {kind: client, do: [{send: jobs}]}, pay: {trigger: jobs, do: [{effect: charge}]}}
      expect: {once: [charge]}
      """
    let outline = """
      web producer send 0-1 to=jobs
        pay consumer process 2-9 ?
          pay internal charge 3-4
        \(second) consumer process 12-19 ?
          \(second) internal charge 13-14
      """
    let system = try observe(design, outline)
    #expect(system.findings == [finding] && system.verdict == verdict)
  }

  @Test(arguments: [
    "pay internal charge 10-11", "pay server POST 10-19\npay internal job 20-29\n  pay internal charge 21-22",
  ])
  func `an effect outside a request is no pass`(_ stray: String) throws {
    let design = """
      nodes: {web: {kind: client, do: [{call: pay}]}, pay: {do: [{effect: charge}]}}
      expect: {once: [charge]}
      """
    let system = try observe(design, "pay server POST 0-9\n  pay internal charge 1-2\n" + stray)
    #expect(system.verdict == .inconclusive && system.gaps.contains("outside a delivery or request"))
  }

  @Test(arguments: [("", Verdict.pass), ("\n  web producer send 2-3 to=jobs k=1", .inconclusive)])
  func `an effect that only its key ties to a trigger accounts for one message`(_ more: String, _ verdict: Verdict)
    throws
  {
    let design = """
      nodes: {web: {do: [{each: 2, do: [{send: jobs}]}]}, worker: {trigger: jobs, do: [{effect: mail}]}}
      expect: {once: [mail]}
      spans: {fields: {k: k}}
      """
    let outline = "web server POST 0-9 k=1\n  web producer send 0-1 to=jobs\(more)\nworker internal job 10-19 k=1"
    #expect(try observe(design, outline + "\n  worker internal mail 11-12", isComplete: true).verdict == verdict)
  }

  @Test func `a span that is larger than a batch counts`() throws {
    let payload = (0..<10).map { "k\($0)=" + String(repeating: "x", count: 60_000) }.joined(separator: " ")
    let design = Lab.load(Array("nodes: {pay: {do: [{effect: charge}]}}".utf8), file: "design.yaml")
    let outline = "pay server POST 0-9\n  pay internal charge 1-2 \(payload)\n  pay internal charge 3-4"
    #expect(try observe(design, spans(outline)).errors.contains { $0.hasPrefix("DUP") })
  }

  @Test func `the statements of an ORM are no error`() throws {
    let outline = """
      shop server POST 0-19
        shop client SELECT 1-2 sql=SELECT+a+FROM+deliveries
        shop client db 3-4 sql=INSERT+INTO+deliveries
        shop client db 5-6 sql=UPDATE+deliveries+SET
        shop client SELECT 7-8 sql=SELECT+a+FROM+deliveries
        shop client INSERT 9-10 sql=INSERT+INTO+addresses
        shop client SET 11-12 db.system=redis
      """
    let design =
      "nodes: {shop: {do: [{read: delivery}, {write: delivery}, {write: address}]}}\n"
      + "expect: {once: [delivery, address]}"
    #expect(try observe(design, outline, isComplete: true).verdict == .pass)
  }
}
