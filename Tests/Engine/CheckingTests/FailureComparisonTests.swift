import Checking
import DesignDiff
import EngineTesting
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import Testing

/// Method: two versions of a design are checked and compared, as `diff` does.
@Suite struct FailureComparisonTests {
  private static let mail = """
    channels: {orders: {kind: topic, dlq: true, redrive: shop}}
    nodes:
      web: {kind: client, do: [{publish: orders}]}
      mailer: {trigger: orders, latency: 10ms, do: [{effect: mail}, {effect: log, key: id}]}
    expect: {once: [mail, log]}
    """

  private func fix(_ name: String) throws -> (before: String, after: String) {
    let texts = ["before", "after"].map { TextFile.read(Repository.path("Tests/Fixtures/fixes/\(name)/\($0).yaml")) }
    return (try #require(texts[0]), try #require(texts[1]))
  }

  private func checked(_ text: String) throws -> (design: LoadedGraph, check: GraphReport) {
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    options.notesWays = true
    let design = try graph(text).loaded
    return (design, Lab.check(design, options))
  }

  private func diff(
    _ old: (design: LoadedGraph, check: GraphReport), _ new: (design: LoadedGraph, check: GraphReport)
  ) throws -> DiffReport {
    var report = try #require(Lab.diff(from: old.design, to: new.design))
    report.addFailures(from: old, to: new, RunOptions(logs: .ideal)) { .goOn }
    return report
  }

  private func words(_ report: DiffReport) -> [String] {
    report.failures.map { "\($0.kind.rawValue) \($0.failure.code.rawValue) \($0.failure.subject)" }
  }

  /// Each pair models a public bug report, and the fix that its team made.
  @Test(
    arguments: Sweep.table(
      [
        ("swallowed-error", ["gone LOST portal", "different LOST events"]),
        ("one-long-activity", ["better DUP email", "better SAGA run"]),
        ("text-of-a-retried-stream", ["gone STATE draft=2"]),
        ("undrained-queue", ["better LOST app", "better LOST user", "different LOST app"]),
        ("insert-without-key", ["gone DUP row"]),
        ("late-undo", ["better SAGA running_a, running_b, snapshot"]),
        ("missing-outbox", ["gone PARTIAL api", "better SAGA risk, handled"]),
        ("unwritten-balance", ["better DUP charge"]),
      ], small: 2))
  func `a real fix is named, and its reversal is breaking`(name: String, expected: [String]) throws {
    let (before, after) = (try checked(fix(name).before), try checked(fix(name).after))
    #expect(words(try diff(before, after)) == expected)
    let back = try diff(after, before)
    #expect(back.failures.contains { $0.kind == .worse } && back.changes.first?.change.weight == .breaking)
  }

  @Test func `a different loss is risky, unless its faults do not fit the old version`() throws {
    let (before, after) = try fix("swallowed-error")
    let (old, new) = (try checked(before), try checked(after))
    #expect(try diff(old, new).changes.filter { $0.change.basis == "LOST" }.map(\.change.weight) == [.risky])
    var unfit = old
    unfit.design = try graph(before.replacing("stripe_api", with: "a")).loaded
    var report = DiffReport(old: "old.yaml", new: "new.yaml", changes: [])
    report.addFailures(from: unfit, to: new, RunOptions(logs: .ideal)) { .goOn }
    #expect(words(report).contains("worse LOST events"))
  }

  @Test func `a loss that becomes a duplicate is worse`() throws {
    let early = Self.mail.replacing("latency", with: "ack: before, latency")
    #expect(words(try diff(checked(early), checked(Self.mail))).contains("worse DUP mail"))
  }

  /// Both versions lose the mail while `mailer` is down. Only those ways are compared.
  @Test(arguments: [(false, FailureChange.Kind.different), (true, .worse)])
  func `a run that now leaves more undone is worse`(losesCharge: Bool, kind: FailureChange.Kind) throws {
    let (charge, call) = ("{effect: charge, key: id}", "{call: mailer}")
    let before = """
      channels: {jobs: {kind: queue, max_deliveries: 1}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [\(charge), \(call)]}
        mailer: {do: [{effect: mail, key: id}]}
      expect: {eventually: [charge, mail], all_or_none: []}
      """
    var old = try checked(before)
    var new = try checked(losesCharge ? before.replacing("\(charge), \(call)", with: "\(call), \(charge)") : before)
    for index in old.check.search?.violations.indices ?? 0..<0 {
      old.check.search?.violations[index].ways.removeAll { $0.way.kind == .outage && $0.way.places == ["mailer"] }
    }
    for index in new.check.search?.violations.indices ?? 0..<0 {
      new.check.search?.violations[index].ways.removeAll { $0.way.kind != .outage || $0.way.places != ["mailer"] }
    }
    let kinds = try diff(old, new).failures.filter { $0.violation != nil }.map(\.kind)
    #expect(kinds.withoutRepeats == [kind])
  }

  @Test func `a round that one check has not finished decides nothing`() throws {
    let flawed = try checked(Self.mail)
    var sound = try checked(Self.mail.replacing("effect: mail", with: "effect: mail, key: id"))
    #expect(words(try diff(flawed, sound)) == ["gone DUP mail"])
    sound.check.search?.rounds.leave(.shortFaults, because: .limit)
    sound.check.search?.isComplete = false
    #expect(words(try diff(flawed, sound)) == ["notChecked DUP mail"])
    #expect(words(try diff(sound, flawed)) == ["notChecked DUP mail"])
  }

  @Test(arguments: ["once: [log]", "once: [mail, log], tolerate: [{anomaly: DUP, of: mail, because: harmless}]"])
  func `a failure that is only accepted is not gone`(demands: String) throws {
    let accepted = Self.mail.replacing("once: [mail, log]", with: demands).replacing("10ms", with: "20ms")
    #expect(words(try diff(checked(Self.mail), checked(accepted))) == ["notChecked DUP mail"])
  }

  @Test func `a fix is named beside a rename`() throws {
    let (before, after) = try fix("swallowed-error")
    let report = try diff(checked(before), checked(after.replacing("stripe_api", with: "lookups")))
    #expect(report.renames.pairs.map(\.new) == ["lookups"])
    #expect(words(report) == ["gone LOST portal", "different LOST events"])
  }
}
