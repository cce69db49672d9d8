import Checking
import LabEngine
import LabGraph
import LogStories
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// The extra panes of a split screen: the other design's graph, and below both graphs the differences of their runs.
struct SplitView {
  let state: AppState
  @Boxed private(set) var split: Split
  let layout: LabLayout

  private var obstacle: String? {
    state.isSplitBehind ? "running ..." : split.counterpart.obstacle.map { "this branch does not apply: \($0)" }
  }

  func draw(into grid: inout Grid) {
    if let area = layout.split?.other {
      let inner = framed(area, state.splitTitles?.other ?? "", into: &grid)
      if let obstacle, !state.logView.showsAnatomy {
        let lines = StyledLine(obstacle, Style(.warning)).wrapped(to: inner.width - 2, indent: 0, glyphs: state.glyphs)
        ScrolledList(lines).draw(into: &grid, in: inner.cut(left: 1).1, glyphs: state.glyphs)
      } else if state.graph.logAlone != nil {
        ReplicasView(split.other)?.draw(into: &grid, in: inner)
      } else {
        drawGraph(of: split.other, into: &grid, in: inner)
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
    var own = rows(of: state, split.counterpart.runs.own)
    var other = obstacle == nil ? rows(of: split.other, split.counterpart.runs.other) : []
    if state.logView.showsAnatomy, let costs = split.counterpart.costs {
      (own, other) = (costs.own.rows, costs.other.rows)
    }
    // Without borders, the maps have no titles.
    if !layout.hasBorders, let titles = state.splitTitles {
      own.insert(("design", StyledLine(titles.own, Style(.title, bold: true))), at: 0)
      if !other.isEmpty { other.insert(("design", StyledLine(titles.other, Style(.title, bold: true))), at: 0) }
    }
    let (left, right) = area.cut(left: area.width / 2)
    let indent = area.width < 70 ? 0 : 9
    for (row, y) in zip(own.indices, area.y..<area.maxY) {
      grid.write(
        own[row].label, at: Point(x: left.x + 1, y: y), style: Style(.muted), limit: indent, glyphs: state.glyphs)
      grid.write(
        own[row].value, at: Point(x: left.x + 1 + indent, y: y), limit: left.width - indent - 2, glyphs: state.glyphs)
      guard !other.isEmpty else { continue }
      // The machines of two logs have different names, whatever they do.
      let namesMachines = state.graph.logAlone != nil && ["fault", "now"].contains(own[row].label)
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

  private func rows(of side: AppState, _ run: ComparedRun) -> [(label: String, value: StyledLine)] {
    guard side.graph.logAlone == nil else { return rows(ofLog: side) }
    let branch = side.history.branches[side.history.current]
    let last = side.history.events.last { $0.step <= side.moment.step }
    // List the injected faults: a clean run proves nothing about a fault that was never injected.
    let faults = side.history.events.lazy.filter { $0.kind == .fault }.prefix(3).map { side.machineNames($0.sentence) }
    let unstruck = side.history.events.contains { $0.verb == .held } ? "none; it is a race" : "never injected"
    let none = branch.summary.isEmpty ? "none; \(state.keys.keyName(of: .faultMenu)) injects one in both" : unstruck
    return [
      ("ends", StyledLine(branch.outcome, Style(branch.codes.isEmpty ? .good : .bad, bold: true))),
      ("fault", faults.isEmpty ? StyledLine(none, Style(.warning)) : StyledLine(faults.joined(separator: ", "))),
      ("caller", StyledLine(run.answerWords)), ("work", StyledLine(run.completionWords)),
      ("now", StyledLine(side.machineNames(last?.sentence ?? ""), last?.kind.style ?? .plain)),
    ]
  }
}
