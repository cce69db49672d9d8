import GraphFile
import GraphNodes
public import LabEngine
import Primitives
public import ProgressGraph
import Results
public import Tracing

extension LabSession {
  /// All that another session needs to stand where this one does.
  ///
  /// - Parameters:
  ///   - loaded: the graph that this session runs.
  ///   - screen: how it is looked at, in the words of the screen.
  public func saved(of loaded: LoadedGraph, screen: [String] = []) -> SavedSession {
    var saved = SavedSession(
      file: loaded.file, graphText: loaded.storedText, seed: options.seed, logs: options.logs,
      branches: branches.map { $0.saved(in: graph) }, point: point, stateHash: moment.stateHash,
      bookmarks: bookmarks.map(\.code), done: done.map(\.code), undone: undone.map(\.code), screen: screen)
    saved.moments = Set([point] + bookmarks + (done + undone).flatMap(\.points)).sorted().map {
      SavedSession.Moment(point: $0, anchor: branches[$0.branch].chronology.anchor(of: $0.step))
    }
    return saved
  }

  /// Runs every branch of a saved session anew and stands where it stood, whichever version saved it. Every branch
  /// keeps its position; one that takes another course now remembers the old one.
  ///
  /// - Parameters:
  ///   - graph: that of the saved text, or one that runs like it.
  ///   - sources: lets the session say where each place stands in its file.
  public init(
    resuming saved: SavedSession, of graph: Graph, sources: PlaceSources? = nil, _ how: BranchOptions = .init()
  ) throws(SavedSession.Damage) {
    let bookmarks = saved.bookmarks.compactMap { LabPoint(code: $0[...]) }
    let done = saved.done.compactMap { LabDeed(code: $0) }
    let undone = saved.undone.compactMap { LabDeed(code: $0) }
    let named = bookmarks.map(\.branch) + (done + undone).flatMap(\.branches) + [saved.point.branch]
    guard named.allSatisfy(saved.branches.indices.contains), bookmarks.count == saved.bookmarks.count,
      done.count == saved.done.count, undone.count == saved.undone.count
    else { throw SavedSession.Damage(message: "a bookmark or position refers to no saved branch") }
    let rerun = try SessionRerun(saved, of: graph, how)
    self.init(
      graph, rerun.deployment, rerun.options, branches: rerun.branches, at: rerun.point(like: saved.point),
      bookmarks: Set(bookmarks.map(rerun.point)).sorted(), done: done.map { $0.moved(rerun.point) },
      undone: undone.map { $0.moved(rerun.point) }, sources: sources)
  }

  /// The listed branches that take another course than they did when they were saved.
  ///
  /// - Parameter saved: what this session was resumed from.
  public func changes(since saved: SavedSession) -> [BranchSequel] {
    saved.branches.indices.compactMap { position in
      let branch = branches[position]
      guard !branch.isDeleted, let old = branch.earlier.dropFirst(saved.branches[position].earlier.count).last else {
        return nil
      }
      let skipped = branch.skippedAction == nil ? "" : "not possible, so "
      let steps = "\(old.steps) steps with \(old.engine), \(branch.tip) now"
      return BranchSequel(
        name: branch.name, before: old.outcome ?? "unrecorded",
        outcome: .ran(branch: position, end: skipped + branch.outcome),
        detail: branch.skippedAction.map { "skipped: \($0)" } ?? steps)
    }
  }
}

extension LabBranch {
  fileprivate var skippedAction: String? {
    if case .fork(_, let intervention) = beginning { intervention.skippedAction } else { nil }
  }

  fileprivate func saved(in graph: Graph) -> SavedSession.Branch {
    let beginning: SavedSession.Beginning =
      switch beginning {
      case .run(let plan): .run(NamedLoad(plan.load, in: graph), faults: plan.faults.codes, choices: plan.choices)
      case .fork(let point, _): .fork(point, interventions[interventions.count - 1].saved)
      }
    var saved = SavedSession.Branch(
      name: name, isDeleted: isDeleted, beginning: beginning, tip: tip, stateHash: stateHash)
    (saved.outcome, saved.earlier) = (outcome, earlier)
    return saved
  }
}

