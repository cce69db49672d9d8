import Checking
import Documents
import Primitives
import ProgressGraph
import Properties
public import Results

/// A report as one JSON object, `headway.report/1`: the contract of docs/json.md.
public enum ReportJSON {
  public static func bytes(of report: Report) -> [UInt8] {
    JSONWriter.document(schema: "headway.report/1") { writer in
      writer.field("command", report.command.rawValue)
      writer.field("seed", report.seed)
      writer.field("logs", report.logs.rawValue)
      writer.field("complete", report.isComplete)
      writer.field("verdict", report.verdict.rawValue)
      if !report.rulesOff.isEmpty { writer.words("rulesOff", report.rulesOff) }
      if report.hasInfrastructure { write(inputsOf: report, to: &writer) }
      writer.list("graphs", report.graphs) { writer, graph in
        write(graph, of: report, to: &writer)
      }
    }
  }

  private static func write(inputsOf report: Report, to writer: inout JSONWriter) {
    writer.field("strict", report.isStrict)
    writer.field("allRead", report.isAllRead)
    writer.field("allDeployed", report.graphs.allSatisfy { $0.notes(on: .undeployed).isEmpty })
    writer.list("skipped", report.skipped) { writer, input in
      writer.field("path", input.path)
      writer.field("reason", input.reason)
      writer.field("help", input.hint)
      if input.isKnown { writer.field("known", true) }
    }
  }

  /// The fields that say what a design was read from; none for a graph file.
  static func write(inputOf graph: GraphReport, to writer: inout JSONWriter) {
    guard let summary = graph.imported else { return }
    writer.object("input") { writer in
      writer.words("formats", summary.formats.map(\.rawValue))
      writer.words("files", summary.files)
      writer.field("resources", summary.resourceCount)
    }
    writer.field("allRead", graph.isAllRead)
    writer.field("allDeployed", graph.notes(on: .undeployed).isEmpty)
    writer.field("nothingToCheck", graph.hasNothingToCheck)
  }

  private static func write(_ graph: GraphReport, of report: Report, to writer: inout JSONWriter) {
    writer.field("file", graph.file)
    writer.field("name", graph.name)
    writer.field("verdict", graph.verdict(failOn: report.failOn).rawValue)
    write(inputOf: graph, to: &writer)
    write(citationsOf: graph, to: &writer)
    writer.weakened(graph.weakened)
    writer.words("checks", graph.checks.map(\.rawValue))
    writer.list("diagnostics", graph.diagnostics) { write($1, to: &$0) }
    writer.list("findings", Array((graph.findings + graph.violationFindings).enumerated())) { writer, entry in
      write(finding: entry.element, to: &writer)
      write(dependencesOf: entry.element, in: graph, to: &writer)
      if let evidence = graph.evidence(ofFinding: entry.offset) { writer.fields(of: evidence) }
    }
    if let spans = graph.spans { writer.object("spans") { $0.fields(of: spans) } }
    writer.list("scenarios", graph.scenarios) { write($1, to: &$0) }
    writer.object("search", of: graph.search) { write($1, to: &$0) }
    writer.list("expectations", graph.expectations) { writer, expectation in
      writer.field("name", expectation.name)
      writer.field("holds", expectation.holds)
      writer.field("violatedBy", expectation.violatedBy)
      if let field = expectation.field { writer.field("by", field) }
      writer.field("scenario", expectation.scenario)
      writer.field("state", expectation.holds ? "held" : expectation.isBroken ? "broken" : "not judged")
      if let reason = expectation.notJudged { writer.field("reason", reason) }
    }
    writer.list("sometimes", graph.sometimes) { writer, sometimes in
      writer.field("name", sometimes.name)
      writer.field("reached", sometimes.isReached)
    }
    writer.list("budgets", graph.budgets) { write($1, to: &$0) }
    if let coverage = graph.coverage {
      writer.object("coverage") { writer in
        for part in coverage.parts {
          writer.object(part.name) { writer in
            writer.field("reached", part.reached)
            writer.field("total", part.total)
            writer.words("missing", part.missing)
            if part.name == "steps", !coverage.afterFault.isEmpty { writer.words("afterFault", coverage.afterFault) }
          }
        }
      }
    }
    if !graph.regressions.isEmpty {
      writer.list("regressions", graph.regressions) { write($1, to: &$0) }
    }
    if let replay = graph.replay {
      writer.object("replay") { write(replay, to: &$0) }
    }
    write(problemsOf: graph, in: report, to: &writer)
    if !graph.allAssumptions.isEmpty { writer.words("assumptions", graph.allAssumptions) }
    guard let limits = graph.limits else { return }
    writer.fields(of: limits, on: graph.file, in: report)
    writer.incidents(graph.search?.incidents ?? [], on: graph.file, in: report)
  }

