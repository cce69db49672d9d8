import Checking
import Explaining
import LabGraph
import Primitives
import ProgressGraph
public import Remedies
import Reporting
public import Results
import Screen
import Stepping

/// A fix on the screen, in the place of the story that it ends. The lab's own design, session and file stay as they
/// are, so leaving it costs nothing. A `DefaultRun` is shown in the same way.
struct FixPreview: Sendable {
  /// Nil if there is nothing to write.
  fileprivate let edit: DesignEdit?
  /// Its price, code and assumptions in full, for which the story may have no room.
  fileprivate let notes: [StyledLine]
  @Boxed fileprivate var session: LabSession
  /// The lab on the edited design. Always one element: a struct cannot contain itself.
  fileprivate var labs: [AppState]
  /// False while the user looks at the story without the fix.
  fileprivate var isShown = true

  /// They only move through the run or the map.
  fileprivate static let actions: Set<Action> = [
    .left, .right, .playPause, .stepForward, .stepBack, .nextNotable, .previousNotable, .firstStep, .tip, .faster,
    .slower, .zoomIn, .zoomOut, .zoomFit, .panLeft, .panRight, .panUp, .panDown, .lessAround, .moreAround,
  ]

  fileprivate mutating func handle(_ event: AppEvent) {
    for case .go(let step) in update(&labs[0], event) {
      session.go(to: step)
      _ = update(&labs[0], .session(session.history, session.moment))
    }
  }
}

extension AppState {
  private static let diffKey = Key.character("a")

  /// The edit of the preview; nil without one.
  public var previewedEdit: DesignEdit? { fixPreview?.edit }

  public var isFixChecked: Bool { fixTally != nil }

  public var explainedAnomaly: AnomalyReport? {
    if case .anomaly(let anomaly)? = explanation?.evidence?.topic { anomaly } else { nil }
  }

  /// The problem of the check that the story shows.
  public var problemOfStory: Problem? {
    if let selected = problems.selected { return selected.problem }
    let all = problems.rows.filter { $0.position != nil }.compactMap(\.entry).flatMap(\.problems)
    let failure = explainedAnomaly?.failure
    let scenario = selectedScenario?.name
    return all.first { failure != nil && $0.witness?.violation.failure == failure }
      ?? all.first { scenario != nil && ([$0] + $0.merged).contains { $0.scenario?.name == scenario } }
  }

  /// What is usually done about the failure of the story.
  var usualRemedy: String? {
    problemOfStory?.remedyWords ?? explainedAnomaly.map { UsualRemedy(for: nil, against: $0.code).words.unquoted }
  }

  /// What to draw in the place of this lab; nil unless a fix has the screen.
  var previewScreen: AppState? {
    guard let preview = fixPreview, preview.isShown else { return nil }
    var lab = preview.labs[0]
    lab.layers = layers
    lab.notice = notice.isEmpty ? lab.notice : notice
    lab.isFileChanged = isFileChanged
    lab.fileErrors = fileErrors
    lab.problems = problems
    lab.problems.select(row: nil)
    lab.fixTally = fixTally
    return lab
  }

  mutating func preview(_ fix: TriedFix) {
    // A search can take a minute. If the user has gone on, the next Enter must not write the file.
    guard fix.branch == history.current, layers.isEmpty else {
      notice = "a fix was found for the run that you have left; \(keys.keyName(of: .open)) on its story shows it"
      return
    }
    preview(fix.session, telling: fix.course, as: ShownFix(fix, of: self), fix: fix)
  }

  mutating func preview(_ run: DefaultRun) {
    guard problems.selected?.problem?.harmfulDefault?.settings == run.settings, layers.isEmpty else { return }
    preview(run.session, telling: run.explanation, as: ShownFix(run, of: self), fix: nil)
  }

