import Curses
import Glibc
import LabEngine
import LabUI
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Tracing

/// Carries events in and commands out, one frame after the other. The only place where the lab meets the clock.
final class LabLoop {
  enum Ending {
    case quit
    /// The design was changed: the lab is to be opened on it anew.
    case changed
    case quitKeeping([String])
    case interrupted

    /// Gives the terminal back, and ends the program as the person did.
    func conclude(_ screen: LabScreen) throws(CommandFailure) {
      screen.terminal.close()
      for loss in screen.losses { Console.message("warning: \(loss)") }
      switch self {
      case .quit, .changed: return
      case .quitKeeping(let lines): Console.write(Array((lines.joined(separator: "\n") + "\n").utf8), to: STDOUT_FILENO)
      case .interrupted: throw .verdict(128 + SIGINT)
      }
    }
  }

  var session: LabSession
  /// Nil where nobody is taught.
  var room: LessonRoom?
  /// With the pending edits.
  var design: LabDesign
  /// Nil unless edits are pending.
  var setAside: UneditedDesign?
  /// Set aside while its schedule is shown with the rule restored.
  var counterexample: LabSession?
  var jobs = JobTable<LabTask, LabResult>()
  /// The last check, by how many faults at a time it tried.
  var checked: (faults: Int, report: GraphReport)?
  /// What the last check has found, with which the check after an edit begins.
  var lastFailures: [ViolationReport] = []
  /// True while the user waits for the check that is running.
  var awaitsCheck = false
  /// The check of the design that the fix on the screen would give.
  var checkedFix: (text: String, report: GraphReport)?
  /// The latest design of a challenge that was sent to its judge.
  var judgedDesign: LoadedGraph?
  private var studied: LoadStudy?
  private(set) var remedies: FixPlan?
  private let terminal: Terminal
  /// Nil for a lab without one.
  var file: DesignFile?
  var hasUnreadSave = false
  /// An earlier session with branches that this design cannot run. The next save may complete it again.
  var unplacedSession: LabSession?
  /// Set when the lab ends because its file has changed.
  var successor: Successor?
  var state: AppState
  /// Nil for a lesson of which nothing can be kept.
  private(set) var keeper: SessionKeeper?
  /// Why the pending edits are not in the state folder.
  var editTrouble: String?
  var ending: Ending?
  private var clicks = ClickPace()

  init(
    session: LabSession, design: LabDesign, terminal: Terminal, state: AppState, keeper: SessionKeeper?
  ) {
    self.session = session
    self.design = design
    self.terminal = terminal
    file = design.path.map { DesignFile(path: $0, loaded: design.loaded) }
    self.state = state
    self.state.isEditable = design.path != nil
    self.state.whatIf.design = design.loaded
    self.state.whatIf.options = design.options
    self.keeper = keeper
  }

  func select(_ place: Edge.End, inspects: Bool = false) {
    (state.selection, state.isInspecting) = (place, state.isInspecting || inspects)
    handle(.session(session.history, session.moment))
  }

  /// Runs until somebody ends it. A frame is drawn after each burst of input, and none while nothing happens.
  func run() -> Ending {
    // Ctrl-C just before the screen was open: whoever set the clock for it would end the program without closing it.
    if Interruption.signal != nil { return .interrupted }
    var lastTick = ProgressLine.milliseconds()
    // A design that the learner has changed may be what the lesson wants.
    lookAfterLesson()
    if state.whatIf.pendingText == nil, let text = draftFile?.text { state.restoreEdits(text) }
    if let path = draftFile?.takeStranded() {
      state.notice = "your edits to an earlier version of the file are in \(path)"
    }
    if state.whatIf.pendingText == nil { startFirstCheck() } else { followEdits() }
    while true {
      lookAfterFile()
      lookAfterChallenge()
      keep()
      lookAfterWhatIf()
      lookAfterCoupling()
      if let ending {
        jobs.cancelAll()
        dropResults()
        if let setAside, !setAside.isCarriedOver { session = setAside.session }
        return ending
      }
      lookAfterStory()
      lookAfterFixCheck()
      lookAfterCrashPreview()
      terminal.present(state.frame())
      let frameWait = state.frameMilliseconds.map { max(0, $0 - Int(ProgressLine.milliseconds() - lastTick)) }
      let wait = [frameWait, jobs.isIdle ? nil : Self.jobWait, file?.patience].compactMap(\.self).min()
      var input = terminal.next(within: wait, or: file?.watch?.descriptor)
      // A burst, of pasted text or a wheel, is one frame; it is cut so that a held key still shows movement.
      for _ in 0..<64 {
        guard let arrived = input, ending == nil else { break }
        take(.input(arrived))
        // What was typed ahead is for whoever has the screen next.
        input = ending == nil ? terminal.next(within: 0) : nil
      }
      if let arrived = input, ending == nil { take(.input(arrived)) }
      lookAfterWork()
      lookAfterCheck()
      lookAfterSplit()
      guard let frame = state.frameMilliseconds else {
        lastTick = ProgressLine.milliseconds()
        continue
      }
      if ProgressLine.milliseconds() - lastTick >= Int64(frame) {
        lastTick = ProgressLine.milliseconds()
        take(.tick)
      }
    }
  }

