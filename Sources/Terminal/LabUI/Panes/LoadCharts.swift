import LabEngine
import Primitives
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// Up to three charts of a run under load: responses in time, backlog and utilisation.
struct LoadCharts {
  private let series: [LoadChart]
  @Boxed private var state: AppState

  /// Charts the selected node or channel if possible, else a watched one, else the load report's default.
  init(_ state: AppState) {
    _state = Boxed(wrappedValue: state)
    let all = state.history.load?.charts ?? []
    let watched = state.history.watches.flatMap { $0.expression.split(separator: " ") }.compactMap {
      FactName(String($0))?.place
    }
    let preferred =
      all.filter { $0.place == state.selection } + all.filter { watched.contains($0.name) }
      + (state.history.load?.mainCharts ?? [])
    series = [LoadChart.Kind.inTime, .waiting, .busy].compactMap { kind in preferred.first { $0.kind == kind } }
  }

  var names: [String] { series.map(name) }

  /// - Parameter axis: counts time.
  func charts(on axis: ChartAxis) -> [Chart] {
    series.map { series in
      let values = series.values(axis.columns.count, over: .microseconds(Int64(axis.last)))
      let pressure = state.moment[series.place].pressure
      func chart(top: Double, now: Double?, _ role: Style.Role) -> Chart {
        Chart(
          name: name(of: series), values: values, top: (top, series.words(for: top)),
          now: (now, series.words(for: now)), role: role)
      }
      // A column is a mean. The figure beside it is exact where that is known, as in the node's box.
      switch series.kind {
      case .inTime:
        let past = values.prefix(axis.column(of: state.moment.time - .start) - axis.columns.lowerBound + 1)
        var chart = chart(top: 1, now: past.compactMap(\.self).last, .good)
        chart.target = state.history.load?.answers.first { $0.node == series.name }?.share ?? 1
        return chart
      case .waiting:
        let peak = max(8, Int((values.compactMap(\.self).max() ?? 0).rounded(.up)))
        let top = roundNumber(atLeast: peak, digits: [1, 2, 3, 4, 5, 6, 8])
        return chart(top: Double(top), now: pressure.map { Double($0.waiting) }, .warning)
      case .busy:
        return chart(top: 1, now: pressure.map { Double($0.busy) / Double(max(1, $0.places ?? 1)) }, .accent)
      }
    }
  }

  private func name(of series: LoadChart) -> String {
    "\(series.name) \(series.kind == .waiting ? "backlog" : series.kind.rawValue)"
  }
}

extension LabHistory {
  /// The time that charts and playback cover under load. Work that drags on long after the load is left out.
  var chartedLength: SimDuration? {
    load.map { min((branches[current].instants.last ?? .start) - .start, $0.span * 2) }
  }
}
