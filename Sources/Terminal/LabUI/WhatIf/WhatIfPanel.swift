import Primitives
import Remedies
import Screen
import Text

/// The what-if panel: the edits for the selection, and beside them what the edits so far have changed.
struct WhatIfPanel {
  @Boxed private var state: AppState
  private let original: WhatIfState.Stage
  private let stage: WhatIfState.Stage

  private static let keyColumn = 28
  private static let valueColumn = 9

  /// Nil while it is closed, or a menu has its place.
  init?(_ state: AppState) {
    guard state.whatIf.isOpen, state.card == nil, let original = state.whatIf.stages.first,
      let stage = state.whatIf.stages.last
    else { return nil }
    (self.state, self.original, self.stage) = (state, original, stage)
  }

  private var hasEdits: Bool { state.whatIf.hasEdits }

  /// Draws into the dock, and grows upwards if the dock is too low.
  func draw(into grid: inout Grid, in dock: Rect) {
    let width = dock.width - 4
    let lines = lines(width: width)
    let height = min(max(dock.height, min(lines.count, 7) + 2), dock.maxY - 1)
    let area = Rect(x: dock.x, y: dock.maxY - height, width: dock.width, height: height)
    grid.fill(area, with: .blank)
    let title = StyledLine("What if: \(state.whatIfName) ", Style(.title, bold: true))
    let inner = Frame(title: title, isFocused: true).draw(into: &grid, in: area, glyphs: state.glyphs)
    for (line, y) in zip(lines, inner.y..<inner.maxY) {
      grid.write(line, at: Point(x: inner.x + 1, y: y), limit: width, glyphs: state.glyphs)
    }
  }

  private func lines(width: Int) -> [StyledLine] {
    let below = [problemChanges, edits].filter { !$0.text.isEmpty }.flatMap {
      $0.wrapped(to: width, indent: 2, glyphs: state.glyphs)
    }
    guard width >= 70 else {
      let table = table(width: width)
      return hasEdits ? table + below : WhatIfDraft.Kind.allCases.map { offer($0, width: width) } + table
    }
    let (table, offers) = (table(width: width - Self.keyColumn), WhatIfDraft.Kind.allCases)
    return table.enumerated().map { row, figures in
      let left =
        row < offers.count ? offer(offers[row], width: Self.keyColumn) : StyledLine(padded("", Self.keyColumn))
      return StyledLine(pieces: left.pieces + figures.pieces)
    } + below
  }

  private func offer(_ kind: WhatIfDraft.Kind, width: Int) -> StyledLine {
    let targets = stage.draft.targets(of: kind, at: state.whatIfSubject)
    let values = targets.compactMap(\.value)
    let isUniform = values.count == targets.count && values.allSatisfy { $0 == values.first }
    var label = kind == .queue ? "put a queue in between" : kind == .key && values.isEmpty ? "add a key" : kind.noun
    if let value = values.first { label += isUniform ? "  \(value)" : "  (\(targets.count) steps)" }
    if targets.isEmpty { label = "(\(kind.noun): not here)" }
    let muted = Style(.muted, dim: true)
    var line = StyledLine(kind.key.name + "  ", targets.isEmpty ? muted : Style(.accent, bold: true))
    line.append(padded(label, width - 3), targets.isEmpty ? muted : .plain)
    return line
  }

  private func table(width: Int) -> [StyledLine] {
    let (coupling, was, now) = (stage.coupling, original.problems, stage.problems)
    let progress = state.whatIf.progress.isEmpty ? "checking" : state.whatIf.progress
    let rows: [(label: String, was: String, now: String)] = [
      ("for \(coupling.node)", "was", "now"),
      ("must be up", String(coupling.needed.was), String(coupling.needed.now)),
      ("availability", percentage(coupling.availability.was), percentage(coupling.availability.now)),
      ("problems", was?.count ?? "...", now?.count ?? progress),
    ]
    let labels = max(14, min(TextWidth.of(rows[0].label, glyphs: state.glyphs) + 2, width - 2 * Self.valueColumn))
    return rows.enumerated().map { position, row in
      let style = position == 0 ? Style(.muted) : Style.plain
      var line = StyledLine(padded(row.label, labels), Style(.muted))
      line.append(padded(row.was, Self.valueColumn), style)
      if hasEdits { line.append(row.now, position > 0 && row.now != row.was ? Style(.accent, bold: true) : style) }
      return line
    }
  }

  /// New problems come first, because they are the reason not to write an edit.
  private var problemChanges: StyledLine {
    var line = StyledLine()
    guard hasEdits, let was = original.problems, let now = stage.problems else { return line }
    if !now.isComplete || !was.isComplete { line.append("the check was cut short by a limit  ", Style(.warning)) }
    for name in now.names(missingIn: was) { line.append("+ \(name)  ", Style(.bad, bold: true)) }
    for name in was.names(missingIn: now) { line.append("- \(name)  ", Style(.good)) }
    return line
  }

  /// The latest edit comes first, so that it stays in sight.
  private var edits: StyledLine {
    guard hasEdits else { return StyledLine() }
    var line = StyledLine(counted(stage.draft.titles.count, "edit") + ": ", Style(.muted))
    line.append(stage.draft.titles.reversed().joined(separator: "; "))
    return line
  }

  /// Rounds down, so that a design that can fail never shows 100%.
  private func percentage(_ share: Double) -> String {
    let hundredths = Int(share * 10_000 + 1e-6)
    return "\(hundredths / 100).\(String(100 + hundredths % 100).dropFirst())%"
  }

  private func padded(_ text: String, _ width: Int) -> String {
    let fitting = TextWidth.of(text, glyphs: state.glyphs) < width ? text : clipped(text, to: max(1, width - 4))
    return TextWidth.padded(fitting, to: width, glyphs: state.glyphs)
  }
}
