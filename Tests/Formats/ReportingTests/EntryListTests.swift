import Primitives
import ProgressGraph
import Results
import Testing

@testable import Reporting

/// Method: a report is made of violations with given blames and advice, and its short text is read.
@Suite struct EntryListTests {
  /// Violation `n` is about `effect-n.`, and has an entry of its own.
  private func page(of count: Int, _ detail: ReportText.Detail = .short, advice: Advice? = nil) -> String {
    let violations = (0..<count).map { number in
      let fault = NamedFault(text: "{crash: n\(number)}", entries: [], site: nil, cause: Cause.allCases[number / 8])
      var violation = ViolationReport(
        code: .dup, subject: "effect-\(number).", faults: [fault], steps: 1, isDeclared: false)
      var remedy = Advice.Remedy(purpose: "help", edit: "edit-\(number)", subject: violation.subject)
      remedy.question = "does the provider agree?"
      violation.advice = advice ?? Advice([remedy])
      let span = SourceSpan(line: number + 1, column: 1, endLine: number + 1, endColumn: 2, text: "step")
      violation.blame = Blame(Blame.ID(.repetition, at: "\(number)"), if: .runsAgain, in: "shop", at: span)
      let run = RunSpecification(violation)
      violation.blame?.run = run
      return violation
    }
    var graph = GraphReport(file: "a.yaml", name: "a")
    graph.checks = [.load, .rules, .scenarios]
    graph.search = SearchReport(faults: 1, runs: 1, states: 1, isComplete: true, violations: violations)
    let report = Report(command: .check, seed: 1, logs: .ideal, graphs: [graph])
    return String(decoding: ReportText.bytes(of: report, style: .plain, detail: detail), as: UTF8.self)
  }

  @Test(arguments: 1...40)
  func `a report of any size names every entry in at most 60 lines`(count: Int) {
    let page = page(of: count)
    #expect(page.count { $0 == "\n" } <= 60, "\(page)")
    for number in 0..<count { #expect(page.contains("`effect-\(number).` happens twice if `shop` runs again")) }
    #expect(page.ranges(of: "does the provider agree?").count <= 1, "\(page)")
  }

  @Test(arguments: [1, 12], [true, false])
  func `an edit is marked, and the usual remedy is named beside another one`(count: Int, isUsual: Bool) {
    var advice = Advice([Advice.Remedy(purpose: "help", edit: "edit", subject: "a")])
    advice.isUsual = isUsual
    let page = page(of: count, advice: advice)
    #expect(page.contains("help (edit); safe") && !page.contains("sk first"), "\(page)")
    #expect(page.contains("usually: an idempotency key") == !isUsual, "\(page)")
  }

  @Test(arguments: [1, 12], [ReportText.Detail.short, .full])
  func `the usual remedy is named where no edit was found`(count: Int, detail: ReportText.Detail) {
    let lines = page(of: count, detail, advice: Advice(obstacle: .budget)).split(separator: "\n")
    #expect(lines.contains { $0.contains("= help:") && $0.contains("an idempotency key") })
  }

  @Test func `only the first five entries of a long report have their story`() {
    #expect(page(of: 3).ranges(of: "= fix:").count == 3)
    let long = page(of: 12)
    #expect(long.ranges(of: "= fix:").count == 5 && long.contains("does the provider agree?"), "\(long)")
    #expect(long.contains("\nwith a race\nerror[DUP]  9: `effect-8.` happens twice"), "\(long)")
    #expect(page(of: 12, .full).ranges(of: "= fix:").count == 12)
  }
}
