import GraphNodes
import LabEngine
import Primitives
public import ProgressGraph
import Properties
import Results

/// All anomalies with the same code and subject, attached to the node or channel on which the UI shows them.
public struct PlacedAnomaly: Equatable, Sendable {
  public let place: Edge.End
  public let code: AnomalyCode
  /// The name of the effect that the anomaly concerns; nil if it concerns a node or channel as a whole.
  public let effect: String?
  public internal(set) var isViolation: Bool
  /// The first step of the run at which the anomaly is visible.
  public internal(set) var step: Int
  /// For a duplicated effect (DUP): the most times that the effect was applied for one key.
  public internal(set) var applications: Int
}

/// The node or channel, and the first step, of each anomaly on one timeline of an interactive run.
package struct AnomalyMap: Sendable {
  /// The run's anomalies, starting with those that violate an expectation.
  private var anomalies: [PlacedAnomaly] = []
  /// For each duplicated effect: the steps at which its repeat count reached a new maximum. For lookup only.
  private var repeats: [String: [(step: Int, count: Int)]] = [:]

  private struct Identity: Hashable {
    let place: Edge.End
    let code: AnomalyCode
    let effect: String?
  }

  init(_ judgement: Judgement, trace: [TraceEvent], clock: AnomalyClock, in deployment: Deployment) {
    let violating = judgement.violations.compactMap(\.cause.anomaly)
    var positions: [Identity: Int] = [:]
    for (rank, anomaly) in (violating + judgement.anomalies).enumerated() {
      let effect = if case .effect(let name) = anomaly.subject { deployment.graph[name] } else { String?.none }
      let identity = Identity(place: Self.place(of: anomaly, in: deployment), code: anomaly.code, effect: effect)
      if let known = positions[identity] {
        anomalies[known].step = min(anomalies[known].step, clock.step(of: .anomaly(anomaly)))
        anomalies[known].applications = max(anomalies[known].applications, anomaly.count)
        continue
      }
      positions[identity] = anomalies.count
      anomalies.append(
        PlacedAnomaly(
          place: identity.place, code: anomaly.code, effect: effect, isViolation: rank < violating.count,
          step: clock.step(of: .anomaly(anomaly)), applications: anomaly.count))
    }
    for event in trace {
      guard case .repeated(let count, _) = event.detail, case .name(let effect) = event.subject else { continue }
      if count > repeats[effect]?.last?.count ?? 0 { repeats[effect, default: []].append((event.step, count)) }
    }
  }

  package func anomalies(at step: Int) -> [PlacedAnomaly] {
    anomalies.filter { $0.step <= step }.map { anomaly in
      var anomaly = anomaly
      if let count = anomaly.effect.flatMap({ repeats[$0] })?.last(where: { $0.step <= step })?.count {
        anomaly.applications = count
      }
      return anomaly
    }
  }

  private static func place(of anomaly: Anomaly, in deployment: Deployment) -> Edge.End {
    let graph = deployment.graph
    var node = anomaly.handler.map { graph[$0].node } ?? graph.workflow.start ?? NodeID(0)
    if case .node(let subject) = anomaly.subject { node = subject }
    if case .channel(let channel) = anomaly.subject, channel != deployment.engine { return .channel(channel) }
    return deployment.owner(of: deployment.machine(of: node)) ?? .node(node)
  }
}
