import Checking
import LabEngine
import Primitives
import Results
import Synchronization

/// Checks one edited design on one thread, with a bound on its work.
struct QuickCheck: Sendable {
  var options: CheckOptions
  let request: FixRequest
  let pace: @Sendable () -> Pace

  /// - Parameter isDecisive: stops the check at the first violation for which it is true.
  func run(on draft: Draft, until isDecisive: (@Sendable (ViolationReport) -> Bool)? = nil) -> (
    report: GraphReport, isTooLong: Bool
  ) {
    let asked = Atomic(0)
    let isDecided = Atomic(false)
    let observer = isDecisive.map { isDecisive in
      FindingsObserver { if $0.contains(where: isDecisive) { isDecided.store(true, ordering: .relaxed) } }
    }
    let report = Lab.check(draft.loaded, options, regressions: request.savedRuns, onFindings: observer) { _ in
      guard !isDecided.load(ordering: .relaxed) else { return .stop }
      return asked.add(1, ordering: .relaxed).newValue > request.mostWorkOfDraft ? .stop : pace()
    }
    return (report, asked.load(ordering: .relaxed) > request.mostWorkOfDraft)
  }
}
