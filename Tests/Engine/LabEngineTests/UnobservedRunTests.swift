import ClusterModel
import EngineTesting
import GraphNodes
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching
@testable import Tracing

/// A run that nobody looks into is the run that somebody steps through: random designs, loads and faults, both ways.
@Suite struct UnobservedRunTests {
  private func deployment(_ text: String, logs: Deployment.LogChoice = .ideal) throws -> Deployment {
    Deployment(try #require(Lab.load(Array(text.utf8), file: "a.yaml").graph), logs: logs)
  }

  private func randomRun(_ seed: UInt64, load: Load, logs: Deployment.LogChoice) throws -> Execution {
    var design = RandomGraph(seed: seed)
    let text = seed % 2 == 0 ? RandomSystem.text(seed: seed) : design.text()
    let deployment = try deployment(text, logs: logs)
    var calm = Trail(Execution(deployment, load: load, faults: [], seed: seed), FaultMenu(deployment))
    var sites = calm.begin()
    while calm.run.simulator.steps < 100, let found = calm.advance(pace: { .goOn }) { sites += found }
    var faults = RandomFaults(sites, FaultMenu(deployment), deadlines: []) { _ in 1_000 }.several(Draws(seed: seed))
    if seed % 5 == 0 {
      faults.append(
        Fault(kind: .slow(NodeID(0), by: .seconds(1), for: .seconds(9)), point: .at(.start), nth: 1, text: ""))
    }
    return Execution(deployment, load: load, faults: faults, seed: seed)
  }

  @Test func `it is in the same state wherever it is cut`() {
    Law.check(Sweep.seeds(40, from: 1, small: 4), minimumPercent: 100) { seed in
      let load = Load(count: 3, every: .milliseconds(Int64(seed % 3) * 5))
      var stepped = try randomRun(seed, load: load, logs: seed % 4 < 2 ? .replicated : .ideal)
      var hurried = stepped
      for last in [3, 7, 20, 50, 150, 600] {
        while stepped.simulator.steps < last, stepped.advance() != nil {
          try #require(stepped.simulator.brokenInvariant == nil, "step \(stepped.simulator.steps)")
        }
        hurried.finish(atStep: last)
        #expect(hurried.simulator.brokenInvariant == nil)
        #expect(hurried.simulator.steps == stepped.simulator.steps && hurried.simulator.now == stepped.simulator.now)
        #expect(hurried.simulator.cluster == stepped.simulator.cluster && hurried.fingerprint == stepped.fingerprint)
      }
      #expect(hurried.stateHash == stepped.stateHash && hurried.judgement == stepped.judgement)
      return .checked
    }
  }

  /// Their descriptions show all fields, but not the inside of an object or a `Boxed` value.
  @Test func `observers that a hurried run spares the routine observations ignore them`() throws {
    var kinds: Set<String> = []
    for seed in 1...10 as ClosedRange<UInt64> {
      var run = try randomRun(seed, load: .single, logs: .ideal)
      let copies = run.deployment.graph.channelIDs.map { channel in
        (Fault(kind: .message(.duplicate, .channel(channel)), point: .at(.start), nth: 1, text: ""), true)
      }
      var observers = (LogPromises(), FaultWitness(run.deployment, faults: copies), run.horizon)
      let blank = String(describing: observers)
      while !run.horizon.hasLongWork, run.simulator.steps < 300, run.advance() != nil {
        let record = run.simulator.record
        let observations = record.outbox.work.indices.map { record.outbox.work[$0].observation }
        for observation in observations where observation.isRoutine {
          observers.0.observe(observation)
          observers.1.observe(observation) { _ in true }
          observers.2.observe(observation, at: run.simulator.now, isDisturbed: true) { _ in false }
          kinds.insert(Mirror(reflecting: observation).children.first?.label ?? "")
        }
      }
      #expect(String(describing: observers) == blank)
    }
    #expect(kinds.count == 9)
  }

  /// Long work moves the horizon by observations that a hurried run shows to few observers.
  @Test(arguments: ["latency: 2d, do: [{effect: mail}]", "do: [{compute: render, takes: 2d}, {effect: mail}]"])
  func `long work is not cut off`(handler: String) throws {
    let deployment = try deployment("nodes:\n  job: {\(handler)}")
    var stepped = Execution(deployment, load: .single, faults: [], seed: 1)
    var hurried = stepped
    while stepped.advance() != nil {}
    hurried.finish()
    #expect(hurried.rest == .settled && hurried.simulator.now >= .start + .hours(48))
    #expect(hurried.fingerprint == stepped.fingerprint && hurried.judgement == stepped.judgement)
  }

  /// A clone that lacked a field, or shared one, would let a snapshot differ from the run that it was taken of.
  @Test func `snapshots change neither the run nor each other`() {
    Law.check(Sweep.seeds(40, from: 1, small: 2), minimumPercent: 100) { seed in
      let load = Load(count: 3, every: .milliseconds(5))
      var (alone, copied) = (
        try randomRun(seed, load: load, logs: .ideal), try randomRun(seed, load: load, logs: .ideal)
      )
      alone.finish(atStep: 300)
      while copied.simulator.steps < 300 {
        let (snapshot, fingerprint, events) = (copied, copied.fingerprint, copied.simulator.events)
        guard copied.advance(pace: { .goOn }) != nil else { break }
        try #require(snapshot.fingerprint == fingerprint && snapshot.simulator.events == events)
      }
      #expect(copied.fingerprint == alone.fingerprint && copied.stateHash == alone.stateHash)
      #expect(copied.judgement == alone.judgement && copied.judge.deepestCalls == alone.judge.deepestCalls)
      return .checked
    }
  }

  /// Shows the run to cohorts of one root beside its own judge.
  private func cohorts(watching run: inout Execution) -> CohortJudge? {
    let facts = run.plannedFacts
    guard var cohorts = CohortJudge(graph: run.deployment.graph, same: [], facts: facts, size: 1, progressLimit: 1)
    else { return nil }
    while run.simulator.steps < 1_000, run.advance() != nil {
      let (record, step) = (run.simulator.record, run.simulator.steps)
      if let machine = record.crashed, let node = run.deployment.node(at: machine) {
        cohorts.noteLostMemory(of: node, on: machine, step: step)
      }
      cohorts.observe(record.outbox.work, in: record.outbox.work.indices, step: step, at: run.simulator.now)
    }
    return cohorts
  }

  @Test func `cohorts come to the verdict of one judge, and forget what is over`() throws {
    var forgetful = 0
    for seed in 1...30 as ClosedRange<UInt64> {
      var run = try randomRun(seed, load: Load(count: 16, every: .seconds(20)), logs: .ideal)
      guard let cohorts = cohorts(watching: &run), !cohorts.isMistaken, !run.isEndless, run.unstruck.isEmpty
      else { continue }
      #expect(cohorts.verdict(settled: true, facts: run.facts) == run.judge.verdict(settled: true, facts: run.facts))
      #expect(cohorts.appliedEffects == run.judge.appliedEffects && cohorts.progress() == run.judge.progress(limit: 1))
      if cohorts.rememberedRoots < run.judge.rootOutcomes().count { forgetful += 1 }
    }
    #expect(forgetful >= 10)
  }

  private static let mailing = """
    name: late
    nodes:
      web: {kind: client, do: [{call: shop, timeout: 1s, retry: 1}]}
      shop: {do: [{effect: mail}]}
    """

  @Test func `a request that comes after its root was forgotten is still a duplicate`() throws {
    let deployment = try deployment(Self.mailing)
    let delay = FaultKind.message(.delay(by: .hours(1)), .link(from: .node(NodeID(0)), to: .node(NodeID(1))))
    var run = Execution(
      deployment, load: Load(count: 2_000, every: .seconds(1)),
      faults: [Fault(kind: delay, point: .at(.start), nth: 600, text: "")], seed: 1)
    run.finishForgetting()
    #expect(run.cohorts == nil && run.judgement.outcome == [.dup])
  }

  /// A replay forgets nothing. The delayed request comes after its root was forgotten.
  @Test(arguments: [false, true]) func `a large load is saved as it replays`(isDelayed: Bool) throws {
    let faults = isDelayed ? ["{delay: web -> shop, nth: 600, by: 1h}"] : []
    let (loaded, plan) = try LoadRun.plan(Self.mailing, "1/s for 2000s", faults)
    let file = try #require(Lab.record(loaded, plan, RunOptions()))
    #expect(file.expected.outcome == (isDelayed ? [.dup] : []))
    #expect(Lab.replay(file).replay?.isExact == true)
  }

  @Test func `a large load that is cut is saved as it replays`() throws {
    let design = LoadRun.pair(call: "timeout: 50ms").replacing("read:", with: "effect:")
    let (loaded, plan) = try LoadRun.plan(design, "1/s for 6000s")
    let file = try #require(Lab.record(loaded, RunRecipe(plan: plan), RunOptions(), limit: 30_000) { .goOn })
    #expect(!file.expected.isComplete && Lab.replay(file).replay?.isExact == true)
  }

  @Test(arguments: ["concurrency: 1", "instances: 2, max_waiting: 2", "work: durable, concurrency: 1"])
  func `a run that is not judged, or is stepped, is measured the same`(server: String) throws {
    let (loaded, plan) = try LoadRun.plan(
      LoadRun.pair(call: "retry: 1", server: server), "~8/s for 10s", ["{pause: api, at: 2s, for: 2s}"])
    var judged = Execution(
      Deployment(try #require(loaded.graph), logs: .ideal), load: plan.load, faults: plan.faults, seed: 1)
    var (unjudged, stepped) = (judged, judged)
    unjudged.judgesWork = false
    judged.finish()
    unjudged.finish()
    while stepped.advance() != nil {}
    #expect(stepped.loadReport == judged.loadReport)
    #expect(unjudged.simulator.cluster == judged.simulator.cluster)
    #expect(unjudged.loadReport != nil && unjudged.loadReport == judged.loadReport)
  }

  @Test func `the step limit grows with the load`() {
    #expect(Execution.stepLimit(with: .single) == 4_000_000)
    #expect(Execution.stepLimit(with: Load(count: 100_000, every: .zero)) == 40_000_000)
  }
}
