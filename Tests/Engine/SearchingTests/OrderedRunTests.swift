import GraphNodes
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Synchronization
import Testing

@testable import LabEngine
@testable import Searching

/// A race is reported by its holds, so a run from a snapshot has to be the run that they give from the start.
struct OrderedRunTests {
  private func summary(of run: Execution) -> String {
    let injector = run.simulator.injector
    let injections = (0..<injector.count).map { injector.injectedAt($0)?.microseconds }
    return "\(run.stateHash) \(run.judge.fingerprint) \(run.simulator.steps) \(run.simulator.now) \(injections)"
  }

  @Test(arguments: [false, true])
  func `a race knows of a timer that keeps firing for a slow person`(isSlow: Bool) throws {
    let text = try #require(TextFile.read(Repository.path("Tests/Fixtures/sampled/slow-person-and-a-plain-timer.yaml")))
    let design = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
    let setup = RunSetup(Deployment(design, logs: .ideal), load: design.usualLoad, seed: 1, thinsRepeats: true)
    var choices = ForcedChoices.none
    if isSlow { choices.responseTimes = [.init(at: "review/wait", .hours(24))] }
    var run = setup.start([], choices)
    run.finish()
    let base = SearchTally.Run(run, faults: [], ranks: [], seed: 1, choices: choices, way: 0)
    let owners = Array(repeating: true, count: setup.deployment.firstReplica)
    var runner = RaceRunner(setup, base: base, owners: owners) { .goOn }
    let trials = runner.trials(of: [RaceSearch.Schedule()], crew: OneByOne()) { .goOn }
    #expect(trials.map { $0.behaviour != nil } == [isSlow])
  }

  /// Method: random designs with rows, under a random fault and random pairs of holds.
  @Test func `holds that join a snapshot do what they would have done from the start`() {
    Law.check(Sweep.seeds(200), minimumPercent: 100) { seed in
      let text = RandomRows.text(seed: seed)
      let design = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
      let setup = RunSetup(Deployment(design, logs: .ideal), load: design.usualLoad, seed: 1, thinsRepeats: true)
      var generator = SeededGenerator(seed: seed)
      func pick<Element>(_ all: [Element]) -> Element { all[Int(generator.next(below: UInt64(all.count)))] }
      let path = ExecutionPath(.init(), number: 0, setup) { .goOn }
      let fault = pick(path.sites).offer.fault
      var base = OrderedRun(setup.start([fault], .none))
      let snapshots = (0..<300).map { step in
        base.finish(atStep: step) { .goOn }
        return base
      }
      let gates = base.order.events.compactMap(\.gate)
      for _ in 0..<10 {
        let holds = [pick(gates), pick(gates)].map { gate in
          let kind = FaultKind.hold(setup.menu.end(gate.machine), until: pick(base.order.events).access?.step, times: 1)
          return setup.menu.offer(kind, gate.point, gate.nth, .init(.hold, 0)).fault
        }
        var resumed = OrderedRun.resuming(snapshots, under: holds)
        resumed.finish(atStep: 2_000) { .goOn }
        var whole = setup.start([fault] + holds, .none)
        whole.finish(atStep: 2_000)
        let context: Comment = "\(whole.faults.map(\.text))\n\(text)"
        #expect(summary(of: resumed.execution) == summary(of: whole), context)
      }
      return .checked
    }
  }

  /// Method: random designs with rows, every second one under a fault, against a search that makes every run.
  @Test func `forking and reusing the runs of holds changes nothing but the work`() throws {
    var saved = 0
    Law.check(Sweep.seeds(200), minimumPercent: 100) { seed in
      let text = RandomRows.text(seed: seed)
      let design = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
      let reusing = search(design, seed: seed, reusesRuns: true)
      let reference = search(design, seed: seed, reusesRuns: false)
      #expect(reusing.summary == reference.summary, "\(text)")
      saved += reference.work - reusing.work
      return .checked
    }
    #expect(saved > 0)
  }

  private func search(_ design: Graph, seed: UInt64, reusesRuns: Bool) -> (summary: String, work: Int) {
    let setup = RunSetup(Deployment(design, logs: .ideal), load: design.usualLoad, seed: 1, thinsRepeats: true)
    let sites = ExecutionPath(.init(), number: 0, setup) { .goOn }.sites
      .filter { !$0.offer.isLong && $0.offer.fault.kind.isFiniteOutage }
    let faults = seed.isMultiple(of: 2) ? [] : [sites[Int(seed) % sites.count].offer.fault]
    var run = setup.start(faults, .none)
    run.finish { .goOn }
    var search = RaceSearch(setup)
    search.reusesRuns = reusesRuns
    let work = Atomic(0)
    let base = SearchTally.Run(run, faults: faults, ranks: [], seed: 1, choices: .none, way: 0)
    let crew: any Crew = reusesRuns ? Backwards() : OneByOne()
    let result = search.explore(base, within: faults.isEmpty ? .withoutFault : .withFault(), crew: crew) { _ in
      work.add(1, ordering: .relaxed)
      return .goOn
    }
    let tally = result.tally
    let holds = (tally.findings.map(\.faults) + result.newPaths).map { $0.map(\.text) }
    let extent = "\(tally.runs) \(tally.steps) \(tally.isComplete) \(tally.omissions) \(tally.coverage)"
    return ("\(extent) \(result.report) \(holds)", work.load(ordering: .relaxed))
  }
}
