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
  switch event {
  case .input(let input): return state.take(input)
  case .tick: return state.tick()
  case .session(let history, let moment): state.move(to: moment, of: history)
  case .offers(let subject, let offers): state.open(.menu(state.menu(subject, offers)))
  case .compared(let old, let new, let difference):
    state.lesson?.open(.compare)
    state.open(.menu(state.differenceMenu(old, new, difference)))
  case .comparedBranches(let old, let new, let difference):
    state.lesson?.open(.compare)
    state.open(.menu(state.differenceMenu(ofBranch: old, and: new, difference)))
  case .counterparts(let designs): state.openBelow(.menu(state.menu(ofCounterparts: designs)))
  case .beside(let counterpart):
    state.show(counterpart)
    state.followInSplit()
  case .rejected(let message, let place): state.reject(message, at: place)
  case .explained(let explanation):
    state.lesson?.open(.why)
    let why = DockedExplanation(explanation)
    state.panes.story.show(why)
    state.openBelow(.menu(state.menu(why)))
  case .docked(let explanation): if !state.focus.isInStrip { state.panes.story.show(DockedExplanation(explanation)) }
  case .advised(let explanation): state.add(advised: explanation)
  case .addedFault(let fault): state.ask(about: fault)
  case .decided(let card): state.show(card)
  case .remedied(let plan): state.add(plan)
  case .fixed(let problem, let fix): state.offer(fix, for: problem)
  case .checking(let status, let found):
    state.problems.status = status
    if let found { state.problems.show(found) }
  case .listed(let report): return state.list(report)
  case .checked(let report): state.show(report)
  case .measured(let study): state.show(study)
  case .studied(let study): if !state.refreshMenu(of: study) { state.openBelow(.menu(state.menu(study))) }
  case .studyGrew(let study): _ = state.refreshMenu(of: study)
  case .lesson(let play, let turn): state.turn(to: play, turn)
  case .searched(let lines): state.openBelow(.menu(AppState.searchPage(lines)))
  case .found(let finding): state.selectCulprit(of: finding)
  case .shrunk(let shrinking): state.openBelow(.menu(state.menu(shrinking)))
  case .busy(let words): state.busy = words
  case .fileChanged(let isChanged):
    state.isFileChanged = isChanged
    state.fileErrors = []
    if isChanged { state.notice = "" }
  case .fileBroken(let errors): state.fileErrors = errors
  case .previewed(let preview): state.crashPreview = preview
  case .crashed(let failure): state.openStory(of: failure)
  case .redesigned(let sequels, let command): state.tell(sequels, command: command)
  case .upgraded(let sequels): state.tell(upgraded: sequels)
  case .storage(let trouble): (state.storageTrouble, state.notice) = (trouble, trouble ?? "saving works again")
  case .told(let message), .failed(let message): state.notice = message
  }
  return []
}

extension AppState {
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
    if history.current != self.history.current { leaveBranch() }
    (self.history, self.moment) = (history, moment)
    followInSplit()
    if split?.isOver ?? (moment.step >= history.tip) { playback.isPlaying = false }
    // Counting the lines of a pane takes making them, and a cursor at the top cannot be beyond their end.
    for pane in [Pane.properties, .progress] where state(of: pane).cursor(in: self) > 0 { send(.scroll(0), to: pane) }
  }

  private mutating func leaveBranch() {
    // The list of outages keeps its line while it opens their runs.
    if panes.story.why != nil || openedProblem != nil { panes.story = StoryState() }
    if !focus.isAboutProblems { problems.select(row: nil) }
  }

  fileprivate mutating func take(_ input: TerminalInput) -> [Command] {
    if takesControl(input) { opening = .over }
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
    if key == .escape {
      if isSplitBehind { split = nil }
      if !busy.isEmpty { return [.letGo] }
      if split?.counterpart.remedy != nil { return toggleSplit() }
      if split?.counterpart.isCell == true { return returnToCard() }
      if !isEnlarged, find.isEmpty, selectedEdge == nil {
        (isInspecting, focus, bottom) = (false, .graph, .events)
        panes.story.show(nil)
      }
      isEnlarged = false
      find = ""
      selectedEdge = nil
      if view == .replicas { selectedMessage = nil }
      return []
    }
    defer { noteViews() }
    return perform(action)
  }

  /// The actions that are only passed on.
  private static let requests: [Action: Command] = [
    .faultList: .listOffers(.faults), .inputMenu: .listOffers(.inputs), .chooseNext: .listOffers(.next),
    .check: .check(faults: 1), .shrink: .shrink, .load: .study, .restoreRule: .toggleRule, .redraw: .redraw,
    .suspend: .suspend, .quitNow: .interrupt,
  ]

  /// These lead to another run or another selection, which the story is not about.
  private static let leavingStory: Set<Action> = [
    .faultMenu, .faultList, .inputMenu, .chooseNext, .scenarioMenu, .branchMenu, .lastBranch, .undo, .redo, .nextPlace,
    .nextEdge,
  ]

  mutating func perform(_ action: Action) -> [Command] {
    if let refusal = refusal(of: action) {
      notice = refusal
      return []
    }
    if focus.isAboutProblems, Self.leavingStory.contains(action) { focus = .graph }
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
    case .playPause: playOrPause()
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

  /// With pending edits, the selection may not be in the file.
  private mutating func openEditor() -> [Command] {
    unlessEditsAreLost(.edit(whatIf.hasEdits ? .node(NodeID(0)) : selection), "open the editor")
  }

  private static let menus: [Action: @Sendable (AppState) -> Menu] = [
    .bookmarks: { $0.bookmarkMenu() }, .compare: { $0.comparisonMenu() }, .faultMenu: { $0.faultMenu() },
    .scenarioMenu: { $0.scenarioMenu() }, .branchMenu: { $0.branchMenu() }, .palette: { $0.palette() },
    .help: { $0.help() }, .settings: { $0.settingsMenu() }, .copy: { $0.copyMenu() }, .export: { $0.exportMenu() },
  ]

  private mutating func openSelection() -> [Command] {
    if focus == .graph, let witness { return open(witness) }
    guard focus == .graph, let remedy = split?.counterpart.remedy else { return send(.open, to: focus) }
    review(remedy)
    return []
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
    guard focus == .problems, problems.cursor == nil || panes.story.why == nil else { return [] }
    return openProblem(problems.cursor ?? problems.worst ?? 0)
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
    focus = pane
    if pane.isInStrip {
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
    let panes = graph.logAlone == nil ? Pane.allCases : Pane.ofLogAlone
    let position = panes.firstIndex(of: focus) ?? 0
    focus(on: panes[(position + direction + panes.count) % panes.count])
  }

  private mutating func toggleMouse() -> [Command] {
    isMouseOn.toggle()
    notice = isMouseOn ? "mouse on" : "mouse off: the terminal selects text again"
    return [.setMouse(isMouseOn)]
  }
}
