import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Decides what to report for a design imported from infrastructure files
/// (Sources/Design/Infrastructure/README.md#grades-without-expect).
///
/// An infrastructure template states no expectations. Until an overlay file adds some, simulated runs serve only as
/// evidence for design rule findings. A finding that rests on an importer's guess is at most a warning.
struct PlatformReview {
  let graph: Graph
  let sources: SourceMap
  let reading: PlatformReading

  init?(_ loaded: LoadedGraph) {
    guard let graph = loaded.graph, let reading = loaded.decoded.platform else { return nil }
    (self.graph, self.reading, sources) = (graph, reading, loaded.decoded.sources)
  }

  // MARK: Rules

  func applyRules(_ options: RuleOptions, to report: inout GraphReport) {
    let imported = ImportedDesign(
      graph, sources, hasGoals: reading.hasGoals, remarks: reading.remarks, formats: reading.summary.formats)
    var lines = QuotedLines(source: sources.source)
    let judged = report.setAsideExempt(RuleBook.judge(imported, options, keepingExempt: true))
    let findings = judged.map { found -> Diagnostic in
      var finding = Diagnostic(found, sources, quoting: &lines)
      if found.unlessHandler != nil { finding.dependsOnCode = true }
      if let place = found.guess { markGuess(in: &finding, at: place) }
      markAssumption(in: &finding)
      tolerate(&finding)
      if finding.severity == .warning { finding.isMinor = isMinor(found, options) }
      return finding
    }
    for finding in findings.sorted(by: { $0.stands(before: $1) }) {
      // A guess may have lowered an error.
      if finding.severity == .warning, options.omitsWarnings(of: finding.code) { continue }
      if let note = note(replacing: finding) {
        report.diagnostics.append(note)
      } else {
        report.findings.append(finding)
      }
    }
    report.diagnostics += imported.notes.map {
      Diagnostic(note: $0.message, topic: .caution, hint: $0.fix, at: lines.span(sources.span(of: $0.place)))
    }
    // The note on what an assumed parameter leaves out names the assumption already.
    let unread = Set(reading.remarks.filter { $0.topic == .unread }.map(\.span))
    let notes = reading.remarks.filter { $0.severity == .note && ($0.names.isEmpty || !unread.contains($0.span)) }
    report.diagnostics += notes.map { lines.quote($0) }
    for index in report.diagnostics.indices where report.diagnostics[index].topic == .caution {
      report.diagnostics[index].isMinor = report.diagnostics[index].isMinor ?? !reading.hasGoals
    }
    let isEmpty = graph.nodes.allSatisfy { $0.kind == .client } && graph.channels.allSatisfy { $0.kind != .queue }
    if isEmpty, findings.isEmpty { report.diagnostics.append(.nothingToCheck) }
    (report.isOnPlatform, report.imported) = (true, reading.summary)
  }

  /// Teams rarely act on the other warnings (docs/repositories.md#from-a-template-to-a-finding).
  private func isMinor(_ finding: Finding, _ options: RuleOptions) -> Bool {
    let shown = ["HW103", "HW104", RuleBook.unusedWaiverCode, RuleBook.expiredWaiverCode]
    return
      !(reading.hasGoals || finding.cannotWork || shown.contains(finding.code) || options.setsGrade(of: finding.code))
  }

  /// The note for a warning against which the files show a safeguard.
  private func note(replacing finding: Diagnostic) -> Diagnostic? {
    guard finding.severity == .warning, !finding.isSuppressed,
      let safeguard = reading.safeguards.first(where: { $0.covers(finding) })
    else { return nil }
    return Diagnostic(
      note: "\(finding.message); but \(safeguard.sign)", topic: .caution, hint: finding.hint, at: finding.span)
  }

  /// Lowers a finding that rests on an importer's guess to a warning, and hints at the overlay line to add.
  private func markGuess(in finding: inout Diagnostic, at place: DesignRules.Place) {
    finding.isGuess = true
    var answer = place.settingPath(in: graph).map { "\($0[0]): {\($0[1]): {\($0[2]): ...}}" }
    if case .step(let step, _) = place {
      let node = graph[graph[graph[step].handler].node].name
      answer = "nodes: {\(node): {do: \(sources.keyedSteps(of: node))}}"
    }
    // Without an overlay line to suggest, this is an importer's finding, whose message already names its guess.
    guard let answer else { return }
    let (file, line) = sources.source.origin(ofLine: sources.span(of: place).line)
    finding.severity = .warning
    finding.message += " (a guess, from \(file):\(line))"
    finding.hint = (finding.hint.map { "\($0). " } ?? "") + "To replace the guess, add to headway.yaml `\(answer)`"
  }

