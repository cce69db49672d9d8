import ProgressGraph
import Screen

/// Where the parts of a screen with two designs, or with two logs, are.
struct SplitLayout {
  /// Outer rectangles of the lab's own panes.
  private(set) var panes: [(pane: Pane, area: Rect)] = []
  /// Two designs, one above the other.
  private(set) var picture: Rect?
  /// The second of two logs, which stand side by side.
  private(set) var other: Rect?
  /// The costs of two logs, or how their runs end.
  private(set) var outcomes: Rect?
  private(set) var dock: Rect?

  init(in rest: Rect, _ state: AppState) {
    let hasBorders = state.size >= .standard
    let isLog = state.graph.logAlone != nil
    var rows = hasBorders && (state.single != .graph || state.whatIf.isOpen) ? max(7, rest.height / 4) : 0
    if isLog, rows == 0 { rows = !hasBorders ? 3 : rest.height >= 18 && state.logView.showsAnatomy ? 7 : 5 }
    let (strip, upper) = rest.cut(bottom: rows)
    // The picture of traffic has a time axis of its own.
    let hasAxis = state.view == .run && state.split?.traffic != nil && state.focus != .time
    let (time, above) = upper.cut(bottom: state.size >= .narrow && !state.logView.showsAnatomy && !hasAxis ? 1 : 0)
    if isLog {
      let (left, right) = above.cut(left: above.width / 2)
      panes = [(.graph, left)]
      other = right
    } else {
      picture = above
    }
    if !time.isEmpty { panes.append((.time, time)) }
    guard !strip.isEmpty else { return }
    if hasBorders { dock = strip }
    if state.single != .graph { panes.append((state.focus, strip)) } else if isLog { outcomes = strip }
  }
}
