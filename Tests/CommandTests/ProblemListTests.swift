import Documents
import Foundation
import LabTesting
import Testing

/// Method: the real program reports on small designs, and the commands that it prints are run.
@Suite struct ProblemListTests {
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge, order]}

    """

  private static let saga = """
    nodes:
      web: {kind: client, do: [{call: shop, key: id}]}
      shop: {work: durable, do: [{call: pay}, {write: order, key: id}]}
      pay: {do: [{effect: charge, key: id}]}
    expect: {all_or_none: [[charge, order]], never: [SAGA, STUCK]}
    """

  /// A message is lost by the early acknowledgement, and by the short retention.
  private static let jobs = """
    horizon: 5m
    channels: {jobs: {kind: queue, dlq: true, retention: 1m}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, ack: before, do: [{write: row, key: id}]}
    expect: {once: [row]}
    """

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ command: String, _ design: String, _ options: String...) throws -> Program {
    try folder.write("a.yaml", design)
    return try Program.run([command, "a.yaml", "--logs", "ideal"] + options, in: folder.url)
  }

  private func list(_ key: String, in result: Program) throws -> [Item] {
    let root = try JSONReader.read(Array(result.output.utf8))
    return try #require((root["graphs"]?.elements?.first ?? root["runs"]?.elements?.first ?? root)[key]?.elements)
  }

  private func causes(of design: String) throws -> [String] {
    let problems = try list("problems", in: run("check", design, "--format", "json"))
    return problems.filter { $0["severity"]?.text == "error" }.compactMap { $0["cause"]?.text }
  }

  @Test(
    arguments: Sweep.table(
      [
        ("--format=text", "--> a.yaml:", "FAIL  2 errors in"), ("-v", "error[", "FAIL  2 errors in"),
        ("--format=junit", "<failure ", "failures=\"2\""), ("--format=github", "::error ", ", 2 errors\n"),
        ("--format=markdown", "**error ", " | 2 |\n"), ("--format=sarif", "\"ruleId\"", "\"codeFlows\""),
      ], small: 2))
  func `every format lists and counts the same two problems`(option: String, entry: String, total: String) throws {
    let page = try run("check", Self.shop, option).output
    #expect(page.ranges(of: entry).count == 2 && page.contains(total), "\(page)")
    #expect(page.contains(/with\s+one\s+short\s+fault/))
  }

  @Test func `fix has the problems of check`() throws {
    for command in ["check", "fix"] {
      let problems = try list("problems", in: run(command, Self.shop, "--format", "json"))
      #expect(problems.map { $0["subject"]?.text } == ["shop", "pay"], "\(command)")
    }
    #expect(try run("fix", Self.shop).output.hasPrefix("a.yaml has 2 problems"))
  }

  @Test func `fix counts declared failures apart`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: order}, {write: stock, key: id}]}
      expect: {once: [order]}
      scenarios: {half: {faults: [{crash: shop, after: order}], outcome: [ORPHAN, PARTIAL]}}
      """
    #expect(try run("check", design).output.contains("FAIL  1 error in"))
    let page = try run("fix", design).output
    #expect(page.hasPrefix("a.yaml has 1 problem and") && page.contains("known failure"), "\(page)")
  }

  @Test func `an ignored error is reported, also as the last event of its run`() throws {
    let nodes = """
      nodes:
        job: {trigger: every 1h, do: [{call: bank, on_error: ignore}]}
        bank: {do: [{effect: payout, key: hour}]}

      """
    #expect(try run("check", nodes + "expect: {eventually: [payout]}").status == 1)
    let page = try run("run", nodes + "expect: {}", "--fault", "{drop: job -> bank}").output
    #expect(page.contains("\nPASS  ") && !page.contains("Nothing was lost"), "\(page)")
  }

  @Test func `two causes that need different edits are two problems, the milder first`() throws {
    #expect(try causes(of: Self.jobs) == ["shortFault", "longOutage"])
    #expect(try causes(of: Self.jobs.replacing("ack: before, ", with: "")) == ["longOutage"])
    #expect(try causes(of: Self.jobs.replacing(", retention: 1m", with: "")) == ["shortFault"])
  }

  @Test func `one baseline entry accepts every cause of its anomaly`() throws {
    #expect(try run("check", Self.jobs, "--write-baseline", "known.json").status == 0)
    #expect(try folder.text("known.json").ranges(of: "\"LOST\"").count == 1)
    #expect(try run("check", Self.jobs, "--baseline", "known.json", "--fail-on", "warning").status == 0)
  }

  @Test func `an excuse comes with the run that shows it`() throws {
    let check = try run("check", Self.saga, "-v")
    #expect(check.status == 0 && !check.output.contains("no expectation"))
    let excused = try list("excused", in: run("check", Self.saga, "--format", "json"))
    let stuck = try #require(excused.first { $0["expectation"]?.text == "never STUCK" })
    #expect(stuck["kind"]?.text == "waiting" && check.output.contains("`never STUCK`"), "\(check.output)")
    let fault = try #require(
      check.output.firstMatch(of: /`never STUCK`[^\n]*\n +headway lab a\.yaml --fault '([^']+)'/)
    ).1
    let shown = try run("run", Self.saga, "--fault", String(fault))
    #expect(
      shown.status == 0 && shown.output.contains("\nPASS  no expectation is broken (")
        && shown.output.contains(/`never\s+STUCK`/))
    let again = try list("excused", in: run("run", Self.saga, "--fault", String(fault), "--format", "json"))
    #expect(again.contains { $0["expectation"]?.text == "never STUCK" })
  }

  @Test func `a violation that only an outcome declares is reported as excused`() throws {
    let design = Self.shop + "scenarios: {twice: {faults: [{drop: pay -> shop}], outcome: [DUP]}}\n"
    let page = try run("check", design, "--rule", "HW202=off", "-v").output
    #expect(page.contains(/`once order`: scenario twice has `outcome: \[DUP\]`\n +headway lab a\.yaml --fault/))
  }

  @Test func `an expectation that was not tested rules out a plain PASS`() throws {
    let result = try run("check", Self.saga, "--faults", "0", "-v")
    #expect(result.status == 0 && result.output.contains("\nINCOMPLETE  ") && !result.output.contains("PASS"))
  }
}
