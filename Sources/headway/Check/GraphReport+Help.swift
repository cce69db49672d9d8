import Checking
import LabEngine
import Primitives
import Remedies
import Reporting
import Results

extension GraphReport {
  /// Blames the failing runs, and traces those that the report prints.
  mutating func addTraces(
    for form: Delivery.Form, of loaded: LoadedGraph, _ options: RunOptions, pace: @escaping () -> Pace
  ) {
    Phase.traces.enter()
    addBlames(of: loaded, options, shortensCommands: form.printsEntries, pace: pace)
    // The violations of sections are traced when they are confirmed on the whole design.
    guard search?.sections == nil, var tracer = FailureTracer(loaded, options) else { return }
    switch (form.format, form.detail) {
    case (.text, .verdict): return
    case (.json, _), (.concise, _), (.gitlab, _):
      // These print no trace. But a failure that has become worse shows another run, whose damage can differ.
      let worse = (search?.violations ?? []).enumerated().filter { $1.worsening != nil }.map(\.offset)
      tracer.trace(violations: worse, scenarios: [], in: &self, pace: pace)
      for position in worse { search?.violations[position].trace = [] }
    case (.text, .short):
      let wanted = printedRuns(withAdvice: false)
      tracer.isBrief = true
      tracer.trace(violations: wanted.violations, scenarios: wanted.scenarios, in: &self, pace: pace)
    case (.text, .full), (.sarif, _), (.junit, _), (.github, _), (.markdown, _): tracer.trace(in: &self, pace: pace)
    }
  }

  /// Advice, a fix and tolerances cost further runs, so they are looked for only where the report prints them.
  mutating func addHelp(
    for delivery: Delivery.Form, of loaded: LoadedGraph, _ options: CheckOptions, failOn: Severity, crew: any Crew,
    pace: @escaping @Sendable () -> Pace
  ) {
    let parts = crew.map(delivery.printsEntries ? 2 : 1) { [self] part in
      var report = self
      if part == 0 {
        report.addRemedies(for: delivery, of: loaded, options, failOn: failOn, crew: crew, pace: pace)
      } else {
        Phase.tolerances.enter()
        report.offerTolerances(of: loaded, options, pace: pace)
      }
      return report
    }
    self = parts[0]
    for (position, violation) in (parts.dropFirst().first?.search?.violations ?? []).enumerated() {
      search?.violations[position].offer = violation.offer
    }
  }

  private mutating func addRemedies(
    for delivery: Delivery.Form, of loaded: LoadedGraph, _ options: CheckOptions, failOn: Severity, crew: any Crew,
    pace: @escaping @Sendable () -> Pace
  ) {
    var only: (violations: [Int], scenarios: [Int])?
    switch (delivery.format, delivery.detail) {
    case (.json, .short), (.json, .verdict), (.concise, _), (.gitlab, _), (.text, .verdict): return
    case (.text, .short): only = printedRuns(withAdvice: true)
    case (.json, .full), (.text, .full), (.sarif, _), (.junit, _), (.github, _), (.markdown, _): break
    }
    Phase.advice.enter()
    let rest = Lab.advise(
      onCheck: &self, of: loaded, options.run, only: only, notesOtherEndings: delivery.format == .json, crew: crew,
      pace: pace)
    // Only the user knows the real setting, so no edit is said to make such a check pass.
    let failsOnDefault = problems.contains { $0.harmfulDefault != nil && $0.isOpen && $0.severity >= failOn }
    if !failsOnDefault, delivery.format == .text || delivery.format == .sarif && loaded.isPatchQuotable {
      Phase.fix.enter()
      lookForFix(of: loaded, options, failOn: failOn, within: rest, pace: pace)
    }
  }
}
