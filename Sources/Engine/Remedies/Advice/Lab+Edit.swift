package import LabEngine
import Primitives
package import Results

extension Lab {
  /// Advice on how to remove one kind of anomaly from a run of this many simulator actions, and that advice as an edit
  /// of the design's text. The edit is nil if none helps.
  package static func edit(
    against symptom: FailureID, _ failure: FailingRun, of loaded: LoadedGraph, steps: Int,
    pace: @escaping () -> Pace
  ) -> (advice: Advice, edit: DesignEdit?)? {
    guard let draft = Draft(loaded) else { return nil }
    let goal = RunGoal(failure, pace: pace)
    let advice = goal.advice(on: draft, against: [symptom], steps: steps)
    let edited = advice.remedies.isEmpty ? nil : goal.advised
    let settled = edited?.settled(ending: symptom.code, since: draft, failure.options, pace: pace)
    guard pace() == .goOn else { return nil }
    return (advice, settled.map { DesignEdit($0) })
  }
}
