import LabEngine
import LabUI
import Lessons
import Primitives
import Results
import Stepping
import Tracing

/// A lesson in progress, and all that is kept of it: how far the learner has come, the design they work on, and every
/// branch that they made.
///
/// The design lies in `lessons/<id>` of headway's state folder, a copy that the learner may change with any editor. The
/// session of it is kept as the lab keeps every session. Who types owns the whole room; the lab keeps the session
/// itself, and lends it for a look.
struct LessonRoom {
  var play: LessonPlay
  var practice: Practice
  /// The learner's copy of the design; nil where nothing can be kept.
  private(set) var designPath: String?
  /// What the learner has to know, in a few words; may be empty.
  private(set) var notice = ""
  /// Why the design, or how far the learner is, is not on the disk.
  var trouble: String? { designTrouble ?? placeTrouble }
  private var designTrouble: String?
  private var placeTrouble: String?
  /// How the lab looked when it was left.
  var screen: [String] = []
  /// What the lab is told when it opens.
  private(set) var news: AppEvent
  /// The lesson that follows this one in the course.
  let next: Lesson?
  /// False if it goes on from an earlier visit.
  let isNew: Bool
  /// True once the learner has asked for that lesson.
  var wantsNext = false
  /// Where the learner stood when the judge of a challenge began.
  var judgedAt: LabPoint?
  private(set) var keeper: SessionKeeper?
  private let file: LearnFile?
  /// What the file has of this lesson.
  private var kept: LessonRecord?
  private let crew: any Crew

  /// The design that was last read from the learner's copy, or written to it.
  private var designText: String
  /// Goes on with a lesson where it was left, or begins it.
  ///
  /// - Parameters:
  ///   - isFresh: begins anew. What was done before stays on the disk.
  ///   - crew: does the runs of checks and searches.
  init(_ lesson: Lesson, isFresh: Bool = false, crew: any Crew) throws(CommandFailure) {
    file = LearnFile()
    self.crew = crew
    next = LessonFolder.lesson(after: lesson)
    let damage = file?.setAsideIfDamaged()
    let lesson = file?.place(lesson) ?? lesson
    let record = file?.record(of: lesson.id)
    let old = isFresh ? nil : record.flatMap { LessonPlay(lesson, $0) }
    isNew = old == nil
    let design = lesson.designs.first
    var path = file.flatMap { file in design.map { "\(file.folder)/lessons/\(lesson.id)/\($0.name)" } }
    var trouble = file == nil ? "no home folder is known: this lesson is not being saved" : nil
    if let design, let wanted = path, old == nil || !GraphPaths.exists(wanted) {
      do throws(CommandFailure) { try Self.begin(design, of: lesson, at: wanted) } catch {
        (path, trouble) = (nil, "this lesson is not being saved: \(error.message ?? wanted)")
      }
    }
    designPath = path
    let opening = try Self.opening(lesson, at: path, isFresh: old == nil)
    practice = opening.practice
    keeper = opening.keeper
    designText = opening.practice.design.text
    play = old ?? LessonPlay(lesson, start: practice.session.point)
    news = .lesson(play, .step)
    kept = record
    if let lab = opening.lab { (screen, notice) = (lab.screen, lab.notice) }
    // Whoever reset the lesson has a record without a text.
    if let record, record.contentHash != 0, old == nil, !isFresh {
      notice = "this lesson has changed since your last visit, so it starts over"
    }
    if let damage { notice = damage }
    designTrouble = trouble
    if old == nil {
      try beginStep()
    } else if play.step.log != nil {
      // The session of a log is not kept, but what the learner has reached is.
      let reached = play
      try beginStep()
      play = reached
      play.start = practice.session.point
    } else if opening.lab?.isResumed == false {
      try findStep()
    }
    news = .lesson(play, .step)
    keep()
  }

  private static func opening(
    _ lesson: Lesson, at path: String?, isFresh: Bool
  ) throws(CommandFailure) -> (practice: Practice, keeper: SessionKeeper?, lab: LabOpening?) {
    guard let path else {
      guard let practice = Practice(lesson.firstDesign) else {
        throw .cannot("'\(lesson.firstDesign.file)' cannot be executed: `headway learn --check` says why")
      }
      return (practice, nil, nil)
    }
    try refuseMistakes(in: path)
    let request = try RunRequest(graph: path, scenario: nil, faults: [], choices: .none, RunOptions(), colour: .auto)
    var opening = try LabOpening.open(request, of: path, LabOpening.Wish(isFresh: isFresh))
    opening.keeper.keepsBeginning = true
    return (Practice(request.loaded, request.options, opening.session), opening.keeper, opening)
  }

