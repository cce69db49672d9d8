import GraphNodes
public import LabEngine
import LogBench
public import Primitives
public import ProgressGraph
import Properties
public import Results
public import Tracing

/// Why a text is no fault of the graph.
public struct FaultMistake: Error {
  public let message: String
  /// The characters of the text that it is about.
  public var place: Range<Int>?
}

/// A run that a person steps through and breaks: every branch that was ever made, and the step that is looked at.
///
/// Owner: the terminal loop. Nothing is lost: what a person does never changes a branch, it makes a new one that shares
/// the steps before it. Every step of every branch is reached exactly, by going on from the nearest snapshot before it.
public struct LabSession: Sendable {
  public static let stepLimit = LabBranch.stepLimit

  @Boxed public private(set) var graph: Graph
  let deployment: Deployment
  package let options: RunOptions
  @Boxed private var directory: PlaceDirectory
  private(set) var branches: [LabBranch]
  /// The position in `branches` of the one looked at.
  private var current: Int
  /// The state that is looked at.
  @Boxed private(set) var present: LabTrack
  /// A state shortly before it, for stepping back where the branch has few snapshots.
  @Boxed private var trailing: LabTrack? = nil
  @Boxed public private(set) var moment: LabMoment
  private let edges: [EdgeFacts]

  /// Of the present branch.
  private var logStory: LogStory

  /// By the position of the branch. For lookup only.
  var seenRuns: [Int: SeenRun] = [:]
  private var watched: [WatchExpression] = []
  /// On the present branch, in the order of `watched`.
  private var watches: [Watch] = []
  /// Of the present branch and of all.
  private var coverage: LabCoverage

  /// Sorted by branch and step.
  private(set) var bookmarks: [LabPoint]
  /// The last one is taken back first.
  private(set) var done: [LabDeed]
  private(set) var undone: [LabDeed]

  /// Runs the plan to its end and stands at its first step. `graph` can be executed (`LoadedGraph.graph`).
  ///
  /// - Parameter sources: lets the session say where each place stands in its file.
  public init(
    _ graph: Graph, _ plan: RunPlan, _ options: RunOptions, sources: PlaceSources? = nil, _ how: BranchOptions = .init()
  ) {
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let first = LabBranch(plan, name: plan.name, options, in: deployment, how)
    self.init(
      graph, deployment, options, branches: [first], at: LabPoint(branch: 0, step: 0), sources: sources)
  }

  /// - Parameter point: of one of the branches.
  init(
    _ graph: Graph, _ deployment: Deployment, _ options: RunOptions, branches: [LabBranch], at point: LabPoint,
    bookmarks: [LabPoint] = [], done: [LabDeed] = [], undone: [LabDeed] = [], sources: PlaceSources? = nil
  ) {
    (self.graph, self.deployment, self.options) = (graph, deployment, options)
    let directory = PlaceDirectory(of: graph, deployment, sources: sources)
    self.directory = directory
    (self.branches, self.bookmarks, self.done, self.undone) = (branches, bookmarks, done, undone)
    current = point.branch
    logStory = LogStory(of: branches[point.branch], in: deployment)
    edges = EdgeReader(graph: graph, sources: sources).edges()
    coverage = LabCoverage(of: point.branch, among: branches, in: graph)
    let reader = MomentReader(
      graph: graph, deployment: deployment, branch: branches[point.branch], directory: directory)
    (present, moment) = reader.look(at: point.step, from: nil)
  }

  // MARK: Moving

  /// Where a person looks.
  public var point: LabPoint { LabPoint(branch: current, step: moment.step) }

  /// Shows a step of the present branch; beyond its ends the nearest one.
  public mutating func go(to step: Int) {
    guard step != moment.step else { return }
    if step < moment.step, distance(to: step) > 2 * Self.trail, step > present.tracedSteps {
      trailing = branches[current].track(at: step - Self.trail, from: trailing)
    }
    (present, moment) = reader(of: current).look(at: step, from: nearest(before: step))
  }

  /// How many steps `go(to:)` has to run. Under a large load, that can take seconds.
  public func distance(to step: Int) -> Int {
    branches[current].distance(to: min(max(1, step), branches[current].tip) - 1, from: nearest(before: step))
  }

  private func nearest(before step: Int) -> LabTrack? { step > present.step ? present : trailing }

