import ClusterModel
import EngineTesting
import Exploration
import GraphNodes
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Simulation
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching

/// What the simulator does under any seed is a path of the graph of interleavings.
///
/// Method: the library and random designs with a network of uneven latency, run under several seeds. Each action has to
/// be among those that the rules of the explorer offer at that state, with any number of timers ahead of their turn.
/// A run is followed until a timer fires beyond the load while work is open.
/// Small designs are explored whole in `GraphExplorationTests`.
@Suite struct PathLawTests {
  private func follow(_ text: String, seed: UInt64) throws -> Int {
    let jittered = text.contains("\nnetwork:") ? text : text + "\nnetwork: {latency: 1ms..9ms}\n"
    let deployment = Deployment(try graph(jittered).graph, logs: .ideal)
    var path = GraphRules(deployment).start(GraphRules.Budgets(early: nil))
    var run = Execution(deployment, load: deployment.graph.usualLoad, faults: [], seed: seed)
    // The explorer has no operator (Sources/Engine/Searching/README.md#faults-that-are-not-tried), and seed 19 parks
    // work without a fault.
    run.recoveryMode = .never
    let planned = TimerSchedule(deployment.graph, load: deployment.graph.usualLoad).firings.map(\.firing.root)
    while run.simulator.steps < 400, let action = run.advance() {
      // The explorer offers extra firings only at rest
      // (Tests/Engine/LabEngineTests/README.md#which-work-a-request-owes).
      if case .invoke(_, .tick(let firing)) = action, !planned.contains(firing.root),
        !path.environment.clock.agenda(path.cluster).isAtRest
      {
        break
      }
      try #require(path.take(action) == true, "seed \(seed), step \(run.simulator.steps): \(action)")
    }
    return run.simulator.steps
  }

  @Test func `of every design of the library`() {
    Law.check(Sweep.sample(Files.library), minimumPercent: 100) { name throws in
      for seed in 1...2 as ClosedRange<UInt64> { #expect(try follow(Files.text(name), seed: seed) > 5) }
      return .checked
    }
  }

  @Test func `of a sweep that is slower than its schedule`() throws {
    #expect(try follow(Files.text("invoice-sweep/no-lock.yaml"), seed: 1) > 5)
  }

  @Test func `of random designs`() {
    Law.check(Sweep.seeds(100, small: [0, 1, 2, 3, 4, 19]), minimumPercent: 100) { seed in
      var design = RandomGraph(seed: seed)
      _ = try follow(design.text(), seed: seed)
      return .checked
    }
  }
}
