import GraphDrawing
import LabGraph
import LogPictures
import ProgressGraph
import Reporting
import Results
public import Screen
import SessionText
import Stepping

/// Draws the state into a grid of its size. A pure function: the same state gives the same cells.
public func view(_ state: AppState, into grid: inout Grid) {
  if let fixed = state.previewScreen { return view(fixed, into: &grid) }
  grid = Grid(width: grid.width, height: grid.height)
  guard state.size > .tiny else {
    viewTiny(state, into: &grid)
    return
  }
  let layout = LabLayout(state)
  TitleLine(state).draw(into: &grid, in: layout.title)
  for (pane, area) in layout.panes { draw(pane, of: state, in: area, layout, into: &grid) }
  if let split = state.split { SplitView(state: state, split: split, layout: layout).draw(into: &grid) }
  LessonPanel(state)?.draw(into: &grid, in: layout.panel)
  let hints = state.lessonHints ?? state.layerHints ?? state.hints.map(\.hint)
  KeyBar(hints).draw(into: &grid, in: layout.keyBar, glyphs: state.glyphs)
  drawNotice(of: state, in: layout.notice, into: &grid)
  WhatIfPanel(state)?.draw(
    into: &grid, in: layout.dock ?? layout.split?.outcomes ?? layout[state.single] ?? grid.bounds)
  // On a narrow screen the panel covers the first rows of a notice, and this one must not be missed.
  if state.notice == state.storageTrouble { drawNotice(of: state, in: layout.notice, into: &grid) }
  if let (popup, space) = state.card.map({ state.place($0, in: layout) }) {
    popup.draw(into: &grid, in: space, glyphs: state.glyphs)
  }
  if state.showsDecision { state.decision?.draw(into: &grid, glyphs: state.glyphs) }
  if state.lesson?.hasKeys == true { LessonPanel(state)?.draw(into: &grid, in: state.lessonArea(in: layout)) }
}

extension AppState {
  /// The whole screen, drawn into a new grid.
  public func frame() -> Grid {
    var grid = Grid(width: width, height: height)
    LabUI.view(self, into: &grid)
    return grid
  }
}

func drawGraph(of state: AppState, into grid: inout Grid, in area: Rect) {
  if state.showsDrawing, let drawing = state.drawing {
    GraphPane(state.graphState, drawing: drawing).draw(into: &grid, in: area)
  } else {
    PlaceListPane(state, showsLinks: state.size >= .narrow).draw(into: &grid, in: area)
  }
}

/// Below 40x10: the step, the last event, the keys, as far as there are rows.
private func viewTiny(_ state: AppState, into grid: inout Grid) {
  if case .menu(let menu) = state.layers.last { return menu.draw(into: &grid, glyphs: state.glyphs) }
  if state.showsDecision, let card = state.decision { return card.draw(into: &grid, glyphs: state.glyphs) }
  let rows = grid.bounds.height
  let broken = state.moment.properties.filter { $0.verdict == .violated }.count
  let first = StyledLine("\(state.moment.step)/\(state.history.tip)", Style(.title, bold: true))
  var head = first
  if broken > 0 {
    head.append(" \(PropertyStatus.Verdict.violated.glyph(state.glyphs))\(broken)", Style(.bad, bold: true))
  }
  head.append(" " + state.name(of: state.selection), Style(.plain))
  let last = state.history.events.last { $0.step <= state.moment.step }
  let event = last.map { StyledLine($0.sentence, $0.kind.style) } ?? StyledLine(state.file)
  // On a screen of a few columns the digits are worth more than the mark of a cut.
  let isNarrow = grid.width < 8
  if isNarrow { grid.write(first.text, at: Point(x: 0, y: 0), style: Style(.title, bold: true), glyphs: state.glyphs) }
  for (row, line) in [head, event].enumerated() where row < rows && !(row == 0 && isNarrow) {
    grid.write(line, at: Point(x: 0, y: row), limit: grid.width, glyphs: state.glyphs)
  }
  LessonPanel(state)?.draw(into: &grid, in: grid.bounds.cut(top: 3).1)
  guard rows > 2 else { return }
  if state.notice.isEmpty, state.storageTrouble == nil, state.layers.isEmpty {
    let bar = Rect(x: 0, y: 2, width: grid.width, height: 1)
    KeyBar(state.hints.map(\.hint)).draw(into: &grid, in: bar, glyphs: state.glyphs)
  } else {
    drawNotice(of: state, in: Rect(x: 0, y: 2, width: grid.width, height: 1), into: &grid)
  }
}

