import LabEngine
import LabGraph
import Primitives
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// Every branch from where it began to its tip, on one scale, with marks for what matters: a tree in which each branch
/// leaves its parent at the step where it was made. On a screen with one row for it, the present branch alone.
struct TimelinePane {
  private let history: LabHistory
  private let step: Int
  private let glyphs: GlyphSet
  @Boxed private var state: AppState
  /// The first is set under load, the second otherwise.
  private let load: LoadCharts?
  private let counts: StepCharts?

  init(_ state: AppState) {
    history = state.history
    step = state.moment.step
    glyphs = state.glyphs
    self.state = state
    (load, counts) = state.history.load == nil ? (nil, StepCharts(state)) : (LoadCharts(state), nil)
  }

  private var chartNames: [String] { load?.names ?? counts?.names ?? [] }

  /// The marks that occur, each on a piece of the line, so that a letter is not taken for a key.
  var legend: StyledLine {
    let kinds: [(TraceEvent.Kind, String)] = [
      (.fault, "fault"), (.recovery, "healed"), (.failure, "failure"), (.anomaly, "anomaly"),
    ]
    var marks = kinds.filter { kind, _ in
      history.listed.contains { history.branches[$0].marks.contains { $0.kind == kind } }
    }.map { (glyph: $0.glyph(glyphs), style: $0.style, name: $1) }
    if !history.bookmarks.isEmpty { marks.append(("b", Style(.accent, bold: true), "bookmark")) }
    marks.append((glyphs.pick("▲", "^"), Style(.accent, bold: true), "now"))
    let stroke = String(glyphs.horizontal)
    return StyledLine(
      pieces: marks.flatMap { mark -> [StyledLine.Piece] in
        [.init("  " + stroke, .plain), .init(mark.glyph, mark.style), .init("\(stroke) \(mark.name)", Style(.muted))]
      } + [.init(" ", .plain)])
  }

  /// The place of a step on the ruler: its number, or under load its time in milliseconds.
  private func place(of step: Int, on branch: Int) -> Int {
    place(of: step, among: history.load == nil ? nil : history.branches[branch].instants)
  }

  private func place(of step: Int, among instants: [SimInstant]?) -> Int {
    guard let instants else { return step }
    return Int(instants[min(step, instants.count - 1)].microseconds / 1_000)
  }

  private func step(at place: Int, on branch: Int) -> Int {
    guard history.load != nil else { return min(place, history.branches[branch].tip) }
    return history.branches[branch].instants.firstIndex { $0.microseconds / 1_000 >= place }
      ?? history.branches[branch].tip
  }

  /// What is left to do long after the load stays in the last column.
  private func end(of branch: Int) -> Int {
    min(
      place(of: history.branches[branch].tip, on: branch), history.load.map { Int($0.span.microseconds / 500) } ?? .max)
  }

  private func label(ofTip branch: Int) -> String {
    history.load.flatMap { _ in history.branches[branch].instants.last?.rough } ?? String(history.branches[branch].tip)
  }

  /// Where places are on the screen.
  private struct Ruler {
    var x: Int
    var width: Int
    /// The place of its last column, at least 1.
    var last: Int

    func column(of place: Int) -> Int { x + min(place, last) * (width - 1) / last }

    /// A place that is at this column, so that the cursor comes to where the click was; the one before where none is.
    func place(at column: Int) -> Int {
      guard width > 1 else { return 0 }
      let place = min(max(0, column - x), width - 1) * last / (width - 1)
      return place < last && self.column(of: place + 1) <= column ? place + 1 : place
    }
  }

  // MARK: One line

  private func lineRuler(in area: Rect) -> Ruler {
    let nameWidth = nameWidth(in: area)
    let width = area.width - 2 - label(ofTip: history.current).count - (nameWidth > 0 ? nameWidth + 3 : 0)
    return Ruler(x: area.x + 1, width: max(0, width), last: max(1, end(of: history.current)))
  }

  private func nameWidth(in area: Rect) -> Int {
    area.width >= 60 ? min(area.width / 3, TextWidth.of(state.name(ofRun: history.current), glyphs: glyphs)) : 0
  }

  /// Draws one line: ruler, marks and cursor, with the name of the branch at the right.
  func drawLine(into grid: inout Grid, in area: Rect) {
    let ruler = lineRuler(in: area)
    guard ruler.width > 2 else { return }
    grid.write("0", at: Point(x: area.x, y: area.y), style: Style(.muted), glyphs: glyphs)
    draw(history.current, on: ruler, from: 0, y: area.y, into: &grid)
    drawCursor(on: ruler, y: area.y, into: &grid)
    let end = ruler.x + ruler.width
    grid.write(label(ofTip: history.current), at: Point(x: end, y: area.y), style: Style(.muted), glyphs: glyphs)
    let nameWidth = nameWidth(in: area)
    if nameWidth > 0 {
      grid.write(
        state.name(ofRun: history.current), at: Point(x: end + label(ofTip: history.current).count + 2, y: area.y),
        style: Style(.title), limit: nameWidth, glyphs: glyphs)
    }
  }

