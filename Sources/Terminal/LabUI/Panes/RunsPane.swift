import LabEngine
import LabGraph
import Screen
import Stepping

/// The branches of the session, each marked by whether it ends with an anomaly.
struct RunsPane {
  private let history: LabHistory
  private let names: MachineNames
  private let glyphs: GlyphSet

  init(_ state: AppState) { (history, names, glyphs) = (state.history, state.machineNames, state.glyphs) }

  var lines: [StyledLine] {
    history.tree.map { position in
      let branch = history.branches[position]
      let verdict: PropertyStatus.Verdict = branch.codes.isEmpty ? .holds : .violated
      var line = StyledLine(" \(verdict.glyph(glyphs)) ", verdict.style)
      line.append((history.visibleOrigin(of: position) == nil ? "" : "+ ") + names(branch.name))
      return line
    }
  }

  var cursor: Int { history.tree.firstIndex(of: history.current) ?? 0 }

  func branch(at point: Point, in area: Rect) -> Int? {
    ScrolledList(lines, cursor: cursor).line(at: point, in: area).map { history.tree[$0] }
  }

  func draw(into grid: inout Grid, in area: Rect) {
    ScrolledList(lines, cursor: cursor).draw(into: &grid, in: area, glyphs: glyphs)
  }
}
