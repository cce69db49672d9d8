import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// The labelled rows of a check: what the design survives, and what is broken, known, checked and not checked.
struct CheckRows {
  let graphs: [GraphReport]
  let problems: [Problem]
  let report: Report
  /// True for `-v`, which prints one design at a time.
  let isFull: Bool
  /// True below a long list of failures, which leaves the expectations, assumptions and most gaps to `-v`.
  var isBrief = false

  /// In characters: one line, with the count of the others.
  private static let longestBriefGaps = 74

  private var checked: [GraphReport] { graphs.filter { !$0.hasNothingToCheck } }
  private var namesDesigns: Bool { !isFull && graphs[0].imported != nil && report.graphs.count > 1 }

  func write(to text: inout StyledText) {
    if isFull { writeDetails(of: graphs[0], to: &text) }
    if graphs.count == 1, isFull || graphs[0].verdict(failOn: report.failOn) == .pass {
      SurvivalText(graph: graphs[0], report: report, isFull: isFull).write(to: &text)
    }
    text.row("timeouts", parts { $0.search?.retriedCall.map { [$0.words] } ?? [] }, .warning)
    text.row("WEAKENED", parts { $0.weakened.map(\.clippedWords) }, .bad)
    if !isBrief {
      text.row("broken", parts(broken), .bad)
      text.row("implied", parts { $0.expectations.originWords }, .muted)
    }
    let upgrade = problems.contains { $0.code == Lab.otherReleaseCode } ? " or due to the upgrade" : ""
    let permitted = known(\.isWaived, "under `allow` or `tolerate`") + known(\.isKnown, "in the baseline" + upgrade)
    text.row("known", parts(declared) + permitted, parts(declared).isEmpty ? .muted : .warning)
    if isFull {
      writeExcused(to: &text)
      text.row("also seen", parts(alsoSeen), .muted)
    }
    text.row("fixed", parts { $0.regressions.filter { $0.state == .fixed }.map { "the saved run \($0.run)" } }, .good)
    if !isBrief { text.row("assumes", parts { $0.assumptions(failOn: report.failOn) }) }
    text.row("not checked", isBrief ? briefGaps : gaps + adviceGaps, .warning)
    text.row("checked", checked.isEmpty || briefExtent != nil ? [] : [extent], .muted)
    let fixable = graphs.filter { $0.fix != nil && $0.verdict(failOn: report.failOn) == .fail }.map(\.file)
    guard let first = fixable.first else { return }
    // The cited code still has to be confirmed.
    let subject = graphs.contains { $0.sources?.contains { $0.state != .confirmed } == true } ? "its runs" : "it"
    let level = report.failOn == .error ? "" : " --fail-on \(report.failOn.rawValue)"
    let others = fixable.count > 1 ? ["likewise \(enumerated(Array(fixable.dropFirst()), limit: 4))"] : []
    text.row("fix", ["`headway fix \(quotedPath(first))\(level)` has edits that make \(subject) pass"] + others, .good)
  }

  /// Stands for the row `checked` where lines are scarce; nil where that row is written.
  var briefExtent: String? {
    guard isBrief, report.graphs.count == 1, let search = graphs[0].search else { return nil }
    return counted(search.runs, "run") + logsAndSeed
  }

  // MARK: At every level of detail

  private func parts(_ words: (GraphReport) -> [String]) -> [String] {
    checked.flatMap { graph in words(graph).map { namesDesigns ? "\($0) in \(graph.file)" : $0 } }
  }

  private func list(_ names: [String]) -> [String] {
    names.isEmpty ? [] : [names.map { clipped($0) }.joined(separator: ", ")]
  }

  private func broken(in graph: GraphReport) -> [String] {
    let scenarios = graph.scenarios.filter { !$0.passed && !$0.isKnown }.map(\.name)
    return list(graph.expectations.filter(\.isBroken).map(\.name))
      + list(scenarios).map { (scenarios.count == 1 ? "scenario " : "scenarios ") + $0 }
  }

  private func declared(in graph: GraphReport) -> [String] {
    let declared = problems.filter { $0.suppression == .declared && $0.design == graph.file }
    let damages = declared.map { $0.headline + likewise($0.violation?.alike ?? []) }
    return damages.isEmpty ? [] : [damages.joined(separator: "; ") + ", by the `outcome` of a scenario"]
  }

  private func known(_ isKnown: (Problem) -> Bool, _ how: String) -> [String] {
    let known = problems.filter(isKnown)
    let codes = Set(known.map(\.code)).sorted().joined(separator: ", ")
    return known.isEmpty ? [] : ["\(known.count) \(how) (\(codes))" + report.failureWords(among: known)]
  }

