import Checking
import EngineTesting
import LabEngine
import LabTesting
import ProgressGraph
import Reporting
import Results
import Testing

/// The stream jobs in `Graphs/order-validation` show the defects of a count and a window, and pass once repaired.
@Suite struct ValidationPipelineTests {
  private static let bothDecisions = "exclusive validated, failed"

  @Test(arguments: ["{crash: tally, after: checks/passes}", "{crash: inventory, after: work}"])
  func `a pass that is counted twice validates a failed order`(fault: String) throws {
    let design = try text(of: "as-found", fraudSays: "fail")
    #expect(try !JudgedRun(design).violated.contains(Self.bothDecisions))
    #expect(try JudgedRun(design, fault).violated.contains(Self.bothDecisions))
    #expect(try JudgedRun(text(of: "repaired", fraudSays: "fail"), fault).violated == [])
  }

  @Test(arguments: [("inventory", "6m", ["ends status"]), ("inventory", "4m", []), ("tally", "6m", [])])
  func `a check that is down for longer than the window leaves the order undecided`(
    node: String, length: String, violated: [String]
  ) throws {
    let fault = "{crash: \(node), before: work, restart: \(length)}"
    #expect(try JudgedRun(text(of: "as-found", fraudSays: "fraud_ok"), fault).violated == violated)
    #expect(try JudgedRun(text(of: "repaired", fraudSays: "fraud_ok"), fault).violated == [])
  }

  @Test func `the repaired pipeline passes without a warning`() throws {
    var graph = try check(text(of: "repaired"))
    #expect(graph.verdict(failOn: .warning) == .pass)
    graph.limits = graph.search?.limits
    let report = Report(command: .check, seed: 1, logs: .ideal, graphs: [graph])
    let style = TextStyle(isColoured: false, glyphs: .unicode, width: 200)
    let printed = String(decoding: ReportText.bytes(of: report, style: style, detail: .short), as: UTF8.self)
    #expect(printed.contains("which is excused") && !printed.contains("breaks no expectation"))
  }

  @Test(
    arguments: Sweep.table([
      ("expires: 1d", "expires: 5m", AnomalyCode.stuck),
      ("guarantee: exactly_once\n    handlers:", "handlers:", .diverge),
      ("to: released", "to: reserved", .state),
    ]))
  func `a regression fails the repaired pipeline`(old: String, new: String, code: AnomalyCode) throws {
    let report = try check(text(of: "repaired").replacing(old, with: new))
    #expect(try #require(report.search).violations.contains { $0.code == code })
  }

  private func text(of name: String) throws -> String {
    try #require(TextFile.read(Repository.path("Graphs/order-validation/\(name).yaml")))
  }

  /// The design with one result in both branches of the fraud check.
  private func text(of name: String, fraudSays result: String) throws -> String {
    try text(of: name).replacing(/(fine|over): \[.*/) { "\($0.1): [{publish: checks, event: \(result)}]" }
  }

  private func check(_ text: String) throws -> GraphReport {
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    options.isTraced = false
    return Lab.check(try graph(text).loaded, options)
  }
}
