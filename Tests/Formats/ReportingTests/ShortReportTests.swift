import Checking
import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import Reporting

/// Method: designs are checked, and the short text is compared with the JSON of the same report.
@Suite struct ShortReportTests {
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge, order]}

    """

  private static let events = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 1}]}
      shop: {do: [{call: bank}, {write: order}, {send: orders}]}
      bank: {kind: external, do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
      idle: {do: [{effect: refund}]}
    channels: {orders: {kind: queue, dlq: true}}
    expect: {once: [charge, order, email, refund]}
    scenarios:
      lost-reply: {faults: [{drop: bank -> shop}]}
      wrong: {outcome: [LOST]}

    """

  /// Thirty nodes in a chain of calls and topics, each with several mistakes.
  private static let large =
    "nodes:\n  web: {kind: client, do: [{call: service-0, retry: 2}]}\n"
    + (0..<28).map { number in
      let trigger = number % 4 == 0 && number > 0 ? "trigger: events-\(number - 1), " : ""
      let next = number % 4 == 3 ? "publish: events-\(number)" : "call: service-\(number + 1), retry: 2"
      let steps = "{write: row-\(number)}, {effect: effect-\(number)}, {call: vendor}, {\(next)}"
      return "  service-\(number): {team: team-\(number / 2), \(trigger)do: [\(steps)]}\n"
    }.joined() + "  vendor: {kind: external}\nexpect: {once: [effect-0, effect-27]}\n"

  private func check(_ design: String, faults: Int = 1) -> Report {
    let options = CheckOptions(run: RunOptions(seed: 1, logs: .ideal), rules: RuleOptions(), faults: faults)
    let graph = Lab.check(Lab.load(Array(design.utf8), file: "a.yaml"), options)
    return Report(command: .check, seed: 1, logs: .ideal, graphs: [graph])
  }

  private func lines(_ report: Report, _ detail: ReportText.Detail = .short, _ style: TextStyle = .plain) -> [String] {
    let text = String(decoding: ReportText.bytes(of: report, style: style, detail: detail), as: UTF8.self)
    return text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
  }

  private func flat(_ lines: some Sequence<String>) -> String {
    lines.flatMap { $0.split(separator: " ") }.joined(separator: " ")
  }

  @Test(arguments: [(shop, 1), (events, 1), (large, 0)])
  func `it names everything in the JSON in fewer than 100 lines`(design: String, faults: Int) throws {
    let report = check(design, faults: faults)
    let lines = lines(report)
    #expect(lines.count < 100, "\(lines.joined(separator: "\n"))")
    let page = flat(lines)
    let starts = lines.indices.filter { lines[$0].hasPrefix("error[") || lines[$0].hasPrefix("warning[") }
    let entries = zip(starts, starts.dropFirst() + [lines.count]).map { flat(lines[$0..<$1]) }
    let graph = try #require(JSONReader.read(ReportJSON.bytes(of: report))["graphs"]?.elements?.first)
    func list(_ key: String, of item: Item?) -> [Item] { item?[key]?.elements ?? [] }
    let problems = list("findings", of: graph) + list("diagnostics", of: graph)
    #expect(!problems.isEmpty)
    for problem in problems {
      let code = try #require((problem["rule"] ?? problem["code"])?.text)
      let line = try #require(problem["line"]?.text)
      let places = ["(line \(line))", "a.yaml:\(line):", "] \(line): "]
      let isNamed = entries.contains { $0.contains("[\(code)]") && places.contains(where: $0.contains) }
      #expect(isNamed, "\(code) in line \(line)")
    }
    for violation in list("violations", of: graph["search"]) {
      let subject = try #require(violation["subject"]?.text)
      #expect(entries.contains { $0.hasPrefix("error[") && $0.contains(subject) }, "\(subject)")
    }
    let untested = list("expectations", of: graph).count { $0["state"]?.text == "not judged" }
    #expect(untested == 0 || lines.last?.contains("\(untested) not tested") == true)
    let broken = list("expectations", of: graph).filter { $0["state"]?.text == "broken" }
    for item in broken + list("scenarios", of: graph).filter({ $0["passed"]?.text == "false" }) {
      #expect(page.contains(try #require(item["name"]?.text)))
    }
  }

  @Test func `a rule and the run that proves it are one entry`() {
    let lines = lines(check(Self.shop))
    #expect(lines.filter { $0.hasPrefix("error[") }.map { $0.prefix(12) } == ["error[HW202]"])
    for label in ["at:", "seen:", "help:", "look:"] { #expect(lines.count { $0.contains("= \(label)") } == 1) }
    #expect(lines.last == "FAIL  2 errors in a.yaml; 2 of 2 expectations broken")
  }

  @Test func `a consumer's lost message does not prove the producer's dual write`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: order}, {send: orders}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      channels: {orders: {kind: queue, dlq: true}}
      """
    var graph = try #require(check(design, faults: 0).graphs.first)
    var lost = ViolationReport(code: .lost, subject: "orders", faults: [], steps: 9, isDeclared: false)
    lost.account = AnomalyAccount(.recordGone, worker: "mailer")
    graph.search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: true, violations: [lost])
    graph.findings[try #require(graph.findings.firstIndex { $0.code == "HW201" })].shownBy = 0
    #expect(graph.problems.filter { $0.witness?.index == 0 }.map(\.code) == ["LOST"])
  }

  @Test func `the witness of a duplicate is a lost message or a crash`() throws {
    let violations = try #require(check(Self.shop).graphs[0].search?.violations)
    #expect(violations.count == 2)
    for fault in violations.flatMap(\.faults.texts) { #expect(fault.hasPrefix("{drop:") || fault.hasPrefix("{crash:")) }
  }

  @Test func `a known finding does not hide its new violation`() {
    var report = check(Self.shop)
    Baseline(of: check(Self.shop, faults: 0), file: "known.json").apply(to: &report)
    #expect(report.problems.filter(\.isOpen).map(\.code) == ["DUP", "DUP"])
  }

  @Test func `problems are sorted by their cause`() {
    var graph = GraphReport(file: "a.yaml", name: "a")
    let violations = Cause.allCases.reversed().map { cause in
      let fault = NamedFault(text: "", entries: [], site: nil, cause: cause)
      return ViolationReport(code: .dup, subject: cause.rawValue, faults: [fault], steps: 1, isDeclared: false)
    }
    graph.search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: true, violations: violations)
    #expect(graph.problems.map(\.cause) == [.noFault, .race, .shortFault, .longOutage, .poisonOrLostDisk])
  }

  @Test func `a scenario that fails in its own way has its own entry`() {
    let page = flat(lines(check(Self.events)))
    #expect(page.contains("scenario wrong shows none, but declares LOST"))
    #expect(!page.contains("scenario lost-reply violates") && page.contains("scenarios lost-reply, wrong"))
  }

  @Test func `what was not checked stays visible`() {
    var report = check(Self.events)
    #expect(flat(lines(report)).contains("not checked once refund (never reached)"))
    report.graphs[0].search?.isComplete = false
    report.graphs[0].search?.maxOutage = "5m"
    let page = flat(lines(report))
    #expect(page.contains("a bound was reached before every fault was tried") && page.contains("longer than 5m"))
    #expect(lines(report, .verdict).map { $0.hasSuffix("1 not tested; cut short") } == [true])
    #expect(flat(lines(check(Self.shop, faults: 0))).contains("not checked faults outside the scenarios"))
  }

  @Test(arguments: [ReportText.Detail.verdict, .short, .full])
  func `PASS never stands beside a known failure`(detail: ReportText.Detail) {
    var report = check(Self.shop)
    Baseline(of: report, file: "known.json").apply(to: &report)
    #expect(report.verdict == .pass)
    #expect(lines(report, detail).last?.hasPrefix("KNOWN  2 known failures in a.yaml") == true)
    report.graphs.append(GraphReport(file: "b.yaml", name: "b"))
    #expect(lines(report, detail).last == "KNOWN  2 known failures in 2 graphs: 1 pass and 1 known")
    #expect(!lines(report, detail).contains { $0.contains("PASS") && !$0.contains("b.yaml") })
  }

  @Test func `of several designs, only those that do not pass have details`() {
    var report = check(Self.shop)
    let failing = report.graphs[0]
    Baseline(of: report, file: "known.json").apply(to: &report)
    var passing = GraphReport(file: "b.yaml", name: "b")
    passing.checks = [.load, .rules, .scenarios]
    passing.findings = [Diagnostic(code: "HW104", severity: .warning, message: "nobody reads it")]
    report.graphs.append(passing)
    let brief = lines(report)
    #expect(brief.count == 5 && brief[0].hasPrefix("KNOWN  2 known failures in a.yaml"))
    #expect(brief[1] == "PASS  1 warning in b.yaml; not checked: faults outside the scenarios")
    #expect(brief[3].hasSuffix("on ideal logs; for warnings and details, check one file or add -v"))
    #expect(flat(lines(report, .full)).contains("nobody reads it"))
    report.graphs[0] = failing
    #expect(lines(report)[0] == brief[1] && lines(report)[2].hasPrefix("error[HW202]"))
    report.graphs[1].search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: false)
    let page = flat(lines(report))
    #expect(page.contains("nobody reads it") && page.contains("INCOMPLETE") && !page.contains("PASS"))
  }

  @Test func `a run with an anomaly does not end in PASS`() {
    var report = Sample.run()
    #expect(lines(report, .verdict) == ["KNOWN  2 known failures (DUP ORPHAN), 57 steps, state 00abcdef01234567"])
    report.graphs[0].scenarios[0].expected = nil
    #expect(lines(report).last == "PASS  no expectation is broken (DUP ORPHAN), 57 steps, state 00abcdef01234567")
  }

  @Test func `the arrows of a story have an ASCII form`() {
    let page = lines(check(Self.shop), .short, TextStyle(isColoured: false, glyphs: .ascii, width: 100))
    #expect(page.contains { $0.contains("= seen:") && $0.contains(" -> ") && !$0.contains("?") })
  }
}
