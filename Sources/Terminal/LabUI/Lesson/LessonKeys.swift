import Lessons
import Screen

/// The keys of the lesson's panel. It has them only after the learner asks for that, except for Enter and answers.
extension AppState {
  /// Handles a key that is meant for the lesson; nil for one that is meant for the lab.
  mutating func pressInLesson(_ key: Key) -> [Command]? {
    guard let desk = lesson, !isTyping else { return nil }
    let card = LessonCard(desk, keys)
    if keys.action(for: key) == .lesson {
      toggleLesson()
      return []
    }
    if key == .enter, desk.hasKeys || lessonTakesEnter { return readOrGoOn(card) }
    guard desk.hasKeys else {
      // `n` goes on as it does in the panel, unless the lab has a use for it.
      if desk.isStepOver, isEnterFree, find.isEmpty, openQuestion == nil, keys.action(for: key) == .findNext,
        let next = card.enterOption, next.key == key
      {
        return carryOut(next.effect)
      }
      // While a question is open, the digits of its answers do not open panes.
      if let answer = card.answers.first(where: { $0.key == key }), !hasNumberedMenu, !whatIf.isOpen {
        return carryOut(answer.effect)
      }
      let isKeyFree = [nil, .decide].contains(keys.action(for: key))
      let applies = key == LessonCard.applyKey && !desk.edit.isEmpty && layers.isEmpty && isKeyFree
      return applies ? applyEdit() : nil
    }
    if let option = card.options.first(where: { $0.key == key }) { return take(option) }
    if scrollLesson(key) { return [] }
    if case .character(let digit) = key, ("0"..."9").contains(digit), desk.play.stage == .asked {
      notice = "there is no answer \(digit)"
      return []
    }
    lesson?.hasKeys = false
    return key == .escape ? [] : nil
  }

  private mutating func take(_ option: LessonCard.Option) -> [Command] {
    // The result of a search is read with the lab's keys, and an edit is tried with them.
    if case .command(.lesson(let wish)) = option.effect, wish == .search || wish == .apply { lesson?.hasKeys = false }
    return carryOut(option.effect)
  }

  /// False while a menu or the editor needs Enter, or a run or a fix that the learner has opened for the task.
  var isEnterFree: Bool {
    guard let lesson, !whatIf.isOpen else { return false }
    if lesson.isStepOver { return !isInDialog }
    return layers.isEmpty && (lesson.play.stage == .asked || !focus.isAboutProblems && focus != .runs)
  }

  /// True if Enter is the lesson's although the lab has the keys.
  var lessonTakesEnter: Bool {
    guard let lesson, isEnterFree else { return false }
    if hasUnreadText || LessonCard(lesson, keys).enterOption != nil { return true }
    // On the map, one Enter too many would put the inspector in its place.
    return focus == .graph && view == .run && !lesson.needs(.inspector)
      && !lesson.play.step.instructions.contains("<open>")
  }

  private var hasUnreadText: Bool {
    lesson?.passed ?? 0 < LessonPanel(self)?.parts(in: lessonArea(in: LabLayout(self))).most ?? 0 || needsPanelAlone
  }

  /// A small screen has room for the text only while the panel has the keys.
  private var needsPanelAlone: Bool {
    size < .standard && lesson?.hasKeys == false && LessonPanel(self)?.parts(in: LabLayout(self).panel).most ?? 0 > 0
  }

  private mutating func readOrGoOn(_ card: LessonCard) -> [Command] {
    if needsPanelAlone {
      toggleLesson()
    } else if hasUnreadText {
      _ = scrollLesson(.pageDown)
    } else if let option = card.enterOption {
      return take(option)
    } else if lesson?.hasKeys == true {
      lesson?.hasKeys = false
    } else {
      // The next Enter reads the text again, but a question stays in sight.
      if lesson?.play.stage != .asked { lesson?.passed = 0 }
      notice = card.answers.isEmpty ? "to go on: \(card.task.text)" : "to go on, answer with 1-\(card.answers.count)"
    }
    return []
  }

