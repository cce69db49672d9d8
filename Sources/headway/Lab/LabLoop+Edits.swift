import LabEngine
import LabUI
import ProgressGraph
import Reporting
import Results
import Stepping
import Text
import Tracing

/// Pending edits: the lab runs and checks the edited design in the place of its file's.
extension LabLoop {
  /// What the lab had of the design as its file has it. Only this session is saved while edits are pending.
  struct UneditedDesign {
    let session: LabSession
    let checked: (faults: Int, report: GraphReport)?
    /// False once an edit has left the branches behind.
    var isCarriedOver = true
  }

  static let needsWrite = "write or undo the pending edits first"

  /// Repeating longer branches after each edit would delay the next key.
  private static let mostStepsCarriedOver = 30_000

  var draftFile: DraftFile? { file.flatMap(DraftFile.init) }

  /// Moves the lab to the design with the latest edit, or back to that of the file.
  func followEdits() {
    guard let edited = state.whatIf.editedDesign, edited !== design.loaded, let graph = edited.graph else { return }
    keepEdits()
    let (unedited, beside) = (setAside ?? UneditedDesign(session: session, checked: checked), state.split?.counterpart)
    dropResults()
    // A conflict with the file may have ended.
    hasUnreadSave = state.isFileChanged
    design = LabDesign(loaded: edited, options: design.options, path: design.path)
    if state.whatIf.pendingText == nil {
      (session, checked, setAside) = (unedited.session, unedited.checked, nil)
    } else {
      setAside = unedited
      moveSession(to: graph)
    }
    state = state.following(graph, history: session.history, moment: session.moment)
    handle(.session(session.history, session.moment))
    if let beside, !beside.isCell {
      handle(.beside(Counterpart(beside.session, file: beside.file, following: session)))
    }
    startFirstCheck()
  }

  func keepEdits() {
    let former = editTrouble.take()
    guard let text = state.whatIf.pendingText else {
      // Nothing is at risk now, but that does not show that saving works again.
      if state.storageTrouble == former { state.storageTrouble = nil }
      return draftFile?.remove() ?? ()
    }
    do { try draftFile?.keep(text) } catch { editTrouble = "your edits are not being saved: \(error.message)" }
  }

  private func moveSession(to graph: Graph) {
    let (old, history) = (session, session.history)
    session = LabSession(graph, .calm(of: graph), design.options, sources: PlaceSources(design.loaded))
    guard history.listed.reduce(0, { $0 + history.branches[$1].tip }) <= Self.mostStepsCarriedOver else {
      setAside?.isCarriedOver = false
      state.notice = "your runs are too long to rerun after each edit; writing the file reruns them"
      return
    }
    let sequels = session.takeOver(old)
    guard !old.faults.isEmpty, let shown = history.listed.firstIndex(of: history.current).map({ sequels[$0] }) else {
      return
    }
    guard !shown.isImpossible else {
      state.notice = "the edited design cannot repeat the run that was shown"
      return
    }
    let failures = session.ending.failures.map(\.damage.unquoted)
    state.notice =
      session.history.isCut
      ? "this run is now cut off at a limit"
      : failures.isEmpty ? "this run breaks no expectation now" : "this run now shows \(enumerated(failures, limit: 3))"
  }

  /// Gives the edit panel the checks of the edited and the unedited design.
  func lookAfterWhatIf() {
    if let checked { state.whatIf.record(checked.report, of: design.loaded, faults: checked.faults) }
    guard let (original, faults) = state.whatIf.uncheckedOriginal else { return jobs.cancel(.originalCheck) }
    let unedited = LabDesign(loaded: original, options: design.options, path: design.path)
    let result = jobs.poll(.originalCheck(faults: faults), "checking") {
      .checked(unedited.check(faults: faults, $0), faults: faults)
    }
    if case .checked(let report, _)? = result { state.whatIf.record(report, of: original, faults: faults) }
  }
}
