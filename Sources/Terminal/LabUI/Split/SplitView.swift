import LabEngine
import LabGraph
import LogStories
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// What a split screen adds to the lab's panes: the picture of two designs, or a second log and how the two differ.
struct SplitView {
  let state: AppState
  @Boxed private(set) var split: Split
  let layout: LabLayout

  private var obstacle: String? {
    state.isSplitBehind ? "running ..." : split.counterpart.obstacle.map { "not run, because \($0)" }
  }

  func draw(into grid: inout Grid) {
    if let area = layout.split?.picture { PairView(state, split).draw(into: &grid, in: area) }
    if let area = layout.split?.other {
      let inner = framed(area, state.splitTitles?.other ?? "", into: &grid)
      if let obstacle, !state.logView.showsAnatomy {
        let lines = StyledLine(obstacle, Style(.warning)).wrapped(to: inner.width - 2, indent: 0, glyphs: state.glyphs)
        ScrolledList(lines).draw(into: &grid, in: inner.cut(left: 1).1, glyphs: state.glyphs)
      } else {
        ReplicasView(split.other)?.draw(into: &grid, in: inner)
      }
    }
    if let area = layout.split?.outcomes {
      drawOutcomes(into: &grid, in: framed(area, state.logView.showsAnatomy ? "Costs" : "Outcomes", into: &grid))
    }
  }

  private func framed(_ area: Rect, _ title: String, into grid: inout Grid) -> Rect {
    guard layout.hasBorders else { return area }
    return Frame(title: StyledLine(title + " ", Style(.title, bold: true))).draw(
      into: &grid, in: area, glyphs: state.glyphs)
  }

  private func drawOutcomes(into grid: inout Grid, in area: Rect) {
    guard !state.isSplitBehind, !state.hidesFuture || split.isOver else { return }
    var own = rows(ofLog: state)
    var other = obstacle == nil ? rows(ofLog: split.other) : []
    if state.logView.showsAnatomy, let costs = split.counterpart.costs {
      (own, other) = (costs.own.rows, costs.other.rows)
    }
    // Without borders, the logs have no titles.
    if !layout.hasBorders, let titles = state.splitTitles {
      own.insert(("log", StyledLine(titles.own, Style(.title, bold: true))), at: 0)
      if !other.isEmpty { other.insert(("log", StyledLine(titles.other, Style(.title, bold: true))), at: 0) }
    }
    let indent = area.width < 70 ? 0 : (own.map(\.label.count).max() ?? 0) + 1
    let (left, right) = area.cut(left: area.width / 2 + (area.width < 100 ? indent / 2 : 0))
    for (row, y) in zip(own.indices, area.y..<area.maxY) {
      grid.write(
        own[row].label, at: Point(x: left.x + 1, y: y), style: Style(.muted), limit: indent, glyphs: state.glyphs)
      grid.write(
        own[row].value, at: Point(x: left.x + 1 + indent, y: y), limit: left.width - indent - 2, glyphs: state.glyphs)
      guard !other.isEmpty else { continue }
      // The machines of two logs have different names, whatever they do.
      let namesMachines = ["fault", "now"].contains(own[row].label)
      if own[row].value != other[row].value, !namesMachines {
        grid[right.x, y] = Cell(state.glyphs.pick("≠", "|"), Style(.accent, bold: true))
      }
      grid.write(other[row].value, at: Point(x: right.x + 2, y: y), limit: right.width - 2, glyphs: state.glyphs)
    }
  }

  private func rows(ofLog side: AppState) -> [(label: String, value: StyledLine)] {
    let (story, key) = (side.history.logStory, state.keys.keyName(of: .faultMenu))
    let fault = story.moments.first { $0.event.kind == .fault }.map { StyledLine($0.event.sentence) }
    let writes = story.outages.first.map { outage in
      outage.end.map { StyledLine("resume after \($0.after.rough)", Style(.good, bold: true)) }
        ?? StyledLine("do not resume by themselves", Style(.bad, bold: true))
    }
    let last = story.moments.last { $0.step <= side.moment.step }
    return [
      ("fault", fault ?? StyledLine("none; \(key) injects one in both", Style(.warning))),
      ("writes", writes ?? StyledLine("go on")),
      ("now", StyledLine(last?.event.sentence ?? "", last?.event.style ?? .plain)),
    ]
  }
}
