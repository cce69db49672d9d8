import GraphDrawing
import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Screen

/// The main pane's drawing: its zoom, scrolling and folding, and how the arrows move through it.
struct MapState: PaneState {
  var look = GraphLook()
  private(set) var scene: GraphScene
  private var subject = MapSubject()
  /// The story whose mentions and narrowed map `subject` has.
  private var told: Story?
  private var toldSteps: StorySteps?

  init(of graph: Graph) {
    let diagram = Diagram(mapOf: graph)
    look.extent.groups = Self.initialGroups(of: graph, diagram)
    scene = GraphScene(diagram, of: graph, look.extent, teams: Self.teams(of: graph))
  }

  /// Makes the drawing anew if the space for it or the look has changed.
  mutating func refresh(for lab: AppState) {
    // The neighbourhood follows a selection that leaves it.
    if let box = scene.position(of: lab.selection), look.extent.around != nil, scene.folding.boxes[box] == nil {
      look.extent.around?.centre = box
    }
    let layout = LabLayout(lab)
    subject.story = lab.view == .run && lab.split == nil ? lab.explainedPath : []
    let story = subject.story.isEmpty ? nil : lab.panes.story.why?.story
    if story != told { look.linksAroundStory = 0 }
    if story != told || lab.storySteps != toldSteps || lab.editedPlaces != subject.edited {
      (told, toldSteps) = (story, lab.storySteps)
      subject.mentioned = story.map { Self.places(mentionedIn: $0, in: lab) } ?? []
      subject.narrowedMap = (story == nil ? nil : lab.storySteps).map {
        scene.whole.narrowed(to: $0, at: subject.story + subject.mentioned, keeping: lab.editedPlaces, in: lab.graph)
      }
    }
    subject.edited = lab.editedPlaces
    subject.needsMargin = lab.boundaries != nil
    var possible = look
    if lab.size < .narrow { possible.isList = true }
    scene.refresh(
      possible, in: lab.graphSpace(within: layout.mapLimit), spareRows: layout.spareRows, about: subject,
      showing: wantedPlaces(in: lab), glyphs: lab.glyphs)
  }

  /// A channel is often named like the state that it announces, and then counts only if a line sends to it.
  private static func places(mentionedIn story: Story, in lab: AppState) -> [Edge.End] {
    let graph = lab.graph
    let words = Set(story.lines.flatMap { $0.text.split { " ,;:()'/".contains($0) } })
    let states = Set(graph.rows.flatMap { row in row.values.map(row.name) })
    let targets = (lab.storySteps?.lines ?? []).compactMap { $0.flatMap { graph[$0].verb.output } }.map(
      Edge.End.channel)
    return lab.places.filter { place in
      let name = lab.name(of: place)
      return words.contains(name[...]) && (!states.contains(name) || targets.contains(place))
    }
  }

  /// While the story has the keys, the selection may be left over from another run, and only its line counts.
  private func wantedPlaces(in lab: AppState) -> [Edge.End] {
    guard !subject.story.isEmpty else { return [] }
    let line = Array(subject.story.dropFirst(lab.selectedStoryLine ?? 0).prefix(1))
    guard !lab.focus.isAboutProblems else { return line }
    let ends = lab.selectedEdge?.hops.flatMap { [$0.from, $0.to] } ?? []
    return [lab.selection] + ends + line
  }

  func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { lab.drawView(into: &grid, in: area) }
  func matches(in lab: AppState) -> [Int] { lab.matches(among: lab.places.map { StyledLine(lab.name(of: $0)) }) }
  func cursor(in lab: AppState) -> Int { lab.places.firstIndex(of: lab.selection) ?? 0 }

  // MARK: Selecting

