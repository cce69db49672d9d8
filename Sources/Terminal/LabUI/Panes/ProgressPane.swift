import LabGraph
import Results
import Screen
import Stepping
import Text

/// How far each workflow has come at the present step, as a tree of work and steps. A call and the work that it started
/// share a line.
struct ProgressPane {
  private let outline: [ProgressLine]
  private let cursor: Int?
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    let workflows = state.moment.progress.map { workflow in
      var workflow = workflow
      workflow.works = workflow.works.map(Self.withoutObviousWaits)
      return workflow
    }
    outline = Self.merged(workflows.outline)
    cursor = state.focus == .progress ? state.panes.progress.line : nil
    glyphs = state.glyphs
  }

  /// A step that is named after its callee or channel need not say that it waits for it.
  private static func withoutObviousWaits(_ work: WorkReport) -> WorkReport {
    var work = work
    for (index, step) in work.steps.enumerated() {
      if let target = step.waitsFor, step.step == target || step.step.hasPrefix(target + ".") {
        work.steps[index].waitsFor = nil
      }
      work.steps[index].below = step.below.map(withoutObviousWaits)
    }
    return work
  }

  /// Joins a line with the first line below it if both have the same name.
  private static func merged(_ outline: [ProgressLine]) -> [ProgressLine] {
    var lines: [ProgressLine] = []
    // The original depths of the enclosing calls that were merged.
    var calls: [Int] = []
    for (index, original) in outline.enumerated() {
      calls.removeAll { $0 >= original.depth }
      var line = original
      if index > 0, case let above = outline[index - 1], above.name == line.name, above.depth + 1 == line.depth {
        let isLast = index + 1 == outline.count || outline[index + 1].depth < line.depth
        // The only step of an external system has the system's name.
        if line.subject == .step, isLast { continue }
        if above.subject == .step {
          lines.removeLast()
          calls.append(above.depth)
          // The mark is that of the call, as on the map.
          line.mark = above.mark
          if !line.words.hasPrefix(above.words) { line.words = "call \(above.words); \(line.name) \(line.words)" }
        }
      }
      line.depth -= calls.count
      lines.append(line)
    }
    return lines
  }

  func lines() -> [StyledLine] { outline.map(line) }

  private func line(_ entry: ProgressLine) -> StyledLine {
    let indent = String(repeating: " ", count: max(1, 2 * entry.depth - 1))
    switch entry.subject {
    case .workflow:
      var line = StyledLine(indent + entry.name + "  ", Style(.title, bold: true))
      if let steps = entry.steps { add(steps, to: &line) }
      line.append(entry.words, Style(.muted))
      return line
    case .remark: return StyledLine(indent + "  " + entry.name, Style(.muted))
    case .work, .step:
      var line = StyledLine(indent + entry.mark.glyph(glyphs) + " ", entry.mark.style)
      line.append(entry.name, Style(.plain, bold: entry.subject == .work))
      line.append("  " + entry.words, Style(.muted))
      return line
    }
  }

  /// A bar of ten cells, and the figures that it stands for.
  private func add(_ steps: ProgressLine.Steps, to line: inout StyledLine) {
    let (full, empty) = glyphs == .unicode ? ("█", "░") : ("#", ".")
    let cells = 10 * steps.done / steps.known
    line.append(String(repeating: full, count: cells), Style(.good))
    line.append(String(repeating: empty, count: 10 - cells), Style(.muted))
    line.append(" \(steps.done) of \(counted(steps.known, "step"))  ")
  }

  func draw(into grid: inout Grid, in area: Rect) {
    let lines = lines()
    guard !lines.isEmpty else { return grid.write(note: "nothing has started yet", in: area, glyphs: glyphs) }
    ScrolledList(lines, cursor: cursor).draw(into: &grid, in: area, glyphs: glyphs)
  }
}

extension ProgressPane {
  struct State: PaneState {
    private(set) var line = 0

    mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      switch input {
      case .scroll(let rows): line = (line + rows).clamped(toCount: ProgressPane(lab).outline.count)
      case .jump(let target): line = target
      case .shift, .open, .click: break
      }
      return []
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { ProgressPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matches(among: ProgressPane(lab).lines()) }
    func cursor(in lab: AppState) -> Int { line }
  }
}
