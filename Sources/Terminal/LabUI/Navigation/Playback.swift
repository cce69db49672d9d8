import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Screen
import Stepping
import Tracing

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
  /// How far two designs are on the way to their next stop, as a share of the frames of their whole run.
  fileprivate var remainder = 0
  /// The factor by which the current simulation step is played more slowly than usual.
  var stretch = 1
  /// True if this side of a split screen is paused until the other side's run catches up in simulated time.
  var isHeld = false
  /// Under load, the simulated time that playback has reached; nil where playback counts steps.
  var clock: SimInstant?

  /// Frames per second during continuous animation.
  fileprivate static let rate = 20
  /// How many seconds a run under load plays at the selected speed: 20 at the default.
  fileprivate var secondsUnderLoad: Double { 100 / Double(stepsPerSecond) }
  public var stepsPerSecond: Int { Self.speeds[speed] }
  public var stepsPerFrame: Int { max(1, stepsPerSecond / Self.rate) }
  public var framesPerStep: Int { isAnimated ? max(1, stretch * Self.rate / stepsPerSecond) : 1 }
  public var frameMilliseconds: Int {
    guard clock == nil else { return 1_000 / Self.rate }
    return 1_000 * stepsPerFrame / (isAnimated ? max(Self.rate, stepsPerSecond) : stepsPerSecond)
  }
  /// The fraction of the current simulation step that has been animated. It is 0.5 while paused.
  var phase: Double {
    guard isPlaying, clock == nil, framesPerStep > 1 else { return 0.5 }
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

  /// The playback speed with its unit. Under load it is the simulated time that passes in a second.
  var speedText: String {
    if let frames = framesOfPair { return "\(max(1, frames / Playback.rate))s for the run" }
    guard let length = history.chartedLength else { return "\(playback.stepsPerSecond) steps/s" }
    return "\(SimDuration.microseconds(Int64(Double(length.microseconds) / playback.secondsUnderLoad)).rough) per s"
  }

  /// About how long it takes to play the rest of the run.
  var secondsToPlay: Int {
    if let frames = framesOfPair { return frames / Playback.rate }
    guard history.load == nil else { return Int(playback.secondsUnderLoad.rounded(.up)) }
    return (history.tip - moment.step + (split?.other.history.tip ?? 0)) / playback.stepsPerSecond
  }

  /// The last step at or before a time.
  func step(at time: SimInstant) -> Int {
    let instants = history.branches[history.current].instants
    return instants.indices.lastOfPrefix { instants[$0] <= time } ?? 0
  }

  mutating func playOrPause() {
    playback.isPlaying.toggle()
    playback.clock = history.load == nil && framesOfPair == nil ? nil : moment.time
    playback.stretch = stretch
    playback.frame = playback.framesPerStep / 2
  }

  mutating func tick() -> [Command] {
    guard playback.isPlaying else { return [] }
    playback.framesPlayed += 1
    if split?.rewindsToPlay == true { return goTogether(to: 0) }
    if let split, let frames = framesOfPair { return play(split, inFrames: frames) }
    if let length = history.chartedLength { return followClock(over: length) }
    (playback.clock, playback.stretch) = (nil, stretch)
    playback.frame += 1
    guard playback.frame >= playback.framesPerStep else { return [] }
    playback.frame = 0
    if let split { return goTogether(to: split.position + playback.stepsPerFrame) }
    return [.go(to: min(history.tip, moment.step + playback.stepsPerFrame))]
  }

  /// How many frames the whole run of two designs takes: at the default speed 15 seconds, or less for a few steps.
  private var framesOfPair: Int? {
    guard let split, graph.logAlone == nil else { return nil }
    return max(1, (split.traffic == nil ? min(75, split.stops.count) : 75) * Playback.rate / playback.stepsPerSecond)
  }

  /// Gives each stop the same time. By the clock, a queue that has filled for a minute would drain within one frame.
  private mutating func play(_ split: Split, inFrames frames: Int) -> [Command] {
    let (passed, remainder) = (playback.remainder % frames + split.stops.count).quotientAndRemainder(dividingBy: frames)
    playback.remainder = remainder
    guard passed > 0 else { return [] }
    let present = split.stops.indices.lastOfPrefix { split.stops[$0] <= split.position } ?? 0
    return goTogether(to: split.stops[min(present + passed, split.stops.count - 1)])
  }

  /// Advances a run under load by one frame's share of its length: it has too many steps to count them.
  private mutating func followClock(over length: SimDuration) -> [Command] {
    let frames = playback.secondsUnderLoad * Double(Playback.rate)
    // After a jump, the clock starts again from the present step.
    let before = playback.clock.flatMap { $0 >= moment.time && step(at: $0) == moment.step ? $0 : nil } ?? moment.time
    let now = before + .microseconds(Int64(Double(length.microseconds) / frames) + 1)
    playback.clock = now
    let target = now >= .start + length ? history.tip : step(at: now)
    return target == moment.step ? [] : [.go(to: target)]
  }

  /// The slowdown of this step, so that slow messages look slow. To scale, 5 seconds would play for 15 minutes.
  private var stretch: Int {
    let instants = history.branches[history.current].instants
    guard !moment.inFlight.isEmpty, instants.indices.contains(moment.step + 1) else { return 1 }
    let length = instants[moment.step + 1] - moment.time
    return 1 + 2 * [SimDuration.milliseconds(50), .milliseconds(500), .seconds(4)].count { length >= $0 }
  }
}
