import CouplingRuns
import LabEngine
import LabGraph
public import Primitives
import ProgressGraph
import Screen
import Stepping
import Tracing

/// Two designs played in the same simulated time. The keyboard controls the first; the second follows.
public struct Split: Sendable {
  @Boxed public fileprivate(set) var counterpart: Counterpart
  fileprivate let clock: SharedClock
  /// The current position on the timeline that both designs share, as an index into `clock.steps`.
  fileprivate(set) var position = 0
  /// The UI state of the second design. Always one element: it is an array because a struct cannot contain itself.
  fileprivate var others: [AppState]
  /// Nil for two logs, and for a few requests.
  let traffic: TrafficChart?
  /// The positions at which playback shows a frame, ascending. The last is the end.
  let stops: [Int]
  /// Nil for two logs.
  fileprivate(set) var stack: StackLayout?
  /// The run from which the lab has moved to show the two designs.
  fileprivate var departure: Counterpart.Departure?
  /// True while it stands where the lab has opened it, and not at the start.
  fileprivate(set) var isPreview = false

  fileprivate init(_ counterpart: Counterpart, _ other: AppState, instants: [[SimInstant]]) {
    let clock = SharedClock(own: instants[0], other: instants[1])
    let traffic = counterpart.obstacle == nil ? TrafficChart(counterpart.designs.map(\.tally), instants: instants) : nil
    self.counterpart = counterpart
    self.clock = clock
    self.traffic = traffic
    others = [other]
    let chosen = traffic?.stops.map(clock.position(before:))
    stops = chosen.map { Set($0 + [0, clock.steps.count - 1]).sorted() } ?? Array(clock.steps.indices)
  }

  /// Playback then begins at the start.
  var rewindsToPlay: Bool { isPreview || isOver }
  var other: AppState { others[0] }
  var isOver: Bool { position == clock.steps.count - 1 }

  /// The position on the shared timeline after a user action; nil if the action does not move through time.
  func position(after action: Action) -> Int? {
    let targets: [Action: Int] = [
      .stepForward: position + 1, .playPause: isOver ? 0 : position + 1, .stepBack: position - 1, .firstStep: -1,
      .tip: clock.steps.count,
    ]
    return targets[action]
  }

  func refusal(toGoTo target: Int) -> String? {
    target < position ? (position == 0 ? "this is the first step" : nil) : isOver ? "both runs end here" : nil
  }
}

extension AppState {
  func menu(ofCounterparts designs: [(path: String, summary: String)]) -> Menu {
    var items = designs.enumerated().map { rank, design in
      let label = design.path.split(separator: "/").suffix(2).joined(separator: "/")
      return Menu.Item(
        key: Self.digit(rank), label: label, detail: design.summary, effect: .command(.openBeside(design.path)))
    }
    if graph.logAlone == nil {
      items.append(Menu.Item(key: .character("+"), label: "another file ...", effect: .prompt(Prompt(.designPath))))
    }
    return Menu(title: "Compare with", items: items)
  }

  /// Closing returns to the run and the story that the lab had left for the comparison.
  mutating func toggleSplit() -> [Command] {
    guard let closed = split.take() else { return [.listCounterparts] }
    playback.isPlaying = false
    if let departure = closed.departure, let row = departure.row {
      focus(on: .story)
      return open(run: .problem(row))
    }
    if storyDocking != .closed, !whatIf.isOpen { focus(on: .story) }
    return closed.departure.map { [.show($0.point)] } ?? []
  }

  /// True if the run on the screen is one that the check has found, and not one that the user has chosen or made.
  public var showsFoundRun: Bool { problems.cursor != nil || isRunOfProblem(history.current) }

  package var departure: Counterpart.Departure {
    Counterpart.Departure(point: LabPoint(branch: history.current, step: moment.step), row: problems.cursor)
  }

