import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: each design says in its first comments what `check` has to report. Those answers are model-labelled.
///
/// - `# check: PASS`, or `# check: FAIL WORD` with a code or a kind of expectation.
/// - `# warns: TEXT` and `# assumes: TEXT`: a warning or an assumption has this text.
/// - `# scenario: CODE`, or `no anomaly`: the outcome of its scenario.
@Suite struct StatedVerdictTests {
  private static func files(in folders: String...) -> [String] {
    folders.flatMap { folder in
      TextFile.names(in: Repository.path("Tests/Fixtures/\(folder)"), ending: ".yaml").map { "\(folder)/\($0)" }
    }
  }

  @Test(arguments: files(in: "values", "spelling", "reported", "sampled"))
  func `a design gets the verdict that it states`(file: String) throws { compare(try text(of: file)) }

  @Test(arguments: files(in: "known"))
  func `a design that is known to be judged wrongly`(file: String) throws {
    let text = try text(of: file)
    withKnownIssue { compare(text) }
  }

  @Test(arguments: [
    ("values/claim-and-key-disagree.yaml", "once: [timetable]"),
    ("values/status-row-merges-requests.yaml", "once: [answer]"),
  ])
  func `each line that HW909 prints ends it`(file: String, written: String) throws {
    let text = try text(of: file)
    let hint = try #require(check(text).diagnostics.first { $0.code == "HW909" }?.hint)
    let verdicts = hint.matches(of: /`(once: [^`]+)`/).map { line in
      let report = check(text.replacing(written, with: line.1))
      #expect(!report.diagnostics.contains { $0.code == "HW909" })
      return report.verdict(failOn: .error)
    }
    #expect(verdicts == [.pass, .fail])
  }

  @Test func `a failure names the line of a reading that holds`() throws {
    let report = check(try text(of: "values/guard-removed-from-a-status-write.yaml"))
    #expect(report.expectations[0].origin?.contains("`once: [{entry: none}]`") == true)
  }

  @Test func `an implication whose terms have different fields names both`() throws {
    let text = try text(of: "values/winners-ticket-is-not-the-losers.yaml")
      .replacing("all_or_none: [[charge, ticket]]", with: "implies: [{if: charge, then: ticket}]")
    let warning = check(text).diagnostics.first { $0.code == "HW909" }
    #expect(warning?.hint == "say which one is meant: `by: seat_id` or `by: order_id`")
  }

  @Test(arguments: [
    ("once: [charge]", true), ("once: []", false), ("once: [charge], at_most_once: [parcel]", false),
    ("once: [charge], tolerate: [{anomaly: DUP, of: parcel, because: it is cheap}]", false),
    ("once: [charge]}\nallow: [{rule: HW202, on: parcel, because: it is cheap}]\nbudgets: {", false),
  ])
  func `the file can accept what a replaced default finds`(expect: String, warns: Bool) throws {
    let text = try text(of: "values/adding-an-expectation-removes-a-check.yaml").replacing(
      "once: [charge]", with: expect)
    let report = check(text)
    #expect(report.search != nil && report.diagnostics.contains { $0.code == "HW910" } == warns)
  }

  @Test func `a list under exclusive keeps the branches of a choice apart`() {
    let report = check(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{choose: {ship: [{effect: parcel, key: id}], cancel: [{effect: refund, key: id}]}}]}
        desk: {trigger: every 1h, do: [{choose: {idle: [], busy: []}}]}
      expect: {exclusive: [[idle, busy]]}
      """)
    #expect(report.diagnostics.contains { $0.code == "HW910" && $0.message.contains("ship, cancel") })
  }

  @Test func `work that was counted twice is not lost`() {
    let report = check(
      """
      rows: {total: {by: id, range: [0, 2], in: tally}}
      channels: {payments: {kind: topic, key: id}}
      nodes:
        bank: {kind: client, do: [{publish: payments}]}
        tally: {engine: kafka_streams, trigger: payments, do: [{write: total, add: 1}]}
      workflow: {unique: [id]}
      expect: {ends: {total: [0, 1]}}
      scenarios: {replay: {faults: [{crash: tally, at: 5s}], outcome: [STUCK]}}
      """)
    #expect(report.scenarios[0].outcome == [.stuck] && report.scenarios[0].requests.map(\.result) == [.done])
  }

  private func text(of file: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/\(file)")))
  }

  private func check(_ text: String) -> GraphReport {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    var options = CheckOptions(rules: RuleOptions())
    options.isFinal = true
    var report = Lab.check(loaded, options, earlyStop: EarlyStop())
    report.compareReadings(of: loaded, options)
    if report.verdict(failOn: .error) == .pass { report.tryDefaults(of: loaded, options) }
    return report
  }

  private func compare(_ text: String) {
    let report = check(text)
    let errors = report.unmergedProblems.filter { $0.severity == .error }.map(\.code)
    let kinds = report.expectations.filter(\.isBroken).map { String($0.name.prefix { $0 != " " }) }
    let warnings = (report.diagnostics + report.findings).map { "\($0.code) \($0.message)" }
    for match in text.matches(of: /(?m)^# (check|warns|assumes|scenario): (.*)$/) {
      let answer = String(match.2)
      switch match.1 {
      case "check" where answer == "PASS": #expect(report.verdict(failOn: .error) == .pass, "\(errors)")
      case "check": #expect((errors + kinds).contains(String(answer.dropFirst("FAIL ".count))))
      case "warns": #expect(warnings.contains { $0.contains(answer) })
      case "assumes": #expect(report.assumptions?.contains { $0.contains(answer) } == true)
      default: #expect(report.scenarios[0].outcome.first?.rawValue ?? "no anomaly" == answer)
      }
    }
  }
}
