package import CouplingRuns
package import LabEngine
package import Primitives
import ProgressGraph
package import Results
import Synchronization

/// The `OutageStudy` of one check, which can begin beside its search and is made at most once.
///
/// It is part of every check, whether or not its limits are printed, because its runs can fail.
package final class PendingStudy: Sendable {
  private let graph: Graph
  private let options: RunOptions
  private let progress: @Sendable (Results.Progress) -> Pace
  private let status = Mutex(Progress(part: .search, runs: 0, total: 0, states: 0))
  private let hasStopped = Atomic(false)
  private let start = Mutex<OutageStudy.Start?>(nil)
  private let finished = Mutex<OutageStudy?>(nil)

  /// Nil if such a check has none.
  package init?(
    of loaded: LoadedGraph, _ options: CheckOptions, progress: @escaping @Sendable (Results.Progress) -> Pace
  ) {
    // The steps of a template without expectations are guesses.
    guard let graph = loaded.graph, options.faults > 0, options.studiesOutages, !loaded.searchesForEvidence else {
      return nil
    }
    (self.graph, self.options, self.progress) = (graph, options.run, progress)
  }

  /// True if `progress` has cut it short.
  var isStopped: Bool { hasStopped.load(ordering: .relaxed) }

  /// - Parameter search: the one that it follows, whose size its progress reports repeat.
  package func finish(after search: Results.Progress? = nil, crew: any Crew) -> OutageStudy {
    if let search { status.withLock { $0 = search } }
    // The runs that were made ahead knew nothing of the search, which counts against the same budget.
    _ = pace()
    if let known = finished.withLock({ $0 }) { return known }
    let study = OutageStudy(from: start.withLock { $0.take() } ?? newStart(), crew: crew)
    finished.withLock { $0 = study }
    return study
  }

  fileprivate func begin() {
    let begun = newStart()
    begun.workAhead()
    start.withLock { $0 = begun }
  }

  private func newStart() -> OutageStudy.Start { OutageStudy.Start(of: graph, options) { [unowned self] in pace() } }

  private func pace() -> Pace {
    var status = status.withLock { $0 }
    status.isMeasuringLimits = true
    if !isStopped, progress(status) == .stop { hasStopped.store(true, ordering: .relaxed) }
    return isStopped ? .stop : .goOn
  }
}

extension Crew {
  /// Does the search, and begins the study meanwhile if there is a thread for that.
  package func beginning(_ study: PendingStudy?, beside search: @escaping @Sendable () -> GraphPart) -> GraphPart {
    guard let study, jobs > 1 else { return search() }
    let parts = map(2) { job -> GraphPart? in
      guard job == 1 else { return search() }
      study.begin()
      return nil
    }
    return parts.compactMap(\.self)[0]
  }
}