private func draw(_ pane: Pane, of state: AppState, in area: Rect, _ layout: LabLayout, into grid: inout Grid) {
  guard !layout.isLine(pane) else {
    let style = state.focus == .time ? Style(.accent, bold: true) : Style(.title)
    grid.write(
      state.timeTitle, at: Point(x: area.x, y: area.y), style: style, limit: area.width, glyphs: state.glyphs)
    if let line = state.timeLine(in: layout) { TimelinePane(state).drawLine(into: &grid, in: line) }
    return
  }
  var inner = area
  if layout.hasBorders {
    let frame = Frame(title: title(of: pane, state, layout), isFocused: state.focus == pane)
    inner = frame.draw(into: &grid, in: area, glyphs: state.glyphs)
  }
  if let note = state.untracedNote(for: pane) {
    grid.write(note: note, in: layout.inside(pane) ?? inner, glyphs: state.glyphs)
  } else {
    state.state(of: pane).draw(state, into: &grid, in: layout.inside(pane) ?? inner)
  }
  if pane == .graph {
    if let row = layout.headline?.cut(left: 1).1, !row.isEmpty {
      grid.write(state.headline, at: Point(x: row.x, y: row.y), limit: row.width, glyphs: state.glyphs)
    }
    if let rows = layout.progress { state.drawProgress(into: &grid, in: rows) }
  }
  if !state.find.isEmpty { grid.reverse(state.query.text, in: inner) }
}

private func title(of pane: Pane, _ state: AppState, _ layout: LabLayout) -> StyledLine {
  var line = StyledLine(" " + state.heading(of: pane), Style(.title, bold: state.focus == pane))
  let tabs = layout.tabs(with: pane)
  if let current = tabs.firstIndex(of: pane) {
    line = TabStrip(titles: tabs.map(state.label), current: current).line(glyphs: state.glyphs)
    guard pane == .graph else { return StyledLine(pieces: line.pieces + [.init(" ", .plain)]) }
  }
  let dash = " \(state.glyphs.horizontal) "
  switch pane {
  case .graph:
    if let titles = state.splitTitles { line.append(dash + titles.own, Style(.title, bold: true)) }
    if state.view != .run, state.graph.logAlone == nil {
      line.append(dash + state.view.title, Style(.accent, bold: true))
    }
    guard state.view.showsMap else { return StyledLine(pieces: line.pieces + [.init(" ", .plain)]) }
    if state.showsDrawing {
      let zoom = state.look.zoom.map { "\(dash)zoom \($0)/3" } ?? ""
      line.append("\(zoom)\(dash)\(state.extentWords(in: layout)) ", Style(.muted))
    } else {
      line.append("\(dash)\(state.places.count) items ", Style(.muted))
    }
  case .inspector: line.append("\(dash)\(InspectorPane(state).title) ", Style(.muted))
  case .log: line.append("\(dash)\(LogTable.legend) ", Style(.muted))
  case .time: line.pieces += TimelinePane(state).legend.pieces
  case .events, .lanes, .properties, .progress, .problems, .runs, .story: line.append(" ")
  }
  return line
}

