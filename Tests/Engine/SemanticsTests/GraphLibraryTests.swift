import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import LabEngine
@testable import Tracing

/// The scenarios of the library have their declared outcomes on other logs too. `Scripts/check-library` runs them on
/// the logs that the files name.
///
/// Method: the files of `Graphs/` as they are, each scenario run once by the engine.
@Suite struct GraphLibraryTests {
  static let root = Repository.path("Graphs")

  /// The files of the root and of each folder below it: a scenario is a folder, a design a file.
  static let files = folders.flatMap { folder in
    TextFile.names(in: folder, ending: ".yaml").map { "\(folder)/\($0)" }
  }

  static let sample = Sweep.sample(Repository.designs).map { "\(root)/\($0)" }

  static let folders =
    [root] + TextFile.names(in: root, ending: "").filter { !$0.contains(".") }.map { "\(root)/\($0)" }

  @Test(arguments: files) func everyDesignHasASummaryAndDeclaresItsOutcomes(_ file: String) throws {
    let text = try #require(TextFile.read(file))
    let loaded = Lab.load(Array(text.utf8), file: file)
    let graph = try #require(loaded.graph, "\(loaded.diagnostics)")
    #expect(loaded.diagnostics.isEmpty)
    #expect(!graph.summary.isEmpty)
    // Their runs show anomalies that break nothing. To list such a code would excuse it in the search.
    let omitsCodes = ["agent-runs", "saleor-checkout"].contains { file.hasSuffix("\($0)/repaired.yaml") }
    for scenario in graph.scenarios {
      #expect(scenario.outcome != nil || omitsCodes, "\(scenario.name) declares no outcome")
      #expect(scenario.claims.contains { $0.key == "result" }, "\(scenario.name) states no result")
    }
  }

  @Test(arguments: folders.dropFirst()) func theIndexHasEveryFolderAndItsPageEveryDesign(_ folder: String) throws {
    let index = try #require(TextFile.read("\(Self.root)/README.md"))
    #expect(index.contains("?](\(folder.dropFirst(Self.root.count + 1))/README.md)"))
    let items = try #require(TextFile.read("\(folder)/README.md")).split(separator: "\n").filter { $0.hasPrefix("- [") }
    for design in TextFile.names(in: folder, ending: ".yaml") {
      #expect(items.contains { $0.contains("](\(design))") && $0.lowercased().contains("choose this") }, "\(design)")
    }
  }

  @Test func scenariosShowTheSameOnIdealLogs() {
    Law.check(Self.sample, minimumPercent: 50) { file in
      let text = try #require(TextFile.read(file))
      let loaded = Lab.load(Array(text.utf8), file: file)
      let graph = try #require(loaded.graph)
      for scenario in graph.scenarios {
        var outcome = try #require(scenario.outcome)
        // What is told of the replicas of a protocol does not happen to a log that has none.
        if scenario.faults.contains(where: \.breaksReplica) { outcome = [] }
        let run = try LabRun(text, scenario: scenario.name, logs: .ideal)
        #expect(run.codes == Set(outcome), "\(file) \(scenario.name): \(run.outcome) | \(run.details)")
      }
      return graph.scenarios.isEmpty ? .skipped("no scenario") : .checked
    }
  }

  /// Every queue, topic and journal is moved to another protocol. A scenario that breaks a machine of a log is about
  /// the protocol that the file names.
  @Test func scenariosShowTheSameWithOrderAndDataApart() {
    Law.check(
      Self.sample.flatMap { [($0, LogProtocol.sequencedLog), ($0, .objectLog)] }, minimumPercent: 30
    ) { file, kind in
      var log = LogSpecification(protocol: kind)
      // A device sends a reading once the last is stored. At 250 ms each, there is no burst in which two could race.
      if log.protocol == .objectLog, file.hasSuffix("/round-robin.yaml") {
        log.settings = [.init(key: "flush_interval", value: .duration(.milliseconds(1)))]
      }
      let written = Lab.load(Array(try #require(TextFile.read(file)).utf8), file: file)
      var graph = try #require(written.graph)
      // Large designs add no protocol behaviour, only time.
      guard graph.nodes.count < 15 else { return .skipped("15 nodes or more") }
      for channel in graph.channels.indices where graph.channels[channel].log != nil {
        graph.channels[channel].log = log
      }
      for node in graph.nodes.indices where graph.nodes[node].work == .durable { graph.nodes[node].journal = log }
      guard graph.channels.contains(where: { $0.log == log }) || graph.nodes.contains(where: { $0.journal == log })
      else {
        return .skipped("no log")
      }
      let moved = LoadedGraph(file: file, graph: graph, diagnostics: [], decoded: written.decoded)
      for scenario in graph.scenarios where !scenario.faults.contains(where: \.breaksReplica) {
        let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
        let run = try #require(Lab.run(moved, plan, RunOptions(seed: 1, logs: .replicated)).scenarios.first)
        #expect(run.isComplete && run.outcome == scenario.outcome, "\(file) \(scenario.name): \(run.outcome)")
      }
      return .checked
    }
  }
}

extension Fault {
  fileprivate var breaksReplica: Bool {
    switch kind {
    case .crash(.logReplica, _, _), .crash(.journalReplica, _, _), .pause(.logReplica, _), .pause(.journalReplica, _):
      true
    case .crash, .pause, .down, .slow, .skew, .poison, .lostResult, .partition, .message, .deploy, .hold, .redrive:
      false
    }
  }
}
