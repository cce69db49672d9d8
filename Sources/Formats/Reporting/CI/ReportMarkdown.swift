import Checking
import Primitives
public import Results
import Text

/// A report as Markdown, for pull requests: the verdict, a table of the designs, and for each problem its place, the
/// way out, and the run that shows it as a sequence diagram.
public enum ReportMarkdown {
  /// Problems told in full for each design: a comment on a pull request has 65,536 characters.
  private static let limit = 10
  private static let mostBlindSpots = 50

  public static func bytes(of report: Report) -> [UInt8] {
    var lines = ["# Headway: \(report.verdictWord.rawValue)", ""]
    let reported = report.problems
    let entries = reported.entries
    if !report.isOneRun, report.command != .observe {
      lines += [markdown(VerdictLine(closing: report, entries: entries).reason), ""]
    }
    if !report.isComplete { lines += ["**\(ReportText.stopped)**", ""] }
    let empty = report.graphs.filter(isEmpty).map(\.file)
    if report.hasInfrastructure { lines += [opening(of: report, empty: empty), ""] }
    if let spans = report.graphs.first?.spans {
      lines += ["Read \(spans.readWords). Not judged:", ""] + spans.notJudged.map { "- " + markdownSentence($0.words) }
    } else {
      lines += ["| design | verdict | scenarios | runs of the search | problems |", "|---|---|---|---|---|"]
      lines += report.graphs.filter { !isEmpty($0) }.map { row(of: $0, entries, report) }
    }
    let all = reported.filter { !$0.isRepeat }
    lines += list("Not read", of: all.filter { $0.topic == .unread })
    lines += list("Not deployed yet", of: all.filter { $0.topic == .undeployed })
    let told = entries.filter { $0.lead.isOpen && !$0.lead.isBlindSpot && !$0.lead.isMinorNote && !$0.lead.isFolded }
    let listed = Dictionary(grouping: told, by: \.lead.design)
    for (graph, label) in zip(report.graphs, report.graphs.labels()) {
      let problems = listed[graph.file] ?? []
      let measured = graph.scenarios.filter {
        $0.load != nil && (report.command == .run || !$0.passed && !$0.isKnown && $0.trace.isEmpty)
      }
      // A table for each of many designs would not fit into a comment.
      let survives = report.graphs.count <= limit && graph.verdict(failOn: report.failOn) == .pass
      let survival = survives ? SurvivalText(graph: graph, report: report, isFull: false).markdownLines : []
      guard !survival.isEmpty || !problems.isEmpty || !measured.isEmpty || graph.unjudgedCount > 0 else { continue }
      lines += ["", "## \(markdown(label))"] + survival
      for words in graph.unjudgedWords { lines += ["", "**Not tested**: \(markdownSentence(words))"] }
      for problem in problems.prefix(limit) { lines += section(on: problem) }
      for scenario in measured.prefix(limit) { lines += measures(of: scenario) }
      let left = problems.count - limit
      if left > 0 { lines += ["", "And \(left) more; `--format json` lists them."] }
    }
    for (graph, label) in zip(report.graphs, report.graphs.labels()) {
      for words in graph.assumptions(failOn: report.failOn) {
        lines += ["", "The check of \(markdown(label)) assumes that \(markdownSentence(words))."]
      }
      if let gap = graph.search?.gap, graph.isOpen {
        lines += ["", "In \(markdown(label)), \(markdownSentence(gap))."]
      }
      if let races = graph.search?.raceWords { lines += ["", "Races in \(markdown(label)): \(races)."] }
    }
    if let folded = all.foldedWords { lines += ["", "Not shown: \(folded); `--format json` lists them."] }
    if case let count = all.count(where: \.isMinorNote), count > 0 {
      lines += ["", "\(counted(count, "note")) on what is guessed or not modelled; `--format json` lists them."]
    }
    if report.knownCount > 0 {
      lines += ["", "\(counted(report.knownCount, "problem")) more already listed in the baseline."]
    }
    if let off = report.rulesOffWords { lines += ["", off] }
    let options = "Seed \(report.seed), with `--logs \(report.logs.rawValue)`"
    lines += ["", "\(options). Written by \(programVersion)."]
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func isEmpty(_ graph: GraphReport) -> Bool {
    graph.hasNothingToCheck && graph.problems.allSatisfy(\.isMinorNote)
  }

  private static func opening(of report: Report, empty: [String]) -> String {
    let nothing = " No function, queue or state machine to check in \(enumerated(empty.map(markdownCode), limit: 4))."
    return "Read \(report.formatCounts)." + (empty.isEmpty ? "" : nothing)
  }

  /// Blind spots, with each way to supply them said once.
  private static func list(_ title: String, of problems: [Problem]) -> [String] {
    guard !problems.isEmpty else { return [] }
    var lines = ["", "## \(title)"]
    for alike in Array(problems.prefix(mostBlindSpots)).grouped(by: \.help) {
      lines.append("")
      lines += alike.map { problem in
        let mark = problem.isKnown ? "in the baseline: " : problem.severity == .error ? "**error**: " : ""
        return "- \(mark)\(markdownCode(problem.place)): \(markdownSentence(problem.message))"
      }
      if let help = alike[0].help { lines += ["", "Help: \(markdownSentence(help))"] }
    }
    let left = problems.count - mostBlindSpots
    return lines + (left > 0 ? ["", "And \(left) more; `--format json` lists them."] : [])
  }

  private static func row(of graph: GraphReport, _ entries: [ReportEntry], _ report: Report) -> String {
    let verdict = report.only(graph).verdictWord
    let passed = graph.scenarios.count(where: \.passed)
    let runs = graph.search.map { "\($0.runs)\($0.isComplete ? "" : ", cut short")" } ?? "–"
    return markdownRow([
      markdownCode(graph.file), verdict == .pass ? verdict.rawValue : "**\(verdict.rawValue)**",
      "\(passed) of \(graph.scenarios.count)", runs,
      "\(entries.count { $0.lead.design == graph.file && $0.lead.suppression == nil && $0.lead.severity != .note })",
    ])
  }

  private static func measures(of scenario: ScenarioReport) -> [String] {
    guard let load = scenario.load else { return [] }
    let summary = LoadSummary(load: load)
    let opening = "Scenario \(markdownCode(scenario.name)) under \(markdownCode(load.load))."
    return ["", ([opening] + summary.sentences.map(markdownSentence)).joined(separator: " ")] + summary.markdownLines
  }

  private static func section(on entry: ReportEntry) -> [String] {
    let problem = entry.lead
    let places = ([markdownCode(problem.place)] + entry.placeWords.map(markdownSentence)).joined(separator: "; ")
    var lines = ["", "**\(problem.severity.rawValue) \(problem.code)**: \(markdownSentence(entry.heading))", ""]
    lines.append("at \(places)" + (problem.help.map { "; help: \(markdownSentence($0))" } ?? ""))
    if let code = problem.span?.code { lines += ["", "Code: \(markdownCode(code.words))"] }
    for words in problem.dependenceLines { lines += ["", "Depends: \(markdownSentence(words))"] }
    if let command = problem.confirmCommand { lines += ["", "Confirm: \(markdownCode(command))"] }
    if let command = problem.trialCommand { lines += ["", "Again: \(markdownCode(command))"] }
    for finding in entry.problems.compactMap(\.diagnostic) where problem.blame != nil {
      lines += ["", "Rule \(finding.code): \(markdownSentence(finding.message))"]
    }
    for run in problem.merged { lines += ["", "Seen: \(markdownSentence(run.message))"] }
    if let cause = problem.violation?.raceWords { lines += ["", "Cause: \(markdown(cause))"] }
    if let race = problem.race { lines += RaceTable(race).markdownLines }
    let diagram = TraceMermaid(problem.trace).lines
    if !diagram.isEmpty { lines += ["", "```mermaid"] + diagram + ["```"] }
    return lines
  }
}
