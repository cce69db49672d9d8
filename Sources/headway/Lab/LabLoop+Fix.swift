import Checking
import LabEngine
import LabUI
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import SessionText
import Stepping

/// The fix of a story: finds it, repeats the run with it, and checks the edited design.
extension LabLoop {
  func tryFix(_ edit: DesignEdit) {
    let advice = state.explanation.flatMap { $0.edit == edit ? $0.advice : nil }
    let remedy = remedies?.offers.first { DesignEdit($0) == edit }
    let notes = advice?.notes ?? remedy?.notes
    begin("running the fix") { [session, subject = state.explainedAnomaly?.subject] _ in
      .tried(TriedFix(edit, notes: notes, repeating: session, about: subject))
    }
  }

  /// Takes the advice on this run if there is any, and otherwise searches as `headway fix --entry` does.
  func findFix() {
    guard !state.isInChallenge else { return handle(.failed("in a challenge, the fix is yours to find")) }
    let subject = state.explainedAnomaly?.subject
    let unadvised = state.explanation.flatMap { $0.advice == nil ? $0 : nil }
    begin("looking for a fix") { [session, design, checked, problem = state.problemOfStory] work in
      if var explanation = unadvised {
        session.advise(on: &explanation, of: design.loaded) { work.pace() }
        if let edit = explanation.edit, let advice = explanation.advice {
          return .tried(TriedFix(edit, notes: advice.notes, repeating: session, about: subject))
        }
      }
      guard let (faults, report) = checked else {
        return .event(.failed("more edits can be tried once the design's check has ended"))
      }
      guard faults == 1 else { return .event(.failed(Self.needsSingleFaults)) }
      guard let problem, let entry = report.labEntries.first(where: { $0.problems.contains(where: problem.isSame) })
      else {
        return .event(.failed("no fix was found; make this run a scenario of the file for a wider search"))
      }
      switch FixAttempt(on: entry, in: report, of: design, work).result {
      case .found(let fix):
        return .tried(
          TriedFix(fix.edit, notes: fix.fix.notes, cautions: fix.cautions, repeating: session, about: subject))
      case .missing(let missing): return .event(.unfixed(problem, missing))
      }
    }
  }

  static let needsSingleFaults = "fixes are verified under single faults, and this check tried pairs"

  func lookAfterFixCheck() {
    let edited = state.previewedEdit?.design
    if checkedFix?.text != edited?.text { checkedFix = nil }
    guard let edited else { return jobs.cancel(.fixCheck) }
    if checkedFix == nil {
      let fixed = LabDesign(loaded: edited, options: design.options, path: design.path)
      let result = jobs.poll(.fixCheck(text: edited.text), "checking") { [lastFailures] in
        .checked(fixed.check(faults: 1, after: lastFailures, $0), faults: 1)
      }
      if case .checked(let report, _)? = result { checkedFix = (edited.text, report) }
    }
    if let report = checkedFix?.report, !state.isFixChecked { handle(.fixChecked(report)) }
  }
}

extension Problem {
  /// Both must be problems of one report.
  fileprivate func isSame(as other: Problem) -> Bool {
    (code, subject, index) == (other.code, other.subject, other.index)
  }
}

extension LabResult {
  fileprivate static func tried(_ fix: TriedFix?) -> Self {
    .event(fix.map(AppEvent.tried) ?? .failed("the edited design cannot be run"))
  }
}
