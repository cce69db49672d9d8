public import CouplingRuns
public import LabEngine
public import Primitives
import ProgressGraph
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
  /// The codes that single faults cause; nil unless `searchSingleFaults` has run to its end.
  private(set) var forecast: [AnomalyCode]?

  /// - Parameter pace: as for `CouplingStudy`, and with nil during the search for limits.
  public init(
    _ loaded: LoadedGraph, _ options: RunOptions, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable (Int?, Int) -> Pace
  ) {
    design = Lab.report(on: loaded)
    settings.seed = options.seed
    settings.logs = options.logs
    guard let graph = loaded.graph else { return }
    let places = graph.outagePlaces.count
    study = CouplingStudy(measuring: graph, options, pace: pace)
    limits = OutageLimits(measuring: graph, options, crew: crew) { pace(nil, places) }
  }

  public init(unreadable report: GraphReport) { design = report }

  /// Only the JSON needs this, and it can cost as much as a check.
  public mutating func searchSingleFaults(_ options: RunOptions, pace: @escaping @Sendable () -> Pace) {
    forecast = study.flatMap { CouplingStudy.singleFaultCodes(of: $0.graph, options, pace: pace) }
  }
}