  private static func write(problemsOf graph: GraphReport, in report: Report, to writer: inout JSONWriter) {
    writer.list("problems", graph.problems.filter { $0.severity != .note }) { writer, problem in
      writer.field("code", problem.code)
      writer.field("severity", problem.severity.rawValue)
      writer.field("subject", problem.subject)
      writer.field("place", problem.place)
      write(problem.span?.code, to: &writer)
      writer.field("cause", problem.cause?.rawValue)
      writer.field("shownBy", problem.witness?.index)
      writer.field("suppressed", !problem.isOpen)
      if problem.harmfulDefault != nil { writer.field("help", problem.help) }
      if let advice = problem.advice { writer.object("advice") { $0.fields(of: advice) } }
      if let command = problem.trialCommand { writer.field("command", command) }
    }
    writer.list("entries", graph.numberedEntries) { write($1, to: &$0) }
    writer.list("excused", graph.excused) { writer, excused in
      writer.field("expectation", excused.excuse.expectation)
      writer.field("kind", excused.excuse.kind?.rawValue ?? "outcome")
      writer.field("reason", excused.excuse.reason)
      writer.words("faults", excused.run.faults.texts)
      if report.command == .check { writer.field("command", excused.run.command("lab", on: graph.file, in: report)) }
    }
  }

  static func write(_ entry: ReportEntry, to writer: inout JSONWriter) {
    let lead = entry.lead
    writer.field("code", lead.code)
    writer.field("severity", lead.severity.rawValue)
    writer.field("headline", lead.title)
    writer.field("blame", entry.kind?.rawValue)
    writer.field("cause", entry.cause?.rawValue)
    writer.words(
      "places",
      [lead.place] + entry.otherPlaces.map { "\($0.span.file ?? lead.design):\($0.span.line):\($0.span.column)" })
    writer.field("remedy", lead.usualRemedy ?? lead.hint)
    writer.field("shownBy", lead.witness?.index)
    writer.numbers("problems", entry.members.map(\.position))
  }

  static func write(_ diagnostic: Diagnostic, to writer: inout JSONWriter) {
    writer.field("code", diagnostic.code)
    writer.field("severity", diagnostic.severity.rawValue)
    writer.field("message", diagnostic.message)
    if let file = diagnostic.span.file { writer.field("file", file) }
    if let topic = diagnostic.topic {
      writer.field("topic", topic.rawValue)
      writer.field("help", diagnostic.hint)
    }
    if diagnostic.isGuess { writer.field("guess", true) }
    if diagnostic.isKnown { writer.field("known", true) }
    write(diagnostic.span, to: &writer)
  }

  private static func write(_ span: SourceSpan, to writer: inout JSONWriter) {
    writer.field("line", span.line)
    writer.field("column", span.column)
    writer.field("endLine", span.endLine)
    writer.field("endColumn", span.endColumn)
  }

  private static func write(finding: Diagnostic, to writer: inout JSONWriter) {
    writer.field("rule", finding.code)
    writer.field("severity", finding.severity.rawValue)
    writer.field("subject", finding.subject)
    writer.field("message", finding.message)
    writer.field("line", finding.span.line)
    writer.field("column", finding.span.column)
    writer.field("suppressed", finding.isSuppressed)
    writer.field("endLine", finding.span.endLine)
    writer.field("endColumn", finding.span.endColumn)
    if finding.isGuess { writer.field("guess", true) }
    if finding.isKnown { writer.field("known", true) }
    if let file = finding.span.file { writer.field("file", file) }
    write(finding.span.code, to: &writer)
    if let because = finding.because { writer.field("because", because) }
    if let shownBy = finding.shownBy { writer.field("shownBy", shownBy) }
    if finding.related.isEmpty { return }
    writer.list("related", finding.related) { writer, related in
      writer.field("message", related.message)
      if let file = related.span.file { writer.field("file", file) }
      write(related.span, to: &writer)
    }
  }

  private static func write(_ scenario: ScenarioReport, to writer: inout JSONWriter) {
    writer.field("name", scenario.name)
    writer.words("faults", scenario.faults.texts)
    writer.words("outcome", scenario.outcome.map(\.rawValue))
    if scenario.hasUnexplainedLoss { writer.words("unexplained", [AnomalyCode.lost.rawValue]) }
    if let expected = scenario.expected {
      writer.words("expected", expected.map(\.rawValue))
    } else {
      writer.null("expected")
    }
    writer.field("passed", scenario.passed)
    if scenario.isKnown { writer.field("known", true) }
    writer.words("violated", scenario.violated)
    writer.list("anomalies", scenario.anomalies) { writer, anomaly in
      writer.field("code", anomaly.code.rawValue)
      writer.field("subject", anomaly.subject)
      writer.field("key", anomaly.key)
      writer.field("count", anomaly.count)
      writer.field("step", anomaly.step)
      if let history = anomaly.account?.history { writer.words("history", history) }
      if let role = anomaly.account?.recovery { writer.field("recovery", role.rawValue) }
    }
    writer.field("failed", scenario.failed)
    writer.field("steps", scenario.steps)
    if let step = scenario.recoveryStep { writer.field("recoveryAfter", step) }
    writer.field("complete", scenario.isComplete)
    writer.field("endless", scenario.isEndless)
    writer.words("unstruck", scenario.unstruck.texts)
    writer.field(hash: "stateHash", scenario.stateHash)
    writer.progress(scenario.progress)
    writer.results(scenario.requests)
    if !scenario.mismatches.isEmpty {
      writer.list("mismatches", scenario.mismatches) { writer, mismatch in
        writer.field("key", mismatch.key)
        writer.field("declared", mismatch.declared)
        writer.field("actual", mismatch.actual)
      }
    }
    if let load = scenario.load { writer.object("load") { $0.fields(of: load) } }
  }

