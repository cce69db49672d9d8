import Checking
import LabEngine
import Remedies
import Reporting
import Results

extension GraphReport {
  /// Traces the failing runs that the report prints.
  mutating func addTraces(
    for form: Delivery.Form, of loaded: LoadedGraph, _ options: RunOptions, pace: @escaping () -> Pace
  ) {
    guard var tracer = FailureTracer(loaded, options) else { return }
    switch (form.format, form.detail) {
    case (.json, _), (.concise, _), (.text, .verdict): return
    case (.text, .short):
      let wanted = printedRuns(withAdvice: false)
      tracer.isBrief = true
      tracer.trace(violations: wanted.violations, scenarios: wanted.scenarios, in: &self, pace: pace)
    case (.text, .full), (.sarif, _), (.junit, _), (.github, _), (.markdown, _): tracer.trace(in: &self, pace: pace)
    }
  }

  /// Advice and a fix cost further runs, so they are looked for only where the report prints them.
  mutating func addHelp(
    for delivery: Delivery.Form, of loaded: LoadedGraph, _ options: CheckOptions, failOn: Severity,
    pace: @escaping @Sendable () -> Pace
  ) {
    switch (delivery.format, delivery.detail) {
    case (.json, _), (.concise, _), (.text, .verdict): return
    case (.text, .short): adviseOnEntries(of: loaded, options.run, pace: pace)
    case (.text, .full), (.sarif, _), (.junit, _), (.github, _), (.markdown, _):
      Lab.advise(onCheck: &self, of: loaded, options.run, pace: pace)
    }
    if delivery.format == .text { offerTolerances(of: loaded, options.run, pace: pace) }
    if [.text, .sarif].contains(delivery.format) { lookForFix(of: loaded, options, failOn: failOn, pace: pace) }
  }

  /// The short report prints advice for one failure of each kind.
  private mutating func adviseOnEntries(of loaded: LoadedGraph, _ options: RunOptions, pace: @escaping () -> Pace) {
    let wanted = printedRuns(withAdvice: true)
    var part = self
    part.scenarios = wanted.scenarios.map { scenarios[$0] }
    part.search?.violations = wanted.violations.compactMap { search?.violations[$0] }
    Lab.advise(onCheck: &part, of: loaded, options, pace: pace)
    for (index, advised) in zip(wanted.scenarios, part.scenarios) { scenarios[index] = advised }
    for (index, advised) in zip(wanted.violations, part.search?.violations ?? []) {
      search?.violations[index] = advised
    }
  }
}
