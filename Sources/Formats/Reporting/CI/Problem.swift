import Checking
import LabEngine
import ProgressGraph
import Results
import Text

/// One thing that speaks against a design, as the formats of other tools list it: a code, a sentence, a place.
struct Problem {
  /// The part of a report that it comes from; positions and names are those of the report.
  enum Origin: Equatable {
    case reader, rule
    case scenario(String)
    case violation(Int)
    case budget(String)
    case savedRun(String)
    case replay
  }
  var origin: Origin
  /// `HW201`, `DUP`, `OUTCOME`.
  var code: String
  var severity: Severity
  /// One sentence without a full stop.
  var message: String
  var file: String
  /// Nil where it is about no place of the file.
  var span: SourceSpan?
  /// What it is about.
  var subject: String
  /// What else tells it from its like, and stays the same when lines move: the effects of a finding, the outcome of a
  /// scenario. A failure that gets worse is another one.
  var marks: [String] = []
  /// Further subjects that it stands for.
  var alike: [String] = []
  var help: String?
  /// Why it does not count; nil where it does.
  var excuse: Excuse?
  /// The run that shows it; empty where the graph alone does.
  var trace: [TraceEvent] = []
  /// The file of those events of the trace that name none.
  var traceFile = ""
  /// A change that ends it, with all else that fails the check of its design.
  var fix: FilePatch?
  /// What a note on infrastructure files is about. It stays when a strict check makes the note an error.
  var topic: Diagnostic.Topic?
  /// True if an earlier design of the report has the same problem, in a file that they share.
  var isRepeat = false

  var isBlindSpot: Bool { topic?.isBlindSpot == true }
  /// True for a note that reports for people only count.
  var isMinorNote: Bool { topic == .guess || topic == .unmodeled }

  /// `file:line:column`, as far as it has them.
  var place: String { span.map { "\(file):\($0.line):\($0.column)" } ?? file }

  var isKnown: Bool {
    if case .baseline = excuse { true } else { false }
  }

  /// Who says that a problem does not count.
  enum Excuse {
    /// The graph's file, with its reason.
    case file(String)
    /// The baseline lists it.
    case baseline

    /// What a file says outweighs the baseline.
    init?(_ reason: String?, isKnown: Bool) {
      guard reason != nil || isKnown else { return nil }
      self = reason.map(Excuse.file) ?? .baseline
    }

    var justification: String {
      switch self {
      case .file(let reason): reason
      case .baseline: "the baseline lists it"
      }
    }
  }
}

extension GraphReport {
  /// Everything that was found, excused or not: what the reader says, findings, scenarios, violations, budgets, saved
  /// runs.
  var problems: [Problem] {
    var problems = diagnostics.map { problem($0, isFinding: false) } + findings.map { problem($0, isFinding: true) }
    for (position, evidence) in (spans?.evidence ?? []).prefix(findings.count).enumerated() {
      problems[diagnostics.count + position].message += evidence.appendix
    }
    problems += scenarios.filter { !$0.passed }.map(problem)
    problems += (search?.violations ?? []).enumerated().filter { $1.isEvidence != true }.map(problem)
    // A budget has its finding, which knows the place; this is for one without.
    problems += budgets.filter { budget in !findings.contains { $0.budget == budget.name } }.compactMap(problem)
    problems += regressions.compactMap(problem)
    if let replay, !replay.holds { problems.append(problem(replay)) }
    return problems
  }

  /// Asks about each problem, in the order of `problems`, whether the baseline lists it.
  mutating func markKnown(_ isKnown: (Problem) -> Bool) {
    for index in diagnostics.indices {
      diagnostics[index].isKnown = isKnown(problem(diagnostics[index], isFinding: false))
    }
    for index in findings.indices { findings[index].isKnown = isKnown(problem(findings[index], isFinding: true)) }
    for index in scenarios.indices where !scenarios[index].passed {
      scenarios[index].isKnown = isKnown(problem(scenarios[index]))
    }
    let violations = (search?.violations ?? []).enumerated().map { $1.isEvidence != true && isKnown(problem($0, $1)) }
    for (index, isKnown) in violations.enumerated() { search?.violations[index].isKnown = isKnown }
    for index in regressions.indices {
      if let problem = problem(regressions[index]) { regressions[index].isKnown = isKnown(problem) }
    }
  }

  /// A diagnostic of the reader has no subject, so its message identifies it.
  private func problem(_ found: Diagnostic, isFinding: Bool) -> Problem {
    let fails = isStrict == true && found.topic?.isBlindSpot == true
    return Problem(
      origin: isFinding ? found.budget.map { .budget($0) } ?? .rule : .reader, code: found.code,
      severity: fails ? .error : found.severity, message: found.message, file: found.span.file ?? file,
      span: found.span,
      subject: isFinding ? found.subject : found.message, marks: found.names, help: found.hint,
      excuse: Problem.Excuse(found.because, isKnown: found.isKnown), topic: found.topic)
  }

  private func problem(_ scenario: ScenarioReport) -> Problem {
    Problem(
      origin: .scenario(scenario.name), code: scenario.complaintCode, severity: .error, message: scenario.complaint,
      file: scenario.complaintSpan?.file ?? file, span: scenario.complaintSpan, subject: "scenario \(scenario.name)",
      marks: scenario.outcome.map(\.rawValue) + scenario.violated, help: scenario.advice?.help,
      excuse: Problem.Excuse(nil, isKnown: scenario.isKnown), trace: scenario.trace, traceFile: file)
  }