  private func keep() {
    // What the lab has opened by itself must not turn the next start into a resumed session.
    guard state.opening == .over else { return }
    let isPlaying = state.playback.isPlaying && ending == nil
    keeper?.keep(
      setAside?.session ?? counterexample ?? session, screen: state.memory, now: ProgressLine.milliseconds(),
      isPlaying: isPlaying)
    room?.keepPlace()
    if editTrouble != nil { keepEdits() }
    let trouble = editTrouble ?? keeper?.trouble ?? room?.trouble
    if trouble != state.storageTrouble { handle(.storage(trouble: trouble)) }
    terminal.setLastWords(loss.map { "warning: \(Notes.oneLine($0))\n" } ?? "")
  }

  /// What is lost if the lab ends now.
  var loss: String? {
    if let trouble = state.storageTrouble { return trouble }
    guard BaseDirectories.current.state == nil, setAside != nil || session.history.branches.count > 1 else {
      return nil
    }
    return "no home folder is known, so your runs and pending edits are not saved; set HOME or XDG_STATE_HOME"
  }

  /// One thing that happens, and what it means to the lesson.
  private func take(_ event: AppEvent) {
    handle(event)
    lookAfterLesson()
    lookAfterSplit()
  }

  func handle(_ event: AppEvent) {
    var event = event
    if case .input(let input) = event { event = .input(clicks.marked(input, at: ProgressLine.milliseconds())) }
    let opening = state.opening
    let screen = opening == .over ? nil : state.memory
    let commands = update(&state, event)
    if let screen, state.opening == .over {
      // The session begins here: only what differs from this is worth saving.
      keeper?.keep(session, screen: screen, now: ProgressLine.milliseconds(), isPlaying: false)
      // The run of the worst problem must not arrive after the user's first key.
      if opening == .onProblem { jobs.cancel(.request) }
    }
    followEdits()
    for command in commands { perform(command) }
  }

  /// Stops all work on the design, and forgets its results.
  func dropResults() {
    jobs.cancelAll(except: [.originalCheck, .challenge])
    awaitsCheck = false
    (checked, studied, remedies) = (nil, nil, nil)
  }

  private func perform(_ command: Command) {
    switch command {
    case .go(let step) where session.distance(to: step) > Self.mostStepsAtOnce: return goBeside(to: step)
    case .go(let step): session.go(to: step)
    case .rewindToBreak(let step): return rewindToBreak(at: step)
    case .intervene(let intervention): return intervene(intervention)
    case .answer(let decision, let option): return answer(decision, with: option)
    case .plan(let text): return inject(written: text)
    case .keepLastFault: return keepLastFault()
    case .listOffers(let subject): return handle(.offers(subject, session.offers(subject)))
    case .startScenario(let position): return perform(.start(plan(at: position)))
    case .start(let plan):
      if let (task, job) = jobs[.request], task == .loadSearch, job.partialResultsTaken > 0 { performBeside(.letGo) }
      return begin("running \(plan.name)") { [session] work in
        var copy = session
        copy.start(plan, work.following("running \(plan.name)"))
        copy.go(to: 0)
        return .session(copy, then: nil)
      }
    case .showRun(let run, let finding): return show(run, finding: finding)
    case .crash(let node): return crash(node)
    case .showWitness(let witness): return show(witness)
    case .showScenario(let position): return show(plan(at: position), finding: nil)
    case .explain, .check, .study, .showFinding, .shrink, .saveRegression, .letGo, .listCounterparts, .openBeside,
      .export, .runDefault:
      return performBeside(command)
    case .lesson(let wish): return carryOut(wish)
    case .change(let command): return carryOut(command)
    case .fixProblem(let position): return fixProblem(at: position)
    case .findFix: return findFix()
    case .compareWithFile: return compareWithFile()
    case .decide(let connection): return decide(connection)
    case .playCell: return playCell()
    case .toggleRule: return toggleRule()
    case .switchBranch(let position): session.switchBranch(to: position)
    case .show(let point): session.show(point)
    case .toggleBookmark: session.toggleBookmark()
    case .renameBranch(let position, let name):
      guard session.rename(position, to: name) else {
        return handle(.rejected("another run is called \(name)", place: nil))
      }
    case .deleteBranch(let position): _ = session.delete(position)
    case .watch(let text):
      do throws(WatchMistake) { try session.watch(text) } catch { return handle(.rejected(error.message, place: nil)) }
    case .compare(let old, let new):
      let difference = MomentDifference(from: session.moment(at: old), to: session.moment(at: new), in: session.graph)
      return handle(.compared(old, new, difference))
    case .compareBranches(let old, let new): return compareBranches(old, new)
    case .undo: session.undo()
    case .redo: session.redo()
    case .setMouse(let isOn): return terminal.setMouse(isOn)
    case .use(let theme): return terminal.use(theme.palette)
    case .copy(let text): return copy(text)
    case .copyRun: return copyRun()
    case .edit(let place): return edit { $0.edit(place, on: terminal) }
    case .editCode(let step): return edit { $0.editCode(of: step, on: terminal) }
    case .reload: return reload()
    case .saveSettings: return handle(.failed(ConfigFiles.current.save(state.settings)))
    case .redraw: return terminal.redraw()
    case .suspend: return terminal.suspend()
    case .quit(let keepsScreen):
      ending = keepsScreen ? .quitKeeping(state.frame().lines()) : .quit
      return
    case .interrupt:
      ending = .interrupted
      return
    }
    handle(.session(session.history, session.moment))
  }

