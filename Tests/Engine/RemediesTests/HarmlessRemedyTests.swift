import Checking
import DesignRules
import Documents
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import Remedies

/// Method: each fault that a check tries on the first remedy is run on both designs, and their reports are compared.
@Suite struct HarmlessRemedyTests {
  private static let paysTwice = """
    nodes:
      app: {kind: client, do: [{call: orders}]}
      orders: {do: [{write: order}, {call: payments}, {send: placed}]}
      payments: {kind: external}
      notifier: {trigger: placed, do: [{write: ticket, key: order_id}]}
    channels: {placed: {kind: queue, dlq: true, redrive: ops}}
    """

  private func expectNoHarm(by fix: Fix, to loaded: LoadedGraph) -> Law.Outcome {
    func repeats(_ run: ScenarioReport) -> Set<String> {
      // A counter that is changed twice shows as `STATE`.
      Set(run.anomalies.filter { [.dup, .state].contains($0.code) && $0.account?.reason != .sentTwice }.map(\.subject))
    }
    func losses(_ run: ScenarioReport) -> Set<String> { Set(run.anomalies.filter { $0.code == .lost }.map(\.subject)) }
    func isUnfinished(_ run: ScenarioReport) -> Bool {
      run.requests.contains { [.lost, .partial].contains($0.result) }
    }
    let tolerated = fix.price?.tolerated ?? []
    // After an edit, the same draws can lead to other branches.
    guard !fix.text.contains("choose") else { return .skipped("the design has a choose") }
    #expect(fix.report.search?.harms.isEmpty == false, "the check of the remedy lists no run to compare")
    for run in (fix.report.search?.harms ?? []).map(\.run) where !run.faults.contains(where: \.isHold) {
      guard let new = rerun(run, on: fix.design), !repeats(new).isEmpty || isUnfinished(new),
        let old = rerun(run, on: loaded), old.unstruck.isEmpty
      else { continue }
      let context: Comment = "\(run.faults.texts) after \(fix.changes.title)"
      #expect(repeats(new).subtracting(tolerated.map(\.subject)).isSubset(of: repeats(old)), context)
      guard
        new.requests.contains(where: { $0.told == .ok })
          || !Set(new.outcome).isDisjoint(with: [.lost, .partial, .saga])
      else { continue }
      guard !isUnfinished(old) else { continue }
      // A request that is compensated or stuck can have lost work too, which excuses a loss of the same subject only.
      let lostBefore = losses(old).intersection(old.failures.filter { $0.code == .lost }.map(\.subject))
      for request in new.requests where [.lost, .partial].contains(request.result) {
        let holder = request.holder ?? fix.design.graph?.name ?? ""
        let isTolerated = tolerated.contains(FailureID(request.result == .lost ? .lost : .partial, holder))
        let subjects = losses(new).isEmpty ? [holder] : losses(new)
        #expect(isTolerated || subjects.isSubset(of: lostBefore), context)
      }
    }
    return .checked
  }

  @Test func `no remedy pays twice, and an outbox comes before an engine and a queue for the client`() throws {
    let loaded = load(Self.paysTwice)
    let fixes = plan(loaded).fixes
    for fix in fixes {
      #expect(expectNoHarm(by: fix, to: loaded) == .checked)
      #expect(fix.changes.contains { $0.kind == .providerKeys && $0.assumption != nil })
    }
    let structures = fixes.map { $0.changes.map(\.kind).filter { $0.scope == .structure } }
    #expect(structures == [[.consumer], [.durable], [.queue]])
    let price = try #require(fixes.first?.price)
    #expect(price.lateEffects == ["payments"] && price.tasks.contains { $0.request?.result == .parked })
  }

  /// Mutant 0 is the design itself, 1 lacks its first key, and 2 acknowledges before its first consumer's work. Nil if
  /// the design has no such mutant.
  private func mutant(_ number: Int, of path: String) throws -> LoadedGraph? {
    let text = OddNames.withoutScenarios(try libraryText(path))
    let texts = [
      text, text.replacing(/((?:effect|write): \w+), key: \w+/, maxReplacements: 1) { $0.1 },
      text.replacing("\n    trigger: ", with: "\n    ack: before\n    trigger: ", maxReplacements: 1),
    ]
    let loaded = load(texts[number])
    let isValidChange = texts[number] != text && loaded.graph != nil
    return number == 0 || isValidChange ? loaded : nil
  }

