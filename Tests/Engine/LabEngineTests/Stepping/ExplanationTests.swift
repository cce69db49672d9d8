import Checking
import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import LabEngine
@testable import Stepping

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

  /// Method: the first three violations that a check finds in each design; every line of the explanation of each is
  /// looked for in what its last line can know of, which is worked out here forwards, as sets that travel with
  /// messages. Then the run without the first fault of the chain: the violation is gone.
  @Test(arguments: ["naive-checkout.yaml", "checkout/queue-entry.yaml", "checkout/choreographed-outbox.yaml"])
  func everyStepHadAPartAndTheFirstFaultDecides(name: String) throws {
    let options = CheckOptions(run: RunOptions(logs: .ideal))
    let found = try #require(Lab.check(try Files.load(name), options).search).violations
    var explained = 0
    for violation in found.filter({ $0.faults.count == 1 }).prefix(3) {
      let (session, plan) = try session(name, violation.faults.texts)
      let property = try #require(violation.expectations.first)
      let explanation = session.explain(.property(property))
      let last = try #require(explanation.lines.last, "\(violation.code) \(violation.faults.texts) has no explanation")
      let known = Knowledge(of: plan, in: session)
      for line in explanation.lines {
        let isKnown = known.reaches(from: line.event.step, to: last.event.step, isLost: violation.code != .dup)
        #expect(isKnown, "\(violation.faults.texts): \(line.event)")
      }
      let fault = try #require(explanation.lines.first { $0.event.kind == .fault }, "\(explanation.lines)")
      #expect(fault.isDecisive)
      #expect(!violated(try self.session(name, []).0).contains(property))
      explained += 1
    }
    #expect(explained > 0)
  }

  /// Method: a fault that does no harm before the one that does; only the latter is called decisive, and the first
  /// fault of the chain is it.
  @Test func aFaultThatDoesNoHarmIsNotBlamed() throws {
    let harm = "{crash: pay, after: work}"
    let (session, _) = try session("naive-checkout.yaml", ["{slow: mailer, at: 0s, by: 10ms, for: 1s}", harm])
    let property = try #require(violated(session).first)
    let lines = session.explain(.property(property)).lines
    #expect(lines.first { $0.event.kind == .fault }?.event.actor == "pay")
    #expect(lines.filter(\.isDecisive).count == 1)
  }

  /// Method: while a called node lies crashed, its caller waits; the explanation names the crash, although no message
  /// tells of it. Before the call nobody waits.
  @Test func aBlockedNodeIsExplained() throws {
    var (session, _) = try session("naive-checkout.yaml", ["{crash: pay, before: work, restart: 1h}"])
    let shop = try #require(session.graph.node(named: "shop"))
    let crash = try #require(session.history.events.first { $0.actor == "pay" && $0.kind == .fault })
    session.go(to: crash.step + 1)
    let lines = session.explain(.place(.node(shop))).lines
    #expect(lines.contains { $0.event == crash })
    session.go(to: 0)
    #expect(session.explain(.place(.node(shop))).lines.isEmpty)
  }

  @Test func `a message that is dropped later has no part in an earlier wait`() throws {
    var (session, _) = try session("naive-checkout.yaml", ["{crash: pay, before: work, restart: 1h}"])
    let shop = Riddle.place(.node(try #require(session.graph.node(named: "shop"))))
    let waiting = try #require(session.history.events.first { $0.actor == "pay" && $0.kind == .fault }).step + 1
    session.go(to: waiting)
    let before = session.explain(shop).lines
    let later = (waiting + 1...session.history.tip).first { step in
      session.go(to: step)
      return !session.moment.inFlight.isEmpty
    }
    try #require(later != nil)
    let isDropped = session.intervene(.message(.drop, try #require(session.moment.inFlight.first).code, text: "drop"))
    session.go(to: waiting)
    #expect(isDropped && !before.isEmpty && session.explain(shop).lines == before)
  }

  @Test func `a cycle of calls is explained up to where it is known to be endless`() throws {
    let text = "nodes: {web: {kind: client, do: [{call: a}]}, a: {do: [{call: a, await: false}]}}"
    let graph = try #require(Lab.load(Array(text.utf8), file: "cycle.yaml").graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    let lines = session.explain(.property("settles")).lines
    #expect(lines.count > 100 && lines.allSatisfy { $0.event.step < session.history.tip / 10 })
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
  /// What everybody who still waits at the end could say.
  private var end: Set<Int> = []

  init(of plan: RunPlan, in session: LabSession) {
    var knowledge = Knowledge()
    _ = RunRecipe(plan: plan).perform(
      in: session.deployment, seed: session.options.seed,
      observe: { action, _, run in knowledge.take(action, run.simulator) })
    for machine in knowledge.machines.keys { knowledge.end.formUnion(knowledge.silence(around: machine)) }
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
      if let sent = simulator.cluster[id], sent.purpose == .work { owed[sent.from, default: []].insert(sent.to) }
    }
    atStep.append(known)
  }

  func reaches(from earlier: Int, to later: Int, isLost: Bool) -> Bool {
    atStep[later].contains(earlier) || (isLost && end.contains(earlier))
  }
}
