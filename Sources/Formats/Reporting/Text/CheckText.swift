import Primitives
import ProgressGraph
import Results
import Text

/// One graph of `check -v`: what ran, scenarios, search and expectations, then every failure with its trace.
struct CheckText {
  let graph: GraphReport
  let report: Report

  /// Lines of a trace among others; `headway run` tells the whole of it.
  private static let traceLimit = 80

  func write(to text: inout StyledText) {
    let verdict = graph.verdict(failOn: report.failOn)
    text.add(clipped(graph.name), .strong)
    text.add("  \(graph.file)  ", .muted)
    let word = graph.verdictWord(failOn: report.failOn)
    text.line(word.text, word.ink)
    if !graph.weakened.isEmpty {
      row("WEAKENED", graph.weakened.map(\.clippedWords).joined(separator: ", "), .bad, to: &text)
    }
    row("checked", ReportText.parts(of: graph, command: report.command), to: &text)
    if !graph.reservationWords.isEmpty {
      row("but", graph.reservationWords.joined(separator: "; "), .warning, to: &text)
    }
    if verdict == .pass, graph.isOnPlatform == true { writeWarnings(to: &text) }
    writeExcused(to: &text)
    writeRegressions(to: &text)
    writeScenarios(to: &text)
    if let search = graph.search, graph.imported == nil { write(search, to: &text) }
    writeExpectations(to: &text)
    writeBudgets(to: &text)
    if let fix = graph.fixWords(failOn: report.failOn) { row("fix", fix, .good, to: &text) }
    let hasProblems =
      !graph.diagnostics.isEmpty || graph.findings.contains { !$0.isSuppressed }
      || graph.scenarios.contains { !$0.passed } || !(graph.search?.violations.isEmpty ?? true)
    if hasProblems { text.line() }
    ReportText.write(problemsOf: graph, to: &text)
    for scenario in graph.scenarios where !scenario.passed && !scenario.isKnown { write(failed: scenario, to: &text) }
    for violation in graph.search?.violations ?? [] where !violation.isDeclared && !violation.isKnown {
      write(violation, to: &text)
    }
    // The readers of a template look for its findings first, and know no terms of the search yet.
    if let search = graph.search, graph.imported != nil, !graph.hasNothingToCheck { write(search, to: &text) }
  }

  // MARK: The block

  private func row(_ label: String, _ words: String, _ ink: Ink = .plain, to text: inout StyledText) {
    text.blanks(2)
    text.add(label, padded: 11, .muted)
    text.hanging(words, indent: 13, ink)
  }

  /// Most findings in a template are warnings, and PASS above them needs a word.
  private func writeWarnings(to text: inout StyledText) {
    let count = graph.problems.count { $0.severity == .warning && $0.excuse == nil }
    guard count > 0 else { return }
    row(
      "note", "\(counted(count, "warning")); only errors fail, unless you pass --fail-on warning", .warning, to: &text)
  }

  /// What is accepted is counted in every report, so that nobody forgets it.
  private func writeExcused(to text: inout StyledText) {
    func write(_ label: String, _ noun: String, _ codes: [String], _ remark: String) {
      guard !codes.isEmpty else { return }
      let distinct = enumerated(Set(codes).sorted())
      row(label, "\(counted(codes.count, noun)) of \(distinct); \(remark)", .muted, to: &text)
    }
    write("waived", "finding", graph.findings.filter(\.isSuppressed).map(\.code), "reasons are under `allow`")
    write("known", "problem", graph.problems.filter(\.isKnown).map(\.code), "all in the baseline")
  }

  private func writeRegressions(to text: inout StyledText) {
    for regression in graph.regressions {
      let codes = words(of: regression.codes)
      switch regression.state {
      case .failing where regression.isDeclared: row("saved", "\(regression.run) shows \(codes), declared", to: &text)
      case .failing where regression.isKnown: row("saved", "\(regression.run) shows \(codes), known", to: &text)
      case .failing: row("saved", "\(regression.run) still shows \(codes)", .bad, to: &text)
      case .fixed: row("saved", "\(regression.run) is fixed: it breaks no expectation now", .good, to: &text)
      case .stale: row("saved", "\(regression.run) is stale: see below", .warning, to: &text)
      case .unreadable: row("saved", "\(regression.run) cannot be read: see below", .bad, to: &text)
      case .open: row("saved", "\(regression.run) was not replayed to its end", .warning, to: &text)
      }
    }
  }

