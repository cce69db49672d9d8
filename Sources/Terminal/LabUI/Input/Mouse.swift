import GraphDrawing
import LabGraph
import Screen

/// What the mouse does.
extension AppState {
  mutating func click(_ press: MousePress) -> [Command] {
    if layers.isEmpty, clickLesson(press) { return [] }
    if case .menu(let menu)? = layers.last { return click(press, in: menu) }
    if showsDecision { return clickCard(press) }
    guard layers.isEmpty, size > .tiny else { return [] }
    let layout = LabLayout(self)
    if press.button != .release { notice = "" }
    switch press.button {
    case .left:
      dragStart = press.point
      // The first of the two clicks has selected what lies there.
      if press.isDouble { return perform(isOnDrawing(press.point, layout) ? .zoomIn : .open) }
      return click(at: press.point, layout)
    case .release: return dragStart.take().map { drag(from: $0, to: press.point, layout) } ?? []
    case .wheelUp, .wheelDown: return turnWheel(press, by: press.button == .wheelUp ? -1 : 1, layout)
    case .right:
      _ = clickPane(at: press.point, layout)
      return perform(.faultMenu)
    }
  }

  private func isOnDrawing(_ point: Point, _ layout: LabLayout) -> Bool {
    showsDrawing && view.showsMap && layout.pane(at: point) == .graph
  }

  private mutating func click(at point: Point, _ layout: LabLayout) -> [Command] {
    if layout.keyBar.contains(point) || layout.notice.contains(point), !showsEditPanel {
      let hints = layout.keyBar.contains(point) ? hints : overflowingHints
      let placed = KeyBar(hints.map(\.hint)).placed(in: layout.keyBar.width, glyphs: glyphs)
      return placed.firstIndex { $0.columns.contains(point.x) }.map { perform(hints[$0].action) } ?? []
    }
    if let view = TitleLine(self).view(at: point, in: layout.title) {
      switchView(to: view)
      return []
    }
    defer { noteViews() }
    return clickPane(at: point, layout)
  }

  private mutating func clickPane(at point: Point, _ layout: LabLayout) -> [Command] {
    if layout.split?.picture?.contains(point) == true { return send(.click(point), to: .graph) }
    guard let pane = layout.pane(at: point) else { return [] }
    let tabs = layout.tabs(with: pane)
    if let area = layout[pane], point.y == area.y, !tabs.isEmpty {
      let tab = TabStrip(titles: tabs.map(label), current: 0).tab(at: point.x - area.x - 1, glyphs: glyphs)
      focus(on: tab.map { tabs[$0] } ?? pane)
      return []
    }
    // The focus changes the layout, and a timeline of one row would grow under the pointer.
    defer { if !layout.isLine(pane) { focus(on: pane) } }
    return send(.click(point), to: pane)
  }

  private mutating func drag(from start: Point, to end: Point, _ layout: LabLayout) -> [Command] {
    guard start != end else { return [] }
    if layout.pane(at: start) == .time { return send(.click(Point(x: end.x, y: start.y)), to: .time) }
    if let dock = layout.dock, start.y == dock.y || start.y + 1 == layout[.graph]?.maxY {
      dockRows = dock.height + start.y - end.y
    } else if isOnDrawing(start, layout) {
      map.pan(by: Point(x: start.x - end.x, y: start.y - end.y), on: canvas)
    }
    return []
  }

  /// Over a drawing with nothing to scroll to, the wheel steps through the run.
  private mutating func turnWheel(_ press: MousePress, by rows: Int, _ layout: LabLayout) -> [Command] {
    guard isOnDrawing(press.point, layout) else {
      return layout.pane(at: press.point).map { send(.scroll(rows), to: $0) } ?? []
    }
    if press.isControlHeld { return perform(rows < 0 ? .zoomIn : .zoomOut) }
    if canvas?.viewport.height == drawing?.height { return perform(rows < 0 ? .stepBack : .stepForward) }
    return perform(rows < 0 ? .panUp : .panDown)
  }

  private mutating func click(_ press: MousePress, in menu: Menu) -> [Command] {
    var menu = menu
    switch press.button {
    case .wheelUp: if !menu.scroll(.up, extent(of: menu)) { menu.move(by: -1) }
    case .wheelDown: if !menu.scroll(.down, extent(of: menu)) { menu.move(by: 1) }
    case .release, .right: return []
    case .left:
      let (popup, screen) = place(menu, in: LabLayout(self))
      guard popup.area(in: screen, glyphs: glyphs).contains(press.point) else { return closeLayer() }
      guard let line = popup.line(at: press.point, in: screen, glyphs: glyphs) else { return [] }
      guard menu.visible.indices.contains(line), !menu.visible[line].isHeading else { return [] }
      menu.cursor = line
      layers[layers.count - 1] = .menu(menu)
      return choose(menu.selected)
    }
    layers[layers.count - 1] = .menu(menu)
    return []
  }
}
