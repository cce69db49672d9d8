/// The key bar of a screen with two designs.
extension AppState {
  /// Nil where the usual hints apply.
  func splitActions(step: Action) -> [Action]? {
    focus == .graph && split?.counterpart.isCell == true ? [.compareEdge, step, .playPause, .tip] : nil
  }

  func splitHintName(of action: Action) -> String? {
    action == .compareEdge && split?.counterpart.isCell == true ? "back to the card" : nil
  }
}
