import GraphDrawing
import LabGraph
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping

/// The content of the main pane: the headline of the view, and the views that replace the map.
extension AppState {
  /// One sentence on what the view shows.
  var headline: StyledLine {
    switch view {
    case .run: runHeadline
    case .coupling, .safety: overlay?.headline ?? StyledLine()
    case .requests where untracedNote(for: .graph) != nil: StyledLine()
    case .requests: RequestsView(self)?.headline ?? StyledLine("No request starts in this run.")
    case .load: LoadView(state: self).headline
    case .replicas: ReplicasView(self)?.headline ?? StyledLine("This design has no replicated log.")
    case .matrix: MatrixView(self)?.headline ?? StyledLine()
    }
  }

  /// Draws the view below its headline.
  func drawView(into grid: inout Grid, in area: Rect) {
    switch view {
    case .run, .coupling, .safety: drawGraph(of: self, into: &grid, in: area)
    case .requests: RequestsView(self)?.draw(into: &grid, in: area)
    case .matrix: MatrixView(self)?.draw(into: &grid, in: area)
    case .load: LoadView(state: self).draw(into: &grid, in: area)
    case .replicas: ReplicasView(self)?.draw(into: &grid, in: area)
    }
  }

  /// Left and right move through time; up and down chart another node or channel.
  func requestsInLoad(_ direction: Direction) -> [PaneRequest] {
    let sign = direction == .left || direction == .up ? -1 : 1
    if direction == .left || direction == .right {
      guard let length = history.chartedLength else { return [.seek(moment.step + sign)] }
      let target = step(at: moment.time + .microseconds(length.microseconds / 50 * Int64(sign)))
      return [.seek(sign < 0 ? min(target, moment.step - 1) : max(target, moment.step + 1))]
    }
    let charted = (history.load?.charts ?? []).filter { $0.kind == .waiting }.map(\.place)
    guard !charted.isEmpty else { return [] }
    let next = charted.firstIndex(of: selection).map { ($0 + sign + charted.count) % charted.count } ?? 0
    return [.select(.place(charted[next]))]
  }
}