  /// The learner may have left a mistake in the copy. It is theirs: nothing is written over it.
  private static func refuseMistakes(in path: String) throws(CommandFailure) {
    guard case .text(let bytes, let file) = GraphInput.read(.file(path: path)) else { return }
    let loaded = Lab.load(bytes, file: file)
    guard loaded.graph == nil, let mistake = loaded.diagnostics.first(where: { $0.severity == .error }) else { return }
    let place = "\(file):\(mistake.span.line):\(mistake.span.column)"
    throw .cannot("your design has an error; --fresh restores the lesson's design\n\(place): \(mistake.message)")
  }

  /// The session that was left is not there: another lab has it, or the design was changed while no lab was open.
  private mutating func findStep() throws(CommandFailure) {
    play.start = practice.session.point
    if play.stage == .open, designOfStep?.text == practice.design.text { try beginStep() }
  }

  /// Puts the lesson's design in place of what is there; what the learner made of it stays beside it.
  private static func begin(_ design: Lesson.File, of lesson: Lesson, at path: String) throws(CommandFailure) {
    if let left = try? InputFile.read(path, limit: GraphInput.sizeLimit), left != design.bytes,
      !GraphPaths.exists(path + ".before") || !lesson.designs.contains(where: { $0.bytes == left })
    {
      try backUp(left, beside: path)
    }
    try write(design.bytes, to: path)
  }

  /// Writes `NAME.before`. An earlier backup moves to `NAME.before-2`, or the next free number.
  private static func backUp(_ bytes: [UInt8], beside path: String) throws(CommandFailure) {
    let backup = path + ".before"
    if let earlier = try? InputFile.read(backup, limit: GraphInput.sizeLimit), earlier != bytes,
      let free = (2...).lazy.map({ "\(backup)-\($0)" }).first(where: { !GraphPaths.exists($0) })
    {
      try write(earlier, to: free)
    }
    try write(bytes, to: backup)
  }

  private static func write(_ bytes: [UInt8], to path: String) throws(CommandFailure) {
    do throws(OutputFile.Failure) {
      try OutputFile.makeFolder(path.split(separator: "/").dropLast().map { "/" + $0 }.joined())
      try OutputFile(path).write(bytes, isSynced: false)
    } catch {
      throw .cannot(error.message)
    }
  }

  // MARK: The lesson

  /// Begins the present step as its author wants it.
  mutating func beginStep() throws(CommandFailure) {
    try change { room throws(LessonMistake) in
      try room.play.beginStep(in: &room.practice, crew: room.crew, pace: Self.pace)
    }
    keepDesignOfStep()
  }

  /// Begins it again, with the design that it began with.
  mutating func beginAgain() throws(CommandFailure) {
    let design = designOfStep
    try change { room throws(LessonMistake) in
      try room.play.beginAgain(in: &room.practice, with: design, crew: room.crew, pace: Self.pace)
    }
  }

  /// Goes to the next step; false at the end, and while this one is not done.
  mutating func goOn() throws(CommandFailure) -> Bool {
    guard play.goOn() else { return false }
    try beginStep()
    return true
  }

  mutating func solve() throws(CommandFailure) {
    try change { room throws(LessonMistake) in
      try room.play.solve(in: &room.practice, crew: room.crew, pace: Self.pace)
    }
  }

  mutating func hint() -> String? {
    let hint = play.hint()
    keep()
    return hint
  }

  mutating func answer(_ text: String) -> LessonPlay.Verdict {
    defer { keep() }
    return play.answer(text, in: practice)
  }

  mutating func choose(_ position: Int) -> LessonPlay.Verdict {
    defer { keep() }
    return play.choose(position)
  }

  // MARK: The lab

  /// Does what the learner typed, and tells what it came to for the lesson.
  mutating func carryOut(_ move: Move) throws(CommandFailure) -> LessonPlay.Turn? {
    try change { room throws(LessonMistake) in
      try room.play.carryOut(move, in: &room.practice, crew: room.crew, pace: Self.pace)
    }
    let turn = look()
    if move == .bench { try change { room in room.play.showCounterexample(in: &room.practice) } }
    return turn
  }

  private mutating func look() -> LessonPlay.Turn? {
    let turn = play.look(at: &practice)
    keep()
    return turn
  }

  /// Takes over what the learner wrote into the copy of the design, and tells what it came to for the lesson.
  mutating func reload() throws(CommandFailure) -> LessonPlay.Turn? {
    try readDesign()
    return look()
  }

