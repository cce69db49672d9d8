import Explaining
import LabEngine
import ProgressGraph
import Results
import Stepping
import Testing
import Text
import Tracing

@testable import Reporting

/// Method: small designs are run, and what the report says of their races is compared with what a reader needs.
@Suite struct RaceTableTests {
  private static let twoPaths = """
    nodes:
      shopper: {kind: client, do: [{call: shop.checkout, timeout: 30s}]}
      shop:
        concurrency: 10
        handlers:
          checkout:
            - {call: provider, timeout: 10s}
            - {read: paid, row: order_id, found: [{stop: done before}]}
            - {compute: complete, takes: 200ms}
            - {write: paid, row: order_id}
            - {effect: email}
          webhook:
            - {read: paid, row: order_id, found: [{stop: done before}]}
            - {compute: complete, takes: 200ms}
            - {write: paid, row: order_id}
            - {effect: email}
      provider: {kind: external, do: [{call: shop.webhook, await: false}]}
    expect: {once: [email]}
    scenarios:
      one: {load: 1, faults: []}
    """

  private static func counter(_ settings: String = "", takes: String = "0ms", every: String = "1s") -> String {
    """
    nodes:
      user: {kind: client, concurrency: 2, do: [{call: api, timeout: 1m}]}
      api:
        concurrency: 5
        \(settings)
        do: [{read: stock, row: sku}, {compute: count, takes: \(takes)}, {write: stock, row: sku}]
    scenarios:
      one: {load: {count: 2, every: \(every), same: [sku]}, faults: []}
    """
  }

  private static let hold = "{hold: api, before: stock-2, until: stock-2}"

  private func run(_ design: String, faults: [String] = []) throws -> GraphReport {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let request = Lab.plan(loaded, scenario: "one", faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return Lab.run(loaded, try #require(plan, "\(request)"), RunOptions(seed: 1, logs: .ideal))
  }

  private func rows(_ report: GraphReport, width: Int = 74) throws -> [String] {
    RaceTable(try #require(report.scenarios.first?.race)).rows(width: width, glyphs: .ascii).map(\.text)
  }

  private func text(_ report: GraphReport, width: Int = 100) -> String {
    let whole = Report(command: .run, seed: 1, logs: .ideal, graphs: [report])
    let style = TextStyle(isColoured: false, glyphs: .unicode, width: width)
    return String(decoding: ReportText.bytes(of: whole, style: style), as: UTF8.self)
  }

  @Test func `two handlers of one trigger stand side by side`() throws {
    let report = try run(Self.twoPaths)
    #expect(
      try rows(report) == [
        "shopper-1           | shopper-1",
        "shop.checkout       | shop.webhook",
        "reads paid: missing |",
        "                    | reads paid: missing",
        "writes paid         |",
        "performs email      |",
        "                    | ! writes paid: stale",
        "                    | ! performs email: second time",
      ])
    #expect(text(report).contains("The race on `paid` for order-1:\nstep  shopper-1"))
    #expect(Epilogue(report.scenarios[0]).sentences.contains("It is a race, and needs no fault."))
  }

  @Test func `a narrow table becomes a list`() throws {
    #expect(
      try rows(try run(Self.twoPaths), width: 34) == [
        "A = shopper-1, shop.checkout", "B = shopper-1, shop.webhook", "A reads paid: missing",
        "  B reads paid: missing", "A writes paid", "A performs email", "  B ! writes paid: stale",
        "  B ! performs email: second time",
      ])
  }

  @Test(arguments: [40, 60, 80, 200]) func `long names fit`(width: Int) throws {
    let long = String(repeating: "x", count: 50)
    let design = ["paid", "email", "shopper", "webhook"].reduce(Self.twoPaths) { $0.replacing($1, with: $1 + long) }
    let lines = text(try run(design), width: width).split(separator: "\n", omittingEmptySubsequences: false)
    let table = lines.drop { !$0.hasPrefix("The race") }.prefix { !$0.isEmpty }
    #expect(table.count > 8 && table.allSatisfy { displayWidth($0) <= min(80, width) }, "\(table)")
  }

  @Test func `a lease that ends too early is shown`() throws {
    let rows = try rows(try run(Self.counter("serial: {by: sku, lease: 1500ms}", takes: "2s")))
    #expect(
      Array(rows[2...6]) == [
        "takes the lock       |", "reads stock: missing |", "its lock expires     |",
        "                     | takes the lock", "                     | reads stock: missing",
      ])
    #expect(rows.last == "                     | ! writes stock: stale")
  }