  /// Lowers an error to a warning if its nodes or channels rest on an assumed parameter value.
  private func markAssumption(in finding: inout Diagnostic) {
    guard finding.severity == .error else { return }
    let parts = [finding.subject] + finding.names
    let note = reading.remarks.first { $0.topic == .guess && $0.names.contains(where: parts.contains) }
    guard let note else { return }
    (finding.severity, finding.isGuess) = (.warning, true)
    finding.message += " (a \(note.message))"
    finding.hint = (finding.hint.map { "\($0). " } ?? "") + "To replace the guess, " + (note.hint ?? "")
  }

  /// Suppresses a finding whose anomaly code the file lists under `tolerate`. The `allow` key covers only rule codes.
  private func tolerate(_ finding: inout Diagnostic) {
    finding.because = sources.reason(toTolerate: finding.code, of: [finding.subject] + finding.names) ?? finding.because
  }

  // MARK: Runs

  /// True if the violated expectation is implied rather than written, and concerns a step that the importer guessed.
  private func restsOnGuess(_ violation: ViolationReport) -> Bool {
    let isWritten = sources.expects(violation.subject) || graph.expectations.never.contains(violation.code)
    guard !isWritten, !violation.breaksRidesOut else { return false }
    let guessed = graph.stepIDs.filter { sources.origin(of: $0) == .guess }.map { graph[$0] }
    guard violation.expectations == ["all_or_none \(violation.subject)"] else {
      return guessed.contains { $0.verb.ownEffect.map { graph[$0] } == violation.subject }
    }
    // A node's `all_or_none` group includes the effects of its callees.
    let own = graph.steps.filter { graph[graph[$0.handler].node].name == violation.subject }
    let handlers = own.map { step in if case .call(let call) = step.verb { call.handler } else { step.handler } }
    return guessed.contains { handlers.contains($0.handler) }
  }

  private func note(onGuessed violation: ViolationReport) -> Diagnostic {
    let node = graph.nodeIDs.first { graph[$0].name == violation.subject }
    let faults = violation.faults.isEmpty ? "no fault" : violation.faults.texts.joined(separator: ", ")
    var note = Diagnostic(
      note: "guess: a run with \(faults) shows \(violation.code.rawValue) of `\(violation.subject)`", topic: .guess,
      hint: "it becomes a violation once headway.yaml gives the steps of these functions under `do`",
      at: violation.span ?? SourceSpan(node.map { sources.span(of: $0) } ?? .fileStart, in: sources.source))
    note.isGuess = true
    return note
  }

  /// Filters the report's violations: keeps those of written expectations, and those that demonstrate a rule finding.
  func weighRuns(of report: inout GraphReport, confirmingWith replay: SectionReplay?, pace: () -> Pace) {
    for (index, finding) in report.findings.enumerated()
    where RuleBook.guide(to: finding.code)?.onPlatform?.isReproducible == false {
      report.findings[index].shownBy = nil
    }
    var replay = replay
    replay?.confirm(in: &report, pace: pace) { reading.hasGoals && $0.isEvidence != true && !restsOnGuess($0) }
    var places = ViolationPlaces(graph, sources)
    let shown = Set(report.findings.compactMap(\.shownBy))
    var kept: [ViolationReport] = []
    var positions: [Int: Int] = [:]
    for (position, var violation) in (report.search?.violations ?? []).enumerated() {
      if !reading.hasGoals || restsOnGuess(violation) {
        guard shown.contains(position) else {
          if reading.hasGoals, !violation.isDeclared { report.diagnostics.append(note(onGuessed: violation)) }
          continue
        }
        (violation.isDeclared, violation.isEvidence) = (true, true)
      }
      if violation.isEvidence != true { violation.span = places.span(of: violation) ?? violation.span }
      positions[position] = kept.count
      kept.append(violation)
    }
    report.search?.violations = kept
    for index in report.findings.indices {
      report.findings[index].shownBy = report.findings[index].shownBy.flatMap { positions[$0] }
    }
    report.expectations = report.expectations.compactMap { expectation in
      guard let old = expectation.violatedBy else { return reading.hasGoals ? expectation : nil }
      guard let new = positions[old], kept[new].isEvidence != true else { return nil }
      var moved = expectation
      moved.violatedBy = new
      return moved
    }
    if reading.hasGoals { return }
    report.sometimes = []
    report.diagnostics.removeAll { $0.code == Lab.neverReachedCode }
  }
}