  /// How far `trailing` is set back.
  private static let trail = 4_096

  /// Shows another branch, at the present step or its tip. A deleted one is brought back.
  public mutating func switchBranch(to position: Int) {
    guard branches.indices.contains(position), position != current else { return }
    show(LabPoint(branch: position, step: moment.step))
  }

  /// Shows a step of any branch; beyond its ends the nearest one. A deleted branch is brought back.
  public mutating func show(_ point: LabPoint) { show(point, like: nil) }

  private mutating func show(_ point: LabPoint, like copy: LabSession?) {
    guard branches.indices.contains(point.branch) else { return }
    if branches[point.branch].isDeleted {
      remember(.isDeleted(true, branch: point.branch))
      branches[point.branch].isDeleted = false
    }
    stand(at: point, like: copy)
  }

  /// What there is to see at a step of any branch; beyond its ends the nearest one.
  public func moment(at point: LabPoint) -> LabMoment { reader(of: point.branch).look(at: point.step, from: nil).1 }

  private func reader(of position: Int) -> MomentReader {
    MomentReader(graph: graph, deployment: deployment, branch: branches[position], directory: directory)
  }

  /// - Parameter copy: a session that stands there already.
  private mutating func stand(at point: LabPoint, like copy: LabSession? = nil) {
    if point.branch != current { logStory = LogStory(of: branches[point.branch], in: deployment) }
    current = point.branch
    (present, moment) = copy.map { ($0.present, $0.moment) } ?? reader(of: current).look(at: point.step, from: nil)
    trailing = copy?.trailing
    coverage = LabCoverage(of: current, among: branches, in: graph)
    watches = watched.map { reader(of: current).watch($0) }
  }

  /// Watches a value over the whole of every branch (`WatchExpression`); one that is watched already is no longer.
  public mutating func watch(_ text: String) throws(WatchMistake) {
    let expression = try WatchExpression(text, in: graph) { moment[$0].facts }
    if let known = watched.firstIndex(of: expression) {
      watched.remove(at: known)
      watches.remove(at: known)
    } else {
      watched.append(expression)
      watches.append(reader(of: current).watch(expression))
    }
  }

  // MARK: Acting

  /// Does something to the run at the present step, on a new branch that is run to its end and shown.
  ///
  /// - Returns: false, with nothing changed, where it has no meaning: a fault of a replica that does not run.
  @discardableResult
  public mutating func intervene(_ intervention: Intervention, _ how: BranchOptions = .init()) -> Bool {
    let point = point
    // No branch goes further than the bound at which this one was cut.
    guard !branches[current].isCut || point.step < branches[current].tip else { return false }
    let origin = history.owner(of: point)
    let earlier = intervention.injectsFault ? faultNames(before: origin).map { $0.replacing(" ", with: "-") } : []
    let name = name(for: intervention, after: earlier.count > 2 ? ["\(earlier.count)-faults"] : earlier)
    guard
      let branch = branches[current].fork(
        origin, intervention, name: name, in: deployment, from: present, progress: how.progress)
    else { return false }
    remember()
    add(branch, at: point.step)
    return true
  }

  /// Runs the present branch's last fault alone, on a branch of the same load without faults. One `undo` returns.
  ///
  /// - Returns: false, with nothing changed, where the branch did not begin with a fault that can stand alone.
  public mutating func keepLastFault() -> Bool {
    let recipe = recipe(of: current)
    guard let deed = recipe.deeds.last, case .fault = deed.intervention, let origin = branches[current].origin
    else { return false }
    var (alone, plan) = (self, recipe.plan)
    if !plan.faults.isEmpty {
      plan = RunPlan(name: "calm", load: plan.load, faults: [], choices: plan.choices, outcome: nil)
    }
    alone.start(plan)
    // Without the earlier faults the steps have other numbers, so the time decides.
    let (instant, instants) = (
      branches[current].listed.instants[origin.step], alone.branches[alone.current].listed.instants
    )
    alone.go(to: origin.step == 0 ? 0 : instants.lastIndex { $0 <= instant } ?? 0)
    guard alone.intervene(deed.intervention) else { return false }
    remember()
    (alone.done, alone.undone) = (done, undone)
    self = alone
    return true
  }

