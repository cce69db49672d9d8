import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
package import Primitives
import ProgressGraph
import Simulation

/// The time and the named events (`Landmark`) of each step of a run. Converts step numbers to `Anchor`s and back.
///
/// Invariant: within one run, `step(of: anchor(of: step)) == step`.
package struct Chronology: Sendable {
  private struct Entry: Sendable {
    let step: Int
    let landmark: Landmark
    let nth: Int
  }

  private let deployment: Deployment
  /// The simulated time of each step of the run, from step 0.
  package private(set) var instants: [SimInstant] = [.start]
  /// The steps at which the triggers of the load start.
  package private(set) var triggers: [Int] = []
  /// Every occurrence of a named event (`Landmark`) in the run, in step order.
  private var entries: [Entry] = []
  /// For each traced step, the index in `entries` at which the latest step with named events begins; nil if none yet.
  private var latest: [Int?] = [nil]
  private var counts: [Landmark: Int] = [:]

  init(_ deployment: Deployment) { self.deployment = deployment }

  /// Appends the time of the action that `track` has just executed, and its named events if it is traced.
  mutating func record(_ track: LabTrack) {
    let now = track.execution.simulator.now
    if case .invoke(_, .trigger)? = track.lastAction { triggers.append(track.step) }
    if track.isTraced { record(track.execution.simulator.events, at: now) } else { instants.append(now) }
  }

  private mutating func record(_ events: [Event<LabMachine>], at instant: SimInstant) {
    let first = entries.count
    for event in events {
      guard let landmark = Landmark(event) else { continue }
      let nth = counts[landmark, default: 0] + 1
      counts[landmark] = nth
      entries.append(Entry(step: instants.count, landmark: landmark, nth: nth))
    }
    latest.append(entries.count > first ? first : latest[instants.count - 1])
    instants.append(instant)
  }

  /// A copy of the recorded times and events up to this step, for a new timeline that forks there.
  func prefix(through step: Int) -> Chronology {
    var shared = Chronology(deployment)
    (shared.instants, shared.latest) = (Array(instants[...step]), Array(latest.prefix(step + 1)))
    shared.triggers = triggers.filter { $0 <= step }
    shared.entries = Array(entries.prefix { $0.step <= step })
    for entry in shared.entries { shared.counts[entry.landmark] = entry.nth }
    return shared
  }

  private func latestEntry(by step: Int) -> Entry? { latest[min(step, latest.count - 1)].map { entries[$0] } }

  package func instant(of step: Int) -> SimInstant { instants[step] }

  package func lastStep(by instant: SimInstant) -> Int { instants.lastIndex { $0 <= instant } ?? 0 }

  /// Converts a step number, clamped to the run's length, to a position that is valid in other Headway versions.
  package func anchor(of step: Int) -> Anchor {
    let step = min(step, instants.count - 1)
    let entry = latestEntry(by: step)
    let (start, instant) = (entry?.step ?? 0, instants[step])
    return Anchor(
      landmark: entry?.landmark.words(in: deployment), nth: entry?.nth ?? 1, delay: instant - instants[start],
      actions: instants[start..<step].reversed().prefix { $0 == instant }.count, instant: instant)
  }

  /// The step of this run that corresponds to a saved position (`Anchor`). Takes time linear in the run's length.
  package func step(of anchor: Anchor) -> Int {
    let entry = entries.first { $0.nth == anchor.nth && $0.landmark.words(in: deployment) == anchor.landmark }
    guard let start = anchor.landmark == nil ? 0 : entry?.step else { return lastStep(by: anchor.instant) }
    let next = entries.first { $0.step > start }?.step ?? instants.count
    let instant = instants[start] + anchor.delay
    let last = min(next - 1, lastStep(by: instant))
    let first = instants[start...last].firstIndex(of: instant) ?? last
    return first + min(anchor.actions, last - first)
  }

  /// The steps that follow the same named event as this one.
  func steps(around step: Int) -> Range<Int> {
    (latestEntry(by: step)?.step ?? 0)..<(entries.first { $0.step > step }?.step ?? instants.count)
  }

  /// The time that an anchor means, given its step. It is later than the step if the anchor was set at an action, such
  /// as a heartbeat, that this run lacks.
  func instant(of anchor: Anchor, at step: Int) -> SimInstant {
    let own = self.anchor(of: step)
    guard (own.landmark, own.nth) == (anchor.landmark, anchor.nth), own.delay < anchor.delay, step + 1 < instants.count,
      anchor.delay - own.delay < instants[step + 1] - own.instant
    else { return own.instant }
    return own.instant + (anchor.delay - own.delay)
  }

  /// The step of this run that corresponds to a step of a saved run that has no anchor for it.
  ///
  /// - Returns: nil if the saved actions no longer apply, or lead to an event that this run lacks.
  package func step(like step: Int, in file: RunFile) -> Int? {
    guard step < file.actions.count else { return instants.count - 1 }
    var saved = Chronology(deployment)
    var cluster = Cluster<LabMachine>(deployment)
    var scratch = Cluster<LabMachine>.Scratch()
    cluster.startMachines(into: &scratch)
    for text in file.actions.prefix(step) {
      guard let action = ActionCode.action(text, in: cluster), cluster.execute(action, into: &scratch) else {
        return nil
      }
      saved.record(scratch.events, at: .start)
    }
    guard let old = saved.entries.last,
      let new = entries.first(where: { ($0.landmark, $0.nth) == (old.landmark, old.nth) })
    else { return nil }
    return min(new.step + step - old.step, steps(around: new.step).upperBound - 1)
  }
}
