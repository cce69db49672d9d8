import GraphDrawing
import LabEngine
import LabGraph
import Lessons
import Primitives
import ProgressGraph
import Reporting
import Screen
import SessionText
import Stepping
import Tracing

/// The one place where the state of the lab changes. Effects are returned, never performed.
public func update(_ state: inout AppState, _ event: AppEvent) -> [Command] {
  let selected = state.selection
  defer {
    // In a lesson the inspector would replace the events, which its questions are about.
    if case .input = event, state.lesson == nil, !state.focus.isAboutProblems,
      state.selection != selected || state.selectedEdge != nil
    {
      state.isInspecting = true
    }
    state.refresh()
  }
  if let commands = state.handleInPreview(event) { return commands }
  return state.handle(event)
}

extension AppState {
  fileprivate mutating func handle(_ event: AppEvent) -> [Command] {
    switch event {
    case .input(let input): return take(input)
    case .tick: return tick()
    case .session(let history, let moment): move(to: moment, of: history)
    case .offers(let subject, let offers): open(.menu(menu(subject, offers)))
    case .compared(let old, let new, let difference):
      lesson?.open(.compare)
      open(.menu(differenceMenu(old, new, difference)))
    case .comparedBranches(let old, let new, let difference):
      lesson?.open(.compare)
      open(.menu(differenceMenu(ofBranch: old, and: new, difference)))
    case .counterparts(let designs): openBelow(.menu(menu(ofCounterparts: designs)))
    case .beside(let counterpart):
      show(counterpart)
      followInSplit()
    case .rejected(let message, let place): reject(message, at: place)
    case .explained(let explanation):
      lesson?.open(.why)
      let why = DockedExplanation(explanation)
      panes.story.show(why)
      openBelow(.menu(menu(why)))
    case .docked(let explanation): return dock(explanation)
    case .advised(let explanation): add(advised: explanation)
    case .addedFault(let fault): ask(about: fault)
    case .decided(let card): show(card)
    case .remedied(let plan): add(plan)
    case .fixed(let problem, let fix): offer(fix, for: problem)
    case .unfixed(let problem, let missing): offerRemedy(for: problem, missing)
    case .rewoundToBreak: open(.menu(faultMenu()))
    case .answered(let name): showWhatFollows(name)
    case .tried(let fix): preview(fix)
    case .ranDefault(let run): preview(run)
    case .fixChecked(let report): fixTally = ProblemTally(report, faults: 1)
    case .checking(let status, let found):
      problems.status = status
      if let found { problems.show(found) }
    case .failedEarly: if opening == .awaitingCheck { return openWorstProblem() }
    case .listed(let report): return list(report)
    case .checked(let report): show(report)
    case .measured(let study): show(study)
    case .studied(let study): if !refreshMenu(of: study) { openBelow(.menu(menu(study))) }
    case .studyGrew(let study): _ = refreshMenu(of: study)
    case .lesson(let play, let news): turn(to: play, news)
    case .searched(let lines): openBelow(.menu(AppState.searchPage(lines)))
    case .found(let finding): selectCulprit(of: finding)
    case .shrunk(let shrinking): openBelow(.menu(menu(shrinking)))
    case .busy(let words): busy = words
    case .fileChanged(let isChanged):
      isFileChanged = isChanged
      fileErrors = []
      if isChanged { notice = "" }
    case .fileBroken(let errors): fileErrors = errors
    case .previewed(let preview): crashPreview = preview
    case .crashed(let failure): openStory(of: failure)
    case .redesigned(let sequels, let command): tell(sequels, command: command)
    case .upgraded(let sequels): tell(upgraded: sequels)
    case .storage(let trouble): (storageTrouble, notice) = (trouble, trouble ?? "saving works again")
    case .told(let message): notice = message
    case .failed(let message):
      notice = message
      abandonOpening()
    }
    return []
  }

  fileprivate mutating func refresh() {
    refreshCoupling()
    refreshSplit()
    refreshDrawing()
    if bottom == .lanes || focus == .lanes, LabLayout(self)[.lanes] != nil { panes.lanes.refresh(for: self) }
    refreshViews()
    refreshOffers()
  }