/// The branches of a saved session in this version, each made after those that it may have left.
private struct SessionRerun {
  let deployment: Deployment
  let options: RunOptions
  private(set) var branches: [LabBranch] = []
  private let saved: SavedSession

  init(_ saved: SavedSession, of graph: Graph, _ how: BranchOptions) throws(SavedSession.Damage) {
    self.saved = saved
    options = saved.options
    deployment = Deployment(graph, logs: options.logs.deployed)
    for old in saved.branches {
      var branch: LabBranch
      do { branch = try rerun(old, how) } catch {
        throw SavedSession.Damage(message: "its branch '\(old.name)': \(error.reason)")
      }
      (branch.isDeleted, branch.earlier) = (old.isDeleted, old.earlier)
      // Without a reordering, a run can still end in the same state after as many steps.
      let losesAction = branch.skippedAction != nil && saved.engine != RunFile.engineVersion
      if losesAction
        || (branch.tip, branch.stateHash, branch.outcome) != (old.tip, old.stateHash, old.outcome ?? branch.outcome)
      {
        branch.earlier.append(RunOutcome(engine: saved.engine, outcome: old.outcome, steps: old.tip))
      }
      branches.append(branch)
    }
  }

  /// The same moment as a saved point. Without an anchor, the distance from where the branch began is all there is.
  func point(like old: LabPoint) -> LabPoint {
    let (branch, before) = (branches[old.branch], saved.branches[old.branch])
    if let moment = saved.moments.first(where: { $0.point == old }) {
      return LabPoint(branch: old.branch, step: branch.chronology.step(of: moment.anchor))
    }
    guard old.step < before.tip else { return LabPoint(branch: old.branch, step: branch.tip) }
    var step = min(old.step, max(branch.tip, LabSession.stepLimit))
    if case .fork(let origin, _) = before.beginning, origin.step <= step, let now = branch.origin {
      step += now.step - origin.step
    }
    return LabPoint(branch: old.branch, step: min(step, branch.tip))
  }

  private func rerun(_ old: SavedSession.Branch, _ how: BranchOptions) throws(Obstacle) -> LabBranch {
    switch old.beginning {
    case .run(let load, let codes, let choices):
      let plan = RunPlan(
        name: old.name, load: load.load(in: deployment.graph),
        faults: try [Fault](reading: codes, in: deployment.graph),
        choices: choices, outcome: nil)
      return LabBranch(plan, name: old.name, options, in: deployment, how)
    case .fork(let origin, let done):
      guard branches.indices.contains(origin.branch) else { throw Obstacle(reason: "its parent branch is missing") }
      let parent = branches[origin.branch]
      let step = done.anchor == nil ? step(of: done, near: origin) : parent.step(for: done)
      let again = try? parent.intervention(like: done, at: step)
      let intervention = again ?? .skipped(done.code)
      let point = LabPoint(branch: origin.branch, step: step)
      // What has no anchor gets one by being done.
      let original = done.anchor == nil && again != nil ? nil : done
      guard
        let fork = parent.fork(
          point, intervention, name: old.name, in: deployment, redoing: original, progress: how.progress)
      else {
        preconditionFailure("it was tried on the same state")
      }
      return fork
    }
  }

  /// For `headway.session/1`, which has no anchors: on a branch that has changed, the instant of a fault says more than
  /// its step.
  private func step(of done: SavedIntervention, near origin: LabPoint) -> Int {
    let (parent, step) = (branches[origin.branch], point(like: origin).step)
    guard !parent.earlier.isEmpty,
      case .fault(let fault)? = try? Intervention(reading: done.code, in: deployment.graph),
      case .at(let instant) = fault.point, instant > .start
    else { return step }
    return max(parent.origin?.step ?? 0, min(step, parent.chronology.lastStep(by: instant)))
  }
}
