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
  /// That of the design, the longest form first. A longer one is shown only where it leaves room for the file.
  private let verdicts: [StyledLine]
  private let view: LabView
  /// Empty for a log alone.
  private let views: [LabView]
  private let viewKey: String
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    (view, viewKey, glyphs) = (state.view, state.keys.keyName(of: .nextView), state.glyphs)
    views = state.graph.logAlone == nil ? state.offeredViews : []
    let history = state.history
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
    if history.listed.count > 1, !state.focus.isAboutProblems, !state.isRunOfProblem(history.current) {
      let run = clipped(state.name(ofRun: history.current), to: 32)
      parts.insert((3, StyledLine("run \(run)")), at: parts.count - 1)
    }
    let isBroken = state.moment.properties.contains { $0.verdict == .violated }
    var verdicts = state.verdictLines
    if isBroken, !views.isEmpty, !state.focus.isAboutProblems {
      let failure = StyledLine("this run fails", Style(.bad, bold: true))
      if state.fileTally?.verdict == .pass {
        // A narrow title must not keep the PASS of the design and drop the failure of the run.
        for form in verdicts.indices { verdicts[form].append(", but \(failure.text)", Style(.bad, bold: true)) }
        verdicts.append(failure)
      } else {
        parts.insert((6, failure), at: parts.count - 1)
      }
    }
    if state.seed != 1 { parts.append((3, StyledLine("seed \(state.seed)", Style(.muted)))) }
    let faults = Self.count(state.moment.activeFaults)
    if faults > 0 { parts.append((6, StyledLine("active faults: \(faults)", Style(.warning, bold: true)))) }
    self.parts = parts + (state.playback.isPlaying ? [(7, StyledLine(state.speedText, Style(.muted)))] : [])
    let invariant = isBroken ? ["INVARIANT BROKEN", "BROKEN"].map { StyledLine($0, Style(.bad, bold: true)) } : []
    self.verdicts = views.isEmpty ? invariant : verdicts
    let isAtTip = state.split?.isOver ?? (state.moment.step == history.tip)
    let bound = StyledLine(state.width < 80 ? "cut" : "cut at a limit", Style(.warning, bold: true))
    let modes = [
      state.whatIf.isOpen ? "EDITING" : nil,
      state.playback.isPlaying ? "PLAYING" : isAtTip && state.shownFix == nil ? "AT END" : nil,
    ]
    let edits = StyledLine("+\(counted(state.whatIf.editCount, "edit"))", Style(.warning, bold: true))
    status =
      (state.whatIf.hasEdits ? [edits] : []) + (history.isCut ? [bound] : [])
      + modes.compactMap(\.self).map { StyledLine($0, Style(.accent, bold: true)) }
  }

  /// A link that is cut both ways is one fault, though each way is listed.
  private static func count(_ faults: [ActiveFault]) -> Int {
    let links = faults.compactMap { if case .link(let from, let to) = $0.scope { Set([from, to]) } else { nil } }
    return faults.count - links.count + Set(links).count
  }

  /// The names of the views at the right end, after the key that switches between them. They appear once the user has
  /// left the first, and a narrow header has room only for the current one.
  private func viewTabs(in area: Rect) -> (strip: TabStrip, area: Rect)? {
    guard area.width >= 80, !views.isEmpty, view != .run || area.width >= 100 else { return nil }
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
    var used = 1 + status.map(width).reduce(0, +)
    let needed = used + parts.prefix(2).map { width($0.line) }.reduce(0, +)
    let verdict = verdicts.first { needed + width($0) <= area.width } ?? verdicts.last
    var kept: [(place: Int, line: StyledLine)] = verdict.map { [(2, $0)] } ?? []
    used += verdict.map(width) ?? 0
    for part in parts {
      guard used + width(part.line) <= area.width || part.place == parts[0].place else { break }
      kept.append(part)
      used += width(part.line)
    }
    var x = area.width > 30 ? area.x + 1 : area.x
    for line in kept.sorted(by: { $0.place < $1.place }).map(\.line) + status where x < area.maxX {
      grid.write(line, at: Point(x: x, y: area.y), limit: area.maxX - x, glyphs: glyphs)
      x += width(line)
    }
  }
}
