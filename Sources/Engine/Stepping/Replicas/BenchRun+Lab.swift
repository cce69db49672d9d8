import Documents
import GraphFile
public import LabEngine
public import LogBench
import ProgressGraph
import Tracing

extension Lab {
  /// A log alone. No other command than the lab can judge it, so `load` does not read its text.
  public static func load(_ recipe: BenchRecipe, file: String) throws(BenchRefusal) -> LoadedGraph {
    let (graph, source) = (try Graph(alone: recipe), SourceText(file: file, bytes: Array(recipe.text.utf8)))
    let decoded = Decoded(graph: graph, diagnostics: [], sources: SourceMap(source: source), source: source)
    return LoadedGraph(file: file, graph: graph, diagnostics: [], decoded: decoded)
  }
}

extension Graph {
  /// The graph under which a log runs alone.
  fileprivate init(alone recipe: BenchRecipe) throws(BenchRefusal) {
    let (run, kind) = (try BenchRun(recipe), recipe.order.kind)
    guard let runs = LogProtocol(rawValue: kind.rawValue) else { preconditionFailure("both have the same names") }
    // A virtual log takes as long to recover as the protocol of its loglets.
    let loglet = recipe.order.settings.filter { $0.name == "loglet" }
    var log = LogSpecification(protocol: runs, settings: loglet.map { .init(key: $0.name, value: .word($0.value)) })
    log.alone = LogAlone(recipe: recipe.text, machines: run.machines, weakened: run.weakened, bench: run)
    var channel = Channel(name: kind.rawValue, kind: .queue)
    channel.log = log
    self.init(name: kind.rawValue)
    (channels, summary) = ([channel], kind.title)
  }
}

extension Execution {
  /// Nil for a design.
  var bench: BenchRun? { standaloneLog.flatMap { $0 as? BenchRun } }
}

extension LabBranch {
  /// Of a log alone.
  var violation: BenchRun.Violation? { standaloneLog.flatMap { $0 as? BenchRun }?.violation }
}
