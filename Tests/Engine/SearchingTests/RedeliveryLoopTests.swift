import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching

/// Skipping the rounds of an endless redelivery changes no result.
///
/// Method: runs and searches are done with and without the shortcut. `HEADWAY_DESIGNS=2000` tries that many designs.
@Suite struct RedeliveryLoopTests {
  /// All that a search keeps of a run, but for the counts of repeated effects.
  private struct Outcome: Equatable {
    let steps: Int
    let end: SimInstant
    let isEndless: Bool
    let codes: [AnomalyCode]
    let findings: [SearchTally.Thing]
    let violated: [[Properties.Expectation]]
    let reached: [Sometimes]

    init(_ run: Execution) {
      let judgement = run.judgement
      let found = SearchTally.findings(in: SearchTally.Run(judgement: judgement, steps: 0, seed: 1))
      (steps, end, isEndless) = (run.simulator.steps, run.simulator.now, run.isEndless)
      (codes, reached) = (judgement.outcome, judgement.reached)
      (findings, violated) = (found.map(\.thing), found.map(\.expectations))
    }
  }

  private func load(_ text: String) throws -> LoadedGraph {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    _ = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    return loaded
  }

  /// Compares one run with its reference, and returns the number of skipped rounds.
  private func skippedRounds(_ deployment: Deployment, _ faults: [Fault], _ label: String) -> Int {
    var plain = Execution(deployment, load: deployment.graph.usualLoad, faults: faults, seed: 1)
    var short = plain
    short.finishSkippingLoops()
    plain.finish()
    #expect(Outcome(short) == Outcome(plain), "\(faults.map(\.text))\n\(label)")
    return short.skippedRounds
  }

