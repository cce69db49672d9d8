import EngineTesting
import GraphFile
import GraphNodes
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// A random design under up to two random faults.
struct RandomRun {
  let seed: UInt64
  let text: String
  let graph: Graph
  let plan: RunPlan
  let deployment: Deployment
  private let loaded: LoadedGraph
  private let logs: LogChoice

  /// - Parameters:
  ///   - given: replaces the random workflow.
  ///   - tolerance: more entries of `tolerate`. They change neither the faults nor the trace.
  ///   - stated: replaces the random faults.
  init(seed: UInt64, design given: String? = nil, tolerating tolerance: String? = nil, faults stated: [String]? = nil)
    throws
  {
    var generator = Self.generator(seed: seed)
    let (design, log) = given.map { ($0, nil) } ?? Self.design(seed: seed, using: &generator)
    let text = design.replacing("tolerate: [", with: "tolerate: [" + (tolerance.map { "\($0), " } ?? ""))
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "seed \(seed): \(loaded.diagnostics.map(\.message))\n\(text)")
    deployment = Deployment(graph, logs: log == nil ? .ideal : .replicated)
    var source = ArbitraryFaults(deployment, calmLength: .milliseconds(80), seed: seed, isBrief: true)
    var faults = [source.next()]
    if generator.next(below: 3) == 0 { faults.append(source.next()) }
    if generator.next(below: 10) == 0 { faults = source.deployOrHold().map { [$0] } ?? [] }
    // Arbitrary faults seldom let a record expire.
    if text.contains("retention: 1d"), generator.next(below: 4) == 0 {
      faults = [try GraphReader.decodeFault("{crash: n1, at: 0s, restart: 25h}", in: graph).get()]
    }
    if generator.next(below: 8) == 0, faults.first?.kind.keyword.has(.unreachable) == true {
      faults[0].shortensBackoffs = true
      faults[0].text = FaultText(graph: deployment.graph).text(of: faults[0])
    }
    if let stated { faults = try stated.map { try GraphReader.decodeFault($0, in: graph).get() } }
    self.seed = seed
    self.text = text
    self.loaded = loaded
    self.graph = graph
    logs = log == nil ? .ideal : .replicated
    plan = try #require(Lab.plan(graph, scenario: "random", faults: faults))
  }

  /// A design with blocks. Arbitrary faults seldom hit a nested step, so every third run has a crash in mid-work.
  init(blocks seed: UInt64) throws {
    var generator = SeededGenerator(seed: seed).fork(label: "crash")
    let instant = 10 + generator.next(below: 20 << generator.next(below: 7))
    let crash = "{crash: flow, at: \(instant)ms, restart: \(generator.next(below: 2) == 0 ? "50ms" : "3s")}"
    try self.init(seed: seed, design: RandomBlocks.text(seed: seed), faults: seed.isMultiple(of: 3) ? [crash] : nil)
  }

  /// The design alone, which is much quicker to make.
  static func text(seed: UInt64) -> String {
    var generator = generator(seed: seed)
    return design(seed: seed, using: &generator).text
  }

  private static func generator(seed: UInt64) -> SeededGenerator { SeededGenerator(seed: seed).fork(label: "run") }

  private static func design(seed: UInt64, using generator: inout SeededGenerator) -> (text: String, log: String?) {
    let log = generator.next(below: 12) == 0 ? SchemaKeys.randomLog(using: &generator) : nil
    return (RandomWorkflow.branchingText(seed: seed, log: log), log)
  }

  /// Nil for a run that is too long to follow, such as one that retries for days.
  func report() -> GraphReport? {
    let report = Lab.run(loaded, plan, RunOptions(seed: seed, logs: logs), isTold: false) {
      $0.states < 5_000 ? .goOn : .stop
    }
    return report.scenarios[0].isComplete ? report : nil
  }

  /// Fails the test if there are problems.
  func record(_ problems: [String]) {
    if !problems.isEmpty { Issue.record("seed \(seed)\n\(reproduction)\n\(problems.joined(separator: "\n"))") }
  }

  /// The design, and the command that repeats the run.
  var reproduction: String {
    let faults = plan.faults.map { " --fault '\($0.text)'" }.joined()
    return "\(text)headway run design.yaml --scenario random --seed \(seed) --logs \(logs)\(faults)"
  }
}
