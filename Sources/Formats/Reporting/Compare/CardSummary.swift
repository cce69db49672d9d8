import CouplingRuns
import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Results
import Text

/// The sentences above a decision card: which columns pass, and what they all need.
struct CardSummary {
  private let card: DecisionCard
  private let tried: [Alternative]
  /// The edits that every column has. Empty until all columns are known.
  let sharedFixes: [Change]

  init(_ card: DecisionCard) {
    let tried = card.columns.compactMap(\.alternative)
    self.card = card
    self.tried = tried
    let candidates = card.isComplete && tried.count > 1 ? tried[0].fixes : []
    sharedFixes = candidates.filter { fix in tried.allSatisfy { $0.fixes.contains(fix) } }
  }

  /// Says what the row of the check says if that is left out for being equal.
  var verdict: String {
    guard card.isComplete else {
      let mayChange = tried.contains { $0.verdict == .fail }
      return "The card is not complete." + (mayChange ? " A column that fails may yet be repaired." : "")
    }
    let groups = [Verdict.pass, .fail, .inconclusive].map { verdict in tried.filter { $0.verdict == verdict } }
    let hint = tried.allSatisfy { $0.verdict == .fail } ? ["Choose one, and then run headway fix."] : []
    return (groups.filter { !$0.isEmpty }.map(sentence) + hint).joined(separator: " ")
  }

  /// The edits of all columns, and what any edit assumes. Empty if there is neither.
  var remark: String {
    let assumptions = tried.flatMap(\.fixes).assumptions
    let sentences = [
      sharedFixes.isEmpty ? nil : "Every column includes: \(sharedFixes.title).",
      assumptions.isEmpty ? nil : "The edits assume that \(assumptions.joined(separator: ", and that ")).",
    ]
    return sentences.compactMap(\.self).joined(separator: " ").filter { $0 != "`" }
  }

  /// - Parameter group: the columns with one verdict.
  private func sentence(about group: [Alternative]) -> String {
    let names = group.map(\.kind.rawValue).joined(separator: " and the ")
    let subject = group.count == card.columns.count ? "All three" : "The \(names)"
    let isSingle = group.count == 1
    let isEdited = group.contains { !$0.fixes.isEmpty }
    let findings = group[0].findings
    let detail = tried.allSatisfy { haveSamePhrases($0.findings, findings) } ? ": \(findings)" : ""
    switch group[0].verdict {
    case .pass:
      let scenarios = card.design.graph?.scenarios.isEmpty == false ? ", not counting the scenarios" : ""
      let warning = group[0].brokenRules.isEmpty || detail.isEmpty ? "" : " The check finds \(findings)."
      return "\(subject) \(isSingle ? "passes" : "pass")\(isEdited ? " with these edits" : "")\(scenarios).\(warning)"
    case .fail, .error: return "\(subject) \(isEdited ? "still " : "")\(isSingle ? "fails" : "fail")\(detail)."
    case .inconclusive: return "\(subject) \(isSingle ? "is" : "are") inconclusive\(detail)."
    }
  }
}

extension Alternative {
  /// That of the check under every single fault. A failure that the file declares counts, and so does added harm.
  var verdict: Verdict {
    guard report.provenProblems.isEmpty, harms.isEmpty else { return .fail }
    return report.isWhole && report.unjudgedCount == 0 ? .pass : .inconclusive
  }

  /// What the check finds, short enough for a cell.
  var findings: String {
    switch verdict {
    case .pass: brokenRules.isEmpty ? "nothing" : "only a warning: \(cellNames(brokenRules))"
    case .fail, .error: report.problemPhrases(adding: harms.compactMap(\.anomaly)).joined(separator: "; ")
    case .inconclusive:
      report.isWhole ? "not tested: \(report.unjudgedWords.joined(separator: "; "))" : "not fully checked"
    }
  }
}

extension Alternative.Shortfall {
  /// Which failure stays under which fault, and how the search ended. No search shows that there is no remedy.
  var words: String {
    let ending = isCutShort ? "the search for edits ran out of budget" : "no edit that was tried helps"
    let reason = defect.obstacle.map { ": \($0.words)" } ?? ""
    return "\(failure); \(ending)\(reason)".filter { $0 != "`" }
  }

  private var failure: String {
    guard defect.source != .bound else { return "its check does not finish" }
    let what = defect.anomaly.flatMap { [$0].phrases.first } ?? "\(defect.code) at \(clipped(defect.subject, to: 30))"
    guard defect.run != nil else { return what }
    let injected = defect.faults.withoutHolds.texts
    let race = injected.count < defect.faults.count ? " in a race" : ""
    return "\(what)\(race) with \(injected.isEmpty ? "no fault" : injected.joined(separator: " "))"
  }
}

extension Defect {
  fileprivate var anomaly: FailureID? { AnomalyCode(rawValue: code).map { FailureID($0, subject) } }
}