  /// Expectations that are excused for the same reason in the same run share a row.
  private func writeExcused(to text: inout StyledText) {
    let all = checked.flatMap { graph in
      graph.excused.map { (excuse: $0.excuse, command: $0.run.command("lab", on: graph.file, in: report)) }
    }
    for (position, row) in all.grouped(by: { [$0.excuse.reason, $0.command] }).enumerated() {
      text.row(position == 0 ? "excused" : "", [row.map(\.excuse).words(limit: .max)], .warning)
      text.line(row[0].command, indent: StyledText.rowIndent + 2, .muted)
    }
  }

  private func alsoSeen(in graph: GraphReport) -> [String] {
    let seen = (graph.search?.observed ?? []).map { "\($0.code.rawValue) in \(counted($0.count, "run"))" }
    guard !seen.isEmpty else { return [] }
    return ["\(enumerated(seen)), without failing the check"]
  }

  private var gaps: [String] {
    let all = checked.flatMap { graph in graph.gaps(for: report.command).map { (words: $0, file: graph.file) } }
    guard namesDesigns else { return all.map(\.words) }
    func topic(_ words: String) -> String { String(words.prefix { $0 != ":" }) }
    return all.grouped { topic($0.words).pattern }.map { alike in
      guard alike.count > 1 else { return "\(alike[0].words) in \(alike[0].file)" }
      return "\(topic(alike[0].words)) in \(alike[0].file), and likewise in \(alike.count - 1) more"
    }
  }

  private var briefGaps: [String] {
    let search = graphs[0].search
    let all = (gaps + adviceGaps).map { gap in gap == search?.roundsLeftWords ? search?.earlyStopWords ?? gap : gap }
    var length = 0
    let fitting = all.prefix { gap in
      length += gap.count + 2
      return length <= Self.longestBriefGaps
    }
    let shown = fitting.isEmpty ? all.prefix(1) : fitting
    return shown + (shown.count < all.count ? ["\(all.count - shown.count) more (-v)"] : [])
  }

  /// With `-v`, each entry says this of its own advice.
  private var adviceGaps: [String] {
    let advised = problems.filter(\.isOpen).compactMap(\.advice).filter { !$0.remedies.isEmpty }
    return isFull || advised.allSatisfy(\.coversEveryFault) ? [] : ["some advised edits under other faults"]
  }

  private var extent: String {
    let checked = checked
    func total(_ noun: String, _ count: (GraphReport) -> Int?) -> [String] {
      let sum = checked.compactMap(count).reduce(0, +)
      return sum > 0 ? [counted(sum, noun)] : []
    }
    var parts = [checked[0].checks.contains(.rules) ? "the design rules" : "the file"]
    parts += total("budget") { $0.budgets.count }
    guard report.command == .check else { return enumerated(parts) + "; nothing was run" }
    parts += total("scenario") { $0.scenarios.count } + total("saved run") { $0.regressions.count }
    parts += total("run") { $0.search?.runs }.map { "\($0) \(checked.compactMap(\.search)[0].faultWords)" }
    if case let random = checked.compactMap(\.search?.randomRuns).reduce(0, +), random > 0 {
      parts.append("\(random) at random")
    }
    parts += total("random run") { $0.search?.seeds }.map { "\($0) with up to four faults" }
    parts += total("state") { $0.search?.interleavings?.distinctStates }.map { "the interleavings of \($0)" }
    return enumerated(parts) + logsAndSeed
  }

  private var logsAndSeed: String { (report.logs == .ideal ? ", on ideal logs" : "") + " (seed \(report.seed))" }

  // MARK: With -v

  private func writeDetails(of graph: GraphReport, to text: inout StyledText) {
    let word = VerdictLine.word(of: graph, in: report)
    text.add(clipped(graph.name), .strong)
    text.add("  \(graph.file)  ", .muted)
    text.line(word.text, word.ink)
    writeScenarios(graph.scenarios, to: &text)
    if let search = graph.search, !graph.hasNothingToCheck { write(search, of: graph, to: &text) }
    for budget in graph.budgets {
      guard let value = budget.value, let holds = budget.holds else { continue }
      let verdict = holds ? "" : budget.isWaived ? ", exceeded and known" : ", exceeded"
      let words = "\(budget.name): \(figure(value)), limit \(figure(budget.limit))\(verdict)"
      text.row("budget", [words], holds ? .plain : .bad)
    }
  }

  private func writeScenarios(_ scenarios: [ScenarioReport], to text: inout StyledText) {
    let table = scenarios.map { [clipped($0.name), words(of: $0.outcome), judgement(of: $0)] }
    let widths = (0..<3).map { column in widest(table.map { $0[column] }) }
    for (scenario, cells) in zip(scenarios, table) {
      let (word, ink) = mark(of: scenario)
      text.add(word, padded: StyledText.rowIndent, ink)
      for (cell, width) in zip(cells, widths) { text.add(cell, padded: width + 2) }
      text.line(counted(scenario.steps, "step"), .muted)
    }
  }

