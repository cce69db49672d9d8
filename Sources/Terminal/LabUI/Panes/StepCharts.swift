import LabEngine
import Primitives
import Reporting
import Screen
import Stepping
import Tracing

/// Charts of counts that are known at every step: watched values, then messages in flight, backlog and retries.
struct StepCharts {
  private struct Series {
    let name: String
    let role: Style.Role
    /// Indexed by step.
    let values: [Int]
  }

  private let series: [Series]
  private let step: Int
  private let instants: [SimInstant]

  private static let most = 5
  /// The most steps that are read for one column, which bounds the cost of a frame in a long run.
  private static let samples = 100

  init(_ state: AppState) {
    (step, instants) = (state.moment.step, state.history.branches[state.history.current].instants)
    let watched = state.history.watches.filter { $0.changes.contains { $0.count != nil } }.map { watch in
      let ends = watch.changes.dropFirst().map(\.step) + [(watch.end ?? state.history.tip) + 1]
      let values = zip(watch.changes, ends).flatMap { Array(repeating: $0.count ?? 0, count: max(0, $1 - $0.step)) }
      return Series(name: watch.expression, role: .good, values: values)
    }
    let activity = state.history.activity
    let usual = [
      Series(name: "in flight", role: .accent, values: activity.inFlight),
      Series(name: "waiting", role: .topic, values: activity.waiting),
      Series(name: "retries", role: .warning, values: activity.retries),
    ]
    series = Array((watched + usual.filter { $0.values.contains { $0 > 0 } }).prefix(Self.most))
  }

  var names: [String] { series.map(\.name) }

  /// Each column shows the highest value of its steps.
  func charts(on axis: ChartAxis) -> [Chart] {
    let starts = (0...axis.columns.count).map { offset in
      let value = axis.value(at: offset)
      guard axis.isTime else { return value }
      return instants.indices.lastOfPrefix { instants[$0].microseconds < value }.map { $0 + 1 } ?? 0
    }
    return series.map { series in
      let values = zip(starts, starts.dropFirst()).map { start, end -> Int? in
        // A column without a step of its own continues the step before.
        let steps = (max(0, min(start, end - 1))..<end).clamped(to: series.values.indices)
        return stride(from: steps.lowerBound, to: steps.upperBound, by: steps.count / Self.samples + 1).lazy.map {
          series.values[$0]
        }.max()
      }
      // With a scale of at least 4, a count of one does not look like a peak.
      let top = max(4, values.compactMap(\.self).max() ?? 0)
      let now = series.values.indices.contains(step) ? series.values[step] : nil
      return Chart(
        name: series.name, values: values.map { $0.map { Double(max(0, $0)) } }, top: (Double(top), thousands(top)),
        now: (now.map(Double.init), now.map(String.init) ?? ""), role: series.role)
    }
  }
}