  private func writeScenarios(to text: inout StyledText) {
    let names = graph.scenarios.map { displayWidth(clipped($0.name)) }.max() ?? 0
    let outcomes = graph.scenarios.map { words(of: $0.outcome).utf8.count }.max() ?? 0
    let judgements = graph.scenarios.map { displayWidth(judgement(of: $0)) }.max() ?? 0
    for scenario in graph.scenarios {
      text.blanks(2)
      let (word, ink) = mark(of: scenario)
      text.add(word, padded: 11, ink)
      text.add(clipped(scenario.name), padded: names + 2)
      text.add(words(of: scenario.outcome), padded: outcomes + 2, scenario.outcome.isEmpty ? .muted : .strong)
      text.add(judgement(of: scenario), padded: judgements + 2)
      text.line(counted(scenario.steps, "step"), .muted)
    }
  }

  private func mark(of scenario: ScenarioReport) -> (String, Ink) {
    if !scenario.passed { return scenario.isKnown ? ("known", .muted) : ("FAIL", .bad) }
    return scenario.isComplete ? ("ok", .good) : ("open", .warning)
  }

  private func judgement(of scenario: ScenarioReport) -> String {
    guard let expected = scenario.expected else {
      if scenario.passed { return "breaks no expectation" }
      return scenario.violated.isEmpty ? "its fault was never injected" : "breaks \(enumerated(scenario.violated))"
    }
    if !scenario.unstruck.isEmpty { return "its fault was never injected" }
    return scenario.passed ? "as declared" : "declared: \(words(of: expected))"
  }

  private func write(_ search: SearchReport, to text: inout StyledText) {
    let isExplained = search.leavesOutRounds || search.isEndless
    let reason = isExplained ? "" : ": a bound was reached first"
    let end = search.isComplete ? "complete" : "NOT complete\(reason)"
    let isRestless = search.violations.contains { $0.faults.isEmpty && $0.expectations.contains("settles") }
    if search.isEndless || isRestless {
      row("search", "a run without faults never settles, so no fault was injected into it", .warning, to: &text)
    }
    if search.leavesOutRounds, let gap = search.gap { row("search", gap, .warning, to: &text) }
    row(
      "search", "\(counted(search.runs, "run")) \(search.faultWords), \(counted(search.states, "state")), \(end)",
      search.isComplete ? .plain : .warning, to: &text)
    if let races = search.raceWords { row("races", races, search.races?.holds == nil ? .plain : .warning, to: &text) }
    if let sections = search.sections {
      let which = graph.searchesForEvidence ? "those with a finding ran separately" : "each ran separately"
      row("sections", "\(sections); \(which); --every-fault runs the whole", to: &text)
    }
    if let length = search.maxOutage {
      row("outages", "none longer than \(length) was tried (`max_outage`)", to: &text)
    }
    for (position, omitted) in search.omissions.entries.enumerated() {
      let soundness = omitted.reason.soundness
      row(
        position == 0 ? "left out" : "", "\(soundness.rawValue): \(omitted.words)",
        soundness == .incomplete ? .warning : .muted, to: &text)
    }
    if search.seeds > 0 { row("random", "\(counted(search.seeds, "schedule")) of random faults among them", to: &text) }
    if let interleavings = search.interleavings { write(interleavings, to: &text) }
    if let coverage = graph.coverage { write(coverage, to: &text) }
    for violation in search.violations where violation.isDeclared && violation.isEvidence != true {
      row(
        "declared",
        "\(violation.code.rawValue) of \(clipped(violation.subject)) in \(counted(violation.steps, "step")): "
          + (search.races == nil ? enumerated(violation.faults.texts) : violation.causeWords),
        .muted, to: &text)
    }
    if !search.observed.isEmpty {
      let seen = search.observed.map { "\($0.code.rawValue) in \(counted($0.count, "run"))" }
      row("also seen", enumerated(seen) + ", breaking no expectation", .muted, to: &text)
      for anomaly in search.observed { row("", AnomalyGuide.definition(of: anomaly.code.rawValue), .muted, to: &text) }
    }
  }

  private func write(_ interleavings: InterleavingReport, to text: inout StyledText) {
    let faults = interleavings.crashes == 0 ? "no fault" : "at most one crash"
    let end = interleavings.bound.map { "NOT complete: \($0.words)" } ?? "complete"
    row(
      "explored",
      "\(counted(interleavings.distinctStates, "state")), up to \(counted(interleavings.depth, "action")) deep, "
        + "\(counted(interleavings.ends, "final state")), \(faults), \(end)",
      interleavings.bound == nil ? .plain : .warning, to: &text)
    row("assumes", enumerated(interleavings.approximations), .muted, to: &text)
  }