  /// Takes over what the learner wrote into the copy of the design, if they did.
  private mutating func readDesign() throws(CommandFailure) {
    guard let designPath, !practice.isOnLog else { return }
    let request = try RunRequest(
      graph: designPath, scenario: nil, faults: [], choices: .none, practice.options, colour: .auto)
    adopt(request.loaded)
  }

  /// - Parameter design: what the learner's copy now holds.
  mutating func adopt(_ design: LoadedGraph) {
    guard design.text != practice.design.text, let changed = Practice(design, practice.options) else {
      return
    }
    play.adopt(changed, in: &practice)
    designText = design.text
    news = .lesson(play, nil)
    notice = Self.edited
    newSession()
  }

  /// Takes over what was done to a copy of the lesson beside the screen.
  ///
  /// - Parameter pendingEdits: the design with the edits that are not in its file yet.
  mutating func adopt(_ copy: LessonCopy, pendingEdits: [UInt8]? = nil) {
    let (count, text) = (practice.replacements, practice.design.text)
    (play, practice, news, notice) = (copy.play, copy.practice, copy.news, "")
    if practice.design.text != text, case .lesson(_, .edited) = news { notice = Self.edited }
    keepDesign(since: count)
    if practice.replacements != count, let designPath, let pendingEdits,
      pendingEdits != Array(practice.design.text.utf8)
    {
      keep(pendingEdits, at: designPath, asBackup: true)
    }
    if case .lesson(_, .step) = news { keepDesignOfStep() }
  }

  private static let edited = "this is your design now; its run starts over"

  /// A long search looks after signals itself.
  private static let pace: @Sendable () -> Pace = { Interruption.signal == nil ? .goOn : .stop }

  private mutating func change(_ body: (inout LessonRoom) throws(LessonMistake) -> Void) throws(CommandFailure) {
    let count = practice.replacements
    do throws(LessonMistake) { try body(&self) } catch { throw CommandFailure(message: error.message, status: 1) }
    keepDesign(since: count)
    keep()
  }

  // MARK: Keeping

  /// The design as it was when the step began; nil where that is not known.
  var designOfStep: LoadedGraph? {
    guard let designPath, let bytes = try? InputFile.read(designPath + ".start", limit: GraphInput.sizeLimit)
    else { return nil }
    return Lab.load(bytes, file: GraphPaths.shown(designPath))
  }

  private mutating func keepDesignOfStep() {
    if let designPath, !practice.isOnLog { keepDesign(at: designPath + ".start") }
  }

  private mutating func keepDesign(since count: Int) {
    guard practice.replacements != count, let designPath else { return }
    keeper = nil
    guard !practice.isOnLog else { return }
    if practice.design.text != designText {
      let left = try? InputFile.read(designPath, limit: GraphInput.sizeLimit)
      if let left, !play.lesson.designs.contains(where: { $0.bytes == left }) {
        // The learner's design is not replaced without its backup.
        guard keep(left, at: designPath, asBackup: true) else { return }
      }
      keepDesign(at: designPath)
      designText = practice.design.text
    }
    newSession()
  }

  private mutating func keepDesign(at path: String) { keep(Array(practice.design.text.utf8), at: path) }

  /// A disk that is full ends the keeping, not the lesson.
  @discardableResult
  private mutating func keep(_ bytes: [UInt8], at path: String, asBackup: Bool = false) -> Bool {
    do throws(CommandFailure) {
      if asBackup { try Self.backUp(bytes, beside: path) } else { try Self.write(bytes, to: path) }
    } catch {
      (designPath, keeper) = (nil, nil)
      designTrouble = "this lesson is no longer being saved: \(error.message ?? path)"
      return false
    }
    return true
  }

  /// Another design has a session of its own.
  private mutating func newSession() {
    guard let designPath else { return }
    keeper = SessionKeeper(practice.design, at: designPath)
    keeper?.keepsBeginning = true
  }

  private mutating func keep() {
    keeper?.keep(practice.session, screen: screen, now: 0, isPlaying: false)
    keepPlace()
  }

  /// Keeps how far the learner is, if that has changed. The session comes first: the step began on one of its branches.
  mutating func keepPlace() {
    guard play.record(after: kept) != kept else { return }
    // `learn --solution` may have run in another terminal.
    if kept?.hasSeenSolution == false, let stored = file?.record(of: play.lesson.id), stored.hasSeenSolution {
      play.noteSolutionSeen(keeping: play.lesson.bestScore(in: stored))
    }
    let play = play
    let record = play.record(after: kept)
    do throws(CommandFailure) {
      let damage = try file?.update(play.lesson.id) { play.record(after: $0) }
      (kept, placeTrouble) = (record, damage)
    } catch {
      placeTrouble = error.message
    }
  }
}
