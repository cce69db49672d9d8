import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Text
import Tracing

/// Two designs above each other: their maps with equal names in the same columns, and what becomes of their requests.
struct PairView {
  /// The lab's design, and the other.
  private let sides: [AppState]
  @Boxed private var split: Split
  private let titles: [String]
  private let glyphs: GlyphSet

  init(_ state: AppState, _ split: Split) {
    sides = [state, split.other]
    self.split = split
    titles = [state.splitTitles?.own ?? "", state.splitTitles?.other ?? ""]
    glyphs = state.glyphs
  }

  private var state: AppState { sides[0] }
  private var now: SimInstant { max(sides[0].moment.time, sides[1].moment.time) }
  private var showsEnd: Bool { !state.hidesFuture || split.isOver }

  func draw(into grid: inout Grid, in area: Rect) {
    guard !state.isSplitBehind else { return grid.write(note: "running both designs ...", in: area, glyphs: glyphs) }
    guard state.view.showsMap, let stack = split.stack else { return drawViews(into: &grid, in: area) }
    let layout = PairLayout(in: area, state)
    let parts = layout.parts(around: stack)
    write([headline(width: layout.headline.width)], into: &grid, in: layout.headline)
    for (side, rows) in parts.sides.enumerated() {
      let lab = sides[side]
      let design = split.counterpart.designs[side]
      let selection = lab.graph.counterpart(of: state.selection, in: state.graph)
      var painter = StackPainter(stack, side: side, design, at: lab.moment, glyphs: glyphs)
      painter.selection = selection
      painter.boundaries = lab.boundaries ?? []
      let overlay = selection == nil ? nil : lab.overlay
      painter.draw(into: &grid, in: rows.map, overlay: overlay)
      split.traffic?.draw(side: side, at: lab.moment.step, now: now, into: &grid, in: rows.chart, glyphs: glyphs)
      let lines = state.view == .run ? words(of: side, in: rows.words) : words(of: overlay, in: rows.words)
      write(lines, into: &grid, in: rows.words)
      drawTitle(of: side, note: rows.words.isEmpty ? lines[0] : note(of: side, rows), into: &grid, in: rows.title)
    }
    let outages = (sides.map(\.digest.faults).first { !$0.isEmpty } ?? []).map { fault in
      let label = "\(fault.start.actor) \(fault.start.verb == .refusing ? "down" : fault.start.outageName ?? "")"
      return (span: fault.start.time...(fault.end?.time ?? .distantFuture), label: label)
    }
    split.traffic?.drawAxis(outages: outages, now: now, into: &grid, in: parts.axis, glyphs: glyphs)
    write([stack.legend(glyphs)], into: &grid, in: parts.legend)
  }

  /// The views without a map get half of the rows each.
  private func drawViews(into grid: inout Grid, in area: Rect) {
    let (upper, lower) = area.cut(top: area.height / 2)
    for (side, half) in [upper, lower].enumerated() {
      let (title, rest) = half.cut(left: 1).1.cut(right: 1).1.cut(top: 1)
      drawTitle(of: side, note: StyledLine(), into: &grid, in: title)
      let note = obstacle(of: side) ?? sides[side].untracedNote(for: .graph)
      write([note.map { StyledLine($0, Style(.warning)) } ?? sides[side].headline], into: &grid, in: rest)
      if note == nil { sides[side].drawView(into: &grid, in: half.cut(top: 2).1) }
    }
  }

  private func headline(width: Int) -> StyledLine {
    let faults = sides.map(\.struckFaults)
    let count = split.counterpart.designs[0].tally.totals.started
    let isSameLoad = count == split.counterpart.designs[1].tally.totals.started
    let traffic = count > 1 && isSameLoad ? ", while \(thousands(count)) requests come in" : ""
    guard let struck = faults.first(where: { !$0.isEmpty }) else {
      let isCalm = state.history.branches[state.history.current].summary.isEmpty
      let isRace = state.history.events.contains { $0.verb == .held }
      let hint = "No fault; \(state.keys.keyName(of: .faultMenu)) injects one in both."
      return StyledLine(isCalm ? hint : isRace ? "No fault; it is a race." : "No fault strikes.", Style(.warning))
    }
    var line = StyledLine(struck.joined(separator: ", "), Style(.bad, bold: true))
    if obstacle(of: 1) != nil {
      line.append("; the lower design is not run", Style(.warning))
    } else if faults.contains([]) {
      line.append(faults[0].isEmpty ? ", only in the lower design" : ", only in the upper design", Style(.warning))
    } else if faults[0] != faults[1] {
      line.append("; below, " + faults[1].joined(separator: ", "), Style(.bad, bold: true))
    } else if TextWidth.of(line.text + traffic, glyphs: glyphs) <= width {
      line.append(traffic)
    }
    return line
  }

