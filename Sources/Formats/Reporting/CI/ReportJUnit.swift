import Checking
import DesignRules
import LabEngine
import Primitives
public import Results
import Tracing

/// A report as JUnit's XML, which every build server reads: a suite for each file, and in it a case for all that was
/// checked. What makes a check inconclusive is an error there, for a case that passed or was skipped looks green.
public enum ReportJUnit {
  public static func bytes(of report: Report) -> [UInt8] {
    var suites = report.graphs.map {
      Suite(name: $0.file, cases: cases(checks(of: $0), with: $0.problems, report), remarks: remarks(on: $0, report))
    }
    suites += report.skippedProblems.map { Suite(name: $0.file, cases: cases([], with: [$0], report)) }
    if !report.isComplete {
      let message = "stopped before the end: this is a part of the result"
      suites.append(Suite(name: "headway", cases: [Case("all that was asked for", .open(message))]))
    }
    let version = xml(RunFile.engineVersion)
    var lines = ["<?xml version=\"1.0\" encoding=\"UTF-8\"?>"]
    lines.append("<testsuites name=\"headway \(report.command.rawValue)\"\(counts(suites.flatMap(\.cases)))>")
    for suite in suites {
      lines.append("  <testsuite name=\"\(xml(suite.name))\"\(counts(suite.cases))\(skipped(suite.cases))>")
      lines.append("    <properties><property name=\"headway.version\" value=\"\(version)\"/></properties>")
      for item in suite.cases { lines += self.lines(of: item, in: suite.name) }
      if !suite.remarks.isEmpty {
        let text = suite.remarks.map { xml(printable($0, .unicode)) }.joined(separator: "\n")
        lines.append("    <system-out>\(text)</system-out>")
      }
      lines.append("  </testsuite>")
    }
    lines.append("</testsuites>")
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private struct Suite {
    var name: String
    var cases: [Case]
    var remarks: [String] = []
  }

  private struct Case {
    enum Result {
      case passed
      /// With the heading of its entry.
      case failed(Problem, heading: String)
      /// Could not be judged, or not to the end.
      case open(String)
      /// Neither a failure nor a pass: known, declared, not judged, or failed by the problem of another case.
      case skipped(String)
    }
    var name: String
    var result: Result

    init(_ name: String, _ result: Result = .passed) {
      self.name = name
      self.result = result
    }
  }

  /// What fails no case, which in infrastructure files is most of what is found.
  private static func remarks(on graph: GraphReport, _ report: Report) -> [String] {
    let listsAll = graph.isOnPlatform == true || graph.spans != nil
    let listed = graph.problems.filter { listsAll || $0.code == RuleBook.clientDefaultCode }
    return listed.filter { $0.isOpen && $0.severity < report.failOn }.flatMap {
      ["\($0.severity.rawValue) \($0.code): \($0.message)"] + details(of: $0, below: $0.message)
    }
  }

  // MARK: Cases

  private static let isValid = "the file is valid"
  private static let allRead = "everything was read"
  private static let nothingElse = "nothing else goes wrong"
  private static let sameRun = "the same run again"
  private static let mostMessages = 10

  /// Everything that was checked, with its result if no problem concerns it.
  private static func checks(of graph: GraphReport) -> [Case] {
    var cases = [Case(isValid)]
    if graph.diagnostics.contains(where: { $0.severity == .error }) { return cases }
    if graph.imported != nil { cases.append(Case(allRead)) }
    if graph.hasNothingToCheck, !graph.isOpen {
      return cases + [Case("rules", .skipped(Diagnostic.nothingToCheck.message))]
    }
    let bands = (graph.checks.contains(.rules) ? [1, 2, 3, 4, 5] : []) + (graph.spans == nil ? [] : [6])
    cases += bands.map { Case("rules HW\($0)xx") }
    if let spans = graph.spans {
      cases.append(
        Case("everything was judged", spans.blockingWords == nil ? .skipped(spans.gapWords) : .open(spans.gapWords)))
    }
    cases += graph.scenarios.map {
      Case("scenario \($0.name)", $0.isComplete ? .passed : .open("the run reached a limit before it settled"))
    }
    // Runs that only demonstrate findings can fail no case, so they must not pass one.
    let search = graph.searchesForEvidence ? nil : graph.search
    let expectations = graph.expectations.filter { search != nil || $0.notJudged != nil }
    cases += expectations.map { Case("expect \($0.name)", unbroken($0)) }
    if let search {
      cases += [Case(nothingElse), Case("every fault was tried", search.gap.map { .open($0) } ?? .passed)]
      if let bound = search.boundWords { cases.append(Case("every race was tried", .skipped("checked \(bound)"))) }
    }
    cases += graph.budgets.map { Case("budget \($0.name)", $0.holds == nil ? .open("it was not evaluated") : .passed) }
    cases += graph.regressions.map {
      Case("saved run \($0.run)", $0.state == .open ? .open("it did not run to completion") : .passed)
    }
    return cases + (graph.replay == nil ? [] : [Case(sameRun)])
  }

  /// The names of the checks that a problem concerns, the most specific first.
  private static func names(concerning problem: Problem) -> [String] {
    if let budget = problem.budget { return ["budget \(budget)"] }
    if problem.isBlindSpot { return [problem.topic == .unread ? allRead : "the overlay's values are deployed"] }
    let merged = problem.merged.flatMap(names)
    return switch problem.source {
    case .file, .budget, .skippedInput: [isValid]
    case .finding:
      merged + [problem.code.hasPrefix("HW") ? "rules \(problem.code.prefix(3))xx" : "rule \(problem.code)"]
    case .violation(let run):
      (run.expectations.isEmpty ? [nothingElse] : run.expectations.map { "expect \($0)" }) + merged
    case .scenario: [problem.subject]
    case .savedRun: ["saved run \(problem.subject)"]
    case .replay: [sameRun]
    }
  }

  /// Each problem fails exactly one case, so that a build server counts what the other formats do. The other checks
  /// that it concerns are skipped.
  private static func cases(_ checks: [Case], with problems: [Problem], _ report: Report) -> [Case] {
    var failures: [String: [Case.Result]] = [:]
    var reasons: [String: [String]] = [:]
    let relevant = zip(problems, headings(of: problems)).filter { problem, _ in
      problem.isBlindSpot || (problem.isOpen || problem.isKnown) && problem.severity >= report.failOn
    }
    for (problem, heading) in relevant {
      let names = names(concerning: problem)
      var reason = "\(problem.place): \(problem.message)" + (problem.help.map { "; \($0)" } ?? "")
      if problem.isKnown { reason = "already listed in the baseline: " + reason }
      if problem.isOpen, problem.severity >= report.failOn {
        let name = names.first { failures[$0] == nil } ?? names[0]
        failures[name, default: []].append(.failed(problem, heading: heading))
        reason = "fails too: see \(problem.code) under `\(name)`"
      }
      for name in names { reasons[name, default: []].append(printable(reason, .unicode)) }
    }
    let listed = Set(checks.map(\.name))
    let further = relevant.map(\.0).flatMap(names).withoutRepeats.filter { !listed.contains($0) }.map { Case($0) }
    return (checks + further).flatMap { check -> [Case] in
      if let found = failures[check.name] {
        return found.enumerated().map { Case(check.name + ($0 == 0 ? "" : " #\($0 + 1)"), $1) }
      }
      if case .open = check.result { return [check] }
      guard let lines = reasons[check.name] else { return [check] }
      let more = lines.count > mostMessages ? ["and \(lines.count - mostMessages) more"] : []
      return [Case(check.name, .skipped((lines.prefix(mostMessages) + more).joined(separator: "\n")))]
    }
  }

  /// For each problem, the heading of the entry that has its run. One that no run has blamed speaks for itself.
  private static func headings(of problems: [Problem]) -> [String] {
    var headings = problems.map(\.heading)
    for entry in problems.entries where entry.lead.blame != nil {
      for member in entry.members where member.problem.blame != nil || problems[member.position].blame == nil {
        headings[member.position] = entry.heading
      }
    }
    return headings
  }

  /// The result of an expectation for which the search has no failure to report. It passes only if it holds.
  private static func unbroken(_ expectation: ExpectationReport) -> Case.Result {
    if let reason = expectation.notJudged { return .skipped("not tested: \(reason)") }
    if expectation.holds { return .passed }
    return .skipped(expectation.scenario.map { "broken in scenario \($0)" } ?? "known: broken, as the design declares")
  }

  // MARK: Lines

  private static func counts(_ cases: [Case]) -> String {
    let failures = cases.count { if case .failed = $0.result { true } else { false } }
    let errors = cases.count { if case .open = $0.result { true } else { false } }
    return " tests=\"\(cases.count)\" failures=\"\(failures)\" errors=\"\(errors)\""
  }

  /// For a suite alone: Jenkins' schema refuses this attribute on `testsuites`.
  private static func skipped(_ cases: [Case]) -> String {
    let count = cases.count { if case .skipped = $0.result { true } else { false } }
    return count > 0 ? " skipped=\"\(count)\"" : ""
  }

  private static func lines(of item: Case, in file: String) -> [String] {
    let head = "    <testcase classname=\"\(xml(file))\" name=\"\(xml(item.name))\""
    let content: String
    switch item.result {
    case .passed: return [head + "/>"]
    case .open(let message): content = "<error type=\"inconclusive\" message=\"\(xml(message))\"/>"
    case .skipped(let message): content = "<skipped message=\"\(xml(message))\"/>"
    case .failed(let problem, let heading):
      let body = details(of: problem, below: heading).map { xml(printable($0, .unicode)) }.joined(separator: "\n")
      content = "<failure type=\"\(xml(problem.code))\" message=\"\(xml(heading))\">\(body)</failure>"
    }
    return [head + ">", "      " + content, "    </testcase>"]
  }

  private static func details(of problem: Problem, below heading: String) -> [String] {
    let events = TraceExcerpt.ranked(problem.trace).sorted().map { problem.trace[$0] }
    let remark = TraceExcerpt.remark(showing: events.count, of: problem.trace)
    let seen = problem.merged.map { "seen: \($0.message)" }
    let own =
      heading.hasPrefix(problem.message) ? [] : ["\(problem.diagnostic == nil ? "seen" : "rule"): \(problem.message)"]
    var placed = problem
    placed.span = problem.blame?.span ?? problem.span
    return [placed.place] + own + seen + problem.helpLines + [remark].compactMap(\.self)
      + events.map { "\($0.step)  \(clock($0.time))  \($0.sentence)" }
  }
}
