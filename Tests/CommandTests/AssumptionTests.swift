import Foundation
import LabTesting
import Testing

/// Method: the real program checks a design that passes on an assumption, and the same design without it.
@Suite struct AssumptionTests {
  private static func sale(_ level: String = "isolation: repeatable_read", read: String = "") -> String {
    """
    rows: {seats: {by: show_id, range: [0, 1], initial: 1}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop:
        concurrency: 4
        do: [{tx: [{read: seats, is: {0: [{stop: sold out}]}, \(read)}, {write: seats, add: -1}], \(level)}]

    """
  }

  private static func stream(_ reader: String) -> String {
    """
    channels: {events: {product: rabbitmq_stream, max_deliveries: 5, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{publish: events}]}
      mailer: {trigger: {events: {\(reader)}}, do: [{effect: mail, key: id}]}
    expect: {once: [mail]}
    """
  }

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func check(_ design: String, _ options: String...) throws -> (passes: Bool, text: String) {
    try folder.write("a.yaml", design)
    let result = try Program.run(["check", "a.yaml", "--quiet"] + options, in: folder.url)
    try #require([0, 1].contains(result.status), "\(result.output)")
    return (result.status == 0, result.output.replacing(/\s+/, with: " "))
  }

  @Test(arguments: ["text", "json", "markdown"])
  func `a pass names the database whose level it rests on`(format: String) throws {
    let result = try check(Self.sale(), "--format", format)
    #expect(result.passes && result.text.contains("`repeatable_read` in PostgreSQL"), "\(result.text)")
    #expect(result.text.contains("`database: mysql`"))
  }

  @Test func `the line of one design among several has its assumptions`() throws {
    try folder.write("b.yaml", Self.sale("isolation: serializable"))
    #expect(try check(Self.sale(), "b.yaml").text.contains("assumes that transactions run at `serializable`"))
  }

  @Test(arguments: Sweep.table(["isolation: repeatable_read", "isolation: read_committed", ""]))
  func `on MySQL a plain read oversells, and a lock prevents it`(level: String) throws {
    let plain = try check(Self.sale(level) + "database: mysql")
    #expect(!plain.passes && plain.text.contains("STATE") && !plain.text.contains("transactions run at"))
    let locked = try check(Self.sale(level, read: "lock: true") + "database: mysql")
    #expect(locked.passes && locked.text.contains("` in MySQL"), "\(locked.text)")
  }

  @Test func `the rule on races knows which levels of MySQL lose an update`() throws {
    func isReported(_ level: String, on database: String) throws -> Bool {
      let design = Self.sale("isolation: \(level)").replacing("add: -1", with: "to: 0")
      return try check(design + "database: \(database)").text.contains("HW212")
    }
    #expect(try isReported("repeatable_read", on: "mysql"))
    #expect(try !isReported("serializable", on: "mysql"))
    #expect(try !isReported("repeatable_read", on: "postgresql"))
  }

  @Test func `a guard that accepts every state is assumed to be enough, and is never advised`() throws {
    let design = """
      rows: {ticket: {by: id, states: [open, cancelled], initial: open}}
      nodes:
        user: {kind: client, handlers: {edit: [{call: desk.edit}], cancel: [{call: desk.cancel}]}}
        desk:
          concurrency: 2
          handlers:
            edit: [{read: ticket, is: {cancelled: [{stop: late}]}}, {write: ticket, to: open}]
            cancel: [{read: ticket, is: {cancelled: [{stop: late}]}}, {write: ticket, to: cancelled}]
      """
    let blind = try check(design)
    #expect(!blind.passes && !blind.text.contains("from: [open, cancelled]"), "\(blind.text)")
    let wide = try check(design.replacing("to: ", with: "from: [open, cancelled], to: "))
    #expect(wide.text.contains("a lost update of `ticket` does no harm"), "\(wide.text)")
  }

