import GraphDrawing
import LabGraph
import ProgressGraph
import Screen
import Stepping

/// Where everything is on a screen of this size: the rungs of the size ladder. View and mouse read the same layout.
struct LabLayout {
  var title: Rect
  /// Outer rectangles, borders included, of the panes that are visible; a pane that is not is absent.
  private(set) var panes: [(pane: Pane, area: Rect)] = []
  /// True where panes have a border.
  var hasBorders: Bool
  /// The panes that share the strip at the bottom, one of them visible.
  private(set) var tabs: [Pane] = []
  /// The panes that share the main pane on a screen that is too low for a dock.
  private(set) var mainTabs: [Pane] = []
  /// The strip at the bottom, which also shows docked menus; nil where one pane has the whole screen.
  private(set) var dock: Rect?
  /// The most space that the main pane can give the drawing. The drawing is fitted to this.
  private(set) var mapLimit: Rect?
  /// The rows of that space which the dock has to give up.
  private(set) var spareRows = 0
  /// The lesson's text; empty without a lesson.
  private(set) var panel = Rect(x: 0, y: 0, width: 0, height: 0)
  private var hasHeadline: Bool
  /// The rows that a map without a border gives up for the progress of its request.
  private var progressRows = 0
  /// Nil while one design has the screen.
  private(set) var split: SplitLayout?
  var keyBar: Rect
  var notice: Rect

  init(_ state: AppState) {
    let screen = Rect(x: 0, y: 0, width: state.width, height: state.height)
    var rest: Rect
    (title, rest) = screen.cut(top: 1)
    (notice, rest) = rest.cut(bottom: 1)
    (keyBar, rest) = rest.cut(bottom: 1)
    if state.lesson != nil { (panel, rest) = LessonPanel.cut(from: rest, leavesWidth: state.needsWidth) }
    hasBorders = state.size >= .standard
    hasHeadline = state.size >= .narrow && (state.split == nil || state.view == .matrix)
    if !hasBorders, state.split == nil, rest.height >= 7 {
      // The drawing has one size in all views, so that its boxes stay in place.
      progressRows = hasHeadline ? (state.view.showsMap ? 1 : 0) : state.progressWords?.isActive == true ? 3 : 0
    }
    placePanes(in: rest, state)
    tabs = state.offeredTabs(among: tabs)
    mainTabs = state.offeredTabs(among: mainTabs)
    mapLimit = mapLimit ?? inside(.graph)
  }

  private mutating func placePanes(in rest: Rect, _ state: AppState) {
    // The matrix shows both designs in one table.
    if state.split != nil, state.view != .matrix, state.single == .graph || hasBorders && !state.isEnlarged {
      placeSplit(in: rest, state)
      return
    }
    guard state.size >= .standard else {
      if state.size == .narrow {
        let (line, above) = rest.cut(bottom: 1)
        panes = [(.time, line), (state.single, above)]
      } else {
        panes = [(state.focus == .time ? .time : state.single, rest)]
      }
      return
    }
    if state.isEnlarged || state.view == .matrix && state.focus == .graph {
      panes = [(state.focus, rest)]
      return
    }
    guard rest.height >= 18, state.graph.logAlone == nil, state.lesson == nil || state.view != .replicas else {
      // Below a lesson's rows there is no room for a dock, and a log needs the rows itself, so the panes are tabs.
      let (time, main) = rest.cut(bottom: 1)
      panes = [(state.single, main), (.time, time)]
      mainTabs =
        state.graph.logAlone == nil
        ? [.graph, .inspector] + Pane.allCases.filter(\.isInStrip) : Pane.ofLogAlone.filter { $0 != .time }
      return
    }
    placeOpen(in: rest, state)
  }

  subscript(_ pane: Pane) -> Rect? { panes.first { $0.pane == pane }?.area }

  /// Inside the border, and below the headline.
  func inside(_ pane: Pane) -> Rect? {
    pane == .graph
      ? withinBorder(pane)?.cut(top: hasHeadline ? 1 : 0).1.cut(bottom: progressRows).1 : withinBorder(pane)
  }

  /// The bottom border of the main pane, or else its last rows.
  var progress: Rect? {
    hasBorders
      ? self[.graph]?.cut(bottom: 1).0.cut(left: 1).1.cut(right: 1).1 : self[.graph]?.cut(bottom: progressRows).0
  }

  /// The first row of the main pane.
  var headline: Rect? { hasHeadline ? withinBorder(.graph)?.cut(top: 1).0 : nil }

  private func withinBorder(_ pane: Pane) -> Rect? {
    self[pane].map { hasBorders && !isLine(pane) ? $0.inset(by: 1) : $0 }
  }

  /// The panes that share this pane's place; empty if it has the place to itself.
  func tabs(with pane: Pane) -> [Pane] { [tabs, mainTabs].first { $0.contains(pane) } ?? [] }

