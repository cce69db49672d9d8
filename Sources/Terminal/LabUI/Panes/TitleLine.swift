import LabEngine
import LogBench
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Text
import Tracing

/// The first line: what is shown and where in it we are. What does not fit is left out, except that the
/// verdict, whether time passes, and that the run was cut always stay.
struct TitleLine {
  /// The most important first, each with its place from the left.
  private let parts: [(place: Int, line: StyledLine)]
  private let status: [StyledLine]
  /// Nil while no expectation is decided. The long form is shown only where it displaces nothing.
  private let verdict: (short: StyledLine, long: StyledLine)?
  private let view: LabView
  /// Empty for a log alone.
  private let views: [LabView]
  private let viewKey: String
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    (view, viewKey, glyphs) = (state.view, state.keys.keyName(of: .nextView), state.glyphs)
    views = state.graph.logAlone == nil ? state.offeredViews : []
    let history = state.history
    let branch = state.machineNames(history.branches[history.current].name)
    let listed = history.listed
    let number = (listed.firstIndex(of: history.current) ?? 0) + 1
    let weakened = history.weakened.isEmpty ? [] : [StyledLine("WEAKENED", Style(.bad, bold: true))]
    // One file holds each design of a lesson in turn.
    let file =
      state.logView.story?.caption.first ?? state.lesson.map { _ in state.graph.name } ?? state.file.split(
        separator: "/"
      ).last.map(String.init) ?? state.file
    let time = clockText(max(state.moment.time, state.split?.other.moment.time ?? .start))
    var parts = [(4, StyledLine("step \(state.moment.step)/\(history.tip)", Style(.plain, bold: true)))]
    parts += weakened.map { (0, $0) }
    if let rule = state.logView.restoredRule { parts.append((6, StyledLine("with \(rule)", Style(.good, bold: true)))) }
    parts.append((1, StyledLine(file, Style(.title, bold: true))))
    parts.append((5, StyledLine("t=\(time)", Style(.muted))))
    if listed.count > 1, !state.focus.isAboutProblems {
      parts.append((3, StyledLine("branch \(branch) \(number)/\(listed.count)")))
    } else if !state.isFileChanged, let check = state.problems.verdictLine {
      parts.insert((2, check), at: parts.count - 1)
    }
    if state.seed != 1 { parts.append((2, StyledLine("seed \(state.seed)", Style(.muted)))) }
    if !state.moment.activeFaults.isEmpty {
      parts.append((6, StyledLine("active faults: \(state.moment.activeFaults.count)", Style(.warning, bold: true))))
    }
    self.parts = parts + (state.playback.isPlaying ? [(7, StyledLine(state.speedText, Style(.muted)))] : [])
    let properties = state.moment.properties.filter { $0.verdict != .observed }
    let broken = properties.filter { $0.verdict == .violated }.count
    // What only the end of the run decides does not hold yet.
    let held = properties.filter { $0.verdict == .holds }.count
    let total = counted(properties.count, "expectation")
    let hold = held == 1 ? "holds" : "hold"
    if views.isEmpty {
      verdict =
        broken > 0
        ? (StyledLine("BROKEN", Style(.bad, bold: true)), StyledLine("INVARIANT BROKEN", Style(.bad, bold: true))) : nil
    } else if state.focus.isAboutProblems {
      verdict = nil
    } else if broken > 0 {
      let style = Style(.bad, bold: true)
      verdict = (StyledLine("\(broken) broken", style), StyledLine("\(broken) of \(total) broken", style))
    } else if held > 0, held < properties.count {
      // A fraction would read as if the others had failed.
      verdict = (StyledLine("\(held) \(hold)"), StyledLine("\(held) \(hold), \(properties.count - held) not tested"))
    } else if held > 0 {
      verdict = (StyledLine("\(held)/\(properties.count) \(hold)"), StyledLine("\(held) of \(total) \(hold)"))
    } else {
      verdict = nil
    }
    let isAtTip = state.split?.isOver ?? (state.moment.step == history.tip)
    let bound = StyledLine(state.width < 80 ? "cut" : "cut at a limit", Style(.warning, bold: true))
    let modes = [
      state.whatIf.isOpen ? "EDITING" : nil, state.playback.isPlaying ? "PLAYING" : isAtTip ? "AT END" : nil,
    ]
    let edits = StyledLine("+\(counted(state.whatIf.editCount, "edit"))", Style(.warning, bold: true))
    status =
      (state.whatIf.hasEdits ? [edits] : []) + (history.isCut ? [bound] : [])
      + modes.compactMap(\.self).map { StyledLine($0, Style(.accent, bold: true)) }
  }

  /// The names of the views at the right end, after the key that switches between them. They appear once the user has
  /// left the first, and a narrow header has room only for the current one.
  private func viewTabs(in area: Rect) -> (strip: TabStrip, area: Rect)? {
    guard area.width >= 80, !views.isEmpty else { return nil }
    let isCompact = (120..<160).contains(area.width)
    let shown = area.width >= 120 ? views : [view]
    let titles = view == .run ? ["views"] : shown.map { isCompact && $0 == .safety ? "Safe?" : $0.title }
    var strip = TabStrip(titles: titles, current: view == .run ? -1 : shown.firstIndex(of: view) ?? 0)
    strip.isCompact = isCompact
    return (strip, area.cut(right: TextWidth.of(strip.line(glyphs: glyphs).text, glyphs: glyphs) + 1).0)
  }

  func view(at point: Point, in area: Rect) -> LabView? {
    guard let (strip, tabs) = viewTabs(in: area), tabs.contains(point) else { return nil }
    guard strip.titles.count > 1 else { return views.drop { $0 != view }.dropFirst().first ?? .run }
    return strip.tab(at: point.x - tabs.x, glyphs: glyphs).map { views[$0] }
  }

  func draw(into grid: inout Grid, in area: Rect) {
    guard area.height > 0 else { return }
    guard let (strip, tabs) = viewTabs(in: area) else { return drawPosition(into: &grid, in: area) }
    let (key, rest) = area.cut(right: tabs.width).1.cut(right: TextWidth.of(viewKey, glyphs: glyphs) + 1)
    grid.write(viewKey, at: Point(x: key.x, y: key.y), style: Style(.accent, bold: true), glyphs: glyphs)
    grid.write(strip.line(glyphs: glyphs), at: Point(x: tabs.x, y: tabs.y), limit: tabs.width, glyphs: glyphs)
    drawPosition(into: &grid, in: rest)
  }

  private func drawPosition(into grid: inout Grid, in area: Rect) {
    let width = { (line: StyledLine) in TextWidth.of(line.text, glyphs: glyphs) + 2 }
    var lasting = status
    if let verdict {
      let others: Int = (parts.map(\.line) + status).map(width).reduce(1, +)
      lasting.append(others + width(verdict.long) <= area.width ? verdict.long : verdict.short)
    }
    var kept: [(place: Int, line: StyledLine)] = []
    var used = 1 + lasting.map(width).reduce(0, +)
    for part in parts {
      guard used + width(part.line) <= area.width || kept.isEmpty else { break }
      kept.append(part)
      used += width(part.line)
    }
    var x = area.width > 30 ? area.x + 1 : area.x
    for line in kept.sorted(by: { $0.place < $1.place }).map(\.line) + lasting where x < area.maxX {
      grid.write(line, at: Point(x: x, y: area.y), limit: area.maxX - x, glyphs: glyphs)
      x += width(line)
    }
  }
}

extension ProblemList {
  fileprivate var verdictLine: StyledLine? {
    guard status == .finished, let verdict = summary?.verdict else { return nil }
    guard errorCount > 0 else {
      return StyledLine("check: \(verdict.rawValue)", Style(verdict == .pass ? .good : .warning, bold: true))
    }
    let isKnown = !rows.contains { $0.mark == .violated && $0.problem?.isOpen == true }
    return StyledLine(counted(errorCount, isKnown ? "known problem" : "problem"), Style(.bad, bold: true))
  }
}
