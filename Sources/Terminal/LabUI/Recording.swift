public import Screen
public import Stepping

/// The screen frames that `headway lab` shows while it plays a run, generated without a terminal or a clock.
public struct Recording: Sequence, IteratorProtocol {
  private var state: AppState
  private var session: LabSession
  private var milliseconds = 0
  private var isOver = false

  /// Starts playback at the session's current step.
  public init(_ session: LabSession, on state: AppState) {
    (self.session, self.state) = (session, state)
    (self.state.layers, self.state.notice, self.state.playback.isPlaying) = ([], "", false)
    _ = update(&self.state, .session(session.history, session.moment))
    if self.state.refusal(of: .playPause) == nil { self.state.playOrPause() }
  }

  /// The approximate duration of the recording.
  public var seconds: Int { state.secondsToPlay }

  public mutating func next() -> (milliseconds: Int, frame: Grid)? {
    guard !isOver else { return nil }
    defer { advance() }
    return (milliseconds, state.frame())
  }

  private mutating func advance() {
    guard let length = state.frameMilliseconds else {
      isOver = true
      return
    }
    milliseconds += length
    for case .go(let step) in update(&state, .tick) {
      session.go(to: step)
      _ = update(&state, .session(session.history, session.moment))
    }
  }
}
