import DesignRules
import LabEngine
import ProgressGraph
import Reporting
import Results
import Testing

@testable import Checking

/// Method: small designs are checked, and each finding's severity and run are compared with what the search covered.
@Suite struct RulesAndRunsTests {
  /// HW201 reports the send before the write, but the redelivery completes both.
  private static let harmless = """
    channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{send: done}, {write: invoice, key: id}]}
    expect: {once: [invoice]}
    """

  private func check(_ text: String, _ change: (inout CheckOptions) -> Void = { _ in }) -> GraphReport {
    var options = CheckOptions(run: RunOptions(seed: 1, logs: .ideal), rules: RuleOptions())
    change(&options)
    return Lab.check(Lab.load(Array(text.utf8), file: "a.yaml"), options)
  }

  private func finding(_ code: String, in report: GraphReport) throws -> Diagnostic {
    try #require(report.findings.first { $0.code == code }, "\(report.diagnostics)")
  }

  @Test(arguments: ["", "max_outage: 1s\n"])
  func `a refuted error is a warning that says why`(bound: String) throws {
    let report = check(bound + Self.harmless)
    let found = try finding("HW201", in: report)
    #expect(found.severity == .warning && found.message.contains("the search tried this"))
    #expect(report.verdict(failOn: .error) == .pass)
  }

  @Test func `a partial search or a configured severity keeps the error`() throws {
    let changes: [(inout CheckOptions) -> Void] = [
      { $0.faults = 0 }, { $0.stateLimit = 5 }, { $0.onlySites = [] },
      { $0.rules = RuleOptions(["HW201": .grade(.error)]) },
    ]
    for change in changes { #expect(try finding("HW201", in: check(Self.harmless, change)).severity == .error) }
  }

  @Test(arguments: [
    ("trigger: jobs", "trigger: jobs, ack: before"), ("trigger: jobs", "trigger: jobs, managed: true"),
    ("{send: done}", "{read: blocked, row: id, found: [{effect: unreached, key: id}]}, {send: done}"),
    ("worker: {trigger: jobs", "first: {trigger: jobs, do: [{effect: a, key: id}]}\n  worker: {trigger: jobs.dlq"),
  ])
  func `a run or a gap in the search keeps the error`(_ old: String, _ new: String) throws {
    #expect(try finding("HW201", in: check(Self.harmless.replacing(old, with: new))).severity == .error)
  }

  @Test(arguments: [("every", false), ("cron", true)])
  func `a polling relay with a durable timer is no dual write`(timer: String, isFound: Bool) {
    let text = """
      nodes:
        relay: {trigger: \(timer) 1m, do: [{send: jobs}, {write: sent, key: id}]}
        worker: {trigger: jobs, do: [{effect: parcel, key: id}]}
      expect: {once: [parcel]}
      """
    #expect(check(text) { $0.faults = 0 }.findings.contains { $0.code == "HW201" } == isFound)
  }

  @Test func `an input that no run used keeps the error`() throws {
    let text = """
      workflow: {start: web}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: worker}]}
        worker: {trigger: [rpc, jobs], ack: before, do: [{effect: mail, key: id}]}
      expect: {once: [mail]}
      """
    #expect(try finding("HW102", in: check(text)).severity == .error)
  }

  @Test func `a combination of branches that got no faults keeps the error`() throws {
    let branches = (1...8).map { "{choose: {a\($0): [{compute: 1ms}], b\($0): [{compute: 2ms}]}}, " }.joined()
    let report = check(Self.harmless.replacing("{send: done}", with: branches + "{send: done}"))
    #expect(report.search?.omissions[.combinationWithoutFaults] ?? 0 > 0)
    #expect(try finding("HW201", in: report).severity == .error)
  }

  @Test(arguments: [(Omission.raceOrder, Severity.warning), (.distantRequest, .error), (.unrealisticEnd, .error)])
  func `a later request that was not tried or judged keeps the error`(omission: Omission, severity: Severity) throws {
    let graph = try #require(Lab.load(Array(Self.harmless.utf8), file: "a.yaml").graph)
    var report = check(Self.harmless) { $0.rules = RuleOptions(["HW201": .grade(.error)]) }
    report.search?.omissions.add(omission)
    FindingRefutation.apply(to: &report, about: graph, RuleOptions())
    #expect(try finding("HW201", in: report).severity == severity)
  }

  /// No single fault shows HW105, HW113, HW209 or HW404: they need a lost disk, a load or two faults.
  @Test(arguments: RuleBook.guides.filter(\.isRefutable).map(\.code) + ["HW105", "HW113", "HW209", "HW404"])
  func `the failing example of a rule keeps its error`(_ code: String) throws {
    let report = check(try #require(RuleBook.guide(to: code)).failing)
    #expect(try finding(code, in: report).severity == .error)
  }

  @Test func `a dropped record shows neither a weak log nor a dual write`() throws {
    let report = check(
      """
      channels: {labels: {kind: queue, max_deliveries: 1, log: {protocol: raft, replicas: 1}}}
      nodes:
        web: {kind: client, do: [{call: museum.add}]}
        museum: {handlers: {add: [{send: labels}, {write: exhibit}], labels: [{effect: label, key: id}]}}
      expect: {once: [label]}
      """)
    let violations = try #require(report.search).violations
    #expect(violations.contains { $0.code.rawValue == "LOST" && $0.subject == "labels" })
    #expect(try finding("HW105", in: report).shownBy == nil)
    #expect(try finding("HW201", in: report).shownBy.map { violations[$0].code.rawValue } == "PARTIAL")
  }

  @Test func `a keyed effect in a callee makes the race on a flag harmless`() throws {
    let report = check(
      """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker:
          trigger: jobs
          concurrency: 2
          do: [{read: paid, row: id, found: [{stop: done}]}, {call: bank}, {write: paid, row: id, key: id}]
        bank: {do: [{effect: charge, key: id}]}
      expect: {once: [{charge: id}]}
      """)
    #expect(report.verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [
    ("HW102", "ack: before, do: [{choose: {a: [{effect: mail, key: id}], b: [{stop: unknown}]}}]"),
    ("HW201", "ack: before, do: [{write: order}, {send: done}, {fail: declined}, {effect: mail}]"),
  ])
  func `a rule about a crash cites no run without a fault`(_ code: String, _ worker: String) throws {
    let steps = "do: [{send: done}, {write: invoice, key: id}]"
    let text = Self.harmless.replacing(steps, with: worker).replacing("once: [invoice]", with: "eventually: [mail]")
    let report = check(text)
    let violations = try #require(report.search).violations
    #expect(violations.contains { $0.faults.isEmpty })
    #expect(try finding(code, in: report).shownBy.map { violations[$0].faults.isEmpty } != true)
  }

  @Test func `the baseline entry of an exempt finding is not stale`() {
    func lint(steps: String) -> Report {
      let text = Self.harmless.replacing("{send: done}, {write: invoice, key: id}", with: steps)
      let graph = Lab.lint(Lab.load(Array(text.utf8), file: "a.yaml"), RuleOptions())
      return Report(command: .lint, seed: 1, logs: .ideal, graphs: [graph])
    }
    let baseline = Baseline(of: lint(steps: "{send: done}, {write: invoice, key: id}"), file: "known.json")
    let steps = "{write: invoice, key: id}, {send: done}"
    for (steps, codes) in [(steps, []), ("{tx: [\(steps)]}", [Lab.staleBaselineCode])] {
      var report = lint(steps: steps)
      baseline.apply(to: &report)
      #expect(report.graphs[0].findings.map(\.code) == codes)
    }
  }
}
