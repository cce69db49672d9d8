import Checking
import LabEngine
import LabUI
import Remedies
import Results
import Stepping

/// Edits in the lab, suggested or chosen by hand: searches for them, checks them, runs them, and writes them.
extension LabLoop {
  /// Starts the search for remedies. The user did not ask for it, so it yields to any work that the user requests.
  func offerRemedies() {
    if let remedies { return handle(.remedied(remedies)) }
    begin("trying remedies", as: .request(givesWay: true)) { [design] work in
      let timer = SearchTimer("trying remedies", work)
      var plan = FixSearch.plan(for: design.loaded, design.fixRequest, crew: Workers.all, pace: timer.pace)
      plan.split(design.loaded, crew: Workers.all) { work.pace() }
      return .remedied(plan)
    }
  }

  func fixProblem(at position: Int?) {
    guard !state.isInChallenge else { return handle(.failed("in a challenge, the fix is yours to find")) }
    guard let (faults, report) = checked, let entry = report.labEntries.chosen(at: position) else { return }
    guard faults == 1 else { return handle(.failed(Self.needsSingleFaults)) }
    begin("looking for a fix") { [design] work in
      switch FixAttempt(on: entry, in: report, of: design, work).result {
      case .found(let fix): .event(.fixed(entry.problems[0], fix))
      case .missing(let missing): .event(.unfixed(entry.problems[0], missing))
      }
    }
  }

  func carryOut(_ command: EditCommand) {
    switch command {
    case .run(let edit): tryFix(edit)
    case .write(let edit): write(command) { path throws(CommandFailure) in try edit.write(beside: path) }
    case .revert(let edit): write(command) { path throws(CommandFailure) in try edit.revert(beside: path) }
    }
  }

  private func write(_ command: EditCommand, _ body: (String) throws(CommandFailure) -> Void) {
    guard let file else { return handle(.failed(state.whatIf.missingFile)) }
    let path = file.path
    // The write compares only the edited file, but an overlay is also stale if its templates have changed.
    guard file.isAsLoaded else { return handle(.failed("'\(path)' has changed on disk, so nothing was written")) }
    do { try body(path) } catch { return handle(.failed(error.message ?? "nothing was written")) }
    state.noteWritten(command)
    let finding = file.read()
    guard case .changed(let design) = finding else { return goOn(with: finding) }
    draftFile?.remove()
    successor = Successor(design: design)
    ending = .changed
  }
}