  private mutating func preview(
    _ session: LabSession, telling story: Explanation?, as shown: ShownFix, fix: TriedFix?
  ) {
    split = nil
    playback.isPlaying = false
    var lab = following(session.graph, history: session.history, moment: session.moment)
    lab.shownFix = shown
    lab.lesson = nil
    lab.layers = []
    lab.whatIf.isOpen = false
    lab.isEnlarged = false
    lab.switchView(to: view == .load ? .load : .run)
    lab.focus(on: .story)
    lab.panes.story.show(story.map(DockedExplanation.init))
    lab.refreshDrawing()
    fixPreview = FixPreview(edit: fix?.edit, notes: fix?.noteLines ?? [], session: session, labs: [lab])
    fixTally = nil
  }

  /// Nil for an event that the lab itself has to handle. A key that leads elsewhere ends the preview.
  mutating func handleInPreview(_ event: AppEvent) -> [Command]? {
    guard let preview = fixPreview else { return nil }
    if case .tick = event { fixPreview?.handle(event) }
    guard case .input(let input) = event else { return nil }
    switch input {
    case .resized: fixPreview?.handle(event)
    case .key(let key): return layers.isEmpty ? press(key, in: preview) : nil
    case .mouse(let click): return layers.isEmpty ? self.click(click, in: preview) : nil
    case .pasted, .closed: break
    }
    return nil
  }

  private mutating func press(_ key: Key, in preview: FixPreview) -> [Command]? {
    notice = ""
    let action = keys.action(for: key)
    if key == .escape || action == .close {
      fixPreview = nil
    } else if action == .nextPane || action == .open && !preview.isShown {
      fixPreview?.isShown.toggle()
    } else if action == .open, writesFixAtOnce, let edit = preview.edit {
      return [.change(.write(edit))]
    } else if let action, FixPreview.actions.contains(action) {
      guard preview.isShown else { return nil }
      fixPreview?.handle(.input(.key(key)))
    } else if action == .open || key == Self.diffKey {
      if let edit = preview.edit { review(edit, notes: preview.notes) }
    } else {
      if ![nil, .redraw, .suspend, .quitKeepingScreen].contains(action) { fixPreview = nil }
      return nil
    }
    return []
  }

  /// Pending edits would be written too, and the preview does not show them.
  private var writesFixAtOnce: Bool { isEditable && !isFileChanged && !whatIf.hasEdits }

  private mutating func click(_ click: MousePress, in preview: FixPreview) -> [Command]? {
    let lab = previewScreen ?? self
    let layout = LabLayout(lab)
    guard click.button == .left, !click.isDouble else { return [] }
    if layout.keyBar.contains(click.point) {
      let placed = KeyBar(previewKeys.map(\.hint)).placed(in: width, glyphs: glyphs)
      let position = placed.firstIndex { $0.columns.contains(click.point.x) }
      return position.flatMap { press(previewKeys[$0].key, in: preview) } ?? []
    }
    if layout.pane(at: click.point) == .story, preview.isShown {
      fixPreview?.handle(.input(.mouse(click)))
      return []
    }
    fixPreview = nil
    return nil
  }

  /// The key bar of the preview; nil without one.
  var previewHints: [KeyBar.Hint]? { fixPreview == nil && shownFix == nil ? nil : previewKeys.map(\.hint) }

  private var previewKeys: [(key: Key, hint: KeyBar.Hint)] {
    func key(_ action: Action) -> Key? { keys.binding(of: action)?.keys.first }
    let isShown = fixPreview?.isShown != false
    let write = !writesFixAtOnce ? "show the diff" : width < 80 ? "write it" : "write it and go on"
    let isFix = (fixPreview?.labs[0].shownFix ?? shownFix)?.realDefault == nil
    let sides = isFix ? ("without the fix", "with the fix") : ("the warning", "its run")
    let all: [(Key?, String)] = [
      (isShown && isFix ? key(.open) : nil, write), (.escape, "back"), (key(.nextPane), isShown ? sides.0 : sides.1),
      (isFix ? Self.diffKey : nil, "diff"), (key(.right), "step"), (key(.playPause), "play"),
    ]
    return all.compactMap { key, name in key.map { ($0, KeyBar.Hint(key: hintName(of: $0), name: name)) } }
  }
}