  /// A low panel may have the changed lines out of sight, and then shows them first.
  private mutating func applyEdit() -> [Command] {
    let area = LabLayout(self).panel
    guard area.height < 18, lesson?.passed == 0, let parts = LessonPanel(self)?.parts(in: area), parts.most > 0,
      !parts.text.isEmpty
    else { return [.lesson(.apply)] }
    lesson?.passed = parts.most
    notice = "\(LessonCard.applyKey.name) again applies the edit"
    return []
  }

  mutating func toggleLesson() {
    playback.isPlaying = false
    lesson?.hasKeys.toggle()
  }

  /// The key bar while the panel has the keys.
  var lessonHints: [KeyBar.Hint]? {
    lesson?.hasKeys == true && !isTyping ? LessonPanel(self)?.hints(in: lessonArea(in: LabLayout(self))) : nil
  }

  /// Where the panel is drawn. A screen that shows one pane at a time shows the panel alone while it has the keys.
  func lessonArea(in layout: LabLayout) -> Rect {
    guard lesson?.hasKeys == true, size < .standard else { return layout.panel }
    return Rect(x: 0, y: 1, width: width, height: max(0, height - 3))
  }

  /// Where a floating menu may lie. It leaves the panel visible, unless it needs the rows for its items.
  func space(besideLessonFor menu: Menu?, in layout: LabLayout) -> Rect {
    let screen = Rect(x: 0, y: 0, width: width, height: height)
    guard lesson != nil, size >= .standard else { return menu?.space(in: screen) ?? screen }
    let isColumn = layout.panel.width < width
    if !isColumn, menu?.page.isEmpty != false { return screen }
    return isColumn ? screen.cut(left: layout.panel.width).1.cut(bottom: 2).1 : screen.cut(top: layout.panel.y).0
  }

  /// The columns that a search's report may take.
  public var reportWidth: Int { space(besideLessonFor: nil, in: LabLayout(self)).width - 4 }

  /// A click gives the keys to the panel or takes them back, and the wheel scrolls it. False outside the panel.
  mutating func clickLesson(_ press: MousePress) -> Bool {
    let isInside = lesson != nil && lessonArea(in: LabLayout(self)).contains(press.point)
    switch press.button {
    case .wheelUp, .wheelDown: if isInside { scrollLesson(by: press.button == .wheelUp ? -1 : 1) }
    case .left, .right: lesson?.hasKeys = isInside
    case .release: break
    }
    return isInside
  }

  /// False for the report of a search, which stays open while its question is answered.
  private var hasNumberedMenu: Bool {
    guard case .menu(let menu)? = layers.last else { return showsDecision }
    return lesson?.play.stage == .open || menu.items.contains { $0.key == Self.digit(0) }
  }

  private var isTyping: Bool {
    switch layers.last {
    case .prompt: true
    case .menu(let menu): menu.filter != nil
    case .decision, nil: false
    }
  }

  private mutating func scrollLesson(_ key: Key) -> Bool {
    guard let parts = LessonPanel(self)?.parts(in: lessonArea(in: LabLayout(self))) else { return false }
    let page = max(1, parts.text.height - 1)
    let distances: [Key: Int] = [
      .down: 1, .character("j"): 1, .up: -1, .character("k"): -1, .pageDown: page, .character(" "): page,
      .pageUp: -page,
    ]
    guard let rows = distances[key] else { return false }
    scrollLesson(by: rows)
    return true
  }

  private mutating func scrollLesson(by rows: Int) {
    guard let passed = lesson?.passed, let most = LessonPanel(self)?.parts(in: lessonArea(in: LabLayout(self))).most
    else { return }
    lesson?.passed = min(max(0, min(passed, most) + rows), most)
  }
}
