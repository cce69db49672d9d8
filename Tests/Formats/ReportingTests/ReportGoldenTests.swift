import Documents
import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

@testable import Reporting

/// Method: the hand-built reports of `Sample`, printed in every format and compared with the expected pages; the JSON
/// is also walked by key, in the order in which it is written.
@Suite struct ReportGoldenTests {
  private func text(_ report: Report, _ style: TextStyle = .plain) -> String {
    String(decoding: ReportText.bytes(of: report, style: style), as: UTF8.self)
  }

  @Test func checkAsText() {
    #expect(
      text(Sample.check()) == """
        naive  Graphs/naive.yaml  FAIL
        KNOWN        payment-dies  DUP ORPHAN  as declared            57 steps
        PASS         calm          none        breaks no expectation  31 steps
        search       212 runs with 1 fault each, 9310 states, complete
        budget       availability: 0.995, limit 0.999, exceeded
        broken       once charge, once email
        known        `email` loses work, by the `outcome` of a scenario
        also seen    ORPHAN in 3 runs, without failing the check
        not checked  the design rules
        checked      the file, 1 budget, 2 scenarios and 212 runs with 1 fault each (seed 1)

        warning[HW030]: nothing triggers 'crm'
          --> Graphs/naive.yaml:3:5
           |
         3 |     crm: {do: []}
           |     ^^^
           = help: give it a `trigger`

        error[DUP]: `charge` happened twice for order-1; `once charge` does not hold (with one short fault)
           --> Graphs/naive.yaml:11:15
            |
         11 |   pay: {do: [{effect: charge}]}
            |               ^^^^^^^^^^^^^^
            = seen:  reached in 9 steps (seed 1): {crash: pay, after: work}
            = again: headway run Graphs/naive.yaml --fault '{crash: pay, after: work}'
            = fix:   make repeats harmless (a `key` on step `charge` of `pay`). Safe

          step     time    who  what
             1   0.000s    web  starts order-1
                           web    calls shop
             3   0.012s  ● pay  performs charge for order-1  ← 1
             4           ✗ pay  crashes  ← 3
             6   1.002s  – web  gives up on shop: no answer in time  ← 1
             7   1.012s  ↑ pay  restarts  ← 4
                         ⋮ 30.188s later
             9  31.200s  ! pay  performs charge for order-1: second time  ← 6

        error[BUDGET]: availability is 0.995, its limit 0.999
          --> Graphs/naive.yaml

        headway \(RunFile.engineVersion)
        FAIL  2 errors, 1 warning in Graphs/naive.yaml; 2 of 3 expectations broken

        """)
  }

  @Test func runAsText() {
    let page = text(Sample.run(), TextStyle(isColoured: false, glyphs: .ascii, width: 60))
    let head = "naive - scenario payment-dies - seed 1 - --logs replicated\nfault  {crash: pay, after: work}\n"
    #expect(page.hasPrefix(head))
    #expect(
      page.hasSuffix(
        """

        One request failed or timed out, and left no effect.
        `charge` happened twice for order-1 (DUP, step 9). `shop`
        got an error or no answer from another node for order-1,
        although effects of the call exist (ORPHAN, step 6). Caused
        by one fault: {crash: pay, after: work} (pay at step 4,
        0.012s). The file declares exactly this outcome. What would
        help in this run: make repeats harmless (a `key` on step
        `charge` of `pay`). Safe.

        KNOWN  2 known failures (DUP ORPHAN), 57 steps, state 00abcdef01234567

        """))
  }

  @Test func replayAsText() {
    var report = Sample.run()
    report.command = .replay
    report.graphs[0].replay = ReplayReport(steps: 57, hashes: 4)
    #expect(text(report).contains("The same run: 57 steps, 4 state hashes equal.\nKNOWN  "))
    report.graphs[0].replay = ReplayReport(steps: 57, hashes: 2, divergedAt: 31, difference: "The state differs.")
    #expect(text(report).contains("Not the same run: it differs at step 31. The state differs.\nFAIL  "))
  }

  @Test func aReportThatWasCutShortSaysSo() {
    var report = Sample.check()
    report.isComplete = false
    #expect(text(report).contains("\nStopped before the end: this is a part of the result.\n"))
    let json = String(decoding: ReportJSON.bytes(of: report), as: UTF8.self)
    #expect(json.contains("\n  \"complete\": false,\n"))
  }

  @Test func failedScenariosAreToldWithTheirTrace() {
    var report = Sample.check()
    report.graphs[0].search = nil
    report.graphs[0].scenarios[0].passed = false
    report.graphs[0].scenarios[0].expected = []
    report.graphs[0].scenarios[0].trace = Sample.trace
    report.seed = 7
    report.logs = .ideal
    let page = text(report)
    #expect(page.contains("FAIL         payment-dies  DUP ORPHAN  declared: none         57 steps\n"))
    #expect(
      page.contains("error[DUP]: scenario payment-dies shows DUP ORPHAN, but declares none (with one short fault)\n"))
    #expect(
      page.contains("headway run Graphs/naive.yaml --scenario payment-dies --seed 7 --logs ideal\n"))
    #expect(page.contains("pay  performs charge for order-1: second time"))
  }

  @Test func keysStandInTheOrderOfTheContract() throws {
    let root = try JSONReader.read(ReportJSON.bytes(of: Sample.check()))
    #expect(try keys(root) == ["schema", "engine", "command", "seed", "logs", "complete", "verdict", "graphs"])
    let graph = try first("graphs", of: root)
    #expect(
      try keys(graph) == [
        "file", "name", "verdict", "weakened", "checks", "diagnostics", "findings", "scenarios", "search",
        "expectations", "sometimes", "budgets", "problems", "entries", "excused",
      ])
    #expect(
      try keys(first("diagnostics", of: graph)) == [
        "code", "severity", "message", "line", "column", "endLine", "endColumn",
      ])
    let scenario = try first("scenarios", of: graph)
    #expect(
      try keys(scenario) == [
        "name", "faults", "outcome", "expected", "passed", "violated", "anomalies", "failed", "steps", "complete",
        "endless", "unstruck", "stateHash", "progress", "results",
      ])
    #expect(try keys(first("anomalies", of: scenario)) == ["code", "subject", "key", "count", "step"])
    var fields = try JSONFields(graph)
    let search = try fields.value("search")
    #expect(
      try keys(search) == [
        "faults", "runs", "actions", "states", "complete", "depth", "omitted", "violations", "observed",
      ])
    #expect(
      try keys(first("violations", of: search)) == [
        "code", "subject", "expectations", "faults", "steps", "declared", "run",
      ])
    #expect(try keys(first("expectations", of: graph)) == ["name", "holds", "violatedBy", "scenario", "state"])
    #expect(try keys(first("budgets", of: graph)) == ["name", "value", "limit", "holds"])
  }

  @Test func findingsAndAbsentThingsInJSON() throws {
    var report = Sample.run()
    report.graphs[0].findings = [
      Diagnostic(code: "HW201", severity: .error, subject: "shop", message: "m", span: Sample.span)
    ]
    report.graphs[0].findings[0].because = "a test"
    report.graphs[0].scenarios[0].expected = nil
    let json = String(decoding: ReportJSON.bytes(of: report), as: UTF8.self)
    let graph = try first("graphs", of: JSONReader.read(Array(json.utf8)))
    #expect(
      try keys(first("findings", of: graph)) == [
        "rule", "severity", "subject", "message", "line", "column", "suppressed", "endLine", "endColumn", "because",
      ])
    #expect(json.contains("\"search\": null"))
    #expect(json.contains("\"expected\": null"))
  }

  private func keys(_ value: Item) throws -> [String] {
    try #require(value.pairs).map(\.name)
  }

  private func first(_ key: String, of value: Item) throws -> Item {
    try #require(value[key]?.elements?.first)
  }
}

