import Checking
import EngineTesting
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import LabEngine
@testable import Tracing

/// Runs that never come to rest are judged after a bound that these tests shorten; those that do, are not.
@Suite struct EndlessRunTests {
  private func run(
    _ design: String, load: Load = .single, faults: [String] = [], patience: Int = 3_000
  ) throws -> Execution {
    let (loaded, graph) = try graph("name: endless\n\(design)")
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") else { throw Unread() }
    var run = Execution(Deployment(graph, logs: .ideal), load: load, faults: plan.faults, seed: 1)
    run.patience.steps = patience
    run.finish()
    return run
  }

  private struct Unread: Error {}

  private static let loop = """
    channels: {ticks: topic}
    nodes:
      web: {kind: client, do: [{publish: ticks}]}
      relay: {trigger: ticks, do: [{publish: ticks}]}
    """
  /// The callee needs longer than its caller waits, every time.
  private static let retry = """
    channels: {jobs: {kind: queue, lease: 1s}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{call: slow, timeout: 100ms}, {write: a}]}
      slow: {latency: 1s, do: [{write: b, key: order_id}]}
    """
  private static let calls = """
    nodes:
      web: {kind: client, do: [{call: a, await: false}]}
      a: {do: [{call: b, await: false}]}
      b: {do: [{call: a, await: false}]}
    """

  @Test(arguments: [loop, retry, calls])
  func `work that goes on for ever is stuck, and breaks what no file has to declare`(design: String) throws {
    let run = try run(design)
    #expect(run.isEndless && run.isComplete && run.rest == nil)
    #expect(run.simulator.steps < 3_100)
    let judgement = run.judgement
    #expect(judgement.outcome.contains(.stuck))
    let broken = judgement.expectations.filter { !$0.holds }.map { $0.expectation.name(in: run.deployment.graph) }
    #expect(broken.contains("settles"))
  }

  /// Method: the lab cuts a run long before it is clear that it never ends. Behind the cut that shows, as it does to a
  /// run on the command line; a run that comes to rest there stays a run that was cut.
  @Test func `a run that the lab cuts is judged by whether it would end`() throws {
    func cut(_ design: String) throws -> Execution {
      let graph = try graph("name: cut\n\(design)").graph
      var run = Execution(Deployment(graph, logs: .ideal), load: .single, faults: [], seed: 1)
      run.patience.steps = 3_000
      for _ in 0..<3 { _ = run.advance() }
      return LabBranch.end(of: run)
    }
    let endless = try cut(Self.loop)
    #expect(endless.isEndless && endless.judgement.violations.contains { $0.expectation == .settles })
    let sound = try cut("nodes: {web: {kind: client, do: [{call: a, retry: 5}]}, a: {do: [{write: row}]}}")
    #expect(!sound.isEndless && sound.simulator.steps == 3)
  }

  /// Method: in the second design everybody reads the topic that it publishes to, and still nothing goes in a circle.
  @Test(arguments: [
    String(LargeDesign.bus(publishers: 12, readers: 12).drop { $0 != "\n" }),
    "nodes:\n  web: {kind: client, do: [{publish: bus, event: go}]}\n"
      + (1...12).map { "  n\($0): {trigger: bus, do: [{publish: bus, event: done, when: go}]}\n" }.joined(),
  ])
  func aBusyRunIsNoEndlessOne(design: String) throws {
    let run = try run(design, patience: 300)
    #expect(run.rest == .settled && run.simulator.steps > 900)
    #expect(!run.judgement.outcome.contains(.stuck))
  }

