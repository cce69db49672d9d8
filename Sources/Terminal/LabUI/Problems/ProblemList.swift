import LabEngine
import ProgressGraph
import Reporting
public import Results
import Screen
import Stepping
import Text

/// What the check of the design has found so far.
public struct ProblemList: Sendable {
  public enum Status: Equatable, Sendable {
    case notStarted
    /// With its progress as text.
    case running(String)
    /// The user stopped it.
    case stopped
    case finished
  }

  public internal(set) var status = Status.notStarted
  public private(set) var violations: [ViolationReport] = []
  private var listed: [Problem] = []
  /// One for each of `listed`.
  private(set) var problems: [Menu.Item] = []
  /// What keeps an empty list from meaning that the design is sound.
  private(set) var caveats: [Menu.Item] = []
  /// Nil until the user has opened a problem.
  var cursor: Int?

  var items: [Menu.Item] { problems + caveats }
  /// The number that `check` reports. The list also has the warnings that a run proves.
  var errorCount: Int { listed.count { $0.severity == .error } }
  /// Nil while the cursor is on a caveat, or nowhere.
  var selected: Problem? { cursor.flatMap { listed.dropFirst($0).first } }

  /// The one that an edit is for: the selected one, or else the first.
  var next: Problem? { listed.chosen(at: cursor) }

  func isError(_ position: Int) -> Bool { listed[position].severity == .error }

  /// Takes the findings of a check that is still running.
  mutating func show(_ found: [ViolationReport]) {
    var report = GraphReport(file: "", name: "")
    report.search = SearchReport(faults: 1, runs: 0, states: 0, isComplete: false, violations: found)
    list(report)
    caveats = []
  }

  mutating func show(_ report: GraphReport) {
    // Showing the same result again must not move the cursor off a scenario.
    let kept = status == .finished && violations == report.search?.violations ?? [] ? cursor : nil
    list(report)
    status = .finished
    cursor = kept ?? cursor
    caveats = report.expectations.compactMap { expectation in
      expectation.notJudged.map { Menu.Item(label: "not tested: \(expectation.name)", effect: nil, refusal: $0) }
    }
    caveats += report.regressions.filter { $0.state != .fixed && $0.state != .failing }.map {
      Menu.Item(label: "saved run \($0.run): \($0.state.rawValue)", effect: nil, refusal: "headway replay shows it")
    }
    caveats += report.reservationWords.map { Menu.Item(label: $0, effect: nil, refusal: "headway check says more") }
    if report.isOpen || report.search == nil {
      caveats.append(Menu.Item(label: "search incomplete", effect: nil, refusal: "headway check says why"))
    }
  }

  /// Moves the cursor to a problem that this anomaly shows, unless it is on one.
  mutating func select(_ code: AnomalyCode, of subject: String) {
    let matches = listed.indices.filter {
      listed[$0].witness?.violation.code == code && listed[$0].witness?.violation.subject == subject
    }
    cursor = matches.first { $0 == cursor } ?? matches.first ?? cursor
  }

  private mutating func list(_ report: GraphReport) {
    let selected = selected?.witness?.violation
    violations = report.search?.violations ?? []
    listed = report.labProblems
    problems = listed.enumerated().map(Self.item)
    cursor = nil
    if let selected { select(selected.code, of: selected.subject) }
  }

  private static func item(_ position: Int, _ problem: Problem) -> Menu.Item {
    let label = problem.headline + (problem.suppression == .declared ? " (known)" : "")
    let style = Style(problem.isOpen && problem.severity == .error ? .bad : .warning)
    guard let detail = problem.runWords else {
      return Menu.Item(label: label, effect: nil, refusal: problem.message, style: style)
    }
    let command = problem.witness.map { Command.showFinding($0.index) } ?? .showScenario(problem.index)
    return Menu.Item(
      key: AppState.digit(position), label: label, detail: detail, effect: .command(command), style: style)
  }
}

extension [Problem] {
  /// The problem at the cursor of the list, or else the first error that fails the check, or else the first error.
  public func chosen(at cursor: Int?) -> Problem? {
    let errors = filter { $0.severity == .error }
    return cursor.flatMap { dropFirst($0).first } ?? errors.first(where: \.isOpen) ?? errors.first
  }
}

extension AppState {
  /// Moves the cursor of the list, and shows the failure that it lands on.
  mutating func moveInProblems(to line: Int) -> [Command] {
    let items = problems.items
    guard !items.isEmpty else { return [] }
    let line = min(max(0, line), items.count - 1)
    problems.cursor = line
    notice = items[line].refusal ?? ""
    playback.isPlaying = false
    if case .command(let command)? = items[line].effect { return [command] }
    // The map and the dock must not go on showing the failure of another row.
    (why, openedProblem) = (nil, nil)
    if let place = places.first(where: { name(of: $0) == problems.selected?.subject }) { reveal(place) }
    return moment.step > 0 ? [.go(to: 0)] : []
  }

  /// The explanation of the selected row, if that has no run to open.
  func problemNote(width: Int) -> Menu? {
    guard focus == .problems, let item = problems.cursor.flatMap({ problems.items.dropFirst($0).first }),
      let message = item.refusal
    else { return nil }
    var paragraphs = [(message, Style.plain)]
    if let problem = problems.selected {
      let line = problem.span.map { " (line \($0.line))" } ?? ""
      if let help = problem.help { paragraphs.append(("Help\(line): \(help)", Style(.good, bold: true))) }
      if problem.diagnostic != nil {
        paragraphs.append(("Found without a run. More: headway explain \(problem.code)", Style(.muted)))
      }
    }
    let items = paragraphs.flatMap { text, style in
      wrapped(text, to: max(20, width - 6)).map { Menu.Item.heading($0, style) }
    }
    var menu = Menu(title: item.label, items: items)
    menu.placement = .dock
    return menu
  }
}
