import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Results
import Screen
import SessionText
import Stepping
import Tracing

/// A row of the list of runs.
public enum RunID: Equatable, Sendable {
  /// A position in the rows of `ProblemList`.
  case problem(Int)
  /// A position in the graph's scenarios; nil is the run without a fault.
  case scenario(Int?)
  /// A position in the session's branches.
  case own(Int)
}

/// Every run that the lab can show: the problems of the check, the scenarios of the file, and the user's own.
struct RunList: Sendable {
  struct Row: Sendable {
    /// Nil for a heading or a status.
    var id: RunID?
    let text: String
    let style: Style
  }

  private(set) var rows: [Row] = []
  private(set) var cursor: Int?

  init(_ lab: AppState) {
    if let frozen = lab.shownFix?.runs {
      self = frozen
      return
    }
    let selected = lab.selectedRun
    if lab.graph.logAlone == nil {
      addProblems(of: lab)
      addScenarios(of: lab)
    }
    let own = lab.history.listed.filter { lab.isOwnRun($0) || selected == .own($0) }
    if !own.isEmpty, !rows.isEmpty { add(heading: "Your runs") }
    for branch in own { add(.own(branch), lab.mark(ofRun: branch), lab.name(ofRun: branch), lab) }
    cursor = rows.firstIndex { $0.id == selected }
  }

  private mutating func addProblems(of lab: AppState) {
    let list = lab.problems
    let key = lab.keys.keyName(of: .check)
    let isGrowing = if case .running = list.status { true } else { false }
    add(heading: list.errorCount > 0 ? "Problems \(isGrowing ? "so far " : "")(\(list.errorCount))" : "Problems")
    for (position, row) in list.rows.enumerated() {
      rows.append(Row(id: .problem(position), text: "\(row.mark.glyph(lab.glyphs)) \(row.label)", style: row.style))
    }
    switch list.status {
    case .notStarted: rows.append(Row(text: "\(key) checks the design", style: Style(.muted)))
    case .running(let progress): rows.append(Row(text: progress, style: Style(.accent)))
    case .stopped: rows.append(Row(text: "stopped; \(key) restarts", style: Style(.warning)))
    case .finished: break
    }
  }

  private mutating func addScenarios(of lab: AppState) {
    add(heading: "Scenarios")
    let scenarios = lab.graph.scenarios
    // A single request shares its fields with no other.
    let usual = lab.graph.usualLoad
    let hasCalm = scenarios.contains {
      $0.faults.isEmpty && ($0.load == usual || $0.load == .single && usual.count == 1)
    }
    for position in (hasCalm && lab.selectedRun != .scenario(nil) ? [] : [nil]) + scenarios.indices.map(Optional.some) {
      let name = position.map { scenarios[$0].name }
      let mark =
        name.flatMap { lab.problems.scenarioMarks[$0] }
        ?? lab.history.branches.indices.first { lab.isRun($0, ofScenario: position) }.map(lab.mark)
      add(.scenario(position), mark, name ?? "no fault", lab)
    }
  }

  private mutating func add(heading: String) { rows.append(Row(text: heading, style: Style(.title, bold: true))) }

  /// - Parameter mark: nil until it has run.
  private mutating func add(_ id: RunID, _ mark: PropertyStatus.Verdict?, _ name: String, _ lab: AppState) {
    guard let mark, !lab.hidesFuture else { return rows.append(Row(id: id, text: "  \(name)", style: .plain)) }
    let role: Style.Role = mark == .violated ? .bad : mark == .holds ? .good : .warning
    rows.append(Row(id: id, text: "\(mark.glyph(lab.glyphs)) \(name)", style: Style(role)))
  }
}

/// Where the session's branches stand in that list.
extension AppState {
  var selectedRun: RunID {
    if let row = problems.cursor { return .problem(row) }
    // Two scenarios can be the same run, and a long one takes a moment to arrive.
    if case .scenario(let position)? = panes.runs.chosen,
      panes.runs.isPending || isRun(history.current, ofScenario: position)
    {
      return .scenario(position)
    }
    return scenario(ofRun: history.current) ?? .own(history.current)
  }

  var selectedScenario: Scenario? {
    if case .scenario(let position?) = selectedRun { graph.scenarios[position] } else { nil }
  }

  func isRun(_ branch: Int, ofScenario position: Int?) -> Bool {
    guard graph.logAlone == nil, case let plan?? = history.plans.dropFirst(branch).first else { return false }
    if let position { return plan.isRun(of: graph.scenarios[position]) }
    return plan.choices.isEmpty && plan.faults.isEmpty && plan.load == graph.usualLoad
  }

  private func scenario(ofRun branch: Int) -> RunID? {
    let matches = graph.scenarios.indices.filter { isRun(branch, ofScenario: $0) }
    let named = matches.first { graph.scenarios[$0].name == history.branches[branch].name } ?? matches.first
    return named != nil || isRun(branch, ofScenario: nil) ? .scenario(named) : nil
  }

  /// False for what the list has under another heading, unless the user has renamed it.
  func isOwnRun(_ branch: Int) -> Bool {
    guard !isRunOfProblem(branch) else { return false }
    guard case .scenario(let position)? = scenario(ofRun: branch) else { return true }
    let name = history.branches[branch].name
    let given = ["calm"] + (position.map { [graph.scenarios[$0].name] } ?? [])
    return !given.contains(name) && !given.contains(name.withoutRunNumber)
  }

  func isRunOfProblem(_ branch: Int) -> Bool {
    let run = history.branches[branch]
    return run.origin == nil && !history.renamedBranches.contains(branch) && graph.namesProblem(run: run.name)
  }

  func name(ofRun branch: Int) -> String {
    let run = history.branches[branch]
    guard isRunOfProblem(branch) else { return machineNames(run.name) }
    return run.summary.isEmpty ? "no fault" : run.summary.filter { !"{}".contains($0) }
  }

  func mark(ofRun branch: Int) -> PropertyStatus.Verdict {
    if history.failingBranches.contains(branch) { return .violated }
    if history.cutBranches.contains(branch) || history.unstruckBranches.contains(branch) { return .open }
    return history.branches[branch].codes.isEmpty ? .holds : .observed
  }
}
