import Reporting
import Stepping

extension AppState {
  /// What a pane says instead of old events, beyond the part of a large load that is traced.
  func untracedNote(for pane: Pane) -> String? {
    guard let traced = history.tracedSteps, moment.step > traced,
      pane == .events || pane == .lanes || pane == .graph && view == .requests
    else { return nil }
    return "kept only up to step \(thousands(traced))"
  }
}
