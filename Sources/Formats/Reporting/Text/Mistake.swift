import DesignRules
import Primitives
import ProgressGraph
public import Results
import Text

/// One thing to change in a design: a diagnostic together with the run that proves it, or a failing run alone.
struct Mistake {
  /// Mistakes of one kind have the same fix, and share an entry of the short report.
  struct Kind: Hashable {
    var code: String
    var severity: Severity
    /// Separates mistakes of one code whose fixes differ, such as two mistyped names.
    var variant = ""
  }

  var kind: Kind
  var message: String
  /// Names it in a list of places.
  var label: String
  var span: SourceSpan?
  var related: [Diagnostic.Related] = []
  var hint: String?
  /// The index of the search's violation that proves it.
  var violation: Int?
  /// The index of the failed scenario that it is.
  var scenario: Int?
  /// True for a diagnostic about the file itself. Those come first, because the rest may follow from a typo.
  var isAboutFile = false
}

extension GraphReport {
  /// Every problem that is not waived, declared or in the baseline, once, in the order of the short report.
  var mistakesByKind: [[Mistake]] {
    var all = diagnostics.filter { !$0.isKnown }.map(mistake(inFile:)) + ruleMistakes
    let proven = Set(all.compactMap(\.violation))
    all += failingViolations.filter { !proven.contains($0) }.compactMap(mistake(ofViolation:))
    all += scenarios.indices.filter { isFailing(scenarios[$0]) && !repeatsSearch(scenarios[$0]) }.map {
      mistake(ofScenario: $0)
    }
    all += problems.filter(isOwnMistake).map {
      Mistake(kind: .init(code: $0.code, severity: .error, variant: "saved"), message: $0.message, label: $0.subject)
    }
    let groups = Dictionary(grouping: all, by: \.kind)
    let kinds = all.map(\.kind).withoutRepeats.compactMap { groups[$0] }
    // Errors come last, so that they are still on the screen beside the verdict.
    func rank(_ group: [Mistake]) -> Int {
      guard group[0].isAboutFile else { return group[0].kind.severity == .error ? 4 : 3 }
      if group[0].hint?.hasPrefix("did you mean") == true { return 0 }
      return group[0].kind.severity == .note ? 2 : 1
    }
    return (0...4).flatMap { wanted in kinds.filter { rank($0) == wanted } }
  }

  /// The failures whose story the short report of a graph file tells.
  public var failuresToTrace: (violations: [Int], scenarios: [Int]) {
    let leads = mistakesByKind.compactMap(\.lead)
    return (leads.compactMap(\.violation).withoutRepeats, leads.compactMap(\.scenario))
  }

  /// The failures whose advice the short report prints. Each piece of advice costs further runs.
  public var failuresToAdvise: (violations: [Int], scenarios: [Int]) {
    let leads = imported == nil ? mistakesByKind.compactMap(\.lead) : FoldedFindings([self]).leads
    let violations = leads.filter(takesAdvice).compactMap(\.violation).withoutRepeats
    return (violations, leads.compactMap(\.scenario))
  }

  /// A rule's own hint names the edit, except for a duplicate, where only a run finds the key to use.
  func takesAdvice(_ mistake: Mistake) -> Bool { mistake.hint == nil || proof(of: mistake)?.code == .dup }

  func proof(of mistake: Mistake) -> ViolationReport? { mistake.violation.flatMap { search?.violations[$0] } }

  /// The parts that are built like the subject of its run, to be appended to its place.
  func alikeWords(of mistake: Mistake) -> String {
    let others = proof(of: mistake)?.alike ?? []
    return others.isEmpty ? "" : " and likewise \(enumerated(others.map { clipped($0) }, limit: 30))"
  }

  func isFailing(_ scenario: ScenarioReport) -> Bool { !scenario.passed && !scenario.isKnown }

  private var failingViolations: [Int] {
    (search?.violations ?? []).enumerated().filter { !$1.isDeclared && !$1.isKnown }.map(\.offset)
  }

