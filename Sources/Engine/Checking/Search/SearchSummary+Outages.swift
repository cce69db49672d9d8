package import CouplingRuns
import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
package import Results
import Searching
import Synchronization

/// The `OutageStudy` is part of every check, whether or not its limits are printed, because its runs can fail.
extension SearchSummary {
  func addOutages(
    to slice: inout SearchSlice, from finished: OutageStudy? = nil, crew: any Crew, progress: @escaping ProgressHandler
  ) {
    let hasEnded = slice.isComplete && (slice.rounds.stop ?? .depth) == .depth
    // The steps of a template without expectations are guesses.
    guard let graph = loaded.graph, hasEnded, options.faults > 0, options.studiesOutages, !loaded.searchesForEvidence
    else { return }
    var status = Progress(
      part: .search, runs: slice.runs, total: slice.runs, states: slice.states.values.count, tried: slice.runs)
    status.isMeasuringLimits = true
    let isStopped = Atomic(false)
    let pace: @Sendable () -> Pace = { [status] in
      if !isStopped.load(ordering: .relaxed), progress(status) == .stop { isStopped.store(true, ordering: .relaxed) }
      return isStopped.load(ordering: .relaxed) ? .stop : .goOn
    }
    let study = finished ?? OutageStudy(of: graph, options.run, crew: crew, pace: pace)
    slice.outages = StudiedOutages(limits: study.limits, gaps: study.gaps, found: found(in: study.tally, joinedBy: nil))
    if isStopped.load(ordering: .relaxed) { slice.noteStopAfterRounds() }
  }
}

extension SearchSlice {
  mutating func noteStopAfterRounds() {
    isComplete = false
    rounds.leave(.longFaults, because: .limit)
    omissions.add(.bound)
  }
}

extension GraphPart {
  /// Completes a part that was made without `studiesOutages`.
  ///
  /// - Parameter finished: a study of this design under the same options, which is then not made again.
  package mutating func studyOutages(
    of loaded: LoadedGraph, _ options: CheckOptions, from finished: OutageStudy? = nil, crew: any Crew,
    progress: @escaping @Sendable (Results.Progress) -> Pace
  ) {
    guard let graph = loaded.graph, var slice = search else { return }
    let deployment = Deployment(graph, logs: options.run.logs.deployed)
    SearchSummary(deployment: deployment, loaded: loaded, options: options)
      .addOutages(to: &slice, from: finished, crew: crew, progress: progress)
    search = slice
  }
}

extension [FoundViolation] {
  /// Those that the search has missed. For the others, it has the mildest run and the ways that a baseline lists.
  func violations(besides searched: [ViolationReport]) -> [ViolationReport] {
    SearchSummary.best(of: self).filter { violation in
      !searched.contains { known in
        let isTwin = known.code == violation.code && known.alike.contains(violation.subject)
        return violation.isSameFailure(as: known) || isTwin && !violation.breaksRidesOut
      }
    }
  }
}

extension StudiedOutages {
  func violations(besides searched: [ViolationReport]) -> [ViolationReport] {
    found.violations(besides: searched).map { violation in
      var marked = violation
      marked.needsOutageStudy = true
      return marked
    }
  }
}
