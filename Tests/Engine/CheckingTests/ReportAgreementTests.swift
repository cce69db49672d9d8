import Checking
import DesignRules
import EngineTesting
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Remedies
import Results
import Testing
import Tracing

@testable import Reporting

/// Every sentence of a report agrees with the trace of its own run.
///
/// Method: the values that sentences are printed from, of every scenario and search of the library, are each looked
/// for among the trace's events (`TraceClaim`).
@Suite struct ReportAgreementTests {
  private static let options = RunOptions(logs: .ideal)

  private func claims(of run: ScenarioReport, in graph: Graph) throws -> [TraceClaim] {
    let deployed = Deployment(graph, logs: .ideal).graph
    return try run.anomalies.prefix(20).map {
      TraceClaim(
        graph: deployed, trace: run.trace, subject: $0.subject, key: $0.key, count: $0.count,
        account: try #require($0.account))
    }
  }

  @Test(arguments: Sweep.table(Files.library, small: 5)) func `the trace of a scenario shows what its report says`(
    file: String
  ) throws {
    let loaded = try Files.load(file)
    let graph = try #require(loaded.graph)
    for scenario in graph.scenarios where scenario.outcome != [] && scenario.load.count <= 100 {
      let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
      let run = try #require(Lab.run(loaded, plan, Self.options).scenarios.first)
      for claim in try claims(of: run, in: graph) {
        let isShown = claim.isShown
        #expect(isShown, "\(scenario.name): \(claim.subject) \(claim.key) \(claim.account)")
      }
    }
  }

  @Test func `the trace of a violation shows what its report says`() {
    Law.check(Sweep.sample(Files.library), minimumPercent: 100) { file in
      try expectAgreement(in: Files.load(file))
      return .checked
    }
  }

  @discardableResult private func expectAgreement(in loaded: LoadedGraph) throws -> GraphReport {
    let graph = Deployment(try #require(loaded.graph), logs: .ideal).graph
    var options = CheckOptions(run: Self.options, stateLimit: 300)
    options.rules = RuleOptions()
    let report = Lab.check(loaded, options)
    let violations = try #require(report.search).violations
    for violation in violations {
      let claim = TraceClaim(
        graph: graph, trace: violation.trace, subject: violation.subject, key: violation.key, count: violation.count,
        account: try #require(violation.account))
      let isShown = claim.isShown
      #expect(isShown, "\(violation.faults.texts): \(violation.complaint)")
      let isFaultless = violation.faults.allSatisfy(\.isHold)
      #expect(isFaultless != violation.trace.contains { $0.kind == .fault }, "\(violation.faults.texts)")
      let plan = try #require(Lab.plan(of: violation, in: loaded))
      let run = try #require(Lab.run(loaded, plan, Self.options, isTold: false).scenarios.first)
      let named = violation.alike.isEmpty ? violation.brokenHere ?? violation.expectations : []
      #expect(named.allSatisfy(run.violated.contains), "\(violation.faults.texts): \(violation.complaint)")
    }
    for finding in report.findings {
      guard let shown = finding.shownBy.map({ violations[$0] }) else { continue }
      let names = [finding.subject] + finding.names
      let readers = graph.handlers.filter { $0.channels.contains { graph[$0].name == shown.subject } }
        .map { graph[$0.node].name }
      let poisoned = readers.filter { reader in shown.trace.contains { $0.verb == .poisoned && $0.isBy(reader) } }
      #expect(names.contains(shown.subject))
      #expect(!names.contains(where: readers.contains) || poisoned.allSatisfy(names.contains), "\(finding.message)")
    }
    return report
  }

  @Test func `each function that reads a stream is shown by its own poison`() throws {
    let functions = ["Count", "Store"].map {
      """
        \($0):
          Type: AWS::Serverless::Function
          Properties:
            Events:
              In:
                Type: Kinesis
                Properties: {Stream: !GetAtt Clicks.Arn, StartingPosition: TRIM_HORIZON, MaximumRetryAttempts: 1}

      """
    }
    let text = "Resources:\n  Clicks: {Type: AWS::Kinesis::Stream}\n" + functions.joined()
    let bundle = Lab.bundle(Array(text.utf8), named: "t.yaml") { _ in
      nil
    } list: { _ in
      ["t.yaml"]
    }
    let report = try expectAgreement(in: Lab.load(try #require(bundle), file: "t.yaml"))
    let violations = try #require(report.search).violations
    let shown = report.findings.filter { $0.code == "LOST" }.map { $0.shownBy.map { violations[$0].faults.texts } }
    #expect(shown == [["{poison: Count/Count}"], ["{poison: Store/Store}"]])
  }

  @Test func `a violation tells what its run breaks from what other runs do`() throws {
    let (loaded, _) = try graph(
      """
      horizon: 2m
      channels: {clicks: topic}
      nodes:
        site: {kind: client, do: [{publish: clicks}]}
        counter: {trigger: clicks, do: [{write: total, key: click_id}]}
        archive: {trigger: clicks, do: [{write: copy, key: click_id}]}
      expect: {eventually: [total, copy]}
      """)
    let violations = try #require(try expectAgreement(in: loaded).search).violations
    #expect(
      violations.map(\.complaint) == [
        "`counter` never finishes the message in `clicks` for site-1, which stays stored; `eventually total` does not "
          + "hold, and other runs break `eventually copy`",
        "`archive` never finishes the message in `clicks` for site-1, which stays stored; `eventually copy` does not "
          + "hold",
      ])
  }

  @Test func `a run that gave up does not end with nothing lost`() throws {
    let run = try JudgedRun(
      """
      nodes:
        web: {kind: client, do: [{call: flow}, {wait: 5s}, {signal: paid}]}
        flow: {work: durable, do: [{reply: ok}, {fail: declined}, {wait: paid}, {effect: ticket}]}
      expect: {eventually: [ticket]}
      """, "{crash: web, at: 1s}")
    #expect(
      run.outcome == []
        && run.paragraph.hasPrefix("`flow` ended without an effect"),
      "\(run.paragraph)")
  }

  private static let mail = """
    workflow: {start: web, must_complete: true}
    nodes:
      web: {kind: client, do: [{call: mailer}]}
      mailer: {do: [{effect: letter}]}
    """

  private static let late = """
    nodes:
      web: {kind: client, do: [{call: flow}, {wait: 5s}, {signal: paid}]}
      flow: {work: durable, do: [{reply: ok}, {wait: paid, timeout: 1s}]}
    """

  private static let early = """
    nodes:
      web: {kind: client, do: [{call: shop}, {call: audit, await: false}, {call: bank, retry: 1}]}
      shop: {do: [{reply: ok}, {write: order}]}
      audit: {do: [{write: entry}]}
      bank: {kind: external}
    """

  private static let queue = """
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, ack: before, do: [{write: row}]}
    """

  @Test(arguments: [
    (mail, "{crash: mailer, before: work}", "`web` gave up for web-1 after a timeout, and no effect remains"),
    (mail, "{drop: mailer -> web}", "`web` got an error or no answer from `mailer` for web-1"),
    (late, "{slow: web, by: 1s}", "`flow` received `paid` for web-1, but no `wait` step consumed it"),
    (early, "{crash: shop, before: order}", "`shop` replied ok for web-1, and then never did its work"),
    (early, "{drop: web -> audit}", "`audit` never did its work for web-1, and its caller did not wait"),
    (early, "{drop: bank -> web}", "The call to `bank` took effect twice for web-1"),
    (queue, "{crash: worker, before: row}", "The message in `jobs` for web-1 is gone, and `worker` has not done"),
  ])
  func `a sentence says what happened, and to whom`(design: String, fault: String, sentence: String) throws {
    let run = try JudgedRun(design, fault)
    #expect(run.paragraph.contains(sentence), "\(run.paragraph)")
    #expect(try claims(of: run.report, in: graph(design).graph).allSatisfy(\.isShown))
  }

  /// The control: the comparison rejects the sentences that fit the same code and another run.
  @Test func `a client that timed out was not told anything`() throws {
    let run = try JudgedRun(Self.mail, "{crash: mailer, before: work}")
    var claim = try #require(try claims(of: run.report, in: graph(Self.mail).graph).first)
    for reason in [AnomalyReason.requestFailed, .repliedEarly, .recordGone, .keyShared, .timerLost, .repeated] {
      claim.account.reason = reason
      #expect(!claim.isShown, "\(reason)")
    }
  }

  @Test func `load says when the run that it prints can pass, and what makes it fail`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, concurrency: 1, latency: 10s, do: [{read: row}]}

      """
    var question = LoadQuestion(Self.options)
    question.at = LoadQuestion.rate("1/s")
    let study = Lab.study(Lab.load(Array(design.utf8), file: "q.yaml"), question)
    let style = TextStyle(isColoured: false, glyphs: .ascii, width: 200)
    let page = String(decoding: LoadStudyText.bytes(of: study, style: style), as: UTF8.self)
    #expect(page.contains("work piles up at jobs") && page.contains("can exit with 0"))
    #expect(page.contains("add `drains: {jobs: 30s}` to `expect`"))
    let passing = try LoadRun(design, "1/s for 1000s").run
    #expect(passing.passed && Epilogue(passing).sentences.contains { $0.hasPrefix("Work piles up at `jobs`") })
    #expect(try LoadRun(design + "expect: {drains: {jobs: 30s}}", "1/s for 100s").run.outcome == [.overload])
  }

  @Test func `a fault that was never injected is not blamed`() {
    var run = ScenarioReport(name: "x")
    run.faults = [
      NamedFault(
        text: "{drop: a -> b, nth: 9}", entries: [], site: .init(keyword: .drop, names: ["a", "b"], point: ""))
    ]
    run.unstruck = run.faults
    run.anomalies = [AnomalyReport(code: .dup, subject: "row", key: "a-1", count: 2, step: 4)]
    #expect(Epilogue(run).sentences.contains("No fault was needed: the design does this by itself."))
  }
}

extension JudgedRun {
  fileprivate var paragraph: String { Epilogue(report).sentences.joined(separator: " ") }
}
