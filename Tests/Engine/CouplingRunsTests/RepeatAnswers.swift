import Checking
import CouplingAnalysis
import CouplingRuns
import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

/// What `coupling`, the map and the search of `check` say about the repeats of one design.
final class RepeatAnswers {
  let graph: Graph
  let study: CouplingStudy
  let search: SearchReport
  let map: [Diagram.Step]
  /// Each effect that a run of the search has repeated, once for each run. Messages are left out.
  let repeats: [(effect: String, run: RunSpecification)]

  init(_ text: String, stateLimit: Int? = nil) throws {
    let (loaded, graph) = try load(text)
    var options = CheckOptions(run: RunOptions(logs: .ideal), stateLimit: stateLimit)
    options.notesHarms = true
    options.isTraced = false
    self.graph = graph
    study = CouplingStudy(measuring: graph, options.run)
    search = try #require(Lab.check(loaded, options).search)
    map = Diagram(mapOf: graph).boxes.flatMap(\.steps)
    repeats = search.harms.flatMap { run in
      run.harms.filter { $0.failure.code == .dup }.map { ($0.failure.subject, run.run) }
    }
  }

  var servers: [NodeID] { graph.nodeIDs.filter { graph[$0].kind != .client } }

  func isTable(_ name: String) -> Bool { graph.channels.contains { $0.kind == .table && $0.name == name } }

  /// True for a run of a single request, without a race.
  func isOneRequest(_ run: RunSpecification) -> Bool {
    let isSingle = graph.usualLoad.count == 1 || run.same == []
    return isSingle && run.starts?.count ?? 1 == 1 && !run.faults.contains { $0.text.hasPrefix("{hold") }
  }

  /// The writes, effects, calls to externals and messages that are counted under this name.
  func steps(named name: String) -> [StepID] {
    graph.stepIDs.filter { (self.name(of: $0) ?? graph[$0].verb.output.map { graph[$0].name }) == name }
  }

  func name(of step: StepID) -> String? {
    guard let callee = graph[step].verb.callee else { return graph[step].effect.map { graph[$0] } }
    return graph[callee].steps.isEmpty ? graph[graph[callee].node].name : nil
  }
}
