import LabEngine
import Primitives
import ProgressGraph
import Properties

/// Lets one load of the file go on during an outage, as real traffic does
/// (Sources/Engine/CouplingRuns/README.md#traffic-that-goes-on).
struct LastingTraffic: Sendable {
  /// Without a fault.
  let stepsPerRequest: Int
  private let stated: Load
  private let rate: Rate
  /// Up to this length, the design sustains the load without a fault.
  private var sustainedLength: SimDuration
  /// The shortest prolonged load that it does not sustain.
  private var overload: Load?
  /// The shortest load that ended before an outage that did no harm.
  private var outlasted: Load?
  private var wasCut = false
  private(set) var stepsLeft: Int

  /// Nil for a burst.
  ///
  /// - Parameter requests: how many the load makes without a fault, in that many `steps`.
  init?(_ stated: Load, requests: Int, steps: Int, mostSteps: Int) {
    guard !stated.isBurst else { return nil }
    self.stated = stated
    stepsPerRequest = max(1, steps / max(1, requests))
    rate = stated.lastingRate(requests: requests)
    sustainedLength = stated.length
    stepsLeft = mostSteps
  }

  /// The traffic lasts twice as long as the outage, since backoffs and breakers hold work up after its end.
  func load(for outage: SimDuration, addingAtMost requests: Int) -> Load {
    let longest = stated.length + rate.time(for: requests)
    return stated.prolonged(to: min(stated.timeUntilPeak + min(outage, longest) * 2, longest), at: rate)
  }

  /// Runs an outage that begins at the peak of the load. Nil if the load cannot go on, or the run was cut.
  mutating func run(_ fault: Fault, lasting outage: SimDuration, addingAtMost requests: Int, by runs: inout JudgedRuns)
    -> JudgedRuns.Run?
  {
    let load = load(for: outage, addingAtMost: requests)
    guard isSustained(load, by: runs) else { return nil }
    let result = stepsLeft > 0 ? runs.run(fault, under: load) : nil
    stepsLeft -= result?.steps ?? 0
    guard let run = result?.run else {
      wasCut = true
      return nil
    }
    let endsEarly = load.length - stated.timeUntilPeak < outage && !run.owesWork
    if endsEarly, load.length < outlasted?.length ?? .forever { outlasted = load }
    return run
  }

  /// What the runs since the last call do not cover.
  ///
  /// - Parameter subject: what they were for.
  mutating func takeGaps(of subject: String) -> [String] {
    defer { (overload, outlasted, wasCut) = (nil, nil, false) }
    let reasons = [
      overload.map { "`\(stated.written)`, since `\($0.written)` fails without a fault" },
      outlasted.map { "`\($0.written)`" }, wasCut ? "`\(stated.written)`, which takes too many steps" : nil,
    ]
    return reasons.compactMap(\.self).map { "\(subject) with traffic that goes on after \($0)" }
  }

  /// The file does not state the prolonged load, so a design that cannot sustain it has broken no expectation.
  private mutating func isSustained(_ load: Load, by runs: JudgedRuns) -> Bool {
    if load.length <= sustainedLength { return true }
    guard load.length < overload?.length ?? .forever else { return false }
    let calm = stepsLeft > 0 ? runs.calmRun(under: load) : nil
    stepsLeft -= calm?.steps ?? 0
    guard let isSustained = calm?.isSustained else {
      wasCut = true
      return false
    }
    if isSustained { sustainedLength = load.length } else { overload = load }
    return isSustained
  }
}
