import Reporting
import Results
import Screen
import Stepping

/// What `/` looks for among events: words as they stand there, and `kind:fault` or `at:pay` to narrow them.
struct EventQuery {
  private var kind: String?
  private var place: String?
  /// What is looked for as a text; lower case.
  private(set) var text: String

  private let names: MachineNames

  init(_ typed: String, names: MachineNames) {
    self.names = names
    var words: [Substring] = []
    for word in typed.lowercased().split(separator: " ", omittingEmptySubsequences: false) {
      if word.hasPrefix("kind:") {
        kind = String(word.dropFirst(5))
      } else if word.hasPrefix("at:") {
        place = String(word.dropFirst(3))
      } else {
        words.append(word)
      }
    }
    text = words.joined(separator: " ")
  }

  private var isEmpty: Bool { kind == nil && place == nil && text.isEmpty }

  func matches(_ event: TraceEvent) -> Bool {
    guard !isEmpty, kind.map({ event.kind.rawValue.hasPrefix($0) }) ?? true else { return false }
    let actor = names(event.actor).lowercased()
    guard place.map({ actor.hasPrefix($0) }) ?? true else { return false }
    return text.isEmpty || actor.contains(text) || names(event.text).lowercased().contains(text)
  }
}

/// Finding in whatever pane has the focus.
extension AppState {
  var query: EventQuery { EventQuery(find, names: machineNames) }

  /// Positions of what holds the text: events, rows of lanes, or lines of the focused pane.
  var matches: [Int] {
    guard !find.isEmpty else { return [] }
    switch focus {
    case .events, .time:
      let query = query
      return history.events.indices.filter { query.matches(history.events[$0]) }
    case .lanes: return laneMatches
    case .graph, .inspector, .log, .properties, .progress, .problems, .runs:
      let wanted = find.lowercased()
      return lines(of: focus).enumerated().filter { $1.text.lowercased().contains(wanted) }.map(\.offset)
    }
  }

  /// The next match after the cursor, or before it; behind the last one comes the first.
  mutating func goToMatch(after: Bool) -> [Command] {
    playback.isPlaying = false
    let found = matches
    let isEvent = focus == .events || focus == .time
    // Several events of one step count once.
    let place = { [history] (match: Int) in isEvent ? history.events[match].step : match }
    let present = isEvent ? moment.step : cursor(in: focus)
    let next =
      after ? found.first { place($0) > present } ?? found.first : found.last { place($0) < present } ?? found.last
    guard let next, let rank = found.firstIndex(of: next) else { return [] }
    notice = "match \(rank + 1) of \(found.count) for \"\(find)\""
    if isEvent { return [.go(to: history.events[next].step)] }
    if focus == .problems { return moveInProblems(to: next) }
    if focus == .runs { return [.switchBranch(history.tree[next])] }
    moveCursor(in: focus, to: next)
    return []
  }

  // MARK: Panes as lines

  /// A pane that is a list, as wide as it is now.
  func lines(of pane: Pane) -> [StyledLine] {
    let width = LabLayout(self).inside(pane)?.width ?? width
    return switch pane {
    case .graph: places.map { StyledLine(name(of: $0)) }
    case .inspector: InspectorPane(self).lines(width: width - 1)
    case .log: LogPane(self).lines(width: width - 1)
    case .properties: PropertiesPane(self).lines(width: width)
    case .progress: ProgressPane(self).lines()
    case .problems: ProblemsPane(self).lines
    case .runs: RunsPane(self).lines
    case .time, .events, .lanes: []
    }
  }

  private func cursor(in pane: Pane) -> Int {
    switch pane {
    case .graph: places.firstIndex(of: selection) ?? 0
    case .inspector: inspectorOffset
    case .log: logCursor
    case .properties: propertyCursor
    case .progress: progressCursor
    case .lanes: laneCursor ?? laneChart.row(at: moment.step) ?? 0
    case .problems: problems.cursor ?? -1
    case .runs: RunsPane(self).cursor
    case .time, .events: moment.step
    }
  }

  /// Never beyond the pane's last line.
  mutating func moveCursor(in pane: Pane, to line: Int) {
    let line = max(0, pane == .lanes ? line : min(line, lines(of: pane).count - 1))
    switch pane {
    case .graph: reveal(places[line])
    case .inspector: inspectorOffset = line
    case .log: logCursor = line
    case .properties: propertyCursor = line
    case .progress: progressCursor = line
    case .lanes: laneCursor = line
    case .time, .events, .problems, .runs: break
    }
  }

  /// From where the cursor is seen: what it stood on may be gone.
  mutating func moveCursor(in pane: Pane, by rows: Int) {
    var last = max(0, lines(of: pane).count - 1)
    // The inspector has no cursor: its offset ends where the last line is in view.
    if pane == .inspector { last = max(0, last + 1 - (LabLayout(self).inside(pane)?.height ?? 0)) }
    moveCursor(in: pane, to: min(last, min(last, cursor(in: pane)) + rows))
  }
}
