import Checking
import EngineTesting
import ProgressGraph
import Results
import Testing

@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// Regression by file: the run that a person saves in the lab is replayed first by the next check, in as few actions as
/// will do, and one that no longer fits the graph is reported.
@Suite struct SessionRegressionTests {
  /// Method: a message dropped by hand and a crash, one of them for nothing; the saved file replays exactly, fails the
  /// check before anything else is tried, and after a node was renamed it is a finding.
  @Test func aRunOfTheLabIsARegression() throws {
    let text = try Files.text("naive-checkout.yaml")
    let loaded = try graph(text).loaded
    var session = LabSession(
      try #require(loaded.graph), .calm(of: try #require(loaded.graph)), RunOptions(logs: .ideal))
    session.go(to: 8)
    session.intervene(try fault("{crash: pay, after: work}", in: session))
    let shrinking = session.shrink()
    #expect(shrinking != nil)
    let (run, violation) = try #require(session.regression(of: loaded))
    #expect(Lab.replay(run).replay?.isExact == true, "\(String(describing: Lab.replay(run).replay))")
    #expect(run.actions.count < session.history.tip)

    let saved = SavedRun(path: "headway-regressions/a.json", content: .run(run))
    let options = CheckOptions(run: RunOptions(logs: .ideal), faults: 0)
    let report = Lab.check(loaded, options, regressions: [saved])
    #expect(report.checks.prefix(2) == [.load, .replay])
    #expect(report.regressions.first?.codes.contains(violation.code) == true)

    let renamed = text.replacing("pay", with: "cashier")
    let stale = Lab.check(try graph(renamed).loaded, options, regressions: [saved])
    #expect(stale.findings.contains { $0.code == "HW903" }, "\(stale.regressions)")
  }

  /// Method: what a person did to one message, and healed, is in the file as well: it replays to the same end.
  @Test func whatWasDoneByHandIsInTheFile() throws {
    let loaded = try Files.load("naive-checkout.yaml")
    var session = LabSession(
      try #require(loaded.graph), .calm(of: try #require(loaded.graph)), RunOptions(logs: .ideal))
    session.go(to: 8)
    session.intervene(try fault("{partition: [shop, pay], at: 0s, for: 1h}", in: session))
    session.go(to: 20)
    session.intervene(.healAll)
    session.go(to: session.history.tip - 4)
    if let flight = session.moment.inFlight.first { session.intervene(.message(.drop, flight.code, text: "it")) }
    let recipe = session.recipe(of: session.point.branch)
    let file = try #require(
      Lab.record(loaded, recipe, RunOptions(logs: .ideal), limit: LabSession.stepLimit, pace: { .goOn }))
    let replay = Lab.replay(file)
    #expect(replay.replay?.isExact == true, "\(String(describing: replay.replay))")
    #expect(file.actions.count == session.history.tip)
  }
}
