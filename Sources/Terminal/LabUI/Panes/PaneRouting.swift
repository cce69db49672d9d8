import Screen

/// Hands input to the panes, and does what they ask for.
extension AppState {
  func state(of pane: Pane) -> any PaneState {
    switch pane {
    case .graph: map
    case .inspector: panes.inspector
    case .time: panes.time
    case .log: panes.log
    case .events: panes.events
    case .lanes: panes.lanes
    case .properties: panes.properties
    case .progress: panes.progress
    case .problems, .runs: panes.runs
    case .story: panes.story
    }
  }

  @discardableResult
  mutating func send(_ input: PaneInput, to pane: Pane) -> [Command] {
    requests(of: pane, on: input, in: self).flatMap { grant($0) }
  }

  private mutating func requests(of pane: Pane, on input: PaneInput, in lab: AppState) -> [PaneRequest] {
    switch pane {
    case .graph: requestsOfView(on: input, in: lab)
    case .inspector: panes.inspector.handle(input, in: lab)
    case .time: panes.time.handle(input, in: lab)
    case .log: panes.log.handle(input, in: lab)
    case .events: panes.events.handle(input, in: lab)
    case .lanes: panes.lanes.handle(input, in: lab)
    case .properties: panes.properties.handle(input, in: lab)
    case .progress: panes.progress.handle(input, in: lab)
    case .problems, .runs: panes.runs.handle(input, in: lab)
    case .story: panes.story.handle(input, in: lab)
    }
  }

  /// A view that replaces the map takes the arrows, and leaves the other keys to the map.
  private mutating func requestsOfView(on input: PaneInput, in lab: AppState) -> [PaneRequest] {
    if let requests = requestsInPair(on: input) { return requests }
    guard let direction = input.direction else { return map.handle(input, in: lab) }
    switch view {
    case .run, .coupling, .safety: return map.handle(input, in: lab)
    case .requests: return keptViews?.move(direction, in: lab) ?? []
    case .replicas: return lab.requestsInReplicas(direction)
    case .load: return lab.requestsInLoad(direction)
    case .matrix:
      coupling?.move(direction, in: lab)
      return []
    }
  }

  mutating func grant(_ request: PaneRequest) -> [Command] {
    switch request {
    case .command(let command): return [command]
    case .action(let action): return perform(action)
    case .seek(let step): return seek(step)
    case .show(let point): return jump(to: point)
    case .openRun(let id): return open(run: id)
    case .pass(let input, let pane): return send(input, to: pane)
    case .select(let wanted):
      select(wanted)
      keepSelectionVisible()
    case .selectEdge(let distance): selectNextEdge(by: distance)
    case .selectReplica(let machine): select(replica: machine)
    case .notice(let text): notice = text
    }
    return []
  }

  /// The main pane moves from box to box, so a page there is ten moves.
  mutating func turnPage(_ sign: Int) -> [Command] {
    focus == .graph ? (0..<10).flatMap { _ in send(.scroll(sign), to: .graph) } : send(.scroll(10 * sign), to: focus)
  }

  /// Inside its border; the whole screen for a pane that is not visible.
  func area(of pane: Pane) -> Rect { LabLayout(self).inside(pane) ?? Rect(x: 0, y: 0, width: width, height: height) }

  /// The part of a timeline of one row that is right of its title.
  func timeLine(in layout: LabLayout) -> Rect? { layout[.time]?.cut(left: timeTitle.utf8.count).1 }

  var timeTitle: String { " \(Pane.time.title)  " }
}
