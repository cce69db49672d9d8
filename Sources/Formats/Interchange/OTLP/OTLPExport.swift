import Documents
import GraphNodes
package import LabEngine
import Primitives
import ProgressGraph
package import Results
import Stepping
import Tracing

/// A run as OpenTelemetry spans, in the JSON lines of the Collector's file exporter.
package enum OTLPExport {
  /// The SDKs' default size of a batch.
  private static let spansPerLine = 512

  /// Executes a plan. The result is empty for a design that could not be read, and for a run that `pace` stops.
  package static func bytes(
    of loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions, style: SpanStyle = .parent,
    pace: () -> Pace = { .goOn }
  ) -> [UInt8] {
    loaded.graph.map { bytes(of: RunRecipe(plan: plan), in: $0, options, style: style, pace: pace) } ?? []
  }

  package static func bytes(of record: RunRecord, style: SpanStyle = .parent) -> [UInt8] {
    let recipe = record.session.recipe(of: record.history.current)
    return bytes(of: recipe, in: record.graph, record.session.options, style: style) { .goOn }
  }

  private static func bytes(
    of recipe: RunRecipe, in graph: Graph, _ options: RunOptions, style: SpanStyle, pace: () -> Pace
  ) -> [UInt8] {
    let deployment = Deployment(graph, logs: options.logs.deployed)
    guard let run = RunAttempts(of: recipe, in: deployment, seed: options.seed, pace: pace) else { return [] }
    // The ids of different runs differ, so that a reader does not drop the spans of one as copies.
    var salt = Fingerprinter()
    salt.feed(options.seed)
    for name in [graph.name, recipe.plan.name] + recipe.plan.faults.map(\.text) { salt.feed(name: name) }
    for entry in run.entries { salt.feed(numbers: entry.step?.index ?? -1, Int(entry.end.nanoseconds)) }
    var tracer = RunTracer(run, style: style, salt: salt.value)
    var (bytes, batch): ([UInt8], [ExportedSpan]) = ([], [])
    for entry in run.entries.indices {
      batch += tracer.spans(of: entry)
      guard batch.count >= spansPerLine else { continue }
      guard pace() == .goOn else { return [] }
      bytes += line(of: batch, in: deployment).utf8
      batch = []
    }
    if !batch.isEmpty || bytes.isEmpty { bytes += line(of: batch, in: deployment).utf8 }
    return bytes
  }

  private static func line(of spans: [ExportedSpan], in deployment: Deployment) -> String {
    let byMachine = Dictionary(grouping: spans, by: \.machine)
    let resources = eachOnce(spans.map(\.machine)).map { machine in
      let own = byMachine[machine] ?? []
      let names = Set(own.map(\.scope))
      let scopes = names.sorted().map { scope in
        let list = own.filter { $0.scope == scope }.map(\.json).joined(separator: ",")
        return #"{"scope":{"name":"\#(scope)"},"spans":[\#(list)]}"#
      }
      let node = deployment.node(at: machine).map { deployment.graph[$0].name } ?? ""
      let service = ExportedSpan.Attribute("service.name", node).json
      let instance = ExportedSpan.Attribute("service.instance.id", "\(node)#\(deployment.instance(at: machine) ?? 1)")
      let resource = #"{"attributes":[\#(service),\#(instance.json)]}"#
      return #"{"resource":\#(resource),"scopeSpans":[\#(scopes.joined(separator: ","))]}"#
    }
    return #"{"resourceSpans":[\#(resources.joined(separator: ","))]}"# + "\n"
  }
}

/// How exported spans tie a consumer to its producer.
public enum SpanStyle: String, CaseIterable, Sendable {
  case parent
  /// The consumer starts a trace, and links to the producer.
  case links
  /// The consumer starts a trace, and shares only the message id. Attributes have their old names.
  case ids
  /// As the usual instrumentation of each product and engine does it.
  case library
}
