import LabEngine
import LabUI
import ProgressGraph
import Results
import Stepping

/// Pending edits: the lab runs and checks the edited design in the place of its file's.
extension LabLoop {
  static let needsWrite = "this needs the design in its file: write the pending edits, or take them back"

  /// Repeating a longer run after each edit would delay the next key.
  private static let mostStepsCarriedOver = 20_000

  /// True if the present run is worth repeating on another version of the design.
  var isRunCarriedOver: Bool { !session.faults.isEmpty && session.history.tip <= Self.mostStepsCarriedOver }

  /// Moves the lab to the design with the latest edit, or back to that of the file.
  func followEdits() {
    guard let edited = state.whatIf.editedDesign, edited !== design.loaded, let graph = edited.graph else { return }
    let original = setAside ?? (session, checked)
    let beside = state.split?.counterpart
    dropResults()
    design = LabDesign(loaded: edited, options: design.options, path: design.path)
    if state.whatIf.editCount == 0 {
      ((session, checked), setAside) = (original, nil)
    } else {
      var next = LabSession(graph, .calm(of: graph), design.options, sources: PlaceSources(edited))
      // At its end, a run shows whether the edit has helped.
      if isRunCarriedOver, (try? next.mirror(session)) != nil { next.go(to: next.history.tip) }
      (session, setAside) = (next, original)
    }
    state = state.following(graph, history: session.history, moment: session.moment)
    handle(.session(session.history, session.moment))
    if let beside, beside.remedy == nil {
      handle(.beside(Counterpart(beside.session, file: beside.file, following: session)))
    }
    if let checked { return handle(.listed(checked.report)) }
    if setAside == nil { startFirstCheck() } else { startCheck(faults: 1, isRequested: false) }
  }

  /// Gives the edit panel the checks of the edited and the unedited design.
  func lookAfterWhatIf() {
    if let checked, checked.faults == 1 { state.whatIf.record(checked.report, of: design.loaded) }
    guard let original = state.whatIf.uncheckedOriginal else { return originalCheck.take()?.letGo() ?? () }
    if case .checked(let report, _)? = originalCheck?.result() {
      state.whatIf.record(report, of: original)
    } else if originalCheck == nil {
      let unedited = LabDesign(loaded: original, options: design.options, path: design.path)
      originalCheck = SideWork("checking") { .checked(unedited.check(faults: 1, $0), faults: 1) }
    }
  }
}
