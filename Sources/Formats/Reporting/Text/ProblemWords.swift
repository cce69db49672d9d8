import Checking
import DesignRules
import Explaining
import GraphFile
import Primitives
import ProgressGraph
import Remedies
public import Results
import Text

/// The words for a problem that all formats share.
extension Problem {
  /// One sentence without a full stop.
  public var message: String {
    switch source {
    case .file(let found): found.message
    case .finding(let found, let evidence): found.message + (evidence?.appendix ?? "")
    case .scenario(let run): run.complaint
    case .violation(let violation): violation.complaint
    case .budget(let budget): "\(budget.name) is \(budget.value ?? .infinity), its limit \(budget.limit)"
    case .savedRun(let saved): "the saved run \(saved.run) still shows \(words(of: saved.codes))"
    case .replay(let replay):
      "the saved run no longer replays the same: \(replay.rerun?.obstacles.first ?? replay.difference ?? "it differs")"
    case .skippedInput(let input): "not read: \(input.reason)"
    }
  }

  /// What heads its entry: the damage of its run and the condition for it, or else its message.
  package var title: String {
    guard let violation, let blame = blame ?? blameOfFaults else { return message }
    return violation.damage.clause + (blame.conditionWords.map { " if \($0)" } ?? "")
  }

  /// No mistake is blamed in an imported design. Where no rule names one either, the condition is the run's faults.
  private var blameOfFaults: Blame? {
    guard isImported, case .violation(let violation) = source else { return nil }
    var blame = Blame(Blame.ID(.other), if: violation.path == nil ? .faults : .rareOrder, at: nil)
    blame.run = RunSpecification(violation)
    return blame
  }

  /// Nil if it has no blame.
  var usualRemedy: String? { blame == nil ? nil : usual?.sentence }

  var usual: UsualRemedy? { isOpen ? damageCode.map { UsualRemedy(for: blame, against: $0) } : nil }

  /// What to do about it by hand, also if the file declares it; nil if nothing is known to help.
  package var remedyWords: String? {
    (damageCode.map { UsualRemedy(for: blame, against: $0).words } ?? diagnostic?.hint)?.unquoted
  }

  private var damageCode: AnomalyCode? {
    violation?.code
      ?? scenario.flatMap { run in run.decisiveAnomaly.map { run.anomalies[$0].code } ?? run.failures.first?.code }
  }

  /// A few words for a list: the damage of its run and where the work ends, or else its subject.
  public var headline: String {
    if let shown = violation { return shown.damage.clause + (shown.ending?.label ?? "") }
    if let harm = harmfulDefault {
      return "\(clipped(subject)): \(harm.isQuietLoss ? "loses work" : "fails") with \(harm.words)"
    }
    if case .savedRun = source { return "saved run \(subject)" }
    guard scenario == nil else { return clipped(subject) }
    return RuleBook.guide(to: code).map { "\(clipped(subject)): \($0.title)" } ?? message
  }

  /// Its name on a screen: its `title` if it has a blame, and otherwise a few words.
  package var plainWords: String { (blame == nil ? scenarioFailure?.damage ?? headline : title).unquoted }

  /// The failure of a scenario against which nothing else speaks.
  package var scenarioFailure: FailureID? {
    scenario.flatMap { $0.mismatches.isEmpty && $0.unstruck.isEmpty ? $0.failures.first : nil }
  }

  /// The cause and the faults of its run; nil if it has no run.
  public var runWords: String? {
    guard let faults = shownViolation?.shrunk.causeWords ?? run.map({ RunCauses($0.faults).words }) else { return nil }
    return blame?.cause ?? cause ?? .noFault > .race ? "\(causeWords): \(faults)" : faults
  }

  public var heading: String {
    let others = consequences.map { "; the same run shows \($0.failure.words)" }.joined()
    return title + causeSuffix + others + (violation?.worsening.map { "; \($0.words)" } ?? "")
  }

  var causeSuffix: String { cause == nil ? "" : " (with \(causeWords))" }

  var hasMistypedName: Bool { diagnostic?.isMistypedName == true }

  var causeWords: String { (blame?.cause ?? cause ?? .noFault).words(of: (blame?.run ?? run)?.faults ?? []) }

  /// `file:line:column`, as far as it has them.
  var place: String { span.map { "\(file):\($0.line):\($0.column)" } ?? file }
  /// True for a note that reports for people only count.
  var isMinorNote: Bool { topic == .guess || topic == .unmodeled }
  var race: Race? { violation?.race ?? scenario?.race }

  /// False for a finding whose run, if it has one, is listed under another problem.
  var takesAdvice: Bool { diagnostic == nil || violation != nil }
  var advice: Advice? { takesAdvice ? witness?.violation.advice ?? scenario?.advice : nil }

