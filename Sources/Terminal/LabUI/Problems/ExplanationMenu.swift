import Explaining
import GraphDrawing
import LabEngine
import LabGraph
import ProgressGraph
import Reporting
import Results
import Screen
import SessionText
public import Stepping

/// The explanation in the dock: a few numbered causal lines, and the edit that removes the failure.
extension AppState {
  /// What `e` asks about: in the properties the selected one, else the problem that was opened, else the first violated
  /// property, else why the selection waits.
  public var riddle: Riddle? {
    if focus == .properties, let property = panes.properties.selected(in: self), property.verdict == .violated {
      return .property(property.name)
    }
    guard let broken = moment.properties.first(where: { $0.verdict == .violated }) else {
      return isWaiting ? .place(selection) : openedProblem
    }
    return openedProblem ?? .property(broken.name)
  }

  /// Whether work at the selection is blocked.
  var isWaiting: Bool { moment[selection][.waitsOn] != nil }

  /// True while the explanation has the keys.
  public var isExplaining: Bool {
    layers.contains { if case .menu(let menu) = $0 { menu.isExplanation } else { false } }
  }

  /// Shows an explanation from a step on.
  public mutating func dock(_ explanation: Explanation, from step: Int) {
    var why = DockedExplanation(explanation)
    why.firstStep = step
    panes.story.show(why)
    refreshDrawing()
  }

  /// Shows the story of the present run. A run that was opened for its failure moves on to the story's last line.
  mutating func dock(_ explanation: Explanation) -> [Command] {
    guard !focus.isInStrip else { return [] }
    panes.story.show(DockedExplanation(explanation))
    guard panes.story.openingStep == moment.step, let last = panes.story.steps.last else { return [] }
    // The selection is what the next fault hits, and a client is seldom meant.
    let place = explainedPath.last { if case .node(let node) = $0 { graph[node].kind != .client } else { false } }
    if focus.isAboutProblems, openedProblem == nil || !explainedPath.contains(selection), let place { reveal(place) }
    guard last > moment.step else { return [] }
    panes.story.openingStep = last
    return [.go(to: last)]
  }

  /// The places of the causal lines, for the map to number.
  var explainedPath: [Edge.End] {
    guard let why = panes.story.why, moment.step >= why.firstStep else { return [] }
    guard let first = why.story.lines.compactMap(\.place).first else { return [] }
    return why.story.lines.reduce(into: []) { path, line in path.append(line.place ?? path.last ?? first) }
  }

  /// What the story on the map is about.
  var storySteps: StorySteps? { explainedPath.isEmpty ? nil : panes.story.why?.storySteps }

  /// The position in `explainedPath` of the story's selected line.
  var selectedStoryLine: Int? { explainedPath.isEmpty ? nil : panes.story.cursor(at: moment.step) }

  /// Adds the fix to the explanation that is shown, unless another has replaced it meanwhile.
  mutating func add(advised explanation: Explanation) {
    let why = panes.story.why
    guard why?.explanation.question == explanation.question,
      why?.explanation.evidence?.topic == explanation.evidence?.topic
    else { return }
    var advised = DockedExplanation(explanation)
    advised.isAdvised = true
    panes.story.show(advised)
    for (position, layer) in layers.enumerated() {
      guard case .menu(let older) = layer, older.isExplanation else { continue }
      layers[position] = .menu(menu(advised))
    }
  }

  /// Each causal line jumps to its step. The numbers are those on the map.
  func menu(_ why: DockedExplanation) -> Menu {
    let (explanation, story) = (why.explanation, why.story)
    var items = story.lines.enumerated().map { position, line in
      Menu.Item(
        label: "\(position + 1). \(machineNames(line.text))", detail: "Enter goes to step \(line.step)",
        effect: .command(.go(to: line.step)), style: line.kind.style)
    }
    if items.isEmpty { items = [Menu.Item(label: "nothing", effect: nil, refusal: "no step contributed to it")] }
    let fixes = fixItems(for: explanation)
    let cursor = fixes.first?.effect == nil ? items.count - 1 : items.count
    items += fixes
    items += explanation.race.map(self.items) ?? []
    if isWaiting, riddle != .place(selection) {
      items.append(
        Menu.Item(
          key: .character("w"), label: "why does \(name(of: selection)) wait?",
          effect: .command(.explain(.place(selection)))))
    }
    var menu = Menu(title: story.title, items: items, cursor: cursor)
    (menu.placement, menu.isExplanation, menu.awaitsRemedies) = (.dock, true, why.isAdvised)
    return menu
  }

  /// The attempts side by side. Each event jumps to its step.
  private func items(of race: Race) -> [Menu.Item] {
    let table = RaceTable(race)
    // The border, the margins and the column of steps.
    let room = (LabLayout(self).dock?.width ?? width) - 8 - String(history.tip).count
    let rows = table.rows(width: min(76, room), glyphs: glyphs == .unicode ? .unicode : .ascii)
    var step = moment.step
    return [.heading(table.title)]
      + rows.map { row in
        step = row.step ?? step
        return Menu.Item(
          keyName: row.step.map { "s\($0)" } ?? "", label: row.text,
          effect: row.isHeading ? nil : .command(.go(to: step)),
          style: row.isHeading ? Style(.accent) : row.isWrong ? Style(.bad) : .plain)
      }
  }
}
