import EngineTesting
import GraphFile
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// A random design under up to two random faults.
struct RandomRun {
  let seed: UInt64
  let text: String
  let graph: Graph
  let plan: RunPlan
  private let loaded: LoadedGraph
  private let logs: LogChoice

  /// - Parameter tolerance: one more entry of `tolerate`. It changes neither the faults nor the trace.
  init(seed: UInt64, tolerating tolerance: String? = nil) throws {
    var generator = SeededGenerator(seed: seed).fork(label: "run")
    let log = generator.next(below: 12) == 0 ? SchemaKeys.randomLog(using: &generator) : nil
    let text = RandomWorkflow.branchingText(seed: seed, log: log)
      .replacing("tolerate: [", with: "tolerate: [" + (tolerance.map { "\($0), " } ?? ""))
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "seed \(seed): \(loaded.diagnostics.map(\.message))\n\(text)")
    let deployment = Deployment(graph, logs: log == nil ? .ideal : .replicated)
    var source = ArbitraryFaults(deployment, calmLength: .milliseconds(80), seed: seed, isBrief: true)
    var faults = [source.next()]
    if generator.next(below: 3) == 0 { faults.append(source.next()) }
    if generator.next(below: 10) == 0 { faults = source.deployOrHold().map { [$0] } ?? [] }
    self.seed = seed
    self.text = text
    self.loaded = loaded
    self.graph = graph
    logs = log == nil ? .ideal : .replicated
    plan = try #require(Lab.plan(graph, scenario: "random", faults: faults))
  }

  /// Nil for a run that is too long to trace, such as one that retries for days.
  func report() -> GraphReport? {
    let report = Lab.run(loaded, plan, RunOptions(seed: seed, logs: logs)) { $0.states < 20_000 ? .goOn : .stop }
    return report.scenarios[0].isComplete ? report : nil
  }

  /// The design, and the command that repeats the run.
  var reproduction: String {
    let faults = plan.faults.map { " --fault '\($0.text)'" }.joined()
    return "\(text)headway run design.yaml --scenario random --seed \(seed) --logs \(logs)\(faults)"
  }
}
