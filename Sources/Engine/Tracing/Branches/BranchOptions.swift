public import LabEngine
import ProgressGraph
import Properties
public import Results

/// How a branch is run.
public struct BranchOptions: Sendable {
  /// True for an export, which needs every event of a large load too, and is cut off in return.
  public var tracesAll = false
  /// Called every few hundred steps. A branch that it stops is cut there.
  public var progress: @Sendable (RunStep) -> Pace = { _ in .goOn }

  public init() {}

  /// A traced step takes about a kilobyte.
  func tracedSteps(of plan: RunPlan) -> Int { tracesAll || plan.isReadable ? 600_000 : 20_000 }
}