  private func problem(_ position: Int, _ violation: ViolationReport) -> Problem {
    Problem(
      origin: .violation(position), code: violation.code.rawValue, severity: .error, message: violation.complaint,
      file: violation.span?.file ?? file, span: violation.span, subject: violation.subject,
      marks: violation.isCleanFailure ? ["told"] : [], alike: violation.alike, help: violation.advice?.help,
      excuse: Problem.Excuse(violation.isDeclared ? "declared by the file" : nil, isKnown: violation.isKnown),
      trace: violation.trace, traceFile: file)
  }

  private func problem(_ budget: BudgetReport) -> Problem? {
    guard budget.holds == false, let value = budget.value else { return nil }
    return Problem(
      origin: .budget(budget.name), code: "BUDGET", severity: .error,
      message: "\(budget.name) is \(value), its limit \(budget.limit)", file: file, subject: budget.name,
      excuse: Problem.Excuse(budget.isWaived ? "allowed by the file" : nil, isKnown: false))
  }

  private func problem(_ saved: RegressionReport) -> Problem? {
    guard saved.state == .failing else { return nil }
    return Problem(
      origin: .savedRun(saved.run), code: saved.codes.first?.rawValue ?? "OUTCOME", severity: .error,
      message: "the saved run \(saved.run) still shows \(words(of: saved.codes))", file: file, subject: saved.run,
      marks: saved.codes.map(\.rawValue),
      excuse: Problem.Excuse(saved.isDeclared ? "declared by the file" : nil, isKnown: saved.isKnown))
  }

  private func problem(_ replay: ReplayReport) -> Problem {
    let reason = replay.rerun?.obstacles.first ?? replay.difference ?? "it differs"
    return Problem(
      origin: .replay, code: "REPLAY", severity: .error,
      message: "the saved run no longer replays the same: \(reason)", file: file,
      subject: "replay")
  }
}

extension Report {
  /// Those of all designs, then the skipped inputs.
  var problems: [Problem] { problemsByDesign.flatMap(\.self) + skipped.map(problem) }

  /// In the order of `graphs`. Each that fails the check has the fix of its design.
  var problemsByDesign: [[Problem]] {
    var firstDesigns: [[String]: Int] = [:]
    return graphs.enumerated().map { position, graph in
      graph.problems.map { problem in
        var problem = problem
        if graph.imported != nil {
          let key = [problem.code, "\(problem.severity)", problem.place, problem.message, "\(problem.excuse == nil)"]
          problem.isRepeat = firstDesigns[key, default: position] < position
          if !problem.isRepeat { firstDesigns[key] = position }
        }
        // A fix has no way to say that its file is to be made.
        if problem.excuse == nil, problem.severity >= failOn, graph.fix?.isNewFile == false { problem.fix = graph.fix }
        return problem
      }
    }
  }

  func problem(_ input: SkippedInput) -> Problem {
    Problem(
      origin: .reader, code: Diagnostic.nothingToCheck.code, severity: isStrict ? .error : .note,
      message: "not read: \(input.reason)", file: input.path, subject: input.reason, help: input.hint,
      excuse: Problem.Excuse(nil, isKnown: input.isKnown), topic: .unread)
  }

  /// How many problems only the baseline excuses: counted in every format, so that nobody forgets them.
  var knownCount: Int { problems.count { $0.isKnown && !$0.isRepeat } }

  /// Which rules were not asked, as a sentence; nil where all were.
  var rulesOffWords: String? {
    guard !rulesOff.isEmpty else { return nil }
    return "Rules switched off: \(enumerated(rulesOff))."
  }
}

extension Diagnostic {
  /// The budget that it is about; nil for the findings of rules.
  fileprivate var budget: String? { code.hasPrefix("HW7") ? subject : nil }
}

extension ScenarioReport {
  /// The code under which `complaint` is listed.
  var complaintCode: String {
    guard unstruck.isEmpty else { return Lab.unstruckFaultCode }
    return (isUndeclaredOverload ? .overload : outcome.first)?.rawValue ?? "OUTCOME"
  }

  var complaintSpan: SourceSpan? { isUndeclaredOverload ? overloadSpan : span }

  private var isUndeclaredOverload: Bool { overloadSpan != nil && expected?.contains(.overload) != true }

  /// What speaks against it, as a clause. Where a fault never struck, the outcome is that of another scenario, whatever
  /// it is.
  var complaint: String {
    if !unstruck.isEmpty {
      return "scenario \(clipped(name)) tests nothing: \(enumerated(unstruck)) was never injected"
    }
    guard let expected else {
      return "scenario \(clipped(name)) violates \(enumerated(violated.map { "`\(clipped($0))`" }))"
    }
    return "scenario \(clipped(name)) shows \(words(of: outcome)), but declares \(words(of: expected))"
  }
}

extension ViolationReport {
  var wording: AnomalyWording { AnomalyWording(code: code, account: account) }

  /// What happened, and which expectations it breaks.
  var complaint: String {
    let sharing = sharingWords.map { " (\($0))" } ?? ""
    let clause = wording.clause(subject: "`\(clipped(subject))`", key: key, count: count) + sharing
    guard !expectations.isEmpty else { return clause }
    func listed(_ expectations: [String]) -> String {
      enumerated(expectations.map { "`\(clipped($0))`" }, limit: alike.isEmpty ? .max : 4)
    }
    let here = expectations.filter { brokenHere?.contains($0) ?? true }
    let elsewhere = expectations.filter { !here.contains($0) }
    let others = elsewhere.isEmpty ? "" : ", and other runs violate \(listed(elsewhere))"
    return "\(clause); \(listed(here)) \(here.count == 1 ? "does" : "do") not hold\(others)"
  }
}
