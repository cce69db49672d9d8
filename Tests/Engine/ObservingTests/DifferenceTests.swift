import Checking
import LabEngine
import Results
import SpanChecking
import Testing

/// Method: outlines of spans against a design that has what they show, and one that does not (HW601 to HW606).
@Suite struct DifferenceTests {
  private func shop(_ steps: String, _ more: String = "") -> String {
    "nodes:\n  web: {kind: client, do: [{call: shop}]}\n  shop: {do: [\(steps)]}\n\(more)"
  }

  private static let twoCalls = """
    ShopService server POST 0-50
      ShopService client POST 1-10
        stock server POST 2-9
      ShopService client POST 11-20
        pay server POST 12-19
    """

  @Test(arguments: [
    ("{call: stock}, {call: pay}", "", []), ("{call: pay}, {call: stock}", "", ["HW603 shop"]),
    ("{parallel: [[{call: pay}], [{call: stock}]]}", "", []), ("{call: pay}", "", ["HW601 shop"]),
    ("{call: pay}", "spans: {ignore: [{service.name: st*k}]}", []),
    ("{call: depot}, {call: pay}", "spans: {names: {depot: {service.name: [x, stock]}}}", []),
    ("{call: pay}", "allow: [{rule: HW601, on: stock, because: known}]", []),
    ("{call: stock}, {call: pay}", "spans: {names: {pay: {service.name: bank}}}", ["HW606 pay?"]),
    (
      "{call: stock}, {call: pay}", "spans: {names: {stock: {service.name: st*}, pay: {service.name: '*k'}}}",
      ["HW606 pay?"]
    ),
  ])
  func `calls and their order`(_ steps: String, _ more: String, _ findings: [String]) throws {
    #expect(try observe(shop(steps, more), Self.twoCalls).findings == findings)
  }

  @Test func `a step that never occurs is an error only with the promise`() throws {
    let design = shop("{call: stock}, {call: pay}, {call: fraud}")
    #expect(try observe(design, Self.twoCalls).report.findings.map(\.severity) == [.note])
    #expect(try observe(design, Self.twoCalls, isComplete: true).findings == ["HW602 shop"])
  }

  @Test(arguments: [
    ("{call: pay}", "1-10 !", ["HW604 shop"]), ("{call: pay, retry: 1}", "1-10 !", []),
    ("{call: pay, retry: 1}", "1-10", ["HW601 shop"]), ("{each: 2, do: [{call: pay}]}", "1-10", []),
    ("{call: pay, retry: 1}", "1-1900 !", ["HW604 shop"]), ("{call: pay}", "1-10 status=307", []),
    ("{call: pay, retry: 1}", "1-200 ! error.type=timeout", ["HW604 shop?"]),
    ("{call: pay, retry: 1, key: k}", "1-10 ! k=a", ["HW604 shop"]),
    ("{call: pay, retry: 1, key: k}", "1-10 ! k=b", []),
  ])
  func `retries, repeats and timeouts`(_ steps: String, _ first: String, _ findings: [String]) throws {
    let outline = """
      shop server POST 0-3000
        shop client POST \(first) peer.service=pay
        shop client POST 2000-2010 peer.service=pay k=b
      """
    let design = shop(steps, "  pay: {do: [{read: rate}]}\nspans: {fields: {k: k}}")
    #expect(try observe(design, outline).findings == findings)
  }

  @Test func `a call is seen without a client span, and by the address of a nested one`() throws {
    let outline = """
      shop server POST 0-50
        stock server POST 2-9
        shop client chat 11-20
          shop client POST 12-19 server.address=api.model.test
      """
    let system = try observe(shop("{call: stock}, {call: model}"), outline, isComplete: true)
    #expect(system.report.findings.map(\.message) == [])
  }

