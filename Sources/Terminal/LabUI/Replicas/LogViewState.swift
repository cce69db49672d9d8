public import LogBench
import ProgressGraph

/// How a log that runs alone is shown.
public struct LogViewState: Sendable {
  /// In place of the lanes.
  var showsAnatomy = false
  public fileprivate(set) var story: BenchScript?
  /// Of a counterexample.
  var missingRule: String?
  /// Set while the counterexample's schedule is shown with that rule.
  public var restoredRule: String?

  /// What to watch in a story.
  var note: String? {
    guard restoredRule == nil, let lines = story?.caption.dropFirst(), !lines.isEmpty else { return nil }
    return lines.joined(separator: " ")
  }
}

extension AppState {
  /// What these do shows only in the lanes.
  static let leavingAnatomy: Set<Action> = [
    .playPause, .stepForward, .stepBack, .nextNotable, .previousNotable, .nextChange, .previousChange, .firstStep, .tip,
    .goToStep, .faultMenu, .inputMenu, .chooseNext, .nextMessage, .left, .right, .open, .explain,
  ]

  /// A protocol opens on its anatomy, and a counterexample in the lanes.
  public mutating func introduceLog(story: BenchScript?, isNew: Bool) {
    logView.story = story
    guard isNew, let recipe = graph.logAlone.flatMap({ BenchRecipe($0.recipe) }) else { return }
    logView.showsAnatomy = recipe.steps == nil
  }
}
