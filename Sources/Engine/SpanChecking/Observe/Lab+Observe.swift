package import DesignRules
import GraphFile
package import LabEngine
package import Observing
import Primitives
import ProgressGraph
package import Remedies
package import Results
import Spans
package import Tracing

/// The result of holding spans against a design.
package struct ObservedSystem {
  package var report: GraphReport
  package var measured: [MeasuredValue]
  fileprivate let loaded: LoadedGraph
  fileprivate let analysis: SpanAnalysis
  /// Indexed like the findings: the traces of the first example.
  fileprivate let examples: [[TraceID]]
}

extension Lab {
  /// Prepares to take the spans of a design; nil if it has errors.
  package static func analysis(of loaded: LoadedGraph, _ options: SpanAnalysis.Options) -> SpanAnalysis? {
    loaded.graph.map { SpanAnalysis(ObservedDesign($0, loaded.decoded.sources.spanMapping), options) }
  }

  /// Judges the spans that were added to an analysis.
  ///
  /// - Parameters:
  ///   - files: the printed names of the files of spans.
  ///   - isWhole: false if some input is known to be missing.
  package static func observe(
    _ analysis: SpanAnalysis, of loaded: LoadedGraph, files: [String], isWhole: Bool = true, _ rules: RuleOptions,
    pace: () -> Pace = { .goOn }
  ) -> ObservedSystem {
    let isFinished = analysis.finish(pace: pace)
    let gaps = SpanGaps(analysis, loaded.decoded.sources, isWhole: isWhole && isFinished)
    let findings = SpanFindings(analysis, isComplete: gaps.isComplete).located(in: loaded, rules)
    let measured = !isFinished ? [] : SpanMeasurements(analysis, isComplete: gaps.isComplete).all
    var spans = SpanReport(analysis.tally)
    (spans.isComplete, spans.notJudged, spans.measured) = (gaps.isComplete, gaps.all, measured.map(\.report))
    if !isFinished { spans.notJudged = [.init("the rest", "the command was interrupted", isBlocking: true)] }
    // A suspicion is no error, but it must not pass either.
    for (finding, _) in findings
    where finding.isGuess && !finding.isSuppressed && AnomalyCode(rawValue: finding.code) != nil {
      let reason = "the spans suggest it, but do not prove it"
      spans.notJudged.insert(.init("\(finding.code) of `\(finding.subject)`", reason, isBlocking: true), at: 0)
    }
    spans.evidence = findings.map { _, found in
      let examples = found.examples.map(\.place).map {
        SpanReport.Example(trace: $0.trace.text, file: files[Int($0.file)], line: Int($0.line))
      }
      return SpanReport.Evidence(count: found.count, examples: examples)
    }
    var report = report(on: loaded)
    report.checks.append(.spans)
    (report.findings, report.spans, report.coverage) = (findings.map(\.0), spans, CoverageReport(analysis))
    return ObservedSystem(
      report: report, measured: measured, loaded: loaded, analysis: analysis,
      examples: findings.map { $1.examples.first?.traces ?? [] })
  }
}

extension ObservedSystem {
  /// Each search may take a second.
  private static let mostFits = 20

  /// Searches for a run that fits an example of each anomaly, and the trace in focus.
  ///
  /// - Parameters:
  ///   - isForAll: also for the other findings.
  ///   - save: takes a run and a name for it, and returns where it was saved.
  package mutating func addFits(
    isForAll: Bool, _ options: RunOptions, triesPairs: Bool, pace: () -> Pace, save: (RunFile, String) -> String?
  ) {
    let wanted = examples.indices.filter { position in
      let finding = report.findings[position]
      return !examples[position].isEmpty && !finding.isSuppressed && !finding.isKnown
        && (isForAll || AnomalyCode(rawValue: finding.code) != nil)
    }.prefix(Self.mostFits)
    let focus = analysis.tally.focusTraces
    let words = DeviationWords(analysis)
    let traces = analysis.seenTraces(of: wanted.map { examples[$0] } + [focus]) { words.clause($0) }
    func fit(_ position: Int, showing code: String, named name: String) -> SpanReport.Fit? {
      var seen = traces[position]
      guard !seen.events.isEmpty, pace() == .goOn else { return nil }
      seen.isComplete = report.spans?.isComplete == true
      var (fit, run) = Lab.fit(
        seen, showing: AnomalyCode(rawValue: code), in: loaded, options, triesPairs: triesPairs, pace: pace)
      fit.run = run.flatMap { save($0, "\(report.name)-\(name)") }
      return fit
    }
    for (number, position) in wanted.enumerated() {
      let finding = report.findings[position]
      let found = fit(number, showing: finding.code, named: "\(finding.code)-\(finding.subject)")
      report.spans?.evidence[position].fit = found
    }
    guard let trace = analysis.options.focus else { return }
    let found = fit(wanted.count, showing: "", named: String(trace.text.suffix(8)))
    report.spans?.fit = found
  }
}