  /// Counts, and names where they are few.
  private func write(_ coverage: CoverageReport, to text: inout StyledText) {
    var coverage = coverage
    // On a platform, journals and replicas are not the team's to test.
    if graph.isOnPlatform == true { coverage.parts.removeAll { ["halfPoints", "faultKinds"].contains($0.name) } }
    row("reached", coverage.words, to: &text)
    for part in coverage.parts where !part.missing.isEmpty {
      row("missed", "\(part.noun): \(abridged(part.missing))", .muted, to: &text)
    }
  }

  private func writeExpectations(to text: inout StyledText) {
    guard !graph.expectations.isEmpty else { return }
    let broken = graph.expectations.filter(\.isBroken).map { clipped($0.name) }
    let (total, held) = (graph.expectations.count, graph.expectations.count(where: \.holds))
    guard held < total else {
      return row("expected", total == 1 ? "the one expectation holds" : "all \(total) expectations hold", to: &text)
    }
    var parts = ["\(held) of \(total) expectations hold"]
    if graph.unjudgedCount > 0 { parts.append("\(graph.unjudgedCount) not tested") }
    if !broken.isEmpty { parts.append("broken: \(broken.joined(separator: ", "))") }
    row("expected", parts.joined(separator: "; "), to: &text)
    for words in graph.unjudgedWords { row("not tested", words, .warning, to: &text) }
  }

  private func writeBudgets(to text: inout StyledText) {
    for budget in graph.budgets {
      let limit = "limit \(figure(budget.limit))"
      guard let value = budget.value, let holds = budget.holds else {
        row("budget", "\(budget.name): not evaluated, \(limit)", .warning, to: &text)
        continue
      }
      let verdict = holds ? "" : budget.isWaived ? ", exceeded and waived" : ", exceeded"
      row("budget", "\(budget.name): \(figure(value)), \(limit)\(verdict)", holds ? .plain : .bad, to: &text)
    }
  }

  /// Four places behind the point: enough for four nines.
  private func figure(_ value: Double) -> String {
    guard value.isFinite else { return "unbounded" }
    return value == value.rounded() ? "\(Int(value))" : "\((value * 10_000).rounded() / 10_000)"
  }

  // MARK: Failures

  private func write(failed scenario: ScenarioReport, to text: inout StyledText) {
    Excerpt(
      severity: .error, code: scenario.complaintCode, message: scenario.complaint, file: graph.file,
      span: scenario.complaintSpan,
      notes: [
        Excerpt.Note(label: "again", text: commands.command("run", showing: scenario), isCommand: true)
      ]
    ).write(to: &text)
    if scenario.trace.isEmpty, let load = scenario.load {
      LoadSummary(load).write(to: &text)
    } else {
      write(scenario.trace, to: &text)
    }
    if let race = scenario.race { RaceTable(race).write(to: &text, indent: 2) }
    text.paragraph(Epilogue(scenario).sentences.joined(separator: " "), indent: 2)
    text.line()
  }

  private func write(_ violation: ViolationReport, to text: inout StyledText) {
    var notes = [
      Excerpt.Note(
        label: "seen",
        text: "reached in \(counted(violation.steps, "step")) (\(origin(of: violation))): \(cause(of: violation))")
    ]
    if !violation.alike.isEmpty {
      notes.append(Excerpt.Note(label: "also", text: "with the same structure: \(abridged(violation.alike))"))
    }
    let command = commands.command("run", showing: violation)
    notes.append(Excerpt.Note(label: violation.run == nil ? "again" : "replay", text: command, isCommand: true))
    if let advice = violation.advice { notes.append(Excerpt.Note(label: "help", text: advice.help)) }
    Excerpt(
      severity: .error, code: violation.code.rawValue, message: violation.complaint, file: graph.file,
      span: violation.span, notes: notes
    ).write(to: &text)
    if let race = violation.race { RaceTable(race).write(to: &text, indent: 2) }
    write(violation.trace, to: &text)
  }

  private func write(_ trace: [TraceEvent], to text: inout StyledText) {
    guard !trace.isEmpty else { return }
    TraceText(trace, indent: 2, limit: Self.traceLimit).write(to: &text)
    text.line()
  }

  private func origin(of violation: ViolationReport) -> String {
    violation.path == nil ? "seed \(violation.seed ?? report.seed)" : "one interleaving"
  }

  private func cause(of violation: ViolationReport) -> String {
    if violation.path != nil {
      let order = "messages and steps in this order"
      return violation.faults.isEmpty ? order : "\(enumerated(violation.faults.texts)), with \(order)"
    }
    return violation.raceWords ?? RunCauses(violation.faults).words
  }

  private var commands: RunCommands { RunCommands(graph: graph, report: report) }
}
