import EngineTesting
import GraphNodes
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// Shrink: `R` leaves of a run that violates something only what is needed for it, which is tried here by leaving out
/// each thing that remains.
@Suite struct SessionShrinkingTests {
  private func session(_ faults: [String] = []) throws -> LabSession {
    let loaded = try Files.load("naive-checkout.yaml")
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "test") else {
      throw FaultMistake(message: "\(faults)")
    }
    return LabSession(try #require(loaded.graph), plan, RunOptions(logs: .ideal))
  }

  /// Method: one fault of the plan and three by hand, of which two have nothing to do with the double charge and one
  /// heals. What remains shows it, nothing of what remains can go, and every earlier branch is as it was.
  @Test func nothingThatRemainsCanBeLeftOut() throws {
    var session = try session(["{slow: mailer, at: 0s, by: 5ms, for: 1s}"])
    session.go(to: 5)
    session.intervene(try fault("{pause: mailer, at: 0s, for: 2s}", in: session))
    session.go(to: 8)
    session.intervene(try fault("{crash: pay, after: work}", in: session))
    session.go(to: 9)
    session.intervene(.heal(.address("mailer")))
    let branches = session.history.branches
    let outcome = session.shrink()
    let shrinking = try #require(outcome)
    #expect(shrinking.before == 4 && shrinking.after == 1)
    #expect(Array(session.history.branches.prefix(branches.count)) == branches)
    #expect(session.moment.step == session.firstViolation)
    let recipe = session.recipe(of: session.point.branch)
    #expect(recipe.parts == 1)
    let failure = FailureID(shrinking.code, shrinking.subject)
    func isShown(by recipe: RunRecipe) -> Bool {
      let run = recipe.perform(in: session.deployment, seed: 1).run
      return failure.isShown(by: run.judgement, in: session.deployment.graph)
    }
    #expect(isShown(by: recipe))
    for part in 0..<recipe.parts { #expect(!isShown(by: recipe.without(part))) }
    session.undo()
    #expect(session.history.current == branches.count - 1)
  }

  /// Method: two faults, one planned and one by hand, are taken back by hand. Whatever else is left out, these two
  /// stay taken back; only where a fault or its taking back goes is there one less.
  @Test func whatWasTakenBackStaysTakenBack() throws {
    var session = try session([
      "{slow: mailer, at: 0s, by: 5ms, for: 1s}", "{crash: pay, after: work}", "{crash: stock, at: 10s}",
    ])
    session.go(to: 2)
    session.intervene(try fault("{pause: mailer, at: 5s, for: 2s}", in: session))
    session.go(to: 3)
    session.intervene(.withdraw(3, text: "take back the pause"))
    session.go(to: 4)
    session.intervene(.withdraw(2, text: "take back the crash"))
    let recipe = session.recipe(of: session.point.branch)
    #expect(recipe.parts == 6)
    for part in 0..<recipe.parts {
      let (run, done) = recipe.without(part).perform(in: session.deployment, seed: 1)
      let withdrawn = run.faults.indices.filter { run.isWithdrawn($0) }.map { run.faults[$0].text }
      var expected = ["{crash: stock, at: 10s}", "{pause: mailer, at: 5s, for: 2s}"]
      if part == 2 || part == 5 { expected.remove(at: 0) }
      if part == 3 || part == 4 { expected.remove(at: 1) }
      #expect(withdrawn == expected, "without part \(part)")
      // What was carried out is a recipe of the very same run.
      #expect(done.perform(in: session.deployment, seed: 1).run.stateHash == run.stateHash)
    }
  }

  /// Method: `headway run --shrink` on a run with a fault too many, over ideal and replicated logs. Each action of what
  /// remains is left out in turn; the failure goes with it.
  @Test(arguments: [LogChoice.ideal, .replicated]) func noActionThatRemainsCanBeLeftOut(logs: LogChoice) throws {
    let loaded = try Files.load("naive-checkout.yaml")
    let faults = ["{slow: mailer, at: 0s, by: 5ms, for: 1s}", "{crash: pay, after: work}"]
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "test") else {
      Issue.record("no plan")
      return
    }
    let options = RunOptions(logs: logs)
    let shrinking = try #require(Lab.shrink(loaded, plan, options, isTold: true) { .goOn })
    #expect(shrinking.refusal == nil)
    #expect(shrinking.run.faults == [faults[1]])
    #expect(shrinking.run.actions.count < shrinking.before)
    let scenario = try #require(shrinking.report.scenarios.first)
    #expect(!scenario.passed && scenario.outcome == [.dup] && !scenario.trace.isEmpty)
    #expect(scenario.steps == shrinking.run.actions.count)
    let deployment = Deployment(try #require(loaded.graph), logs: logs.deployed)
    let violated = try #require(scenario.anomalies.first { "once \($0.subject)" == scenario.violated.first })
    let kept = Lab.read(faults: shrinking.run.faults, in: deployment.graph, as: "test").faults
    let shrinker = RunShrinker(
      deployment, load: plan.load, faults: kept, code: violated.code, subject: violated.subject)
    let actions = try #require(shrinker.actions(of: shrinking.run.actions))
    #expect(shrinker.isShown(by: actions))
    for position in actions.indices {
      var fewer = actions
      fewer.remove(at: position)
      #expect(!shrinker.isShown(by: fewer), "without \(Array(shrinking.run.actions)[position])")
    }
    #expect(Lab.shrink(loaded, .calm(of: try #require(loaded.graph)), options, isTold: true) { .goOn } == nil)
  }

  /// Method: a run that violates nothing has nothing to be shrunk to, and nothing changes.
  @Test func aSoundRunIsNotShrunk() throws {
    var session = try session()
    let outcome = session.shrink()
    #expect(outcome == nil)
    #expect(session.history.branches.count == 1)
  }
}
