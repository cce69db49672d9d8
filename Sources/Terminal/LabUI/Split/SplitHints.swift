import ProgressGraph

/// The key bar of a screen with two designs.
extension AppState {
  /// Nil where the usual hints apply.
  func splitActions(step: Action) -> [Action]? {
    guard let split, focus == .graph, graph.logAlone == nil, lesson == nil, view != .matrix else { return nil }
    if split.counterpart.isCell { return [.compareEdge, .playPause, step, .tip] }
    if view.showsCoupling { return [.sideBySide, .right, .matrix, .nextView] + (witness == nil ? [] : [.open]) }
    return [.playPause, .sideBySide, step, .right, .faultMenu]
  }

  func splitHintName(of action: Action) -> String? {
    guard let split else { return nil }
    if action == .sideBySide { return "back" }
    if action == .stepBack { return "step back" }
    if action == .playPause, split.isOver, !split.isPreview { return "play again" }
    return action == .compareEdge && split.counterpart.isCell ? "back to the card" : nil
  }
}
