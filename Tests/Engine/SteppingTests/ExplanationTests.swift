import Checking
import ClusterModel
import EngineTesting
import GraphNodes
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Reporting
import Results
import Simulation
import Testing

@testable import Explaining
@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// Why: an explanation shows only steps that had a part in what it explains, and names the fault without which it would
/// not have come to that.
@Suite struct ExplanationTests {
  private func session(_ name: String, _ faults: [String]) throws -> (LabSession, RunPlan) {
    let loaded = try Files.load(name)
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "test") else {
      throw Unreadable(faults: faults)
    }
    return (LabSession(try #require(loaded.graph), plan, RunOptions(logs: .ideal)), plan)
  }
  private struct Unreadable: Error { let faults: [String] }

  /// Every violated expectation of a run with one fault of the calm search that shows some.
  private func violated(_ session: LabSession) -> [String] {
    var session = session
    session.go(to: session.history.tip)
    return session.moment.properties.filter { $0.verdict == .violated }.map(\.name)
  }

  /// A stored message is told under its sender's name, but its broker can store it after the sender has failed.
  private func machine(of event: TraceEvent) -> String {
    if event.isAboutRecord { return "broker" }
    return event.isOne(of: .sent, .published) ? "receiving broker" : "node"
  }

  /// Method: each link of each violation is looked for in what the anomaly's events can know of, which is worked out
  /// here forwards, as sets that travel with messages. Each fault is tested by the run without it.
  private func checkChains(_ text: String) throws -> Law.Outcome {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    options.isTraced = false
    var report = Lab.check(loaded, options) { $0.tried < 2_000 ? .goOn : .stop }
    var tracer = try #require(FailureTracer(loaded, options.run))
    report.search?.violations.removeAll { $0.steps > 2_000 || $0.isEvidence == true }
    tracer.trace(in: &report) { .goOn }
    for violation in report.search?.violations ?? [] {
      let chain = CausalChain(to: violation.anomaly, in: violation.trace)
      let context: Comment = "\(violation.failure) \(violation.faults.texts)\n\(text)"
      var plan = try #require(Lab.plan(of: violation, in: loaded))
      let known = Knowledge(of: plan, in: Deployment(graph, logs: .ideal))
      let events = AnomalyEvents(violation.anomaly, in: chain.trace)
      let ends = ([events.last, events.rival].compactMap(\.self) + events.standing).map { chain.trace[$0] }
      let faults = chain.links.filter { if case .fault = $0.role { true } else { false } }
      // A record that is never delivered has no event, so the last one of its broker stands for it.
      let own = chain.trace.filter { $0.root == chain.root && $0.actor == violation.subject }
      let broker =
        own.contains { $0.verb == .delivered && $0.object == violation.anomaly.account?.worker }
        ? [] : chain.trace.filter { $0.isAboutRecord && $0.actor == violation.subject }.suffix(1)
      for link in chain.links where !faults.contains(link) {
        let event = chain.trace[link.position]
        // Missing work has no event of its own, so the request's last one stands for it.
        let roots = [chain.root] + ends.map(\.root)
        let lasts =
          chain.end == nil
          ? chain.trace.filter { roots.contains($0.root) || $0.verb == .stopped }
            .grouped { [$0.actor, machine(of: $0)] }.compactMap(\.last)
          : []
        #expect(
          (ends + lasts + broker).contains { known.reaches(from: event.step, to: $0.step) },
          "\(event.sentence): \(context)")
      }
      plan.faults.removeAll { !$0.kind.isHold }
      let calm = Lab.run(loaded, plan, options.run, isTold: false).scenarios[0]
      // A variant, or a loss that another mechanism causes without a fault, is not the mildest run of its name.
      if !violation.isVariant, !violation.isCleanFailure {
        // A clean failure has the name of a loss, but is no anomaly.
        let needsNoFault =
          calm.failures.contains(violation.failure) && calm.anomalies.contains { $0.failure == violation.failure }
        #expect(faults.isEmpty == needsNoFault, context)
      }
    }
    return report.search?.violations.isEmpty == false ? .checked : .skipped("no short run fails")
  }

