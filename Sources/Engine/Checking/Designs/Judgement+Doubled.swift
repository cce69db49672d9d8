package import ProgressGraph
package import Properties

extension Judgement {
  /// The repeats at the first rest that a comparison counts. A message that is sent again is none, unless an
  /// expectation forbids that: its readers either absorb it, or repeat an effect of their own.
  package func doubledEffects(in graph: Graph) -> [Anomaly] {
    let forbidden = violations.compactMap(\.cause.anomaly)
    return anomalies.filter { anomaly in
      guard anomaly.code == .dup, anomaly.recovery != .appeared else { return false }
      return anomaly.site.flatMap { graph[$0].verb.output } == nil || forbidden.contains(anomaly)
    }
  }

  /// The outcome without what the design absorbs: a message that is sent again, and a signal or an answer that nobody
  /// waits for any more. A caller that got an error is told apart by its answer.
  func damage(in graph: Graph) -> [AnomalyCode] {
    outcome.filter { code in
      code == .dup
        ? !doubledEffects(in: graph).isEmpty : code != .orphan || violations.contains { $0.cause.code == code }
    }
  }
}
