import EngineTesting
import GraphFile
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
@Suite struct PassHoldsTests {
  private static let faultsPerDesign = 100

  @Test func `a design that passes holds under any one fault`() {
    Law.check(Sweep.designs(300), minimumPercent: 30, enough: 16) { seed in
      let (deployment, text) = try Self.design(seed: seed)
      return try Self.checkPass(of: deployment, text, seed: seed)
    }
  }

  /// A tolerated fault must not stand for one that the same entry does not accept.
  @Test func `a design that passes by a tolerance holds under any one fault`() {
    Law.check(Sweep.designs(300, small: 9), minimumPercent: 30) { seed in
      let text = seed % 3 == 2 ? RandomWorkflow.text(seed: seed) : Self.impatient(seed: seed)
      var graph = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph, "\(text)")
      var generator = SeededGenerator(seed: seed).fork(label: "under")
      let under = FaultCondition.allCases.filter { condition in
        let isUsual = condition == .longOutage || condition == .fault(.poison)
        return generator.next(below: 8) < (isUsual ? 7 : 1)
      }
      guard !under.isEmpty else { return .skipped("no fault is tolerated") }
      graph.expectations.tolerate.append(.init(anomaly: nil, subject: nil, under: under, because: "rare"))
      let context = "\(text)\n# tolerates all under \(under.map(\.rawValue))"
      return try Self.checkPass(of: Deployment(graph, logs: .ideal), context, seed: seed)
    }
  }

  /// A queue without dead letters, which loses work after an outage of seconds or of minutes.
  private static func impatient(seed: UInt64) -> String {
    var generator = SeededGenerator(seed: seed)
    func pick(_ words: String...) -> String { words[Int(generator.next(below: UInt64(words.count)))] }
    return """
      channels:
        jobs: {kind: queue, lease: \(pick("2s", "10s", "30s")), max_deliveries: \(pick("2", "3", "5"))}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker:
          trigger: jobs
          do: [{call: pay, timeout: \(pick("200ms", "1s", "3s")), retry: \(pick("0", "1"))}, {effect: mail, key: id}]
        pay: {concurrency: \(pick("1", "4")), do: [\(pick("{read: card}", "{effect: charge, key: id}"))]}
      expect: {once: [mail]}
      """
  }

  /// The heuristics that only large designs get.
  enum Selector: CaseIterable {
    case representatives, section
  }

  /// Method: the heuristic is forced on. The search of every fault is the reference, and the test above checks that.
  @Test(arguments: Selector.allCases)
  func `a heuristic misses no kind of violation`(selector: Selector) throws {
    var omissions = Omissions()
    Law.check(Sweep.designs(150, small: 5), minimumPercent: 20, enough: 10, label: "\(selector)") { seed in
      let (deployment, text) = try Self.design(seed: seed, suiting: selector)
      var reduced = FaultSearch(deployment, Self.options(selector, for: deployment.graph))
      reduced.run()
      let omitted = reduced.tally.omissions
      guard reduced.isComplete else { return .skipped("the search is incomplete") }
      guard omitted[.symmetry] + omitted[.knownOutcome] + omitted[.outageLength] + omitted[.otherSection] > 0
      else { return .skipped("no fault was left out") }
      omissions.merge(omitted)
      var whole = FaultSearch(deployment, SearchOptions(seed: 1))
      whole.run()
      // A file can declare a code, so any code that is missed could be a wrong PASS.
      let found = reduced.findings.map(\.anomaly?.code)
      let missed = whole.findings.filter { !found.contains($0.anomaly?.code) }
      #expect(missed.map { $0.faults.map(\.text) } == [], "seed \(seed)\n\(text)")
      return .checked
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

  /// Adds equal consumers to a `RandomWorkflow`, which seldom has symmetric parts. They may share a mistake.
  private static func addingTwins(to text: String, seed: UInt64) -> String {
    var generator = SeededGenerator(seed: seed).fork(label: "twins")
    let key = generator.next(below: 3) == 0 ? "" : ", key: id"
    let ack = generator.next(below: 3) == 0 ? "before" : "after"
    // Three of each class are representatives, so only a fourth is left out.
    let names = (1...4).map { "twin\($0)" }
    let twins = names.map { "  \($0): {trigger: news, ack: \(ack), do: [{effect: \($0)_note\(key)}]}\n" }
    let client = "  web: {kind: client, do: ["
    return (text.contains("\nchannels:\n") ? text : text + "channels:\n")
      .replacing("\nchannels:\n", with: "\nchannels:\n  news: {kind: topic, dlq: true, redrive: ops}\n")
      .replacing(client, with: twins.joined() + client + "{publish: news}, ")
      .replacing("{once: [", with: "{once: [" + names.map { "\($0)_note, " }.joined())
  }

  private static func design(seed: UInt64, suiting selector: Selector? = nil) throws -> (Deployment, text: String) {
    let plain = seed % 10 == 9 ? RandomSystem.text(seed: seed) : RandomWorkflow.text(seed: seed)
    let text =
      switch selector {
      case .section: seed.isMultiple(of: 2) ? branching(seed: seed) : plain
      case .representatives: seed.isMultiple(of: 4) ? addingTwins(to: plain, seed: seed) : plain
      case nil: plain
      }
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    return (Deployment(graph, logs: seed % 3 == 0 ? .replicated : .ideal), text)
  }

  /// Slowness has two lengths, and arbitrary ones seldom lie on different sides of the end of a short fault.
  private static func slowdowns(in graph: Graph) throws -> [Fault] {
    let workers = graph.nodes.filter { $0.kind != .client && !$0.isManaged && !$0.handlers.isEmpty }
    let lengths = [
      "by: 1500ms, for: 5s", "by: 1500ms, for: 1h", "by: 4s, for: 5s", "by: 4s, for: 1h", "by: 1h, for: 4s",
    ]
    return try workers.flatMap { node in
      try lengths.map { try GraphReader.decodeFault("{slow: \(node.name), \($0)}", in: graph).get() }
    }
  }

  private static func checkPass(of deployment: Deployment, _ text: String, seed: UInt64) throws -> Law.Outcome {
    let graph = deployment.graph
    var search = FaultSearch(deployment, SearchOptions(seed: 1))
    search.run()
    guard search.findings.isEmpty else { return .skipped("the design fails") }
    guard search.isComplete else { return .skipped("the search is incomplete") }
    var faults = ArbitraryFaults(deployment, calmLength: search.longestPath ?? .zero, seed: seed)
    var injected = 0
    let arbitrary = (0..<faultsPerDesign).map { _ in faults.next() }
    for fault in try arbitrary + (graph.expectations.toleratesByFault ? slowdowns(in: graph) : []) {
      var run = Execution(deployment, load: deployment.graph.usualLoad, faults: [fault], seed: 1)
      run.finish()
      if run.unstruck.isEmpty { injected += 1 }
      let judgement = run.judgement
      let broken = judgement.expectations.filter { !$0.holds }.map { $0.expectation.name(in: graph) }
      #expect(broken.isEmpty, "seed \(seed): \(fault.text) shows \(judgement.outcome)\n\(text)")
    }
    #expect(injected > 0, "seed \(seed): no fault struck")
    return .checked
  }
}
