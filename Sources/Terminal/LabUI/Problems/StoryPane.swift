import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import Stepping
import Text
import Tracing

/// Says why the selected problem happens and what fixes it, or what a design without errors survives.
struct StoryPane {
  struct Line {
    var text: StyledLine
    var step: Int?
    var place: Edge.End?
    var run: RunSpecification?
  }

  private(set) var title = "Story"
  private(set) var lines: [Line] = []
  private(set) var cursor: Int?
  /// What Enter does.
  private(set) var offer: (name: String, request: PaneRequest)?
  /// What stays in sight below the lines, the longest form first.
  private var endings: [StyledLine] = []
  @Boxed private var lab: AppState

  private static let mostEvents = 7

  init(_ lab: AppState) {
    self.lab = lab
    cursor = lab.panes.story.line
    if !lab.fileErrors.isEmpty {
      title = "The file has errors; the map shows its last good version"
      for error in lab.fileErrors { add(error) }
    } else if lab.focus.isAboutProblems, let row = lab.problems.selected, row.command == nil {
      describe(row)
    } else if let why = lab.panes.story.why {
      tell(why.story)
      addFix(of: why.explanation)
    } else if lab.opening == .awaitingCheck {
      add("Trying faults. The worst problem opens here, unless you press a key first.", Style(.muted))
    } else {
      tellRun()
    }
    if lab.openQuestion != nil { askQuestion() }
    cursor = cursor.flatMap { lines.indices.contains($0) ? $0 : nil }
  }

  // MARK: A run

  private mutating func tell(_ story: Story) {
    let now = lab.moment.step
    title = story.title
    var step = 0
    for (position, line) in story.lines.enumerated() {
      // The last line of missing work has no event of its own.
      step = max(step, line.step)
      var text = StyledLine("\(position + 1). ", Style(.accent, bold: true))
      text.append(lab.machineNames(line.text), step > now ? Style(.muted, dim: true) : line.kind.style)
      if step > now { text.append("  (later)", Style(.muted, dim: true)) }
      lines.append(Line(text: text, step: step, place: line.place))
    }
    if cursor.flatMap({ lines.dropFirst($0).first })?.step != now { cursor = lines.lastIndex { $0.step ?? 0 <= now } }
  }

  /// For a run that nobody has explained: its faults, what they led to, and its verdict.
  private mutating func tellRun() {
    let history = lab.history
    let branch = history.branches[history.current]
    let marks =
      branch.marks.prefix(Self.mostEvents)
      + branch.marks.dropFirst(Self.mostEvents).filter { $0.kind == .anomaly }.prefix(1)
    let events = marks.compactMap { mark in history.events.first { $0.step == mark.step && $0.kind == mark.kind } }
    let fails = history.failingBranches.contains(history.current)
    let verdict = fails ? "an expectation is broken" : history.isCut ? "the run is cut off" : "no expectation is broken"
    let last = Story.Line(
      text: "in the end, " + verdict + (branch.codes.isEmpty ? "" : " (\(branch.outcome))"), step: history.tip,
      place: nil,
      kind: fails ? .anomaly : .note)
    let steps = events.map { Story.Line(text: $0.sentence, step: $0.step, place: $0.place, kind: $0.kind) }
    tell(Story(title: "What happens in \(branch.name)?", lines: steps.grouped(by: \.text).map { $0[0] } + [last]))
    endings = lab.graph.scenarios.filter { $0.name == branch.name }.map { StyledLine($0.summary, Style(.muted)) }
    // A scenario also fails if it shows less than it declares.
    if let problem = lab.problems.selected?.problem, problem.scenario?.name == branch.name {
      endings = [StyledLine(problem.message.capitalizedFirst + ".", Style(.bad, bold: true))]
    }
  }