  private func goBeside(to step: Int) {
    begin("going to step \(min(step, session.history.tip))") { [session] _ in
      var copy = session
      copy.go(to: step)
      return .session(copy, then: nil)
    }
  }

  private func rewindToBreak(at step: Int) {
    session.go(to: step)
    handle(.session(session.history, session.moment))
    handle(.rewoundToBreak)
  }

  private func compareBranches(_ old: Int, _ new: Int) {
    guard session.hasAllEvents(of: old), session.hasAllEvents(of: new) else {
      return handle(.failed("under this load too few events are kept to compare; compare the charts"))
    }
    let difference = TraceDifference(from: session.events(of: old), to: session.events(of: new))
    handle(.comparedBranches(old, new, difference))
  }

  private func inject(written text: String) {
    do {
      intervene(.fault(try session.fault(written: text)))
    } catch {
      handle(.rejected(error.message, place: error.place))
    }
  }

  private func copyRun() {
    guard setAside == nil else { return handle(.failed(Self.needsWrite)) }
    guard let command = RunCommandLine.text(for: session, of: design) else {
      return handle(.failed("no command line reproduces this exact run"))
    }
    copy(command)
  }

  private func intervene(_ intervention: Intervention) {
    begin("continuing with \(intervention.text)") { [session] work in
      var copy = session
      guard copy.intervene(intervention, work.following("continuing with \(intervention.text)")) else {
        return .event(.failed("there is nothing to do: \(intervention.text)"))
      }
      copy.showEffect()
      // A branch that ends as before would seem to have survived the fault.
      // Among several faults, the one that is missed may be an earlier one; the story then says so.
      guard case .fault = intervention, copy.unstruckCount > session.unstruckCount, copy.addedFault == nil else {
        return .session(copy, then: copy.addedFault.map(AppEvent.addedFault))
      }
      return .session(
        copy, then: .failed("this fault's injection point is never reached from here; plan it at an earlier step"))
    }
  }

  private func answer(_ decision: RunDecision, with option: RunDecision.Option) {
    let activity = "continuing with \(option.name)"
    begin(activity) { [session] work in
      var copy = session
      guard copy.take(option, at: decision, work.following(activity)) else {
        return .event(.failed("this run no longer has that decision"))
      }
      return .session(copy, then: .answered(option.name))
    }
  }

  private func keepLastFault() {
    begin("running the fault alone") { [session] _ in
      var copy = session
      guard copy.keepLastFault() else { return .event(.failed("this fault cannot be injected alone")) }
      copy.showEffect()
      return .session(copy, then: .told("this fault alone, as a new run"))
    }
  }

  private func copy(_ text: String) {
    let isNested = Console.environment("TMUX") != nil
    let isInScreen = Console.environment("TERM")?.hasPrefix("screen") ?? false
    guard let bytes = Clipboard.sequence(for: text, through: isNested ? .tmux : isInScreen ? .screen : .nothing) else {
      return handle(.failed("this is too large for the clipboard"))
    }
    terminal.send(bytes)
    handle(.failed("sent to the terminal's clipboard: \(text.count) characters"))
  }

  private func edit(_ open: (SourceEditor) -> DesignFile.Finding) {
    guard let file else { return }
    goOn(with: open(SourceEditor(file: file)))
    // Whatever the other program left, and whatever size the terminal has now.
    handle(.input(.resized(width: terminal.width, height: terminal.height)))
    terminal.setMouse(state.isMouseOn)
  }

  // MARK: Beside the screen

  /// How long to wait for a key before looking after what goes on beside the screen.
  private static let jobWait = 50
  /// A longer way to a step would hold up the keys.
  private static let mostStepsAtOnce = 50_000

