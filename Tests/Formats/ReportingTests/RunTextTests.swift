import ProgressGraph
import Results
import Testing

@testable import Reporting

/// Method: the sample run with one part changed, compared with the lines that a person should read.
@Suite struct RunTextTests {
  private func page(_ change: (inout ScenarioReport) -> Void) -> String {
    var report = Sample.run()
    change(&report.graphs[0].scenarios[0])
    let style = TextStyle(isColoured: false, glyphs: .ascii, width: 100)
    return String(decoding: ReportText.bytes(of: report, style: style), as: UTF8.self)
  }

  private func failure(_ change: (inout ScenarioReport) -> Void) -> String {
    page { run in
      run.passed = false
      run.anomalies = []
      run.outcome = []
      run.violated = []
      run.expected = nil
      change(&run)
    }
  }

  @Test func `a failure without an anomaly gives its reason`() {
    #expect(failure { $0.violated = ["eventually email"] }.contains("\nFAIL  1 broken expectation, "))
    #expect(failure { $0.expected = [.dup] }.contains("\nFAIL  the declared DUP did not occur, "))
    #expect(failure { $0.unstruck = $0.faults }.contains("\nFAIL  a fault was never injected, "))
  }

  @Test func `the wordings of earlier releases stay available to lessons`() {
    #expect(Sample.trace.map(\.text).contains("performs charge for order-1"))
    for printer in [TracePrinter.previous, .former] {
      #expect(Sample.trace.map { printer.text(of: $0) }.contains("does charge for order-1"))
    }
  }
}
