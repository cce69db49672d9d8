import Primitives
import Synchronization

/// Lets the rehearsals of a `LimitSearch` spend their threads on the runs under load that the real search will need.
///
/// The search for one limit takes a dozen long runs, each after the last, and can use up the steps of all later places.
final class Lookahead: Sendable {
  private let crew: any Crew
  /// By place: the steps that its search is expected to take, while that is being rehearsed.
  private let reserved: Mutex<[Int]>

  private static let runsOfLimit = 12

  init(places: Int, crew: any Crew) {
    self.crew = crew
    reserved = Mutex(Array(repeating: 0, count: places))
  }

  func reserve(stepsOfRun steps: Int, for place: Int) { reserved.withLock { $0[place] = Self.runsOfLimit * steps } }

  func release(_ place: Int) { reserved.withLock { $0[place] = 0 } }

  /// True if the earlier places will probably leave none of these steps.
  func isTaken(_ steps: Int, before place: Int) -> Bool { reserved.withLock { $0[..<place].reduce(0, +) } >= steps }

  /// Tries the first length, and on each idle thread one of the others. Returns those that it has tried.
  func tryAhead(_ lengths: [SimDuration], by trial: @escaping @Sendable (SimDuration) -> Void) -> [SimDuration] {
    let chosen = Array(lengths.prefix(1 + crew.idleJobs))
    _ = crew.map(chosen.count) { trial(chosen[$0]) }
    return chosen
  }
}