  // MARK: Rows

  private func start(of position: Int) -> Int { history.visibleOrigin(of: position)?.step ?? 0 }

  /// The rows that fit, around the present branch, and the ruler that they share.
  private func rows(in area: Rect) -> (rows: ArraySlice<Int>, names: Int, ruler: Ruler) {
    let order = history.tree
    // The visible rows must include the one with the cursor.
    let shown = history.owner(of: LabPoint(branch: history.current, step: step)).branch
    let cursor = order.firstIndex(of: shown) ?? 0
    let height = max(min(1, area.height), area.height - chartNames.count, min(3, area.height - 1))
    let first = ScrolledList.offset(count: order.count, cursor: cursor, height: height)
    // Under load the scales have up to five cells, of which two are free anyway.
    let scale = history.load == nil ? "" : "   "
    let longest = (order.map { history.branches[$0].name } + chartNames.map { $0 + scale }).map {
      TextWidth.of($0, glyphs: glyphs)
    }.max()
    let names = min(area.width / 3, longest ?? 0)
    let last = max(1, order.map(end).max() ?? 1)
    let x = area.x + names + 4
    let tail = history.load == nil ? String(last).count + 2 : ChartStack.valueWidth
    let ruler = Ruler(x: x, width: max(0, area.maxX - x - tail), last: last)
    return (order[first..<min(order.count, first + max(0, height))], names, ruler)
  }

  func drawRows(into grid: inout Grid, in area: Rect) {
    let (rows, names, ruler) = rows(in: area)
    guard ruler.width > 2 else { return drawLine(into: &grid, in: area) }
    for (y, position) in zip(area.y..., rows) {
      let branch = history.branches[position]
      let style = Style(.title, bold: position == history.current)
      grid.write(branch.name, at: Point(x: area.x + 1, y: y), style: style, limit: names, glyphs: glyphs)
      let start = start(of: position)
      if history.visibleOrigin(of: position) == nil {
        grid.write("0", at: Point(x: ruler.x - 1, y: y), style: Style(.muted), glyphs: glyphs)
      }
      draw(position, on: ruler, from: start, y: y, into: &grid)
      let end = ruler.column(of: place(of: branch.tip, on: position)) + 1
      grid.write(label(ofTip: position), at: Point(x: end + 1, y: y), style: Style(.muted), glyphs: glyphs)
      join(position, at: ruler.column(of: place(of: start, on: position)), y: y, rows, area, &grid)
    }
    let columns = ruler.x..<ruler.x + ruler.width
    let axis =
      history.load == nil
      ? ChartAxis(columns: columns, steps: ruler.last)
      : ChartAxis(columns: columns, length: .milliseconds(Int64(ruler.last)))
    ChartStack(load?.charts(on: axis) ?? counts?.charts(on: axis) ?? [], on: axis, of: state)
      .draw(into: &grid, in: area.cut(top: rows.count).1)
    // A step that a branch only shares is in the row of the branch that came to it first.
    let here = history.owner(of: LabPoint(branch: history.current, step: step)).branch
    if let row = rows.firstIndex(of: here) { drawCursor(on: ruler, y: area.y + row - rows.startIndex, into: &grid) }
  }

  /// The line from a branch up to the one that it left.
  private func join(
    _ position: Int, at x: Int, y: Int, _ rows: ArraySlice<Int>, _ area: Rect, _ grid: inout Grid
  ) {
    guard let origin = history.visibleOrigin(of: position) else { return }
    grid[x, y] = Cell(glyphs.pick("└", "`"), Style(.muted))
    // A parent above the first visible row is out of sight; the line leads there.
    let parent = rows.firstIndex(of: origin.branch).map { area.y + $0 - rows.startIndex } ?? area.y - 1
    for above in max(area.y, parent + 1)..<max(area.y, parent + 1, y) {
      let isCorner = grid[x, above].glyph == glyphs.pick("└", "`")
      grid[x, above] = Cell(isCorner ? glyphs.pick("├", "+") : glyphs.pick("│", "|"), Style(.muted))
    }
  }

  // MARK: One branch