  private mutating func addFix(of explanation: Explanation) {
    guard case .violation = explanation.question, !lab.isInChallenge else { return }
    offer = (explanation.advice == nil ? "look for fixes" : "search further", .action(.explain))
    guard let advice = explanation.advice else { return }
    let help = advice.help.filter { $0 != "`" }
    guard let edit = explanation.edit, let line = edit.patch.hunks.first?.line else {
      endings = [help.capitalizedFirst + ".", "No edit was found."].map { StyledLine($0, Style(.muted)) }
      return
    }
    offer = ("try the fix", .command(.change(.run(edit, title: "with the fix"))))
    let caveat = advice.remedies.compactMap(\.assumption).first.map { ", if \($0.filter { $0 != "`" })" } ?? ""
    let name = advice.remaining.isEmpty ? "Fix" : "Partial fix"
    endings = ["\(name), line \(line): \(help).", "\(name), line \(line)\(caveat): \(edit.brief)"].map {
      StyledLine($0, Style(.good, bold: true))
    }
  }

  private mutating func askQuestion() {
    endings = [StyledLine("Nothing forbids this. Is it acceptable?  y allow  n forbid", Style(.warning, bold: true))]
    offer = nil
  }

  // MARK: Rows without a run

  private mutating func describe(_ row: ProblemRow) {
    title = row.label
    switch row.subject {
    case .verdict: if let summary = lab.problems.summary { add(summary) }
    case .note(let text): add(text)
    case .question: break
    case .problem(let problem, let position):
      add(problem)
      offer = position.map { ("find a fix", .command(.fixProblem($0))) }
    }
  }

  private mutating func add(_ summary: CheckSummary) {
    title = summary.verdict == .pass ? "What does it survive?" : "What has the check shown?"
    add(summary.sentence, Style(summary.verdict == .pass ? .good : .warning, bold: true))
    lines += summary.limits.map { Line(text: StyledLine($0.sentence.filter { $0 != "`" }), run: $0.run) }
    for remark in summary.remarks { add(remark.capitalizedFirst.filter { $0 != "`" } + ".", Style(.muted)) }
    offer = cursor.flatMap { lines.dropFirst($0).first?.run }.map { ("run this outage", .command(.showRun($0, nil))) }
  }

  private mutating func add(_ problem: Problem) {
    let rows = problem.excerpt(width: max(30, lab.area(of: .story).width - 3), isASCII: lab.glyphs == .ascii)
    for (position, row) in rows.enumerated() {
      add(row, position > 0 ? .plain : Style(problem.severity == .error ? .bad : .warning, bold: true))
    }
  }

  private mutating func add(_ text: String, _ style: Style = .plain) {
    lines.append(Line(text: StyledLine(text, style)))
  }

  // MARK: Drawing

  /// The wrapped rows, each with its line, the area that they scroll in, and the rows below that.
  private func page(in area: Rect) -> (list: ScrolledList, owners: [Int], area: Rect, ending: [StyledLine]) {
    func rows(of line: StyledLine) -> [StyledLine] { line.wrapped(to: area.width - 2, indent: 3, glyphs: lab.glyphs) }
    let all = lines.enumerated().flatMap { position, line in rows(of: line.text).map { (position, $0) } }
    let forms = endings.map(rows)
    var ending = forms.first { all.count + $0.count <= area.height } ?? forms.last ?? []
    // What is still too long runs out of its last row, where the cut shows.
    while ending.count > max(1, area.height / 2, area.height - all.count), let rest = ending.popLast() {
      ending[ending.count - 1].pieces += rest.pieces
    }
    let owners = all.map(\.0)
    var list = ScrolledList(all.map(\.1), cursor: cursor.flatMap(owners.firstIndex))
    list.showsCursor = lab.focus.isAboutProblems
    return (list, owners, area.cut(left: 1).1.cut(top: min(all.count, area.height - ending.count)).0, ending)
  }

  func line(at point: Point, in area: Rect) -> Int? {
    let page = page(in: area)
    return page.list.line(at: point, in: page.area).map { page.owners[$0] }
  }

  func draw(into grid: inout Grid, in outer: Rect) {
    let page = page(in: outer)
    page.list.draw(into: &grid, in: page.area, glyphs: lab.glyphs)
    let top = min(page.area.maxY + 1, outer.maxY - page.ending.count)
    for (y, row) in zip(top..., page.ending) {
      grid.write(row, at: Point(x: page.area.x, y: y), limit: page.area.width, glyphs: lab.glyphs)
    }
  }
}

extension DesignEdit {
  /// `in pay: + key: order_id`.
  var brief: String {
    (places.isEmpty ? "" : "in \(places.joined(separator: ", ")): ") + summary.joined(separator: ", ")
  }
}
