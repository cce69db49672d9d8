import LabEngine
import LabUI
import Lessons
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// The lesson beside the lab: its goal is looked at after every action; what takes longer is done beside the screen.
extension LabLoop {
  convenience init(_ room: LessonRoom, on screen: LabScreen) {
    let practice = room.practice
    let path = practice.isOnLog ? nil : room.designPath
    let state = screen.state(
      of: practice.session, file: path ?? practice.design.file, seed: practice.options.seed,
      recalling: room.screen, notice: room.notice)
    self.init(
      session: practice.session,
      design: LabDesign(loaded: practice.design, options: practice.options, path: path),
      terminal: screen.terminal, state: state, keeper: room.keeper)
    self.room = room
    self.state.teach(LessonDesk(room.play, design: practice.design.text, path: path, next: room.next))
    if let place = practice.selection { select(place) }
    // A resumed lesson keeps the view in which it was left.
    let isResumed = !room.screen.isEmpty && practice.replacements == 0
    handle(isResumed ? .lesson(room.play, nil) : room.news)
    if let view = practice.viewed.last { self.state.show(view) }
    setUpStep()
  }

  /// Asks what the last action means to the lesson.
  func lookAfterLesson() {
    guard ending == nil, var room, room.play.stage == .open || room.play.step.challenge?.unit == .faults else { return }
    // Reaching the goal stops the playback.
    guard !state.awaitsSecondLog else { return }
    var practice = editedPractice() ?? room.practice
    practice.selection = state.selection
    for view in state.lesson?.opened ?? [] { practice.open(view) }
    if let report = checked?.report, report.search?.isComplete == true { practice.check = report }
    let (tried, verdict) = (session.point.branch, room.play.verdict)
    // Swapped, not copied: of a session that two hold, the next step costs a copy.
    swap(&practice.session, &session)
    let turn = room.play.look(at: &practice)
    let miss = room.play.nearMiss(in: practice)
    swap(&practice.session, &session)
    if setAside == nil { room.practice = practice }
    self.room = room
    if room.play.verdict != verdict { handle(.lesson(room.play, .judged)) }
    switch turn {
    case .reached: handle(.lesson(room.play, .reached))
    case .deadEnd(let text):
      handle(.session(session.history, session.moment))
      let kept = tried == session.point.branch ? nil : session.history.branches[tried].name
      handle(.lesson(room.play, .deadEnd(text, branch: kept)))
    case nil: if miss != state.lesson?.nearMiss { handle(.lesson(room.play, .nearMiss(miss))) }
    }
  }

  /// The lesson's view of the design with its pending edits; nil if there are none.
  private func editedPractice() -> Practice? {
    setAside == nil ? nil : Practice(design.loaded, design.options, session)
  }

  /// Judges each new design of a challenge beside the screen.
  func lookAfterChallenge() {
    guard ending == nil, let lesson = room?.play.lesson, lesson.challenge?.unit == .edits else { return }
    // A challenge may open on its charts, but the node for the first edit is chosen on the map.
    if state.whatIf.isOpen, setAside == nil, state.view == .load {
      state.switchView(to: .run)
      handle(.session(session.history, session.moment))
    }
    if judgedDesign !== design.loaded {
      judgedDesign = design.loaded
      jobs.start(.challenge, "judging") { [loaded = design.loaded] job in
        .judged(ChallengeJudge(lesson)?.verdict(on: loaded, crew: Workers.all) { job.pace() })
      }
      room?.judgedAt = session.point
      take(verdict: nil)
    } else if case .judged(let verdict)? = jobs.takeResult(of: .challenge) {
      take(verdict: verdict)
    }
  }

  private func take(verdict: ChallengeVerdict?) {
    room?.play.take(verdict)
    room?.keepPlace()
    if let room { handle(.lesson(room.play, .judged)) }
    // The learner may have moved on, or be looking at a fault of their own.
    guard case .failed(_, _, let run?)? = verdict, session.point == room?.judgedAt, session.lineage.count == 1,
      state.busy.isEmpty, state.layers.isEmpty
    else { return }
    show(failing: run)
  }

  /// Shows the run that the verdict tells, without moving the selection or the focus.
  private func show(failing run: ChallengeVerdict.Run) {
    let isOpening = session.history.branches.count == 1 && !state.whatIf.isOpen
    session.start(run.plan)
    let isUnderLoad = session.history.load != nil
    session.go(to: isUnderLoad ? .max : run.failure.flatMap(session.step) ?? .max)
    handle(.session(session.history, session.moment))
    if isOpening, isUnderLoad { state.switchView(to: .load) }
  }

  func carryOut(_ wish: LessonWish) {
    guard var room else { return }
    // Pending edits go into the learner's copy with whatever changes the step or the design.
    if let edited = editedPractice() { room.practice.replace(with: edited) }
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
    room.adopt(copy, pendingEdits: state.whatIf.pendingText)
    self.room = room
    jobs.cancel(.challenge)
    judgedDesign = nil
    guard room.practice.replacements == before else {
      // Without a path the edits have no backup, and the draft is their only copy.
      if room.designPath != nil { draftFile?.remove() }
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
    if case .lesson(_, .step) = room.news { setUpStep() }
  }

  /// What a step shows beyond its view.
  private func setUpStep() {
    if let replica = room?.practice.selectedReplica { state.select(replica: replica) }
    guard let play = room?.play, let name = play.step.beside else { return }
    guard let file = play.lesson.design(named: name) else {
      guard let other = try? Counterparts.open(name, following: &session, design.options) else { return }
      handle(.session(session.history, session.moment))
      handle(.beside(other))
      // Two logs open on their anatomy, unless the step has another view.
      if let view = play.step.view { state.show(view) }
      return handle(.lesson(play, nil))
    }
    guard let other = Practice(Lab.load(file.bytes, file: name), design.options) else { return }
    handle(.beside(Counterpart(other.session, file: name, following: session)))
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
      if let last { loop.state.takeOverWrites(of: last) } else if room.isNew { loop.draftFile?.remove() }
      let ending = loop.run()
      screen.takeBack(from: loop)
      room = loop.room ?? room
      guard case .changed = ending else { return ending }
      if room.wantsNext, let next = room.next {
        room = try LessonRoom(next, crew: Workers.all)
        last = nil
        continue
      }
      last = loop.state
      room.screen = room.practice.isOnLog || loop.session.graph.logAlone != nil ? [] : loop.state.memory
      if let saved = loop.successor?.design { room.adopt(saved) }
    }
  }
}
