import Primitives
import Results
import Screen

/// The pane of the `RunList`. Moving through it opens each run.
struct RunsPane: PaneState {
  /// The row that was opened last.
  var chosen: RunID?
  /// True until the run of that row has arrived.
  var isPending = false
  /// The problem of that row, as it was then. A check that is still running can replace it with another run.
  @Boxed var opened: Problem? = nil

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
      let area = lab.area(of: lab.focus == .runs ? .runs : .problems)
      let page = list.page(in: area, glyphs: lab.glyphs)
      target = page.list.line(at: point, in: area).map { page.owners[$0] }
    case .open, .shift: return lab.focus == .runs ? [] : [.pass(input, to: .story)]
    }
    return target.flatMap { list.rows[$0].id }.map { [.openRun($0)] } ?? []
  }

  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) {
    RunList(lab).page(in: area, glyphs: lab.glyphs).list.draw(into: &grid, in: area, glyphs: lab.glyphs)
  }

  func matches(in lab: AppState) -> [Int] {
    let list = RunList(lab)
    return lab.matches(among: list.rows.map(\.line)).filter { list.rows[$0].id != nil }
  }

  func cursor(in lab: AppState) -> Int { RunList(lab).cursor ?? -1 }
}

extension RunList.Row {
  fileprivate var line: StyledLine { StyledLine(" " + text, style) }
  fileprivate var isProblem: Bool { if case .problem = id { true } else { false } }
}

extension RunList {
  /// Of a headline's later lines, so that they begin below its first word.
  private static let indent = 3

  /// The lines of the pane, each with its row. Headlines wrap as far as all of them then stay in sight.
  fileprivate func page(in area: Rect, glyphs: GlyphSet) -> (list: ScrolledList, owners: [Int]) {
    let wrapped = rows.map {
      $0.isProblem ? $0.line.wrapped(to: area.width, indent: Self.indent, glyphs: glyphs) : [$0.line]
    }
    let heights = zip(rows, wrapped).filter(\.0.isProblem).map(\.1.count)
    // One line is the heading's.
    let most =
      (1...heights.reduce(1, max)).last { most in heights.map { min($0, most) }.reduce(0, +) < area.height } ?? 1
    var (lines, owners): ([StyledLine], [Int]) = ([], [])
    for (position, all) in wrapped.enumerated() {
      var shown = most == 1 ? [rows[position].line] : Array(all.prefix(most))
      // What is too long runs out of its last line, where the cut shows.
      for rest in all.dropFirst(most) where most > 1 { shown[most - 1].pieces += rest.pieces.dropFirst() }
      for line in shown.indices.dropFirst() where position == cursor {
        shown[line].append(
          String(repeating: " ", count: max(0, area.width - TextWidth.of(shown[line].text, glyphs: glyphs))))
        shown[line] = shown[line].reversed()
      }
      lines += shown
      owners += shown.map { _ in position }
    }
    return (ScrolledList(lines, cursor: cursor.flatMap(owners.firstIndex)), owners)
  }
}