  /// Goes on to where the last intervention shows, if no time passes until then.
  public mutating func showEffect() {
    let effects = branches[current].trace.drop { $0.step <= moment.step }
      .prefix { $0.time == moment.time || $0.step == moment.step + 1 }
    if let effect = effects.first(where: { $0.kind == .fault || $0.kind == .recovery }) { return go(to: effect.step) }
    // What is done to the timers and messages of a log has no event in the trace.
    if branches[current].track(at: min(moment.step + 1, branches[current].tip), from: present).hasActedInLog {
      go(to: moment.step + 1)
    }
  }

  /// How many faults of the present branch never strike.
  public var unstruckCount: Int { branches[current].unstruckCount }

  public func hasAllEvents(of branch: Int) -> Bool { branches[branch].tracedSteps == nil }

  /// The trace of any branch.
  public func events(of branch: Int) -> [TraceEvent] { branches[branch].trace }

  /// Runs another plan from the start, on a branch of its own; one that was run before is shown again.
  public mutating func start(_ plan: RunPlan, _ how: BranchOptions = .init()) {
    if let known = branches.firstIndex(where: { $0.isRun(of: plan) }) {
      // Once more means from its start.
      if known == current { return go(to: 0) }
      // Showing a deleted one is remembered as that.
      if !branches[known].isDeleted { remember() }
      return switchBranch(to: known)
    }
    remember()
    add(LabBranch(plan, name: unused(plan.name), options, in: deployment, how), at: 0)
  }

  /// Gives a branch another name.
  ///
  /// - Returns: false, with nothing changed, for no name at all and for that of another branch.
  public mutating func rename(_ position: Int, to name: String) -> Bool {
    guard branches.indices.contains(position), !name.isEmpty,
      !branches.indices.contains(where: { $0 != position && branches[$0].name == name })
    else { return false }
    remember(.name(branches[position].name, branch: position))
    branches[position].name = name
    return true
  }

  /// The present branch, then those that it came from.
  public var lineage: [Int] { Array(sequence(first: current) { [branches] in branches[$0].origin?.branch }) }

  /// Calls them as whoever shared the run did, where those names are free.
  public mutating func name(lineage names: [String]) {
    for (position, name) in zip(lineage, names) where !name.isEmpty && unused(name) == name {
      branches[position].name = name
    }
  }

  /// Leaves a branch out of lists until it is shown again; whoever looks at it is led to where it left another.
  ///
  /// - Returns: false, with nothing changed, for the last one that is listed.
  public mutating func delete(_ position: Int) -> Bool {
    guard branches.indices.contains(position), !branches[position].isDeleted else { return false }
    guard let other = branches.indices.first(where: { $0 != position && !branches[$0].isDeleted }) else { return false }
    remember(.isDeleted(false, branch: position))
    branches[position].isDeleted = true
    guard position == current else { return true }
    stand(at: history.visibleOrigin(of: position) ?? LabPoint(branch: other, step: moment.step))
    return true
  }

  /// Sets a bookmark at the present step, or takes away the one that is there.
  public mutating func toggleBookmark() {
    remember(.bookmarks(bookmarks))
    bookmarks = Set(bookmarks).symmetricDifference([point]).sorted()
  }

  mutating func add(bookmarks points: [LabPoint]) { bookmarks = Set(bookmarks + points).sorted() }

  // MARK: Taking back

  /// Takes the last deed back and goes to where it was done. A branch that it made stays in the list.
  public mutating func undo() {
    if let deed = done.popLast() { undone.append(takeBack(deed)) }
  }

  /// Does again what `undo` took back, and returns to where `undo` left.
  public mutating func redo() {
    if let deed = undone.popLast() { done.append(takeBack(deed)) }
  }

  /// - Returns: what takes this back in turn.
  private mutating func takeBack(_ deed: LabDeed) -> LabDeed {
    var opposite = LabDeed(point: point)
    switch deed.replaced {
    case .nothing: break
    case .name(let name, let branch):
      opposite.replaced = .name(branches[branch].name, branch: branch)
      branches[branch].name = name
    case .isDeleted(let isDeleted, let branch):
      opposite.replaced = .isDeleted(branches[branch].isDeleted, branch: branch)
      branches[branch].isDeleted = isDeleted
    case .bookmarks(let points):
      opposite.replaced = .bookmarks(bookmarks)
      bookmarks = points
    }
    stand(at: deed.point)
    return opposite
  }

