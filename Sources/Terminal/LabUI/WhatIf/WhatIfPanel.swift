import Primitives
import Remedies
import Reporting
import Results
import Screen
import Text

/// The edit panel: what can be done at the selection, and what the edits so far have changed.
struct WhatIfPanel {
  @Boxed private var state: AppState
  private let original: WhatIfState.Stage
  private let stage: WhatIfState.Stage

  private static let mostLines = 7

  /// Nil while it is closed, or a menu or an error has its place.
  init?(_ state: AppState) {
    guard state.showsEditPanel, state.card?.placement != .dock, state.fileErrors.isEmpty,
      let original = state.whatIf.stages.first,
      let stage = state.whatIf.stages.last
    else { return nil }
    (self.state, self.original, self.stage) = (state, original, stage)
  }

  private var hasEdits: Bool { state.whatIf.hasEdits }
  private var was: ProblemTally? { original.problems?.faults == stage.problems?.faults ? original.problems : nil }

  /// Draws into the dock, and grows upwards if the dock is too low.
  func draw(into grid: inout Grid, in dock: Rect) {
    let width = dock.width - 4
    let lines = lines(width: width)
    let wanted = min(lines.count, Self.mostLines) + 2
    // Where there is no dock, the panel leaves as much of the map as it can.
    let height = min(state.size >= .standard ? max(dock.height, wanted) : wanted, dock.maxY - 1)
    let area = Rect(x: dock.x, y: dock.maxY - height, width: dock.width, height: height)
    grid.fill(area, with: .blank)
    let title = StyledLine("Edit: \(state.whatIfName) ", Style(.title, bold: true))
    let inner = Frame(title: title, isFocused: true).draw(into: &grid, in: area, glyphs: state.glyphs)
    for (line, y) in zip(lines, inner.y..<inner.maxY) {
      grid.write(line, at: Point(x: inner.x + 1, y: y), limit: width, glyphs: state.glyphs)
    }
  }

  private func lines(width: Int) -> [StyledLine] {
    let more = [coupling, problemChanges, edits].filter { !$0.text.isEmpty }
    // Only the last may wrap, so that a long list of problems cannot push the edits out of sight.
    let (actions, status) = (actions(width: width), [verdict, next].compactMap(\.self))
    // In a narrow panel, the actions would push the verdict out of sight.
    return (actions.count > 2 ? status + actions : actions + status) + more.dropLast()
      + (more.last?.wrapped(to: width, indent: 2, glyphs: state.glyphs) ?? [])
  }

  /// Only those that lead to an edit at the selection.
  private func actions(width: Int) -> [StyledLine] {
    var lines = [StyledLine()]
    for hint in (state.whatIf.offers?.actions ?? []).map(\.hint) {
      if lines[lines.count - 1].text.count + hint.name.count + 4 > width { lines.append(StyledLine()) }
      append(hint.key, hint.name, to: &lines[lines.count - 1])
    }
    return lines
  }

  private func append(_ key: String, _ words: String, to line: inout StyledLine) {
    line.append(key, Style(.accent, bold: true))
    line.append(" \(words)  ")
  }

  private var verdict: StyledLine {
    guard let now = stage.problems else {
      let isChecking = if case .running = state.problems.status { true } else { false }
      let words = isChecking ? "checking ..." : "\(state.keys.keyName(of: .check)) checks the design"
      return StyledLine(words, Style(.muted))
    }
    let role: Style.Role = now.verdict == .pass ? .good : now.verdict == .fail ? .bad : .warning
    var line = StyledLine(now.verdict.rawValue + "  ", Style(role, bold: true))
    line.append("problems: \(now.count)" + (hasEdits ? " (was \(was?.count ?? "..."))" : ""))
    if !now.isComplete { line.append("  the check was cut short by a limit", Style(.warning)) }
    return line
  }

  private var next: StyledLine? {
    guard state.problems.status == .finished, let entry = state.problems.next else { return nil }
    var line = StyledLine()
    append("x", "fix", to: &line)
    append("i", "accept the risk:", to: &line)
    line.append(entry.plainWords, Style(.bad))
    return line
  }

  private var coupling: StyledLine {
    guard let change = stage.coupling else { return StyledLine() }
    func figure(_ was: String, _ now: String) -> String { was == now ? now : "\(now) (was \(was))" }
    let others = change.needed.now == 0 ? "no other node" : counted(change.needed.now, "other node")
    let needed = others + (change.needed.was == change.needed.now ? "" : " (was \(change.needed.was))")
    let availability = figure(percentage(change.availability.was), percentage(change.availability.now))
    return StyledLine("\(clipped(change.node, to: 24)) needs \(needed); availability: \(availability)")
  }

  /// New problems come first, because they are the reason not to write an edit.
  private var problemChanges: StyledLine {
    var line = StyledLine()
    guard hasEdits, let was, let now = stage.problems else { return line }
    for name in now.names(missingIn: was) { line.append("+ \(name.brief)  ", Style(.bad, bold: true)) }
    for name in was.names(missingIn: now) { line.append("- \(name.brief)  ", Style(.good)) }
    return line
  }

  private var edits: StyledLine {
    guard hasEdits else { return StyledLine() }
    var line = StyledLine("last edit: ", Style(.muted))
    line.append((stage.draft.titles.last ?? "").filter { $0 != "`" })
    return line
  }

  /// Rounds down, so that a design that can fail never shows 100%.
  private func percentage(_ share: Double) -> String {
    let hundredths = Int(share * 10_000 + 1e-6)
    return "\(hundredths / 100).\(String(100 + hundredths % 100).dropFirst())%"
  }
}