  private func obstacle(of side: Int) -> String? {
    side == 0 ? nil : split.counterpart.obstacle.map { "not run, because \($0)" }
  }

  private func words(of side: Int, in area: Rect) -> [StyledLine] {
    if let obstacle = obstacle(of: side) { return [StyledLine(obstacle, Style(.warning))] }
    let lab = sides[side]
    let words = PairWords(design: split.counterpart.designs[side], glyphs: glyphs)
    func row(_ label: String, _ line: StyledLine) -> StyledLine {
      StyledLine(pieces: [.init(TextWidth.padded(label, to: 9, glyphs: glyphs), Style(.muted))] + line.pieces)
    }
    let brief = words.counts(at: lab.moment.step, isBrief: true)
    guard !area.isEmpty else { return [brief] }
    let label = lab.moment.step > words.design.tally.rest ? "at rest" : "so far"
    var counts = row(label, words.counts(at: lab.moment.step, isBrief: false))
    if TextWidth.of(counts.text, glyphs: glyphs) > area.width { counts = row(label, brief) }
    return [counts] + (showsEnd ? [row("ends", words.ending)] : [])
  }

  private func lastEvent(of lab: AppState) -> StyledLine {
    let events = lab.history.events
    let past = events.prefix((events.indices.lastOfPrefix { events[$0].step <= lab.moment.step } ?? -1) + 1)
    return past.last { $0.kind != .log }.map { StyledLine(lab.machineNames($0.sentence), $0.kind.style) }
      ?? StyledLine()
  }

  private func words(of overlay: OverlayView?, in area: Rect) -> [StyledLine] {
    guard let overlay else { return [StyledLine("This design has no \(state.name(of: state.selection)).")] }
    guard area.height > 1 else { return [overlay.headline] }
    return overlay.headline.wrapped(to: area.width, indent: 0, glyphs: glyphs)
      + [StyledLine(overlay.legend, Style(.muted))]
  }

  /// How the run ends; or, where a row says that, what has just happened.
  private func note(of side: Int, _ rows: PairLayout.Side) -> StyledLine {
    guard state.view == .run, obstacle(of: side) == nil else { return StyledLine() }
    guard rows.words.height == 1, showsEnd else { return split.isOver ? StyledLine() : lastEvent(of: sides[side]) }
    let words = PairWords(design: split.counterpart.designs[side], glyphs: glyphs)
    let fits = TextWidth.of(titles[side] + words.ending.text, glyphs: glyphs) + 30 <= rows.title.width
    let ending = fits ? words.ending : words.counts(at: .max, isBrief: true)
    return StyledLine(pieces: [.init("in the end: ", Style(.muted))] + ending.pieces)
  }

  /// The name, a rule, and the note at the right end.
  private func drawTitle(of side: Int, note: StyledLine, into grid: inout Grid, in area: Rect) {
    guard !area.isEmpty else { return }
    let least = min(area.width / 3, TextWidth.of(titles[side], glyphs: glyphs)) + 1
    let (right, left) = area.cut(right: min(area.width - least, TextWidth.of(note.text, glyphs: glyphs)))
    var name = StyledLine(titles[side], Style(.title, bold: true))
    let all = sides[side].graph.nodes.count
    let shown = split.stack?.maps[side].boxes.count { if case .node = $0.place { true } else { false } } ?? all
    let extent = "  \(shown) of \(all) nodes"
    if state.view.showsMap, shown < all, TextWidth.of(name.text + extent, glyphs: glyphs) < left.width {
      name.append(extent, Style(.muted))
    }
    let room = left.cut(right: right.isEmpty ? 0 : 1).1
    let rule = room.cut(left: TextWidth.of(name.text, glyphs: glyphs) + 1).1
    grid.fill(rule, with: Cell(glyphs.horizontal, Style(.muted)))
    write([name], into: &grid, in: room)
    write([note], into: &grid, in: right)
  }

  private func write(_ lines: [StyledLine], into grid: inout Grid, in area: Rect) {
    for (line, y) in zip(lines, area.y..<area.maxY) {
      grid.write(line, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
  }
}
