import GraphDrawing
import LabEngine
import LabGraph
import ProgressGraph
import Results
import Screen
import Stepping
import Tracing

extension AppState {
  /// Why an action does nothing now; nil where it works. Help, palette and key bar show what works.
  func refusal(of action: Action) -> String? {
    if let split, let target = split.position(after: action) { return split.refusal(toGoTo: target) }
    if let refusal = refusalInPair(of: action) { return refusal }
    if graph.logAlone != nil, Self.needingDesign.contains(action) { return "this needs a design, and a log runs alone" }
    if action == .playPause, replaysStory { return nil }
    switch action {
    case .stepForward, .tip, .playPause, .nextNotable, .nextChange:
      if isAtBound { return "the run was cut off here by a limit" }
      if moment.step >= history.tip { return "this is the end of the run" }
      if action == .nextNotable, notableStep(after: true) == nil { return "no later notable event" }
      if action == .nextChange, changeStep(after: true) == nil { return "\(name(of: selection)) has no later event" }
      return nil
    case .stepBack, .firstStep, .previousNotable, .previousChange:
      if moment.step == 0 { return "this is the first step" }
      if action == .previousNotable, notableStep(after: false) == nil { return "no earlier notable event" }
      if action == .previousChange, changeStep(after: false) == nil {
        return "\(name(of: selection)) has no earlier event"
      }
      return nil
    case .bookmarks: return history.bookmarks.isEmpty ? "no bookmark is set" : nil
    case .viewBack: return views.earlier.isEmpty ? "no earlier position to return to" : nil
    case .viewForward: return views.later.isEmpty ? "nothing to go forward to" : nil
    case .lastBranch: return views.lastBranch == nil ? "no other run was visited" : nil
    case .compare:
      return comparisons.isEmpty ? "there is only this one step" : nil
    case .faster: return playback.speed + 1 < Playback.speeds.count ? nil : "this is the highest speed"
    case .slower: return playback.speed > 0 ? nil : "this is the lowest speed"
    case .editSource, .reload: return isEditable ? nil : whatIf.missingFile
    case .undo: return undoCommand != nil || whatIf.hasEdits ? nil : "no action to undo"
    case .redo: return redoCommand != nil ? nil : "nothing was undone"
    case .explain:
      guard riddle == nil else { return nil }
      return graph.logAlone == nil
        ? "no violation so far, and \(name(of: selection)) is not waiting" : "no invariant is broken so far"
    case .shrink: return history.branches[history.current].codes.isEmpty ? "nothing goes wrong in this run" : nil
    case .findNext, .findPrevious:
      if find.isEmpty { return "nothing was searched for" }
      return matches.isEmpty ? "nothing in \(focus.title) matches \"\(find)\"" : nil
    case .showMatches: return find.isEmpty ? "nothing was searched for" : nil
    case .minimap: return mapRefusal
    case .fold: return map.foldingRefusal(in: self)
    case .lessAround, .moreAround: return map.neighbourhoodRefusal(isLess: action == .lessAround, in: self)
    case .panLeft, .panRight, .panUp, .panDown, .zoomIn, .zoomOut, .zoomFit, .dimOthers, .boundaries:
      return showsDrawing ? nil : "the graph is shown as a list"
    case .listView:
      return size >= .narrow || view == .matrix ? nil : "the screen is too small for a drawing"
    case .enlargePane: return size >= .standard ? nil : "one pane has the whole screen already"
    case .open:
      switch focus {
      case .graph where view == .matrix: return witness == nil ? "this cell has no run of the open design" : nil
      case .graph, .properties, .events, .lanes, .problems, .story: return nil
      case .inspector, .time, .log, .progress, .runs: return "nothing to open here"
      }
    case .crashNow: return crashTarget == nil ? "select a running node of yours, before the end of the run" : nil
    case .restoreRule: return logView.missingRule == nil ? "this is no counterexample of a log that lacks a rule" : nil
    case .lesson: return lesson == nil ? "no lesson is open; `headway learn` lists them" : nil
    case .decide: return refusalToDecide
    case .nextMessage: return selectableMessages.isEmpty ? "no message is in flight here" : nil
    case .faultMenu, .faultList, .inputMenu, .chooseNext:
      return isAtBound ? "the run was cut off here by a limit: step back to change it" : nil
    case .whatIf, .sideBySide, .overlay, .goToStep, .watch, .bookmark, .check, .load, .scenarioMenu, .branchMenu, .up,
      .down, .left, .right, .pageUp, .pageDown, .nextPlace, .nextEdge, .find, .nextPane, .previousPane, .focusGraph,
      .focusInspector, .focusTime, .focusLog,
      .focusEvents, .focusLanes, .focusProperties, .focusProgress, .palette, .help, .settings, .copy, .export, .mouse,
      .redraw, .suspend, .close, .quitNow, .quitKeepingScreen, .nextView, .matrix, .focusProblems, .focusRuns,
      .focusStory, .loadView, .replicasView, .compareEdge:
      return nil
    }
  }

  private static let needingDesign: Set<Action> = [
    .whatIf, .check, .load, .shrink, .scenarioMenu, .overlay, .matrix, .boundaries, .editSource, .reload, .nextPlace,
    .nextEdge, .minimap, .fold, .lessAround, .moreAround, .panLeft, .panRight, .panUp, .panDown, .zoomIn, .zoomOut,
    .zoomFit, .dimOthers, .listView, .focusInspector, .focusLanes, .focusProgress, .focusProblems, .focusStory,
    .loadView, .replicasView, .crashNow, .compareEdge,
  ]

  /// True at the last step of a run that was cut before it came to rest.
  var isAtBound: Bool { history.isCut && moment.step >= history.tip }

  /// The nearest notable step after, or before, this one. Where a log is looked at, its commits matter too.
  func notableStep(after: Bool) -> Int? {
    let notable = history.notableStep(after: after, moment.step)
    // A lesson counts on the same stops as its typed `next`.
    let decisions = lesson == nil ? history.decisions.map(\.step) : []
    return nearest([notable].compactMap { $0 } + decisions + (focus == .log ? commits : []) + logSteps, after: after)
  }

  /// The nearest step after, or before, this one at which the selection did something or its log committed something.
  func changeStep(after: Bool) -> Int? {
    if history.load?.triggers ?? 0 >= 1_000 { return nearestStep(after: after) { $0.verb == .started } }
    let event = nearestStep(after: after) { $0.place == selection }
    return nearest([event].compactMap { $0 } + commits, after: after)
  }

  /// The steps at which the log of the selection committed something.
  private var commits: [Int] {
    let logs = moment.logs.indices.filter { moment.logs[$0].place == selection }
    return logs.isEmpty ? [] : history.commits.filter { logs.contains($0.log) }.map(\.step)
  }

  private func nearest(_ steps: [Int], after: Bool) -> Int? {
    after ? steps.filter { $0 > moment.step }.min() : steps.filter { $0 < moment.step }.max()
  }

  private func nearestStep(after: Bool, where isWanted: (TraceEvent) -> Bool) -> Int? {
    after
      ? history.events.first { $0.step > moment.step && isWanted($0) }?.step
      : history.events.last { $0.step < moment.step && isWanted($0) }?.step
  }
}
