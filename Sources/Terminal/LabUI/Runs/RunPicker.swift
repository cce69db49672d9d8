import LabEngine
import Lessons
import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// The list of runs while one of its sections has the keys: digits choose, and nothing opens until then.
extension AppState {
  enum RunSection {
    case problems, scenarios, own

    init(of run: RunID) {
      self =
        switch run {
        case .problem: .problems
        case .scenario: .scenarios
        case .own: .own
        }
    }
  }

  var isPickingRun: Bool { card?.placement == .runs }

  func runPicker(_ section: RunSection) -> Menu {
    let list = RunList(self)
    var items = list.rows.map { row in
      row.id.map { item(for: $0, row, in: section) } ?? .heading(row.text, row.style)
    }
    let rows = list.rows.indices.filter { list.rows[$0].id.map(RunSection.init) == section }
    let start = section == .own ? list.cursor : rows.first { $0 == list.cursor } ?? rows.first ?? list.cursor
    var hidden: [Menu.Item] = []
    switch section {
    case .problems:
      let pairs = Menu.Item(
        key: .character("p"), label: "check pairs of faults", detail: "may take a while",
        effect: .command(.check(faults: 2)))
      items.insert(pairs, at: min(items.count, 1 + problems.rows.count))
    case .scenarios: hidden = [Menu.Item(key: .character("0"), label: "no fault", effect: .pickRun(.scenario(nil)))]
    case .own:
      items += history.branches.indices.filter { history.branches[$0].isDeleted }.map {
        Menu.Item(
          label: "  \(name(ofRun: $0))", detail: "deleted; Enter restores it", effect: .pickRun(.own($0)),
          style: Style(.muted))
      }
    }
    var menu = Menu(title: Pane.runs.title, items: items, cursor: start ?? 0)
    menu.hiddenItems = hidden
    menu.placement = .runs
    return menu
  }

  private func item(for id: RunID, _ row: RunList.Row, in section: RunSection) -> Menu.Item {
    var key: Key?
    let detail: String
    let branch: Int?
    switch id {
    case .problem(let position):
      let problem = problems.rows[position]
      if section == .problems, problem.command != nil { key = problem.position.flatMap(Self.digit) }
      detail = problem.detail ?? problems.summary?.sentence ?? ""
      branch = id == selectedRun ? history.current : nil
    case .scenario(let position):
      if section == .scenarios { key = position.map(Self.digit) ?? .character("0") }
      detail = position.map { graph.scenarios[$0].detail } ?? "the default load, and no fault"
      branch = history.listed.first { isRun($0, ofScenario: position) }
    case .own(let position):
      detail = self.detail(ofRun: position)
      branch = position
    }
    let earlier = branch.map { history.branches[$0].earlier.map { "was \($0.words); " }.joined() } ?? ""
    var item = Menu.Item(key: key, label: row.text, detail: earlier + detail, effect: .pickRun(id), style: row.style)
    if section == .own, let branch { item.verbs = verbs(for: branch) }
    return item
  }

  private func detail(ofRun position: Int) -> String {
    let run = history.branches[position]
    let origin = run.origin.map { "from \(name(ofRun: $0.branch)) at step \($0.step)" } ?? ""
    return [origin, run.summary, "\(run.tip) steps"].filter { !$0.isEmpty }.joined(separator: "; ")
  }

  private func verbs(for position: Int) -> [Menu.Verb] {
    var verbs = [Menu.Verb(key: .character("r"), name: "rename", effect: .renameBranch(position))]
    if history.listed.count > 1 {
      verbs.append(Menu.Verb(key: .character("d"), name: "delete", effect: .deleteBranch(position)))
    }
    if position != history.current {
      let comparison = Command.compareBranches(history.current, position)
      verbs.append(Menu.Verb(key: .character("c"), name: "compare", effect: .command(comparison)))
    }
    return verbs
  }

  /// A scenario opens at its start, ready to be played.
  mutating func pick(run id: RunID) -> [Command] {
    if !focus.isInStrip { dockStory() }
    let commands = open(run: id)
    switch id {
    case .problem:
      if lesson == nil ? problems.selected?.command == nil : lesson?.play.step.speaksOfStory == true { showStory() }
      return lesson == nil || problems.selected?.command != nil ? commands : []
    case .scenario(let position): return [.startScenario(position)]
    case .own(let branch): return [.switchBranch(branch)]
    }
  }
}

extension Scenario {
  var detail: String {
    !summary.isEmpty ? summary : faults.isEmpty ? "no fault" : faults.map(\.text).joined(separator: " ")
  }
}
