import GraphDrawing
import LabGraph
import ProgressGraph
import Results
import Screen
import Stepping

/// Moving the selection, the view of the graph, and the cursors of panes.
extension AppState {
  mutating func move(_ direction: Direction) -> [Command] {
    switch focus {
    case .graph:
      if let commands = moveInView(direction) { return commands }
      select(direction)
    case .time:
      if direction == .left { return seek(moment.step - 1) }
      if direction == .right { return seek(moment.step + 1) }
      return switchRow(by: direction == .up ? -1 : 1)
    case .events:
      let events = history.events
      if direction == .up { return seek(events.last { $0.step < moment.step }?.step ?? 0) }
      if direction == .down { return seek(events.first { $0.step > moment.step }?.step) }
    case .lanes: moveInLanes(direction)
    case .problems, .runs:
      guard direction == .up || direction == .down else { break }
      return scroll(by: direction == .up ? -1 : 1)
    case .inspector, .log, .properties, .progress:
      switch direction {
      case .up: moveCursor(in: focus, by: -1)
      case .down: moveCursor(in: focus, by: 1)
      // A log is read from its end.
      case .left where focus == .log: logPassed = min(LogPane(self).mostPassed, logPassed + 1)
      case .right where focus == .log: logPassed = max(0, logPassed - 1)
      case .left, .right: break
      }
    }
    return []
  }

  mutating func scroll(by rows: Int) -> [Command] {
    if focus == .problems { return moveInProblems(to: (problems.cursor ?? -1) + rows) }
    if focus == .runs {
      return [.switchBranch(history.tree[min(max(0, RunsPane(self).cursor + rows), history.tree.count - 1)])]
    }
    guard focus == .events else {
      for _ in 0..<abs(rows) { _ = move(rows < 0 ? .up : .down) }
      return []
    }
    let present = history.events.lastIndex { $0.step <= moment.step } ?? 0
    let wanted = min(max(0, present + rows), max(0, history.events.count - 1))
    return seek(history.events.isEmpty ? nil : history.events[wanted].step)
  }

  /// Enter: what it opens depends on the pane.
  mutating func openLine() -> [Command] {
    switch focus {
    case .graph where graph.logAlone != nil: return perform(.faultMenu)
    case .graph:
      focus(on: .inspector)
      return []
    case .properties:
      guard moment.properties.indices.contains(propertyCursor), let step = moment.properties[propertyCursor].step
      else {
        notice = "not broken so far"
        return []
      }
      return seek(step)
    case .events:
      // The line says where it happened; the selection follows.
      let event = history.events.last { $0.step <= moment.step }
      if let place = event?.place { selection = place }
      return []
    case .lanes: return openLaneRow()
    case .problems: return why == nil ? moveInProblems(to: problems.cursor ?? 0) : perform(.explain)
    case .inspector, .time, .log, .progress, .runs: return []
    }
  }

  private mutating func select(_ direction: Direction) {
    inspectorOffset = 0
    guard showsDrawing, let drawing else { return selectInList(direction) }
    if moveAlongEdge(direction) { return keepSelectionVisible() }
    guard let box = scene.box(of: selection) else {
      // A channel drawn as a link: left is who fills it, everything else who drains it.
      let link = drawing.diagram.links.first { link in link.channel.map { selection == .channel($0) } ?? false }
      if let link { selection = drawing.diagram.boxes[direction == .left ? link.from : link.to].id }
      return
    }
    guard let next = drawing.box(direction, of: box) else { return }
    selection = drawing.diagram.boxes[next].id
    if let canvas { look.pan = canvas.scroll(showing: drawing.boxes[next]) }
  }

  /// The only way by keys to a channel that the drawing shows as a link.
  mutating func selectNextPlace() {
    let places = places
    let position = places.firstIndex(of: selection) ?? 0
    reveal(places[(position + 1) % places.count])
  }

  /// Selects a node or channel and scrolls it into view.
  mutating func reveal(_ place: Edge.End) {
    select(.place(place))
    keepSelectionVisible()
  }

  private mutating func selectInList(_ direction: Direction) {
    let list = PlaceListPane(self, showsLinks: size >= .narrow)
    let rows = list.rows()
    guard let position = list.cursor(in: rows) else { return }
    switch direction {
    case .up, .left: select(rows[max(0, position - 1)].selects)
    case .down, .right: select(rows[min(rows.count - 1, position + 1)].selects)
    }
  }

  // MARK: The view of the graph

  mutating func pan(_ direction: Direction) {
    guard let canvas else { return }
    let (columns, rows) = (max(1, canvas.viewport.width / 4), max(1, canvas.viewport.height / 4))
    look.pan = canvas.scroll
    switch direction {
    case .left: look.pan.x -= columns
    case .right: look.pan.x += columns
    case .up: look.pan.y -= rows
    case .down: look.pan.y += rows
    }
    // What lies beyond the drawing is nowhere: the next key must not have to come back from there first.
    refreshDrawing()
    look.pan = self.canvas?.scroll ?? look.pan
  }

