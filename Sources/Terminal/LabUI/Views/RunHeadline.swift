import LabGraph
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

extension AppState {
  /// How far the request is while it has work, followed by the first fault.
  var runHeadline: StyledLine {
    if let decision = decisionAtHand, decision.step == moment.step, let room = LabLayout(self).headline?.width {
      return StyledLine(fitting(invitations(to: decision), in: room - 1), Style(.accent, bold: true))
    }
    if focus.isAboutProblems, !explainedPath.isEmpty {
      return StyledLine(storySummary, Style(.plain))
    }
    guard let words = progressWords, words.isActive, let room = LabLayout(self).headline?.width else {
      return troubleLine ?? StyledLine(graph.summary, Style(.muted))
    }
    // The status line has the violation, so only the fault competes for this row.
    let trouble = troubleLine?.pieces.last.map { [.init("  ", .plain), $0] } ?? []
    let rest = room - 1 - TextWidth.of(StyledLine(pieces: trouble).text, glyphs: glyphs)
    return StyledLine(pieces: [.init(fitting(words.position, in: rest), Style(.title, bold: true))] + trouble)
  }

  /// The run of the story in one sentence: the summary of its scenario, or else the headline of its entry.
  var storySummary: String {
    let scenario = selectedScenario ?? graph.scenarios.first { $0.name == problems.selected?.problem?.scenario?.name }
    if let summary = scenario?.summary, !summary.isEmpty { return summary }
    return problems.selected?.problem?.blame == nil ? graph.summary : problems.selected?.entry?.plainWords ?? ""
  }

  /// Says where the request is stored and what a crash would do: in one row, or in three with its position.
  func drawProgress(into grid: inout Grid, in area: Rect) {
    guard !area.isEmpty, let words = progressWords, !focus.isAboutProblems else { return }
    let room = area.width - 2
    let position = StyledLine(fitting(words.position, in: room), Style(words.isActive ? .title : .muted))
    let custody = words.isActive ? StyledLine(fitting(words.custody, in: room), words.custodyStyle) : position
    func fits(_ line: StyledLine) -> Bool { TextWidth.of(line.text, glyphs: glyphs) <= room }
    let crashes = crashLines
    let crash = crashes.first(where: fits) ?? crashes.last
    let both = crashes.dropLast().map { StyledLine(pieces: custody.pieces + [.init(" ", .plain)] + $0.pieces) }
    let lines =
      area.height > 1 ? [position, custody, crash ?? StyledLine()] : [both.first(where: fits) ?? crash ?? custody]
    for (y, line) in zip(area.y..., lines) {
      let padded = StyledLine(pieces: [.init(" ", .plain)] + line.pieces + [.init(" ", .plain)])
      grid.write(padded, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
  }

  var progressWords: ProgressWords? {
    requestProgress.map { ProgressWords($0, in: graph, at: moment, selection: selection, glyphs: glyphs) }
  }

  private func fitting(_ forms: [String], in room: Int) -> String {
    forms.first { TextWidth.of($0, glyphs: glyphs) <= room } ?? forms.last ?? ""
  }

  /// The violated expectations and the faults so far; nil before the first of either.
  private var troubleLine: StyledLine? {
    let faults = digest.faults.prefix { $0.start.step <= moment.step }
    let broken = moment.properties.filter { $0.verdict == .violated }.map { "'\($0.name)'" }
    guard !faults.isEmpty || !broken.isEmpty else { return nil }
    var line = StyledLine(
      broken.isEmpty ? "" : "Expectation\(broken.count > 1 ? "s" : "") \(broken.joined(separator: ", ")) broken.  ",
      Style(.bad, bold: true))
    if let event = faults.first?.start {
      let more = faults.count > 1 ? ", and \(faults.count - 1) more" : ""
      line.append("Fault: \(machineNames(event.sentence)) at \(clockText(event.time))\(more).", Style(.warning))
    } else {
      line.append("No fault.", Style(.muted))
    }
    return line
  }
}
