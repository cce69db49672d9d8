import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Searching
public import Tracing

/// The faults of a run that `--exhaustive` found do not determine its order, so it takes a search to repeat it.
extension Lab {
  enum InterleavingMatch {
    case found(ScenarioReport)
    case absent
    /// The search was stopped, or reached its bound.
    case unknown

    static let unknownReason = "the search for its interleaving ended early; try `check --exhaustive` with `--budget`"
  }

  /// As `replay`, but also searches for an interleaving that another version saved.
  public static func reproduce(_ file: RunFile, pace: () -> Pace = { .goOn }) -> GraphReport {
    var report = replay(file, pace: pace)
    guard report.replay?.rerun != nil else { return report }
    let loaded = load(savedIn: file)
    guard file.isInterleaving(of: loaded) else { return report }
    switch findInterleaving(file, on: loaded, isSameDesign: true, pace: pace) {
    case .found(let scenario): report.setRerun(scenario, of: file, obstacles: [])
    case .absent: break
    case .unknown: report.replay?.rerun?.obstacles.append(InterleavingMatch.unknownReason)
    }
    return report
  }

  /// Finds the violating interleaving that is closest to a saved one. It has passed if it has the saved outcome.
  static func findInterleaving(_ file: RunFile, on loaded: LoadedGraph, isSameDesign: Bool, pace: () -> Pace)
    -> InterleavingMatch
  {
    guard let graph = loaded.graph else { return .unknown }
    let deployment = Deployment(graph, logs: file.logs.deployed)
    let load = file.load.load(in: graph)
    func violation(in actions: ActionList, _ faults: [Fault]) -> ScenarioReport? {
      var candidate = file
      candidate.actions = actions
      candidate.faults = faults.map(\.text)
      candidate.rules = .current
      // Nothing is shrunk here, so the code and the subject are not read.
      guard let run = RunShrinker(deployment, load: load, faults: faults, code: .lost, subject: "").file(candidate),
        var scenario = replayActions(of: run, on: loaded, pace: { .goOn }).scenarios.first,
        !scenario.violatingCodes.isEmpty
      else { return nil }
      scenario.expected = file.expected.outcome
      scenario.passed = file.expected.isMet(outcome: scenario.outcome, failed: scenario.failed)
      return scenario.passed || scenario.violatingCodes.contains(where: file.expected.outcome.contains) ? scenario : nil
    }
    // If only the hashes have changed, the saved actions are still the interleaving, however long its search took.
    let faults = read(faults: file.faults, in: deployment.graph, as: "faults").faults
    if isSameDesign, let same = violation(in: file.actions, faults), same.passed { return .found(same) }

    let (findings, isComplete) = InterleavingSearch.findings(
      in: deployment, load: load, crashes: min(1, faults.count), pace: pace)
    let matches = findings.compactMap { violation(in: ActionList($0.path ?? []), $0.faults) }
    // A file does not name the subject of its anomaly, so a declared violation must not hide an undeclared one.
    func distance(_ run: ScenarioReport) -> (Int, Int, Int) {
      (graph.declaresViolations(of: run) ? 1 : 0, run.passed ? 0 : 1, abs(run.steps - file.actions.count))
    }
    guard let best = matches.min(by: { distance($0) < distance($1) }) else { return isComplete ? .absent : .unknown }
    return isComplete || !graph.declaresViolations(of: best) ? .found(best) : .unknown
  }
}
