import GraphNodes
public import LabEngine
public import ProgressGraph
public import Results
import Searching

/// The search behind the JSON field `M24.forecast`.
extension CouplingStudy {
  /// It counts steps and not time, so that the result is the same on every machine.
  private static let mostStepsOfForecast = 5_000_000

  /// The codes that a search of single faults shows; nil if it is cut short.
  public static func singleFaultCodes(
    of graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace = { .goOn }
  ) -> [AnomalyCode]? {
    guard graph.nodes.count + graph.channels.count <= mostPlaces, pace() == .goOn else { return nil }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let survey = AnomalySurvey(of: deployment, seed: options.seed, mostSteps: mostStepsOfForecast, pace: pace)
    return survey.isComplete ? survey.codes : nil
  }
}
