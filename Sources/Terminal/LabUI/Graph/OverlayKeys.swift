import CouplingAnalysis
import LabGraph

extension AppState {
  /// Shows an analysis view over the graph. The coupling report is computed on first use, since it is rarely needed.
  mutating func show(overlay: Overlay) {
    look.overlay = overlay
    if coupling == nil { coupling = CouplingReport(graph) }
  }

  mutating func showNextOverlay() {
    show(overlay: look.overlay.next)
    (inspectorOffset, isInspecting) = (0, true)
    notice =
      switch look.overlay {
      case .state: "the graph shows the state of the run"
      case .coupling: "coupling of \(name(of: selection)): select another node to see its coupling"
      case .progress: "progress: which nodes are retried, and which are safe to repeat"
      }
  }

  var overlay: OverlayView? {
    coupling.flatMap { OverlayView(look.overlay, of: selection, $0, at: moment, glyphs: glyphs) }
  }
}