  /// What the reader or a rule suggests, or else the usual remedy. No run has tested it, so a usual edit that ends the
  /// problem replaces it.
  var hint: String? {
    if case .skippedInput(let input) = source { return input.hint }
    if scenario?.unstruck.isEmpty == false { return "name a point that the run reaches, or a lower `nth`" }
    if let key = scenario?.mismatches.first?.key { return "change the design, or the scenario's `\(key)`" }
    if let scenario, scenario.expected != nil, scenario.decisiveAnomaly == nil {
      return "set the scenario's `outcome` to what it shows"
    }
    if let advice, advice.isComplete { return advice.isUsual ? nil : usual.map { "usually: \($0.sentence)" } }
    guard let own = diagnostic?.hint else { return usual?.sentence }
    return ([own] + (blame == nil ? [] : [usual?.reminder].compactMap(\.self))).asProse
  }

  /// The advice and the hint, for formats with one place for both.
  public var help: String? {
    guard let advice, !advice.remedies.isEmpty else { return hint ?? advice?.help }
    if !advice.isComplete, diagnostic?.hint != nil { return hint }
    return ([advice.help] + [hint?.capitalizedFirst].compactMap(\.self)).asProse
  }
}

extension Cause {
  /// Follows "with".
  func words(of faults: [NamedFault]) -> String {
    let count = faults.withoutHolds.count
    let others = count > 1 ? ", among \(count) faults" : ""
    return switch self {
    case .noFault: "no fault"
    case .race: "a race"
    case .shortFault: count > 1 ? "\(count) short faults" : "one short fault"
    case .longOutage: "a long outage" + others
    case .poisonOrLostDisk: (faults.contains(where: \.isPoison) ? "poison" : "a lost disk") + others
    }
  }
}

extension Report {
  /// How many problems only the baseline excuses: counted in every format, so that nobody forgets them.
  var knownCount: Int { problems.count { $0.isKnown && !$0.isRepeat } }

  /// Which rules were not asked, as a sentence; nil where all were.
  var rulesOffWords: String? {
    guard !rulesOff.isEmpty else { return nil }
    return "Rules switched off: \(enumerated(rulesOff))."
  }
}

extension ScenarioReport {
  /// What speaks against it, as a clause. Where a fault never struck, the outcome is that of another scenario, whatever
  /// it is.
  var complaint: String {
    if !unstruck.isEmpty {
      return "scenario \(clipped(name)) tests nothing: \(enumerated(unstruck.map(\.unstruckWords)))"
    }
    if !mismatches.isEmpty { return "scenario \(clipped(name)) \(enumerated(mismatches.map(\.words)))" }
    guard let expected, passed || expected != outcome else {
      return "scenario \(clipped(name)) breaks \(enumerated(violated.map { "`\(clipped($0))`" }))"
    }
    return "scenario \(clipped(name)) shows \(words(of: outcome)), but declares \(words(of: expected))"
  }
}

extension ClaimMismatch {
  var words: String { "shows `\(key): \(clipped(actual))`, but declares `\(clipped(declared))`" }
}

extension ViolationReport {
  /// What happened, and which expectations it breaks.
  var complaint: String {
    let wording = AnomalyWording(code: code, account: account)
    var clause = wording.clause(subject: "`\(clipped(subject))`", key: key, count: count)
    let namesEnding = ending?.node.map { clause.contains("`\(clipped($0))`") } ?? false
    let remarks = [namesEnding ? nil : ending?.words, sharingWords].compactMap(\.self)
    if !remarks.isEmpty { clause += " (\(remarks.joined(separator: ", ")))" }
    guard !expectations.isEmpty else { return clause }
    func listed(_ expectations: [String]) -> String {
      enumerated(expectations.map { "`\(clipped($0))`" }, limit: alike.isEmpty ? .max : 4)
    }
    let here = expectations.filter { brokenHere?.contains($0) ?? true }
    let elsewhere = expectations.filter { !here.contains($0) }
    let others = elsewhere.isEmpty ? "" : ", and other runs break \(listed(elsewhere))"
    return "\(clause); \(listed(here)) \(here.count == 1 ? "does" : "do") not hold\(others)"
  }
}

extension Ending {
  fileprivate var words: String? {
    guard isAccepted else { return "the request was not accepted" }
    // Not "accepted work": a stored record makes a request accepted even if its caller got an error.
    return node.map { "the work ends at `\(clipped($0))`" }
  }

  /// Follows a headline.
  package var label: String { isAccepted ? node.map { " at \(quotedName($0))" } ?? "" : ", not accepted" }
}

extension [Problem] {
  /// `3 minor warnings (2 LOST, 1 HW202) and 1 caution`; nil if nothing is folded.
  var foldedWords: String? {
    let folded = filter { $0.isFolded && $0.isOpen }
    let warnings = folded.filter { $0.severity == .warning }
    let codes = warnings.grouped(by: \.code).map { "\($0.count) \($0[0].code)" }.joined(separator: ", ")
    let parts = [
      warnings.isEmpty ? nil : "\(counted(warnings.count, "minor warning")) (\(codes))",
      folded.count == warnings.count ? nil : counted(folded.count - warnings.count, "caution"),
    ]
    return folded.isEmpty ? nil : parts.compactMap(\.self).joined(separator: " and ")
  }
}
