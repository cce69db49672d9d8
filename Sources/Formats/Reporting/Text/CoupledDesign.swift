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

  /// - Parameter pace: as for `CouplingStudy`, and with nil during the search for limits.
  public init(_ loaded: LoadedGraph, _ options: RunOptions, pace: @escaping (Int?, Int) -> Pace) {
    design = Lab.report(on: loaded)
    settings.seed = options.seed
    settings.logs = options.logs
    guard let graph = loaded.graph else { return }
    let places = graph.outagePlaces.count
    study = CouplingStudy(measuring: graph, options, pace: pace)
    limits = OutageLimits(measuring: graph, options) { pace(nil, places) }
  }

  public init(unreadable report: GraphReport) { design = report }
}
