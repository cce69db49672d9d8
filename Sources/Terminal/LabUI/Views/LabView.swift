import LabGraph
import Screen

/// What the main pane shows. The header lists the views by name.
public enum LabView: String, CaseIterable, Sendable {
  case run, coupling, safety, requests, load, replicas

  var title: String {
    switch self {
    case .run: "Run"
    case .coupling: "Coupling"
    case .safety: "Safe to retry?"
    case .requests: "Requests"
    case .load: "Load"
    case .replicas: "Replicas"
    }
  }

  var showsMap: Bool { self == .run || self == .coupling || self == .safety }
}

extension AppState {
  public mutating func switchView(to view: LabView) {
    self.view = view
    show(overlay: view == .coupling ? .coupling : view == .safety ? .progress : .state)
  }

  mutating func showNextView() {
    let views = LabView.allCases
    switchView(to: views[((views.firstIndex(of: view) ?? 0) + 1) % views.count])
  }

  /// The first row of the main pane.
  var headline: StyledLine { runHeadline }
}