  private func draw(_ position: Int, on ruler: Ruler, from start: Int, y: Int, into grid: inout Grid) {
    let branch = history.branches[position]
    let isCurrent = position == history.current
    let present = ruler.column(of: place(of: isCurrent ? step : branch.tip, on: position))
    let first = ruler.column(of: place(of: start, on: position))
    let last = ruler.column(of: place(of: branch.tip, on: position))
    let line = Rect(x: first, y: y, width: last - first + 1, height: 1)
    grid.fill(line, with: Cell(glyphs.pick("┄", "."), Style(.muted, dim: true)))
    let past = Rect(x: first, y: y, width: min(present, last) - first + 1, height: 1)
    grid.fill(past, with: Cell(glyphs.pick("─", "-"), Style(isCurrent ? .plain : .muted)))
    for child in history.listed {
      guard let origin = history.visibleOrigin(of: child), origin.branch == position else { continue }
      grid[ruler.column(of: place(of: origin.step, on: position)), y] = Cell(glyphs.pick("┬", "+"), Style(.muted))
    }
    let marks = markedColumns(of: position, on: ruler, after: start)
    func mark(_ kind: TraceEvent.Kind) {
      for x in marks[kind] ?? [] {
        grid.write(kind.glyph(glyphs), at: Point(x: x, y: y), style: kind.style, glyphs: glyphs)
      }
    }
    // Weak marks first, so that a strong one on the same cell covers them.
    for kind in [TraceEvent.Kind.failure, .recovery] { mark(kind) }
    for bookmark in history.bookmarks.map(history.owner) where bookmark.branch == position {
      grid[ruler.column(of: place(of: bookmark.step, on: position)), y] = Cell("b", Style(.accent, bold: true))
    }
    for kind in [TraceEvent.Kind.fault, .anomaly] { mark(kind) }
  }

  /// The cursor covers a mark and shows it in reverse, so that neither hides the other.
  private func drawCursor(on ruler: Ruler, y: Int, into grid: inout Grid) {
    let x = ruler.column(of: place(of: step, on: history.current))
    let under = grid[x, y].glyph
    let isMark = !glyphs.pick("─┄┬└", "-.+`").unicodeScalars.contains(under)
    grid[x, y] = Cell(isMark ? under : glyphs.pick("▲", "^"), Style(.accent, bold: true, reversed: isMark))
  }

  /// A long branch has many marks in each column, which is listed once. For look-up.
  private func markedColumns(of position: Int, on ruler: Ruler, after start: Int) -> [TraceEvent.Kind: [Int]] {
    let instants = history.load == nil ? nil : history.branches[position].instants
    let end = state.hidesFuture ? step : Int.max
    var columns: [TraceEvent.Kind: [Int]] = [:]
    var latest: (kind: TraceEvent.Kind, x: Int)?
    for mark in history.branches[position].marks where mark.step > start && mark.step <= end {
      let x = ruler.column(of: place(of: mark.step, among: instants))
      if let latest, latest.x == x, latest.kind == mark.kind { continue }
      latest = (mark.kind, x)
      columns[mark.kind, default: []].append(x)
    }
    return columns
  }

  // MARK: The mouse

  /// What a click means: a step of the branch in that row; nil beside the rows.
  func point(at cell: Point, in area: Rect, isLine: Bool) -> LabPoint? {
    guard !isLine else {
      let ruler = lineRuler(in: area)
      guard cell.y == area.y, (ruler.x..<ruler.x + ruler.width).contains(cell.x) else { return nil }
      return LabPoint(branch: history.current, step: step(at: ruler.place(at: cell.x), on: history.current))
    }
    let (rows, _, ruler) = rows(in: area)
    let row = rows.startIndex + cell.y - area.y
    guard rows.indices.contains(row), cell.x < area.maxX else { return nil }
    // On the name: the same step, or the nearest that the branch has.
    let step = cell.x < ruler.x ? step : step(at: ruler.place(at: cell.x), on: rows[row])
    return LabPoint(branch: rows[row], step: min(step, history.branches[rows[row]].tip))
  }
}

extension TimelinePane {
  struct State: PaneState {
    func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      switch input {
      case .shift(let sign): return [.seek(lab.moment.step + sign)]
      case .scroll(let rows):
        let tree = lab.history.tree
        let branch = tree[((tree.firstIndex(of: lab.history.current) ?? 0) + rows).clamped(toCount: tree.count)]
        return branch == lab.history.current ? [] : [.command(.switchBranch(branch))]
      case .jump(let step): return [.seek(step)]
      case .click(let point):
        let layout = LabLayout(lab)
        let isLine = layout.isLine(.time)
        let area = isLine ? lab.timeLine(in: layout) : layout.inside(.time)
        return area.flatMap { TimelinePane(lab).point(at: point, in: $0, isLine: isLine) }.map { [.show($0)] } ?? []
      case .open: return []
      }
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) {
      TimelinePane(lab).drawRows(into: &grid, in: area)
    }
    func matches(in lab: AppState) -> [Int] { lab.matchingSteps }
    func cursor(in lab: AppState) -> Int { lab.moment.step }
  }
}
