import Foundation
import LabEngine
import Results
import Testing
import Tracing

@testable import Reporting

/// Pipelines can rely on every format.
///
/// Method: the hand-built report of `Sample` in the formats that other tools read, as whole pages where they are short
/// and by their structure where not. `Scripts/check-formats` holds real reports against the official schemas.
@Suite struct PipelineFormatTests {
  private func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }

  @Test func gitHubGetsAnnotationsAndTheVerdictLast() {
    #expect(
      text(ReportGitHub.bytes(of: Sample.check())) == """
        ::error file=Graphs/naive.yaml,line=11,col=15,endColumn=29,title=DUP::`charge` happened twice for order-1; \
        `once charge` does not hold (with one short fault)%0Ahelp: make repeats harmless (a `key` on step `charge` of \
        `pay`). Safe
        ::error file=Graphs/naive.yaml,title=BUDGET::availability is 0.995, its limit 0.999
        ::warning file=Graphs/naive.yaml,line=3,col=5,endColumn=8,title=HW030::nothing triggers 'crm'%0Ahelp: give it a \
        `trigger`
        ::notice title=version::headway \(RunFile.engineVersion)
        ::notice title=headway::FAIL, 1 graph, 2 errors, 1 warning, 1 known

        """)
  }

  /// The platform drops what is over its limit in silence, and a name from a file must not become a command.
  @Test func gitHubIsToldHowManyAreLeftOutAndObeysNoName() throws {
    var report = Sample.check()
    report.graphs[0].diagnostics = (1...25).map { number in
      Diagnostic(
        code: "HW030", severity: .error, message: "\(number)\n::error::forged\r\n100%", span: Sample.span)
    }
    let lines = text(ReportGitHub.bytes(of: report)).split(separator: "\n")
    #expect(lines.count { $0.hasPrefix("::error ") } == 10)
    #expect(lines.allSatisfy { !$0.hasPrefix("::error::") })
    #expect(lines[0].contains("::1%0A::error::forged%0D%0A100%25"))
    #expect(
      try #require(lines.last).hasPrefix("::notice title=headway::ERROR, 1 graph, 27 errors, 17 more than are shown"))
  }

  @Test func everythingCheckedIsACaseOfJUnit() throws {
    let page = text(ReportJUnit.bytes(of: Sample.check()))
    #expect(
      page.contains("<testsuite name=\"Graphs/naive.yaml\" tests=\"9\" failures=\"2\" errors=\"0\" skipped=\"1\">"))
    #expect(
      page.contains("name=\"expect once email\">\n      <skipped message=\"known: broken, as the design declares\"/>"))
    for name in ["scenario payment-dies", "expect once reserved", "every fault was tried"] {
      #expect(page.contains("name=\"\(name)\"/>"), "\(name) passes")
    }
    #expect(
      page.contains("name=\"expect once charge\">\n      <failure type=\"DUP\" message=\"`charge` happened twice"))
    #expect(page.contains("9  31.200s  pay performs charge for order-1: second time"))
  }

  /// Method: each way in which a check can remain open, alone in a report that otherwise passes.
  @Test(arguments: ["stopped", "scenario", "search", "budget", "saved run"])
  func nothingOpenLooksGreen(_ way: String) throws {
    var graph = GraphReport(file: "a.yaml", name: "a")
    var report = Report(command: .check, seed: 1, logs: .ideal)
    var scenario = ScenarioReport(name: "calm")
    switch way {
    case "stopped": report.isComplete = false
    case "scenario": scenario.isComplete = false
    case "search": graph.search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: false)
    case "budget": graph.budgets = [BudgetReport(name: "availability", value: nil, limit: 1, holds: nil)]
    default: graph.regressions = [RegressionReport(run: "a.json", state: .open)]
    }
    graph.scenarios = [scenario]
    report.graphs = [graph]
    #expect(report.verdict == .inconclusive)
    #expect(text(ReportJUnit.bytes(of: report)).contains("errors=\"1\""))
    #expect(text(ReportGitHub.bytes(of: report)).contains("::INCOMPLETE"))
    #expect(text(ReportMarkdown.bytes(of: report)).contains("# Headway: INCOMPLETE"))
    let sarif = text(ReportSARIF.bytes(of: report))
    #expect(sarif.contains("\"exitCode\": 3") && sarif.contains("\"level\": \"warning\""))
  }

  @Test func `SARIF doubles the braces of a message, but not those of a fix`() {
    var report = Sample.check()
    report.graphs[0].diagnostics[0].hint = "write `{a: {0}}`"
    report.graphs[0].fix = FilePatch(file: "a.yaml", from: Array("a: 1\n".utf8), to: Array("a: {b: 1}\n".utf8))
    let sarif = text(ReportSARIF.bytes(of: report))
    #expect(sarif.contains("write `{{a: {{0}}}}`") && sarif.contains("a: {b: 1}"))
  }

  @Test func aViolationIsACodeFlowWithALaneForEachActor() throws {
    let value = try JSONSerialization.jsonObject(with: Data(ReportSARIF.bytes(of: Sample.check())))
    let run = try #require(((value as? [String: Any])?["runs"] as? [[String: Any]])?.first)
    let results = try #require(run["results"] as? [[String: Any]])
    #expect(results.map { $0["ruleId"] as? String } == ["HW030", "DUP", "LOST", "BUDGET"])
    #expect(results[2]["suppressions"] != nil && results[1]["suppressions"] == nil)
    let flow = try #require((results[1]["codeFlows"] as? [[String: Any]])?.first)
    let threads = try #require(flow["threadFlows"] as? [[String: Any]])
    #expect(threads.map { $0["id"] as? String } == ["web", "pay"])
    let orders = threads.flatMap { ($0["locations"] as? [[String: Any]] ?? []).map { $0["executionOrder"] as? Int } }
    #expect(orders == [1, 2, 5, 3, 4, 6, 7])
  }

  @Test func markdownShowsTheRunAsADiagram() {
    let page = text(ReportMarkdown.bytes(of: Sample.check()))
    #expect(page.contains("| `Graphs/naive.yaml` | **FAIL** | 2 of 2 | 212 | 3 |"))
    #expect(page.contains("```mermaid\nsequenceDiagram\n  participant P0 as web\n  participant P1 as pay"))
    #expect(page.contains("P0->>P1: 3 performs charge"))
    #expect(page.contains("**error DUP**: `charge` happened twice for order-1; `once charge` does not hold"))
    #expect(markdownSentence("`a|b` and *c*") == "`a\\|b` and \\*c\\*")
    // A node that is called "`<b>".
    #expect(markdownSentence("`` `<b>` waits") == "\\`\\` \\`\\<b\\>\\` waits")
    #expect(markdownSentence("``<b>` waits for `shop`") == "\\`\\`\\<b\\>\\` waits for \\`shop\\`")
  }

  @Test func xmlHoldsWhateverAFileSays() {
    #expect(xml("a<b>&\"c\"\n\u{1}\u{FFFE}é") == "a&lt;b&gt;&amp;&quot;c&quot;&#10;\u{FFFD}\u{FFFD}é")
  }
}