  @Test func `a proxy retries below one client span`() throws {
    let outline = """
      shop server POST 0-50
        shop client POST 1-40
          envoy server ingress 2-39
            pay server POST 3-9 !
            pay server POST 12-19
      """
    #expect(
      try observe(shop("{call: pay}", "spans: {ignore: {service.name: envoy}}"), outline).findings == ["HW604 shop"])
  }

  @Test(arguments: [
    ("{write: order}", ["HW601 shop", "HW601 shop?"]), ("{read: price}, {write: order}, {write: audit}", []),
  ])
  func `an unknown write is an error, and a read a warning`(_ steps: String, _ findings: [String]) throws {
    let outline = """
      shop server POST 0-50
        shop client query 1-2 sql=SELECT+a+FROM+prices
        shop client query 3-4 sql=INSERT+INTO+orders+VALUES+(1)
        shop client query 5-6 sql=INSERT+INTO+audit+VALUES+(1)
      """
    #expect(try observe(shop(steps), outline).findings == findings)
  }

  @Test(arguments: [("3-4", ["HW603 shop"]), ("8-9", [])])
  func `a send of a transaction waits for the commit`(_ time: String, _ findings: [String]) throws {
    let outline = """
      shop server POST 0-50
        shop client query 1-2 sql=INSERT+INTO+orders
        shop producer send \(time) to=jobs
        shop client query 5-6 sql=COMMIT
      """
    #expect(try observe(shop("{tx: [{write: order}, {send: jobs}]}"), outline).findings == findings)
  }

  @Test(arguments: [
    ("", "0-1 scope=amqplib", ["HW603 mailer"]), ("ack: before,", "0-1 scope=amqplib", []), ("", "0-1", []),
    ("", "0-40000", ["HW605 jobs?"]), ("", "0-40000 scope=confluent_kafka", []),
    ("max_runtime: 1s,", "0-2000", ["HW605 mailer?"]),
    ("", "0-40 messaging.servicebus.message.delivery_count=3", ["HW604 jobs"]),
  ])
  func `the limits of a consumer`(_ keys: String, _ span: String, _ findings: [String]) throws {
    let more =
      "  mailer: {trigger: jobs, \(keys) do: [{effect: mail}]}\nchannels: {jobs: {kind: queue, max_deliveries: 2}}"
    let outline = "shop producer send 0-0 ?\n mailer consumer process \(span) to=jobs id=1\n  mailer internal work 2-30"
    #expect(try observe(shop("{send: jobs}", more), outline).findings == findings)
  }

  @Test(arguments: [("shop", ["HW605 shop?"]), ("shop#2", [])])
  func `concurrency is counted for each instance`(_ second: String, _ findings: [String]) throws {
    #expect(try observe(shop("{read: a}"), "shop server GET 0-9\n\(second) server GET 5-15").findings == findings)
  }

  @Test func `an ignored top takes its trace with it`() throws {
    let outline = "shop server GET 0-9 http.route=/health\n  shop client GET 1-8\n    stock server GET 2-7"
    let system = try observe(shop("{call: pay}", "spans: {ignore: [{http.route: /health}]}"), outline)
    #expect(system.findings == [] && system.report.spans?.ignored == 3 && system.verdict == .inconclusive)
  }

  @Test(arguments: [
    "GET+/users/hush/orders", "GET+https://hush.example/a?hush", "SELECT+a+FROM+hush", "mail+hush.a@example.com",
    "order+hush17", "GET+/a?q=hush", "Tell+me+hush", "GET+session:hush", "请告诉我这个hush",
  ])
  func `the name of a span is cut before it can hold data`(_ name: String) throws {
    let system = try observe(shop("{call: pay}"), "other internal \(name) 0-1 sql=hush url.full=http://hush")
    #expect(system.report.spans?.unmapped.count == 1 && !"\(system.report)".contains("hush"))
  }

  @Test(arguments: [
    ("names: {shop/pai: {name: a}}", "no node, channel or step is named `shop/pai`"),
    ("fields: {id: {url.path: /orders/*}}", "the pattern needs `{id}` once, where the value stands"),
    ("fields: {a: a, b: b, c: c, d: d, e: e}", "`spans` has at most 4 fields"),
  ])
  func `mistakes under spans are located`(_ keys: String, _ message: String) {
    let errors = Lab.load(Array(shop("{call: pay}", "spans: {\(keys)}").utf8), file: "a.yaml").diagnostics
      .filter { $0.severity == .error }
    #expect(errors.map(\.message) == [message] && errors.first?.span.line == 4)
  }
}
