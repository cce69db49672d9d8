import EngineTesting
import Glibc
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import LabEngine
@testable import Searching

/// No design that passes the search fails under a single fault that the search did not try.
///
/// Method: random designs are searched, and those that pass are run under faults with arbitrary points and durations.
/// `HEADWAY_DESIGNS=5000` runs that many and prints the counts.
@Suite struct PassHoldsTests {
  private static let asked = getenv("HEADWAY_DESIGNS").flatMap { Int(String(cString: $0)) }
  private static let designs = asked ?? Sweep.count(300)
  private static let batch = 10
  private static let faultsPerDesign = 100

  @Test(arguments: Array(stride(from: 0, to: designs, by: batch)))
  func `a design that passes holds under any one fault`(first: Int) throws {
    var (passed, injected) = (0, 0)
    for seed in UInt64(first)..<UInt64(first + Self.batch) {
      guard let count = try Self.injectedFaults(seed: seed) else { continue }
      passed += 1
      injected += count
    }
    guard Self.asked == nil else {
      return print("designs \(Self.batch), passed \(passed), faults injected \(injected)")
    }
    #expect(passed > 0 && injected > 0, "a batch in which nothing passes shows nothing")
  }

  /// The heuristics that only large designs get.
  enum Selector: CaseIterable {
    case representatives, section
  }

  /// Method: the heuristic is forced on. The search of every fault is the reference, and the test above checks that.
  @Test(arguments: Selector.allCases)
  func `a heuristic misses no kind of violation`(selector: Selector) throws {
    var omissions = Omissions()
    for seed in 0..<UInt64(Self.designs / 2) {
      let (deployment, text) = try Self.design(seed: seed, isBranching: selector == .section && seed.isMultiple(of: 2))
      var reduced = FaultSearch(deployment, Self.options(selector, for: deployment.graph))
      reduced.run()
      let omitted = reduced.tally.omissions
      guard reduced.isComplete,
        omitted[.symmetry] + omitted[.knownOutcome] + omitted[.outageLength] + omitted[.otherSection] > 0
      else { continue }
      omissions.merge(omitted)
      var whole = FaultSearch(deployment, SearchOptions(seed: 1))
      whole.run()
      // A file can declare a code, so any code that is missed could be a wrong PASS.
      let found = reduced.findings.map(\.anomaly?.code)
      let missed = whole.findings.filter { !found.contains($0.anomaly?.code) }
      #expect(missed.map { $0.faults.map(\.text) } == [], "seed \(seed)\n\(text)")
    }
    #expect(omissions[selector == .section ? .knownOutcome : .symmetry] > 0, "the heuristic never applied")
  }

  private static func options(_ selector: Selector, for graph: Graph) -> SearchOptions {
    var options = SearchOptions(seed: 1)
    switch selector {
    case .representatives: options.mostActions = 0
    case .section:
      options.scope = FaultScope(
        targets: Set(graph.nodes.map(\.name) + graph.channels.map(\.name)), load: graph.usualLoad,
        mostRepeated: graph.expectations.ordered.isEmpty ? 0 : .max, isEvidenceOnly: false)
    }
    return options
  }

  /// A state machine with two paths, as sections have them. A task without a key is a mistake if it can be repeated.
  private static func branching(seed: UInt64) -> String {
    var generator = SeededGenerator(seed: seed)
    let calls = (0..<4).map { "{call: task\($0), retry: \(generator.next(below: 3))}" }
    let tasks = (0..<4).map {
      "  task\($0): {do: [{write: row\($0)\(generator.next(below: 5) > 0 ? ", key: id" : "")}]}"
    }
    return """
      nodes:
        web: {kind: client, do: [{call: flow}]}
        flow:
          work: durable
          do: [\(calls[0]), {choose: {left: [\(calls[1])], right: [\(calls[2])]}}, \(calls[3])]
      \(tasks.joined(separator: "\n"))
      expect: {never: [DUP]}
      """
  }

  private static func design(seed: UInt64, isBranching: Bool = false) throws -> (Deployment, text: String) {
    let plain = seed % 10 == 9 ? RandomSystem.text(seed: seed) : RandomWorkflow.text(seed: seed)
    let text = isBranching ? branching(seed: seed) : plain
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    return (Deployment(graph, logs: seed % 3 == 0 ? .replicated : .ideal), text)
  }

  /// Nil for a design that does not pass.
  private static func injectedFaults(seed: UInt64) throws -> Int? {
    let (deployment, text) = try design(seed: seed)
    let graph = deployment.graph
    var search = FaultSearch(deployment, SearchOptions(seed: 1))
    search.run()
    guard search.isComplete, search.findings.isEmpty else { return nil }
    var faults = ArbitraryFaults(deployment, calmLength: search.longestPath ?? .zero, seed: seed)
    var injected = 0
    for _ in 0..<faultsPerDesign {
      let fault = faults.next()
      var run = Execution(deployment, load: deployment.graph.usualLoad, faults: [fault], seed: 1)
      run.finish()
      if run.unstruck.isEmpty { injected += 1 }
      let judgement = run.judgement
      let broken = judgement.expectations.filter { !$0.holds }.map { $0.expectation.name(in: graph) }
      #expect(broken.isEmpty, "seed \(seed): \(fault.text) shows \(judgement.outcome)\n\(text)")
    }
    return injected
  }
}
