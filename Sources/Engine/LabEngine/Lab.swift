import ClusterModel
import DesignRules
package import GraphFile
package import GraphNodes
import Infrastructure
import LabWorld
import Primitives
public import ProgressGraph
import Properties
public import Results

/// A graph file as the engine works with it: the graph, where everything stands in the file, and what the reader says.
public final class LoadedGraph: Sendable {
  /// As it is to be printed.
  public let file: String
  /// Nil exactly when there is an error among the diagnostics: the file cannot be read, or asks for what this version
  /// does not execute.
  public let graph: Graph?
  public let diagnostics: [Diagnostic]
  package let decoded: Decoded

  package init(file: String, graph: Graph?, diagnostics: [Diagnostic], decoded: Decoded) {
    (self.file, self.graph, self.diagnostics) = (file, graph, diagnostics)
    self.decoded = decoded
  }

  /// The file's text, as it was read.
  public var text: String { decoded.platform?.storedBundle == nil ? decoded.source.text : storedText }

  /// What runs, sessions and shards store. Unlike `text`, it has no citations, and only the model of templates.
  ///
  /// The model is encoded on each call.
  public var storedText: String { String(decoding: Infrastructure.storedBytes(of: decoded), as: UTF8.self) }

  /// The design as it is read back from `storedText`, which then needs no encoding.
  public var stored: LoadedGraph { decoded.platform == nil ? self : Lab.load(Array(storedText.utf8), file: file) }

  /// The graph's name; the file's name without its ending where it could not be read.
  public var name: String {
    if let graph = decoded.graph { return graph.name }
    let last = file.split(separator: "/").last.map(String.init) ?? file
    return last.hasSuffix(".yaml") ? String(last.dropLast(5)) : last
  }

  /// True where the two differ only in what no run depends on: comments, layout, summaries, waivers, budgets.
  public func runsLike(_ other: LoadedGraph) -> Bool {
    func bare(_ graph: Graph) -> Graph {
      var graph = graph
      (graph.summary, graph.waivers, graph.budgets) = ("", [], [])
      for position in graph.scenarios.indices { graph.scenarios[position].summary = "" }
      return graph
    }
    return graph.map(bare) == other.graph.map(bare)
  }
}

/// How a graph is executed.
public struct RunOptions: Equatable, Sendable {
  public var seed: UInt64
  public var logs: LogChoice

  public init(seed: UInt64 = 1, logs: LogChoice = .replicated) {
    self.seed = seed
    self.logs = logs
  }
}

/// The verbs of the laboratory. Each takes values and gives a value; nothing here reads a file or a clock.
public enum Lab {
  /// Reads a graph.
  public static func load(_ bytes: [UInt8], file: String) -> LoadedGraph {
    load(Infrastructure.decode(bytes, file: file), file: file)
  }

  package static func load(_ decoded: Decoded, file: String) -> LoadedGraph {
    let decoded = decoded.rejectingUnknownWaivers()
    var lines = QuotedLines(source: decoded.source)
    // The reader does not know all default expectations.
    let diagnostics = decoded.diagnostics.filter {
      $0.code != DiagnosticCode.nothingExpected.rawValue || decoded.graph.map(Expectation.all)?.isEmpty != false
    }
    return LoadedGraph(
      file: file, graph: decoded.graph,
      diagnostics: diagnostics.map { lines.quote($0) }, decoded: decoded)
  }

  /// The report of a graph that nothing was asked of yet.
  public static func report(on loaded: LoadedGraph) -> GraphReport {
    var report = GraphReport(file: loaded.file, name: loaded.name)
    report.checks = [.load]
    report.diagnostics = loaded.diagnostics
    if case let includes = loaded.includes, !includes.isEmpty { report.includes = includes }
    return report
  }
}

extension Lab {
  /// The format of graph files as a JSON Schema (draft 7).
  public static func jsonSchema() -> String { GraphReader.jsonSchema() }

  /// True for a day as an `until` of a graph file may name it.
  public static func isDate(_ text: String) -> Bool { GraphReader.isDate(text) }
}

extension LogChoice {
  package var deployed: Deployment.LogChoice {
    switch self {
    case .ideal: .ideal
    case .replicated: .replicated
    }
  }
}