  mutating func show(_ counterpart: Counterpart) {
    let session = counterpart.session
    let other = AppState(
      graph: session.graph, file: counterpart.file, seed: seed, history: session.history, moment: session.moment,
      glyphs: glyphs, width: width, height: height)
    let instants = counterpart.obstacle == nil ? other.history.branches[other.history.current].instants : []
    if split == nil { (focus, isEnlarged) = (.graph, false) }
    if split == nil, graph.logAlone != nil { logView.showsAnatomy = true }
    var opened = Split(counterpart, other, instants: [history.branches[counterpart.branch].instants, instants])
    opened.departure = counterpart.departure
    if let instant = counterpart.preview {
      opened.position = opened.clock.position(before: instant)
      opened.isPreview = true
      if !view.showsCoupling || !graph.canBeDown(selection) {
        selection = counterpart.designs.first?.faulted.first ?? selection
      }
    }
    split = opened
    if counterpart.isCell, !playback.isPlaying { playOrPause() }
    if let remark = counterpart.remark { notice = remark }
  }

  /// Says which map is which, also where both designs have one name.
  var splitTitles: (own: String, other: String)? {
    guard let split else { return nil }
    if let titles = split.counterpart.cellTitles { return titles }
    guard split.other.graph.name == graph.name, graph.logAlone == nil else {
      return (graph.name, split.other.graph.name)
    }
    guard !whatIf.hasEdits else { return ("with your edits", split.counterpart.file) }
    let paths = [file, split.counterpart.file].map { $0.split(separator: "/") }
    let names = paths.map { $0.suffix(paths[0].last == paths[1].last ? 2 : 1).joined(separator: "/") }
    return (names[0], names[1])
  }

  /// True until the split screen's second design has been simulated under the faults of the displayed run.
  public var isSplitBehind: Bool { split.map { $0.counterpart.branch != history.current } ?? false }

  mutating func goTogether(to position: Int) -> [Command] {
    guard let steps = split?.clock.steps else { return [] }
    let position = min(max(0, position), steps.count - 1)
    split?.position = position
    split?.isPreview = false
    return [.go(to: steps[position].own)]
  }

  /// Moves the split screen's second design to the simulated time of the first design.
  mutating func followInSplit() {
    guard var split, !isSplitBehind else { return }
    if split.clock.steps[split.position].own != moment.step {
      split.position = split.clock.position(ofOwn: moment.step)
      split.isPreview = false
    }
    split.counterpart.session.go(to: split.clock.steps[split.position].other)
    split.others[0].moment = split.counterpart.session.moment
    self.split = split
  }

  /// Copies size, view, selection and playback from the first design to the other.
  mutating func refreshSplit() {
    playback.isHeld = false
    guard let split else { return }
    let layout = LabLayout(self)
    let (now, next) = (split.clock.steps[split.position], split.clock.steps[split.position + (split.isOver ? 0 : 1)])
    var other = split.other
    (other.width, other.height, other.glyphs, other.playback) = (width, height, glyphs, playback)
    (playback.isHeld, other.playback.isHeld) = (now.own == next.own, now.other == next.other)
    other.view = view
    other.map.look.overlay = look.overlay
    other.logView.showsAnatomy = logView.showsAnatomy
    other.showBoundaries(boundaries != nil)
    other.coupling = coupling?.other.map { CouplingState(study: $0) }
    other.selection = other.graph.counterpart(of: selection, in: graph) ?? other.selection
    other.sideArea = layout.split?.other?.inset(by: layout.hasBorders ? 1 : 0)
    if view == .requests { other.followRequest(of: self) }
    other.refreshViews()
    self.split?.others = [other]
    if let area = layout.split?.picture, view.showsMap { refreshStack(of: split, in: area) }
  }

  /// Lays the maps out again if their room has changed, or they lack the selection.
  private mutating func refreshStack(of split: Split, in area: Rect) {
    let designs = split.counterpart.designs
    var room = PairLayout(in: area, self).room
    room.pinned = split.stack?.room.pinned
    var stack = split.stack.flatMap { $0.room == room ? $0 : nil } ?? StackLayout(designs, in: room)
    let name = designs[0].name(of: selection)
    if room.pinned != name, !stack.maps[0].boxes.contains(where: { $0.place == selection }) {
      room.pinned = name
      stack = StackLayout(designs, in: room)
    }
    self.split?.stack = stack
  }
}