  @Test func aCircleThatHasEndedMakesNoRunEndless() throws {
    let poller = "  poller: {trigger: polls, latency: 0s, do: [{choose: {again: [{send: polls}], done: []}}]}\n"
    let design = LargeDesign.bus(publishers: 12, readers: 12).replacing("do: [{par", with: "do: [{send: polls}, {par")
      .replacing("channels:", with: poller + "channels:")
    var run = Execution(
      Deployment(try graph(design).graph, logs: .ideal), load: .single, faults: [],
      choices: try #require(ForcedChoices("1=1 2=1 3=2")), seed: 1)
    run.patience.steps = 600
    run.finish()
    #expect(run.rest == .settled && run.simulator.steps > 900 && run.simulator.choiceCount == 3)
  }

  /// Method: each of these arms a timer that is due behind the horizon.
  @Test(arguments: [
    ("{kind: queue}", ""), ("{kind: queue, lease: 2d}", ""), ("{kind: queue}", "dedup_window: 7d, "),
    ("{kind: queue}", "kind: function, max_runtime: 3d, "),
  ])
  func whatOnlyExpiresKeepsNoRunFromResting(channel: String, setting: String) throws {
    let design = """
      channels: {jobs: \(channel)}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, \(setting)do: [{write: a, key: order_id}]}
      """
    #expect(try run(design).rest == .settled)
  }

  @Test func `under poison that never heals an endless retry is the right answer`() throws {
    let design = """
      channels: {jobs: {kind: queue, lease: 1s}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{write: a}]}
      """
    let run = try run(design, faults: ["{poison: worker/a}"])
    #expect(run.isEndless && run.judgement.outcome == [.stuck])
    #expect(!run.judgement.expectations.contains { !$0.holds })
    let calm = try self.run(design)
    #expect(!calm.isEndless && calm.rest != nil && calm.judgement.outcome == [])
  }

  @Test func `the bound counts from the last trigger and the end of the last fault`() throws {
    let load = Load(count: 40, every: .seconds(1))
    let late = try run(Self.retry, load: load, patience: 200)
    #expect(late.isEndless && late.simulator.now >= .start + .seconds(39))
    let slowed = try run(Self.retry, faults: ["{slow: slow, by: 1ms, at: 0s, for: 60s}"], patience: 200)
    #expect(slowed.isEndless && slowed.simulator.now >= .start + .seconds(60))
    let graph = try #require(Lab.load(Array(Self.retry.utf8), file: "retry.yaml").graph)
    #expect(Patience(with: Load(count: 50_000, every: .zero), in: graph).steps == nil)
  }

  /// Method: while a load goes on no run is endless for being busy; the chains of these calls would grow to the step
  /// limit, and the judge would follow each of them from its end.
  @Test func `calls that lead to themselves are endless whatever is still to come`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: a}]}
        a: {do: [{write: row}, {call: b}]}
        b: {do: [{call: a}]}
      """
    let run = try run(design, load: Load(count: 900, every: .seconds(60)), patience: .max)
    #expect(run.isEndless && run.isBottomless)
    #expect(run.simulator.steps < 2_000)
    #expect(run.judgement.expectations.contains { !$0.holds })
    let sound = try self.run("nodes: {web: {kind: client, do: [{call: a}]}, a: {do: [{write: row}]}}")
    #expect(!sound.isBottomless && sound.rest != nil)
  }

  @Test func `a check says that the calm run never rests, and tries no fault on it`() throws {
    let text = "name: endless\nscenarios: {s: {}}\n\(Self.calls)"
    let report = Lab.check(try graph(text).loaded, CheckOptions(run: RunOptions(logs: .ideal)))
    #expect(report.verdict(failOn: .error) == .fail)
    #expect(report.scenarios.first?.isEndless == true && report.scenarios.first?.passed == false)
    #expect(report.search?.runs == 1 && report.search?.violations.first?.code == .stuck)
    #expect(report.expectations.last?.name == "settles" && report.expectations.last?.holds == false)
    let declared = Lab.check(
      try graph(text.replacing("{s: {}}", with: "{s: {outcome: [LOST, STUCK]}}")).loaded,
      CheckOptions(run: RunOptions(logs: .ideal)))
    #expect(declared.verdict(failOn: .error) == .inconclusive, "no fault was tried")
  }

  /// What the file puts off by a wait it puts off only so often: a circle that waits a day each time round is stuck.
  @Test func `the horizon ends a circle of events that waits`() throws {
    let circle = """
      horizon: 10d
      channels: {ticks: topic}
      nodes:
        web: {kind: client, do: [{publish: ticks}]}
        relay: {trigger: ticks, work: durable, do: [{wait: 1d}, {publish: ticks}]}
      """
    let run = try run(circle, patience: 50_000)
    #expect(run.rest == .limit && run.simulator.now <= .start + .seconds((11 + 16) * 86_400 + 60))
    #expect(run.judgement.outcome.contains(.stuck))
    let straight = circle.replacing("horizon: 10d", with: "horizon: 1h").replacing(", {publish: ticks}]", with: "]")
    #expect(try self.run(straight).judgement.outcome == [], "a wait that ends is no end of the run")
  }
}
