import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: one run fails, and is judged again with entries that name its damage, its place, or something else.
@Suite struct TolerateOfTests {
  private static func text(_ design: String, _ entries: [String]) -> String {
    let list = entries.map { "{anomaly: \($0.replacing(" ", with: ", of: ")), because: accepted}" }
    return design.replacing("tolerate: []", with: "tolerate: [\(list.joined(separator: ", "))]")
  }

  /// - Parameter entries: each a code and a name.
  private static func passes(_ design: String, _ faults: [String], with entries: [String]) throws -> Bool {
    try #require(
      try !ResultDesign(design).run(faults, load: "1").violated.isEmpty, "the run has to fail without an entry")
    return try ResultDesign(text(design, entries)).run(faults, load: "1").violated.isEmpty
  }

  private static func shop(_ steps: String, queue: String = "dlq: true, redrive: ops", _ expected: String) -> String {
    """
    channels: {mails: {kind: queue, \(queue)}}
    nodes:
      web: {kind: client, do: [{call: api.complete}]}
      api: {handlers: {complete: [{write: order, key: id}, \(steps)], other: [{compute: idle}]}}
      mailer: {trigger: mails, do: [{effect: mail, key: id}]}
    expect: {\(expected), tolerate: []}
    """
  }

  private static let crash = "{crash: api, after: order}"
  private static let group = "once: [order, mail], all_or_none: [[order, mail]]"

  @Test(arguments: [
    ("LOST mail", true), ("LOST order", false), ("DUP mail", false), ("STUCK mail", false), ("LOST api", false),
  ])
  func `a lost effect covers the work that lacks only it`(entry: String, passes: Bool) throws {
    #expect(try Self.passes(Self.shop("{send: mails}", Self.group), [Self.crash], with: [entry]) == passes)
  }

  @Test func `it also accepts the dual write, unless another effect can be missing`() throws {
    func report(_ steps: String, hasIdleHandler: Bool = false) throws -> GraphReport {
      let text = Self.text(Self.shop(steps, Self.group), ["LOST mail"])
      return try ResultDesign(hasIdleHandler ? text : text.replacing(", other: [{compute: idle}]", with: ""))
        .check(rules: RuleOptions())
    }
    #expect(try report("{send: mails}").verdict(failOn: .error) == .pass)
    // No run has tested all of the node.
    #expect(try report("{send: mails}", hasIdleHandler: true).verdict(failOn: .error) == .fail)
    let findings = try report("{send: mails}, {effect: parcel, key: id}").findings
    #expect(findings.filter { $0.code == "HW201" }.map(\.because) == [nil])
  }

  private static func store(_ steps: String, rest: String = "") throws -> ResultDesign {
    try ResultDesign(
      """
      channels: {mails: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{choose: {ok: [], out: [{fail: no stock}]}}, \(steps), {send: mails}]}
        \(steps.contains("db") ? "db: {do: [{write: order, key: id}]}" : "")
        mailer: {trigger: mails, do: [{effect: mail, key: id}]}
      expect: {all_or_none: [[order, mail]], tolerate: [{anomaly: LOST, of: mail, because: rare}]}
      \(rest)
      """)
  }

  private static func sagaReasons(in report: GraphReport) -> [String?] {
    report.findings.filter { $0.code == "HW403" }.map(\.because)
  }

  @Test(arguments: ["{write: order, key: id}", "{call: db}"])
  func `the runs accept a finding, wherever its first effect is`(steps: String) throws {
    let report = try Self.store(steps).check(rules: RuleOptions())
    #expect(report.verdict(failOn: .error) == .pass && Self.sagaReasons(in: report) == ["rare"])
  }

  @Test func `a finding stays unless its runs were all made`() throws {
    let design = try Self.store("{call: db}")
    let stopped = Lab.check(design.loaded, CheckOptions(run: ResultDesign.options, rules: RuleOptions())) {
      $0.tried < 100 ? .goOn : .stop
    }
    let reports = [
      Lab.lint(design.loaded, RuleOptions()), design.check(faults: 0, rules: RuleOptions()), stopped,
      try Self.store("{call: db}", rest: "max_outage: 10s").check(rules: RuleOptions()),
    ]
    #expect(reports.map(Self.sagaReasons) == [[nil], [nil], [nil], [nil]])
  }

  @Test(arguments: ["once: [order]", "once: [order], all_or_none: [[order, mail, parcel]]"])
  func `all that is missing has to be tolerated`(expected: String) throws {
    let design = Self.shop("{send: mails}, {effect: parcel, key: id}", expected)
    #expect(try !Self.passes(design, [Self.crash], with: ["LOST mail"]))
    #expect(try Self.passes(design, [Self.crash], with: ["LOST mail", "LOST parcel"]))
  }

  @Test func `a lost effect does not cover its repeat`() throws {
    let design = Self.shop("{send: mails}", Self.group).replacing("mail, key: id", with: "mail")
    #expect(try !Self.passes(design, ["{crash: mailer, after: mail}"], with: ["LOST mail"]))
  }

  @Test func `a lost effect does not cover a group whose work is stuck`() throws {
    let design = Self.shop("{send: mails}", queue: "", "once: [], all_or_none: [[order, mail]]")
    #expect(try !Self.passes(design, ["{poison: mailer/mail}"], with: ["LOST mail"]))
  }

  @Test func `an effect that was undone is not lost`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{effect: charge, key: id}, {call: depot}, {effect: refund, key: id}]}
        depot: {do: [{effect: parcel, key: id}]}
      expect: {once: [], all_or_none: [[charge, parcel]], compensated_by: {charge: refund}, tolerate: []}
      """
    #expect(try !Self.passes(design, [], with: ["LOST charge"]))
  }

  @Test(arguments: [("api", true), ("api.complete", true), ("api.other", false)])
  func `a handler covers only its own work`(name: String, passes: Bool) throws {
    let design = Self.shop("{send: mails}", "once: [order]")
    #expect(try Self.passes(design, [Self.crash], with: ["PARTIAL \(name)"]) == passes)
  }

  private static let chain = """
    rows: {job: {by: id, states: [queued, done]}}
    channels:
      jobs: {kind: queue, max_deliveries: 1}
      mails: {kind: queue, max_deliveries: 1}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{tx: [{write: order, key: id}, {write: job, to: queued}, {send: jobs}, {send: mails}]}]}
      worker: {trigger: jobs, do: [{effect: report, key: id}, {write: job, to: done}]}
      mailer: {trigger: mails, do: [{effect: mail, key: id}]}
    expect: {once: [], EXPECTED, tolerate: []}
    """

  @Test(arguments: [
    ("STUCK", "ends: {job: [done]}"), ("STATE", "implies: [{if: order, then: report}]"),
    ("SAGA", "all_or_none: [[order, report]]"),
  ])
  func `the place at which the work ends covers what it leaves`(code: String, expected: String) throws {
    let design = Self.chain.replacing("EXPECTED", with: expected)
    let faults = ["{poison: worker/report}"]
    #expect(try Self.passes(design, faults, with: ["\(code) worker"]))
    #expect(try Self.passes(design, faults, with: ["\(code) jobs"]))
    #expect(try !Self.passes(design, faults + ["{poison: mailer/mail}"], with: ["\(code) mailer"]))
    #expect(try Self.passes(design, faults, with: ["LOST report"]) == (code == "SAGA"))
  }

  @Test func `work that ends at two places needs an entry for each`() throws {
    let design = Self.chain.replacing("EXPECTED", with: "all_or_none: [[order, report, mail]]")
    let faults = ["{poison: worker/report}", "{poison: mailer/mail}"]
    #expect(try !Self.passes(design, faults, with: ["SAGA worker"]))
    #expect(try Self.passes(design, faults, with: ["SAGA worker", "SAGA mailer"]))
  }

  @Test func `a channel covers an unconfirmed message that is lost, and none that is never sent`() throws {
    let design = Self.shop("{send: mails, await: false}", "eventually: [mail], all_or_none: []")
    #expect(try Self.passes(design, ["{drop: api -> mails}"], with: ["LOST mails"]))
    #expect(try !Self.passes(design, [Self.crash], with: ["LOST mails"]))
  }

  @Test(arguments: [("external", true), ("service", false)])
  func `a caller covers only what an external repeats for it`(kind: String, passes: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: hooks}]}
        hooks: {do: [{call: erp, retry: 1, timeout: 1s}]}
        erp: {kind: \(kind), do: [{effect: notice}]}
      expect: {once: [notice], tolerate: []}
      """
    #expect(try Self.passes(design, ["{drop: erp -> hooks}"], with: ["DUP hooks"]) == passes)
  }
}