  @Test func `a request without a client is assumed to come before its row is old`() throws {
    let design = """
      rows: {order: {by: id, states: [pending, paid, expired], initial: pending}}
      nodes:
        web: {do: [{write: order, from: [pending], to: paid, else: []}]}
        expiry:
          trigger: cron 15m
          do: [{scan: order, in: [pending], older: 30m, do: [{write: order, from: [pending], to: expired, else: []}]}]
      """
    let assumption = "a request without a client arrives before its `order` is old"
    #expect(try check(design).text.contains(assumption))
    let webhook = "\n  stripe: {kind: external, do: [{call: web}]}"
    let visitor = "\n  visitor: {kind: client, do: [{call: catalog}]}\n  catalog: {do: [{compute: list}]}"
    #expect(try check(design + webhook + visitor).text.contains(assumption))
    #expect(try !check(design + "\n  buyer: {kind: client, do: [{call: web}]}").text.contains(assumption))
  }

  @Test func `a plain read is assumed to be fresh, and a conditional write assumes nothing`() throws {
    let reading = try check(Self.sale("").replacing("concurrency: 4", with: "serial: show_id"))
    #expect(reading.passes && reading.text.contains("assumes reads of `seats` see the last commit"))
    let guarded = try check(Self.sale().replacing(/\{tx: .*/, with: "{write: seats, add: -1, from: [1], else: []}]"))
    #expect(guarded.passes && !guarded.text.contains("assumes"))
  }

  @Test func `a workflow that passes only with named starts says so`() throws {
    let design = """
      max_outage: 1h
      channels: {orders: {kind: queue, dedup: forever, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        flow: {engine: restate, trigger: orders, do: [{call: pay}]}
        pay: {work: idempotent, do: [{effect: charge}]}
      expect: {once: [charge]}
      """
    let named = try check(design)
    #expect(named.passes && named.text.contains("assumes that `flow` gets the same execution id"), "\(named.text)")
    #expect(try !check(design.replacing("trigger:", with: "dedup_window: none, trigger:")).passes)
  }

  @Test func `a stream loses records unless its reader stores an offset`() throws {
    let plain = try check(Self.stream(""))
    #expect(!plain.passes && plain.text.contains("LOST") && plain.text.contains("resume: stored"), "\(plain.text)")
    let storing = try check(Self.stream("resume: stored"))
    #expect(storing.passes && storing.text.contains("assumes `mailer` stores its own offset"))
    let rereading = try check(Self.stream("start: earliest"))
    #expect(rereading.passes && !rereading.text.contains("its own offset"), "\(rereading.text)")
    #expect(rereading.text.contains("retries or parks a failed record itself"))
  }

  @Test func `a lost offset and a dropped failure are two problems`() throws {
    let text = try check(Self.stream("").replacing(/, max_deliveries.*ops/, with: "")).text
    #expect(text.contains("error[HW110]") && text.contains("error[LOST]") && !text.contains("lease expires"), "\(text)")
  }

  @Test func `no window of keys is long enough for a reader that starts over`() throws {
    let design = Self.stream("start: earliest").replacing("do: [{effect", with: "dedup_window: 1d, do: [{effect")
    #expect(try check(design + "\nmax_outage: 1h").text.contains("error[HW208]"))
    let late = try Program.run(["run", "a.yaml", "--fault", "{crash: mailer, at: 2d}"], in: folder.url)
    #expect(late.status == 1 && late.output.contains("DUP"))
  }

  @Test func `a stream job keeps the offsets of a stream in its checkpoints`() throws {
    let design = Self.stream("").replacing(/, max_deliveries.*ops/, with: "")
    try folder.write("a.yaml", design.replacing("trigger:", with: "engine: kafka_streams, trigger:"))
    #expect(try Program.run(["run", "a.yaml", "--fault", "{crash: mailer, before: work}"], in: folder.url).status == 0)
  }

  @Test(arguments: [("", true), ("{read: prices}, ", false)])
  func `on MySQL any read before a lock fixes the snapshot`(first: String, passes: Bool) throws {
    let design = Self.sale("").replacing("rows: {", with: "rows: {show: {by: show_id, states: [open], initial: open}, ")
      .replacing("tx: [", with: "tx: [\(first){read: show, lock: true}, ")
    #expect(try check(design + "database: mysql").passes == passes)
  }
}