  @Test func `an excluded effect is shown in the attempt that had it`() throws {
    let report = try run(
      """
      nodes:
        user: {kind: client, do: [{parallel: [[{call: shop.expire}], [{wait: 20ms}, {call: shop.pay}]]}]}
        shop:
          concurrency: 2
          handlers:
            expire: [{read: paid, row: id, found: [{stop: paid}]}, {compute: x, takes: 100ms}, {effect: cancel}]
            pay: [{write: paid, row: id}, {effect: ship}]
      expect: {exclusive: [[ship, cancel]]}
      scenarios:
        one: {load: 1, faults: []}
      """)
    #expect(
      try rows(report).suffix(3) == [
        "                          | writes paid", "                          | performs ship",
        "! performs cancel as well |",
      ])
  }

  @Test func `nothing is shown without an overlap or without a failure`() throws {
    let guarded = Self.twoPaths.replacing("row: order_id}", with: "row: order_id, if: unchanged, else: [{stop: late}]}")
    let overlapping = try run(guarded).scenarios[0]
    #expect(overlapping.race == nil && Race(in: overlapping.trace) != nil)
    #expect(try Race(in: run(Self.counter()).scenarios[0].trace) == nil)
  }

  @Test func `a hold is no fault`() throws {
    let report = try run(Self.counter(), faults: [Self.hold])
    #expect(try rows(report).last == "! writes stock: stale |")
    let text = text(report, width: 1_000)
    #expect(text.contains("\nhold   \(Self.hold)\n") && !text.contains("Caused by one fault"))
    #expect(text.contains("It is a race, and needs no fault: \(Self.hold) only sets the order."))
  }

  @Test func `a fault and a hold are both named`() {
    var run = ScenarioReport(name: "x")
    run.faults = ["{crash: api, after: work}", "{before: stock-2, hold: api, until: work}"]
    #expect(
      Epilogue(run).sentences == [
        "Nothing was lost, doubled or left half done in spite of \(run.faults[0].text), "
          + "in the order set by \(run.faults[1].text)."
      ])
    run.anomalies = [AnomalyReport(code: .dup, subject: "stock", key: "", count: 2, step: 9)]
    let blame = "It took a race and one fault: \(run.faults[0].text); \(run.faults[1].text) only sets the order."
    #expect(Epilogue(run).sentences.last == blame)
    #expect(RunCauses(run.faults).words == "\(run.faults[0].text) and a race: \(run.faults[1].text)")
  }

  @Test func `a shortened trace keeps the race`() throws {
    let trace = try run(Self.twoPaths).scenarios[0].trace
    let decisive = try #require(Race(in: trace)).lines.map { TracePart.line($0.position) }
    let parts = TracePart.shortened(trace, to: 4)
    #expect(decisive.allSatisfy(parts.contains) && parts.count < trace.count)
    let counted = parts.reduce(0) { if case .leftOut(let count) = $1 { $0 + count } else { $0 + 1 } }
    #expect(counted == trace.count)
  }

  @Test func `markdown has the table, with names as text`() throws {
    let report = try run(Self.twoPaths.replacing("email", with: "e_mail"))
    let whole = Report(command: .run, seed: 1, logs: .ideal, graphs: [report])
    let markdown = String(decoding: ReportMarkdown.bytes(of: whole), as: UTF8.self)
    #expect(markdown.contains("| step | shopper-1, shop.checkout | shopper-1, shop.webhook |\n|---|---|---|\n"))
    #expect(markdown.contains(" |  | **performs e\\_mail: second time** |\n"))
  }

  @Test func `the summary says how far the search went`() {
    var search = SearchReport(faults: 1, runs: 9, states: 9, isComplete: true)
    #expect(search.raceWords == nil)
    search.races = RaceReport()
    search.races?.orders = 6
    #expect(search.raceWords == "all 6 orders of reads and writes")
    search.isComplete = false
    #expect(search.raceWords == "6 orders of reads and writes before the search ended")
    search.races?.holds = 2
    #expect(search.raceWords == "6 orders of reads and writes: all with up to 2 holds, and none with more")
  }
}
