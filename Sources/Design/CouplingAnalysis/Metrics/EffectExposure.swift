public import Primitives
public import ProgressGraph
import Text

/// M24: what one fault can do to each effect, foretold without running anything.
public struct EffectExposure: CouplingMetric {
  public static let card = MetricCard(
    id: "M24", theme: .progress, title: "effects at risk",
    definition: """
      What a badly timed crash does to each effect. That depends on whether it is retried, whether a repeat is \
      deduplicated, and whether half-done work can be finished. Also lists the anomalies that a single fault can \
      cause.
      """,
    formula: "lost: not retried, and the only effect; partial: not retried, and one of several effects; "
      + "dup: retried and not deduplicated; else safe",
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

  /// Writes and effects on the way forward, in the order of the file.
  public let effects: [Effect]
  /// What single faults can show; sorted.
  public let forecast: [AnomalyCode]

  init(_ wiring: Wiring, _ triggers: TriggerPaths, _ cycles: Cycles, _ redrive: RedriveHorizon) {
    let graph = wiring.graph
    let forecast = Forecast(wiring, triggers, cycles, redrive)
    effects = graph.stepIDs.compactMap { id in
      guard wiring.index[id].role == .forward, let name = graph[id].effect else { return nil }
      let handler = graph[id].handler
      guard triggers.isReached[handler.index], graph[graph[handler].node].kind != .client else { return nil }
      let exposure: Exposure
      // A journal goes on behind the guard, and repeats the step that was in progress.
      let protection = graph[graph[handler].node].work == .durable ? nil : wiring.guards[id]
      if protection == .markedEarlier {
        exposure = .partial
      } else if triggers.roots[handler.index] != nil {
        exposure = protection != .atomic && forecast.canRepeat(id) ? .dup : .safe
      } else if forecast.commits[handler.index] > 1 {
        exposure = .partial
      } else {
        exposure = triggers.isAtomic[handler.index] ? .safe : .lost
      }
      return Effect(step: id, name: graph[name], exposure: exposure)
    }
    self.forecast = forecast.codes
  }

  public func value(in graph: Graph) -> MetricValue {
    let worst = effects.map(\.name).withoutRepeats.map { name in
      MetricValue.Field(name: name, value: .word((exposure(of: name) ?? .safe).rawValue))
    }
    return .object(["effects": .fields(worst), "forecast": .words(forecast.map(\.rawValue))])
  }

  /// The worst of all steps that do it; nil where none does.
  public func exposure(of name: String) -> Exposure? { effects.filter { $0.name == name }.map(\.exposure).max() }

  public func reading(in graph: Graph) -> MetricReading {
    guard let worst = effects.max(by: { $0.exposure < $1.exposure }) else {
      return MetricReading("-", .plain, "The design has no effects.")
    }
    let exposed = effects.filter { $0.exposure != .safe }
    let figure = "\(exposed.count) of \(effects.count)"
    let others = exposed.count > 1 ? " Also at risk: \(counted(exposed.count - 1, "other effect"))." : ""
    switch worst.exposure {
    case .safe: return MetricReading(figure, .good, "Every effect survives a crash at any point.")
    case .dup: return MetricReading(figure, .fair, "The effect \(worst.name) can happen twice.\(others)")
    case .partial:
      return MetricReading(figure, .bad, "The effect \(worst.name) can be missing from half-done work.\(others)")
    case .lost: return MetricReading(figure, .bad, "The effect \(worst.name) can be lost.\(others)")
    }
  }
}
