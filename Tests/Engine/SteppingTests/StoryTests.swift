import Checking
import EngineTesting
import Explaining
import LabEngine
import LabTesting
import ProgressGraph
import Remedies
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// A story names the fault, what followed from it, and the damage, and nothing else.
@Suite struct StoryTests {
  private func run(_ loaded: LoadedGraph, _ scenario: String?, faults: [String] = []) throws -> ScenarioReport {
    let request = Lab.plan(loaded, scenario: scenario, faults: faults, as: "test")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let report = Lab.run(loaded, try #require(plan), RunOptions(logs: .ideal))
    return try #require(report.scenarios.first)
  }

  private static let rides = """
    nodes:
      app: {kind: client, do: [{call: trips, retry: 2, timeout: 3s}]}
      trips: {instances: 2, do: [{call: payments}, {write: trip}, {send: pushes}]}
      payments: {do: [{call: stripe}, {write: hold}]}
      stripe: {kind: external, latency: 200ms, do: [{effect: authorize}]}
      notifier: {trigger: pushes, do: [{effect: push}]}
    channels:
      pushes: {kind: queue, lease: 30s}
    expect: {once: [authorize, push]}

    """

  private func session(_ loaded: LoadedGraph, _ faults: [String]) throws -> LabSession {
    let request = Lab.plan(loaded, scenario: nil, faults: faults, as: "test")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return LabSession(try #require(loaded.graph), try #require(plan), RunOptions(logs: .ideal))
  }

  private func text(_ story: Story) -> [String] { [story.title] + story.lines.map(\.text) }

  /// The comment at the top of each file is the story of its scenario.
  @Test(arguments: TextFile.names(in: Repository.path("Tests/Fixtures/stories"), ending: ".yaml"))
  func `rows in nodes and the settings of clients have their stories`(name: String) throws {
    let design = try #require(TextFile.read(Repository.path("Tests/Fixtures/stories/\(name)")))
    let expected = design.split(separator: "\n").prefix { $0.hasPrefix("# ") }.map { String($0.dropFirst(2)) }
    let graph = try #require(Lab.load(Array(design.utf8), file: name).graph)
    let plan = try #require(Lab.plan(graph, scenario: "story", faults: []))
    #expect(text(Story(LabSession(graph, plan, RunOptions(logs: .ideal)).explainRun())) == expected)
  }

  @Test(arguments: [
    (
      "{crash: payments, after: stripe}", AnomalyCode.dup, "authorize",
      [
        "Why was authorize done twice?", "stripe performs authorize", "payments crashes",
        "trips times out on payments (timeout: 1s)", "app gets an error and retries (retry: 2)",
        "stripe performs authorize again (no key)",
      ]
    ),
    (
      "{drop: trips -> app}", .dup, "trip",
      [
        "Why was trip done twice?", "trips writes trip", "the reply from trips to app is lost",
        "app times out on trips (timeout: 3s)", "app retries (retry: 2)", "trips writes trip again (no key)",
      ]
    ),
    (
      "{crash: notifier, after: work}", .dup, "push",
      [
        "Why was push done twice?", "notifier performs push", "notifier crashes",
        "the 30s lease expires and pushes redelivers", "notifier performs push again (no key)",
      ]
    ),
    (
      "{crash: payments, after: stripe, restart: 10m}", .orphan, "app",
      [
        "Why did app fail with work done?", "stripe performs authorize", "payments crashes and is down for 10m",
        "trips times out on payments (timeout: 1s)", "app gives up on trips after 3 attempts (retry: 2)",
        "app sees a failure, but authorize is done",
      ]
    ),
    (
      "{poison: notifier/push}", .stuck, "pushes",
      [
        "Why is a message stuck in pushes?", "notifier always fails at push (poison)",
        "the 30s lease expires and pushes keeps redelivering", "the message of app-1 stays in pushes forever",
      ]
    ),
  ])
  func exactStories(fault: String, code: AnomalyCode, subject: String, expected: [String]) throws {
    let loaded = Lab.load(Array(Self.rides.utf8), file: "rides.yaml")
    let run = try run(loaded, nil, faults: [fault])
    let anomaly = try #require(run.anomalies.first { $0.code == code && $0.subject == subject })
    #expect(text(Story(of: anomaly, in: run.trace, graph: loaded.graph)) == expected)
  }

  @Test(arguments: [
    (
      "shop: {work: durable, do: [{effect: charge}]}", "{crash: shop, during: charge}",
      [TraceEvent.Verb.did, .crashed, .restarted]
    ),
    (
      "shop: {do: [{tx: [{write: claim}, {send: q}]}]}, b: {trigger: q, ack: before, do: [{effect: parcel}]}",
      "{crash: b, before: work}", [.acknowledged, .crashed]
    ),
    (
      "shop: {do: [{send: q, await: false}]}, b: {trigger: q, do: [{effect: parcel}]}", "{drop: shop -> q}",
      [.sentUnconfirmed, .dropped]
    ),
  ])
  func `a chain has the deciding event, and no retry that started nothing`(
    nodes: String, fault: String, verbs: [TraceEvent.Verb]
  ) throws {
    let text = "nodes: {web: {kind: client, do: [{call: shop, retry: 2}]}, \(nodes)}"
    let run = try run(Lab.load(Array(text.utf8), file: "design.yaml"), nil, faults: [fault])
    let chain = CausalChain(to: run.anomalies[try #require(run.decisiveAnomaly)], in: run.trace)
    #expect(chain.links.map { run.trace[$0.position].verb } == verbs)
  }

  @Test(
    arguments: Sweep.table([
      ("invoice-sweep/lock-with-a-lease", AnomalyCode.dup, TraceEvent.Verb.lockExpired, true),
      ("job-table/claim-only", .stuck, .writeRefused, true),
      ("order-cancellation/check-then-ship", .diverge, .movedRow, true),
      ("agent-swarm/blackboard", .stuck, .published, true),
      ("trip-booking/events-one-is-deaf", .saga, .delivered, false),
    ]))
  func `the library's failures have their deciding events`(
    name: String, code: AnomalyCode, verb: TraceEvent.Verb, decides: Bool
  ) throws {
    let report = Lab.check(try Files.load(name + ".yaml"), CheckOptions(run: RunOptions(logs: .ideal)))
    let violation = try #require(report.search?.violations.first { $0.code == code })
    let chain = CausalChain(to: violation.anomaly, in: violation.trace)
    #expect(chain.links.contains { chain.trace[$0.position].verb == verb } == decides)
  }

  /// Method: the edit is loaded as a design, and the same faults no longer break the expectation.
  @Test func theLabLeavesOutAHarmlessFaultAndOffersAnEdit() throws {
    let loaded = Lab.load(Array(Self.rides.utf8), file: "designs/rides.yaml")
    let faults = ["{slow: trips, at: 0s, by: 5ms, for: 1m}", "{crash: notifier, after: work}"]
    let session = try session(loaded, faults)
    var explanation = session.explain(.property("once push"))
    #expect(Story(explanation).lines.filter { $0.kind == .fault }.map(\.text) == ["notifier crashes"])
    #expect(explanation.edit == nil)
    session.advise(on: &explanation, of: loaded)
    #expect(explanation.edit?.patch.hunks.map(\.line) == [6])
    #expect(explanation.edit?.summary.first?.hasPrefix("+ key: ") == true)
    let edited = try self.session(try #require(explanation.edit).design, faults)
    #expect(edited.explain(.property("once push")).question == .holds("once push"))
  }

  @Test(arguments: [
    (
      ["{slow: notifier, at: 0s, by: 1ms, for: 10s}", "{slow: stripe, at: 0s, by: 3s, for: 2s}"], "stripe is slow by 3s"
    ),
    (
      ["{slow: notifier, at: 0s, by: 1ms, for: 10s}", "{drop: payments -> trips}", "{drop: trips -> app}"],
      "the reply from payments to trips is lost"
    ),
  ])
  func `of faults that strike together or each suffice, one that is needed is named`(faults: [String], line: String)
    throws
  {
    let session = try session(Lab.load(Array(Self.rides.utf8), file: "rides.yaml"), faults)
    #expect(
      Story(session.explain(.property("once authorize"))).lines.filter { $0.kind == .fault }.map(\.text) == [line])
  }

  @Test func aWaitIsFollowedDownToTheFault() throws {
    let loaded = Lab.load(Array(Self.rides.utf8), file: "rides.yaml")
    var session = try session(loaded, ["{pause: stripe, before: work, for: 1m}"])
    session.go(to: try #require(session.history.events.first { $0.verb == .gaveUp }).step - 1)
    let story = Story(session.explain(.place(.node(try #require(session.graph.node(named: "app"))))))
    #expect(story.lines.contains { $0.text == "stripe pauses" }, "\(text(story))")
    #expect(text(story).suffix(1) == ["app waits for trips"])
  }

  @Test func anOverloadHasItsFaultAndItsRetries() throws {
    let loaded = try Files.load("retry-storm/ask-again.yaml")
    let scenario = try #require(loaded.graph?.scenarios.first { $0.outcome?.contains(.overload) == true })
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
    var session = LabSession(graph, plan, RunOptions(logs: .ideal))
    session.go(to: session.history.tip)
    let name = try #require(session.moment.properties.first { $0.name.hasPrefix("answers") }).name
    let story = Story(session.explain(.property(name)))
    #expect(story.lines.map(\.kind) == [.fault, .failure, .timer, .failure, .failure, .anomaly], "\(text(story))")
  }

  @Test func aRequestHasOneName() throws {
    let trace = try run(try Files.load("checkout/choreographed-outbox.yaml"), nil).trace
    let names = RequestNames(in: trace)
    #expect(trace.contains { $0.key == "order-1" })
    #expect(Set(trace.filter { $0.root == trace[0].root }.compactMap { names.naming($0).key }) == ["web-1"])
  }

  /// Method: every anomaly of every scenario of the library that declares one and is not a load test.
  @Test func everyFailureOfTheLibraryHasAStory() throws {
    var codes: Set<AnomalyCode> = []
    for name in Files.library {
      let loaded = try Files.load(name)
      for scenario in loaded.graph?.scenarios ?? [] where scenario.outcome?.isEmpty == false && scenario.load.count < 50
      {
        let run = try run(loaded, scenario.name)
        for anomaly in run.anomalies.prefix(4) where run.isComplete {
          let story = Story(of: anomaly, in: run.trace, graph: loaded.graph)
          let shown = Comment(rawValue: "\(name) \(scenario.name): \(story.title) \(story.lines.map(\.text))")
          #expect((1...CausalChain.mostLinks + 1).contains(story.lines.count), shown)
          #expect(story.lines.map(\.kind).firstIndex(of: .anomaly) == story.lines.count - 1, shown)
          #expect(story.lines.map(\.step) == story.lines.map(\.step).sorted(), shown)
          #expect(Set(story.lines.map(\.text)).count == story.lines.count, shown)
          #expect(story.lines.allSatisfy { $0.text.count <= 90 && !$0.text.contains("`") }, shown)
          let hasFault = story.lines.contains { $0.kind == .fault }
          if scenario.faults.allSatisfy(\.kind.isHold) {
            #expect(!hasFault, shown)
          } else if !hasFault {
            #expect(try occursWithoutFault(anomaly, in: loaded, scenario.name), shown)
          }
          codes.insert(anomaly.code)
        }
      }
    }
    #expect(codes == Set(AnomalyCode.allCases).subtracting([.overload]))
  }

  private func occursWithoutFault(_ anomaly: AnomalyReport, in loaded: LoadedGraph, _ scenario: String) throws -> Bool {
    let graph = try #require(loaded.graph)
    var plan = try #require(Lab.plan(graph, scenario: scenario, faults: []))
    plan.faults = plan.faults.filter(\.kind.isHold)
    let calm = Lab.run(loaded, plan, RunOptions(logs: .ideal)).scenarios.flatMap(\.anomalies)
    return calm.contains { $0.code == anomaly.code && $0.subject == anomaly.subject }
  }
}