  fileprivate mutating func move(to moment: LabMoment, of history: LabHistory) {
    views.leave(currentView, for: LabPoint(branch: history.current, step: moment.step), isPlaying: playback.isPlaying)
    if moment.step != self.moment.step { panes.lanes.followStep() }
    if history.current != self.history.current { leaveBranch(isNew: history.current >= self.history.branches.count) }
    if busy.isEmpty { panes.runs.isPending = false }
    (self.history, self.moment) = (history, moment)
    followInSplit()
    if split?.isOver ?? (moment.step >= history.tip) { playback.isPlaying = false }
    // Counting the lines of a pane takes making them, and a cursor at the top cannot be beyond their end.
    for pane in [Pane.properties, .progress] where state(of: pane).cursor(in: self) > 0 { send(.scroll(0), to: pane) }
  }

  private mutating func leaveBranch(isNew: Bool) {
    panes.story = StoryState()
    if !panes.runs.isPending || !busy.isEmpty { problems.select(row: nil) }
    if isNew, storyDocking != .covered, bottom == .events, !focus.isInStrip, focus != .inspector { dockStory() }
  }

  /// The run of the selected row will not come, so the cursor returns to the run that is shown.
  private mutating func abandonOpening() {
    guard panes.runs.isPending else { return }
    panes.runs = RunsPane()
    problems.select(row: nil)
  }

  fileprivate mutating func take(_ input: TerminalInput) -> [Command] {
    if takesControl(input) {
      if opening == .onProblem { abandonOpening() }
      opening = .over
    }
    switch input {
    case .key(let key):
      notice = ""
      return press(key)
    case .pasted(let text):
      notice = ""
      paste(text)
    case .mouse(let press): return click(press)
    case .resized(let columns, let rows):
      width = columns
      height = rows
    case .closed: return [.quit(keepsScreen: false)]
    }
    return []
  }

  /// Someone who only looks and quits leaves no session behind.
  private func takesControl(_ input: TerminalInput) -> Bool {
    switch input {
    // An early Enter must not cancel the story that it was meant for.
    case .key(let key) where keys.action(for: key) == .open && isAwaitingStory: false
    case .key(let key): key == .escape || ![.close, .quitNow, .quitKeepingScreen].contains(keys.action(for: key))
    case .mouse, .pasted: true
    case .resized, .closed: false
    }
  }

  mutating func press(_ key: Key) -> [Command] {
    if let commands = pressInLesson(key) { return commands }
    switch layers.last {
    case .menu(let menu): return press(key, in: menu)
    case .prompt(let prompt): return press(key, in: prompt)
    case .decision: return pressOnCard(key)
    case nil: break
    }
    if answerQuestion(with: key) { return [] }
    if let commands = pressInWhatIf(key) { return commands }
    guard let action = keys.action(for: key) else {
      notice = "\(key.name) does nothing here; \(keys.keyName(of: .help)) lists the keys"
      return []
    }
    // Escape never ends the program: it is also what a cut-off key sequence looks like.
    if key == .escape { return escape() }
    defer { noteViews() }
    return perform(action)
  }

  /// Closes the innermost thing that is open. The story is what remains.
  private mutating func escape() -> [Command] {
    if isSplitBehind { split = nil }
    guard busy.isEmpty else {
      abandonOpening()
      return [.letGo]
    }
    if split?.counterpart.isCell == true { return returnToCard() }
    if !isEnlarged, find.isEmpty, selectedEdge == nil {
      if split != nil, lesson == nil, focus == .graph { return toggleSplit() }
      (isInspecting, focus, bottom) = (false, .graph, .events)
      if storyDocking == .closed || explainedAnomaly == nil { panes.story.show(nil) }
      if storyDocking != .closed, split == nil {
        if view != .replicas || selectedMessage == nil { switchView(to: .run) }
        focus(on: .story)
      }
    }
    isEnlarged = false
    find = ""
    selectedEdge = nil
    if view == .replicas { selectedMessage = nil }
    return []
  }

  /// The actions that are only passed on.
  private static let requests: [Action: Command] = [
    .faultList: .listOffers(.faults), .inputMenu: .listOffers(.inputs), .chooseNext: .listOffers(.next),
    .check: .check(faults: 1), .shrink: .shrink, .load: .study, .restoreRule: .toggleRule, .redraw: .redraw,
    .suspend: .suspend, .quitNow: .interrupt,
  ]

  /// These select something on the map, which then needs the arrows.
  private static let leavingStory: Set<Action> = [.nextPlace, .nextEdge]

  mutating func perform(_ action: Action) -> [Command] {
    if let refusal = refusal(of: action) {
      notice = refusal
      return []
    }
    if focus.isAboutProblems, Self.leavingStory.contains(action) { focus = .graph }
    if action == .faultMenu, let step = stepToBreak { return [.rewindToBreak(step)] }
    if Self.leavingAnatomy.contains(action) { logView.showsAnatomy = false }
    guard action != .playPause, let target = split?.position(after: action) else {
      return carryOutOnLog(action) ?? carryOut(action)
    }
    playback.isPlaying = false
    return goTogether(to: target)
  }

