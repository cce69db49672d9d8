public import Screen
public import Stepping

/// The lab's screen at every step of a run, from the first, as the key for the next step shows them.
public struct StepFrames: Sequence, IteratorProtocol {
  public struct Frame {
    /// The screen without its key bar and status line, which name keys that work only in the lab.
    public let grid: Grid
    /// In a split screen it repeats while only the second design moves.
    public let step: Int
    /// True where the keys for the next and the previous event stop.
    public let isNotable: Bool
  }

  private var state: AppState
  private var session: LabSession
  private var nextNotable: Int?
  private var isOver = false

  /// Each step takes a run of its own.
  private static let mostPreviewedSteps = 1_000

  public init(_ session: LabSession, on state: AppState) {
    (self.session, self.state) = (session, state)
    self.state.layers = []
    perform(.firstStep)
    nextNotable = self.state.notableStep(after: true)
  }

  /// The number of steps, of both designs in a split screen.
  public var steps: Int { state.history.tip + (state.split?.other.history.tip ?? 0) }

  public mutating func next() -> Frame? {
    guard !isOver else { return nil }
    if steps <= Self.mostPreviewedSteps { state.previewCrash(in: session) }
    let (screen, step) = (state.frame(), state.moment.step)
    let isNotable = step == nextNotable
    if isNotable { nextNotable = state.notableStep(after: true) }
    isOver = state.split?.isOver ?? (step >= state.history.tip)
    if !isOver { perform(.stepForward) }
    let aboveKeys = Rect(x: 0, y: 0, width: screen.width, height: LabLayout(state).keyBar.y)
    return Frame(grid: screen.cropped(to: aboveKeys), step: step, isNotable: isNotable)
  }

  /// Moves without asking for a refusal: a run that a limit cut off still has all its steps to show.
  private mutating func perform(_ action: Action) {
    let commands =
      state.split?.position(after: action).map { state.goTogether(to: $0) }
      ?? state.seek(action == .firstStep ? 0 : state.moment.step + 1)
    for case .go(let step) in commands { session.go(to: step) }
    (state.notice, state.playback.isPlaying) = ("", false)
    _ = update(&state, .session(session.history, session.moment))
  }
}