  mutating func zoom(by levels: Int) {
    guard let drawing else { return }
    look.zoom = min(3, max(0, drawing.zoom + levels))
    refreshDrawing()
    keepSelectionVisible()
  }

  mutating func fit() {
    look.zoom = nil
    look.pan = Point(x: 0, y: 0)
    refreshDrawing()
    keepSelectionVisible()
  }

  mutating func keepSelectionVisible() {
    guard let drawing, let canvas, let box = scene.box(of: selection), drawing.boxes.indices.contains(box)
    else { return }
    look.pan = canvas.scroll(showing: drawing.boxes[box])
  }

  // MARK: The mouse

  mutating func click(_ press: MousePress) -> [Command] {
    if layers.isEmpty, clickLesson(press) { return [] }
    if let commands = clickSpecially(press) { return commands }
    guard layers.isEmpty, size > .tiny else { return [] }
    notice = ""
    let layout = LabLayout(self)
    switch press.button {
    case .wheelUp: return wheel(at: press.point, layout, rows: -1)
    case .wheelDown: return wheel(at: press.point, layout, rows: 1)
    case .right:
      _ = clickPane(at: press.point, layout)
      return perform(.faultMenu)
    case .release: return []
    case .left: break
    }
    if layout.keyBar.contains(press.point), !whatIf.isOpen {
      let placed = KeyBar(hints.map(\.hint)).placed(in: layout.keyBar.width, glyphs: glyphs)
      guard let position = placed.firstIndex(where: { $0.columns.contains(press.point.x) }) else { return [] }
      return perform(hints[position].action)
    }
    if let view = TitleLine(self).view(at: press.point, in: layout.title) {
      switchView(to: view)
      return []
    }
    defer { lesson?.open(focus, view) }
    return clickPane(at: press.point, layout)
  }

  private mutating func wheel(at point: Point, _ layout: LabLayout, rows: Int) -> [Command] {
    guard let pane = layout.pane(at: point) else { return [] }
    if pane == .graph, showsDrawing, view.showsMap {
      pan(rows < 0 ? .up : .down)
      return []
    }
    let older = focus
    defer { focus = older }
    focus = pane
    return move(rows < 0 ? .up : .down)
  }

  private mutating func clickPane(at point: Point, _ layout: LabLayout) -> [Command] {
    guard let pane = layout.pane(at: point) else { return [] }
    let tabs = layout.tabs(with: pane)
    if let area = layout[pane], point.y == area.y, !tabs.isEmpty {
      let tab = TabStrip(titles: tabs.map(label), current: 0).tab(at: point.x - area.x - 1, glyphs: glyphs)
      focus(on: tab.map { tabs[$0] } ?? pane)
      return []
    }
    // Before the focus changes, and with it the layout.
    let (canvas, timeline) = (canvas, TimelinePane(self))
    focus(on: pane)
    switch pane {
    case .graph:
      if view == .replicas, let area = layout.inside(.graph),
        let machine = ReplicasView(self)?.machine(at: point, in: area)
      {
        select(replica: machine)
      }
      guard view.showsMap else { return [] }
      if showsDrawing, let drawing, let canvas, let box = drawing.box(at: canvas.point(at: point)) {
        selection = drawing.diagram.boxes[box].id
        inspectorOffset = 0
      } else if showsDrawing, let edge = edge(at: point) {
        select(.edge(edge))
      } else if !showsDrawing, let area = layout.inside(.graph) {
        selectInList(at: point, in: area)
      }
      return []
    case .time:
      let isLine = layout.isLine(.time)
      guard let area = isLine ? timeLine(in: layout) : layout.inside(.time),
        let wanted = timeline.point(at: point, in: area, isLine: isLine)
      else { return [] }
      return jump(to: wanted)
    case .problems:
      return layout.inside(pane).flatMap { ProblemsPane(self).line(at: point, in: $0) }.map { moveInProblems(to: $0) }
        ?? []
    case .runs:
      return layout.inside(pane).flatMap { RunsPane(self).branch(at: point, in: $0) }.map { [.switchBranch($0)] } ?? []
    case .inspector, .log, .events, .lanes, .properties, .progress: return []
    }
  }

  /// The edge whose line passes through a cell of the screen.
  private func edge(at point: Point) -> DrawnEdge? {
    guard let drawing, let canvas, let link = drawing.link(at: canvas.point(at: point)) else { return nil }
    return scene.edge(of: link)
  }

  private mutating func selectInList(at point: Point, in area: Rect) {
    let list = PlaceListPane(self, showsLinks: size >= .narrow)
    let rows = list.rows()
    let first = ScrolledList.offset(count: rows.count, cursor: list.cursor(in: rows), height: area.height)
    let row = first + point.y - area.y
    if rows.indices.contains(row) { select(rows[row].selects) }
  }

  /// The part of a timeline of one row that is right of its title.
  func timeLine(in layout: LabLayout) -> Rect? { layout[.time]?.cut(left: timeTitle.utf8.count).1 }
  var timeTitle: String { " \(label(of: .time))  " }
}
