import Lessons
import Screen

/// Which tabs are shown. The key of a hidden tab still opens its pane.
extension AppState {
  /// The tabs that a strip shows, of the panes that share its place. A single pane has its title, and no tab.
  func offeredTabs(among panes: [Pane]) -> [Pane] {
    let tabs = panes.filter(isOffered)
    return tabs.count > 1 ? tabs : []
  }

  private func isOffered(_ pane: Pane) -> Bool {
    guard let lesson else {
      let isAskedFor = focus.isInStrip || focus == .inspector || bottom != .events
      return isAskedFor || ![.inspector, .events, .lanes, .properties, .progress].contains(pane)
    }
    if case .character(let digit)? = keys.binding(of: pane.focusing)?.keys.first, let number = Int(String(digit)),
      lesson.choices.indices.contains(number - 1)
    {
      return false
    }
    return pane == .graph || pane == focus || pane.view != .graph && lesson.needs(pane.view)
  }
}

extension LessonStep {
  /// What the learner reads before the step is done.
  var instructions: String { ([text, task, question?.text ?? ""] + hints).joined(separator: " ") }

  /// Such a step wants a problem to open on its story, and not on its events.
  var speaksOfStory: Bool { instructions.lowercased().split { !$0.isLetter }.contains("story") }

  /// Those that it opens, asks for or speaks of.
  var neededViews: [View] {
    let words = instructions.lowercased().split { !$0.isLetter }.map(String.init)
    return View.allCases.filter { named in
      // The names of the other panes are everyday words of the lessons.
      let isSpokenOf = [.events, .inspector, .lanes, .properties].contains(named) && words.contains(named.rawValue)
      return named == view || solution.contains(.show(named)) || isSpokenOf || words.contains("focus" + named.rawValue)
    }
  }
}
