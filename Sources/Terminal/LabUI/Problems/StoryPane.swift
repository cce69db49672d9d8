import Checking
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

/// Tells the selected run and what fixes it, or what a design without errors survives.
struct StoryPane {
  struct Line {
    var text: StyledLine
    var step: Int?
    var place: Edge.End?
    var run: RunSpecification?
    /// Of its rows after the first.
    var indent = 3
  }

  private(set) var title = "Story"
  /// What the border has no room for of a headline. It stands above the lines.
  private var subtitle = ""
  private(set) var lines: [Line] = []
  private(set) var cursor: Int?
  /// What Enter does.
  private(set) var offer: (name: String, request: PaneRequest)?
  /// What stays in sight below the lines, the longest form first.
  private var endings: [[StyledLine]] = []
  @Boxed private var lab: AppState

  init(_ lab: AppState) {
    self.lab = lab
    cursor = lab.panes.story.line
    if !lab.fileErrors.isEmpty {
      title = "The file has errors; the map shows its last good version"
      for error in lab.fileErrors { add(error) }
    } else if lab.isPickingRun, let item = lab.card?.selected {
      head(with: String(item.label.drop { $0 == " " }))
      add(item.detail.capitalizedFirst)
      cursor = nil
      return
    } else if let fix = lab.shownFix {
      tell(fix)
    } else if let why = lab.panes.story.why {
      tell(why.story)
      if let headline = lab.storyHeadline { head(with: headline) }
      addFix(of: why)
    } else if let row = lab.describedRow {
      describe(row)
    } else if lab.opening == .awaitingCheck {
      add("Trying faults. The worst problem opens here, unless you press a key first.", Style(.muted))
    } else {
      add("Reading the run ...", Style(.muted))
    }
    if lab.openQuestion != nil { askQuestion() }
    cursor = cursor.flatMap { lines.indices.contains($0) ? $0 : nil }
  }

  /// A headline that is too long breaks before its condition, or else at a word. Without a border, the title stays.
  private mutating func head(with headline: String) {
    let layout = LabLayout(lab)
    guard layout.hasBorders, let room = layout.inside(.story).map({ $0.width - 2 }) else {
      subtitle = headline
      return
    }
    let fitting = StyledLine(headline).wrapped(to: room, indent: 0, glyphs: lab.glyphs)
    guard fitting.count > 1 else {
      title = headline
      return
    }
    let words = headline.split(separator: " ")
    let whole = max(1, fitting[0].text.split(separator: " ").count)
    let count = words.prefix(whole + 1).lastIndex(of: "if") ?? whole
    (title, subtitle) = (words.prefix(count).joined(separator: " "), words.dropFirst(count).joined(separator: " "))
  }

  // MARK: A run

  private mutating func tell(_ story: Story) {
    let now = lab.moment.step
    title = story.title
    var lastPlace: String?
    for (position, (line, step)) in zip(story.lines, lab.panes.story.steps).enumerated() {
      var text = StyledLine("\(position + 1). ", Style(.accent, bold: true))
      // At the start the whole story is to be read. Later, what is yet to happen is dim.
      let isAhead = step > now && now > 0
      text.append(lab.machineNames(line.text), isAhead ? Style(.muted) : line.kind.style)
      if let place = line.site.flatMap(lab.citedPlace), exchange(&lastPlace, with: place) != place {
        text.append("  \(place)", Style(.muted))
      }
      lines.append(Line(text: text, step: step, place: line.place))
    }
    cursor = lab.panes.story.cursor(at: now)
  }

  private mutating func tell(_ fix: ShownFix) {
    if let story = lab.panes.story.why?.story { tell(story) }
    if let obstacle = fix.obstacle { add("This run cannot be repeated with the fix: \(obstacle).", Style(.warning)) }
    title = fix.title ?? title
    endings = fix.descriptions
  }

  private mutating func addFix(of why: DockedExplanation) {
    guard lab.offersFixes else { return }
    let explanation = why.explanation
    guard case .violation = explanation.question else {
      if let scenario = lab.selectedScenario, LabLayout(lab).headline == nil || !lab.focus.isAboutProblems {
        endings = [[StyledLine(scenario.summary, Style(.muted))], []]
      }
      // A scenario also fails if it shows less than it declares.
      guard case .course = explanation.question, let problem = lab.problemOfStory else { return }
      endings = [[StyledLine(problem.message.capitalizedFirst + ".", Style(.bad, bold: true))]]
      offer = ("find a fix", .command(.findFix))
      return
    }
    guard let edit = explanation.edit else {
      // In a small design the edit arrives at once, and would replace these words before they are read.
      if why.isAdvised || !lab.busy.isEmpty, let remedy = lab.usualRemedy {
        let obstacle = explanation.advice.flatMap {
          $0.obstacle == nil ? nil : StyledLine($0.withoutEdit, Style(.muted))
        }
        endings = (obstacle.map { [[.usualRemedy(remedy), $0]] } ?? []) + [[.usualRemedy(remedy)]]
      }
      offer = ("find a fix", .command(.findFix))
      return
    }
    offer = ("try the fix", .command(.change(.run(edit))))
    endings = why.fixWords.map { [StyledLine($0, Style(.good, bold: true))] }
  }