/// Method: findings at awkward places; the carets must stand below the true token in every one.
@Suite struct ExcerptTests {
  private func lines(
    _ line: String, _ column: Int, _ endColumn: Int, endLine: Int = 1, width: Int = 100,
    glyphs: TextStyle.Glyphs = .unicode
  ) -> [String] {
    var text = StyledText(style: TextStyle(isColoured: false, glyphs: glyphs, width: width))
    let span = SourceSpan(line: 1, column: column, endLine: endLine, endColumn: endColumn, text: line)
    Excerpt(severity: .error, code: "HW016", message: "m", file: "a.yaml", span: span, notes: []).write(to: &text)
    return text.text.split(separator: "\n").map(String.init)
  }

  @Test func caretsCountColumnsOfTheScreenNotBytes() {
    #expect(Array(lines("größe: 注文 x", 8, 10).suffix(2)) == [" 1 | größe: 注文 x", "   |        ^^^^"])
    #expect(Array(lines("größe: 注文 x", 11, 12).suffix(2)) == [" 1 | größe: 注文 x", "   |             ^"])
  }

  @Test func tabsAndControlCharactersKeepTheirColumn() {
    #expect(Array(lines("\ta\u{1}b", 4, 5).suffix(2)) == [" 1 |  a\u{FFFD}b", "   |    ^"])
    #expect(Array(lines("é: b", 4, 5, glyphs: .ascii).suffix(2)) == [" 1 | ?: b", "   |    ^"])
  }

  @Test func placesOutsideTheLineStillGetACaret() {
    #expect(lines("", 1, 1).last == "  --> a.yaml:1:1")
    #expect(lines("ab", 3, 3).last == "   |   ^")
    #expect(lines("ab", 99, 120).last == "   |   ^")
    #expect(lines("ab: [c,", 5, 2, endLine: 3).last == "   |     ^^^")
  }

  @Test func aLongLineShowsTheTokenInItsMiddle() {
    let long = String(repeating: "x", count: 500_000) + "TOKEN" + String(repeating: "y", count: 500_000)
    let shown = lines(long, 500_001, 500_006, width: 60).suffix(2).map(Array.init)
    let carets = shown[1].indices.filter { shown[1][$0] == "^" }
    #expect(String(carets.map { shown[0][$0] }) == "TOKEN")
    #expect(shown[0].count <= 60)
  }
}
