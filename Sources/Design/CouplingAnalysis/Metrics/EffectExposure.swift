public import Primitives
public import ProgressGraph
import Text

/// M24: what one fault can do to each effect.
public struct EffectExposure: CouplingMetric {
  public static let card = MetricCard(
    id: "M24", theme: .progress, title: "effects at risk",
    definition: """
      What one badly timed fault does to each effect. That depends on whether it is retried, whether a run repeats it, \
      and whether half-done work can be finished. The JSON also lists the anomalies that single faults cause.
      """,
    formula: "lost: not retried, and the only effect; partial: not retried, and one of several effects; "
      + "dup: a run repeats it; else safe",
    advice: """
      Fix `lost` and `partial` first, with a reliable trigger. Fix `dup` with a key. `headway check` shows the failing \
      runs.
      """,
    source: "the tables of failures that the simulator is tested against")

  /// From harmless to worst.
  public enum Exposure: String, CaseIterable, Comparable, Sendable {
    case safe, dup, partial, lost

    public static func < (left: Exposure, right: Exposure) -> Bool { left.caseIndex < right.caseIndex }
  }

  public struct Effect: Equatable, Sendable {
    public var step: StepID
    public var name: String
    public var exposure: Exposure
  }

  /// The writes and effects of the normal path, and any other step that a run has repeated, in the order of the file.
  public let effects: [Effect]
  private let repeats: Repeats

  init(_ wiring: Wiring, _ triggers: TriggerPaths, _ repeats: Repeats) {
    let graph = wiring.graph
    let commits = graph.handlerIDs.map { wiring.index.forwardSteps(of: $0).count(where: graph.isCommit) }
    self.repeats = repeats
    effects = graph.stepIDs.compactMap { id in
      guard let name = graph.effectName(of: id) else { return nil }
      let handler = graph[id].handler
      let node = graph[handler].node
      let isOnNormalPath = wiring.index[id].role == .forward && triggers.isReached[handler.index]
      guard isOnNormalPath, graph[id].effect != nil, graph[node].kind != .client else {
        return repeats.isShown(id) ? Effect(step: id, name: name, exposure: .dup) : nil
      }
      let isRetried = triggers.roots[handler.index] != nil
      let isSkippedByRetry = wiring.protections[id].contains(.rowGuard) && wiring.guards[id] == .markedEarlier
      let isRepeated = repeats.isShown(id) || isRetried && repeats.isSuspected(id) && !repeats.isMeasured(node)
      let exposure: Exposure =
        if isSkippedByRetry || !isRetried && commits[handler.index] > 1 {
          .partial
        } else if !isRetried, !triggers.isAtomic[handler.index] {
          .lost
        } else {
          isRepeated ? .dup : .safe
        }
      return Effect(step: id, name: name, exposure: exposure)
    }
  }

  public func value(in graph: Graph) -> MetricValue { value(forecast: nil) }

  /// - Parameter forecast: the codes that a whole search of single faults has shown. Without one, any code is possible.
  public func value(forecast: [AnomalyCode]?) -> MetricValue {
    let worst = effects.map(\.name).withoutRepeats.map { name in
      MetricValue.Field(name: name, value: .word((exposure(of: name) ?? .safe).rawValue))
    }
    return .object([
      "effects": .fields(worst), "forecast": .words((forecast ?? AnomalyCode.allCases).map(\.rawValue)),
      "forecastComplete": .flag(forecast != nil),
    ])
  }

  /// The worst of all steps that do it; nil where none does.
  public func exposure(of name: String) -> Exposure? { effects.filter { $0.name == name }.map(\.exposure).max() }

  public func reading(in graph: Graph) -> MetricReading {
    guard let worst = effects.max(by: { $0.exposure < $1.exposure }) else {
      return MetricReading("-", .plain, "The normal path has no effects.")
    }
    let exposed = effects.filter { $0.exposure != .safe }
    let figure = "\(exposed.count) of \(effects.count)"
    let others = exposed.count > 1 ? " Also at risk: \(counted(exposed.count - 1, "other effect"))." : ""
    switch worst.exposure {
    case .safe:
      guard let suspect = graph.stepIDs.first(where: repeats.isSuspected).flatMap(graph.effectName) else {
        return MetricReading(figure, .good, "Every effect survives a crash at any point\(repeats.caveat).")
      }
      return MetricReading(
        figure, .plain, "A race or a fault that was not run may repeat \(suspect) (estimate).")
    case .dup:
      let shown = exposed.first { repeats.isShown($0.step) }
      let basis = shown == nil ? " (estimate)" : ""
      return MetricReading(figure, .fair, "The effect \((shown ?? worst).name) can happen twice\(basis).\(others)")
    case .partial:
      return MetricReading(figure, .bad, "The effect \(worst.name) can be missing from half-done work.\(others)")
    case .lost: return MetricReading(figure, .bad, "The effect \(worst.name) can be lost.\(others)")
    }
  }
}

extension Graph {
  /// True for a `tx`, and for a step outside of one that changes something.
  fileprivate func isCommit(_ id: StepID) -> Bool {
    transaction(around: id) == nil && (self[id].verb.isTransaction || effectName(of: id) != nil)
  }
}