  private mutating func askQuestion() {
    endings = [[StyledLine("Nothing forbids this. Is it acceptable?  y allow  n forbid", Style(.warning, bold: true))]]
    offer = nil
  }

  // MARK: Rows without a run

  private mutating func describe(_ row: ProblemRow) {
    title = row.label
    switch row.subject {
    case .verdict: if let summary = lab.problems.summary { add(summary) }
    case .note(let text): add(text)
    case .question: break
    case .entry(let entry, let position):
      // The label can be the whole message, which follows anyway.
      let problem = entry.problems[0]
      if entry.kind != nil { title = problem.plainWords }
      for problem in entry.problems { add(problem) }
      offer = position == nil ? nil : ("find a fix", .command(.findFix))
      if problem.harmfulDefault?.run != nil { offer = ("show its run", .command(.runDefault)) }
    }
  }

  private mutating func add(_ summary: CheckSummary) {
    title = summary.verdict == .pass ? "PASS. What does it survive?" : "What has the check shown?"
    add(summary.sentence, Style(summary.verdict == .pass ? .good : .warning, bold: true))
    addTable(of: summary.limits)
    for remark in summary.remarks { add(remark.capitalizedFirst.filter { $0 != "`" } + ".", Style(.muted)) }
    offer = cursor.flatMap { lines.dropFirst($0).first?.run }.map { ("run this outage", .command(.showRun($0, nil))) }
  }

  /// A narrow pane has no room for a third column, which then wraps below the others.
  private mutating func addTable(of limits: [LimitTable.Row]) {
    guard !limits.isEmpty else { return }
    let room = lab.area(of: .story).width
    let glyphs = lab.glyphs
    let heading = ["if down", "rides out", "after that"]
    let rows = limits.map { [$0.places, $0.lengths.joined(separator: "; "), $0.consequence.filter { $0 != "`" }] }
    let widths = (0..<2).map { column in
      min(room / 4, ([heading] + rows).map { TextWidth.of($0[column], glyphs: glyphs) }.max() ?? 0)
    }
    func text(_ cells: [String]) -> String {
      zip(cells, widths).map { cell, width in
        cell + String(repeating: " ", count: 2 + max(0, width - TextWidth.of(cell, glyphs: glyphs)))
      }.joined() + cells[2]
    }
    add(text(heading), Style(.muted))
    let indent = room < 50 ? 3 : widths[0] + widths[1] + 4
    lines += zip(rows, limits).map { Line(text: StyledLine(text($0)), run: $1.run, indent: indent) }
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
  private func page(in area: Rect) -> (list: ScrolledList, owners: [Int?], area: Rect, ending: [StyledLine]) {
    func rows(of line: StyledLine, indent: Int = 3) -> [StyledLine] {
      line.wrapped(to: area.width - 2, indent: indent, glyphs: lab.glyphs)
    }
    let above = subtitle.isEmpty ? [] : rows(of: StyledLine(subtitle, Style(.title, bold: true)), indent: 0)
    var all: [(Int?, StyledLine)] = above.map { (nil, $0) }
    for (position, line) in lines.enumerated() {
      all += rows(of: line.text, indent: line.indent).map { (position, $0) }
    }
    let forms = endings.map { $0.flatMap { rows(of: $0) } }
    var ending = forms.first { all.count + $0.count <= area.height } ?? forms.last ?? []
    // The next Enter writes a fix that is shown, so its price matters more than the story, which scrolls.
    let share = lab.shownFix == nil ? area.height / 2 : area.height - 1
    // What is still too long runs out of its last row, where the cut shows.
    while ending.count > max(1, share, area.height - all.count), let rest = ending.popLast() {
      ending[ending.count - 1].pieces += rest.pieces
    }
    let owners = all.map(\.0)
    var list = ScrolledList(all.map(\.1), cursor: cursor.flatMap { owners.firstIndex(of: $0) })
    list.showsCursor = lab.focus.isAboutProblems
    return (list, owners, area.cut(left: 1).1.cut(top: min(all.count, area.height - ending.count)).0, ending)
  }

  func line(at point: Point, in area: Rect) -> Int? {
    let page = page(in: area)
    return page.list.line(at: point, in: page.area).flatMap { page.owners[$0] }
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

extension AppState {
  /// Nil while the lab shows an edited design, whose steps are not those of the file.
  func citedPlace(of step: StepID) -> String? {
    whatIf.hasEdits || shownFix != nil ? nil : whatIf.design?.citedPlace(of: step)
  }

  /// The step of the story's selected line, if the story or its list has the focus, and the step cites code.
  var citedStepOfStory: StepID? {
    guard focus.isAboutProblems, let line = panes.story.cursor(at: moment.step) else { return nil }
    return panes.story.why?.story.lines[line].site.flatMap { citedPlace(of: $0) == nil ? nil : $0 }
  }
}
