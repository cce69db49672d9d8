import LabEngine
import LabGraph
import Screen
import Stepping
import Tracing

/// The branches of the session, marked if they violate an expectation, show another anomaly (`!`) or were cut (`?`).
struct RunsPane {
  private let history: LabHistory
  private let names: MachineNames
  private let glyphs: GlyphSet

  init(_ state: AppState) { (history, names, glyphs) = (state.history, state.machineNames, state.glyphs) }

  var lines: [StyledLine] {
    history.tree.map { position in
      let branch = history.branches[position]
      var line = mark(of: position)
      line.append((history.visibleOrigin(of: position) == nil ? "" : "+ ") + names(branch.name))
      return line
    }
  }

  private func mark(of position: Int) -> StyledLine {
    let fails = history.failingBranches.contains(position)
    if !fails, history.cutBranches.contains(position) { return StyledLine(" ? ", Style(.warning)) }
    if !fails, !history.branches[position].codes.isEmpty { return StyledLine(" ! ", Style(.warning)) }
    let verdict: PropertyStatus.Verdict = fails ? .violated : .holds
    return StyledLine(" \(verdict.glyph(glyphs)) ", verdict.style)
  }

  var cursor: Int { history.tree.firstIndex(of: history.current) ?? 0 }

  func branch(at point: Point, in area: Rect) -> Int? {
    ScrolledList(lines, cursor: cursor).line(at: point, in: area).map { history.tree[$0] }
  }

  func draw(into grid: inout Grid, in area: Rect) {
    ScrolledList(lines, cursor: cursor).draw(into: &grid, in: area, glyphs: glyphs)
  }
}

extension RunsPane {
  struct State: PaneState {
    func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      let tree = lab.history.tree
      let branch: Int? =
        switch input {
        case .scroll(let rows): tree[(cursor(in: lab) + rows).clamped(toCount: tree.count)]
        case .jump(let line): tree[line]
        case .click(let point): RunsPane(lab).branch(at: point, in: lab.area(of: .runs))
        case .shift, .open: nil
        }
      return branch.map { [.command(.switchBranch($0))] } ?? []
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { RunsPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matches(among: RunsPane(lab).lines) }
    func cursor(in lab: AppState) -> Int { RunsPane(lab).cursor }
  }
}