  private func skippedRounds(in text: String, faults: String...) throws -> Int {
    let loaded = try load(text)
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, choices: .none, as: "faults"),
      let graph = loaded.graph
    else { throw InvalidFault() }
    return skippedRounds(Deployment(graph, logs: .replicated), plan.faults, text)
  }

  private struct InvalidFault: Error {}

  @Test func `a poison at any step of a random design ends alike`() {
    Law.check(Sweep.designs(40, small: [2, 4]), minimumPercent: 20) { seed in
      let text = RandomConsumers.text(seed: seed)
      let deployment = Deployment(try #require(load(text).graph), logs: seed % 2 == 0 ? .replicated : .ideal)
      let menu = FaultMenu(deployment)
      let rounds = deployment.graph.stepIDs.flatMap(menu.poisons).map {
        skippedRounds(deployment, [$0.fault], "seed \(seed)\n\(text)")
      }
      return rounds.contains { $0 > 0 } ? .checked : .skipped("the shortcut is never taken")
    }
  }

  @Test func `a search finds the same witnesses and states`() {
    Law.check(Sweep.askedDesigns.map { Array(0...$0 / 20) } ?? Sweep.seeds(2), minimumPercent: 100) { seed in
      let text = RandomConsumers.text(seed: seed)
      let deployment = Deployment(try #require(load(text).graph), logs: .ideal)
      let (short, plain) = (search(deployment, skipsLoops: true), search(deployment, skipsLoops: false))
      #expect(
        (short.runs, short.tally.states.count, short.isComplete) == (
          plain.runs, plain.tally.states.count, plain.isComplete
        ))
      #expect(short.tally.observed == plain.tally.observed && short.tally.coverage == plain.tally.coverage)
      #expect(short.findings.map(\.thing) == plain.findings.map(\.thing), "\(text)")
      #expect(short.findings.map(\.faults) == plain.findings.map(\.faults), "\(text)")
      #expect(short.findings.map(\.steps) == plain.findings.map(\.steps), "\(text)")
      return .checked
    }
  }

  private func search(_ deployment: Deployment, skipsLoops: Bool) -> FaultSearch {
    var options = SearchOptions(seed: 1)
    options.skipsLoops = skipsLoops
    var search = FaultSearch(deployment, options)
    search.run()
    return search
  }

  private static func design(jobs: String = "", worker: String = "", call: String = "", audit: String = "") -> String {
    """
    channels:
      jobs: {kind: queue, lease: 30s, \(jobs)}
      audit: {kind: queue, \(audit)}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [{write: row, key: id}, {send: audit}, {call: pay, \(call)}], \(worker)}
      pay: {do: [{effect: charge}]}
    expect: {once: [row], never: [LOST]}
    """
  }

  @Test func `a day of redeliveries is skipped`() throws {
    #expect(try skippedRounds(in: Self.design(), faults: "{poison: pay/charge}") > 2_800)
  }

  @Test(
    arguments: [
      design(jobs: "max_deliveries: 500"), design(jobs: "backoff: 30s"), design(audit: "max_waiting: 500"),
      design(worker: "dedup_window: 5h"), design(worker: "rate: 100/h"), design(call: "breaker: 1h"),
    ])
  func `a limit or a timer has its effect before anything is skipped`(text: String) throws {
    #expect(try skippedRounds(in: text, faults: "{poison: pay/charge}") < 2_800)
  }

  @Test(arguments: ["{crash: worker, before: work, nth: 500}", "{duplicate: audit, nth: 500}", "{down: pay, at: 5h}"])
  func `skipping begins after a later fault`(fault: String) throws {
    #expect(try skippedRounds(in: Self.design(), faults: "{poison: pay/charge}", fault) > 0)
  }

  @Test func `a latency that rarely beats its timeout is drawn in every round`() throws {
    let text = """
      channels:
        jobs: {kind: queue, lease: 30s}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: mail, await: false}, {write: row, key: id}]}
        mail: {kind: function, max_runtime: 1s, latency: 950ms..20s, do: [{effect: email}]}
      expect: {never: [DUP]}
      """
    #expect(try skippedRounds(in: text, faults: "{poison: worker/row}") == 0)
  }

  @Test func `a queue that drains while another grows comes to its end`() throws {
    let text = """
      channels:
        jobs: {kind: queue, lease: 30s}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker:
          trigger: jobs
          do:
            - call: bulk
              on_error:
                - {call: slow.a, timeout: 100ms, retry: 30, factor: 1, jitter: none, on_error: ignore}
                - {call: slow.b, timeout: none}
                - {effect: email}
        bulk: {do: [{write: all, key: id}]}
        slow: {latency: 30s, handlers: {a: [{compute: one}], b: [{compute: two}]}}
      expect: {never: [DUP]}
      """
    #expect(try skippedRounds(in: text, faults: "{poison: worker/bulk}") < 2_800)
  }

  @Test func `a retry still moves the horizon past the retention`() throws {
    let text = Self.design(jobs: "retention: 40h", call: "retry: 1, jitter: none")
    #expect(try skippedRounds(in: text, faults: "{poison: pay/charge}") > 0)
  }

  @Test func `a run is repeated if its horizon moves past the timers of skipped rounds`() throws {
    let text = """
      horizon: 1h
      channels:
        jobs: {product: kafka}
        mails: {product: rabbitmq, retention: 80m}
      nodes:
        web: {kind: client, do: [{publish: jobs}]}
        worker: {trigger: jobs, do: [{send: mails}, {write: row}]}
        mailer: {trigger: mails, do: [{effect: email}]}
      expect: {eventually: [row]}
      """
    #expect(try skippedRounds(in: text, faults: "{poison: worker/row}") == 0)
  }

  @Test func `the lease of another record still reaches its limit`() throws {
    let text = """
      channels:
        jobs: {kind: queue, lease: 30s}
        slow: {kind: queue, lease: 30s, max_hold: 2h, max_deliveries: 1}
        done: {kind: queue}
      nodes:
        web: {kind: client, do: [{send: slow}, {send: jobs}]}
        worker: {trigger: jobs, do: [{write: row, key: id}, {send: done}]}
        waiter: {trigger: slow, do: [{wait: done}, {write: copy, key: id}]}
      expect: {never: [LOST]}
      """
    #expect(try skippedRounds(in: text, faults: "{poison: worker/row}") < 2_700)
  }
}