  private func isOwnMistake(_ problem: Problem) -> Bool {
    switch problem.origin {
    case .savedRun: problem.excuse == nil
    case .budget: problem.excuse == nil && problem.span == nil
    case .reader, .rule, .scenario, .violation, .replay: false
    }
  }

  // MARK: Diagnostics

  private func mistake(inFile found: Diagnostic) -> Mistake {
    let token = found.span.token
    // Each note says what was left out of the check, so no note stands for another.
    let variant = found.severity == .note || token.isEmpty ? found.message : found.hint ?? found.message
    return Mistake(
      kind: .init(code: found.code, severity: found.severity, variant: variant), message: found.message, label: token,
      span: found.span, related: found.related, hint: found.hint, isAboutFile: true)
  }

  private var ruleMistakes: [Mistake] {
    let open = findings.filter { !$0.isSuppressed && !$0.isKnown }
    let failing = Set(failingViolations)
    let ofErrors = Set(open.filter { $0.severity == .error }.compactMap(proofIndex))
    return open.map { finding in
      let proof = proofIndex(of: finding)
      // A run that breaks an expectation is an error, even where its rule only warns.
      let isRaised = proof.map { failing.contains($0) && !ofErrors.contains($0) } ?? false
      let effect = proof.flatMap { search?.violations[$0].subject }.flatMap { $0 == finding.subject ? nil : $0 }
      let marked = finding.span.token.split { $0 == " " || $0 == ":" }.map(String.init)
      let names = [finding.subject] + [effect ?? finding.names.first { marked.contains($0) }].compactMap(\.self)
      // A stale baseline entry has a fingerprint as its subject, and only its message says what it is about.
      let variant = finding.span.file != nil && finding.code.hasPrefix("HW9") ? finding.message : ""
      return Mistake(
        kind: .init(code: finding.code, severity: isRaised ? .error : finding.severity, variant: variant),
        message: finding.message, label: names.withoutRepeats.map { clipped($0) }.joined(separator: "/"),
        span: finding.span, related: finding.related, hint: finding.hint, violation: proof)
    }
  }

  /// A run in which another node loses the same channel's message shows that node's mistake, not this finding's.
  private func proofIndex(of finding: Diagnostic) -> Int? {
    guard let index = finding.shownBy, let violation = search?.violations[index] else { return nil }
    guard let worker = violation.account?.worker, finding.subject != violation.subject else { return index }
    return ([finding.subject] + finding.names).contains(worker) ? index : nil
  }

  // MARK: Runs

  private func mistake(ofViolation index: Int) -> Mistake? {
    guard let violation = search?.violations[index] else { return nil }
    return Mistake(
      kind: .init(code: violation.code.rawValue, severity: .error), message: violation.complaint,
      label: violation.code.headline(of: clipped(violation.subject)), span: violation.span, violation: index)
  }

  private func mistake(ofScenario index: Int) -> Mistake {
    let scenario = scenarios[index]
    return Mistake(
      kind: .init(code: scenario.complaintCode, severity: .error, variant: "scenario"), message: scenario.complaint,
      label: "scenario \(clipped(scenario.name))", span: scenario.complaintSpan, scenario: index)
  }

  /// True if the scenario fails only by anomalies that the search found too.
  private func repeatsSearch(_ scenario: ScenarioReport) -> Bool {
    guard scenario.expected == nil, scenario.unstruck.isEmpty, !scenario.violated.isEmpty else { return false }
    let same = failingViolations.compactMap { search?.violations[$0] }.filter { violation in
      scenario.anomalies.contains { $0.code == violation.code && $0.subject == violation.subject }
    }
    return Set(scenario.violated).isSubset(of: same.flatMap(\.expectations))
      && Set(scenario.outcome).isSubset(of: same.map(\.code) + [.orphan])
  }
}

extension SourceSpan {
  /// The start of the text that the span marks.
  fileprivate var token: String {
    let length = line == endLine ? endColumn - column : Int.max
    return String(text.dropFirst(max(0, column - 1)).prefix(min(40, max(0, length))))
  }
}

extension [Mistake] {
  /// The mistake that an entry shows in full: the first one with a run.
  var lead: Mistake? { first { $0.violation != nil } ?? first }
}
