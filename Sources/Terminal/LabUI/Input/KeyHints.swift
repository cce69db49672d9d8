import Lessons
import Primitives
import ProgressGraph
import Screen
import Stepping
import Text

extension AppState {
  /// What the key bar shows, the most useful first. Every hint works when it is shown.
  var hints: [(action: Action, hint: KeyBar.Hint)] {
    let working = ((lesson == nil ? [] : [.lesson]) + withDecision(wantedActions)).withoutRepeats.filter {
      refusal(of: $0) == nil && ($0 != .open || !lessonTakesEnter)
    }
    .prefix(hasTwoHintRows ? .max : 5)
    // Whoever sees only a few hints must see how to get help and how to leave.
    let first = width < 60 ? 1 : width < 80 ? 2 : working.count
    var hints = (working.prefix(first) + [.help, .close] + working.dropFirst(first)).compactMap(hint)
    while hasTwoHintRows, hints.count > 2, !overflow(of: overflow(of: hints)).isEmpty {
      hints.remove(at: hints.count - 3)
    }
    return hints
  }

  private func hint(for action: Action) -> (action: Action, hint: KeyBar.Hint)? {
    guard let binding = keys.binding(of: action), let key = binding.keys.first else { return nil }
    return (action, KeyBar.Hint(key: hintName(of: key), name: hintName(of: action) ?? binding.name))
  }

  /// Beside a story, the hints that do not fit go on in the status line.
  private var hasTwoHintRows: Bool { size >= .standard && lesson == nil && split == nil && focus.isAboutProblems }

  /// The hints of the status line.
  var overflowingHints: [(action: Action, hint: KeyBar.Hint)] {
    hasTwoHintRows && layerHints == nil ? overflow(of: hints) : []
  }

  /// Those that one row has no room for.
  private func overflow(of hints: [(action: Action, hint: KeyBar.Hint)]) -> [(action: Action, hint: KeyBar.Hint)] {
    Array(hints.dropFirst(KeyBar(hints.map(\.hint)).placed(in: width, glyphs: glyphs).count))
  }

  /// One arrow stands for its pair.
  func hintName(of key: Key) -> String {
    key == .down ? glyphs.pick("↑↓", "Down") : key == .right ? glyphs.pick("←→", "Right") : key.name
  }

  /// Adds the key that plays the person or the model: first at a decision, and else among the first few.
  private func withDecision(_ actions: [Action]) -> [Action] {
    guard offersDecisions else { return actions }
    let place = decisionAtHand != nil ? 0 : width < 80 ? 1 : 3
    return actions.prefix(place) + [.decide] + actions.dropFirst(place)
  }

  private var wantedActions: [Action] {
    let isBroken = moment.properties.contains { $0.verdict == .violated }
    let step: Action = playback.isPlaying ? .playPause : refusal(of: .stepForward) == nil ? .stepForward : .stepBack
    let runs: Action = isBroken ? .explain : problems.rows.isEmpty ? .check : .focusProblems
    if let actions = splitActions(step: step) { return actions }
    return switch focus {
    case .graph where view.showsCoupling:
      (witness == nil ? [] : [.open]) + (view == .matrix ? [.listView, .sideBySide] : [.matrix]) + [.nextView]
    case .graph where logView.showsAnatomy: [.nextView, step, .faultMenu, .sideBySide]
    case .graph where view == .replicas:
      [step, .restoreRule] + (isBroken ? [.explain] : []) + [.nextNotable, .faultMenu, .right]
        + [graph.logAlone == nil ? .nextMessage : .nextView]
    case .graph where lesson?.play.step.challenge?.unit == .edits: [.whatIf, .editSource, .check, step]
    case .graph where lesson != nil: [step, .nextNotable, .tip, isBroken ? .explain : .faultMenu, .faultMenu, .whatIf]
    case .graph where selectedEdge != nil && lesson == nil: [.compareEdge, step, .nextEdge, .faultMenu, .whatIf]
    case .graph where opensLog: [step, .open, .faultMenu, .playPause, runs]
    case .graph where view == .run && isWorkflowSelected: [step, .playPause, .faultMenu, runs, .focusProgress]
    case .graph, .inspector:
      [step, .playPause, .faultMenu, runs, storyDocking == .docked ? .nextView : .whatIf]
    case .problems, .story:
      (StoryPane(self).offer == nil ? [] : [.open]) + (lesson == nil || focus == .problems ? [.down] : [])
        + [.right, .playPause, .faultMenu, .nextView, .sideBySide]
        + (graph.scenarios.isEmpty ? [] : [.scenarioMenu]) + [.focusGraph, .whatIf, .focusProgress]
        + (moment.logs.isEmpty ? [] : [.focusLog])
    case .runs: [.down, .branchMenu, .undo]
    case .time: [step, .firstStep, .tip]
    case .log: [step, .faultMenu, .enlargePane]
    case .events: [step, .find, .findNext, .showMatches]
    case .lanes: [step, .open, .nextPlace]
    case .properties: [step, .open, .explain]
    case .progress: [step, .nextNotable, .previousNotable]
    }
  }

  private var isWorkflowSelected: Bool {
    if case .node(let node) = selection { graph[node].journal != nil } else { false }
  }

  /// What the key does now, where its usual name does not say that.
  private func hintName(of action: Action) -> String? {
    if action == .playPause, playback.isPlaying { return "pause" }
    if action == .decide { return width < 60 ? "answer" : "pick an answer" }
    if let name = splitHintName(of: action) { return name }
    if action == .nextView, graph.logAlone != nil { return logView.showsAnatomy ? "lanes" : "anatomy" }
    if action == .restoreRule, logView.restoredRule != nil { return "without the rule" }
    if action == .listView, coupling?.showsFullMatrix == false { return "matrix" }
    if action == .nextView { return view == .run ? "coupling" : "next view" }
    if action == .open, focus == .graph, opensLog { return "its log" }
    if focus.isAboutProblems {
      if action == .open { return StoryPane(self).offer?.name }
      if action == .faultMenu { return "break \(clipped(name(of: selection), to: 12))" }
      return [.down: "run", .right: "step", .scenarioMenu: "scenarios", .focusGraph: "select a node"][action]
    }
    return [.down: "run", .right: "select", .faultMenu: "break"][action]
  }

  /// A pane's tab: the key that focuses it, and its name.
  func label(of pane: Pane) -> String {
    (keys.binding(of: pane.focusing)?.keys.first.map { $0.name + " " } ?? "") + heading(of: pane)
  }

  func heading(of pane: Pane) -> String {
    if pane == .story { return StoryPane(self).title }
    if pane == .graph, logView.showsAnatomy { return "Anatomy" }
    return pane == .graph && graph.logAlone != nil ? view.title : pane.title
  }

  /// The key bar while a menu or a prompt is open.
  var layerHints: [KeyBar.Hint]? {
    switch layers.last {
    case nil: previewHints ?? whatIfHints
    case .decision: cardHints
    case .menu(let menu) where !menu.page.isEmpty:
      pageHints(of: menu)
    case .menu(let menu):
      [KeyBar.Hint(key: "Enter", name: "choose"), KeyBar.Hint(key: "Esc", name: "close")]
        + (menu.selected?.verbs ?? []).map { KeyBar.Hint(key: $0.key.name, name: $0.name) }
        + (menu.filter == nil && !menu.isEditDialog ? [] : [KeyBar.Hint(key: "type", name: "to filter")])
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
