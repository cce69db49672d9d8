import LabEngine
import Primitives
import Reporting
import Results
import Screen
import Stepping
import Tracing

extension LanesPane {
  struct State: PaneState {
    /// What a chart was made for. A branch never changes.
    private struct Key: Equatable {
      let branch: Int
      let passages: Int
      let events: Int
      let find: String?

      init(_ lab: AppState) {
        branch = lab.history.current
        passages = lab.history.traffic.passages.count
        events = lab.history.events.count
        find = lab.showsMatchesOnly ? lab.find : nil
      }
    }

    /// Nil follows the present step.
    private(set) var row: Int?
    /// Making a chart costs more than painting it.
    private var kept: (key: Key, chart: LaneChart)?

    mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      let chart = chart(of: lab)
      switch input {
      case .scroll(let rows): row = (cursor(in: lab) + rows).clamped(toCount: chart.rows.count)
      case .jump(let target): row = target
      case .shift(let sign):
        let lane = ((chart.lanes.firstIndex(of: lab.selection) ?? 0) + sign).clamped(toCount: chart.lanes.count)
        return chart.lanes.isEmpty ? [] : [.select(.place(chart.lanes[lane]))]
      case .open: return [.seek(row.flatMap { chart.rows.dropFirst($0).first?.step.number })]
      case .click: break
      }
      return []
    }

    mutating func followStep() { row = nil }

    mutating func refresh(for lab: AppState) { kept = (Key(lab), chart(of: lab)) }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { LanesPane(lab).draw(into: &grid, in: area) }
    func cursor(in lab: AppState) -> Int { row ?? chart(of: lab).row(at: lab.moment.step) ?? 0 }

    func matches(in lab: AppState) -> [Int] {
      let (chart, query) = (chart(of: lab), lab.query)
      var rows = chart.courses.filter { lab.isFound(lab.history.traffic.passages[$0.passage]) }.map(\.start)
      rows += chart.marks.filter { query.matches(lab.history.events[$0.event]) }.map(\.row)
      return rows.sorted().withoutRepeats
    }

    func chart(of lab: AppState) -> LaneChart {
      if let kept, kept.key == Key(lab) { return kept.chart }
      guard lab.showsMatchesOnly else { return LaneChart(lab.history, places: lab.places, place: \.place) }
      let query = lab.query
      return LaneChart(lab.history, places: [], isWanted: lab.isFound) { query.matches($0) ? $0.place : nil }
    }
  }
}

extension AppState {
  /// By what the message is, whom it is about, and the places at its ends.
  fileprivate func isFound(_ passage: Passage) -> Bool {
    let wanted = query.text
    guard !wanted.isEmpty else { return false }
    return [passage.words, name(of: passage.from), name(of: passage.to)].contains { $0.lowercased().contains(wanted) }
  }
}