  @Test func `the first remedy of a library design adds no harm`() throws {
    let paths = (["drifted-shop/as-built.yaml"] + Sweep.sample(library, small: 1)).withoutRepeats
    let cases = try paths.flatMap { path in
      try ([0] + Sweep.ifComplete(1, 2)).filter { try mutant($0, of: path) != nil }.map { (path, $0) }
    }
    Law.check(cases, minimumPercent: 15) { path, number in
      let loaded = try #require(try mutant(number, of: path))
      let graph = try #require(loaded.graph)
      guard graph.nodes.count < 15 else { return .skipped("15 nodes or more") }
      let found = plan(loaded, mostRuns: 4_000)
      var audit = OfferAudit()
      audit.expectSameBehavior(in: found, for: loaded)
      guard let fix = found.fixes.first else {
        return .skipped(found.holds ? "the design passes" : "no remedy is found")
      }
      guard (path, number) == ("agent-swarm/supervisor.yaml", 2) else { return expectNoHarm(by: fix, to: loaded) }
      withKnownIssue("a draft that was lost is now written after the run was undone, which leaves it partial") {
        _ = expectNoHarm(by: fix, to: loaded)
      }
      return .checked
    }
  }

  @Test(arguments: [
    ("{write: booking, from: [held], to: cancelled, else: [{fail: too_late}]}", true),
    (
      "{read: booking, is: {cancelled: [{fail: too_late}]}}, {write: booking, from: [held], to: cancelled, else: []}",
      true
    ),
    ("{write: booking, from: [held], to: cancelled, else: [{stop: too_late}]}", true),
    ("{write: booking, from: [held], to: cancelled, else: []}", false),
  ])
  func `a client that retries is not told that its own work failed`(steps: String, refusesRepeat: Bool) throws {
    let design = """
      rows: {booking: {by: booking_id, states: [held, cancelled], initial: held}}
      nodes:
        diner: {kind: client, do: [{call: orders}]}
        orders: {do: [\(steps)]}
      scenarios: {lost: {faults: [{drop: diner -> orders}], result: done}}
      """
    let fix = try #require(plan(load(design)).fixes.first)
    #expect(fix.text.contains("retry: 3"))
    #expect(fix.text.contains("work: idempotent") == refusesRepeat)
  }

  private static let payroll = """
    channels: {runs: {kind: queue, dlq: true, redrive: ops}}
    nodes:
      admin: {kind: client, do: [{send: runs}]}
      worker: {trigger: runs, ack: before, do: [{call: bank, retry: 2}]}
      bank: {kind: external, do: [{effect: salary, key: uuid}]}
    expect: {once: [salary]}
    """

  @Test func `a key that changes with each attempt is replaced, also on the step of a provider`() {
    #expect(plan(load(Self.payroll)).fixes.first?.text.contains("{effect: salary, key: request_id}") == true)
  }

  @Test func `a partial remedy does not trade lost work for one more cause of a known repeat`() throws {
    let original = try #require(Draft(load(Self.payroll)))
    let goal = CheckGoal(FixRequest(run: idealLogs), crew: OneByOne()) { _ in .goOn }
    goal.begin(with: try #require(goal.wholly(original)).report, of: original)
    let lateAck = original.making([Change(.acknowledgement, "worker", [.set(.node("worker"), "ack", "after")])])
    #expect(goal.addsCause(try #require(goal.wholly(lateAck))))
    #expect(!goal.addsCause(try #require(goal.wholly(original))))
  }

  @Test(arguments: [
    ("{send: next, await: false}", RemedyKind.confirmation), ("{call: mailer, on_error: ignore}", .propagation),
  ])
  func `a slip is fixed by taking it out`(step: String, kind: RemedyKind) {
    let design = """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [\(step)]}
        mailer: {trigger: [rpc, next], do: [{effect: mail, key: id}]}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}, next: {kind: queue, dlq: true, redrive: ops}}
      expect: {once: [mail]}
      """
    #expect(plan(load(design)).fixes.first?.changes.map(\.kind) == [kind])
  }

  @Test(arguments: ["bullmq", "sidekiq", "rabbitmq_classic"])
  func `a product keeps its own log`(product: String) throws {
    let design = """
      channels: {jobs: {product: \(product)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}]}
      """
    let draft = try #require(Draft(load(design)))
    let logs = Proposer(draft, about: ["jobs"]).proposals(of: .log).map { draft.making($0).graph.channels[0].log }
    #expect(logs.count == 1 && logs[0] != draft.graph.channels[0].log && logs[0]?.layout.machineCount == 1)
  }
}