/// The last row: what is being typed, else the last message, else the most important thing there is to know.
private func drawNotice(of state: AppState, in area: Rect, into grid: inout Grid) {
  guard area.height > 0 else { return }
  let x = area.width > 20 ? area.x + 1 : area.x
  var line = StyledLine()
  if case .prompt(let prompt) = state.layers.last {
    if let mistake = prompt.mistake, area.y > 0 {
      let above = Rect(x: area.x, y: area.y - 1, width: area.width, height: 1)
      draw(StyledLine(mistake.message, Style(.bad)), upFrom: above, x: x, glyphs: state.glyphs, into: &grid)
    }
    let matches = prompt.purpose == .find ? state.matches.count : 0
    line = PromptLine(prompt: prompt, matches: matches, glyphs: state.glyphs).line(limit: area.maxX - x)
  } else if !state.notice.isEmpty {
    return draw(StyledLine(state.notice, Style(.warning)), upFrom: area, x: x, glyphs: state.glyphs, into: &grid)
  } else if !state.busy.isEmpty {
    line.append(state.busy + " ...  Esc stops it", Style(.accent, bold: true))
  } else if let trouble = state.storageTrouble {
    line.append(trouble, Style(.bad, bold: true))
  } else if state.isFileChanged {
    let key = state.keys.keyName(of: .reload)
    let words =
      state.fileErrors.first.map { "keeping the last good design: \($0.message)" }
      ?? (state.whatIf.hasEdits && state.lesson == nil
        ? "the file's change conflicts with your edits: while editing, w shows them and u drops them"
        : "the design's file has changed: \(key) reloads it")
    line.append(words, Style(.warning, bold: true))
  } else if state.focus.isAboutProblems, state.showsStory {
    guard !state.showsDecision else { return }
    let hints = state.overflowingHints.map(\.hint)
    guard hints.isEmpty else { return KeyBar(hints).draw(into: &grid, in: area, glyphs: state.glyphs) }
    if state.size < .standard {
      line.append(state.heading(of: .story), Style(.muted))
    } else if !state.explainedPath.isEmpty, state.shownFix == nil, LabLayout(state).headline == nil {
      line.append(state.storySummary, Style(.muted))
    }
  } else if let broken = state.moment.properties.first(where: { $0.verdict == .violated }) {
    let place = broken.step.map { " at step \($0)" } ?? ""
    let key = state.keys.keyName(of: .explain)
    let noun = state.graph.logAlone == nil ? "expectation" : "invariant"
    line.append("\(noun) '\(broken.name)' broken\(place): \(key) explains it", Style(.bad, bold: true))
  } else if let fault = state.moment.activeFaults.first {
    line.append(state.machineNames(fault.text), Style(.warning))
  } else if !state.history.weakened.isEmpty {
    line.append("WEAKENED: " + state.history.weakened.map(\.words).joined(separator: ", "), Style(.bad, bold: true))
  } else if LabLayout(state).headline == nil {
    line.append(state.graph.summary, Style(.muted))
  }
  grid.write(line, at: Point(x: x, y: area.y), limit: area.maxX - x, glyphs: state.glyphs)
}

/// A message that is longer than the row has more rows above it, as long as it is there: nobody could read on
/// otherwise.
private func draw(_ message: StyledLine, upFrom area: Rect, x: Int, glyphs: GlyphSet, into grid: inout Grid) {
  let rows = message.wrapped(to: area.maxX - x, indent: 0, glyphs: glyphs)
  let count = min(rows.count, max(1, grid.height / 2))
  for position in 0..<count {
    let y = area.maxY - count + position
    grid.fill(Rect(x: area.x, y: y, width: area.width, height: 1), with: .blank)
    // What is longer than half of the screen is cut where everybody sees it.
    let row = position < count - 1 ? rows[position] : StyledLine(pieces: rows[position...].flatMap(\.pieces))
    grid.write(row, at: Point(x: x, y: y), limit: area.maxX - x, glyphs: glyphs)
  }
}
