import Checking
import LabGraph
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import Stepping
import Text

/// One entry or remark of the check, in the list of runs.
struct ProblemRow: Sendable {
  indirect enum Subject: Sendable {
    /// The check has found no error.
    case verdict
    /// With its position among the proven entries; nil for a warning that no run proves.
    case entry(ReportEntry, position: Int?)
    case question(OpenQuestion)
    /// A gap in the check, or a problem that is gone, with what there is to say of it.
    case note(String)
  }

  let subject: Subject
  let mark: PropertyStatus.Verdict
  var label: String

  init(_ subject: Subject, _ mark: PropertyStatus.Verdict, _ label: String) {
    self.subject = subject
    self.mark = mark
    self.label = label
  }

  init(_ entry: ReportEntry, position: Int?) {
    self.init(
      .entry(entry, position: position), entry.lead.severity == .error ? .violated : .observed, entry.plainWords)
  }

  init(_ question: OpenQuestion) {
    let failure = question.failure
    let label = question.isRepeatedCall ? "\(clipped(failure.subject)) is called twice" : failure.damage.unquoted
    self.init(.question(question), .open, label)
  }

  var entry: ReportEntry? { if case .entry(let entry, _) = subject { entry } else { nil } }
  /// The one whose run the row opens.
  var problem: Problem? { entry?.problems[0] }
  var position: Int? { if case .entry(_, let position) = subject { position } else { nil } }
  var question: OpenQuestion? { if case .question(let question) = subject { question } else { nil } }

  /// What opens its run; nil if it has none.
  var command: Command? {
    if let question {
      return .showRun(question.run, .anomaly(question.failure.code, subject: question.failure.subject))
    }
    guard let problem, position != nil, problem.runWords != nil else { return nil }
    return problem.witness.map { .showFinding($0.index) } ?? .showScenario(problem.index)
  }

  var style: Style { Style(mark == .violated ? .bad : mark == .holds ? .good : .warning) }

  /// Nil for the verdict.
  var detail: String? {
    switch subject {
    case .verdict: nil
    case .entry(let entry, _):
      (entry.lead.suppression == .declared ? "known; " : "") + (entry.lead.runWords ?? entry.lead.message)
        + entry.otherDamages.map { "; also: " + $0.unquoted }.joined()
    case .question: "no expectation forbids this"
    case .note(let text): text
    }
  }
}
