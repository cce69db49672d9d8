import LabGraph
import Screen
import Stepping

/// The problems that the check has found, and how far it is.
struct ProblemsPane {
  private let list: ProblemList
  private let checkKey: String
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    (list, checkKey, glyphs) = (state.problems, state.keys.keyName(of: .check), state.glyphs)
  }

  var lines: [StyledLine] {
    list.rows.map { StyledLine(" \($0.mark.glyph(glyphs)) \($0.label)", $0.style) }
  }

  private var status: StyledLine? {
    switch list.status {
    case .notStarted: StyledLine(" \(checkKey) checks the design", Style(.muted))
    case .running(let progress): StyledLine(" \(progress)", Style(.accent))
    case .stopped: StyledLine(" stopped; \(checkKey) restarts", Style(.warning))
    case .finished: nil
    }
  }

  /// The status stays visible below a list that scrolls.
  private func listArea(in area: Rect) -> Rect {
    area.cut(top: min(list.rows.count, area.height - (status == nil ? 0 : 1))).0
  }

  func line(at point: Point, in area: Rect) -> Int? {
    ScrolledList(lines, cursor: list.cursor).line(at: point, in: listArea(in: area))
  }

  func draw(into grid: inout Grid, in area: Rect) {
    guard !area.isEmpty else { return }
    let rows = listArea(in: area)
    ScrolledList(lines, cursor: list.cursor).draw(into: &grid, in: rows, glyphs: glyphs)
    if let status { grid.write(status, at: Point(x: area.x, y: rows.maxY), limit: area.width, glyphs: glyphs) }
  }
}

extension ProblemList: PaneState {
  func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
    switch input {
    case .scroll(let rows): [.openProblem((cursor ?? -1) + rows)]
    case .jump(let row): [.openProblem(row)]
    case .click(let point):
      ProblemsPane(lab).line(at: point, in: lab.area(of: .problems)).map { [.openProblem($0)] } ?? []
    case .open, .shift: [.pass(input, to: .story)]
    }
  }

  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { ProblemsPane(lab).draw(into: &grid, in: area) }
  func matches(in lab: AppState) -> [Int] { lab.matches(among: ProblemsPane(lab).lines) }
  func cursor(in lab: AppState) -> Int { cursor ?? -1 }
}