  private static func write(_ search: SearchReport, to writer: inout JSONWriter) {
    writer.field("faults", search.faults)
    writer.field("runs", search.runs)
    writer.field("actions", search.actions)
    writer.field("states", search.states)
    writer.field("complete", search.isComplete)
    if let gap = search.gap { writer.field("gap", gap) }
    writer.field("depth", search.depth.rawValue)
    if let stop = search.rounds.stop {
      writer.field("stoppedBy", stop.rawValue)
      writer.words("roundsLeft", search.rounds.left.map(\.rawValue))
    }
    if let sections = search.sections {
      writer.field("sections", sections)
      // No section is too large to be searched, but released reports have the field.
      writer.field("skippedSections", 0)
    }
    if let length = search.maxOutage { writer.field("maxOutage", length) }
    if let gaps = search.outageGaps, !gaps.isEmpty { writer.words("outageGaps", gaps) }
    if search.represented > 0 { writer.field("represented", search.represented) }
    writer.list("omitted", search.omissions.entries) { writer, omitted in
      writer.field("reason", omitted.reason.rawValue)
      writer.field("count", omitted.count)
      writer.field("soundness", omitted.reason.soundness.rawValue)
    }
    writer.list("violations", search.violations) { writer, violation in
      writer.field("code", violation.code.rawValue)
      writer.field("subject", violation.subject)
      writer.words("expectations", violation.expectations)
      if let history = violation.account?.history { writer.words("history", history) }
      if let role = violation.account?.recovery { writer.field("recovery", role.rawValue) }
      if !violation.alike.isEmpty { writer.words("alike", violation.alike) }
      writer.words("faults", violation.faults.texts)
      if let load = violation.load { writer.field("load", load) }
      if let same = violation.same { writer.words("same", same) }
      if let starts = violation.starts { writer.words("starts", starts) }
      RunFileJSON.write(violation.choices, to: &writer)
      writer.field("steps", violation.steps)
      writer.field("declared", violation.isDeclared)
      if violation.isKnown { writer.field("known", true) }
      if let worsening = violation.worsening { writer.field("worse", worsening.words) }
      if let ending = violation.ending {
        writer.field("accepted", ending.isAccepted)
        writer.field("endsAt", ending.node)
      }
      writer.field("run", violation.run)
      if let seed = violation.seed { writer.field("seed", seed) }
      if violation.isRandom == true { writer.field("random", true) }
    }
    writer.list("observed", search.observed) { writer, observed in
      writer.field("code", observed.code.rawValue)
      writer.field("count", observed.count)
    }
    if let races = search.races {
      writer.object("races") { writer in
        writer.field("orders", races.orders)
        writer.field("holds", races.holds)
        if let holds = races.holdsAfterFault { writer.field("holdsAfterFault", holds) }
      }
    }
    if let runs = search.randomRuns { writer.field("randomRuns", runs) }
    if search.seeds > 0 { writer.field("seeds", search.seeds) }
    if let interleavings = search.interleavings {
      writer.object("interleavings") { write(interleavings, to: &$0) }
    }
  }

  private static func write(_ interleavings: InterleavingReport, to writer: inout JSONWriter) {
    writer.field("states", interleavings.states)
    writer.field("distinctStates", interleavings.distinctStates)
    writer.field("depth", interleavings.depth)
    writer.field("ends", interleavings.ends)
    writer.field("crashes", interleavings.crashes)
    writer.field("complete", interleavings.bound == nil)
    writer.field("bound", interleavings.bound?.words)
    writer.words("approximations", interleavings.approximations)
  }

  private static func write(_ regression: RegressionReport, to writer: inout JSONWriter) {
    writer.field("run", regression.run)
    writer.field("state", regression.state.rawValue)
    writer.words("codes", regression.codes.map(\.rawValue))
    writer.field("declared", regression.isDeclared)
    if regression.isKnown { writer.field("known", true) }
  }

  private static func write(_ budget: BudgetReport, to writer: inout JSONWriter) {
    writer.field("name", budget.name)
    writer.field("value", budget.value)
    writer.field("limit", budget.limit)
    if let holds = budget.holds { writer.field("holds", holds) } else { writer.null("holds") }
  }

  private static func write(_ replay: ReplayReport, to writer: inout JSONWriter) {
    writer.field("exact", replay.isExact)
    writer.field("steps", replay.steps)
    writer.field("hashes", replay.hashes)
    writer.field("divergedAt", replay.divergedAt)
    writer.field("difference", replay.difference)
    writer.field("engine", replay.engine)
    if let rerun = replay.rerun {
      writer.field("sameOutcome", rerun.hasSameOutcome)
      writer.column("obstacles", rerun.obstacles)
    }
  }
}
