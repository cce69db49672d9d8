import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
public import Results
import Searching

/// Is told what a check has found while it is still running.
///
/// A struct and not a closure, so that a trailing closure of `Lab.check` is always its `progress`.
public struct FindingsObserver: Sendable {
  let receive: @Sendable ([ViolationReport]) -> Void
  /// Receives the report so far: after the design rules, and after the saved runs and scenarios.
  package var beforeSearch: @Sendable (GraphReport) -> Void = { _ in }
  /// Those of an earlier version of the design. Before the search, it gets the ones that their runs still show.
  package var earlierFailures: [ViolationReport] = []

  public init(_ receive: @escaping @Sendable ([ViolationReport]) -> Void) { self.receive = receive }

  /// Tells it of the replayed failures. The observer that it returns keeps each until the search has found it too.
  func afterReplays(in summary: SearchSummary, _ progress: ProgressHandler) -> FindingsObserver {
    let replayed = summary.repeating(earlierFailures, progress)
    guard !replayed.isEmpty else { return self }
    receive(replayed)
    var observer = FindingsObserver { found in
      receive(found + replayed.filter { !found.contains(where: $0.isSameFailure) })
    }
    observer.beforeSearch = beforeSearch
    return observer
  }
}

extension SearchSummary {
  /// What the runs of these failures show in this version of the design.
  fileprivate func repeating(_ failures: [ViolationReport], _ progress: ProgressHandler) -> [ViolationReport] {
    guard let design = loaded.graph, !loaded.isImported else { return [] }
    let earlier = failures.filter { $0.path == nil }
    let runs = RepeatedRuns(on: deployment)
    return earlier.enumerated().compactMap { position, failure in
      let status = Progress(part: .replay, runs: position, total: earlier.count, states: 0)
      let seed = failure.seed ?? options.run.seed
      guard let plan = Lab.plan(repeating: failure, in: design),
        let replay = runs.replay(plan, seed: seed, pace: { progress(status) }), replay.isComplete
      else { return nil }
      var tally = SearchTally(graph)
      tally.take(replay.judgement, of: plan, steps: replay.steps, in: graph, seed: seed)
      guard let finding = tally.findings.first(where: { $0.isReported(as: failure, in: graph) }) else { return nil }
      var repeated = violation(finding)
      (repeated.load, repeated.same) = (failure.load, failure.same)
      return repeated
    }
  }
}
