import CouplingRuns
import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
import Results
import Searching

extension SearchSlice {
  /// False if the search has ended early.
  var needsStudy: Bool { isComplete && (rounds.stop ?? .depth) == .depth }

  mutating func noteStopAfterRounds() {
    isComplete = false
    rounds.leave(.longFaults, because: .limit)
    omissions.add(.bound)
  }
}

extension GraphPart {
  /// Completes a `Lab.partWithoutStudy`, unless its search has ended early.
  package mutating func add(_ pending: PendingStudy?, of loaded: LoadedGraph, _ options: CheckOptions, crew: any Crew) {
    guard let pending, let graph = loaded.graph, var slice = search, slice.needsStudy else { return }
    let searched = Progress(
      part: .search, runs: slice.runs, total: slice.runs, states: slice.states.values.count, tried: slice.runs)
    let study = pending.finish(after: searched, crew: crew)
    let summary = SearchSummary(
      deployment: Deployment(graph, logs: options.run.logs.deployed), loaded: loaded, options: options)
    let found = summary.found(in: study.tally, joinedBy: nil)
    slice.outages = StudiedOutages(limits: study.limits, gaps: study.gaps, found: found)
    if pending.isStopped { slice.noteStopAfterRounds() }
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
