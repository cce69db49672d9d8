import GraphFile
public import LabEngine
import ProgressGraph
public import Results

/// A design with the defaults of its real clients.
extension LoadedGraph {
  /// The defaults that can be tried. Infrastructure files have none, since their code was not read.
  public var openDefaultNames: [DefaultName] {
    guard let graph, !graph.isOnPlatform else { return [] }
    return decoded.openDefaults.map(DefaultWords(graph: graph).name)
  }

  /// The design with these defaults written into its text; nil if one is not among `openDefaultNames`.
  public func withRealDefaults(_ names: [DefaultName]) -> LoadedGraph? {
    guard !names.isEmpty else { return self }
    let open = openDefaultNames
    guard names.allSatisfy(open.contains) else { return nil }
    let chosen = zip(decoded.openDefaults, open).filter { names.contains($1) }.map(\.0)
    return Lab.load(DefaultEdits(chosen, in: decoded).bytes, file: file).quoting(except: decoded.source.unquoted)
  }

  /// `GraphReport.untriedDefaults` before any trial.
  package var untriedDefaults: [String]? {
    let clauses = graph.map { DefaultWords(graph: $0).assumptions(decoded.openDefaults) } ?? []
    return clauses.isEmpty ? nil : clauses
  }

  var clientAssumptions: [String] { graph.map { DefaultWords(graph: $0).assumptions(decoded.openClientSends) } ?? [] }

  /// Names the transactions in which nothing but the default of `dedup` prevents a repeat.
  var inboxAssumptions: [String] {
    guard let graph, case let open = decoded.openTransactions, !open.isEmpty else { return [] }
    let protections = Protections(GraphIndex(graph))
    let inboxes = open.filter { graph.steps(in: $0).contains { protections[$0] == .inbox } }
    return inboxes.isEmpty ? [] : [DefaultWords(graph: graph).assumption(aboutInboxes: inboxes)]
  }

  /// Keeps the text, so that what a trial finds points into the user's file.
  func running(with defaults: [OpenDefault]) -> LoadedGraph? {
    var edited = decoded
    edited.graph = DefaultEdits(defaults, in: decoded).graph
    return edited.graph.map { LoadedGraph(file: file, graph: $0, diagnostics: [], decoded: edited) }
  }
}
