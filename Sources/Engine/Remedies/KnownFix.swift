public import Checking
import DesignRules
public import LabEngine
import Primitives
public import Results

extension GraphReport {
  /// A design whose check takes more runs than this is not searched beside it.
  private static let mostRunsChecked = 2_000
  /// Nor one with more findings: the search takes their square, and one change for all of them is no suggestion.
  private static let mostFindings = 12

  /// Looks for a change after which a failed check passes, for a few times the runs that the check has taken. The bound
  /// counts runs and no time, so that equal checks give equal reports.
  public mutating func lookForFix(
    of loaded: LoadedGraph, _ options: CheckOptions, failOn: Severity, pace: @escaping @Sendable () -> Pace
  ) {
    let runs = scenarios.count + (search?.runs ?? 0)
    let isPlainCheck = options.faults == 1 && options.seeds == 0 && !options.isExhaustive && regressions.isEmpty
    guard verdict(failOn: failOn) == .fail, !isOpen, isPlainCheck, runs <= Self.mostRunsChecked,
      let rules = options.rules
    else { return }
    guard findings.count(where: { !$0.isSuppressed && $0.severity >= failOn }) <= Self.mostFindings else { return }
    var request = FixRequest(run: options.run, rules: rules)
    (request.failOn, request.isThorough) = (failOn, false)
    let mostRuns = 400 + 5 * runs
    fix =
      FixSearch.plan(for: loaded, request, checked: self, pace: { $0 > mostRuns ? .stop : pace() }).fixes.first?.patch
  }
}
