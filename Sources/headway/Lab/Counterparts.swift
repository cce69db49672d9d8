import ArgumentParser
import Checking
import LabEngine
import LabUI
import LogBench
import Primitives
import ProgressGraph
import Results
import Stepping
import Text

/// Finds and opens designs to show beside the one that is open in the lab.
enum Counterparts {
  /// Other designs in or below the folder of `path`, ranked by shared node names, since faults refer to nodes by name.
  static func near(_ path: String?, like graph: Graph, pace: () -> Pace) -> [(path: String, summary: String)] {
    guard graph.logAlone == nil else {
      return BenchKind.allCases.map { ($0.rawValue, $0.title) }
    }
    let folder = GraphPaths.folder(of: path ?? "")
    let own = path.flatMap(GraphPaths.real)
    let names = Set(graph.nodes.map(\.name))
    var listed = 0
    // Limit the number of folders scanned, because the design may be in a large folder such as a home directory.
    let files = GraphPaths.designs(below: folder.isEmpty ? "." : folder) { folder throws(InputFile.Failure) in
      listed += 1
      return listed > mostRead ? [] : try GraphPaths.entries(of: folder)
    }
    let nearest = files.filter { GraphPaths.real($0) != own }.sorted { $0.count { $0 == "/" } < $1.count { $0 == "/" } }
    let designs = nearest.prefix(mostRead).compactMap { path -> (path: String, graph: Graph, shared: Int)? in
      guard pace() == .goOn, let other = try? load(path).graph else { return nil }
      return (path, other, other.nodes.count { names.contains($0.name) })
    }
    return designs.filter { $0.shared > 0 }.sorted { $0.shared > $1.shared }.prefix(9).map {
      ($0.path, $0.graph.summary)
    }
  }

  /// Beside a log alone, `path` names a protocol. Both lose their leader, unless the session has a fault already.
  ///
  /// - Parameter choosesRun: true if the command line names no run, so that two designs get an outage and traffic.
  static func open(_ path: String, following session: inout LabSession, _ options: RunOptions, choosesRun: Bool = false)
    throws(CommandFailure) -> Counterpart
  {
    var log: LogOpening?
    if session.graph.logAlone != nil {
      log = try LogOpening(LogOpening.path(of: try LogRequest.kind(named: path)), nil)
      if session.isUndisturbed, let plan = session.planLosingLeader { session.start(plan) }
    }
    let loaded = if let log { log.loaded } else { try load(path) }
    guard let graph = loaded.graph else {
      let mistake = loaded.diagnostics.first { $0.severity == .error }
      throw .cannot(
        mistake.map { "\(path):\($0.span.line):\($0.span.column): \($0.message)" } ?? "'\(path)' cannot be executed")
    }
    let other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(loaded))
    let counterpart = Counterpart(other, file: loaded.file, following: session)
    guard choosesRun, log == nil, session.isOnStandardRun else { return counterpart }
    return contrast(counterpart, with: &session, options) { Interruption.signal == nil ? .goOn : .stop }
  }

  /// Moves both designs to a run in which they differ: an outage under traffic, or else a scenario or a suspect.
  ///
  /// - Parameter prefersOutage: false to try the outage last, as for an edit that is meant to end one of the suspects.
  static func contrast(
    _ other: Counterpart, with session: inout LabSession, suspects: [RunSpecification] = [],
    prefersOutage: Bool = true, _ options: RunOptions, pace: () -> Pace
  ) -> Counterpart {
    let outage = session.outage(sharedWith: other.session, pace: pace)
    let difference = outage?.difference ?? 0
    // One or two requests at the edge of an outage differ by their timing alone.
    let found =
      difference > 2 && prefersOutage
      ? nil : Lab.run(differingIn: session.graph, and: other.session.graph, suspects: suspects, options, pace: pace)
    session.start(found ?? outage?.plan ?? .calm(of: session.graph))
    var result = Counterpart(other.session, file: other.file, following: session)
    let preview: SimInstant = found == nil && outage != nil ? LabSession.sharedOutage.upperBound : .distantFuture
    result.preview = preview
    session.go(before: preview)
    if found == nil, difference == 0 {
      result.remark = remark(onEqual: session.graph, and: other.session.graph, sharesNode: outage != nil)
    }
    return result
  }

  /// A fault of a part that only one design has was not tried on both, and may well tell them apart.
  private static func remark(onEqual own: Graph, and other: Graph, sharesNode: Bool) -> String {
    let names = [own, other].map { $0.nodes.map(\.name) + $0.channels.map(\.name) }
    let unshared = names[0].filter { !names[1].contains($0) } + names[1].filter { !names[0].contains($0) }
    guard !unshared.isEmpty else { return "the two end alike in each scenario, crash and outage that was tried" }
    return (sharesNode ? "the two end alike in what was tried; " : "")
      + "only one design has \(enumerated(unshared, limit: 3)), so faults there are not compared"
  }

  private static let mostRead = 200

  private static func load(_ path: String) throws(CommandFailure) -> LoadedGraph {
    switch GraphInput.read(.file(path: path)) {
    case .text(let bytes, let file): return GraphInput.load(bytes, file: file, from: .file(path: path))
    case .unreadable(let report):
      throw .cannot("\(path): \(report.diagnostics.first?.message ?? "cannot read this file")")
    }
  }
}

extension ArgumentHelp {
  static var beside: ArgumentHelp {
    ArgumentHelp("Compare with this design, under the same faults or else an outage.", valueName: "graph")
  }
}
