import LabEngine
import LabUI
import Primitives
import Stepping

/// The story of the run on the screen. On a thread of its own, it neither waits for other work nor delays it.
extension LabLoop {
  /// Most stories take less, and then appear in the same frame as their run.
  private static let storyWait = 40

  func lookAfterStory() {
    while let wanted = state.missingStory {
      var patience = 0
      if telling?.wanted != wanted {
        telling?.work.letGo()
        telling = (wanted, start(wanted))
        if case .story = wanted { patience = Self.storyWait }
      }
      guard case .event(let event)? = telling?.work.result(within: patience) else { return }
      telling = nil
      handle(event)
      if case .advised = event, state.isExplaining { offerRemedies() }
    }
    telling.take()?.work.letGo()
  }

  /// Finding the fix repeats the run many times, so the story is shown first.
  private func start(_ wanted: StoryWork) -> SideWork {
    SideWork("reading the run") { [session, design, shown = state.explanation] work in
      if case .story(_, let riddle) = wanted { return .event(.docked(session.explainRun(riddle) { work.pace() })) }
      var advised = shown ?? Explanation(.course)
      session.advise(on: &advised, of: design.loaded) { work.pace() }
      return .event(.advised(advised))
    }
  }
}