  private func mark(of scenario: ScenarioReport) -> (String, Ink) {
    if !scenario.passed { return scenario.isKnown ? ("KNOWN", .muted) : ("FAIL", .bad) }
    guard scenario.isComplete else { return ("INCOMPLETE", .warning) }
    return scenario.showsFailure ? ("KNOWN", .warning) : ("PASS", .good)
  }

  private func judgement(of scenario: ScenarioReport) -> String {
    if let mismatch = scenario.mismatches.first {
      return "\(mismatch.key): \(mismatch.actual), not \(mismatch.declared)"
    }
    guard let expected = scenario.expected,
      scenario.passed || expected != scenario.outcome || !scenario.unstruck.isEmpty
    else {
      if scenario.passed { return "breaks no expectation" }
      return scenario.violated.isEmpty ? "its fault was never injected" : "breaks \(enumerated(scenario.violated))"
    }
    if !scenario.unstruck.isEmpty { return "its fault was never injected" }
    return scenario.passed ? "as declared" : "declared: \(words(of: expected))"
  }

  private func write(_ search: SearchReport, of graph: GraphReport, to text: inout StyledText) {
    let size = "\(counted(search.runs, "run")) \(search.faultWords), \(counted(search.states, "state"))"
    text.row(
      "search",
      ["\(size), \(search.isComplete ? "complete" : "NOT complete")" + (search.isBounded ? " for its depth" : "")])
    if let races = search.raceWords { text.row("races", [races]) }
    if let sections = search.sections {
      let which = graph.searchesForEvidence ? "those with a finding ran separately" : "each ran separately"
      text.row("sections", ["\(sections)", which, "--every-fault runs the whole"])
    }
    for (position, omitted) in search.omissions.entries.enumerated() {
      let soundness = omitted.reason.soundness
      let ink: Ink = soundness == .incomplete ? .warning : .muted
      text.row(position == 0 ? "left out" : "", ["\(soundness.rawValue): \(omitted.words)"], ink)
    }
    if let all = search.interleavings {
      let size = "\(counted(all.distinctStates, "state")), up to \(counted(all.depth, "action")) deep"
      let faults = all.crashes == 0 ? "no fault" : "at most one crash"
      let end = all.bound == nil ? "complete" : "NOT complete"
      text.row("explored", ["\(size), \(counted(all.ends, "final state")), \(faults), \(end)"])
      text.row("assumes", [enumerated(all.approximations)], .muted)
    }
    guard var coverage = graph.coverage else { return }
    // On a platform, journals and replicas are not the team's to test.
    if graph.isOnPlatform == true { coverage.parts.removeAll { ["halfPoints", "faultKinds"].contains($0.name) } }
    text.row("reached", [coverage.words])
    for part in coverage.parts where !part.missing.isEmpty {
      text.row("missed", ["\(part.noun): \(abridged(part.missing))"], .muted)
    }
  }

  /// Four places behind the point: enough for four nines.
  private func figure(_ value: Double) -> String {
    guard value.isFinite else { return "unbounded" }
    return value == value.rounded() ? "\(Int(value))" : "\((value * 10_000).rounded() / 10_000)"
  }
}

extension [ExpectationReport] {
  /// Where the broken ones come from that the file does not spell out.
  var originWords: [String] {
    filter(\.isBroken).grouped(by: \.origin).compactMap { alike in
      alike[0].origin.map { "\(Text.enumerated(alike.map { "`\(clipped($0.name))`" }, limit: 3)): \($0)" }
    }
  }
}

extension [ExcuseReport] {
  /// Of excuses with the same reason.
  func words(limit: Int = 4) -> String {
    "\(Text.enumerated(map { "`\(clipped($0.expectation))`" }, limit: limit)): \(self[0].reason)"
  }
}

extension StyledText {
  /// The column at which the text of a row begins.
  static let rowIndent = 13

  /// A labelled row; nothing if there are no parts.
  mutating func row(_ label: String, _ parts: [String], _ ink: Ink = .plain) {
    guard !parts.isEmpty else { return }
    add(label, padded: Self.rowIndent, .muted)
    hanging(parts.joined(separator: "; "), indent: Self.rowIndent, ink)
  }
}

extension RetriedCall {
  fileprivate var words: String {
    "without any fault, `\(clipped(caller))` times out on `\(clipped(callee))` and makes \(attempts) attempts; "
      + "check the call's `timeout` and the `concurrency` of `\(clipped(callee))`"
  }
}