  /// The rectangle that a menu fills; nil where it floats. A long docked menu also covers the timeline.
  func area(of menu: Menu) -> Rect? {
    switch menu.placement {
    case .floating: return nil
    case .runs: return self[.story] == nil ? nil : self[.problems]
    case .dock:
      guard let dock else { return nil }
      let top = self[.time]?.y ?? dock.y
      guard menu.items.count + 2 > dock.height || !menu.page.isEmpty else { return dock }
      return Rect(x: 0, y: top, width: dock.maxX, height: dock.maxY - top)
    }
  }

  /// A pane of one row has no border.
  func isLine(_ pane: Pane) -> Bool { self[pane]?.height == 1 }

  func pane(at point: Point) -> Pane? { panes.first { $0.area.contains(point) }?.pane }

  /// The main pane's borders, headline and legend.
  private static let rowsAroundDrawing = 4

  /// From this width on, the inspector stands beside the pane of the dock.
  static func hasRoomForInspector(_ width: Int) -> Bool { width >= 140 }

  /// The main pane above the timeline, and below that the problems and the dock. The screen's size alone decides the
  /// space of the drawing, so that selecting, stepping and branching never move a box.
  private mutating func placeOpen(in area: Rect, _ state: AppState) {
    let usual = area.height < 27 ? 7 : min(16, area.height / 6 + 5)
    var (lower, main) = area.cut(bottom: min(max(5, state.dockRows ?? usual), area.height - 8) + 1)
    mapLimit = main.inset(by: 1).cut(top: 1).1
    if area.height < 27, state.dockRows == nil {
      // On a low screen, a drawing that needs them gets rows of the dock.
      let usualRows = main.height - Self.rowsAroundDrawing
      spareRows = 2
      mapLimit?.height += spareRows
      let drawn = state.showsDrawing && state.view.showsMap ? state.drawing?.height ?? 0 : 0
      (lower, main) = area.cut(bottom: lower.height - (drawn - usualRows).clamped(toCount: spareRows + 1))
    }
    var timeRows = state.focus == .time || !state.history.watches.isEmpty ? max(3, lower.height - 4) : 1
    if state.history.load != nil, state.showsDrawing, state.view.showsMap, let drawn = state.drawing?.height,
      case let spare = min(12, main.height - drawn - Self.rowsAroundDrawing - 1), spare >= 4
    {
      // The charts of a load get the rows that the drawing leaves.
      (lower, main) = area.cut(bottom: lower.height + spare)
      timeRows = 1 + spare
    }
    if area.height < 27, state.showsStory, state.focus != .time {
      // A story needs its lines more than the headline or the timeline.
      if state.view == .run {
        (lower, main) = area.cut(bottom: min(max(5, state.dockRows ?? 10), area.height - 8))
        mapLimit = main.inset(by: 1)
        spareRows = 0
      }
      timeRows = 0
      hasHeadline = state.view != .run
    }
    // The story has the same marks in words.
    if timeRows == 1, state.focus.isAboutProblems { timeRows = 0 }
    let (time, strip) = lower.cut(top: timeRows)
    let hasList = state.lesson == nil && (area.width >= 100 || state.leavesRoomForRuns)
    let listWidth = state.isPickingRun ? area.width * 11 / 20 : max(26, area.width * 3 / 10)
    let (list, dock) = strip.cut(left: hasList ? min(48, listWidth) : 0)
    panes = [(!hasList && state.focus == .problems && state.lesson != nil ? .problems : .graph, main)]
    if !time.isEmpty { panes.append((.time, time)) }
    if hasList { panes.append((.problems, list)) }
    place(dock: dock, state)
  }

  private mutating func place(dock: Rect, _ state: AppState) {
    self.dock = dock
    let isBeside = Self.hasRoomForInspector(state.width)
    tabs = (isBeside ? [] : [.inspector]) + Pane.allCases.filter(\.isInStrip)
    if state.moment.logs.isEmpty || !state.showsLogs, state.bottom != .log { tabs.removeAll { $0 == .log } }
    let pane = state.showsStory ? .story : state.bottom
    let isInspecting =
      !state.isPickingRun && (state.focus == .inspector || state.isInspecting && state.fileErrors.isEmpty)
    guard isBeside, isInspecting else {
      let hasFocus = state.focus.isInStrip || state.focus.isAboutProblems
      return panes.append((isInspecting && !hasFocus ? .inspector : pane, dock))
    }
    let (inspector, rest) = dock.cut(right: dock.width * 2 / 5)
    panes += [(pane, rest), (.inspector, inspector)]
  }

  private mutating func placeSplit(in rest: Rect, _ state: AppState) {
    let split = SplitLayout(in: rest, state)
    self.split = split
    panes = split.panes
    dock = split.dock
  }
}

extension AppState {
  /// On a narrow screen, only a story shares the dock with the list of runs.
  fileprivate var leavesRoomForRuns: Bool {
    isPickingRun
      || showsStory && shownFix == nil && fileErrors.isEmpty && !showsEditPanel && !isExplaining
        && (focus.isAboutProblems || !isInspecting)
  }
}