  @Test func `every link of a library failure is an ancestor or a necessary fault`() {
    Law.check(Sweep.sample(Files.library), minimumPercent: 20) { name in
      try checkChains(OddNames.withoutScenarios(try #require(TextFile.read(Repository.path("Graphs/" + name)))))
    }
  }

  @Test func `every link of a random failure is an ancestor or a necessary fault`() {
    Law.check(Sweep.seeds(500, small: 3), minimumPercent: 20, enough: 11) { seed in
      try checkChains(OddNames.design(seed: seed))
    }
  }

  /// For missing work the laws above accept nearly any event of the request, so this plants some that must not appear.
  /// `audit` retries for the same request, before or after the damage, and `mailer` never hears from it.
  @Test(
    arguments: [
      (AnomalyCode.lost, "ack: before", "{crash: mailer, before: email}"),
      (.stuck, "ack: after", "{crash: mailer, before: email, restart: never}"),
      (.parked, "ack: after", "{poison: mailer/email}"),
      (.dup, "ack: after", "{crash: mailer, after: email}"),
    ], ["100ms", "3s"])
  func `a retry that has no part in a failure is not in its story`(
    harm: (code: AnomalyCode, setting: String, fault: String), timeout: String
  ) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        audit: {trigger: orders, do: [{call: archive, retry: 2, timeout: \(timeout)}]}
        archive: {do: [{write: copy, key: id}]}
        mailer: {trigger: orders, \(harm.setting), do: [{compute: render, takes: 2s}, {effect: email}]}
      channels: {orders: {kind: topic, dlq: true, max_deliveries: 2, retention: forever}}
      """
    let (_, graph) = try graph(design + "\nscenarios: {both: {faults: [{drop: audit -> archive}, \(harm.fault)]}}")
    let plan = try #require(Lab.plan(graph, scenario: "both", faults: []))
    let session = LabSession(graph, plan, RunOptions(logs: .ideal))
    try #require(session.history.events.contains { $0.actor == "audit" && $0.verb == .retrying })
    let anomalies = try JudgedRun(design, harm.fault).report.anomalies
    let subject = try #require(anomalies.first { $0.code == harm.code }).subject
    let story = session.explain(.anomaly(harm.code, subject: subject)).events
    #expect(story.contains { $0.verb == .crashed || $0.detail == .failure(.poisoned) }, "\(story.map(\.sentence))")
    #expect(story.map(\.sentence).filter { $0.contains("audit") || $0.contains("archive") } == [])
  }

  /// Method: a fault that does no harm before the one that does; only the latter is in the chain.
  @Test func aFaultThatDoesNoHarmIsNotBlamed() throws {
    let harm = "{crash: pay, after: work}"
    let (session, _) = try session("naive-checkout.yaml", ["{slow: mailer, at: 0s, by: 10ms, for: 1s}", harm])
    let property = try #require(violated(session).first)
    #expect(session.explain(.property(property)).events.filter { $0.kind == .fault }.map(\.actor) == ["pay"])
  }

  @Test(arguments: [(3, true), (20, false)])
  func `an overload names only the fault that it needs`(rate: Int, needsFault: Bool) throws {
    let text = """
      nodes:
        app: {kind: client, do: [{call: search, timeout: 1s, retry: 3}]}
        search: {concurrency: 1, latency: 200ms, do: []}
      expect: {answers: [{of: app, at_least: 90%, recovers: 10s}]}
      scenarios:
        storm: {load: \(rate)/s for 30s, faults: [{pause: search, at: 2s, for: 5s}]}
      """
    let graph = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
    let plan = try #require(Lab.plan(graph, scenario: "storm", faults: []))
    let events = LabSession(graph, plan, RunOptions(logs: .ideal)).explain(.property("answers app")).events
    #expect(events.map(\.verb) == (needsFault ? [.paused] : []) + [.gaveUp, .retrying])
    #expect(Set(events.compactMap(\.root)).count == 1)
  }

  /// The snapshot is fresh when it is read, and grows old during the pause.
  @Test func `a pause between a read and its use explains stale data`() throws {
    let text = """
      horizon: 1m
      nodes:
        shop: {trigger: every 5s, do: [{publish: sales}]}
        buyer: {trigger: sales, do: [{read: stock, max_age: 20s}, {effect: order, key: id}]}
      channels:
        sales: topic
        stock: {kind: table, from: sales, every: 5s, key: id}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let faults = ["{pause: buyer, after: stock, for: 1h}"]
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "test") else {
      throw Unreadable(faults: faults)
    }
    let session = LabSession(try #require(loaded.graph), plan, RunOptions(logs: .ideal))
    let verbs = session.explain(.property("max_age stock")).events.map(\.verb)
    #expect(verbs.contains(.readTable) && verbs.contains(.paused))
  }

  /// Method: while a called node lies crashed, its caller waits; the explanation names the crash, although no message
  /// tells of it. Before the call nobody waits.
  @Test func aBlockedNodeIsExplained() throws {
    var (session, _) = try session("naive-checkout.yaml", ["{crash: pay, before: work, restart: 1h}"])
    let shop = try #require(session.graph.node(named: "shop"))
    let crash = try #require(session.history.events.first { $0.actor == "pay" && $0.kind == .fault })
    session.go(to: crash.step + 1)
    let lines = session.explain(.place(.node(shop))).events
    #expect(lines.contains(crash))
    session.go(to: 0)
    #expect(session.explain(.place(.node(shop))).events.isEmpty)
  }

  @Test func `a message that is dropped later has no part in an earlier wait`() throws {
    var (session, _) = try session("naive-checkout.yaml", ["{crash: pay, before: work, restart: 1h}"])
    let shop = Riddle.place(.node(try #require(session.graph.node(named: "shop"))))
    let waiting = try #require(session.history.events.first { $0.actor == "pay" && $0.kind == .fault }).step + 1
    session.go(to: waiting)
    let before = session.explain(shop).events
    let later = (waiting + 1...session.history.tip).first { step in
      session.go(to: step)
      return !session.moment.inFlight.isEmpty
    }
    try #require(later != nil)
    let isDropped = session.intervene(.message(.drop, try #require(session.moment.inFlight.first).code, text: "drop"))
    session.go(to: waiting)
    #expect(isDropped && !before.isEmpty && session.explain(shop).events == before)
  }

  @Test func `a cycle of calls is explained by one round`() throws {
    let text = "nodes: {web: {kind: client, do: [{call: a}]}, a: {do: [{call: a, await: false}]}}"
    let graph = try #require(Lab.load(Array(text.utf8), file: "cycle.yaml").graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    let lines = session.explain(.property("settles")).events
    #expect(Set(lines.map(\.sentence)) == ["a calls a"] && lines.count <= 2)
  }
}

extension Explanation {
  fileprivate var events: [TraceEvent] {
    evidence.map { all in all.chain.links.map { all.chain.trace[$0.position] } } ?? []
  }
}

/// What could be known where: each machine, and each message, carries the set of all steps that led to it. Whoever
/// gives up waiting knows by that what those did last who owe it a message, and what was lost between them.
private struct Knowledge {
  private var atStep: [Set<Int>] = [[]]
  private var machines: [MachineID: Set<Int>] = [:]
  private var messages: [EnvelopeID: Set<Int>] = [:]
  private var owed: [MachineID: Set<MachineID>] = [:]
  private var lost: [(ends: Set<MachineID>, known: Set<Int>)] = []
  init(of plan: RunPlan, in deployment: Deployment) {
    var knowledge = Knowledge()
    _ = RunRecipe(plan: plan).perform(
      in: deployment, seed: 1,
      observe: { action, _, run in knowledge.take(action, run.simulator) })
    self = knowledge
  }

  private init() {}

  private func silence(around machine: MachineID) -> Set<Int> {
    var asked: Set<MachineID> = []
    var waiting = [machine]
    var known: Set<Int> = []
    while let one = waiting.popLast() {
      guard asked.insert(one).inserted else { continue }
      for debtor in owed[one] ?? [] {
        known.formUnion(machines[debtor] ?? [])
        for loss in lost where loss.ends == [one, debtor] { known.formUnion(loss.known) }
        waiting.append(debtor)
      }
    }
    return known
  }

  private mutating func take(_ action: Action<LabMachine>, _ simulator: Simulator<LabMachine>) {
    let step = atStep.count
    var known: Set<Int> = [step]
    var actor: MachineID?
    switch action {
    case .deliver, .drop:
      switch simulator.events.first {
      case .delivered(let envelope), .refused(let envelope):
        known.formUnion(messages[envelope.id] ?? [])
        owed[envelope.to]?.remove(envelope.from)
        actor = envelope.to
      case .lost(let envelope, _):
        known.formUnion(messages[envelope.id] ?? [])
        known.formUnion(machines[envelope.to] ?? [])
        lost.append(([envelope.from, envelope.to], known))
      default: break
      }
    case .duplicate(let id): known.formUnion(messages[id] ?? [])
    case .fire(let machine, _):
      actor = machine
      known.formUnion(silence(around: machine))
    case .choose(let machine, _, _), .completeWrite(let machine), .crash(let machine, _), .restart(let machine),
      .pause(let machine), .resume(let machine), .refuse(let machine), .accept(let machine), .invoke(let machine, _):
      actor = machine
    case .sever(let from, let to), .heal(let from, let to): lost.append(([from, to], known))
    }
    if let actor {
      known.formUnion(machines[actor] ?? [])
      machines[actor] = known
    }
    for case .sent(let id) in simulator.events {
      messages[id] = known
      guard let sent = simulator.cluster[id] else { continue }
      // A broker reacts to a broken connection in the step of its consumer's crash.
      machines[sent.from, default: []].formUnion(known)
      if sent.purpose == .work { owed[sent.from, default: []].insert(sent.to) }
    }
    atStep.append(known)
  }

  func reaches(from earlier: Int, to later: Int) -> Bool {
    atStep[later].contains(earlier)
  }
}
