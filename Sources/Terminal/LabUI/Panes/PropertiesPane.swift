import LabGraph
import ProgressGraph
import Screen
import Stepping

/// What must hold and whether it does, why, and for how long; below it what the expectations need to see at least once,
/// and how much of the design the session has been through.
struct PropertiesPane {
  private let properties: [PropertyStatus]
  private let watches: [Watch]
  private let coverage: LabCoverage?
  private let step: Int
  private let cursor: Int?
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    properties = state.moment.properties
    watches = state.history.watches
    // Of interest to whoever turns to this pane, and noise to everybody else.
    coverage = state.bottom == .properties && state.graph.logAlone == nil ? state.history.coverage : nil
    step = state.moment.step
    cursor = state.focus == .properties ? state.panes.properties.line : nil
    glyphs = state.glyphs
  }

  func lines(width: Int) -> [StyledLine] {
    let widest = properties.map { TextWidth.of($0.name, glyphs: glyphs) }.max() ?? 0
    let column = min(widest, max(16, width / 2))
    var lines = properties.map { line($0, column) }
    if properties.isEmpty {
      lines.append(StyledLine(" no expectations in the file, and no anomalies", Style(.muted)))
    }
    lines += watches.map { watch in
      var line = StyledLine(" = ", Style(.accent, bold: true))
      line.append(watch.expression + "  ")
      line.append(watch.words(at: step), Style(.accent))
      return line
    }
    return lines + (coverage?.sometimes ?? []).map(line) + coverageLines
  }

  private func line(_ property: PropertyStatus, _ column: Int) -> StyledLine {
    var line = StyledLine(" \(property.verdict.glyph(glyphs)) ", property.verdict.style)
    let style = property.verdict == .violated ? Style(.bad, bold: true) : Style(.plain)
    line.append(property.name, style)
    line.append(String(repeating: " ", count: max(0, column - TextWidth.of(property.name, glyphs: glyphs)) + 2))
    line.append(property.verdict == .open ? "holds so far" : property.standing(at: step), Style(.muted))
    return line
  }

  private func line(_ sometimes: LabCoverage.Sometimes) -> StyledLine {
    let verdict: PropertyStatus.Verdict = sometimes.isOnBranch ? .holds : .open
    var line = StyledLine(" \(verdict.glyph(glyphs)) ", verdict.style)
    line.append("sometimes \(sometimes.name)  ")
    line.append(sometimes.standing, Style(.muted))
    return line
  }

  private var coverageLines: [StyledLine] {
    (coverage?.lines ?? []).map { reached, missing in
      var line = StyledLine("   coverage ", Style(.muted))
      line.append(reached)
      line.append(missing, Style(.muted))
      return line
    }
  }

  func draw(into grid: inout Grid, in area: Rect) {
    ScrolledList(lines(width: area.width), cursor: cursor).draw(into: &grid, in: area, glyphs: glyphs)
  }
}

extension PropertiesPane {
  struct State: PaneState {
    private(set) var line = 0

    mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      switch input {
      case .scroll(let rows): line = (line + rows).clamped(toCount: lines(in: lab).count)
      case .jump(let target): line = target
      case .open: return [selected(in: lab)?.step.map(PaneRequest.seek) ?? .notice("not broken so far")]
      case .shift, .click: break
      }
      return []
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { PropertiesPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matches(among: lines(in: lab)) }
    func cursor(in lab: AppState) -> Int { line }

    func selected(in lab: AppState) -> PropertyStatus? { lab.moment.properties.dropFirst(line).first }

    private func lines(in lab: AppState) -> [StyledLine] {
      PropertiesPane(lab).lines(width: lab.area(of: .properties).width)
    }
  }
}
