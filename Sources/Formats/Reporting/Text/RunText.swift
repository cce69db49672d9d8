import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// One run as a trace: what was run, the lines of the trace, and a closing paragraph.
struct RunText {
  let graph: GraphReport
  let report: Report

  func write(_ detail: ReportText.Detail, to text: inout StyledText) {
    // Without a run there is no verdict line, and the diagnostics are the whole answer.
    if detail != .verdict || graph.scenarios.isEmpty {
      CheckText.write(diagnosticsOf: graph, to: &text)
      for run in graph.scenarios { write(run, to: &text) }
      if let replay = graph.replay { write(replay, to: &text) }
      if !report.isComplete { text.line(ReportText.stopped, .warning) }
    }
    for run in graph.scenarios {
      VerdictLine(of: run, in: graph, verdict: report.verdict, result: result(of: run)).write(to: &text)
    }
  }

  private func write(_ run: ScenarioReport, to text: inout StyledText) {
    let details = [scenarioTitle(clipped(run.name)), "seed \(report.seed)", "--logs \(report.logs.rawValue)"]
    text.title(clipped(graph.name), details)
    text.warn(ofWeakened: graph.weakened)
    let load = run.trace.isEmpty ? run.load : nil
    if let load {
      text.add("load   ", .muted)
      text.line("\(load.load): \(thousands(load.triggers)) triggers")
    }
    for fault in run.faults {
      text.add(fault.isHold ? "hold   " : "fault  ", .muted)
      text.line(fault.text)
    }
    text.line()
    TraceText(run.trace + run.recoveryTrace).write(to: &text)
    if !run.trace.isEmpty { text.line() }
    if let race = run.race { RaceTable(race).write(to: &text) }
    if let load = run.load, run.trace.isEmpty || run.overloadSpan != nil || load.backlog != nil {
      LoadSummary(load: load).write(to: &text)
    }
    let declarer = report.command == .replay ? "saved run" : "file"
    let epilogue = Epilogue(run, declaredBy: declarer, isTrusted: graph.replay?.holds ?? true)
    text.paragraph(epilogue.sentences.joined(separator: " "))
    text.line()
    let unfinished = run.progress.filter { !$0.isComplete }
    if !unfinished.isEmpty, load == nil, run.overloadSpan == nil {
      text.line("Unfinished work:", .muted)
      ProgressText(workflows: unfinished).write(to: &text)
      text.line()
    }
    text.row("implied", graph.expectations.originWords, .muted)
    let alike = run.requests.grouped(by: \.words)
    for (position, same) in alike.enumerated() {
      let count = same.reduce(0) { $0 + $1.count }
      let number = count == 1 && alike.count == 1 ? "" : "\(thousands(count)) "
      text.row(position == 0 ? "result" : "", [number + same[0].words], same[0].result == .done ? .good : .warning)
    }
  }

  /// The anomalies of a run or, if it fails without one, the reason.
  private func result(of run: ScenarioReport) -> String {
    let later = run.anomalies.filter { $0.account?.recovery == .appeared }.map(\.code).withoutRepeats
    let parts = [words(of: run.outcome), "after the recovery " + words(of: later)]
    if !later.isEmpty { return parts.dropFirst(run.outcome.isEmpty ? 1 : 0).joined(separator: "; ") }
    if let mismatch = run.mismatches.first { return "not the declared `\(mismatch.key)`" }
    if run.hasUnexplainedLoss { return words(of: Set(run.outcome + [.lost]).sorted()) }
    if !run.outcome.isEmpty { return parts[0] }
    if run.passed { return "no anomaly" }
    if let fault = run.unstruck.first { return fault.isRedrive ? "nothing to redrive" : "a fault was never injected" }
    if let expected = run.expected, !expected.isEmpty { return "the declared \(words(of: expected)) did not occur" }
    return run.violated.isEmpty ? "no anomaly" : counted(run.violated.count, "broken expectation")
  }

  private func write(_ replay: ReplayReport, to text: inout StyledText) {
    if replay.isExact {
      let hashes = counted(replay.hashes, "state hash", "state hashes")
      text.line("The same run: \(counted(replay.steps, "step")), \(hashes) equal.", .good)
      return
    }
    if let rerun = replay.rerun {
      let verdict = rerun.hasSameOutcome ? "The same outcome by different steps" : "Not the same run in this version"
      let clauses = rerun.obstacles + ["it was \(rerun.before.words), and is \(rerun.now.words)"]
      text.paragraph("\(verdict): \(clauses.joined(separator: "; ")).", replay.holds ? .good : .bad)
      return
    }
    let place = replay.divergedAt.map { " at step \($0)" } ?? ""
    text.paragraph("Not the same run: it differs\(place). \(replay.difference ?? "")", .bad)
  }
}

/// Names a run in a title. A run with faults and no scenario is stored under the name `faults`.
package func scenarioTitle(_ name: String) -> String { name == "faults" ? "with injected faults" : "scenario \(name)" }
