import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Tracing

/// Makes runs of one design again, and caches them: one run often shows several failures, and may be very long.
///
/// A run that `pace` has stopped is nil, and is not cached.
final class RepeatedRuns {
  /// A run with its trace.
  typealias Recording = (judgement: Judgement, trace: [TraceEvent])

  private struct Key: Hashable {
    let load: Load
    let faults: [Fault]
    let choices: ForcedChoices
    let seed: UInt64

    init(_ plan: RunPlan, seed: UInt64) {
      (load, faults, choices, self.seed) = (plan.load, plan.faults, plan.choices, seed)
    }
  }

  let deployment: Deployment
  /// For lookup only.
  private var replays: [Key: Replay] = [:]
  /// Traces are large, so only one is kept.
  private var last: (key: Key, fewRounds: Bool, recording: Recording)?

  init(on deployment: Deployment) { self.deployment = deployment }

  func replay(_ plan: RunPlan, seed: UInt64, pace: () -> Pace) -> Replay? {
    let key = Key(plan, seed: seed)
    if replays[key] == nil { replays[key] = Replay(plan, on: deployment, seed: seed, pace: pace) }
    return replays[key]
  }

  /// - Parameter fewRounds: as in `Lab.execute`.
  func record(_ plan: RunPlan, _ options: RunOptions, fewRounds: Bool, pace: () -> Pace) -> Recording? {
    let key = Key(plan, seed: options.seed)
    if let last, last.key == key, last.fewRounds == fewRounds { return last.recording }
    last = nil
    let run = Lab.execute(deployment, plan, options, recording: true, fewRounds: fewRounds, pace: pace)
    last = run.judgement.map { (key, fewRounds, ($0, run.trace)) }
    return last?.recording
  }
}
