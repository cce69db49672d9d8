public import CouplingRuns
public import LabEngine
public import Results

/// A graph with its coupling, or with what kept it from being read.
public struct CoupledDesign: Sendable {
  public var design: GraphReport
  /// Nil for a graph that could not be read.
  public var study: CouplingStudy?

  public init(_ loaded: LoadedGraph, _ options: RunOptions, pace: @escaping (Int, Int) -> Pace) {
    design = Lab.report(on: loaded)
    study = loaded.graph.map { CouplingStudy(measuring: $0, options, pace: pace) }
  }

  public init(unreadable report: GraphReport) { design = report }
}
