import LabEngine
import LabGraph
import Lessons
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Text

/// Menus of what took longer than a key press: reasons, findings of a check, a shrunk run.
extension AppState {
  /// What `e` asks for: in the properties the selected one, else the first that is violated, else why the selection
  /// waits.
  var riddle: Riddle? {
    if focus == .properties, moment.properties.indices.contains(propertyCursor),
      moment.properties[propertyCursor].verdict == .violated
    {
      return .property(moment.properties[propertyCursor].name)
    }
    if let broken = moment.properties.first(where: { $0.verdict == .violated }) { return .property(broken.name) }
    return isWaiting ? .place(selection) : nil
  }

  /// Whether work at the selection waits for somebody.
  var isWaiting: Bool {
    func waits(_ work: WorkReport) -> Bool {
      let isHere = graph.node(named: work.node).map(Edge.End.node) == selection
      return work.steps.contains { step in (isHere && step.waitsFor != nil) || step.below.contains(where: waits) }
    }
    return moment.progress.contains { $0.works.contains(where: waits) }
  }

  /// Each line jumps to its step.
  func menu(_ explanation: Explanation) -> Menu {
    let advice =
      (explanation.advice?.sentence).map { wrapped($0, to: min(72, width - 12)) } ?? []
    // Where the whole chain does not fit, the effects, the fault and the remedy must.
    let race = explanation.race.map { self.items(of: $0) } ?? []
    let isCrowded = explanation.advice != nil && race.count + explanation.lines.count + advice.count + 6 > height
    let lines = explanation.lines.filter { !isCrowded || (race.isEmpty ? $0.event.kind.isNotable : $0.isDecisive) }
    var items = lines.map { line in
      let detail = line.isDecisive ? "this would not have happened without this fault" : clockText(line.event.time)
      return Menu.Item(
        keyName: "s\(line.event.step)", label: "\(line.event.sentence)\(line.isDecisive ? "  <- decisive" : "")",
        detail: detail, effect: .command(.go(to: line.event.step)), style: line.event.kind.style)
    }
    let above = race + (race.isEmpty || items.isEmpty ? [] : [.heading("Steps that led to it")])
    items = above + items
    if items.isEmpty { items = [Menu.Item(label: "nothing", effect: nil, refusal: "no step contributed to it")] }
    if isWaiting, riddle != .place(selection) {
      items.append(
        Menu.Item(
          key: .character("w"), label: "why does \(name(of: selection)) wait?",
          effect: .command(.explain(.place(selection)))))
    }
    if !advice.isEmpty { items += ([""] + advice).map { Menu.Item(label: $0, effect: nil, style: Style(.good)) } }
    // The answer first: on a low screen a long chain shows no more than a part.
    let answer =
      race.firstIndex { $0.style == Style(.bad) } ?? above.count
      + (lines.firstIndex(where: \.isDecisive) ?? lines.count - 1)
    return Menu(
      title: explanation.title, items: items, cursor: max(0, answer), awaitsRemedies: explanation.advice != nil,
      placement: .dock)
  }

  /// The explanation as the dock shows it while the keys go elsewhere.
  func dockedExplanation(in layout: LabLayout) -> Menu? {
    guard let why, layout.dock != nil, split == nil, card?.placement != .dock else { return nil }
    return layout[.inspector] == layout.dock && focus == .inspector ? nil : menu(why)
  }

  /// The attempts side by side. Each event jumps to its step.
  private func items(of race: Race) -> [Menu.Item] {
    let table = RaceTable(race)
    // The border, the margins and the column of steps.
    let margin = 8 + String(history.tip).count
    let rows = table.rows(width: min(76, width - margin), glyphs: glyphs == .unicode ? .unicode : .ascii)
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

  mutating func show(_ report: GraphReport) {
    lesson?.open(.check)
    problems.show(report)
    // Whoever is in the middle of something else is not interrupted.
    guard layers.isEmpty else {
      notice = "the check is done; \(keys.keyName(of: .check)) lists what it found"
      return
    }
    open(.menu(menu(report)))
  }

  /// What a check found: each violation opens as a branch, at its step.
  func menu(_ report: GraphReport) -> Menu {
    var list = ProblemList()
    list.show(report)
    var items = list.problems
    let search = report.search
    if items.isEmpty {
      let isAll = !report.isOpen && report.expectations.allSatisfy(\.holds)
      let runs = "\(search?.runs ?? 0) runs \(search?.races == nil ? "with one fault each" : "with races and faults")"
      items = [Menu.Item(label: isAll ? "all expectations hold" : "nothing fails", effect: nil, refusal: runs)]
    }
    items += list.caveats
    items.append(
      Menu.Item(
        key: .character("p"), label: "check again with every pair of faults", detail: "may take a while",
        effect: .command(.check(faults: 2))))
    let extent = search.map { "\($0.runs) runs\($0.isComplete ? "" : ", not complete")" } ?? ""
    return Menu(title: "What the check found: \(extent)", items: items)
  }

  /// Selects who did at this step what a finding is about: `DUP email` was done by somebody. Where nobody did anything,
  /// whoever would have.
  mutating func selectCulprit(of subject: String) {
    let anomaly = history.events.first { $0.step == moment.step && $0.kind == .anomaly }
    let named = places.first { name(of: $0) == subject }
    let doer = graph.steps.first { $0.label == subject }.map { Edge.End.node(graph[$0.handler].node) }
    if let place = anomaly?.place ?? named ?? doer { reveal(place) }
  }

  func menu(_ shrinking: LabSession.Shrinking) -> Menu {
    let needed =
      shrinking.before == 1 ? "its one intervention" : "\(shrinking.after) of \(shrinking.before) interventions"
    return Menu(
      title:
        "\(shrinking.code.rawValue) \(shrinking.subject) needs \(shrinking.after == 0 ? "no intervention" : needed)",
      items: [
        Menu.Item(key: .escape, label: "look at this run", effect: .command(.go(to: moment.step))),
        Menu.Item(
          key: .character("s"), label: "save it as a regression beside the graph",
          detail: "headway check replays it first, and reports if it no longer applies",
          effect: .command(.saveRegression)),
      ])
  }
}
