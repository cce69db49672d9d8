import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing

@testable import Reporting

/// A violated expectation of an overlay among the findings of a JSON report, and in baselines.
struct ViolationFindingTests {
  private func report(expecting expect: String = "once: [paid]") throws -> Report {
    let files = [
      "t.yaml": "StartAt: Pay\nStates:\n  Pay:\n    Type: Task\n    Resource: pay\n"
        + "    Retry: [{ErrorEquals: [States.ALL]}]\n    End: true",
      "headway.yaml": "from: t.yaml\nnodes: {pay: {do: [{effect: paid}]}}\nexpect: {\(expect)}",
    ].mapValues { Array($0.utf8) }
    let bundle = Lab.bundle(files["t.yaml"] ?? [], named: "t.yaml", read: { files[$0] }, list: { _ in [] })
    let graph = Lab.check(Lab.load(try #require(bundle), file: "app/t.yaml"), CheckOptions(rules: RuleOptions()))
    return Report(command: .check, seed: 1, logs: .ideal, graphs: [graph])
  }

  private func count(of rule: String, in report: Report) -> Int {
    String(decoding: ReportJSON.bytes(of: report), as: UTF8.self).ranges(of: "\"rule\": \"\(rule)\"").count
  }

  @Test func `it is listed once, at a line of the template`() throws {
    let report = try report()
    let finding = try #require(report.graphs[0].violationFindings.first { $0.code == "DUP" })
    #expect(finding.span.line == 6 && finding.span.file == nil && !finding.isSuppressed)
    #expect(count(of: "DUP", in: report) == 1)
    #expect(report.graphs[0].problems.count { $0.violation?.code == .dup } == 1)
  }

  @Test func `a tolerated anomaly is no finding`() throws {
    let report = try report(expecting: "once: [paid], tolerate: [{anomaly: DUP, because: refunded}]")
    #expect(count(of: "DUP", in: report) == 0)
  }

  @Test func `a baseline that has it in the overlay still covers it`() throws {
    var current = try report()
    var former = current
    for index in (former.graphs[0].search?.violations ?? []).indices {
      former.graphs[0].search?.violations[index].span?.file = "app/headway.yaml"
    }
    #expect(current.verdict == .fail)
    Baseline(of: former, file: "known.json").apply(to: &current)
    #expect(current.verdict == .pass)
    #expect(current.graphs[0].violationFindings.allSatisfy { $0.isKnown })
  }
}
