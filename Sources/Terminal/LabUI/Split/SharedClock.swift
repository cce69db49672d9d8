import Primitives

/// Merges the steps of two runs in order of simulated time. Steps of both runs at the same instant are paired.
struct SharedClock: Sendable {
  /// For each position on the merged timeline, from start to end, the step that each of the two runs has reached.
  private(set) var steps = [(own: 0, other: 0)]
  /// The time of each position.
  private var instants = [SimInstant.start]

  /// Merges two runs, given the simulated time of each of their steps, starting at step 0.
  init(own: [SimInstant], other: [SimInstant]) {
    var step = steps[0]
    while true {
      let next = (own: own.dropFirst(step.own + 1).first, other: other.dropFirst(step.other + 1).first)
      guard let instant = [next.own, next.other].compactMap(\.self).min() else { return }
      if next.own == instant { step.own += 1 }
      if next.other == instant { step.other += 1 }
      steps.append(step)
      instants.append(instant)
    }
  }

  /// The last position before an instant.
  func position(before instant: SimInstant) -> Int { instants.indices.lastOfPrefix { instants[$0] < instant } ?? 0 }

  /// The position on the merged timeline at which the first run reaches `step`. Its last step maps to the very end.
  func position(ofOwn step: Int) -> Int {
    let last = steps.count - 1
    return step >= steps[last].own ? last : steps.firstIndex { $0.own == step } ?? last
  }
}
