import LabEngine
import LabUI
import Primitives
import Results
import Stepping

/// The story of the run on the screen. On a thread of its own, it neither waits for other work nor delays it.
extension LabLoop {
  /// Most stories take less, and then appear in the same frame as their run.
  private static let storyWait = 40

  func lookAfterStory() {
    while let wanted = state.missingStory {
      guard case .event(let event)? = poll(wanted) else { return }
      handle(event)
      if case .advised = event, state.isExplaining { offerRemedies() }
    }
    jobs.cancel(.story)
  }

  /// Finding the fix repeats the run many times, so the story is shown first.
  private func poll(_ wanted: StoryWork) -> LabResult? {
    let wait = if case .story = wanted { Self.storyWait } else { 0 }
    return jobs.poll(.story(wanted), "reading the run", within: wait) {
      [session, design, shown = state.explanation, blame = state.problemOfStory?.blame] work in
      if case .story(_, let riddle) = wanted {
        return .event(.docked(session.explainRun(riddle, blamed: blame) { work.pace() }))
      }
      var advised = shown ?? Explanation(.course)
      session.advise(on: &advised, of: design.loaded) { work.pace() }
      return .event(.advised(advised))
    }
  }
}
