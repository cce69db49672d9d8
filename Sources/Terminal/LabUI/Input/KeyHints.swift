import ProgressGraph
import Screen
import Stepping

extension AppState {
  /// What the key bar shows, the most useful first. Every hint works when it is shown.
  var hints: [(action: Action, hint: KeyBar.Hint)] {
    let isBroken = moment.properties.contains { $0.verdict == .violated }
    let wanted: [Action] =
      switch focus {
      case .graph where view.showsCoupling:
        (witness == nil ? [] : [.open]) + (view == .matrix ? [.listView, .sideBySide] : [.matrix])
      case .graph where view == .replicas:
        [.nextNotable, .faultMenu, .right, .nextMessage] + (isBroken ? [.explain] : [])
      case .graph, .inspector: [isBroken ? .explain : .check, .faultMenu]
      case .problems: [.down, .explain, .whatIf]
      case .runs: [.branchMenu, .undo]
      case .time: [.firstStep, .tip]
      case .log: [.faultMenu, .enlargePane]
      case .events: [.find, .findNext, .showMatches]
      case .lanes: [.open, .nextPlace]
      case .properties: [.open, .explain]
      case .progress: [.nextNotable, .previousNotable]
      }
    // Whoever sees only a few hints must see how to get help and how to leave.
    let basics: [Action] = [.help, .close]
    let order: [Action] =
      (lesson == nil ? [] : [.lesson])
      + (width < 60 ? [.stepForward] + basics : []) + [.playPause, .stepForward, .stepBack] + wanted + basics + [
        .nextView, .whatIf, .scenarioMenu, .undo, .explain, .nextNotable, .faultMenu, .sideBySide, .export, .palette,
      ]
    var hints: [(Action, KeyBar.Hint)] = []
    for action in order where !hints.contains(where: { $0.0 == action }) {
      guard refusal(of: action) == nil, let binding = keys.binding(of: action), let key = binding.keys.first
      else { continue }
      hints.append((action, KeyBar.Hint(key: key.name, name: hintName(of: action) ?? binding.name)))
    }
    return hints
  }

  /// What the key does now, where its usual name does not say that.
  private func hintName(of action: Action) -> String? {
    if action == .playPause, playback.isPlaying { return "pause" }
    if action == .listView, coupling?.showsFullMatrix == false { return "matrix" }
    return [.down: "next problem", .right: "select"][action]
  }

  /// A pane's title, after the key that focuses it.
  func label(of pane: Pane) -> String {
    let key = keys.binding(of: pane.focusing)?.keys.first?.name
    let count = pane == .problems && problems.errorCount > 0 ? " (\(problems.errorCount))" : ""
    let title = pane == .graph && graph.logAlone != nil ? view.title : pane.title
    return (key.map { "\($0) \(title)" } ?? title) + count
  }

  /// The key bar while a menu or a prompt is open.
  var layerHints: [KeyBar.Hint]? {
    switch layers.last {
    case nil: whatIfHints
    case .menu(let menu) where !menu.page.isEmpty:
      pageHints(of: menu)
    case .menu(let menu):
      [KeyBar.Hint(key: "Enter", name: "choose"), KeyBar.Hint(key: "Esc", name: "close")]
        + (menu.selected?.verbs ?? []).map { KeyBar.Hint(key: $0.key.name, name: $0.name) }
        + (menu.filter == nil ? [] : [KeyBar.Hint(key: "type", name: "to filter")])
    case .prompt(let prompt) where prompt.purpose == .answer:
      [KeyBar.Hint(key: "Enter", name: "answer"), KeyBar.Hint(key: "Esc", name: "cancel")]
    case .prompt:
      [
        KeyBar.Hint(key: "Enter", name: "go"), KeyBar.Hint(key: "Up", name: "history"),
        KeyBar.Hint(key: "Esc", name: "cancel"),
      ]
    }
  }

  /// A small screen shows one line at a time, and the bar tells of all.
  private func pageHints(of menu: Menu) -> [KeyBar.Hint] {
    let chosen = menu.selected
    var hints = [KeyBar.Hint(key: "Enter", name: chosen?.hint ?? "close")]
    if menu.passed < extent(of: menu).most { hints.append(KeyBar.Hint(key: "Space", name: "more")) }
    for item in menu.items where !item.hint.isEmpty && item.refusal == nil && item.keyName != chosen?.keyName {
      hints.append(KeyBar.Hint(key: item.keyName, name: item.hint))
    }
    return hints + [KeyBar.Hint(key: "Esc", name: "close")]
  }
}
