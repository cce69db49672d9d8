import LabEngine
public import Tracing

/// Finds the positions of a saved run in the current branch, which repeats that run, possibly by other steps.
extension LabSession {
  /// The current position, in a form that outlives the version.
  public var anchor: Anchor { branches[point.branch].chronology.anchor(of: point.step) }

  /// The manual actions on the way to the current branch that could not be repeated, each as a clause.
  public var obstacles: [String] { recipe(of: point.branch).obstacles }

  /// The step that the sender of a run was looking at.
  public func step(viewedIn file: RunFile) -> Int {
    guard let view = file.view else { return 0 }
    guard file.engine != RunFile.engineVersion else { return view.step }
    let chronology = branches[point.branch].chronology
    if let anchor = view.anchor { return chronology.step(of: anchor) }
    if let old = file.seen?.events.last(where: { $0.step == view.step }),
      let new = seen?.events.first(where: { ($0.traceID, $0.spanID) == (old.traceID, old.spanID) })
    {
      return new.step
    }
    return chronology.step(like: view.step, in: file) ?? view.step
  }
}
