public import CouplingRuns
public import LabEngine
public import Results

/// A graph with its coupling, or with what kept it from being read.
public struct CoupledDesign: Sendable {
  public var design: GraphReport
  /// Nil for a graph that could not be read.
  public var study: CouplingStudy?
  /// The same as a check reports.
  var limits = OutageLimits()
  /// The seed and logs that commands need to repeat its runs.
  var settings = Report(command: .check, seed: 1, logs: .replicated)

  public init(_ loaded: LoadedGraph, _ options: RunOptions, pace: @escaping (Int, Int) -> Pace) {
    design = Lab.report(on: loaded)
    settings.seed = options.seed
    settings.logs = options.logs
    guard let graph = loaded.graph else { return }
    let places = graph.outagePlaces.count
    limits = OutageLimits(measuring: graph, options) { pace(0, places) }
    study = CouplingStudy(measuring: graph, options, pace: pace)
  }

  public init(unreadable report: GraphReport) { design = report }
}