  private func performBeside(_ command: Command) {
    let (session, design) = (session, design)
    switch command {
    case .explain(let riddle): explain(riddle)
    case .check(let faults): requestCheck(faults: faults)
    case .study:
      if let studied { return handle(.studied(studied)) }
      begin("searching under load", as: .loadSearch) { design.study(session.graph, $0) }
    case .showFinding(let position): showFinding(position)
    case .runDefault: runDefault()
    case .shrink:
      begin("shrinking this run") { work in
        var copy = session
        guard let shrinking = copy.shrink(pace: { work.pace() }) else {
          return .event(.failed("this run has no violation to shrink"))
        }
        return .session(copy, then: .shrunk(shrinking))
      }
    case .saveRegression:
      guard setAside == nil else { return handle(.failed(Self.needsWrite)) }
      begin("saving this run") { work in .event(design.saveRegression(session, work)) }
    case .listCounterparts:
      begin("looking for designs") { work in
        .event(.counterparts(Counterparts.near(design.path, like: session.graph) { work.pace() }))
      }
    case .openBeside(let path): openBeside(path)
    case .export(let export): write(export)
    case .letGo:
      jobs.cancel(.request)
      stopRequestedCheck()
      handle(.busy(""))
    case .go, .intervene, .plan, .listOffers, .startScenario, .start, .switchBranch, .show, .toggleBookmark,
      .renameBranch, .deleteBranch, .compare, .watch, .lesson, .undo, .redo, .setMouse, .use, .copy, .copyRun,
      .compareBranches, .edit, .editCode, .reload, .saveSettings, .redraw, .suspend, .quit, .interrupt, .change,
      .showScenario, .showWitness, .showRun, .crash, .keepLastFault, .fixProblem, .compareWithFile, .decide, .playCell,
      .toggleRule, .findFix, .rewindToBreak, .answer:
      preconditionFailure("this is done at once")
    }
  }

  private func write(_ export: Export) {
    let (exports, session, state) = (LabExports(loaded: design.loaded, seed: design.options.seed), session, state)
    guard export == .recording || export == .page else { return handle(.told(exports.write(export, session, state))) }
    begin("recording") { work in .event(.told(exports.write(export, session, state) { work.pace() })) }
  }

  /// Lets the other design of a split screen run the branch that is shown.
  private func lookAfterSplit() {
    guard acceptsRequest, state.isSplitBehind, let other = state.split?.counterpart else { return }
    begin("running \(other.file)") { [session] _ in
      .event(.beside(Counterpart(other.session, file: other.file, following: session)))
    }
  }

  private var acceptsRequest: Bool { [nil, .request(givesWay: true)].contains(jobs[.request]?.task) }

  func begin(
    _ words: String, as task: LabTask = .request(givesWay: false), _ body: @escaping @Sendable (LabJob) -> LabResult
  ) {
    guard acceptsRequest else { return handle(.failed("another task is running: Esc stops it")) }
    if session.history.tracedSteps != nil { OperatingSystem.releaseFreedMemory() }
    jobs.start(task, words, body)
    // Most runs are done before anybody could see that they began.
    if let result = jobs.takeResult(of: .request, within: 20) { return finish(result) }
    handle(.busy(words))
  }

  private func lookAfterWork() {
    guard let job = jobs[.request]?.job else {
      let waiting = awaitsCheck ? jobs[.check]?.job.words ?? "" : ""
      return state.busy == waiting ? () : handle(.busy(waiting))
    }
    if let result = jobs.takeResult(of: .request) { return finish(result) }
    let partial = job.takePartialResult()
    if case .studied(let study)? = partial { handle(job.partialResultsTaken > 1 ? .studyGrew(study) : .studied(study)) }
    if case .event(let event)? = partial { handle(event) }
    if state.busy != job.words { handle(.busy(job.words)) }
  }

  private func finish(_ result: LabResult) {
    handle(.busy(""))
    switch result {
    case .session(let copy, let then):
      session.adopt(copy)
      handle(.session(session.history, session.moment))
      if let then { handle(then) }
    case .event(let event): handle(event)
    case .explained(let explanation, let branch): if branch == session.point.branch { handle(.explained(explanation)) }
    case .remedied(let plan):
      remedies = plan
      handle(.remedied(plan))
    case .studied(let study):
      studied = study
      handle(.studied(study))
    case .lesson(let copy): adopt(copy)
    case .found, .checked, .judged: preconditionFailure("no request has this result")
    }
    lookAfterLesson()
  }

  private func plan(at position: Int?) -> RunPlan {
    let name = position.map { session.graph.scenarios[$0].name }
    return Lab.plan(session.graph, scenario: name, faults: []) ?? .calm(of: session.graph)
  }
}
