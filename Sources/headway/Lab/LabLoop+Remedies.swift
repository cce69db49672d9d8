import Checking
import LabEngine
import LabUI
import Remedies
import Results
import Stepping

/// Edits in the lab, suggested or chosen by hand: searches for them, checks them, runs them, and writes them.
extension LabLoop {
  /// As long as `headway fix` searches by default.
  private static let searchSeconds: Int64 = 60

  /// Starts the search for remedies. The user did not ask for it, so it yields to any work that the user requests.
  func offerRemedies() {
    if let remedies { return handle(.remedied(remedies)) }
    begin("trying remedies", givesWay: true) { [design] work in
      var request = FixRequest(run: design.options, rules: RuleArguments.ofProject)
      request.savedRuns = design.path.map { Regressions.runs(beside: .file(path: $0)) } ?? []
      let start = ProgressLine.milliseconds()
      let pace: @Sendable (Int) -> Pace = { runs in
        let left = Self.searchSeconds - (ProgressLine.milliseconds() - start) / 1_000
        return left > 0 ? work.pace("trying remedies: \(runs) runs, at most \(left)s more") : .stop
      }
      return .remedied(FixSearch.plan(for: design.loaded, request, crew: SideWork.crew, pace: pace))
    }
  }

  func carryOut(_ command: EditCommand) {
    switch command {
    case .run(let edit, let title): run(edit, as: title)
    case .write(let edit): write(command) { path throws(CommandFailure) in try edit.write(beside: path) }
    case .revert(let edit): write(command) { path throws(CommandFailure) in try edit.revert(beside: path) }
    }
  }

  /// Keeps the check that the what-if panel is waiting for running, and no other.
  func lookAfterWhatIf() {
    if state.whatIf.needsBaseline, let checked, checked.faults == 1, !checked.report.isOpen {
      state.whatIf.record(checked.report, of: design.loaded)
    }
    if let (draft, work) = draftCheck, case .checked(let report, _)? = work.result() {
      state.whatIf.record(report, of: draft)
    }
    let wanted = ending == nil ? state.whatIf.uncheckedDesign : nil
    if wanted !== draftCheck?.design {
      draftCheck?.work.letGo()
      draftCheck = wanted.map { loaded in
        let draft = LabDesign(loaded: loaded, options: design.options, path: design.path)
        return (loaded, SideWork("checking") { .checked(draft.check(faults: 1, $0), faults: 1) })
      }
    }
    state.whatIf.progress = draftCheck?.work.words ?? ""
  }

  private func run(_ edit: DesignEdit, as title: String) {
    guard let graph = edit.design.graph else { return }
    begin("running the edited design") { [session, options = design.options] _ in
      let other = LabSession(graph, .calm(of: graph), options, sources: PlaceSources(edit.design))
      return .event(.beside(Counterpart(other, file: title, remedy: edit, following: session)))
    }
  }

  private func write(_ command: EditCommand, _ body: (String) throws(CommandFailure) -> Void) {
    guard let path = design.path else { return handle(.failed(state.whatIf.missingFile)) }
    let file = DesignFile(path: path, loaded: design.loaded)
    // The write compares only the edited file, but an overlay is also stale if its templates have changed.
    guard file.isAsLoaded else { return handle(.failed("'\(path)' has changed on disk, so nothing was written")) }
    do { try body(path) } catch { return handle(.failed(error.message ?? "nothing was written")) }
    state.noteWritten(command)
    switch file.read() {
    case .stay(let reason): handle(.failed(reason))
    case .changed: ending = .changed
    }
  }
}
