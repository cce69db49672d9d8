import LabEngine
import LabUI
import Lessons
import Reporting
import Results
import Screen
import Stepping

/// The lesson beside the lab: its goal is looked at after every action; what takes longer is done beside the screen.
extension LabLoop {
  convenience init(_ room: LessonRoom, on screen: LabScreen) {
    let practice = room.practice
    let state = screen.state(
      of: practice.session, file: room.designPath ?? practice.design.file, seed: practice.options.seed,
      recalling: room.screen, notice: room.notice)
    self.init(
      session: practice.session,
      design: LabDesign(loaded: practice.design, options: practice.options, path: room.designPath),
      terminal: screen.terminal, state: state, keeper: room.keeper)
    self.room = room
    self.state.teach(LessonDesk(room.play, design: practice.design.text, next: room.next))
    if let place = practice.selection { select(place) }
    // A resumed lesson keeps the view in which it was left.
    let isResumed = !room.screen.isEmpty && practice.replacements == 0
    handle(isResumed ? .lesson(room.play, nil) : room.news)
    if let view = practice.viewed.last { self.state.show(view) }
  }

  /// Asks what the last action means to the lesson.
  func lookAfterLesson() {
    guard ending == nil, setAside == nil, var room, room.play.stage == .open else { return }
    room.practice.selection = state.selection
    for view in state.lesson?.opened ?? [] { room.practice.open(view) }
    if let report = checked?.report, report.search?.isComplete == true { room.practice.check = report }
    let tried = session.point.branch
    // Swapped, not copied: of a session that two hold, the next step costs a copy.
    swap(&room.practice.session, &session)
    let turn = room.play.look(at: &room.practice)
    let miss = room.play.nearMiss(in: room.practice)
    swap(&room.practice.session, &session)
    self.room = room
    switch turn {
    case .reached: handle(.lesson(room.play, .reached))
    case .deadEnd(let text):
      handle(.session(session.history, session.moment))
      let kept = tried == session.point.branch ? nil : session.history.branches[tried].name
      handle(.lesson(room.play, .deadEnd(text, branch: kept)))
    case nil: if miss != state.lesson?.nearMiss { handle(.lesson(room.play, .nearMiss(miss))) }
    }
  }

  func carryOut(_ wish: LessonWish) {
    guard var room else { return }
    guard setAside == nil || wish == .hint else { return handle(.failed(Self.needsWrite)) }
    (room.practice.session, room.practice.selection) = (session, state.selection)
    switch wish {
    case .hint:
      _ = room.play.hint()
      handle(.lesson(room.play, .hint))
    case .answer(let text):
      let verdict = room.play.answer(text, in: room.practice)
      handle(.lesson(room.play, .answered(text, verdict)))
    case .choose(let position):
      let verdict = room.play.choose(position)
      handle(.lesson(room.play, .answered(room.play.step.question?.choices[position].text ?? "", verdict)))
    case .nextLesson:
      self.room?.wantsNext = true
      ending = .changed
    case .goOn, .again, .apply, .solution, .search: return carryOutBeside(wish, in: room)
    }
    self.room?.play = room.play
  }

  private func carryOutBeside(_ wish: LessonWish, in room: LessonRoom) {
    let isUnicode = state.glyphs == .unicode
    let style = TextStyle(isColoured: false, glyphs: isUnicode ? .unicode : .ascii, width: state.reportWidth)
    let copy = LessonCopy(
      play: room.play, practice: room.practice, news: room.news, design: wish == .again ? room.designOfStep : nil,
      style: style)
    let words = wish == .search ? "searching" : wish == .solution ? "playing the solution" : "beginning the step"
    begin(wish == .apply ? "applying the edit" : words) { work in
      var copy = copy
      do throws(LessonMistake) {
        try copy.carryOut(wish, work)
        return .lesson(copy)
      } catch {
        return .event(.lesson(copy.play, .trouble(error.message)))
      }
    }
  }

  /// Takes over what was done beside the screen.
  func adopt(_ copy: LessonCopy) {
    guard var room else { return }
    let before = room.practice.replacements
    room.adopt(copy)
    self.room = room
    guard room.practice.replacements == before else {
      // The screen is about one graph, and one session of it.
      ending = .changed
      return
    }
    session.adopt(room.practice.session)
    if let check = room.practice.check, checked == nil { checked = (1, check) }
    if let place = room.practice.selection { state.selection = place }
    if let view = room.practice.viewed.last { state.show(view) }
    handle(.session(session.history, session.moment))
    handle(room.news)
  }

  static func run(_ room: LessonRoom, on screen: LabScreen) throws(CommandFailure) -> Ending {
    var room = room
    return try teach(in: &room, on: screen)
  }

  /// Runs a lesson until the learner leaves, through every change of its design and into the lessons that follow.
  static func teach(in room: inout LessonRoom, on screen: LabScreen) throws(CommandFailure) -> Ending {
    var last: AppState?
    while true {
      let loop = LabLoop(room, on: screen)
      if let last { loop.state.takeOverWrites(of: last) }
      let ending = loop.run()
      screen.takeBack(from: loop)
      room = loop.room ?? room
      guard case .changed = ending else { return ending }
      if room.wantsNext, let next = room.next {
        room = try LessonRoom(next, crew: SideWork.crew)
        last = nil
        continue
      }
      last = loop.state
      room.screen = loop.state.memory
      try room.readDesign()
    }
  }
}
