/// Everything a person can ask for by a key. Each has a binding in the key map, and the palette finds each by name.
public enum Action: String, Hashable, CaseIterable, Sendable {
  // Time
  case playPause, stepForward, stepBack, nextNotable, previousNotable, nextChange, previousChange
  case firstStep, tip, goToStep, watch, faster, slower
  case bookmark, bookmarks, viewBack, viewForward, compare, sideBySide
  // Faults and branches
  case faultMenu, scenarioMenu, branchMenu, lastBranch, undo, redo
  case crashNow, nextMessage, faultList, inputMenu, chooseNext, check, load, shrink, whatIf, compareEdge, restoreRule
  case decide
  // Looking
  case up, down, left, right, pageUp, pageDown, open, nextPlace, nextEdge
  case panLeft, panDown, panUp, panRight, zoomIn, zoomOut, zoomFit, minimap, fold, lessAround, moreAround
  case listView, dimOthers, overlay, matrix, nextView, loadView, replicasView, enlargePane, explain, boundaries
  case find, findNext, findPrevious, showMatches
  case nextPane, previousPane
  case focusGraph, focusInspector, focusTime, focusLog, focusEvents, focusLanes, focusProperties, focusProgress
  case focusProblems, focusRuns, focusStory
  // The program
  case lesson, palette, help, settings, copy, export, editSource, reload, mouse, redraw, suspend
  case close, quitNow, quitKeepingScreen
}

extension Pane {
  /// The action that focuses it.
  var focusing: Action {
    switch self {
    case .graph: .focusGraph
    case .inspector: .focusInspector
    case .time: .focusTime
    case .log: .focusLog
    case .events: .focusEvents
    case .lanes: .focusLanes
    case .properties: .focusProperties
    case .progress: .focusProgress
    case .problems: .focusProblems
    case .runs: .focusRuns
    case .story: .focusStory
    }
  }
}
