import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
public import Results

/// The shrunk run of a failure that only a random run has shown.
///
/// An edit changes the draws, so it proves nothing that another check does not find the failure. Baselines and `diff`
/// repeat this run instead.
public struct RandomWitness: Equatable, Codable, Sendable {
  /// As a file writes them.
  package var faults: [String]
  /// All of the run but its faults.
  package var run: RunSpecification

  package init(faults: [String], run: RunSpecification) {
    self.faults = faults
    self.run = run
  }

  /// Any run, to repeat it on another version.
  init(_ whole: RunSpecification) {
    self.init(faults: whole.faults.texts, run: whole)
    run.faults = []
    run.savedRun = nil
  }

  /// Nil for the violations of other searches.
  public init?(_ violation: ViolationReport) {
    guard violation.isRandom == true else { return nil }
    self.init(RunSpecification(violation))
  }

  /// Whether the run has this failure in a design. Nil if its faults do not fit that, or it was stopped.
  public func shows(_ failure: FailureID, in loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace) -> Bool? {
    guard let replay = replay(in: loaded, options, pace: pace) else { return nil }
    return replay.findings.contains { replay.failure(of: $0) == failure }
  }

  /// The run in a design. Nil like `shows`.
  func replay(in loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace) -> Replay? {
    guard let graph = loaded.graph else { return nil }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let (read, mistakes) = Lab.read(faults: faults, in: deployment.graph, as: "faults")
    guard mistakes.isEmpty else { return nil }
    let plan = RunPlan(name: "witness", load: run.load(in: graph), faults: read, choices: run.choices, outcome: nil)
    let replay = Replay(plan, on: deployment, seed: run.seed ?? options.seed, pace: pace)
    return replay?.isComplete == true ? replay : nil
  }
}