  func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
    let request: PaneRequest? =
      switch input {
      case .scroll, .shift: input.direction.flatMap { move($0, in: lab) }
      case .jump(let line): .select(.place(lab.places[line]))
      case .open: .action(lab.graph.logAlone != nil ? .faultMenu : lab.opensLog ? .replicasView : .focusInspector)
      case .click(let point): click(at: point, in: lab)
      }
    return request.map { [$0] } ?? []
  }

  private func move(_ direction: Direction, in lab: AppState) -> PaneRequest? {
    let sign = direction == .up || direction == .left ? -1 : 1
    guard lab.showsDrawing, let drawing = scene.drawing else {
      let list = PlaceListPane(lab, showsLinks: lab.size >= .narrow)
      let rows = list.rows().filter { !$0.isContinuation }
      return list.cursor(in: rows).map { .select(rows[($0 + sign).clamped(toCount: rows.count)].selects) }
    }
    if let edge = lab.selectedEdge {
      return direction == .up || direction == .down
        ? .selectEdge(sign) : .select(.place(sign < 0 ? edge.from : edge.to))
    }
    var next: Int?
    if let box = scene.box(of: lab.selection) {
      next = drawing.box(direction, of: box)
    } else if let link = drawing.diagram.links.first(where: { $0.channel.map(Edge.End.channel) == lab.selection }) {
      // A channel drawn as a link: left is who fills it, everything else who drains it.
      next = direction == .left ? link.from : link.to
    }
    return (next.map { drawing.diagram.boxes[$0].id } ?? hiddenNeighbour(of: lab.selection, isBefore: sign < 0))
      .map { .select(.place($0)) }
  }

  /// The arrows lead out of a story's part of the map, along the links of the design.
  private func hiddenNeighbour(of place: Edge.End, isBefore: Bool) -> Edge.End? {
    guard scene.followsStory else { return nil }
    let hops = scene.whole.links.flatMap { DrawnEdge($0, in: scene.whole).hops }
    return hops.filter { (isBefore ? $0.to : $0.from) == place }.map { isBefore ? $0.from : $0.to }
      .first { scene.box(of: $0) == nil }
  }

  private func click(at cell: Point, in lab: AppState) -> PaneRequest? {
    let area = lab.area(of: .graph)
    if lab.view == .replicas { return ReplicasView(lab)?.machine(at: cell, in: area).map { .selectReplica($0) } }
    guard lab.view.showsMap else { return nil }
    guard lab.showsDrawing, let drawing = scene.drawing, let point = lab.canvas?.point(at: cell) else {
      let list = PlaceListPane(lab, showsLinks: lab.size >= .narrow)
      let rows = list.rows()
      let row =
        ScrolledList.offset(count: rows.count, cursor: list.cursor(in: rows), height: area.height) + cell.y - area.y
      return rows.indices.contains(row) ? .select(rows[row].selects) : nil
    }
    if let box = drawing.box(at: point) { return .select(.place(drawing.diagram.boxes[box].id)) }
    return drawing.link(at: point).flatMap(scene.edge).map { .select(.edge($0)) }
  }

  // MARK: Scrolling and zooming

  mutating func show(_ place: Edge.End, on canvas: GraphCanvas?) {
    guard let canvas, let box = scene.box(of: place).flatMap({ scene.drawing?.boxes.dropFirst($0).first }) else {
      return
    }
    look.pan = canvas.scroll(showing: box)
  }

  /// Never beyond the drawing: the next key must not have to come back from there first.
  mutating func pan(by cells: Point, on canvas: GraphCanvas?) {
    guard let canvas, let drawing = scene.drawing else { return }
    look.pan = Point(
      x: (canvas.scroll.x + cells.x).clamped(toCount: drawing.width - canvas.viewport.width + 1),
      y: (canvas.scroll.y + cells.y).clamped(toCount: drawing.height - canvas.viewport.height + 1))
  }

  /// By quarters of the visible part.
  mutating func pan(right: Int = 0, down: Int = 0, on canvas: GraphCanvas?) {
    guard let size = canvas?.viewport else { return }
    pan(by: Point(x: right * max(1, size.width / 4), y: down * max(1, size.height / 4)), on: canvas)
  }

  mutating func zoom(by levels: Int) { look.zoom = scene.drawing.map { ($0.zoom + levels).clamped(toCount: 4) } }

  mutating func fit() {
    look.zoom = nil
    look.pan = Point(x: 0, y: 0)
  }
}