  private mutating func carryOutOnLog(_ action: Action) -> [Command]? {
    if action == .faultMenu { pinReplica() }
    guard graph.logAlone != nil, action == .inputMenu || action == .explain else { return nil }
    open(.menu(action == .explain ? logExplanationMenu() : requestMenu()))
    return []
  }

  private mutating func carryOut(_ action: Action) -> [Command] {
    switch action {
    case .playPause: return play()
    case .stepForward: return seek(moment.step + 1)
    case .stepBack: return seek(moment.step - 1)
    case .nextNotable, .previousNotable: return seek(notableStep(after: action == .nextNotable))
    case .nextChange, .previousChange: return seek(changeStep(after: action == .nextChange))
    case .firstStep: return seek(0)
    case .tip: return seek(history.tip)
    case .goToStep: open(.prompt(Prompt(.goToStep)))
    case .watch: open(.prompt(Prompt(.watch)))
    case .faster: changeSpeed(by: 1)
    case .slower: changeSpeed(by: -1)
    case .bookmark: return toggleBookmark()
    case .viewBack: return show(views.back(from: currentView))
    case .viewForward: return show(views.forward(from: currentView))
    case .lastBranch: return views.lastBranch.map { [.switchBranch($0)] } ?? []
    case .decide: return history.decisions(near: moment.step).first.map { offer($0) } ?? []
    case .nextMessage: selectNextMessage()
    case .faultList, .inputMenu, .chooseNext, .check, .load, .shrink, .restoreRule, .redraw, .suspend, .quitNow:
      return Self.requests[action].map { [$0] } ?? []
    case .bookmarks, .compare, .faultMenu, .scenarioMenu, .branchMenu, .palette, .help, .settings, .copy,
      .export:
      if let menu = Self.menus[action] { open(.menu(menu(self))) }
    case .lesson: toggleLesson()
    case .sideBySide: return toggleSplit()
    case .explain: return riddle.map { [.explain($0)] } ?? []
    case .editSource: return openEditor()
    case .reload: return unlessEditsAreLost(.reload, "reload")
    case .find: open(.prompt(Prompt(.find)))
    case .findNext, .findPrevious: return goToMatch(after: action == .findNext)
    case .showMatches: showsMatchesOnly.toggle()
    case .undo: if let undoCommand { return [undoCommand] } else { takeBackEdit() }
    case .redo: return redoCommand.map { [$0] } ?? []
    case .whatIf: toggleWhatIf()
    case .compareEdge: return compareEdge()
    case .boundaries: showBoundaries(boundaries == nil)
    case .up, .down: return send(.scroll(action == .up ? -1 : 1), to: focus)
    case .left, .right: return send(.shift(action == .left ? -1 : 1), to: focus)
    case .pageUp, .pageDown: return turnPage(action == .pageUp ? -1 : 1)
    case .open: return openSelection()
    case .crashNow: return crashTarget.map { [.crash($0)] } ?? []
    case .loadView, .replicasView: switchView(to: action == .loadView ? .load : .replicas)
    case .nextPlace: selectNextPlace()
    case .nextEdge: selectNextEdge()
    case .panLeft, .panRight: map.pan(right: action == .panLeft ? -1 : 1, on: canvas)
    case .panUp, .panDown: map.pan(down: action == .panUp ? -1 : 1, on: canvas)
    case .zoomIn, .zoomOut: map.zoom(by: action == .zoomIn ? 1 : -1)
    case .zoomFit: fitMap()
    case .minimap: map.look.hasMap.toggle()
    case .fold: notice = map.foldOrUnfold(in: self)
    case .lessAround, .moreAround: showAround(action == .lessAround ? -1 : 1)
    case .listView: if view == .matrix { coupling?.showsFullMatrix.toggle() } else { map.toggleTree(in: self) }
    case .dimOthers: map.look.dimsOthers.toggle()
    case .overlay: showNextOverlay()
    case .matrix: switchView(to: view == .matrix ? .coupling : .matrix)
    case .nextView: showNextView()
    case .enlargePane: enlarge()
    case .nextPane: cycleFocus(by: 1)
    case .previousPane: cycleFocus(by: -1)
    case .focusGraph, .focusInspector, .focusTime, .focusLog, .focusEvents, .focusLanes, .focusProperties,
      .focusProgress, .focusProblems, .focusRuns, .focusStory:
      return focusPane(of: action)
    case .mouse: return toggleMouse()
    case .close: return unlessEditsAreLost(.quit(keepsScreen: false), "quit")
    case .quitKeepingScreen: return unlessEditsAreLost(.quit(keepsScreen: true), "quit")
    }
    return []
  }

