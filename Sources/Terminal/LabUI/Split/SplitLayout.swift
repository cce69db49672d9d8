import ProgressGraph
import Screen

/// Where the parts of a screen with two designs are.
struct SplitLayout {
  /// Outer rectangles of the first design's panes.
  private(set) var panes: [(pane: Pane, area: Rect)]
  /// The graph of the second design.
  let other: Rect
  /// How the two runs end.
  private(set) var outcomes: Rect?
  private(set) var dock: Rect?

  init(in rest: Rect, _ state: AppState) {
    let hasBorders = state.size >= .standard
    let outcomeRows = rest.height >= 18 && (state.graph.logAlone == nil || state.logView.showsAnatomy) ? 7 : 5
    // Above a lesson on a low screen, two maps need all rows.
    let hasOutcomes = rest.height >= 18 || state.graph.logAlone != nil
    let rows = state.single != .graph ? max(7, rest.height / 4) : hasOutcomes ? outcomeRows : 0
    let (strip, upper) = rest.cut(bottom: hasBorders ? rows : 3)
    let (time, above) = upper.cut(bottom: state.size >= .narrow && !state.logView.showsAnatomy ? 1 : 0)
    let (own, other) = above.cut(left: above.width / 2)
    panes = [(.graph, own)] + (time.isEmpty ? [] : [(.time, time)])
    self.other = other
    guard !strip.isEmpty else { return }
    if hasBorders { dock = strip }
    if state.single == .graph { outcomes = strip } else { panes.append((state.focus, strip)) }
  }
}
