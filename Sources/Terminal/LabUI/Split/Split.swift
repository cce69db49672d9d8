import Checking
import LabEngine
import LabGraph
import LogBench
import ProgressGraph
public import Remedies
import Screen
public import Stepping
import Tracing

/// The second design of a split screen, simulated under the same load and faults as one run of the first design.
public struct Counterpart: Sendable {
  public let file: String
  /// The edit that turned the first design into this one; nil for an independent design.
  public let remedy: DesignEdit?
  /// The simulation session of the second design, initially at the start of its run.
  public var session: LabSession
  /// The index, in the first design's history, of the run whose load and faults this design repeats.
  let branch: Int
  /// Why the first design's faults cannot be applied to this second design; nil if they can.
  private(set) var obstacle: String?
  let runs: (own: ComparedRun, other: ComparedRun)

  /// Of two logs alone.
  private(set) var costs: (own: BenchMeasures, other: BenchMeasures)?
  /// Of both maps, for the run of a cell of a decision card.
  private(set) var cellTitles: (own: String, other: String)?
  /// True if the lab has searched and found no run in which the two differ.
  public var seemsEqual = false
  /// Repeats the current run of `own` on a second design. Cost: one simulation, plus one per manual intervention.
  public init(_ session: LabSession, file: String, remedy: DesignEdit? = nil, following own: LabSession) {
    (self.file, self.remedy, self.session, branch) = (file, remedy, session, own.point.branch)
    do { try self.session.mirror(own) } catch { obstacle = error.message }
    runs = (own.comparedRun, self.session.comparedRun)
    if let first = own.graph.logCosts, let second = session.graph.logCosts { costs = (first, second) }
  }

  /// Shows the run that `session` has, whose faults need not fit the first design.
  public init(cell session: LabSession, titles: (own: String, other: String), beside own: LabSession) {
    (self.file, self.remedy, self.session, branch) = (titles.other, nil, session, own.point.branch)
    runs = (own.comparedRun, session.comparedRun)
    cellTitles = titles
  }

  public var isCell: Bool { cellTitles != nil }
  public var differs: Bool { obstacle == nil && runs.own.differs(from: runs.other) }
}

/// Two designs played side by side in the same simulated time. The keyboard controls the first; the second follows.
public struct Split: Sendable {
  public fileprivate(set) var counterpart: Counterpart
  fileprivate let clock: SharedClock
  /// The current position on the timeline that both designs share, as an index into `clock.steps`.
  fileprivate(set) var position = 0
  /// The UI state of the second design. Always one element: it is an array because a struct cannot contain itself.
  fileprivate var others: [AppState]

  var other: AppState { others[0] }
  var isOver: Bool { position == clock.steps.count - 1 }

  /// The position on the shared timeline after a user action; nil if the action does not move through time.
  func position(after action: Action) -> Int? {
    let targets: [Action: Int] = [
      .stepForward: position + 1, .playPause: position + 1, .stepBack: position - 1, .firstStep: -1,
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
    guard graph.logAlone == nil else { return Menu(title: "Compare with", items: items) }
    items.append(Menu.Item(key: .character("+"), label: "another file ...", effect: .prompt(Prompt(.designPath))))
    return Menu(title: "Side by side with", items: items)
  }

  mutating func toggleSplit() -> [Command] {
    defer { split = nil }
    if split?.counterpart.remedy != nil, panes.story.why != nil { focus = .story }
    return split == nil ? [.listCounterparts] : []
  }

  mutating func show(_ counterpart: Counterpart) {
    let session = counterpart.session
    let other = AppState(
      graph: session.graph, file: counterpart.file, seed: seed, history: session.history, moment: session.moment,
      glyphs: glyphs, width: width, height: height)
    let instants = counterpart.obstacle == nil ? other.history.branches[other.history.current].instants : []
    if split == nil { (focus, isEnlarged) = (.graph, false) }
    if split == nil, graph.logAlone != nil { logView.showsAnatomy = true }
    split = Split(
      counterpart: counterpart, clock: SharedClock(own: history.branches[counterpart.branch].instants, other: instants),
      others: [other])
    if counterpart.isCell, !playback.isPlaying { playOrPause() }
    if counterpart.seemsEqual { notice = "no scenario, crash or outage that was tried tells these two apart" }
  }

  /// Says which map is which, also where both designs have one name.
  var splitTitles: (own: String, other: String)? {
    guard let split else { return nil }
    if let titles = split.counterpart.cellTitles { return titles }
    guard split.other.graph.name == graph.name, graph.logAlone == nil else {
      return (graph.name, split.other.graph.name)
    }
    let isDraft = split.counterpart.remedy != nil
    return (isDraft ? "now" : whatIf.hasEdits ? "with your edits" : file, split.counterpart.file)
  }
  /// True until the split screen's second design has been simulated under the faults of the displayed run.
  public var isSplitBehind: Bool { split.map { $0.counterpart.branch != history.current } ?? false }

  mutating func goTogether(to position: Int) -> [Command] {
    guard let steps = split?.clock.steps else { return [] }
    let position = min(max(0, position), steps.count - 1)
    split?.position = position
    return [.go(to: steps[position].own)]
  }

  /// Moves the split screen's second design to the simulated time of the first design.
  mutating func followInSplit() {
    guard var split, !isSplitBehind else { return }
    if split.clock.steps[split.position].own != moment.step {
      split.position = split.clock.position(ofOwn: moment.step)
    }
    split.counterpart.session.go(to: split.clock.steps[split.position].other)
    split.others[0].moment = split.counterpart.session.moment
    self.split = split
  }

  /// Copies size, zoom, selection and playback from the first design to the other.
  mutating func refreshSplit() {
    playback.isHeld = false
    guard let split else { return }
    let layout = LabLayout(self)
    let (now, next) = (split.clock.steps[split.position], split.clock.steps[split.position + (split.isOver ? 0 : 1)])
    var other = split.other
    (other.width, other.height, other.glyphs, other.playback) = (width, height, glyphs, playback)
    (playback.isHeld, other.playback.isHeld) = (now.own == next.own, now.other == next.other)
    (other.map.look.zoom, other.map.look.isList) = (look.zoom, look.isList)
    other.map.look.overlay = look.overlay
    other.logView.showsAnatomy = logView.showsAnatomy
    other.showBoundaries(boundaries != nil)
    other.coupling = coupling?.other.map { CouplingState(study: $0) }
    other.selection = other.graph.node(named: name(of: selection)).map { .node($0) } ?? other.selection
    other.sideArea = layout.split?.other.inset(by: layout.hasBorders ? 1 : 0)
    other.refreshDrawing()
    other.keepSelectionVisible()
    self.split?.others = [other]
  }
}
