import GraphDrawing
import Interchange
import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

/// What an import made of some texts: a graph file that loads and whose run comes to an end.
struct Imported {
  let text: String
  let graph: Graph
  /// `line: message`, in the order of the files.
  let remarks: [String]
  /// What goes wrong although nothing fails.
  let calm: [AnomalyCode]

  init(
    _ texts: [String], from source: DesignImport.Source? = nil, name: String = "design", beside: [String: String] = [:]
  ) throws {
    let files = texts.map { DesignImport.File(name: "\(name).in", bytes: Array($0.utf8)) }
    let result = DesignImport(files, from: source) { beside[$0].map { Array($0.utf8) } }
    remarks = result.remarks.map { "\($0.note.line): \($0.note.message)" }
    text = try #require(result.text, "\(remarks)")
    let loaded = Lab.load(Array(text.utf8), file: "\(name).yaml")
    graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message)) in\n\(text)")
    let report = Lab.run(loaded, .calm(of: graph), RunOptions(seed: 1, logs: .ideal))
    #expect(report.scenarios.first?.isEndless == false, "it never rests:\n\(text)")
    calm = report.scenarios.first?.outcome ?? []
  }

  /// Those of these passages that the graph file does not have.
  func lacking(_ passages: [String]) -> [String] { passages.filter { !text.contains($0) } }

  /// All links but those of the client that only the import knows.
  var drawn: [String] { links(graph).filter { !$0.hasPrefix("outside ") } }
}

/// The links of a design by names: what a drawing of it shows.
func links(_ graph: Graph) -> [String] { Diagram(graph).adjacencyList().sorted() }
