import LabEngine
import LabUI
import Remedies
import Results

/// Following the design's file through the saves of any editor.
extension LabLoop {
  /// What the next lab opens on.
  struct Successor {
    let design: LoadedGraph
    /// The text of that design with the pending edits.
    var edits: [UInt8]?
    /// True if the user has not asked for it in the lab, so that nothing may take the keys.
    var followsSave = false
  }

  func lookAfterFile() {
    if let isChanged = file?.news(at: ProgressLine.milliseconds()) {
      handle(.fileChanged(isChanged))
      hasUnreadSave = isChanged
    }
    // A reload would close a menu or a prompt under the user's fingers.
    guard hasUnreadSave, ending == nil, !state.isInDialog, let finding = file?.read() else { return }
    hasUnreadSave = false
    // A lesson cannot carry pending edits over to the saved design.
    if room != nil, setAside != nil, case .changed = finding { return }
    goOn(with: finding)
    successor?.followsSave = true
  }

  func reload() {
    if let file { goOn(with: file.read()) }
  }

  func goOn(with finding: DesignFile.Finding) {
    switch finding {
    case .stay(let reason): handle(.failed(reason))
    case .broken(let errors):
      handle(.fileChanged(true))
      handle(.fileBroken(errors))
    case .changed(let design):
      let draft = state.whatIf.pendingText == nil ? nil : state.whatIf.draft
      let edits = draft?.rebased(onto: design)
      guard draft == nil || edits != nil else { return }
      successor = Successor(design: design, edits: edits)
      ending = .changed
    }
  }

  /// Goes on where the lab on the former design has ended.
  func takeOver(from left: LabLoop) {
    state.takeOverWrites(of: left.state)
    lastFailures = left.lastFailures
    if let (text, report) = left.checkedFix, text == design.loaded.text { checked = (1, report) }
    guard let successor = left.successor, successor.followsSave else {
      // After a fix, or its undoing, the story goes on with the worst problem that is left.
      if left.state.previewedEdit != nil || left.state.focus.isAboutProblems { state.opening = .awaitingCheck }
      return
    }
    state.opening = left.state.opening == .onProblem || left.state.isOnVerdict ? .awaitingCheck : left.state.opening
    // Another run is about to open.
    if state.opening == .awaitingCheck, state.notice == state.rerunNotice { state.notice = "" }
    if let edits = successor.edits {
      state.restoreEdits(edits)
      followEdits()
      state.compareProblems(with: left.state)
      state.notice = "the file was saved; your edits are on top of it, as one"
      if editTrouble == nil { left.draftFile?.remove() }
    }
    if state.whatIf.isOpen != left.state.whatIf.isOpen { state.toggleWhatIf() }
  }
}
