import Screen

/// The pane of the `RunList`. Moving through it opens each run.
struct RunsPane: PaneState {
  /// The row that was opened last.
  var chosen: RunID?
  /// True until the run of that row has arrived.
  var isPending = false

  func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
    let list = RunList(lab)
    let target: Int?
    switch input {
    case .scroll(let distance):
      let runs = list.rows.indices.filter { list.rows[$0].id != nil }
      let next = (list.cursor.flatMap(runs.firstIndex) ?? -1) + distance
      target = runs.dropFirst(next.clamped(toCount: runs.count)).first
    case .jump(let row): target = row
    case .click(let point):
      target = list.scrolled.line(at: point, in: lab.area(of: lab.focus == .runs ? .runs : .problems))
    case .open, .shift: return lab.focus == .runs ? [] : [.pass(input, to: .story)]
    }
    return target.flatMap { list.rows[$0].id }.map { [.openRun($0)] } ?? []
  }

  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) {
    RunList(lab).scrolled.draw(into: &grid, in: area, glyphs: lab.glyphs)
  }

  func matches(in lab: AppState) -> [Int] {
    let list = RunList(lab)
    return lab.matches(among: list.scrolled.lines).filter { list.rows[$0].id != nil }
  }

  func cursor(in lab: AppState) -> Int { RunList(lab).cursor ?? -1 }
}

extension RunList {
  fileprivate var scrolled: ScrolledList {
    ScrolledList(rows.map { StyledLine(" " + $0.text, $0.style) }, cursor: cursor)
  }
}
