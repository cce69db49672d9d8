import Checking
import DesignRules
import LabEngine
import Primitives
import Reporting
import Results

/// How `check` and `merge` try the other readings of a file, and the defaults of real clients.
extension GraphReport {
  /// - Parameter acceptsFailures: true while a baseline is written, with which the design will pass.
  mutating func tryDefaultsAfterPass(
    of loaded: LoadedGraph, _ options: CheckOptions, known: Baseline?, acceptsFailures: Bool = false, crew: any Crew,
    pace: @escaping @Sendable () -> Pace
  ) {
    Phase.defaults.enter()
    known?.repeatRandomRuns(of: loaded, options.run, in: &self, pace: pace)
    let count = findings.count + diagnostics.count
    compareReadings(of: loaded, options, pace: pace)
    if acceptsFailures || verdict(failOn: .error) == .pass { tryDefaults(of: loaded, options, crew: crew, pace: pace) }
    if findings.count + diagnostics.count != count { known?.markKnown(in: &self) }
  }
}

extension RuleOptions {
  /// True if the exit code depends on the trials of defaults.
  func failsOnDefaults(failOn: Severity) -> Bool {
    let warning = Finding("", "", at: .path([]), code: RuleBook.clientDefaultCode, grade: .warning)
    return failOn <= .warning || regraded(warning)?.grade == .error
  }
}