  private mutating func play() -> [Command] {
    let isReplay = replaysStory
    playOrPause()
    return isReplay ? [.go(to: 0)] : []
  }

  /// With pending edits, the selection may not be in the file.
  private mutating func openEditor() -> [Command] {
    if let step = citedStepOfStory { return [.editCode(step)] }
    return unlessEditsAreLost(.edit(whatIf.hasEdits ? .node(NodeID(0)) : selection), "open the editor")
  }

  private static let menus: [Action: @Sendable (AppState) -> Menu] = [
    .bookmarks: { $0.bookmarkMenu() }, .compare: { $0.comparisonMenu() }, .faultMenu: { $0.faultMenu() },
    .scenarioMenu: { $0.runPicker(.scenarios) }, .branchMenu: { $0.runPicker(.own) }, .palette: { $0.palette() },
    .help: { $0.help() }, .settings: { $0.settingsMenu() }, .copy: { $0.copyMenu() }, .export: { $0.exportMenu() },
  ]

  private mutating func openSelection() -> [Command] {
    if focus == .graph, let witness { return open(witness) }
    return isAwaitingStory ? [] : send(.open, to: focus)
  }

  private mutating func fitMap() {
    map.fit()
    keepSelectionVisible()
  }

  private mutating func showAround(_ change: Int) {
    notice = map.showAround(change, in: self)
    keepSelectionVisible()
  }

  private mutating func focusPane(of action: Action) -> [Command] {
    if let pane = Pane.allCases.first(where: { $0.focusing == action }) { focus(on: pane) }
    guard action == .focusProblems, problems.cursor == nil, let worst = problems.worst else { return [] }
    return open(run: .problem(worst))
  }

  private mutating func enlarge() {
    isEnlarged.toggle()
    // Whoever looks this closely at a log wants to break one of its machines.
    if isEnlarged, focus == .log, panes.log.line == 0 {
      send(.jump(to: LogPane(self).firstReplica(width: width - 3)), to: .log)
    }
  }

  /// Goes to a step and stops there.
  mutating func seek(_ step: Int?) -> [Command] {
    playback.isPlaying = false
    return step.map { [.go(to: min(max(0, $0), history.tip))] } ?? []
  }

  mutating func focus(on pane: Pane) {
    guard graph.logAlone == nil || Pane.ofLogAlone.contains(pane) else { return }
    focus = pane == .runs && graph.logAlone == nil ? .problems : pane
    if focus.isAboutProblems { dockStory() }
    if pane.isInStrip {
      if storyDocking == .docked { storyDocking = .covered }
      bottom = pane
      if !LabLayout.hasRoomForInspector(width) { isInspecting = false }
      panes.story.show(nil)
    }
    if pane == .story { isInspecting = false }
    if pane == .inspector { isInspecting = true }
    // On a small screen it is enlarged already.
    if pane == .log, size < .standard, panes.log.line == 0 {
      send(.jump(to: LogPane(self).firstReplica(width: width - 1)), to: .log)
    }
  }

  /// What took its time waits below whatever a person is in the middle of.
  mutating func openBelow(_ layer: Layer) {
    playback.isPlaying = false
    layers.insert(named(layer), at: 0)
  }

  mutating func open(_ layer: Layer) {
    playback.isPlaying = false
    layers.append(named(layer))
  }

  func named(_ layer: Layer) -> Layer {
    guard case .menu(var menu) = layer else { return layer }
    for position in menu.items.indices {
      menu.items[position].label = machineNames(menu.items[position].label)
      menu.items[position].detail = machineNames(menu.items[position].detail)
    }
    return .menu(menu)
  }

  private mutating func changeSpeed(by rungs: Int) {
    playback.speed += rungs
    notice = speedText
  }

  private mutating func cycleFocus(by direction: Int) {
    let panes = graph.logAlone == nil ? Pane.allCases.filter { $0 != .runs } : Pane.ofLogAlone
    let position = panes.firstIndex(of: focus) ?? 0
    focus(on: panes[(position + direction + panes.count) % panes.count])
  }

  private mutating func toggleMouse() -> [Command] {
    isMouseOn.toggle()
    notice = isMouseOn ? "mouse on" : "mouse off: the terminal selects text again"
    return [.setMouse(isMouseOn)]
  }
}
