import LabEngine
import ProgressGraph
import Results
public import Tracing

/// Lets the user play the model at a `choose`, and the person at a wait `from: outside`.
extension LabSession {
  /// Takes an option of a decision of the present run, on another branch, and goes to the next decision or the end.
  ///
  /// - Returns: false, with nothing changed, if the run has no such decision or option.
  @discardableResult
  public mutating func take(_ option: RunDecision.Option, at decision: RunDecision, _ how: BranchOptions = .init())
    -> Bool
  {
    guard branches[point.branch].decisions.contains(decision), decision.options.contains(option) else { return false }
    let origin = undecidedPoint(at: decision.step)
    let parent = branches[origin.branch]
    let track = parent.track(at: origin.step, from: nil)
    let verb = graph[decision.site].verb.waitsForOutside ? "gets" : "decides:"
    let text = "\(decision.event.actor) \(verb) \(option.name)"
    let shown = branches[point.branch].track(at: origin.step, from: nil)
    guard let intervention = shown.intervention(taking: option.number, text: text) else { return false }
    if let known = branches.firstIndex(where: { !$0.isDeleted && $0.isFork(at: origin, with: intervention) }) {
      if known != point.branch { remember() }
      switchBranch(to: known)
    } else {
      let name = unused(option.name.replacing(" ", with: "-"))
      guard
        let branch = parent.fork(origin, intervention, name: name, in: deployment, from: track, progress: how.progress)
      else { return false }
      remember()
      add(branch, at: origin.step)
    }
    go(to: branches[point.branch].decisions.first { $0.step > decision.step }?.step ?? .max)
    return true
  }

  /// The request of the decision with which the present branch began.
  var playedRequest: UInt64? {
    guard case .fork(let origin, .next) = branches[point.branch].beginning else { return nil }
    return branches[point.branch].decisions.first { $0.step == origin.step }?.event.root
  }

  /// This step of the present run, before the user picked its next action. A second pick would queue behind the first.
  private func undecidedPoint(at step: Int) -> LabPoint {
    var undecided = history.owner(of: LabPoint(branch: point.branch, step: step))
    var branch = undecided.branch
    while case .fork(let origin, let intervention) = branches[branch].beginning, origin.step == step {
      if case .next = intervention { undecided = origin }
      branch = origin.branch
    }
    return undecided
  }
}

extension LabHistory {
  /// The decision that is due at this step, or else the last one if its work has done nothing since.
  public func decision(atHand step: Int) -> RunDecision? {
    guard let latest = decisions.last(where: { $0.step <= step }) else { return nil }
    let next = events.first { $0.step > latest.event.step && $0.links.work == latest.event.links.work }
    return step <= next?.step ?? latest.event.step ? latest : nil
  }

  /// All decisions, the one first that a user at this step most likely means: at hand, then later, then earlier.
  public func decisions(near step: Int) -> [RunDecision] {
    let start = decision(atHand: step)?.step ?? step
    return decisions.filter { $0.step >= start } + decisions.filter { $0.step < start }.reversed()
  }
}
