import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
public import Tracing

/// What became of a branch when the design or the engine under it was changed.
public struct BranchSequel: Equatable, Sendable {
  public enum Outcome: Equatable, Sendable {
    /// It ran anew, as this branch, and ended so.
    case ran(branch: Int, end: String)
    /// The new design has no such run, for this reason.
    case impossible(String)
  }
  public var name: String
  /// How it ended on the old design: `clean`, or its anomalies, as in `DUP charge`.
  public var before: String
  public var outcome: Outcome
  /// What else differs; nil where the outcomes say it all.
  public var detail: String?

  public init(name: String, before: String, outcome: Outcome, detail: String? = nil) {
    (self.name, self.before, self.outcome, self.detail) = (name, before, outcome, detail)
  }

  public var isImpossible: Bool { if case .impossible = outcome { true } else { false } }

  /// `was DUP charge, now clean`
  public var words: String {
    switch outcome {
    case .ran(_, before): "still \(before)"
    case .ran(_, let end): "was \(before), now \(end)"
    case .impossible: "was \(before), not rerun"
    }
  }
}

extension LabSession {
  /// Runs the branches of a session of another design on this one, each with its load, faults, deeds and bookmarks, as
  /// far as they mean something here; then stands where that session stood.
  ///
  /// - Returns: what became of each branch that is listed there, in their order.
  public mutating func takeOver(_ old: LabSession) -> [BranchSequel] {
    var seat: LabPoint?
    let sequels = old.history.listed.map { position in
      let left = old.branches[position]
      let outcome: BranchSequel.Outcome
      do throws(Obstacle) {
        let plan = try plan(like: old.recipe(of: position).plan, of: old.graph)
        let branch = try rerun(plan, left.interventions.map(\.saved), as: left.name) { _, obstacle throws(Obstacle) in
          throw obstacle
        }
        if branches[branch].name != left.name { _ = rename(branch, to: left.name) }
        let chronology = branches[branch].chronology
        func same(as point: LabPoint) -> LabPoint {
          LabPoint(branch: branch, step: chronology.step(of: left.chronology.anchor(of: point.step)))
        }
        add(bookmarks: old.bookmarks.filter { $0.branch == position }.map(same))
        if position == old.point.branch { seat = same(as: old.point) }
        outcome = .ran(branch: branch, end: branches[branch].outcome)
      } catch {
        outcome = .impossible(error.reason)
      }
      return BranchSequel(name: left.name, before: left.outcome, outcome: outcome)
    }
    if let seat { show(seat) }
    return sequels
  }

  /// Shows what the load and the faults of another session's present branch do to this design.
  public mutating func mirror(_ other: LabSession) throws(FaultMistake) {
    guard graph.logAlone == nil else { return try mirror(leaderOf: other) }
    let branch = other.branches[other.point.branch]
    do throws(Obstacle) {
      let plan = try translated(other.recipe(of: other.point.branch).plan, of: other.graph)
      let same = try rerun(plan, branch.interventions.map(\.saved), as: nil) { _, obstacle throws(Obstacle) in
        throw obstacle
      }
      show(LabPoint(branch: same, step: 0))
    } catch {
      throw FaultMistake(message: error.reason)
    }
  }

  /// Shows a run that somebody led by hand, at its start. What cannot be done any more is skipped.
  public mutating func start(_ plan: RunPlan, doing interventions: [SavedIntervention], _ how: BranchOptions = .init())
  {
    start(plan, how)
    guard !interventions.isEmpty else { return }
    let branch = rerun(plan, interventions, as: nil) { saved, _ in .skipped(saved.code) }
    show(LabPoint(branch: branch, step: 0))
  }

  /// - Parameters:
  ///   - name: of the last branch; those on the way to it are then left out of lists. Nil for names of their own.
  ///   - substitute: what is done in place of an intervention that cannot be.
  /// - Returns: the position of the branch, which may have been there already.
  private mutating func rerun<Failure>(
    _ plan: RunPlan, _ interventions: [SavedIntervention], as name: String?,
    substitute: (SavedIntervention, Obstacle) throws(Failure) -> Intervention
  ) throws(Failure) -> Int {
    var current = branches.firstIndex { $0.isRun(of: plan) } ?? branches.count
    if current == branches.count {
      let isLast = interventions.isEmpty
      let first = LabBranch(plan, name: isLast ? name ?? plan.name : plan.name, options, in: deployment)
      current = append(first, isDeleted: !isLast && name != nil)
    }
    for (number, saved) in interventions.enumerated() {
      let parent = branches[current]
      let point = LabPoint(branch: current, step: parent.step(for: saved))
      let intervention: Intervention
      do throws(Obstacle) { intervention = try parent.intervention(like: saved, at: point.step) } catch {
        intervention = try substitute(saved, error)
      }
      let isLast = number == interventions.count - 1
      if let known = branches.firstIndex(where: { $0.isFork(at: point, with: intervention) }) {
        current = known
      } else if let fork = parent.fork(
        point, intervention, name: (isLast ? name : nil) ?? self.name(for: intervention), in: deployment,
        redoing: intervention.skippedAction == nil ? nil : saved)
      {
        current = append(fork, isDeleted: !isLast && name != nil)
      }
    }
    return current
  }

  /// A scenario is the one of this name that the file has now, and the calm run that of the usual load.
  private func plan(like plan: RunPlan, of old: Graph) throws(Obstacle) -> RunPlan {
    if plan.choices.isEmpty, plan.faults.isEmpty, plan.load == old.usualLoad { return .calm(of: graph) }
    let isDeclared = old.scenarios.contains { $0.name == plan.name && plan.isRun(of: $0) }
    if isDeclared, let declared = Lab.plan(graph, scenario: plan.name, faults: []) { return declared }
    return try translated(plan, of: old)
  }

  private func translated(_ plan: RunPlan, of old: Graph) throws(Obstacle) -> RunPlan {
    let faults = try [Fault](reading: plan.faults.codes, in: deployment.graph)
    let load = NamedLoad(plan.load, in: old).load(in: graph)
    return RunPlan(name: plan.name, load: load, faults: faults, choices: plan.choices, outcome: nil)
  }
}
