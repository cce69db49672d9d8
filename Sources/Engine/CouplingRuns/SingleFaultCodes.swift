import GraphNodes
public import LabEngine
import Primitives
public import ProgressGraph
import Properties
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
    guard survey.isComplete, let late = codesOfLateStarts(in: graph, options, pace: pace) else { return nil }
    return AnomalyCode.allCases.filter { survey.codes.contains($0) || late.contains($0) }
  }

  /// The search lets a subscriber with `start: latest` take a position before its outage. In these runs it has none.
  /// Nil if one is cut short.
  private static func codesOfLateStarts(
    in graph: Graph, _ options: RunOptions, pace: @escaping @Sendable () -> Pace
  ) -> [AnomalyCode]? {
    let subscribers = graph.nodeIDs.filter { !graph.topicsReadFromLatest(by: $0).isEmpty }
    if subscribers.isEmpty { return [] }
    guard var experiments = Experiments(graph, options, pace: pace) else { return nil }
    let length = FaultMenu(experiments.deployment).longOutage
    var codes: [AnomalyCode] = []
    for node in subscribers {
      let outage = Fault(kind: .down(node, for: length), point: .at(.start), text: "")
      for baseline in experiments.baselines {
        guard let run = experiments.run(outage, on: baseline, named: "late-start", isObserved: false) else {
          return nil
        }
        codes += run.execution.judgement.outcome
      }
    }
    return codes
  }
}
