import LabEngine
import Primitives
import Screen
import Stepping

/// The playback state: playing or paused, and the speed.
public struct Playback: Equatable, Sendable {
  /// The selectable playback speeds, in simulation steps per second.
  static let speeds = [1, 2, 5, 10, 20, 50, 100, 500, 2_000, 10_000]
  public var isPlaying = false
  /// The selected playback speed, as an index into `speeds`.
  public var speed = 2
  /// True if messages move smoothly along their edges between two simulation steps.
  public var isAnimated = true
  /// The number of animation frames shown since the last simulation step; less than `framesPerStep`.
  public var frame = 0
  var framesPlayed = 0
  /// The factor by which the current simulation step is played more slowly than usual.
  var stretch = 1
  /// True if this side of a split screen is paused until the other side's run catches up in simulated time.
  var isHeld = false

  /// Frames per second during continuous animation.
  private static let rate = 20
  public var stepsPerSecond: Int { Self.speeds[speed] }
  public var stepsPerFrame: Int { max(1, stepsPerSecond / Self.rate) }
  public var framesPerStep: Int { isAnimated ? max(1, stretch * Self.rate / stepsPerSecond) : 1 }
  public var frameMilliseconds: Int {
    1_000 * stepsPerFrame / (isAnimated ? max(Self.rate, stepsPerSecond) : stepsPerSecond)
  }
  /// The fraction of the current simulation step that has been animated. It is 0.5 while paused.
  var phase: Double {
    guard isPlaying, framesPerStep > 1 else { return 0.5 }
    return isHeld ? 0 : Double(frame) / Double(framesPerStep - 1)
  }
}

extension AppState {
  /// The playback position: the current simulation step plus the fraction of that step that has been animated.
  var playhead: Double { Double(moment.step) + playback.phase }

  /// The activity indicator; nil while paused or without animation.
  var spinner: Unicode.Scalar? {
    guard playback.isPlaying, playback.isAnimated else { return nil }
    let turns: [Unicode.Scalar] = glyphs.pick(["◐", "◓", "◑", "◒"], ["|", "/", "-", "\\"])
    return turns[playback.framesPlayed / 2 % turns.count]
  }

  mutating func playOrPause() {
    playback.isPlaying.toggle()
    playback.stretch = stretch
    playback.frame = playback.framesPerStep / 2
  }

  mutating func tick() -> [Command] {
    guard playback.isPlaying else { return [] }
    playback.stretch = stretch
    playback.frame += 1
    playback.framesPlayed += 1
    guard playback.frame >= playback.framesPerStep else { return [] }
    playback.frame = 0
    if let split { return goTogether(to: split.position + playback.stepsPerFrame) }
    return [.go(to: min(history.tip, moment.step + playback.stepsPerFrame))]
  }

  /// The slowdown of this step, so that slow messages look slow. To scale, 5 seconds would play for 15 minutes.
  private var stretch: Int {
    let instants = history.branches[history.current].instants
    guard !moment.inFlight.isEmpty, instants.indices.contains(moment.step + 1) else { return 1 }
    let length = instants[moment.step + 1] - moment.time
    return 1 + 2 * [SimDuration.milliseconds(50), .milliseconds(500), .seconds(4)].count { length >= $0 }
  }
}
