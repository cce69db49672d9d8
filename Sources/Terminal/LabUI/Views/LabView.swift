import CouplingAnalysis
import LabGraph
import ProgressGraph
import Stepping

/// What the main pane shows. The header lists the views by name.
public enum LabView: String, CaseIterable, Sendable {
  case run, coupling, safety, requests, load, replicas, matrix

  var title: String {
    switch self {
    case .run: "Run"
    case .coupling: "Coupling"
    case .safety: "Safe to retry?"
    case .requests: "Requests"
    case .load: "Load"
    case .replicas: "Replicas"
    case .matrix: "Outages"
    }
  }

  var showsMap: Bool { self == .run || self == .coupling || self == .safety }
  var showsCoupling: Bool { self == .coupling || self == .safety || self == .matrix }
}

extension AppState {
  public mutating func switchView(to view: LabView) {
    guard graph.logAlone == nil else { return }
    self.view = view
    // On a small screen these have the place of the view.
    if focus.isAboutProblems || focus == .runs { focus = .graph }
    map.look.overlay = view == .coupling ? .coupling : view == .safety ? .progress : .state
    refreshCoupling()
    refreshViews()
  }

  /// Those that have something to say, and the present one.
  private var availableViews: [LabView] {
    LabView.allCases.filter {
      $0 == view || ($0 == .load ? history.load != nil : $0 != .replicas || showsLogs)
    }
  }

  /// The tabs of the title, which has none in the first view. A lesson shows only those of its step.
  var offeredViews: [LabView] {
    guard let lesson, view != .run else { return availableViews }
    return availableViews.filter { $0 == .run || $0 == view || lesson.needs($0.lessonView) }
  }

  mutating func showNextView() {
    guard graph.logAlone == nil else { return logView.showsAnatomy.toggle() }
    // A challenge that opens on its charts has the map one key away.
    if isInChallenge, view == .load { return switchView(to: .run) }
    let views = availableViews
    switchView(to: views[((views.firstIndex(of: view) ?? 0) + 1) % views.count])
  }

  /// Cycles through the views of the map, and opens the inspector, which has the details.
  mutating func showNextOverlay() {
    switchView(to: view == .coupling ? .safety : view == .safety ? .run : .coupling)
    isInspecting = true
  }

  mutating func showBoundaries(_ isOn: Bool) {
    guard isOn != (boundaries != nil) else { return }
    boundaries = isOn ? CouplingReport(graph).responsibilities : nil
    if boundaries?.isEmpty == true { notice = "this design has no reliable trigger" }
  }

  var overlay: OverlayView? {
    coupling.flatMap { OverlayView(look.overlay, of: selection, $0.study, at: moment, glyphs: glyphs) }
  }
}