  mutating func remember(_ replaced: LabDeed.Replaced = .nothing) {
    done.append(LabDeed(point: point, replaced: replaced))
    undone.removeAll()
  }

  // MARK: Looking

  public var history: LabHistory {
    let branch = branches[current]
    return LabHistory(
      tip: branch.tip, events: branch.trace, commits: branch.commits, traffic: branch.traffic,
      branches: branches.map(\.listed), current: current, bookmarks: bookmarks, canUndo: !done.isEmpty,
      canRedo: !undone.isEmpty, weakened: directory.weakenedLogs, isCut: branch.isCut, tracedSteps: branch.tracedSteps,
      coverage: coverage,
      watches: watches, edges: edges, load: branch.load, activity: branch.activity, losses: branch.losses,
      failingBranches: branches.indices.filter {
        !branches[$0].judgement.violations.isEmpty || branches[$0].violation != nil
      },
      cutBranches: branches.indices.filter { branches[$0].isCut }, seen: seen, logStory: logStory,
      namesProtocol: graph.logAlone != nil || graph.channels.contains(where: \.statesLog)
        || directory.sources?.statesJournal == true,
      plans: branches.map(\.barePlan),
      unstruckBranches: branches.indices.filter { branches[$0].unstruckCount > 0 }, decisions: branch.decisions,
      renamedBranches: done.compactMap { if case .name(_, let branch) = $0.replaced { branch } else { nil } })
  }

  // MARK: Branches

  /// Takes over what a copy of this session has come to, while this one was looked at: its new branches, and where it
  /// stands. What was done here in the meantime stays; it must have made no branch.
  public mutating func adopt(_ copy: LabSession) {
    let new = copy.branches.dropFirst(branches.count)
    let isBroughtBack = new.isEmpty && branches[copy.point.branch].isDeleted
    if !new.isEmpty || copy.point.branch != current, !isBroughtBack { remember() }
    for branch in new { _ = append(branch, isDeleted: branch.isDeleted) }
    show(copy.point, like: copy)
  }

  /// Takes up a branch that nobody looks at yet, under its name if that is free.
  ///
  /// - Returns: its position.
  mutating func append(_ branch: LabBranch, isDeleted: Bool) -> Int {
    var branch = branch
    (branch.name, branch.isDeleted) = (unused(branch.name), isDeleted)
    branches.append(branch)
    return branches.count - 1
  }

  /// Shows the run of a recipe. Branches that are there already are used again.
  mutating func show(_ recipe: RunRecipe) {
    remember()
    var position = branches.firstIndex { $0.isRun(of: recipe.plan) } ?? branches.count
    if position == branches.count {
      let name = recipe.plan.faults.isEmpty ? "calm" : recipe.plan.name
      branches.append(LabBranch(recipe.plan, name: unused(name), options, in: deployment))
    }
    for deed in recipe.deeds {
      let point = LabPoint(branch: position, step: min(deed.step, branches[position].tip))
      if let known = branches.firstIndex(where: { $0.isFork(at: point, with: deed.intervention) }) {
        position = known
      } else if let branch = branches[position].fork(
        point, deed.intervention, name: name(for: deed.intervention), in: deployment)
      {
        branches.append(branch)
        position = branches.count - 1
      }
    }
    stand(at: LabPoint(branch: position, step: 0))
  }

  mutating func add(_ branch: LabBranch, at step: Int) {
    branches.append(branch)
    stand(at: LabPoint(branch: branches.count - 1, step: step))
  }

  /// `crash-pay`, and `crash-pay-2` for the second one; `crash-pay+crash-shop` after an earlier fault.
  func name(for intervention: Intervention, after earlier: [String] = []) -> String {
    unused((earlier + [intervention.text.firstWords.joined(separator: "-")]).joined(separator: "+"))
  }

  func unused(_ base: String) -> String {
    var name = base
    var number = 2
    while branches.contains(where: { $0.name == name }) {
      name = "\(base)-\(number)"
      number += 1
    }
    return name
  }
}

extension LabBranch {
  /// Only what a stored session keeps of its plan.
  fileprivate var barePlan: RunPlan? {
    guard case .run(let plan) = beginning else { return nil }
    return RunPlan(name: name, load: plan.load, faults: plan.faults, choices: plan.choices, outcome: nil)
  }
}
