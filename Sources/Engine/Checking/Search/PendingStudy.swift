package import CouplingRuns
package import LabEngine
package import Primitives
import ProgressGraph
package import Results
package import Searching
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

  /// Nil if a check with these options runs no outages.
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

  /// - Parameter search: the size of the finished search, which counts against the same budget.
  package func finish(after search: Results.Progress? = nil, crew: any Crew) -> OutageStudy {
    if let known = finished.withLock({ $0 }) { return known }
    status.withLock { status in
      status = search ?? status
      status.isMeasuringLimits = true
    }
    // The early runs count only if they are complete, and a single thread would have been allowed to make them now.
    let wereCut = hasStopped.exchange(false, ordering: .relaxed)
    let early = start.withLock { $0.take() }
    let isUsable = pace() == .goOn && !wereCut
    let study = OutageStudy(from: (isUsable ? early : nil) ?? newStart(), crew: crew)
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
    if !isStopped, progress(status.withLock { $0 }) == .stop { stop() }
    return isStopped ? .stop : .goOn
  }

  fileprivate func stop() { hasStopped.store(true, ordering: .relaxed) }

  /// Passes on a report of the search. The early runs repeat it, so that a progress line shows the search alone.
  fileprivate func report(_ search: Results.Progress) -> Pace {
    status.withLock { $0 = search }
    return progress(search)
  }
}

extension Crew {
  /// Does the search, and begins the study meanwhile if there is a thread for that.
  ///
  /// - Parameter search: is given a replacement for `progress`.
  package func beginning(
    _ study: PendingStudy?, progress: @escaping ProgressHandler,
    beside search: @escaping @Sendable (@escaping ProgressHandler) -> GraphPart
  ) -> GraphPart {
    guard let study, jobs > 1 else { return search(progress) }
    let parts = map(2) { job -> GraphPart? in
      guard job == 0 else {
        study.begin()
        return nil
      }
      let part = search(study.report)
      if part.search?.needsStudy != true { study.stop() }
      return part
    }
    return parts.compactMap(\.self)[0]
  }
}
